# SPDX-License-Identifier: LGPL-2.1-or-later
history_sources = files (
  'assumptions.c',
  'awdit.c',
  'completions.c',
  'conventions.c',
  'describe.c',
  'drain.c',
  'edn.c',
  'event-lines.c',
  'event-maps.c',
  'events.c',
  'formats.c',
  'header.c',
  'history.c',
  'initial.c',
  'nemesis.c',
  'origin.c',
  'reader.c',
  'reading.c',
  'terms.c',
  'texts.c',
  'threads.c',
  'truncation.c',
  'types.c',
  'values.c',
  'workloads.c',
  'writer.c',
)

history_lib = static_library (
  'quo-history',
  history_sources,
  c_args: include_args['history'],
  dependencies: [base_dep, json_dep, pch['glib']],
  implicit_include_directories: false,
)

history_dep = declare_dependency (
  link_with: history_lib,
  compile_args: include_args['history'],
  dependencies: [base_dep, json_dep],
)
