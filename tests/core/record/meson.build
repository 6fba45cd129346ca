# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['record']
  test (
    name,
    executable ('test-record-' + name, 'test-' + name + '.c', dependencies: [toy, test_common]),
    suite: slow.get ('record/' + name, 'record'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
