#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tests the tiers of the test suite, and the search for build warnings.

Argument: the build directory.
"""

import json
import os
import re
import sys
import tempfile
from pathlib import Path

import tap

ROOT = Path(__file__).resolve().parents[2]


def slow_names():
    return {line.partition(' ')[0] for line in (ROOT / 'tests/slow.txt').read_text().splitlines()}


def selected(*words):
    lines = tap.call('meson', 'test', '-C', sys.argv[1], '--no-rebuild', '--list', *words)
    return set(re.findall(r'([\w-]+)(?:\+[\w-]+)* / (\S+)', lines))


def the_quick_tier_has_every_protocol_and_no_slow_test():
    quick = {'/'.join(test) for test in selected()}
    protocols = {f'{path.parent.name}/{path.stem.removeprefix("test-")}'
                 for path in ROOT.glob('tests/core/protocol/*/test-*.c')
                 if path.parent.name != 'program'}
    assert 'primary-backup/schedules' in protocols
    tap.same((protocols | {'promises/faults', 'promises/promises'}) - quick, set())
    tap.same(quick & slow_names(), set())
    tap.same([name for name in quick if name.startswith(('real/', 'mongodb/'))], [])


def the_quick_tier_has_every_subject_of_the_command_line():
    tests = json.loads(Path(sys.argv[1], 'meson-info/intro-tests.json').read_bytes())
    subjects = {suite for test in tests for suite in test['suite'] if ':app-' in suite}
    assert subjects
    tap.same(subjects - {suite for test in tests if 'quorate:slow' not in test['suite']
                         for suite in test['suite']}, set())


def the_setup_core_has_the_tests_of_the_core():
    tests = json.loads(Path(sys.argv[1], 'meson-info/intro-tests.json').read_bytes())
    tap.same(selected('--setup=core'),
             {(test['suite'][0].split(':')[1], test['name']) for test in tests
              if re.search('/tests/(core|fuzz)/', test['cmd'][0])})


def documented_commands_select_tests():
    text = ''.join((ROOT / name).read_text() for name in ('CONTRIBUTING.md', 'tests/README.md'))
    commands = re.findall(r'^    meson test -C _build ((?!--benchmark)[^#\n]*)', text, re.MULTILINE)
    assert commands
    tap.same([words for words in commands if not selected(*words.split())], [])


def the_suite_slow_has_the_listed_tests():
    tests = json.loads(Path(sys.argv[1], 'meson-info/intro-tests.json').read_bytes())
    suites = {f'{test["suite"][0].split(":")[1]}/{test["name"]}': test['suite'] for test in tests}
    listed = slow_names() & suites.keys()
    assert listed
    tap.same({name for name in suites if 'quorate:slow' in suites[name]}, listed)


def a_plain_build_has_no_slow_test_or_benchmark():
    def programs(build, kind, is_wanted):
        tests = json.loads(Path(build, f'meson-info/intro-{kind}.json').read_bytes())
        return {os.path.relpath(word, build) if os.path.isabs(word) else word
                for test in tests if is_wanted(test['suite']) for word in test['cmd']
                if re.search(r'/(test|bench)-[\w-]+$', word)}

    quick = programs(sys.argv[1], 'tests', lambda suites: 'quorate:slow' not in suites)
    others = (programs(sys.argv[1], 'tests', bool) | programs(sys.argv[1], 'benchmarks', bool))
    with tempfile.TemporaryDirectory() as plain:
        tap.call('meson', 'setup', plain, ROOT)
        steps = tap.call('ninja', '-C', plain, '-n')
    linked = set(re.findall(r'Linking target (\S+)', steps))
    assert 'app/quorate-cli' in linked and others - quick
    tap.same((quick - linked, (others - quick) & linked), (set(), set()))


def python_sample_follows_the_variable():
    program = 'import tap; print(tap.sample("abcde", 2), tap.sample_size(1, 9))'
    for value, expected in {'': "['a', 'c', 'e'] 1", '1': "['a', 'b', 'c', 'd', 'e'] 9"}.items():
        output = tap.call(sys.executable, '-c', program, env={**os.environ, 'QUORATE_FULL': value})
        tap.same(output.strip(), expected)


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
    for heading in 'Configuring', 'Building', 'ninja: Entering directory':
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
ninja: Entering directory `/quorate/_build'
  1/300 quorate:clock / vector  OK
warning: the output of a test
'''), [])


sys.exit(tap.run('/build-aux/check', [
    the_quick_tier_has_every_protocol_and_no_slow_test,
    the_quick_tier_has_every_subject_of_the_command_line,
    the_setup_core_has_the_tests_of_the_core,
    documented_commands_select_tests,
    the_suite_slow_has_the_listed_tests,
    a_plain_build_has_no_slow_test_or_benchmark,
    python_sample_follows_the_variable,
    finds_the_warnings_of_a_build,
    ignores_other_warnings,
]))
