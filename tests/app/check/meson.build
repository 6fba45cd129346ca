# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : [
  'asked-parts',
  'brute-force',
  'checking',
  'claims',
  'classroom',
  'doubtful-lines',
  'encodings',
  'events',
  'explanations',
  'foreign-files',
  'histories',
  'history-records',
  'initial-values',
  'jepsen',
  'large',
  'prompt-answers',
  'raft-logs',
  'readings',
  'reasons',
  'text-round-trips',
]
  test (
    name,
    find_program ('test-' + name + '.py'),
    suite: [slow.get ('app/' + name, 'app'), 'app-check'],
    env: app_env,
    depends: [cli_targets, node_programs],
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
