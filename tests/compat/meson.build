# SPDX-License-Identifier: LGPL-2.1-or-later
foreach part : ['commands', 'scenarios']
  test (
    'baseline-' + part,
    find_program ('test-interface.py'),
    args: [part, meson.project_build_root ()],
    depends: product_targets,
    suite: slow.get ('compat/baseline-' + part, 'compat'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

foreach name : ['digests', 'filters', 'parts', 'recordings', 'stored']
  test (
    name,
    find_program ('test-' + name + '.py'),
    args: [meson.project_build_root ()],
    depends: cli_targets,
    suite: slow.get ('compat/' + name, 'compat'),
    env: test_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

if desktop_enabled
  foreach name : ['journal', 'settings']
    program = executable (
      'test-compat-' + name,
      'test-' + name + '.c',
      dependencies: [window_dep, identity_dep],
    )
    test (
      name,
      name == 'journal' ? with_display : program,
      args: name == 'journal' ? program : [],
      depends: compiled_settings_schema,
      suite: slow.get ('compat/' + name, 'compat'),
      env: window_env,
      protocol: 'tap',
      timeout: test_timeout,
    )
  endforeach
endif
