#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs the README's examples, and checks the links of documents outside the manual.

Examples run in a directory that looks like a checkout after "start": nothing is installed, and no
variable helps the program to find its files. A code block tagged "commands" must succeed.

Arguments: the source directory, the build directory.
"""

import os
import re
import runpy
import sys
import tempfile
from pathlib import Path

import tap

SOURCE, BUILD = (Path(path).resolve() for path in sys.argv[1:])
README = (SOURCE / 'README.md').read_text(encoding='utf-8')
DOCUMENTS = sorted([*SOURCE.glob('*.md'), *(
    path for top in ('app', 'build-aux', 'core', 'data/scenarios', 'po', 'tests', 'ui')
    for path in (SOURCE / top).rglob('README.md') if 'node_modules' not in path.parts)])
slug = runpy.run_path(str(SOURCE / 'data/help/markup.py'))['slug']
COLUMN_WIDTH = 838
SPACE_WIDTH = 5


def run_in_checkout(script):
    environment = {name: value for name, value in os.environ.items()
                   if name in ('PATH', 'HOME', 'FONTCONFIG_FILE')}
    with tempfile.TemporaryDirectory() as folder:
        # A link, because the program finds its data from its real path.
        Path(folder, '_build').symlink_to(BUILD)
        return tap.call('sh', '-ec', script, cwd=folder, env=environment)


def commands_succeed():
    scripts = re.findall(r'^```sh commands\n(.*?)^```', README, re.M | re.S)
    assert scripts
    for script in scripts:
        run_in_checkout(script)


def links_resolve(name):
    document = SOURCE / name
    text = document.read_text(encoding='utf-8')
    for path, anchor in re.findall(r'(?:\]\(|src(?:set)?=")([^)"#:]*)#?([\w-]*)[)"]', text):
        target = document.parent / path if path else document
        assert target.exists(), f'{path} does not exist'
        if anchor:
            headings = re.findall(r'^#+ (.*)', target.read_text(encoding='utf-8'), re.M)
            assert anchor in map(slug, headings), anchor


def diagrams_are_readable():
    pictures = re.findall(r'\]\((\S+\.svg)\)', README)
    assert pictures
    for path in pictures:
        svg = (SOURCE / path).read_text(encoding='utf-8')
        width, units = re.search(r'width="([\d.]+)"[^>]*viewBox="0 0 ([\d.]+)', svg).groups()
        smallest = min(map(float, re.findall(r'font-size:([\d.]+)px', svg)))
        assert smallest * min(float(width), COLUMN_WIDTH) / float(units) >= 10, path



def the_commands_and_the_window_lead_one_row_of_pictures():
    introduction, commands, window, row = README.split('\n\n')[1:5]
    assert 'GTK 4' in introduction
    tap.same(re.findall(r'^\S+', commands, re.M)[1:3], ['./build-aux/start', './build-aux/check'])
    assert window.endswith('(data/screenshots/drag.gif)')
    endless_loop = b'NETSCAPE2.0\x03\x01\x00\x00'
    assert endless_loop in (SOURCE / 'data/screenshots/drag.gif').read_bytes()
    sizes = [re.search(r'width="([\d.]+)" height="([\d.]+)"', (SOURCE / path).read_text('utf-8'))
             for path in re.findall(r'\]\((\S+\.svg)\)', row)]
    tap.same(len(sizes), 4)
    assert sum(float(size[1]) + SPACE_WIDTH for size in sizes) - SPACE_WIDTH <= COLUMN_WIDTH
    tap.same(len({size[2] for size in sizes}), 1)


tap.run('/app/readme', [
    commands_succeed, the_commands_and_the_window_lead_one_row_of_pictures, diagrams_are_readable,
    *[(links_resolve, path.relative_to(SOURCE).as_posix()) for path in DOCUMENTS],
])
