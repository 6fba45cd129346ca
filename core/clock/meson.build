# SPDX-License-Identifier: LGPL-2.1-or-later
clock_sources = files (
  'hybrid.c',
  'lamport.c',
  'vector.c',
  'version.c',
)

clock_lib = static_library (
  'quorate-clock',
  clock_sources,
  c_args: include_args['clock'],
  dependencies: [base_dep, pch['glib']],
  implicit_include_directories: false,
)

clock_dep = declare_dependency (
  compile_args: include_args['clock'],
  link_with: clock_lib,
  dependencies: [base_dep],
)
