# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['attempts', 'engine', 'links']
  test (
    name,
    executable ('test-web-' + name, 'test-' + name + '.c', 'browser.c', dependencies: web_dep),
    suite: [slow.get ('app/' + name, 'app'), 'app-web'],
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
