# SPDX-License-Identifier: LGPL-2.1-or-later
#   guide.c, ends.c  the questions of "Help Me Choose", and the models that they lead to
#   showing.c        opens the example scenarios of such a model
#   databases.c      the table of settings and recipes
#   advice*.c        the choice of a recipe for a requirement, and its description
#   strategy.c       a file of answers; rehearsal.c runs it to test its promises
#   recipe-scenario.c  applies a recipe to the preset of its database
#   spectrum*.c      "What Consistency Costs": one workload under all patterns.c
#   tuning.c         measures a quorum store for each R and W
advise_lib = static_library (
  'quo-advise',
  'advice-text.c',
  'advice.c',
  'databases.c',
  'ends.c',
  'guide.c',
  'patterns.c',
  'reading.c',
  'recipe-scenario.c',
  'rehearsal-text.c',
  'rehearsal.c',
  'showing.c',
  'spectrum-adapt.c',
  'spectrum-apply.c',
  'spectrum-costs.c',
  'spectrum-load.c',
  'spectrum-setup.c',
  'spectrum-textbook.c',
  'spectrum.c',
  'strategy.c',
  'tuning.c',
  c_args: [include_args['advise'], include_args['engine']],
  dependencies: [explore_dep, pch['glib']],
  implicit_include_directories: false,
)

advise_dep = declare_dependency (
  link_with: advise_lib,
  compile_args: include_args['advise'],
  dependencies: [explore_dep],
)
