# SPDX-License-Identifier: LGPL-2.1-or-later
scene_lib = static_library (
  'quo-scene',
  'canvas.c',
  'direction.c',
  'geometry.c',
  'labeler.c',
  'metrics.c',
  'painter.c',
  'quad.c',
  'reel.c',
  'scene-dump.c',
  'scene-find.c',
  'scene-omissions.c',
  'scene-query.c',
  'scene.c',
  'sprite.c',
  'style.c',
  'svg-look.c',
  'svg.c',
  'theme.c',
  'words.c',
  c_args: include_args['scene'],
  dependencies: [gio_dep, pangocairo_dep, math_dep, pch['glib']],
  implicit_include_directories: false,
)

scene_dep = declare_dependency (
  compile_args: include_args['scene'],
  dependencies: [gio_dep, pangocairo_dep, math_dep],
  link_with: scene_lib,
)
