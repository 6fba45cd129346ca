# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : [
  'digest',
  'distribution',
  'each',
  'error',
  'exact',
  'file',
  'map',
  'names',
  'quantile',
  'random',
  'sentences',
  'sort',
  'time',
]
  test (
    name,
    executable ('test-base-' + name, 'test-' + name + '.c', dependencies: [base_dep]),
    suite: 'base',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
