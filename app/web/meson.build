# SPDX-License-Identifier: LGPL-2.1-or-later
# Every build compiles the page's engine, so that the tests and the lint cover it. Only that of
# build-aux/web links it as WebAssembly.
web_lib = static_library (
  'quorate-web',
  'action-form.c',
  'command.c',
  'engine.c',
  'exercise-screen.c',
  'page-limits.c',
  'pane.c',
  'pointer.c',
  'popup.c',
  'simulation/attempt.c',
  'simulation/bar.c',
  'simulation/edits.c',
  'simulation/options.c',
  'simulation/screen.c',
  'simulation/ticks.c',
  'simulation/timeline.c',
  'simulation/views.c',
  'session.c',
  'source.c',
  'stage.c',
  'start-screen.c',
  'update.c',
  dependencies: [presenter_dep, pch['glib']],
)

web_dep = declare_dependency (
  include_directories: '.',
  link_with: web_lib,
  dependencies: presenter_dep,
)

if not is_web
  static_library ('quorate-web-main', 'main.c', dependencies: web_dep)
  subdir_done ()
endif

imports = files ('imports.js')
executable (
  'engine',
  'main.c',
  dependencies: web_dep,
  link_depends: imports,
  link_args: [
    '-Wl,--no-whole-archive',
    '-Os',
    '--no-entry',
    '--js-library=' + meson.current_source_dir () / 'imports.js',
    '-sEXPORTED_FUNCTIONS=_quo_web_start,_quo_web_turn,_malloc,_free',
    '-sEXPORTED_RUNTIME_METHODS=FS,UTF8ToString,stringToNewUTF8',
    '-sMODULARIZE',
    '-sEXPORT_NAME=createEngine',
    '-sENVIRONMENT=worker',
    '-sDYNAMIC_EXECUTION=0',
    '-sWASM_BIGINT',
    '-sALLOW_MEMORY_GROWTH',
    '-sSTACK_SIZE=8MB',
    '-sSTACK_OVERFLOW_CHECK=1',
    '-sINITIAL_MEMORY=64MB',
    '-sMAXIMUM_MEMORY=1GB',
    # GLib casts functions to types with other parameters.
    '-sEMULATE_FUNCTION_POINTER_CASTS',
  ],
)
