# SPDX-License-Identifier: LGPL-2.1-or-later
monitor_lib = static_library (
  'quo-monitor',
  'alerts.c',
  'contents.c',
  'health.c',
  'leaders.c',
  'ledger.c',
  'lineage.c',
  'log-fates.c',
  'logs.c',
  'losses.c',
  'monitor.c',
  'origins.c',
  'polls-lag.c',
  'polls-losses.c',
  'polls-pairs.c',
  'polls-primaries.c',
  'polls.c',
  'precedence.c',
  'recency.c',
  'store-fates.c',
  'stores.c',
  'versions.c',
  c_args: [include_args['monitor'], include_args['engine']],
  dependencies: [history_dep, sim_dep, pch['glib']],
  implicit_include_directories: false,
)

monitor_dep = declare_dependency (
  link_with: monitor_lib,
  compile_args: include_args['monitor'],
  dependencies: [history_dep, sim_dep],
)
