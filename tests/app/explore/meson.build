# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : [
  'exploration',
  'search-anomalies',
  'what-if',
  'what-if-marks',
  'what-if-textbook',
]
  test (
    name,
    find_program ('test-' + name + '.py'),
    suite: [slow.get ('app/' + name, 'app'), 'app-explore'],
    env: app_env,
    depends: [cli_targets, node_programs],
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
