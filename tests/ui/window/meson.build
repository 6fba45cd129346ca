# SPDX-License-Identifier: LGPL-2.1-or-later

# GTK's own leaks are suppressed by the names of callers, which only the slow unwinder finds in
# libraries without frame pointers. Its cost grows with the depth of the stack. It deadlocks if GL
# drivers are loaded, which test_env prevents.
window_env = test_env
window_env.prepend (
  'ASAN_OPTIONS', 'fast_unwind_on_malloc=0:malloc_context_size=10', separator: ':',
)

# Freed memory is overwritten, so that a use after free fails without a sanitizer. The slices of
# GLib before 2.76 and the thread caches of glibc would both keep it intact.
window_env.set ('G_SLICE', 'always-malloc')
window_env.set ('GLIBC_TUNABLES', 'glibc.malloc.tcache_count=0')
window_env.set ('MALLOC_PERTURB_', '165')

window_test_dep = declare_dependency (
  link_with: static_library ('test-idle', 'idle.c', 'inside.c', dependencies: window_dep),
  dependencies: [window_dep, test_common.partial_dependency (links: true)],
)

commands = {}
foreach name : [
  'action-value',
  'clock-text',
  'cluster',
  'command-key',
  'control-interplay',
  'copies-and-help',
  'data-loss',
  'experiment',
  'find-and-why',
  'focus',
  'gallery',
  'german',
  'idle',
  'imported-traces',
  'inputs',
  'kept-runs',
  'languages',
  'lecturer-journeys',
  'long-run',
  'mosaic',
  'program',
  'questionnaire',
  'results',
  'seeds',
  'settings',
  'shortcuts',
  'smoke',
  'spectrum',
  'speech',
  'stepping',
  'still-image',
  'strategy',
  'unsaved',
  'verdicts',
  'window',
  'workbench',
]
  program = executable (
    'test-window-' + name,
    'test-' + name + '.c',
    dependencies: window_test_dep,
    build_by_default: 'window/' + name not in slow,
  )
  commands += {name: [program]}
endforeach

program = executable (
  'test-window-exporting',
  'test-exporting.c',
  dependencies: window_test_dep,
  build_by_default: 'window/exporting' not in slow,
)
commands += {'exporting': [program, quorate_cli]}

foreach name : ['answer', 'paused-edits']
  program = executable (
    'test-window-' + name,
    'test-' + name + '.c',
    dependencies: [window_test_dep, test_common.partial_dependency (links: true)],
    build_by_default: 'window/' + name not in slow,
  )
  commands += {name: [program, quorate_cli]}
endforeach

# Every shipped scenario in every view: one program would take longer than all the rest.
program = executable (
  'test-window-scenarios',
  'test-scenarios.c',
  dependencies: window_test_dep,
  build_by_default: 'window/scenarios-0' not in slow,
)
foreach part : ['0', '1', '2', '3']
  commands += {'scenarios-' + part: [program, 'part=' + part]}
endforeach

# These move the pointer and press keys.
gtk_x11_dep = dependency ('gtk4-x11', required: false)
if gtk_x11_dep.found ()
  hands_deps = [window_test_dep, gtk_x11_dep, dependency ('x11')]
  hands_lib = static_library ('test-hands', 'hands.c', dependencies: hands_deps)
  foreach name : [
    'acting',
    'captions',
    'checker',
    'course',
    'drop-downs',
    'edit-add',
    'edit-drag',
    'edit-graph',
    'edit-review',
    'empty-pages',
    'exercise',
    'faults',
    'gesture-records',
    'gif',
    'investigate-frame',
    'keyboard-workbench',
    'large-text',
    'layouts',
    'learn',
    'live-figure',
    'living',
    'long-drag',
    'main-journeys',
    'menus',
    'opening',
    'playgrounds',
    'pointer',
    'preset-journey',
    'random-input',
    'remedies',
    'ring',
    'routine-counts',
    'rule-cards',
    'rules',
    'scenario-panel',
    'seed-journey',
    'selection',
    'show-why',
    'shown-values',
    'sidebar-frame',
    'sketching',
    'slide-list',
    'slideshow',
    'starter-dialog',
    'starter-tabs',
    'steady-views',
    'store-journeys',
    'tabs',
    'touch-up',
    'verdict-bar',
    'waits',
    'what-if',
  ]
    program = executable (
      'test-window-' + name,
      'test-' + name + '.c',
      link_with: hands_lib,
      dependencies: [hands_deps, test_common.partial_dependency (links: true)],
      build_by_default: 'window/' + name not in slow,
    )
    commands += {name: [program]}
  endforeach
  benchmark (
    'drag',
    with_display,
    args: [commands['edit-drag'], '-m', 'perf'],
    env: test_env,
    timeout: bench_timeout,
  )

  # The pointer starts in the middle of the screen, which is large enough to keep it off the windows.
  program = executable (
    'test-window-capture',
    'capture-check.c',
    'test-capture.c',
    dependencies: [window_test_dep, test_common.partial_dependency (links: true)],
    build_by_default: 'window/capture' not in slow,
  )
  commands += {'capture': ['--screen=3000x1800', program]}
endif
capture_env = window_env
capture_env.set ('FONTCONFIG_FILE', meson.current_source_dir () / 'cantarell.conf')
capture_env.set ('FONTCONFIG_PATH', meson.project_source_root () / 'tests')

# These need a session bus, and all but the first start the real program.
if find_program ('dbus-run-session', required: false).found ()
  program = executable ('test-window-portal', 'test-portal.c', dependencies: window_test_dep)
  commands += {'portal': [program]}
  foreach name, deps : {'launch': [], 'screen-reader': diagram_dep, 'recovery': story_dep}
    program = executable (
      'test-window-' + name,
      'test-' + name + '.c',
      dependencies: [deps, gio_dep, identity_dep],
      build_by_default: 'window/' + name not in slow,
    )
    commands += {name: [program, quorate]}
  endforeach
  benchmark (
    'recovery',
    with_display,
    args: [commands['recovery'], '--kills=100', '-m', 'perf'],
    depends: product_targets,
    suite: 'recovery',
    env: test_env,
    protocol: 'tap',
    timeout: bench_timeout,
  )
endif

foreach name, command : commands
  test (
    name,
    with_display,
    args: command,
    depends: [product_targets, node_programs],
    suite: slow.get ('window/' + name, 'window'),
    env: name == 'capture' ? capture_env : window_env,
    protocol: 'tap',
    timeout: test_timeout,
  )
endforeach

# Meson prints the name of a skipped test, but not the reason.
if not has_xvfb
  message ('Xvfb was not found, so the tests of the window will be skipped')
  test (
    'no display (install Xvfb)',
    find_program ('sh'),
    args: ['-c', 'exit 77'],
    suite: 'window',
    timeout: test_timeout,
  )
endif

# It starts its own Wayland compositor.
test (
  'touchpad',
  executable (
    'test-window-touchpad',
    'test-touchpad.c',
    dependencies: window_test_dep,
    build_by_default: 'window/touchpad' not in slow,
  ),
  depends: product_targets,
  suite: slow.get ('window/touchpad', 'window'),
  env: window_env,
  protocol: 'tap',
  timeout: test_timeout,
)
