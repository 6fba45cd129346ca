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
foreach protocol : protocol_names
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
    args: ['--schedules', '100000', '--threads', '0'],
    suite: 'schedules',
    env: test_env,
    protocol: 'tap',
    timeout: 0,
  )
endforeach
