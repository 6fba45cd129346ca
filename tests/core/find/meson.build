# SPDX-License-Identifier: LGPL-2.1-or-later
test (
  'find',
  executable (
    'test-find',
    'test-find.c',
    dependencies: [find_dep, story_dep],
  ),
  suite: 'find',
  env: test_env,
  protocol: 'tap',
  timeout: test_timeout,
)

test (
  'english',
  executable ('test-english', 'test-english.c', dependencies: [input_dep, test_common]),
  depends: [quorate_cli, catalogs],
  suite: 'find',
  env: test_env,
  protocol: 'tap',
  timeout: test_timeout,
)
