# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : [
  'contents',
  'losses',
  'monitor',
  'staleness',
]
  test (
    name,
    executable (
      'test-monitor-' + name,
      'test-' + name + '.c',
      dependencies: [test_common],
    ),
    suite: 'monitor',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
