# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['experiments', 'refusals', 'remarks', 'steps']
  test (
    name,
    executable (
      'test-' + name,
      'experiments.c',
      'test-' + name + '.c',
      dependencies: [experiment_dep, test_common],
    ),
    suite: 'experiment',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
