# SPDX-License-Identifier: LGPL-2.1-or-later
exercise_lib = static_library (
  'quo-exercise',
  'ask.c',
  'events-answers.c',
  'events-clocks.c',
  'events-doubts.c',
  'events-messages.c',
  'events-reader.c',
  'events.c',
  'exercise.c',
  'headings.c',
  'kinds.c',
  'lines.c',
  'logs-doubts.c',
  'logs-future.c',
  'logs-given.c',
  'logs-past.c',
  'logs-search.c',
  'logs-words.c',
  'logs.c',
  c_args: include_args['exercise'],
  dependencies: [run_dep, pch['glib']],
  implicit_include_directories: false,
)

exercise_dep = declare_dependency (
  link_with: exercise_lib,
  compile_args: include_args['exercise'],
  dependencies: [run_dep],
)
