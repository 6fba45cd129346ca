#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Releases a tiny project with the real script and the real recipes.

Argument: the root of the sources.
"""

import contextlib
import hashlib
import json
import os
import re
import shutil
import sys
import tempfile
from pathlib import Path

import tap

SOURCE = Path(sys.argv[1])
KEYS = re.findall(r'^(\w+)=', (SOURCE / 'data/identity.conf').read_text(), re.MULTILINE)
IDENTITY = ''.join(f'{key}=test.ann.{key.title()}\n' for key in KEYS)
FILES = {
    'meson.build': "project ('quorate', version: '1.2')\nsubdir ('app')\n",
    'meson_options.txt': "option ('desktop', type: 'feature')\noption ('tests', type: 'boolean')",
    'app/meson.build': "configure_file (input: 'cli', output: 'quorate-cli', copy: true)",
    'app/cli': '#!/bin/sh\n',
    'build-aux/bundle': '#!/bin/sh\nmkdir "$1"; echo programs > "$1/linux.tar.gz"\n',
    'build-aux/check-bundle': '#!/bin/sh\ngrep programs "$1"\n',
    'build-aux/check-bundle-windows': '''#!/bin/sh
        cd "${0%/*}/.."; mkdir -p _build-windows/downloads; cd _build-windows/downloads
        echo programs | tee windows.zip > windows-setup.exe''',
    'build-aux/check-web': '''#!/bin/sh
        cd "${0%/*}/.."; mkdir -p _build-web/site; echo page > _build-web/site/web.zip''',
    'po/coverage': '#!/bin/sh\n',
    'po/mnemonics': '#!/bin/sh\n',
    'NEWS.md': '# News\n\n## 1.2\n\nNew.\n\n## 1.1\n\nOld.\n',
    'data/identity.conf': IDENTITY,
    'data/quorate.metainfo.xml.in': '<release version="1.2">',
}
FLAWS = {
    'placeholder': ('data/identity.conf', IDENTITY.replace('ann.Email', 'example.org'), 'EMAIL'),
    'no-notes': ('NEWS.md', '## 1.1\nOld.', 'NEWS.md'),
    'old-metainfo': ('data/quorate.metainfo.xml.in', '', 'no release 1.2'),
    'missing-texts': ('po/coverage', '#!/bin/sh\n[ "$3" != --require ]\n', 'translations'),
    'same-mnemonic': ('po/mnemonics', '#!/bin/sh\nexit 1\n', 'mnemonic'),
    'file-not-in-tarball': ('.gitignore', 'app/cli', 'tarball'),
    'broken-archive': ('build-aux/check-bundle', '#!/bin/sh\nexit 1\n', 'archive fails'),
    'broken-installer': ('build-aux/check-bundle-windows', '#!/bin/sh\nexit 1\n', 'Windows'),
    'broken-site': ('build-aux/check-web', '#!/bin/sh\nexit 1\n', 'site'),
}
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith('GIT_')}


def need(program):
    if not shutil.which(program):
        raise tap.Skip(f'there is no {program}')


@contextlib.contextmanager
def project(changes=()):
    """Yields its folder, and a function that runs a line of shell there."""
    need('git')
    with tempfile.TemporaryDirectory() as folder:
        def shell(line, status=0):
            return tap.call('sh', '-ec', line, status=status, cwd=folder,
                            env={**ENVIRONMENT, 'GIT_CONFIG_GLOBAL': os.devnull})

        shutil.copytree(SOURCE / 'build-aux', Path(folder, 'build-aux'))
        for name, text in {**FILES, **dict(changes)}.items():
            Path(folder, name).parent.mkdir(exist_ok=True)
            Path(folder, name).write_text(text)
        shell('chmod +x app/cli po/*; git init; git config user.name Ann;'
              'git config user.email ann@ann.test; git add .; git commit -m first')
        yield Path(folder), shell


def is_a_tag_a_tarball_and_notes():
    with project() as (folder, shell):
        shell('build-aux/release -o out')
        assert shell('git cat-file tag v1.2').endswith('Quorate 1.2\n\nNew.\n')
        digest = hashlib.sha256((folder / 'out/quorate-1.2.tar.gz').read_bytes()).hexdigest()
        for name in 'SHA256SUMS', 'msys2/PKGBUILD', 'homebrew/quorate.rb', 'flatpak/quorate.yml':
            assert digest in (folder / 'out' / name).read_text(), name
        for name in 'linux.tar.gz', 'windows.zip', 'windows-setup.exe', 'web.zip':
            assert f'{name}: OK' in shell('cd out; sha256sum --check SHA256SUMS')
        again = shell('echo >> NEWS.md; build-aux/release', status=1)
        assert 'v1.2 exists' in again and 'uncommitted changes' in again


def refuses(flaw):
    name, text, complaint = FLAWS[flaw]
    with project({name: text}) as (folder, shell):
        assert complaint in shell('build-aux/release -o out', status=1).splitlines()[-1]
        assert shell('git tag') == '' and not (folder / 'out').exists()


def recipe_is_read_by(program):
    need(program)
    line, expected = {
        'dpkg-parsechangelog': ('-S Version', '1.2'),
        'rpmspec': ('-q --srpm --qf "%{url}" rpm/quorate.spec', 'test.ann.Homepage'),
        'bash': ('-ec \'. msys2/PKGBUILD; echo "$pkgver"\'', '1.2'),
        'ruby': ('-c homebrew/quorate.rb', 'Syntax OK'),
    }[program]
    with project() as (_, shell):
        shell('build-aux/release --draft -o out')
        tap.same(shell(f'git tag; cd out; {program} {line}').strip(), expected)


def flatpak_has_neither_network_nor_files():
    need('flatpak-builder')
    with project() as (_, shell):
        shell('build-aux/release --draft -o out')
        manifest = json.loads(shell('flatpak-builder --show-manifest out/flatpak/quorate.yml'))
        tap.same(manifest['id'], 'test.ann.App_Id')
        assert not re.search('network|filesystem|talk-name', str(manifest['finish-args']))


tap.run('/build-aux/release', [
    is_a_tag_a_tarball_and_notes, flatpak_has_neither_network_nor_files,
    *((refuses, flaw) for flaw in tap.sample(FLAWS, 3)),
    *((recipe_is_read_by, name) for name in ['dpkg-parsechangelog', 'rpmspec', 'bash', 'ruby']),
])
