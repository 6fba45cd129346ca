# SPDX-License-Identifier: LGPL-2.1-or-later

# GTK's own leaks are suppressed by the names of callers, which only the slow unwinder finds in
# libraries without frame pointers. Its cost grows with the depth of the stack. It deadlocks if GL
# drivers are loaded, which test_env prevents.
window_env = test_env
window_env.prepend (
  'ASAN_OPTIONS', 'fast_unwind_on_malloc=0:malloc_context_size=10', separator: ':',
)

# These need a display; without one they say so and are skipped.
commands = {}
foreach name : [
  'action-value',
  'choose',
  'clock-text',
  'cluster',
  'command-key',
  'controls',
  'evidence',
  'experiment',
  'files',
  'finding',
  'focus',
  'gallery',
  'german',
  'inputs',
  'languages',
  'long-run',
  'stepping',
  'still-image',
  'look',
  'mosaic',
  'program',
  'results',
  'runs',
  'seeds',
  'settings',
  'shortcuts',
  'spectrum',
  'speech',
  'strategy',
  'taking',
  'teaching',
  'unsaved',
  'verdicts',
  'window',
  'workbench',
]
  program = executable ('test-window-' + name, 'test-' + name + '.c', dependencies: window_dep)
  commands += {name: [program]}
endforeach

program = executable ('test-window-exporting', 'test-exporting.c', dependencies: window_dep)
commands += {'exporting': [program, quorate_cli]}

program = executable (
  'test-window-answer',
  'test-answer.c',
  dependencies: [window_dep, test_common.partial_dependency (links: true)],
)
commands += {'answer': [program, quorate_cli]}

# It takes the portal's name, so it has a bus of its own.
dbus_run_session = find_program ('dbus-run-session', required: false)
if dbus_run_session.found ()
  program = executable ('test-window-portal', 'test-portal.c', dependencies: window_dep)
  commands += {'portal': [dbus_run_session.full_path (), program]}
endif

# It starts its own Wayland compositor.
test (
  'touchpad',
  executable ('test-window-touchpad', 'test-touchpad.c', dependencies: window_dep),
  suite: slow.get ('window/touchpad', 'window'),
  env: window_env,
  protocol: 'tap',
  timeout: test_timeout,
)

# Every shipped scenario in every view: one program would take longer than all the rest.
program = executable ('test-window-scenarios', 'test-scenarios.c', dependencies: window_dep)
foreach part : ['0', '1', '2', '3']
  commands += {'scenarios-' + part: [program, 'part=' + part]}
endforeach

# On a shared display, one program's window or grab can close another's popover.
xvfb_run = find_program ('xvfb-run', required: false)
launcher = xvfb_run.found () ? xvfb_run : find_program ('env')
display = 1000
foreach name, command : commands
  display += 10
  own_display = ['-n', display.to_string (), '-a', '-s', '-screen 0 1920x1080x24']
  test (
    name,
    launcher,
    args: [xvfb_run.found () ? own_display : [], command],
    depends: [manual, node_programs],
    suite: slow.get ('window/' + name, 'window'),
    env: window_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

# These move the pointer and press keys, so each has a display of its own.
gtk_x11_dep = dependency ('gtk4-x11', required: false)
if gtk_x11_dep.found () and xvfb_run.found ()
  x11_dep = dependency ('x11')
  foreach name, display : {
    'captions': '950',
    'checker': '740',
    'counts': '795',
    'course': '760',
    'edit-add': '900',
    'edit-drag': '910',
    'edit-graph': '920',
    'faults': '845',
    'frame': '870',
    'large-text': '715',
    'layouts': '750',
    'learn': '810',
    'live-figure': '990',
    'long-drag': '965',
    'loop': '700',
    'new': '930',
    'play': '730',
    'pointer': '770',
    'preset-journey': '840',
    'random-input': '780',
    'remedies': '940',
    'rule-cards': '965',
    'rules': '975',
    'scenario-panel': '855',
    'seed-journey': '850',
    'selection': '995',
    'show-why': '825',
    'sidebar-frame': '860',
    'sketching': '835',
    'touch-up': '985',
    'verdict-bar': '890',
  }
    args = [
      ['-n', display, '-a', '-s', '-screen 0 1920x1080x24'],
      executable (
        'test-window-' + name,
        'hands.c',
        'test-' + name + '.c',
        dependencies: [window_dep, gtk_x11_dep, x11_dep],
      ),
    ]
    if name == 'edit-drag'
      benchmark (
        'drag', xvfb_run, args: [args, '-m', 'perf'], env: window_env, timeout: bench_timeout,
      )
    endif
    test (
      name,
      xvfb_run,
      args: args,
      depends: quorate_cli,
      suite: slow.get ('window/' + name, 'window'),
      env: window_env,
      protocol: 'tap',
      timeout: test_timeout,
    )
  endforeach

  # It reads the clipboard, which all programs on a display share. The pointer starts in the
  # middle of the screen, which is large enough to keep it off the windows.
  capture_env = window_env
  capture_env.set ('FONTCONFIG_FILE', meson.current_source_dir () / 'cantarell.conf')
  capture_env.set ('FONTCONFIG_PATH', meson.project_source_root () / 'tests')
  test (
    'capture',
    xvfb_run,
    args: [
      ['-n', '880', '-a', '-s', '-screen 0 3000x1800x24'],
      executable (
        'test-window-capture',
        'capture-check.c',
        'test-capture.c',
        dependencies: [window_dep, test_common.partial_dependency (links: true)],
      ),
    ],
    depends: quorate_cli,
    suite: slow.get ('window/capture', 'window'),
    env: capture_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endif

# It starts the real program and kills it.
test_recovery = executable (
  'test-window-recovery',
  'test-recovery.c',
  dependencies: [story_dep, gio_dep, identity_dep],
)
test (
  'recovery',
  test_recovery,
  args: quorate,
  suite: slow.get ('window/recovery', 'window'),
  env: window_env,
  protocol: 'tap',
  timeout: test_timeout,
)
test (
  'reader',
  executable (
    'test-window-reader',
    'test-reader.c',
    dependencies: [diagram_dep, gio_dep, identity_dep],
  ),
  args: quorate,
  suite: slow.get ('window/reader', 'window'),
  env: window_env,
  protocol: 'tap',
  timeout: test_timeout,
)
benchmark (
  'recovery',
  test_recovery,
  args: [quorate, '--kills=100', '-m', 'perf'],
  suite: 'recovery',
  env: window_env,
  protocol: 'tap',
  timeout: bench_timeout,
)

# It takes the application's name, so it has a bus of its own.
if dbus_run_session.found ()
  test (
    'launch',
    dbus_run_session,
    args: [
      executable ('test-window-launch', 'test-launch.c', dependencies: [gio_dep, identity_dep]),
      quorate,
    ],
    suite: 'window',
    env: window_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endif
