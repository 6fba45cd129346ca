# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['flights-and-faults', 'labels']
  test (
    name,
    executable ('test-trace-' + name, 'test-' + name + '.c', dependencies: [input_dep, toy]),
    suite: slow.get ('trace/' + name, 'trace'),
    env: test_env,
    depends: quorate_cli,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
