# SPDX-License-Identifier: LGPL-2.1-or-later
if has_host
  foreach name : [
    'maelstrom',
    'maelstrom-rules',
    'recorded-logs',
  ]
    test (
      name,
      find_program ('test-' + name + '.py'),
      suite: [slow.get ('app/' + name, 'app'), 'app-programs'],
      env: app_env,
      depends: [cli_targets, node_programs],
      protocol: 'tap',
      timeout: test_timeout,
    )
  endforeach

  test (
    'program-diagnostics',
    find_program ('test-program-diagnostics.py'),
    args: [quorate_cli, files ('../../core/extern/troubled.py')],
    suite: [slow.get ('app/program-diagnostics', 'app'), 'app-programs'],
    env: app_env,
    depends: cli_targets,
    protocol: 'tap',
    timeout: test_timeout,
  )
endif
