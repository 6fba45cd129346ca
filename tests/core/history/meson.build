# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : [
  'history',
  'reader',
  'threads',
]
  test (
    name,
    executable ('test-history-' + name, 'test-' + name + '.c', dependencies: [history_dep]),
    suite: 'history',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
