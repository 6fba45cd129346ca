#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs the README's examples, and checks the links of documents outside the manual.

Examples run in a directory that looks like a checkout after "start": nothing is installed, and no
variable helps the program to find its files. A code block tagged "file=NAME" is an input file,
"commands" must succeed, and "exit=STATUS" is one command followed by its exact output.

Arguments: the source directory, the build directory.
"""

import os
import re
import sys
import tempfile
from pathlib import Path

import tap

SOURCE, BUILD = (Path(path).resolve() for path in sys.argv[1:])
README = (SOURCE / 'README.md').read_text(encoding='utf-8')


def blocks(tag):
    found = re.findall(rf'^```\w+ {tag}=?(\S*)\n(.*?)^```', README, re.M | re.S)
    assert found, f'no block is tagged "{tag}"'
    return found


def run_in_checkout(script, status=0):
    environment = {name: value for name, value in os.environ.items()
                   if name in ('PATH', 'HOME', 'FONTCONFIG_FILE')}
    with tempfile.TemporaryDirectory() as folder:
        # A link, because the program finds its data from its real path.
        Path(folder, '_build').symlink_to(BUILD)
        for name, text in blocks('file'):
            Path(folder, name).write_text(text, encoding='utf-8')
        return tap.call('sh', '-ec', script, status=status, cwd=folder, env=environment)


def commands_succeed():
    for _, script in blocks('commands'):
        run_in_checkout(script)


def output_is_as_shown():
    for status, text in blocks('exit'):
        command, output = text.removeprefix('$ ').split('\n', 1)
        tap.same(run_in_checkout(command, int(status)), output)


def links_resolve(name):
    document = SOURCE / name
    text = document.read_text(encoding='utf-8')
    for path, anchor in re.findall(r'(?:\]\(|src(?:set)?=")([^)"#:]+)#?([\w-]*)[)"]', text):
        target = document.parent / path
        assert target.exists(), f'{path} does not exist'
        if anchor:
            headings = re.findall(r'^#+ (.*)', target.read_text(encoding='utf-8'), re.M)
            assert anchor in [heading.lower().replace(' ', '-') for heading in headings], anchor


def diagrams_are_readable():
    """The page's column is 838 px wide, and a cell of a table with two columns 392 px."""
    pictures = [(path, 392 if line.startswith('|') else 838) for line in README.splitlines()
                for path in re.findall(r'\]\((\S+\.svg)\)', line)]
    assert len(pictures) >= 6, pictures
    for path, room in pictures:
        svg = (SOURCE / path).read_text(encoding='utf-8')
        width, units = re.search(r'width="([\d.]+)"[^>]*viewBox="0 0 ([\d.]+)', svg).groups()
        smallest = min(map(float, re.findall(r'font-size:([\d.]+)px', svg)))
        assert smallest * min(float(width), room) / float(units) >= 10, path


tap.run('/app/readme', [
    commands_succeed, output_is_as_shown, diagrams_are_readable,
    *[(links_resolve, name) for name in ('README.md', 'NEWS.md', 'CONTRIBUTING.md',
                                         'tests/README.md', 'tests/compat/README.md')],
])
