# SPDX-License-Identifier: LGPL-2.1-or-later
lab_runner_lib = static_library (
  'quo-lab-runner',
  'clients.c',
  'cluster.c',
  'directory.c',
  'election.c',
  'errors.c',
  'poller.c',
  'processes.c',
  'recorder.c',
  'relay.c',
  'runner.c',
  'sockets.c',
  'supervisor.c',
  c_args: '-D_GNU_SOURCE',
  dependencies: [gio_dep, lab_dep, pch['gnu']],
)

lab_runner_dep = declare_dependency (
  compile_args: '-D_GNU_SOURCE',
  include_directories: '.',
  link_with: lab_runner_lib,
  dependencies: [gio_dep, lab_dep],
)

lab_program_sources = files (
  '../places.c',
  'client-socket.c',
  'main.c',
)
lab_program_args = app_args
lab_program_deps = [lab_runner_dep, pch['gnu']]

# Each adapter has the name of its feature option, its client library and its sources.
lab_adapters = {
  'postgresql': {
    'library': 'libpq',
    'sources': [
      'postgresql-client.c',
      'postgresql-data.c',
      'postgresql.c',
    ],
  },

  'redis': {
    'library': 'hiredis',
    'sources': [
      'redis-client.c',
      'redis-sentinel.c',
      'redis.c',
    ],
  },

  'etcd': {
    'library': 'libsoup-3.0',
    'sources': [
      'etcd-client.c',
      'etcd.c',
    ],
  },

  'mongodb': {
    'library': 'libmongoc-1.0',
    'sources': [
      'mongodb-client.c',
      'mongodb.c',
    ],
  },
}

foreach id, adapter : lab_adapters
  client_dep = dependency (adapter['library'], required: get_option (id), include_type: 'system')
  if client_dep.found () and adapter['sources'].length () > 0
    lab_program_sources += files (adapter['sources'])
    lab_program_args += '-DHAVE_' + id.to_upper ()
    lab_program_deps += client_dep
  endif
endforeach

quorate_lab = executable (
  'quorate-lab',
  lab_program_sources,
  c_args: lab_program_args,
  dependencies: lab_program_deps,
  install: true,
  install_dir: host_dir,
)
