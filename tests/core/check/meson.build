# SPDX-License-Identifier: LGPL-2.1-or-later
check_helpers = static_library (
  'test-check-helpers',
  'definitions.c',
  'level-definitions.c',
  'shorthand.c',
  dependencies: check_dep,
)

foreach name : [
  'causal',
  'causal-objects',
  'corpus',
  'definitions',
  'eventual',
  'indeterminate',
  'mixed',
  'model',
  'objects',
  'puzzle',
  'searches',
  'session-objects',
  'staleness',
  'transaction-corpus',
  'transactions',
]
  test (
    name,
    executable (
      'test-check-' + name,
      'test-' + name + '.c',
      link_with: check_helpers,
      dependencies: [check_dep],
    ),
    suite: 'check',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
