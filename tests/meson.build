# SPDX-License-Identifier: LGPL-2.1-or-later
# The same surroundings for every test on every machine: software drawing, one
# font without hinting, settings in memory, no language, no time zone. Nothing
# of the person who runs the tests is read or changed.
#
# A folder's tests stand in one loop in that folder's meson.build, a name each:
#
#   test (
#     name,
#     executable ('test-sim-' + name, 'test-' + name + '.c', dependencies: [sim_dep]),
#     suite: 'sim', env: test_env, protocol: 'tap', timeout: test_timeout,
#   )
test_home = meson.current_build_dir () / 'home'
foreach name : ['cache', 'config', 'data', 'runtime', 'state']
  run_command ('mkdir', '-p', '-m', '700', test_home / name, check: true)
endforeach

# Seconds. These only end a hang; no test asserts how fast something is.
test_timeout = get_option ('b_sanitize') == 'none' ? 900 : 1800

# Before 1.7, Meson builds the program of every test and benchmark that is defined, whatever
# build_by_default says. Without the option slow-tests, a disabler therefore leaves them undefined.
has_slow_tests = get_option ('slow-tests')
bench_timeout = has_slow_tests ? 4 * 3600 : disabler ()

# Adds the tests that slow.txt lists to the suite "slow": suite: slow.get ('app/' + name, 'app').
# Their programs have build_by_default: 'app/' + name not in slow.
slow = {}
foreach line : fs.read ('slow.txt').split ('\n')
  if line != '' and not line.startswith ('#')
    words = line.split ()
    suites = [words[0].split ('/')[0], 'slow'] + (words.length () > 1 ? [words[1]] : [])
    slow += {words[0]: has_slow_tests ? suites : disabler ()}
  endif
endforeach

# A suite that is named with --suite runs even if the setup excludes it.
add_test_setup ('quick', exclude_suites: ['mongodb', 'real', 'slow'], is_default: true)
add_test_setup ('all', exclude_suites: ['mongodb', 'real'])
add_test_setup (
  'core',
  exclude_suites: [
    'app', 'build-aux', 'canvas', 'compat', 'data', 'diagram', 'document', 'export', 'mongodb',
    'papers', 'promises', 'quorate-lab', 'real', 'scene', 'window',
  ],
)

with_display = find_program ('../build-aux/with-display')
has_xvfb = find_program ('Xvfb', required: false).found ()

test_env = environment ()

# The scripts' "env python3" may otherwise find a wrapper, such as pyenv's, that takes ten times as
# long to start.
test_python = find_program ('/usr/bin/python3', 'python3').full_path ()
if test_python == '/usr/bin/python3'
  run_command ('mkdir', '-p', test_home / 'bin', check: true)
  run_command ('ln', '-sf', test_python, test_home / 'bin' / 'python3', check: true)
  test_env.prepend ('PATH', test_home / 'bin')
endif

# A test that needs a display or a session bus gets its own from with_display.
test_env.set ('DBUS_SESSION_BUS_ADDRESS', 'disabled:')
test_env.set ('G_TEST_SRCDIR', meson.current_source_dir ())
test_env.set ('G_TEST_BUILDDIR', meson.current_build_dir ())
test_env.set ('G_DEBUG', 'fatal-criticals')
test_env.set ('GSETTINGS_BACKEND', 'memory')
test_env.set ('GSETTINGS_SCHEMA_DIR', meson.project_build_root () / 'data')
test_env.set ('GIO_USE_VFS', 'local')
test_env.set ('GDK_BACKEND', 'x11')
# GTK 4.16 replaced the first setting with the second, and warns about a value that it does not know.
if desktop_enabled and gtk_dep.version ().version_compare ('< 4.16')
  test_env.set ('GDK_DEBUG', 'gl-disable')
endif
test_env.set ('GDK_DISABLE', 'gl')
test_env.set ('GSK_RENDERER', 'cairo')
test_env.set ('GTK_A11Y', 'test')
test_env.set ('FONTCONFIG_FILE', meson.current_source_dir () / 'fonts.conf')
test_env.set ('LC_ALL', 'C.UTF-8')
test_env.set ('PYTHONDONTWRITEBYTECODE', '1')
test_env.set ('PYTHONPATH', meson.current_source_dir ())
test_env.set ('TZ', 'UTC')
test_env.set ('XDG_CACHE_HOME', test_home / 'cache')
test_env.set ('XDG_CONFIG_HOME', test_home / 'config')
test_env.set ('XDG_DATA_HOME', test_home / 'data')
test_env.set ('XDG_RUNTIME_DIR', test_home / 'runtime')
test_env.set ('XDG_STATE_HOME', test_home / 'state')
test_env.set ('QUORATE_CLI', quorate_cli.full_path ())
test_env.set ('QUORATE_DATA_DIR', meson.project_source_root () / 'data')
test_env.set ('QUORATE_HELP_DIR', meson.project_build_root () / 'data' / 'help')
test_env.set ('QUORATE_HOST', meson.project_build_root () / 'app' / 'host' / 'quorate-host')
test_env.set ('QUORATE_LAB', meson.project_build_root () / 'app' / 'experiment' / 'quorate-lab')
test_env.set ('QUORATE_TEST_PYTHON', test_python)
test_env.set ('QUORATE_LOCALE_DIR', meson.project_build_root () / 'po')

subdir ('linking')
subdir ('common')
subdir ('core')
subdir ('data')
subdir ('build-aux')
subdir ('ui')
subdir ('app')
subdir ('compat')
subdir ('real')
subdir ('papers')
subdir ('promises')
subdir ('windows')
subdir ('fuzz')
if has_slow_tests
  subdir ('bench')
endif
