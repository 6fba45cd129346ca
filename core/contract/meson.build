# SPDX-License-Identifier: LGPL-2.1-or-later
# The engine defines the functions that a handler calls, such as quo_node_send ().
contract_lib = static_library (
  'quo-contract',
  'algorithm.c',
  'card-spec.c',
  'client-fallback-rules.c',
  'conditions.c',
  'config.c',
  'declaration.c',
  'display-names.c',
  'initial-disk.c',
  'label-list.c',
  'log-words.c',
  'machines.c',
  'meaning.c',
  'option.c',
  'parts.c',
  'remedy-spec.c',
  'result.c',
  'table.c',
  c_args: include_args['contract'],
  dependencies: [base_dep, clock_dep, extern_dep, json_dep, pch['glib']],
  implicit_include_directories: false,
)

contract_dep = declare_dependency (
  link_with: contract_lib,
  compile_args: include_args['contract'],
  dependencies: [base_dep, clock_dep, extern_dep, json_dep],
)
