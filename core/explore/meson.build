# SPDX-License-Identifier: LGPL-2.1-or-later
# Five ways to look at many runs of a scenario:
#
#   explore.c  many seeds and settings, with grid.c and estimate.c
#   search.c   random faults: tolerance.c selects their kinds, faults.c draws them,
#              novelty.c chooses the runs to vary, shrink.c makes the failing scenario small
#              while cause.c finds the same failure, narrate.c gives it a story
#   orders.c   every order of messages and timers
#   meaning.c  which crashes a cluster survives
#   what-if.c  single faults: what-if-faults.c lists them, what-if-order.c chooses the next,
#              what-if-trial.c runs one, what-if-marks.c merges them, what-if-text.c words the result
#
# goals.c decides whether a run has failed, checklist.c lists what is tested, totals.c
# counts the results, anomalies.c counts the harm that no goal covers, and parallel.c has the threads.
explore_lib = static_library (
  'quo-explore',
  'anomalies.c',
  'cause.c',
  'checklist.c',
  'estimate.c',
  'explore.c',
  'faults.c',
  'goals.c',
  'grid.c',
  'harm-goal.c',
  'meaning.c',
  'narrate.c',
  'novelty.c',
  'orders.c',
  'parallel.c',
  'sameness.c',
  'search.c',
  'shrink.c',
  'tolerance.c',
  'totals.c',
  'variant.c',
  'what-if-faults.c',
  'what-if-marks.c',
  'what-if-order.c',
  'what-if-text.c',
  'what-if-trial.c',
  'what-if.c',
  c_args: [include_args['explore'], include_args['engine']],
  dependencies: [story_dep, pch['glib']],
  implicit_include_directories: false,
)

explore_dep = declare_dependency (
  link_with: explore_lib,
  compile_args: include_args['explore'],
  dependencies: [story_dep],
)
