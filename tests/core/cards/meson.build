# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['cards']
  test (
    name,
    executable ('test-cards-' + name, 'test-' + name + '.c', dependencies: [toy, test_common]),
    suite: slow.get ('cards/' + name, 'cards'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
