# SPDX-License-Identifier: LGPL-2.1-or-later
base_sources = files (
  'data-path.c',
  'decoder.c',
  'digest.c',
  'distribution-figures.c',
  'distribution-words.c',
  'distribution.c',
  'error.c',
  'exact.c',
  'file.c',
  'language.c',
  'map.c',
  'memory.c',
  'names.c',
  'offset-log.c',
  'quantile.c',
  'random.c',
  'rows.c',
  'sentences.c',
  'shorten.c',
  'sort.c',
  'suggest.c',
  'system.c',
  'threads.c',
  'time.c',
)

base_lib = static_library (
  'quorate-base',
  base_sources,
  c_args: include_args['base'] + [
    '-DQUO_DATA_DIR="@0@"'.format (get_option ('prefix') / get_option ('datadir') / 'quorate'),
  ],
  dependencies: [glib_dep, gio_dep, math_dep],
  implicit_include_directories: false,
)

base_dep = declare_dependency (
  compile_args: include_args['base'],
  link_with: base_lib,
  dependencies: [glib_dep, math_dep],
)
