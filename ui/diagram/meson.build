# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources = files ('diagram.c', 'pair.c', 'registry.c', 'view.c')
subdir ('advice')
subdir ('algorithm')
subdir ('captions')
subdir ('checker')
subdir ('cost')
subdir ('exercise')
subdir ('figure')
subdir ('history')
subdir ('ladder')
subdir ('lanes')
subdir ('lesson')
subdir ('logs')
subdir ('monitor')
subdir ('network')
subdir ('picture')
subdir ('sequence')
subdir ('shared')
subdir ('slideshow')
subdir ('space-time')
subdir ('spread')
subdir ('staged')
subdir ('states')
subdir ('table')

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
