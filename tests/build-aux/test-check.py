#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tests build-aux/check, the selection of core tests and the search for build warnings.

Mocks replace Meson and the package manager.
"""

import json
import os
import shutil
import sys
import tempfile
from pathlib import Path

import tap

ROOT = Path(__file__).resolve().parents[2]
SUMMARY = '1 passed, 0 failed, 0 skipped'
MOCKS = {
    'dbus-run-session': 'shift; exec "$@"',
    'xvfb-run': 'shift 5; exec "$@"',
    'meson': '''
        [ "$1" = test ] || exec cat introspection.json
        echo "full=${QUORATE_FULL-} $*" > call
        mkdir -p "$3/meson-logs"
        echo '<testsuite name="p"><testcase name="a"/></testsuite>' \\
          > "$3/meson-logs/testlog.junit.xml"''',
}
STUBS = '''
install_missing () { cat > /dev/null; }
configure () { :; }
provide_clients () { :; }
compile () { shift; echo "$*" > targets; }
'''
# The suite and the directory of each test.
TESTS = {'sharing': ('run', 'core'), 'blame': ('run', 'core'), 'queue': ('sim', 'core'),
         'export': ('export', 'ui')}


def introspection(build):
    return {
        'tests': [{'name': name, 'suite': [f'quorate:{suite}'], 'depends': [name],
                   'cmd': [f'{build}/tests/{directory}/{name}']}
                  for name, (suite, directory) in TESTS.items()],
        'targets': [{'id': name, 'filename': [f'{build}/{name}']} for name in TESTS],
    }


def write_build_info(build):
    parts = {'tests': [{'suite': ['quorate:a'], 'depends': ['tests/quick', 'tests/both']},
                       {'suite': ['quorate:a', 'quorate:slow'],
                        'depends': ['tests/slow', 'tests/both', 'app/cli']}],
             'benchmarks': [{'depends': ['tests/bench']}],
             'targets': [{'id': name, 'filename': [f'{build}/{name}'], 'build_by_default': True}
                         for name in ('app/cli', 'tests/quick', 'tests/slow', 'tests/both',
                                      'tests/bench')]}
    (build / 'meson-info').mkdir(parents=True)
    for name, part in parts.items():
        (build / f'meson-info/intro-{name}.json').write_text(json.dumps(part))


def run_script(script, *words, status=0, **variables):
    """Returns the lines of output, Meson's command line and the targets that were built."""
    with tempfile.TemporaryDirectory() as directory:
        tree = Path(directory)
        shutil.copytree(ROOT / 'build-aux', tree / 'build-aux')
        with (tree / 'build-aux/common.sh').open('a') as file:
            file.write(STUBS)
        for name, body in MOCKS.items():
            (tree / name).write_text(f'#!/bin/sh\n{body}\n')
            (tree / name).chmod(0o755)
        (tree / 'introspection.json').write_text(json.dumps(introspection(tree / '_build_tsan')))
        write_build_info(tree / '_build_check')
        for name in 'call', 'targets':
            (tree / name).touch()
        output = tap.call(tree / 'build-aux' / script, *words, cwd=tree, status=status,
                          env={'PATH': f'{tree}:{os.defpath}', **variables})
        return (output.splitlines(), (tree / 'call').read_text().split(),
                (tree / 'targets').read_text().split())


def says_that_it_ran_a_sample():
    lines, call, _ = run_script('check', 'queue')
    tap.same((call[0], call[-1], lines[-1]), ('full=', 'queue', SUMMARY))
    assert lines[-2].startswith('sample: ') and '--full' in lines[-2], lines


def slow_tests_are_built_and_run_on_request():
    for words, expected in {'': (['--no-suite=slow'], ['app/cli', 'tests/quick', 'tests/both']),
                            '--slow': (['--suite=slow'], []),
                            '--full': ([], []), 'queue': ([], [])}.items():
        _, call, targets = run_script('check', *words.split())
        tap.same(([word for word in call if 'slow' in word], targets), expected)


def the_suite_slow_has_the_listed_tests():
    tests = json.loads(Path(sys.argv[1], 'meson-info/intro-tests.json').read_bytes())
    suites = {f'{test["suite"][0].split(":")[1]}/{test["name"]}': test['suite'] for test in tests}
    listed = set((ROOT / 'tests/slow.txt').read_text().splitlines()) & suites.keys()
    assert listed
    tap.same({name for name in suites if 'quorate:slow' in suites[name]}, listed)


def runs_everything(words):
    variables = {} if '--full' in words else {'QUORATE_FULL': '1'}
    lines, call, _ = run_script('check', *words.split(), **variables)
    tap.same((call[0], call[-1], lines[-1]), ('full=1', 'queue', SUMMARY))
    assert '--full' not in call, call
    assert not any(line.startswith('sample: ') for line in lines), lines


def python_sample_follows_the_variable():
    program = 'import tap; print(tap.sample("abcde", 2), tap.sample_size(1, 9))'
    for value, expected in {'': "['a', 'c', 'e'] 1", '1': "['a', 'b', 'c', 'd', 'e'] 9"}.items():
        output = tap.call(sys.executable, '-c', program, env={**os.environ, 'QUORATE_FULL': value})
        tap.same(output.strip(), expected)


def sanitize_builds_only_the_selected_tests():
    for words, expected in {'': ['blame', 'queue', 'sharing'],
                            '--suite run': ['blame', 'sharing'],
                            '--suite=run sharing': ['sharing'],
                            'queue': ['queue']}.items():
        tap.same(run_script('sanitize', '--thread', *words.split())[2], expected)


def sanitize_refuses_an_unknown_test():
    lines, call, _ = run_script('sanitize', '--thread', '--suite=run', 'queue', status=1)
    tap.same((lines[-1], call), ('error: no test of the core matches queue', []))


def build_warnings(log):
    return tap.call('sh', '-c', 'source=.; . "$0"; build_warnings', ROOT / 'build-aux/common.sh',
                    input=log).splitlines()


def finds_the_warnings_of_a_build():
    compiler = tap.call('cc', '-Wall', '-fsyntax-only', '-xc', '-', input='void f (void) {int x;}')
    lines = [next(line for line in compiler.splitlines() if 'unused variable' in line),
             'meson.build:3: WARNING: Project targets an older version',
             'DEPRECATION: "get_pkgconfig_variable" is deprecated',
             'cc1: warning: glib-pch.h.gch: not used because of other flags',
             '/usr/bin/ld: warning: a.o: missing .note.GNU-stack section']
    for heading in 'Configuring', 'Building':
        tap.same(build_warnings('\n'.join([f'{heading} /quorate/_build', *lines])), lines)


def ignores_other_warnings():
    tap.same(build_warnings('''Installing missing packages: gcc
Building dependency tree...
update-alternatives: warning: skip creation of a manual page
Configuring /quorate/_build
Installing optional packages: libpq-dev
warning: experiments on real databases need these packages: libpq-dev
Building /quorate/_build
[1/2] Compiling C object core/scenario/libquo-scenario.a.p/warning.c.o
Testing /quorate/_build
warning: the output of a test
'''), [])


sys.exit(tap.run('/build-aux/check', [
    says_that_it_ran_a_sample,
    slow_tests_are_built_and_run_on_request,
    the_suite_slow_has_the_listed_tests,
    *((runs_everything, words) for words in ('--full queue', 'queue --full', 'queue')),
    python_sample_follows_the_variable,
    sanitize_builds_only_the_selected_tests,
    sanitize_refuses_an_unknown_test,
    finds_the_warnings_of_a_build,
    ignores_other_warnings,
]))
