# SPDX-License-Identifier: LGPL-2.1-or-later
advise_lib = static_library (
  'quo-advise',
  'databases.c',
  'ends.c',
  'guide.c',
  'patterns.c',
  'reading.c',
  'rehearsal.c',
  'showing.c',
  'spectrum-adapt.c',
  'spectrum-load.c',
  'spectrum-run.c',
  'spectrum-words.c',
  'spectrum.c',
  'strategy.c',
  'tuning.c',
  c_args: include_args['advise'],
  dependencies: [explore_dep],
  implicit_include_directories: false,
)

advise_dep = declare_dependency (
  link_with: advise_lib,
  compile_args: include_args['advise'],
  dependencies: [explore_dep],
)
