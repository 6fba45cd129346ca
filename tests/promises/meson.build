# SPDX-License-Identifier: LGPL-2.1-or-later
promises_lib = static_library ('test-promises', 'promises.c', dependencies: test_common)

# What protocols promise their clients, faults that clients can notice, and what the monitor
# reports of both: some schedules in the ordinary suite, and all beside the benchmarks.
foreach name, args : {
  'promises': ['--schedules', '300'],
  'faults': ['full'],
  'monitor': ['--schedules', '300'],
}
  program = executable (
    'test-promises-' + name,
    'test-' + name + '.c',
    link_with: promises_lib,
    dependencies: [test_common],
  )
  test (
    name,
    program,
    suite: slow.get ('promises/' + name, 'promises'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
  benchmark (
    name,
    program,
    args: args,
    suite: 'promises',
    env: test_env,
    protocol: 'tap',
    timeout: bench_timeout,
  )
endforeach
