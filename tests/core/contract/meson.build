# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['parts', 'table']
  test (
    name,
    executable ('test-contract-' + name, 'test-' + name + '.c', dependencies: [sim_dep]),
    suite: slow.get ('contract/' + name, 'contract'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
