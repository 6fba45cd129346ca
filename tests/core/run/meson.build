# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : [
  'blame',
  'history',
  'isolation',
  'run',
  'sharing',
  'task',
  'values',
  'verdict-service',
  'verdicts',
]
  test (
    name,
    executable ('test-run-' + name, 'test-' + name + '.c', dependencies: [toy, test_common]),
    suite: slow.get ('run/' + name, 'run'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

test (
  'updates',
  executable ('test-run-updates', 'test-updates.c', dependencies: [run_dep, test_common]),
  depends: quorate_cli,
  suite: 'run',
  env: test_env,
  protocol: 'tap',
  timeout: test_timeout,
)
