# SPDX-License-Identifier: LGPL-2.1-or-later
"""Builds the libraries of libraries.ini for another platform. Runs in that platform's chroot.

Each library is installed in a directory of its own, whose name changes with its source, its row of
the table, its patch and the compiler. A build that was interrupted resumes at the same library.
"""

import configparser
import hashlib
import json
import os
import re
import resource
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Iterator, NamedTuple

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parent.parent

# The build of a library whose system is "files".
MESON_BUILD = '''project ('{package}', 'c', version: '{version}')
install_headers ({headers})
built = library ('{name}', {sources}, install: true)
import ('pkgconfig').generate (built, name: '{package}')
'''

# That of a library whose system is "headers".
MESON_HEADERS = '''project ('{package}', version: '{version}')
install_headers ({headers})
import ('pkgconfig').generate (name: '{package}', description: 'Only the headers')
'''


class Platform(NamedTuple):
    name: str
    folder: Path  # has cross.ini and the patches
    compiler: str
    optimization: str
    configure: list[str]
    cmake: list[str]
    is_static: bool = False  # it needs no program of a library, but only archives and headers

    @property
    def cache(self) -> Path:
        return Path('/', self.name)

    @property
    def sysroot(self) -> Path:
        return self.cache / 'sysroot'

    @property
    def meson_setup(self) -> list[str]:
        return ['meson', 'setup', f'--cross-file={self.folder / "cross.ini"}', '--libdir=lib',
                '--wrap-mode=nodownload', '-Dauto_features=disabled', '-Ddebug=false']


class Library(NamedTuple):
    platform: Platform
    package: str
    version: str
    system: str
    options: list[str]
    directory: str
    part: str

    @property
    def patch(self) -> Path:
        return self.platform.folder / f'{self.package}.patch'

    @property
    def home(self) -> Path:
        """Holds the installed files in "files", and the licence and the sources' description."""
        recipe = [repr(self), output(self.platform.compiler, '--version'),
                  (self.platform.folder / 'cross.ini').read_text(),
                  self.patch.read_text() if self.patch.exists() else '']
        digest = hashlib.sha256('\0'.join(recipe).encode()).hexdigest()
        return self.platform.cache / 'libraries' / f'{self.package}-{digest[:12]}'


def output(*command: str | Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def latest_version(package: str) -> str:
    records = output('apt-cache', 'showsrc', '--only-source', package)
    latest, *others = re.findall(r'^Version: (.+)', records, re.MULTILINE)
    for version in others:
        if subprocess.call(['dpkg', '--compare-versions', version, 'gt', latest]) == 0:
            latest = version
    return str(latest)


def read_table(platform: Platform) -> list[Library]:
    table = configparser.ConfigParser({'platforms': 'windows', 'options': ''}, interpolation=None)
    table.read(HERE / 'libraries.ini', 'utf-8')
    rows = [(name.split()[0], row) for name, row in table.items()
            if name != table.default_section and platform.name in row['platforms'].split()]
    return [Library(platform, package, latest_version(package), row['system'],
                    [*row['options'].split(), *row.get(platform.name, '').split()],
                    row.get('directory', ''), row.get('part', ''))
            for package, row in rows]


def write_meson_build(library: Library, tree: Path) -> None:
    names = sorted(path.name for pattern in library.options for path in tree.glob(pattern))
    version = re.search(r'(?:^|.*really)(\d[\d.]*)', re.sub(r'^\d+:', '', library.version))
    assert version is not None
    template = MESON_HEADERS if library.system == 'headers' else MESON_BUILD
    (tree / 'meson.build').write_text(template.format(
        package=library.package, name=library.part, version=version[1].rstrip('.'),
        headers=[name for name in names if name.endswith('.h')],
        sources=[name for name in names if name.endswith('.c')]))


def list_archives(folder: Path) -> list[str]:
    """Returns the static libraries that the Meson build in `folder` would install."""
    targets = json.loads((folder / 'meson-info/intro-targets.json').read_bytes())
    return [os.path.relpath(target['filename'][0], folder) for target in targets
            if target['type'] == 'static library' and target['installed']]


def build_commands(library: Library, tree: Path) -> Iterator[list[str]]:
    """Yields commands to be run in `tree`, which install the library below $DESTDIR."""
    platform = library.platform
    ninja = ['ninja', '-C', '_build', f'-j{os.cpu_count()}']
    if library.system == 'autoconf':
        if not (tree / 'configure').exists():
            yield ['autoreconf', '--install']
        yield [*platform.configure, f'--prefix={platform.sysroot}',
               f'CFLAGS=-O{platform.optimization}', *library.options]
        make = ['make', '-C', library.part or '.']
        yield [*make, f'-j{os.cpu_count()}']
        yield [*make, 'install']
        return

    if library.system == 'cmake':
        yield [*platform.cmake, '-GNinja', '-B_build', '-DCMAKE_BUILD_TYPE=None',
               f'-DCMAKE_C_FLAGS=-O{platform.optimization}',
               f'-DCMAKE_FIND_ROOT_PATH={platform.sysroot}',
               *(f'-DCMAKE_FIND_ROOT_PATH_MODE_{kind}=ONLY'
                 for kind in ('LIBRARY', 'INCLUDE', 'PACKAGE')),
               f'-DCMAKE_INSTALL_PREFIX={platform.sysroot}', '-DCMAKE_INSTALL_LIBDIR:PATH=lib',
               *library.options]
        yield [*ninja, 'install']
        return

    options = library.options
    if library.system in ('files', 'headers'):
        write_meson_build(library, tree)
        options = []
    if not any(option.startswith('-Doptimization=') for option in options):
        options = [*options, f'-Doptimization={platform.optimization}']
    yield [*platform.meson_setup, f'--prefix={platform.sysroot}', *options, '_build']
    if platform.is_static:
        yield [*ninja, *list_archives(tree / '_build')]
        yield ['meson', 'install', '-C', '_build', '--no-rebuild', '--tags=devel']
    else:
        yield [*ninja, 'install']


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def build(library: Library) -> None:
    sysroot = library.platform.sysroot
    work = library.platform.cache / 'work'
    shutil.rmtree(work, ignore_errors=True)
    result = work / 'result'
    result.mkdir(parents=True)
    log = work / 'log'
    environment = {**os.environ, 'DESTDIR': str(work / 'installed'),
                   'PKG_CONFIG_LIBDIR': f'{sysroot}/lib/pkgconfig'}
    began = cpu_seconds()

    def run(directory: Path, *command: str | Path) -> None:
        with log.open('a') as file:
            status = subprocess.call(command, cwd=directory, env=environment, stdout=file,
                                     stdin=subprocess.DEVNULL, stderr=subprocess.STDOUT)
        if status != 0:
            tail = '\n'.join(log.read_text(errors='replace').splitlines()[-40:])
            sys.exit(f'{tail}\nerror: could not build {library.package}; the chroot has the whole '
                     f'log in {log}')

    run(work, 'apt-get', 'source', '--only-source', '--download-only',
        f'{library.package}={library.version}')
    description, = work.glob('*.dsc')
    run(work, 'dpkg-source', '--extract', description, 'source')
    tree = work / 'source'
    if library.patch.exists():
        run(tree, 'patch', '-p1', f'--input={library.patch}')
    for command in build_commands(library, tree / library.directory):
        run(tree / library.directory, *command)

    (work / 'installed' / sysroot.relative_to('/')).rename(result / 'files')
    shutil.copy(description, result / 'source.dsc')
    shutil.copy(tree / 'debian/copyright', result / 'copyright')
    (result / 'seconds').write_text(f'{cpu_seconds() - began:.0f}')
    library.home.parent.mkdir(exist_ok=True)
    result.rename(library.home)
    shutil.rmtree(work)


def build_all(platform: Platform) -> list[Library]:
    """Builds what the cache lacks, and leaves every library in the platform's sysroot."""
    libraries = read_table(platform)
    shutil.rmtree(platform.sysroot, ignore_errors=True)
    total = 0
    for library in libraries:
        home = library.home
        if not home.exists():
            print(f'Building {library.package} {library.version}', file=sys.stderr, flush=True)
            build(library)
        # The copies keep their times, so Quorate is not compiled again.
        shutil.copytree(home / 'files', platform.sysroot, dirs_exist_ok=True)
        total += int((home / 'seconds').read_text())
    print(f'The {len(libraries)} libraries took {total / 60:.0f} minutes of CPU time to build.',
          file=sys.stderr)
    return libraries
