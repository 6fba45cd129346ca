# SPDX-License-Identifier: LGPL-2.1-or-later
# The parts of quorate-lab, tested without a database.
foreach name : ['cluster', 'relay', 'runner']
  test (
    name,
    executable ('test-runner-' + name, 'test-' + name + '.c', dependencies: experiment_runner_dep),
    suite: 'quorate-lab',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
