# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : [
  'columns',
  'enumerated-values',
  'files',
  'generated',
  'guesses',
  'guidance',
  'progress',
  'reports',
  'resources',
  'starters',
  'wording',
]
  test (
    name,
    find_program ('test-' + name + '.py'),
    suite: [slow.get ('app/' + name, 'app'), 'app-usage'],
    env: app_env,
    depends: [cli_targets, node_programs],
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

if is_variable ('quorate_lab')
  test (
    'installed',
    find_program ('test-installed.py'),
    args: [meson.project_source_root (), meson.project_build_root ()]
      + [quorate_cli, quorate_host, quorate_lab, get_variable ('quorate', [])],
    depends: product_targets,
    suite: ['app', 'app-usage'],
    env: app_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
  # Only one case opens the window, so the others also run without a virtual display.
  test (
    'relocation',
    has_xvfb ? with_display : find_program ('env'),
    args: [has_xvfb ? [] : 'DISPLAY=', files ('test-relocation.py'), meson.project_build_root ()],
    depends: product_targets,
    suite: ['app', 'app-usage'],
    env: app_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endif
