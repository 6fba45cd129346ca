# SPDX-License-Identifier: LGPL-2.1-or-later
json_sources = files (
  'file.c',
  'json.c',
  'members.c',
  'pointer.c',
  'print.c',
  'scan.c',
  'trivia.c',
)

json_lib = static_library (
  'quo-json',
  json_sources,
  c_args: include_args['json'],
  dependencies: [base_dep, pch['glib']],
  implicit_include_directories: false,
)

json_dep = declare_dependency (
  compile_args: include_args['json'],
  link_with: json_lib,
  dependencies: [base_dep],
)
