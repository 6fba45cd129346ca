# SPDX-License-Identifier: LGPL-2.1-or-later
# These tests start real database servers. build-aux/check leaves them out, and
# build-aux/check-servers runs them. They run one at a time, because clusters are heavy.
real_tests = [
  'recipes',
  'safety',
  'experiments',
  'failover',
]
foreach name : real_tests
  test (
    name,
    find_program ('test-' + name + '.py'),
    suite: 'real',
    env: test_env,
    depends: cli_targets,
    is_parallel: false,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

# MongoDB is not in Debian, so it has a suite of its own.
test (
  'experiments',
  find_program ('test-experiments.py'),
  args: 'mongodb',
  suite: 'mongodb',
  env: test_env,
  depends: cli_targets,
  protocol: 'tap',
  timeout: test_timeout,
)

# Its recipes also need mongosh, so only the benchmark suite runs them.
benchmark (
  'recipes-mongodb',
  find_program ('test-recipes.py'),
  args: ['mongodb'],
  env: test_env,
  depends: quorate_cli,
  protocol: 'tap',
  timeout: bench_timeout,
)
