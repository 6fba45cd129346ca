# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources = files ('diagram.c', 'pages/pair.c', 'pages/registry.c', 'view.c')
subdir ('shared')
subdir ('shared/captions')
subdir ('shared/lanes')
subdir ('shared/table')
subdir ('views/advice')
subdir ('views/algorithm')
subdir ('views/checker')
subdir ('views/cost')
subdir ('views/exercise')
subdir ('views/figure')
subdir ('views/history')
subdir ('views/ladder')
subdir ('views/logs')
subdir ('views/monitor')
subdir ('views/network')
subdir ('views/sequence')
subdir ('views/sequence/staged')
subdir ('views/space-time')
subdir ('views/spread')
subdir ('views/states')
subdir ('pages/lesson')
subdir ('pages/picture')
subdir ('pages/slideshow')

diagram_lib = static_library (
  'quo-diagram',
  diagram_sources,
  c_args: include_args['diagram'],
  dependencies: [advise_dep, exercise_dep, find_dep, story_dep, scene_dep, math_dep, pch['glib']],
  implicit_include_directories: false,
)

diagram_dep = declare_dependency (
  compile_args: include_args['diagram'],
  dependencies: [advise_dep, exercise_dep, find_dep, story_dep, scene_dep],
  link_with: diagram_lib,
)
