#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tests build-aux/start without installing or building anything.

Argument: quorate-cli.
"""

import gzip
import os
import re
import shutil
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

import tap

ROOT = Path(__file__).resolve().parents[2]
INSTALL = {
    'apt-get': ('apt-get update && apt-get install --no-install-recommends ', 'libgtk-4-dev'),
    'dnf': ('dnf install ', 'gtk4-devel'),
    'pacman': ('pacman -Sy --needed ', 'gtk4'),
}


def start(mocks, *arguments, script='start', status=1, **variables):
    """Runs the script as an ordinary user, on a mock system that lacks every package."""
    mocks = {'id': 'echo 1000', 'uname': 'echo Linux x86_64', 'getconf': 'echo glibc 2.35', **mocks}
    with tempfile.TemporaryDirectory() as directory:
        tree = Path(directory)
        shutil.copytree(ROOT / 'build-aux', tree / 'build-aux')
        (tree / 'build-aux/conda-pins.txt').write_text('conda a-b=1=h0 ab\n'
                                                       'conda-fonts a-b=1=h0 ab\n')
        with (tree / 'build-aux/common.sh').open('a') as file:
            file.write('configure () { :; }; compile () { echo "built with $PATH"; }\n')
        for name in 'basename cat cut dirname env find grep mkdir rm sed sort tr true'.split():
            (tree / name).symlink_to(shutil.which(name))
        (tree / '_build/app').mkdir(parents=True)
        for name, body in {**mocks, '_build/app/quorate': 'echo "window with $PATH"'}.items():
            (tree / name).write_text(f'#!/bin/sh\n{body}\n')
            (tree / name).chmod(0o755)
        return tap.call(tree / 'build-aux' / script, *arguments, status=status,
                        env={'PATH': directory, 'HOME': directory, 'DISPLAY': 'mock', **variables})


def debian(gtk):
    """A system on which the user is root, and apt offers this version of GTK."""
    return {'id': 'echo 0', 'apt-get': 'echo "apt-get $*"',
            'apt-cache': f'case $2 in libgtk*) echo "  Candidate: {gtk}" ;; '
                         '"") echo " 500 main Packages" ;; *) echo "  Candidate: 1:3.0-1" ;; esac'}


def conda(checksum):
    return ('echo "conda $*"; mkdir -p "$4/conda-meta"; '
            f"""echo '  "sha256": "{checksum}",' > "$4/conda-meta/a-b-1-h0.json" """)


def checks_versions_before_installing(case):
    mocks, problem = {
        'apt': (debian('4.6.9+ds-0'), 'gtk4 4.8 or later, but this system has 4.6.9.'),
        'absent': (debian('(none)'), 'gtk4 4.8 or later, but this system has none.'),
        'dnf': ({'id': 'echo 0', 'dnf': 'echo 4.4.1'}, 'this system has 4.4.1.'),
        'installed': ({**debian('4.8.3'), 'meson': 'echo 0.61.2'}, 'meson 1.0 or later'),
    }[case]
    output = start(mocks)
    assert problem in output and 'micromamba' in output and 'Installing' not in output, output


def prefers_system_packages(gtk):
    output = start({**debian(gtk), 'micromamba': conda('ab')}, status=0)
    assert re.search('apt-get .*install .*libgtk-4-dev', output) and 'conda' not in output, output
    tap.same(output.count('apt-get update'), 1)


def minimum_versions_are_those_of_the_build():
    text = (ROOT / 'meson.build').read_text().replace('meson_version', "'meson', version")
    required = dict(re.findall(r"'([\w.-]+)',\s+version: '>= ([\d.]+)'", text))
    del required['gtksourceview-5']
    table = tap.call('sh', '-c', '. "$0"; minimum_versions', ROOT / 'build-aux/toolchain.sh')
    tap.same(dict(line.split()[:2] for line in table.splitlines()), required)


def builds_with_conda(reason, tool):
    mocks, *arguments = {'no-root': [{'apt-get': 'exit 1', 'sudo': 'exit 1'}],
                         'no-package-manager': [{}], 'old-gtk': [debian('4.6.9')],
                         'option': [debian('4.8.3'), '--conda']}[reason]
    output = start({**mocks, tool: conda('ab')}, *arguments, status=0)
    assert '--override-channels --channel conda-forge a-b=1=h0\n' in output, output
    assert 'Installing missing' not in output, output
    built, window = output.splitlines()[-2:]
    assert 'conda/bin:' in built and window.startswith('window') and 'conda' not in window, output


def rejects_a_wrong_checksum():
    output = start({'micromamba': conda('cd')})
    assert 'do not match the checksums' in output and 'built' not in output, output


def knows_the_system(system, command, package):
    mocks = {'uname': f'echo {system}', 'pacman': 'exit 1'}
    words = start(mocks).splitlines()[-1].split()
    assert words[0] == command and package in words, words
    tools = 'cc pkgconf python3 meson ninja msgfmt glib-compile-resources glib-compile-schemas'
    mocks.update(dict.fromkeys(tools.split(), 'case $1 in *version) echo 9.0 ;; esac'))
    assert 'window with' in start(mocks, status=0, DISPLAY='')


def check_runs_the_tests_without_a_display_on_macos():
    mocks = {'uname': 'echo Darwin', 'getconf': 'echo 7'}
    tap.same(start(mocks, script='check').splitlines()[-1].split()[:2], ['brew', 'install'])
    tools = 'cc pkgconf python3 ninja msgfmt glib-compile-resources glib-compile-schemas'
    mocks.update(dict.fromkeys(tools.split(), 'case $1 in *version) echo 9.0 ;; esac'))
    mocks['meson'] = 'case $1 in *version) echo 9.0 ;; *) echo "$MESON_TESTTHREADS: $*" ;; esac'
    # The mock leaves no results, so the summary fails.
    output = start(mocks, script='check', DISPLAY='')
    assert re.search('^8: test .* --no-suite=window ', output, re.MULTILINE), output


def prints_the_install_command(manager, sudo):
    output = start({manager: 'exit 1', **({'sudo': 'exit 1'} if sudo == 'failing-sudo' else {})})
    assert 'micromamba' in output, output
    command = output.splitlines()[-1].strip()
    prefix, gtk = INSTALL[manager]
    assert command.startswith(prefix), output
    assert {'gcc', 'meson', gtk} <= set(command.split()), output


def installs_the_available_client_libraries():
    """A mock apt-get lacks one package. The other mocks find what it has installed."""
    mocks = {
        'id': 'echo 0',
        'apt-get': 'echo "apt-get $*" >> log; case $* in *libmongoc-dev*) exit 100 ;; '
                   '*install*) echo "$*" >> installed ;; esac',
        'pkg-config': 'grep -q "${2%-1.0}-dev" installed',
        'cc': 'grep -q libgif-dev installed',
        'meson': 'echo "meson $*" >> log',
    }
    with tempfile.TemporaryDirectory() as directory:
        def provide():
            Path(directory, 'log').write_text('')
            output = tap.call(shutil.which('sh'), '-euc',
                              'source=.; . "$0"; configure () { echo configure >> log; }; '
                              'prepare_build . "command cat"', ROOT / 'build-aux/common.sh',
                              cwd=directory, env={'PATH': directory})
            return output, Path(directory, 'log').read_text()

        for name in 'cat', 'env', 'grep', 'sort', 'tr':
            Path(directory, name).symlink_to(shutil.which(name))
        for name, body in mocks.items():
            Path(directory, name).write_text(f'#!/bin/sh\n{body}\n')
            Path(directory, name).chmod(0o755)
        installed = Path(directory, 'installed')
        output, log = provide()
        tap.same([line.split()[-1] for line in installed.read_text().splitlines()],
                 ['libgif-dev', 'libgtksourceview-5-dev', 'libhiredis-dev', 'libpq-dev',
                  'libsoup-3.0-dev'])
        assert output.endswith('need these packages: libmongoc-dev\n'), output
        assert log.endswith('\nconfigure\n') and log.count('apt-get update') == 1, log
        tap.same(provide(), ('', 'configure\n'))
        installed.write_text(installed.read_text() + 'libmongoc-dev\n')
        tap.same(provide(), ('', 'configure\nmeson setup --reconfigure . .\n'))


def exports_without_a_display(fixture, name, picture):
    data = (ROOT / 'tests' / fixture).read_bytes()
    with tempfile.TemporaryDirectory() as directory:
        tree = Path(directory)
        shutil.copytree(ROOT / 'build-aux', tree / 'build-aux')
        with (tree / 'build-aux/common.sh').open('a') as file:
            file.write('prepare_build () { :; }; compile () { :; }\n')
        (tree / 'build-aux/conda.sh').write_text('choose_toolchain () { toolchain=system; }\n')
        (tree / '_build/app').mkdir(parents=True)
        (tree / '_build/app/quorate-cli').symlink_to(Path(sys.argv[1]).resolve())
        (tree / name).write_bytes(gzip.compress(data) if name.endswith('.gz') else data)
        tap.call(tree / 'build-aux/start', name, cwd=tree,
                 env={**os.environ, 'DISPLAY': '', 'WAYLAND_DISPLAY': ''})
        tap.same((tree / f'pictures/{picture}.png').read_bytes()[:4], b'\x89PNG')
        assert ElementTree.parse(tree / f'pictures/{picture}.svg').findall('.//{*}text')


tap.run('/build-aux/start', [
    *((prints_the_install_command, manager, sudo)
      for manager in INSTALL for sudo in ('no-sudo', 'failing-sudo')),
    *((checks_versions_before_installing, case) for case in ('apt', 'absent', 'dnf', 'installed')),
    *((prefers_system_packages, gtk) for gtk in ('4.8.0-1', '4.18.6+ds-2')),
    minimum_versions_are_those_of_the_build,
    (builds_with_conda, 'no-root', 'micromamba'),
    (builds_with_conda, 'no-package-manager', 'conda'),
    (builds_with_conda, 'old-gtk', 'conda'),
    (builds_with_conda, 'option', 'micromamba'),
    rejects_a_wrong_checksum,
    (knows_the_system, 'Darwin', 'brew', 'gtk4'),
    (knows_the_system, 'MINGW64_NT-10.0', 'pacman', 'mingw-w64-ucrt-x86_64-gtk4'),
    check_runs_the_tests_without_a_display_on_macos,
    installs_the_available_client_libraries,
    (exports_without_a_display, 'compat/2ebdc53/files/saved.quorate.json',
     'my run.quorate.json', 'my run-sequence'),
    (exports_without_a_display, 'core/check/transactions/medium/la-rc-50.edn',
     'jepsen.edn.gz', 'jepsen.edn-history'),
])
