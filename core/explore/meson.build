# SPDX-License-Identifier: LGPL-2.1-or-later
explore_lib = static_library (
  'quo-explore',
  'contradiction.c',
  'estimate.c',
  'explore.c',
  'faults.c',
  'goals.c',
  'grid.c',
  'meaning.c',
  'narrate.c',
  'novelty.c',
  'ordered.c',
  'orders.c',
  'search.c',
  'shrink.c',
  c_args: include_args['explore'],
  dependencies: [scenario_dep],
  implicit_include_directories: false,
)

explore_dep = declare_dependency (
  link_with: explore_lib,
  compile_args: include_args['explore'],
  dependencies: [scenario_dep],
)
