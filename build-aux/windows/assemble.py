# SPDX-License-Identifier: LGPL-2.1-or-later
"""Builds Quorate for Windows in _build-windows, and packs the zip file and the installer there.

Run by build-aux/bundle-windows, in build-aux/windows/chroot.
"""

import json
import os
import re
import shutil
import struct
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path, PureWindowsPath

from libraries import SOURCE, Library, Platform, build_all, output
from notices import add_notices

HERE = Path(__file__).resolve().parent
HOST = 'x86_64-w64-mingw32ucrt'
WINDOWS = Platform(
    'windows', HERE, compiler=f'{HOST}-gcc', optimization='1',
    configure=['./configure', f'--host={HOST}', '--disable-static'],
    cmake=['cmake', '-DCMAKE_SYSTEM_NAME=Windows', '-DCMAKE_SYSTEM_PROCESSOR=x86_64',
           f'-DCMAKE_C_COMPILER={HOST}-gcc', f'-DCMAKE_CXX_COMPILER={HOST}-g++',
           f'-DCMAKE_RC_COMPILER={HOST}-windres'])
SYSROOT = WINDOWS.sysroot
BUILD = SOURCE / '_build-windows'
MAX_BYTES = 40_000_000
FONTS = sorted(Path('/usr/share/fonts/truetype/dejavu').glob('DejaVuSans*.ttf'))

# The programs stand at the top of the folder, where users look for them.
OPTIONS = [f'--cross-file={HERE / "wine.ini"}', '--prefix=/quorate', '--bindir=.', '--werror',
           '-Ddesktop=enabled', '-Dgif=enabled', '-Dsourceview=enabled']
INSTALLED = ['*.exe', 'share/glib-2.0', 'share/locale', 'share/quorate']


def run(*command: str | Path) -> None:
    subprocess.run(command, stdin=subprocess.DEVNULL, stdout=sys.stderr, check=True)


def compiler_file(name: str) -> Path:
    """The path is relative if the compiler has no such file."""
    return Path(output(f'{HOST}-gcc', f'-print-file-name={name}').strip())


def runtime_path(*folders: Path) -> str:
    """Returns the value of WINEPATH with which a program of the build finds its DLLs."""
    runtime = [compiler_file(name).parent for name in ('libgcc_s_seh-1.dll', 'libwinpthread-1.dll')]
    return ';'.join(f'Z:{path}' for path in (*folders, SYSROOT / 'bin', *runtime))


def build_quorate() -> None:
    """The build runs a program of its own, which needs Wine."""
    os.environ.update(WINEPREFIX=str(WINDOWS.cache / 'wine'), WINEDEBUG='-all',
                      WINEPATH=runtime_path(), WINEDLLOVERRIDES='mscoree,mshtml=')
    if not (BUILD / 'build.ninja').exists():
        run(*WINDOWS.meson_setup, *OPTIONS, BUILD, SOURCE)
    run('ninja', '-C', BUILD, f'-j{os.cpu_count()}', 'product')


def copy(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    if source.is_dir():
        shutil.copytree(source, target, dirs_exist_ok=True)
    else:
        shutil.copy(source, target)


def add_programs(folder: Path) -> None:
    with tempfile.TemporaryDirectory() as scratch:
        run('meson', 'install', '-C', BUILD, '--no-rebuild', '--quiet', f'--destdir={scratch}')
        prefix = Path(scratch, 'quorate')
        for path in (path for pattern in INSTALLED for path in prefix.glob(pattern)):
            copy(path, folder / path.relative_to(prefix))


def add_dlls(folder: Path) -> list[Path]:
    """Follows the imports of the programs. Returns the DLLs that come with the compiler."""
    pending, runtime = list(folder.glob('*.exe')), []
    while pending:
        binary = pending.pop()
        run(f'{HOST}-strip', binary)
        for name in re.findall(r'DLL Name: (\S+)', output(f'{HOST}-objdump', '-p', binary)):
            own = SYSROOT / 'bin' / name
            path = own if own.exists() else compiler_file(name)
            if path.is_absolute() and not (folder / name).exists():
                copy(path, folder / name)
                pending.append(folder / name)
                runtime += [] if path == own else [path]
    return runtime


def add_icons(folder: Path, name: str) -> None:
    """GTK cannot load the SVG icon here, so it gets the PNG images of the program's own icon."""
    icon = (SOURCE / 'app/windows.ico').read_bytes()
    n_images, = struct.unpack_from('<H', icon, 4)
    for i in range(n_images):
        width, length, start = struct.unpack_from('<B7xII', icon, 6 + 16 * i)
        size = width or 256
        path = folder / f'share/icons/hicolor/{size}x{size}/apps/{name}.png'
        path.parent.mkdir(parents=True)
        path.write_bytes(icon[start:start + length])


def add_data(folder: Path) -> None:
    # Fontconfig looks for its configuration beside its DLL.
    for path in HERE / 'fonts.conf', *FONTS:
        copy(path, folder / 'fonts' / path.name)
    languages = [path.name for path in folder.glob('share/locale/*')]
    patterns = ['share/glib-2.0/schemas/org.gtk.gtk4.*.xml',
                *(f'share/locale/{language}/LC_MESSAGES/{domain}.mo' for language in languages
                  for domain in ('glib20', 'gtk40', 'gtksourceview-5')),
                *(f'share/gtksourceview-5/language-specs/{name}'
                  for name in ('def.lang', 'json.lang', 'language2.rng'))]
    for path in (path for pattern in patterns for path in SYSROOT.glob(pattern)):
        copy(path, folder / path.relative_to(SYSROOT))
    run('glib-compile-schemas', '--strict', folder / 'share/glib-2.0/schemas')
    for name, source in ('README.txt', HERE / 'README.txt'), ('LICENSE.txt', SOURCE / 'LICENSE'):
        (folder / name).write_text(source.read_text(), newline='\r\n')


def list_dlls(library: Library, folder: Path) -> list[str]:
    return sorted(path.name for path in library.home.glob('files/bin/*.dll')
                  if (folder / path.name).exists())


def fill(folder: Path, libraries: list[Library], app_id: str) -> None:
    add_programs(folder)
    runtime = add_dlls(folder)
    add_data(folder)
    add_icons(folder, app_id)
    add_notices(folder, [(library, list_dlls(library, folder)) for library in libraries], {
        **{path: path.name for path in (*runtime, *FONTS)},
        compiler_file('crt2.o'): 'the start-up code of each program and DLL',
        Path('/usr/share/nsis/Stubs/lzma_solid-amd64-unicode'): 'the installer',
    }, newline='\r\n')


def write_zip(folder: Path, target: Path) -> None:
    with zipfile.ZipFile(target, 'w', zipfile.ZIP_DEFLATED, compresslevel=9,
                         strict_timestamps=False) as archive:
        for path in sorted(folder.rglob('*')):
            archive.write(path, path.relative_to(folder.parent))


def write_installer(folder: Path, target: Path, version: str, publisher: str) -> None:
    # A directory comes after its contents, and is removed only if it is empty by then.
    paths = sorted(folder.rglob('*'), reverse=True)
    removals = folder.parent / 'removals.nsh'
    removals.write_text(''.join(f'{"RMDir" if path.is_dir() else "Delete"} '
                                f'"$INSTDIR\\{PureWindowsPath(path.relative_to(folder))}"\n'
                                for path in paths))
    values = {'VERSION': version, 'PUBLISHER': publisher, 'ICON': SOURCE / 'app/windows.ico',
              'OUTPUT': target, 'FOLDER': folder, 'REMOVALS': removals,
              'SIZE': sum(path.stat().st_size for path in paths) // 1024}
    run('makensis', '-V2', '-WX', *(f'-D{name}={value}' for name, value in values.items()),
        HERE / 'installer.nsi')


def main() -> str | None:
    libraries = build_all(WINDOWS)
    build_quorate()
    version = json.loads((BUILD / 'meson-info/intro-projectinfo.json').read_bytes())['version']
    identity = dict(re.findall(r'^(\w+) *= *(.*?) *$', (SOURCE / 'data/identity.conf').read_text(),
                               re.MULTILINE))
    name = f'quorate-{version}-windows-x86_64'
    downloads = BUILD / 'downloads'
    shutil.rmtree(downloads, ignore_errors=True)
    downloads.mkdir()
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch, name)
        fill(folder, libraries, identity['APP_ID'])
        write_zip(folder, downloads / f'{name}.zip')
        write_installer(folder, downloads / f'{name}-setup.exe', version,
                        identity['COPYRIGHT_HOLDER'])
    for path in downloads.iterdir():
        print(f'{path.name} has {path.stat().st_size / 1e6:.1f} MB.', file=sys.stderr)
        if path.stat().st_size > MAX_BYTES:
            return f'error: {path.name} exceeds {MAX_BYTES // 10**6} MB'
    return None


if __name__ == '__main__':
    try:
        sys.exit(main())
    except subprocess.CalledProcessError as error:
        sys.exit(f'error: {error}')
