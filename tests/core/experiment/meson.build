# SPDX-License-Identifier: LGPL-2.1-or-later
experiments_lib = static_library (
  'test-experiments',
  'experiments.c',
  dependencies: [experiment_dep, test_common],
)
foreach name : ['experiments', 'refusals', 'remarks', 'steps']
  test (
    name,
    executable (
      'test-' + name,
      'test-' + name + '.c',
      link_with: experiments_lib,
      dependencies: [experiment_dep, test_common],
    ),
    suite: 'experiment',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
