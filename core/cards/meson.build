# SPDX-License-Identifier: LGPL-2.1-or-later
cards_lib = static_library (
  'quo-cards',
  'cards-message.c',
  'cards-node.c',
  'cards-rows.c',
  'cards.c',
  'key-name.c',
  'value-changes.c',
  'values.c',
  'waits.c',
  'writers.c',
  c_args: include_args['cards'],
  dependencies: [run_dep, pch['glib']],
  implicit_include_directories: false,
)

cards_dep = declare_dependency (
  link_with: cards_lib,
  compile_args: include_args['cards'],
  dependencies: [run_dep],
)
