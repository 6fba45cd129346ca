#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""An installation works outside the prefix that it was configured for.

Argument: the build directory.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import tap

SOURCE = Path(__file__).resolve().parents[3]
BUILD = Path(sys.argv[1])
OPTIONS = {option['name']: option['value'] for option in
           json.loads((BUILD / 'meson-info/intro-buildoptions.json').read_text())}
ENVIRONMENT = {name: value for name, value in os.environ.items()
               if not name.startswith(('QUORATE_', 'GSETTINGS_'))}


def installed(directory, name):
    return home / 'moved hère' / OPTIONS[directory] / name


def install():
    tap.call('meson', 'install', '-C', BUILD, '--no-rebuild', '--quiet', '--destdir', home / 'old')
    (home / 'old' / OPTIONS['prefix'].lstrip('/')).rename(home / 'moved hère')
    (home / 'link').symlink_to(installed('bindir', 'quorate-cli'))
    # Another installation in the configured prefix would not have this name.
    scenarios = installed('datadir', 'quorate/scenarios')
    shutil.copy(scenarios / 'raft-leader-crash.quorate.json', scenarios / 'moved.quorate.json')


def cli(*arguments, **variables):
    return tap.call(home / 'link', *arguments, cwd=home, env={**ENVIRONMENT, **variables})


def window():
    if not installed('bindir', 'quorate').exists():
        raise tap.Skip('the window was not built')
    return installed('bindir', 'quorate')


def finds_scenarios():
    cli('export', 'moved', '-o', 'figure.svg')
    assert 'RequestVote' in (home / 'figure.svg').read_text()


def installs_every_data_file():
    files = [path.relative_to(SOURCE / 'data') for path in SOURCE.glob('data/*/**/*.json')
             if path.relative_to(SOURCE).parts[1] not in ('help', 'screenshots')]
    assert files
    tap.same([name for name in files if not installed('datadir', 'quorate' / name).exists()], [])


def finds_translations():
    def translate(**variables):
        return cli('--help', LANGUAGE='de', **variables)

    expected = translate(QUORATE_LOCALE_DIR=BUILD / 'po')
    if expected == cli('--help'):
        raise tap.Skip('this C library does not translate in the C.UTF-8 locale')
    tap.same(translate(), expected)


def finds_auxiliary_program(name):
    path = installed('libexecdir', name)
    path.rename(f'{path}.real')
    path.write_text('#!/bin/sh\nenv > "$0.env"\nexec "$0.real" "$@"\n')
    path.chmod(0o755)
    inputs = SOURCE / 'tests/compat/inputs'
    if name == 'quorate-host':
        cli('run', inputs / 'echo.quorate.json', '--program', sys.executable, inputs / 'echo.py')
    else:
        cli('try')
    assert 'GSETTINGS_SCHEMA_DIR' not in Path(f'{path}.env').read_text()


def window_finds_its_schema():
    """Without a schema, the window would not start."""
    program = window()
    if not os.environ.get('DISPLAY'):
        raise tap.Skip('there is no display')
    tap.call('glib-compile-schemas', installed('datadir', 'glib-2.0/schemas'))
    stored = home / 'glib-2.0/settings/keyfile'
    variables = {'GSETTINGS_BACKEND': 'keyfile', 'DBUS_SESSION_BUS_ADDRESS': 'disabled:',
                 'XDG_CONFIG_HOME': home, 'XDG_DATA_DIRS': home, 'XDG_STATE_HOME': home}
    with subprocess.Popen([program, 'moved'], env={**ENVIRONMENT, **variables}) as process:
        deadline = time.monotonic() + 120
        while not stored.exists() and process.poll() is None and time.monotonic() < deadline:
            time.sleep(0.05)
        process.kill()
    assert '[quorate]' in stored.read_text()


def window_embeds_its_icons():
    """A new icon needs a drawing in data/icons/embed.py."""
    program = window().read_bytes()
    names = {name for pattern in ('ui/**/*.c', 'ui/**/*.ui', 'data/style/*.css')
             for path in SOURCE.glob(pattern)
             for name in re.findall(rb'[\w-]+-symbolic', path.read_bytes())}
    assert b'edit-undo-symbolic' in names
    tap.same([name for name in names if name + b'.symbolic.png' not in program], [])


with tempfile.TemporaryDirectory() as scratch:
    home = Path(scratch)
    install()
    tap.run('/app/relocation', [
        finds_scenarios, installs_every_data_file, finds_translations,
        (finds_auxiliary_program, 'quorate-host'), (finds_auxiliary_program, 'quorate-lab'),
        window_finds_its_schema, window_embeds_its_icons,
    ])
