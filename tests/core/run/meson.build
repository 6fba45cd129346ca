# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : [
  'blame',
  'cards',
  'history',
  'isolation',
  'labels',
  'lesson',
  'record',
  'relevance',
  'run',
  'sharing',
  'step',
  'task',
  'values',
  'verdict-service',
  'verdicts',
  'why',
]
  test (
    name,
    executable ('test-run-' + name, 'test-' + name + '.c', dependencies: [toy, test_common]),
    suite: 'run',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
