#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Shows that each linter of build-aux/lint can fail.

The results depend on linter versions, so .ci/run runs this and build-aux/check does not.
"""

import json
import re
import shutil
import sys
import tempfile
from pathlib import Path

import tap

ROOT = Path(__file__).resolve().parents[2]
CLEAN = 'int\nconvert (int value)\n{\n  return value;\n}\n'
NARROWING = CLEAN.replace('int\n', 'unsigned\n')
FAULTS = {
    'clang-format': {'new.c': CLEAN.replace('  return', 'return')},
    'clang-tidy': {'new.c': CLEAN.replace('return value', 'return value - value')},
    'gcc': {'new.c': NARROWING},
    'flake8': {'new.py': 'import os\n'},
    'mypy': {'script': '#!/usr/bin/env python3\nCOUNT: int = "one"\n'},
    'shellcheck': {'script': '#!/bin/sh\necho $1\n'},
}
WEB_FAULTS = {
    'eslint': ('function unused() {}\n', 'no-unused-vars'),
    'types': ('activate(1);\n', 'TS2345'),
    'length': ('//\n' * 1200, r'has \d{4} lines'),
}


def lint(files, *options, exempt=(), status=0, prepare=lambda tree: None):
    """Lints a tree that has only these files, and returns the tools that failed."""
    with tempfile.TemporaryDirectory(' tree') as directory:
        tree = Path(directory)
        database = [{'file': f'../{name}', 'command': f'wrapper cc -c ../{name}'}
                    for name in files if name.endswith('new.c')]
        for name, text in {**files, '_build/compile_commands.json': json.dumps(database),
                           'build-aux/lint-exempt.txt': '\n'.join(['build-aux/lint', *exempt])
                           }.items():
            (tree / name).parent.mkdir(exist_ok=True)
            (tree / name).write_text(text)
        for name in '.clang-format', '.clang-tidy', '.flake8', 'build-aux/lint':
            shutil.copy(ROOT / name, tree / name)
        prepare(tree)
        output = tap.call(tree / 'build-aux/lint', *options, status=status)
    return re.findall('^== (.*)', output, re.MULTILINE)


def fails_unless_exempt(tool):
    tap.same(lint(FAULTS[tool], status=1), [tool])
    tap.same(lint(FAULTS[tool], exempt=FAULTS[tool]), [])


def fix_reformats():
    tap.same(lint(FAULTS['clang-format'], '--fix'), [])


def checks_headers_unless_exempt():
    files = {'new.c': '#include "inline.h"\n', 'inline.h': 'static inline ' + NARROWING}
    tap.same(lint(files, status=1), ['gcc'])
    tap.same(lint(files, exempt=['inline.h']), [])


def tests_are_linted_but_not_type_checked():
    tap.same(lint({'tests/new.c': FAULTS['clang-tidy']['new.c']}, status=1), ['clang-tidy'])
    tap.same(lint({'tests/new.c': NARROWING, 'tests/script': FAULTS['mypy']['script']}), [])


def source_outside_the_build_is_an_error():
    lint({'unbuilt.c': CLEAN}, status=2)


def stale_exemption_fails():
    lint({}, exempt=['removed.c'], status=1)


def stages_share_the_linters():
    files = {**FAULTS['flake8'], **FAULTS['gcc']}
    tap.same(lint(files, '--only=style', status=1), ['flake8'])
    tap.same(lint(files, '--only=analysis', status=1), ['gcc'])


def only_the_deep_lint_follows_paths():
    files = {'new.c': CLEAN.replace('return value', 'return value == 0 ? 1 / value : 0')}
    tap.same(lint(files), [])
    tap.same(lint(files, '--deep', status=1), ['clang-tidy'])


def changed_files_are_those_of_the_branch_and_the_work_tree():
    def commit(tree):
        for words in ('init -b main', 'add new.py', 'commit -m old', 'switch -c topic',
                      'add new.c', 'commit -m new'):
            tap.call('git', '-c', 'user.name=test', '-c', 'user.email=test@example.org',
                     *words.split(), cwd=tree)

    files = {**FAULTS['flake8'], **FAULTS['gcc'], **FAULTS['shellcheck']}
    tap.same(lint(files, '--changed', prepare=commit, status=1), ['shellcheck', 'gcc'])
    tap.same(lint(files, '--since=HEAD', prepare=commit, status=1), ['shellcheck'])
    lint(files, '--since=missing', prepare=commit, status=2)


def the_javascript_is_checked(fault):
    addition, words = WEB_FAULTS[fault]
    with tempfile.TemporaryDirectory(' tree') as directory:
        for folder in 'app/web', 'tests/web':
            shutil.copytree(ROOT / folder, Path(directory, folder))
        with Path(directory, 'app/web/site/page.js').open('a') as file:
            file.write(addition)
        output = tap.call(ROOT / 'build-aux/lint-web', directory, status=1)
    assert re.search(words, output), output


sys.exit(tap.run('/build-aux/lint', [
    *((fails_unless_exempt, tool) for tool in FAULTS),
    fix_reformats,
    checks_headers_unless_exempt,
    tests_are_linted_but_not_type_checked,
    source_outside_the_build_is_an_error,
    stale_exemption_fails,
    stages_share_the_linters,
    only_the_deep_lint_follows_paths,
    changed_files_are_those_of_the_branch_and_the_work_tree,
    *((the_javascript_is_checked, fault) for fault in WEB_FAULTS),
]))
