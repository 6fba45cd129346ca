# SPDX-License-Identifier: LGPL-2.1-or-later
lab_program_sources = files (
  '../places.c',
)
lab_program_args = app_args + ['-D_GNU_SOURCE']
lab_program_deps = [gio_dep]

# Each adapter has the name of its feature option, its client library and its sources.
lab_adapters = {
  'postgresql': {
    'library': 'libpq',
    'sources': [
    ],
  },

  'redis': {
    'library': 'hiredis',
    'sources': [
    ],
  },

  'etcd': {
    'library': 'libsoup-3.0',
    'sources': [
    ],
  },

  'mongodb': {
    'library': 'libmongoc-1.0',
    'sources': [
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
