# SPDX-License-Identifier: LGPL-2.1-or-later
sim_sources = files (
  'action.c',
  'chaos.c',
  'client.c',
  'cluster.c',
  'config.c',
  'declaration-check.c',
  'declaration.c',
  'delivery.c',
  'describe.c',
  'difference.c',
  'disk.c',
  'ending.c',
  'facts.c',
  'fallback.c',
  'floor.c',
  'life.c',
  'limit.c',
  'line.c',
  'network.c',
  'node.c',
  'option.c',
  'parts.c',
  'progress.c',
  'queue.c',
  'replay.c',
  'retry.c',
  'segment.c',
  'service.c',
  'sim-read.c',
  'sim.c',
  'table.c',
  'trace-read.c',
  'trace.c',
  'workload.c',
)

threads_dep = dependency ('threads')

sim_lib = static_library (
  'quo-sim',
  sim_sources,
  c_args: include_args['sim'],
  dependencies: [base_dep, clock_dep, threads_dep],
  implicit_include_directories: false,
)

sim_dep = declare_dependency (
  link_with: sim_lib,
  compile_args: include_args['sim'],
  dependencies: [base_dep, clock_dep, threads_dep],
)
