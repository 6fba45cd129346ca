# SPDX-License-Identifier: LGPL-2.1-or-later

# What several programs have in common is compiled once.
promises_judge = declare_dependency (
  link_with: static_library ('test-judge', 'promises.c', dependencies: scenario_dep),
  dependencies: [scenario_dep],
)
schedules = declare_dependency (
  link_with: static_library ('test-schedules', ['schedules-judge.c', 'schedules.c'], dependencies: protocol_dep),
  dependencies: [protocol_dep],
)
store_fixture = declare_dependency (
  link_with: static_library ('test-store', 'store-fixture.c', dependencies: protocol_dep),
  dependencies: [protocol_dep, schedules],
)
token_ring = files ('token-ring.c')
schedule_programs = {}

foreach name, deps : {
  'operations': [protocol_dep],
  'token-ring': [protocol_dep],
  'token-ring-scenario': [scenario_dep],
}
  test (
    name,
    executable (
      'test-' + name,
      ['test-' + name + '.c', token_ring],
      dependencies: deps,
    ),
    suite: 'protocol',
    env: test_env,
    protocol: 'tap',
    timeout: 0,
  )
endforeach

subdir ('atomic-commit')

# A protocol is tested by its table, by the programs in its folder, or by both.
table_program = executable (
  'test-table',
  'test-table.c',
  dependencies: [json_glib_dep, scenario_dep, schedules],
)
many_schedules = ['--schedules', '100000', '--threads', '0']
foreach protocol : protocol_names
  if fs.is_file ('tables' / protocol + '.json')
    how = {'env': test_env, 'protocol': 'tap', 'timeout': 0}
    test (protocol + '-table', table_program, args: protocol, suite: 'protocol', kwargs: how)
    benchmark (
      protocol + '-table',
      table_program,
      args: many_schedules + [protocol],
      suite: 'schedules',
      kwargs: how,
    )
  endif
  if fs.is_dir (protocol)
    subdir (protocol)
  endif
endforeach

# Random schedules of faults: some in the ordinary suite, and many on all processors
# beside the benchmarks, as meson test --benchmark --suite schedules.
foreach name, program : schedule_programs
  benchmark (
    name + '-schedules',
    program,
    args: many_schedules,
    suite: 'schedules',
    env: test_env,
    protocol: 'tap',
    timeout: 0,
  )
endforeach
