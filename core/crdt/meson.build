# SPDX-License-Identifier: LGPL-2.1-or-later
crdt_sources = files (
  'context.c',
  'counter.c',
  'dotted.c',
  'register.c',
  'set.c',
)

crdt_lib = static_library (
  'quorate-crdt',
  crdt_sources,
  c_args: include_args['crdt'],
  dependencies: [base_dep, clock_dep, pch['glib']],
  implicit_include_directories: false,
)

crdt_dep = declare_dependency (
  compile_args: include_args['crdt'],
  link_with: crdt_lib,
  dependencies: [base_dep, clock_dep],
)
