# SPDX-License-Identifier: LGPL-2.1-or-later
check_tests = {
  'causal': [],
  'causal-many': [],
  'convergence': [],
  'corpus': [],
  'definitions': ['definitions.c'],
  'model': [],
  'objects': [],
  'session-objects': [],
  'staleness': [],
  'transaction-corpus': [],
  'transactions': ['definitions.c'],
}

foreach name, sources : check_tests
  test (
    name,
    executable (
      'test-check-' + name,
      ['test-' + name + '.c'] + sources,
      dependencies: [check_dep],
    ),
    suite: 'check',
    env: test_env,
    protocol: 'tap',
    timeout: 0,
  )
endforeach
