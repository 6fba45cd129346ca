# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compiles the web page's engine in _build-web, and writes its licences there.

Run by build-aux/web, in build-aux/wasm/chroot.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from libraries import SOURCE, Library, Platform, build_all
from notices import add_notices

BUILD = SOURCE / '_build-web'

# Meson adds -pthread, with which a page would need special headers from its server.
NO_THREADS = '-no-pthread'

WEB = Platform(
    'web', Path(__file__).resolve().parent, compiler='emcc', optimization='s',
    configure=['emconfigure', './configure', '--host=wasm32-unknown-linux', '--disable-shared'],
    cmake=['emcmake', 'cmake'], is_static=True)


def run(*command: str | Path) -> None:
    subprocess.run(command, stdin=subprocess.DEVNULL, stdout=sys.stderr, check=True)


def write_notices(libraries: list[Library]) -> None:
    folder = BUILD / 'notices'
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    add_notices(folder, [(library, ['engine.js']) for library in libraries
                         if library.system != 'headers'],
                {Path('/usr/bin/emcc'): 'the C library and the loader in engine.js'})


def main() -> None:
    os.environ['EMCC_CFLAGS'] = NO_THREADS
    libraries = build_all(WEB)
    if not (BUILD / 'build.ninja').exists():
        run(*WEB.meson_setup, '--werror', f'-Doptimization={WEB.optimization}', '-Dtests=false',
            BUILD, SOURCE)
    run('ninja', '-C', BUILD, f'-j{os.cpu_count()}', 'app/web/engine.js')
    write_notices(libraries)


if __name__ == '__main__':
    try:
        main()
    except subprocess.CalledProcessError as error:
        sys.exit(f'error: {error}')
