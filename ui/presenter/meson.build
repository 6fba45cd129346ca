# SPDX-License-Identifier: LGPL-2.1-or-later
presenter_lib = static_library (
  'quorate-presenter',
  'action-keys.c',
  'action-value.c',
  'attempt-state.c',
  'attempt-text.c',
  'basis-text.c',
  'exercise-state.c',
  'exercise-words.c',
  'field-units.c',
  'form-choices.c',
  'form-words.c',
  'hint.c',
  'menu-edits.c',
  'playback-text.c',
  'tab-state.c',
  'verdict-speech.c',
  'verdict-state.c',
  'verdict-text.c',
  'view-choice.c',
  c_args: include_args['presenter'],
  dependencies: [canvas_dep, pch['glib']],
  implicit_include_directories: false,
)

presenter_dep = declare_dependency (
  compile_args: include_args['presenter'],
  link_with: presenter_lib,
  dependencies: [canvas_dep],
)
