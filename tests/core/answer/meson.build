# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['concurrent-events', 'reason', 'recovery', 'settling', 'show-why']
  test (
    name,
    executable ('test-answer-' + name, 'test-' + name + '.c', dependencies: [input_dep, toy]),
    suite: slow.get ('answer/' + name, 'answer'),
    env: test_env,
    depends: quorate_cli,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
