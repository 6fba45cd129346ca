# SPDX-License-Identifier: LGPL-2.1-or-later
rsvg_dep = dependency ('librsvg-2.0', version: '>= 2.46', required: false)
rsvg_args = rsvg_dep.found () ? ['-DHAVE_RSVG'] : []
scene_sample = static_library ('test-scene-sample', 'sample.c', dependencies: scene_dep)

foreach name : [
  'finish',
  'labeler',
  'metrics',
  'painter',
  'scene',
  'svg',
  'theme',
]
  test (
    name,
    executable (
      'test-scene-' + name,
      'test-' + name + '.c',
      link_with: scene_sample,
      c_args: rsvg_args,
      dependencies: [scene_dep, rsvg_dep],
    ),
    suite: 'scene',
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach
