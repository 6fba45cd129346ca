# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the licences, and the list of exact sources, of everything in a download."""

import re
import shutil
from pathlib import Path
from urllib.parse import quote

from libraries import Library, output

HEADING = '''The sources of the libraries and fonts in this folder

Each is a source package of Debian 13, with Debian's patches. Each file is listed
with its SHA-256 sum. build-aux/cross in Quorate's own source has the options
with which the libraries were built.
'''


def describe(package: str, version: str, description: str, files: list[str]) -> str:
    """`description` is the package's .dsc file, or its record in apt's list of sources."""
    sums = re.search(r'^Checksums-Sha256:\n((?: .*\n)+)', description, re.MULTILINE)
    lines = [f'{package} {version}', f'  Used for: {", ".join(files)}',
             f'  Source: https://snapshot.debian.org/package/{package}/{quote(version)}/']
    for line in sums[1].splitlines() if sums else []:
        digest, _, name = line.split()
        lines.append(f'    {digest}  {name}')
    return '\n'.join(lines) + '\n'


def describe_library(library: Library, files: list[str], folder: Path) -> str:
    shutil.copy(library.home / 'copyright', folder / 'licenses' / f'{library.package}.txt')
    text = describe(library.package, library.version, (library.home / 'source.dsc').read_text(),
                    files)
    if library.patch.exists():
        shutil.copy(library.patch, folder / 'licenses')
        text += f'  Changed by: {library.patch.name} in the folder licenses\n'
    return text


def describe_installed(uses: dict[Path, str], folder: Path) -> list[str]:
    """`uses` maps files of the chroot's own packages to what the downloads have of them."""
    by_source: dict[tuple[str, str], list[str]] = {}
    for path, use in uses.items():
        package = output('dpkg-query', '--search', path.resolve()).partition(':')[0]
        # The cross compiler's package has no source code of its own, but names that of GCC.
        sources = re.findall(r'(\S+) \(= (\S+)\)', output(
            'dpkg-query', '--show', '--showformat=${source:Package} (= ${source:Version}) '
            '${Built-Using}', package))
        shutil.copy(f'/usr/share/doc/{package}/copyright',
                    folder / 'licenses' / f'{sources[0][0]}.txt')
        for source in sources:
            by_source.setdefault(source, []).append(use)

    texts = []
    for (package, version), files in by_source.items():
        records = output('apt-cache', 'showsrc', '--only-source', package).split('\n\n')
        record = ''.join(each for each in records if f'\nVersion: {version}\n' in each)
        texts.append(describe(package, version, record + '\n', files))
    return texts


def add_notices(folder: Path, libraries: list[tuple[Library, list[str]]], uses: dict[Path, str],
                newline: str = '\n') -> None:
    """Each library comes with the files of `folder` that contain it, if there are any."""
    licences = folder / 'licenses'
    licences.mkdir()
    entries = [describe_library(library, files, folder) for library, files in libraries if files]
    entries += describe_installed(uses, folder)
    (folder / 'SOURCES.txt').write_text('\n'.join([HEADING, *entries]), newline=newline)

    # Debian's notices refer to this directory for the text of the common licences.
    shutil.copytree('/usr/share/common-licenses', licences / 'common-licenses')
