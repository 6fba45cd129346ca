# SPDX-License-Identifier: LGPL-2.1-or-later
has_host = host_machine.system () != 'windows' and not is_web
host_dir = get_option ('prefix') / get_option ('libexecdir')

extern_sources = files (
  'command.c',
  'extern.c',
  'live.c',
  'log.c',
  'recording.c',
  'tsc.c',
)
if has_host
  extern_sources += files ('wire.c')
endif

extern_lib = static_library (
  'quo-extern',
  extern_sources,
  c_args: [
    include_args['extern'],
    '-D_GNU_SOURCE',
    '-DQUO_HOST_PATH="@0@"'.format (host_dir / 'quorate-host'),
  ],
  dependencies: [base_dep, gio_dep, pch['gnu']],
  implicit_include_directories: false,
)

extern_dep = declare_dependency (
  compile_args: include_args['extern'],
  link_with: extern_lib,
  dependencies: [base_dep, gio_dep],
)
