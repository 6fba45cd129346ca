# SPDX-License-Identifier: LGPL-2.1-or-later
chatter_lib = static_library (
  'test-chatter',
  'chatter.c',
  dependencies: [sim_dep],
)
foreach name : [
  'action',
  'budget',
  'client',
  'declaration',
  'fallback',
  'life',
  'limits',
  'network',
  'node',
  'progress',
  'queue',
  'replay',
  'service',
  'sim',
  'workload',
]
  test (
    name,
    executable (
      'test-sim-' + name,
      'test-' + name + '.c',
      link_with: chatter_lib,
      dependencies: [sim_dep],
    ),
    suite: 'sim',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
