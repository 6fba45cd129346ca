# SPDX-License-Identifier: LGPL-2.1-or-later
toy = declare_dependency (
  link_with: static_library ('test-toy', 'toy.c', dependencies: story_dep),
  include_directories: '.',
  dependencies: [test_common],
)

foreach name : [
  'actions',
  'chaos',
  'config',
  'deliver',
  'difference',
  'edit',
  'effects',
  'facts',
  'focus',
  'graph',
  'layout',
  'lesson',
  'main-options',
  'named-rule',
  'order',
  'path',
  'preset',
  'reader',
  'schema',
  'sketch-edits',
  'topology',
  'typed',
  'warnings',
  'words',
  'workload',
  'writer',
]
  test (
    name,
    executable (
      'test-scenario-' + name,
      'test-' + name + '.c',
      dependencies: [toy],
    ),
    suite: 'scenario',
    env: test_env,
    depends: name == 'graph' ? [quorate_cli] : [],
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

# It asks the tool that the folder po asks.
test (
  'translation',
  executable (
    'test-scenario-translation',
    'test-translation.c',
    c_args: ['-DLIST_TEXTS="@0@"'.format (list_texts.full_path ())],
    dependencies: [input_dep, test_common],
  ),
  depends: [list_texts, catalogs],
  suite: 'scenario',
  env: test_env,
  protocol: 'tap',
  timeout: test_timeout,
)
