# SPDX-License-Identifier: LGPL-2.1-or-later
releases = [
  '816006e', '2ebdc53', '0a43d3d0', '6ac0d90a', '2fc7a0c6', '58222e79', 'b1b8bcc9', '9da9db8f',
]
foreach release : releases
  foreach part : ['interface', 'scenarios']
    test (
      release + '-' + part,
      find_program ('test-compat.py'),
      args: [release, part, meson.project_build_root ()],
      depends: product_targets,
      suite: slow.get ('compat/' + release + '-' + part, 'compat'),
      env: test_env,
      protocol: 'tap',
      timeout: test_timeout,
    )
  endforeach
endforeach

foreach name : ['digests', 'generated', 'parts', 'recordings', 'values']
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
