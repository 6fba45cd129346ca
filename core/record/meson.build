# SPDX-License-Identifier: LGPL-2.1-or-later
record_lib = static_library (
  'quo-record',
  'lost-captions.c',
  'record-captions.c',
  'record-migrate.c',
  'record-program.c',
  'record.c',
  c_args: [
    include_args['record'],
    include_args['engine'],
    '-DQUO_VERSION="@0@"'.format (meson.project_version ()),
  ],
  dependencies: [run_dep, pch['glib']],
  implicit_include_directories: false,
)

record_dep = declare_dependency (
  link_with: record_lib,
  compile_args: include_args['record'],
  dependencies: [run_dep],
)
