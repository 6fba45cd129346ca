# SPDX-License-Identifier: LGPL-2.1-or-later
"""The quick tests of the core, compiled for Windows."""

import json
import os
import re
import shutil
import subprocess
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import tap
import wine
from assemble import runtime_path

GENERATED = Path('/tmp/generated')
FOLDER = wine.BUILD / 'tests/core'


def list_tests():
    tests = json.loads((wine.BUILD / 'meson-info/intro-tests.json').read_bytes())
    return [{**test, 'cmd': test['cmd'][i:]} for test in tests
            if 'quorate:slow' not in test['suite'] for i, word in enumerate(test['cmd'][:2])
            if Path(word).is_relative_to(FOLDER) and word.endswith('.exe')]


def compile_tests():
    targets = {os.path.relpath(test['cmd'][0], wine.BUILD) for test in list_tests()}
    tap.call('ninja', '-C', wine.BUILD, f'-j{os.cpu_count()}', 'tests/windows/keyboard-layout.dll',
             'core/scenario/list-texts.exe', *targets)
    # Like Quorate's own programs, they need the manifest for names that are not ASCII.
    for target in [*targets, 'core/scenario/list-texts.exe']:
        shutil.copy(wine.SOURCE / 'app/windows.manifest', wine.BUILD / f'{target}.manifest')


def supply_scenarios(name):
    """See load() in common/generated.c."""
    seeds, *protocol = name.split('+')
    text = subprocess.check_output(
        ['python3', '-m', 'generator', seeds, *(f'--protocol={each}' for each in protocol)],
        env=wine.LINUX)
    draft = GENERATED / f'{name}.{id(text)}'
    draft.write_bytes(text)
    draft.rename(GENERATED / name)


def run_test(test):
    """Returns the output and the exit status."""
    variables = {name: value for name, value in test['env'].items()
                 if name.startswith(('G_', 'QUORATE_', 'TZ'))}
    variables.update(QUORATE_GENERATED=str(GENERATED),
                     WINEPATH=runtime_path(wine.BUILD / 'tests/linking'))
    supplied = set()
    while True:
        status, output = wine.attempt(*test['cmd'], cwd=wine.BUILD, **variables)
        missing = re.search(r'^missing scenarios: (\S+)', output, re.MULTILINE)
        if missing is None or missing[1] in supplied:
            return output, status
        supply_scenarios(missing[1])
        supplied.add(missing[1])


def the_quick_tests_of_the_core_pass():
    GENERATED.mkdir(exist_ok=True)
    tests, tally, failures = list_tests(), Counter(), []
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for test, (output, status) in zip(tests, pool.map(run_test, tests)):
            tally.update('skipped' if '# SKIP' in line else 'passed'
                         for line in output.splitlines() if line.startswith('ok '))
            if status != 0:
                failures.append(f'{test["cmd"][0]}: exit status {status}: {output[-600:]}')
    print(f'# {len(tests)} programs; cases: {dict(tally)}')
    assert not failures and tally['passed'] > 0, '\n'.join(failures)
