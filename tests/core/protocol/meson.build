# SPDX-License-Identifier: LGPL-2.1-or-later

# What several programs have in common is compiled once.
promises_judge = declare_dependency (
  link_with: static_library ('test-judge', 'promises.c', dependencies: story_dep),
  dependencies: [story_dep],
)
sketch = declare_dependency (
  link_with: static_library ('test-sketch', 'sketch.c', dependencies: test_common),
)
token_ring = static_library ('test-token-ring', 'token-ring.c', dependencies: protocol_dep)

foreach name, deps : {
  'any-script': [test_common],
  'conditions': [test_common, sketch],
  'growth': [test_common, sketch],
  'initial': [test_common, sketch],
  'misses': [test_common, sketch],
  'operations': [protocol_dep],
  'payloads': [protocol_dep],
  'token-ring': [test_common],
  'token-ring-scenario': [story_dep],
  'values': [test_common, sketch],
}
  test (
    name,
    executable (
      'test-' + name,
      'test-' + name + '.c',
      link_with: token_ring,
      dependencies: deps,
    ),
    suite: 'protocol',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

subdir ('atomic-commit')

# A protocol is tested by its table, by the programs in its folder, or by both.
table_program = executable (
  'test-table',
  'test-table.c',
  dependencies: [json_glib_dep, test_common],
)
as_test = {'env': test_env, 'protocol': 'tap', 'timeout': test_timeout}
as_bench = as_test + {'timeout': bench_timeout}
# For meson test --benchmark --suite schedules.
many_schedules = ['--schedules', '100000', '--threads', '0']
foreach protocol : protocol_names
  if fs.is_file ('tables' / protocol + '.json')
    test (protocol + '-table', table_program, args: protocol, suite: 'protocol', kwargs: as_test)
    benchmark (
      protocol + '-table',
      table_program,
      args: many_schedules + [protocol],
      suite: 'schedules',
      kwargs: as_bench,
    )
  endif

  # The protocol's folder sets these.
  programs = []       # each NAME is made of test-NAME.c
  with_schedules = [] # those of them that play random schedules
  helpers = []        # sources that they share
  deps = [test_common, promises_judge, math_dep]
  if fs.is_dir (protocol)
    subdir (protocol)
  endif
  if helpers.length () > 0
    helpers = static_library ('test-' + protocol, helpers, dependencies: deps)
  endif

  foreach name : programs
    title = protocol + '-' + name
    program = executable (
      'test-' + title,
      protocol / 'test-' + name + '.c',
      link_with: helpers,
      dependencies: deps,
    )
    test (name, program, suite: slow.get (protocol / name, protocol), kwargs: as_test)
    if name in with_schedules
      benchmark (title, program, args: many_schedules, suite: 'schedules', kwargs: as_bench)
    endif
  endforeach
endforeach
