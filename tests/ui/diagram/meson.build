# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_fixture_lib = static_library (
  'test-diagram-fixture',
  'apart.c',
  'drawn-events.c',
  'fixture.c',
  'regression.c',
  dependencies: [diagram_dep, test_common],
)
foreach name : [
  'accuracy',
  'axis',
  'beats',
  'callouts',
  'cards',
  'canvas',
  'checker',
  'cluster-parts',
  'cones',
  'cost',
  'find',
  'fold',
  'graph-layout',
  'guide-path',
  'held-value',
  'hiding',
  'history',
  'history-forms',
  'lessons',
  'logs',
  'marks',
  'models',
  'monitor',
  'network',
  'partitions',
  'picture',
  'ranges',
  'rows',
  'rule-cards',
  'sequence',
  'sequence-figures',
  'sketch',
  'space-time',
  'spread',
  'staged',
  'states',
  'strategy-map',
  'summaries',
  'timelines',
  'trace-index',
  'views',
  'wrap',
  'writers',
]
  test (
    name,
    executable (
      'test-diagram-' + name,
      'test-' + name + '.c',
      link_with: diagram_fixture_lib,
      dependencies: [diagram_dep, input_dep, math_dep, test_common],
    ),
    suite: slow.get ('diagram/' + name, 'diagram'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

foreach name : ['figure', 'figure-story', 'outlines', 'sequence-moments', 'steps']
  test (
    name,
    executable (
      'test-diagram-' + name,
      'test-' + name + '.c',
      name in ['outlines', 'steps'] ? [] : 'figure-fixture.c',
      link_with: diagram_fixture_lib,
      dependencies: [export_dep, input_dep, math_dep, test_common],
    ),
    suite: slow.get ('diagram/' + name, 'diagram'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

test (
  'scenes',
  executable (
    'test-diagram-scenes',
    ['test-scenes.c', 'scene-check.c', 'scene-labels.c'],
    dependencies: [export_dep, input_dep, test_common],
  ),
  suite: slow.get ('diagram/scenes', 'diagram'),
  env: test_env,
  protocol: 'tap',
  timeout: test_timeout,
)

foreach name : ['machines', 'subjects']
  test (
    name,
    executable (
      'test-diagram-' + name,
      'test-' + name + '.c',
      link_with: diagram_fixture_lib,
      dependencies: [export_dep, input_dep, math_dep, test_common],
    ),
    suite: slow.get ('diagram/' + name, 'diagram'),
    env: test_env,
    depends: quorate_cli,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

# A protocol of the core's tests, in every view.
test (
  'token-ring-views',
  executable (
    'test-token-ring-views',
    ['test-token-ring-views.c', token_ring],
    include_directories: include_directories ('../../core/protocol'),
    dependencies: [diagram_dep, export_dep, test_common],
  ),
  suite: 'diagram',
  env: test_env,
  protocol: 'tap',
  timeout: test_timeout,
)

test (
  'touch-ups',
  executable (
    'test-diagram-touch-ups',
    'test-touch-ups.c',
    dependencies: [document_dep, export_dep, test_common],
  ),
  suite: 'diagram',
  env: test_env,
  depends: quorate_cli,
  protocol: 'tap',
  timeout: test_timeout,
)

# Properties of generated scenarios.
foreach name : ['agreement', 'algorithm', 'complete', 'cuts', 'graphs', 'labels', 'link-faults', 'notation', 'pacing', 'panes', 'sequence-calm', 'reasons']
  test (
    name,
    executable (
      'test-diagram-' + name,
      ['test-' + name + '.c', 'scene-check.c', 'scene-labels.c'],
      link_with: diagram_fixture_lib,
      dependencies: [export_dep, input_dep, math_dep, test_common],
    ),
    suite: slow.get ('diagram/' + name, 'diagram'),
    env: test_env,
    depends: quorate_cli,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
