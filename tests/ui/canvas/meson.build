# SPDX-License-Identifier: LGPL-2.1-or-later
canvas_test_deps = [presenter_dep, math_dep, test_common]
canvas_fixture_lib = static_library (
  'test-canvas-fixture',
  'fixture.c',
  'starters.c',
  dependencies: canvas_test_deps,
)

foreach name : ['add', 'drag', 'graph', 'onward', 'random-input', 'requests', 'stroke']
  test (
    name,
    executable (
      'test-canvas-' + name,
      'test-' + name + '.c',
      link_with: canvas_fixture_lib,
      dependencies: canvas_test_deps,
    ),
    suite: slow.get ('canvas/' + name, 'canvas'),
    depends: quorate_cli,
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
