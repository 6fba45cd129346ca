# SPDX-License-Identifier: LGPL-2.1-or-later
"""Puts the site together in the directory that is its argument. Run by build-aux/web.

A page under file:// can load nothing but classic scripts. So the engine, the scenarios and the
catalogs become scripts, which fill the Bundle of app/web/site/types.js.
"""

import base64
import gzip
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
NATIVE = SOURCE / '_build'
WASM = SOURCE / '_build-web'
HOME = '<p><a id="web-page" href="../index.html">‹ Quorate</a></p>'


def pack(data: bytes) -> str:
    return base64.b64encode(gzip.compress(data, mtime=0)).decode()


def add_engine(site: Path) -> None:
    catalogs = {path.parts[-3]: path for path in sorted(NATIVE.glob('po/*/LC_MESSAGES/*.mo'))}
    files = {f'/{path.relative_to(SOURCE)}': path.read_text('utf-8')
             for folder in ('start', 'scenarios')
             for path in sorted((SOURCE / 'data' / folder).rglob('*.quorate.json'))}
    bundle = {'loader': (WASM / 'app/web/engine.js').read_text('utf-8'),
              'module': pack((WASM / 'app/web/engine.wasm').read_bytes()),
              'files': pack(json.dumps(files).encode()),
              'languages': list(catalogs)}
    (site / 'engine.js').write_text(f'const quorateBundle = {json.dumps(bundle)};\n')
    (site / 'languages').mkdir()
    for language, path in catalogs.items():
        (site / 'languages' / f'{language}.js').write_text(
            f'quorateBundle.catalog = "{pack(path.read_bytes())}";\n')


def add_course(site: Path) -> None:
    subprocess.run([NATIVE / 'app/quorate-cli', 'export', 'course', '--english', '--web-page',
                    '../index.html', '-o', site / 'course'],
                   env={**os.environ, 'LC_ALL': 'C.UTF-8'}, cwd=site, stdout=subprocess.DEVNULL,
                   check=True)


def add_manual(site: Path) -> None:
    (site / 'manual').mkdir()
    for path in NATIVE.glob('data/help/*.html'):
        page = path.read_text('utf-8')
        assert page.count('<main>') == 1, path
        (site / 'manual' / path.name).write_text(page.replace('<main>', f'<main>{HOME}'), 'utf-8')


def main(output: Path) -> None:
    version = json.loads((NATIVE / 'meson-info/intro-projectinfo.json').read_bytes())['version']
    site = output / f'quorate-{version}-web'
    shutil.rmtree(site, ignore_errors=True)
    shutil.copytree(SOURCE / 'app/web/site', site, ignore=shutil.ignore_patterns('types.js'))
    shutil.copytree(WASM / 'notices', site, dirs_exist_ok=True)
    shutil.copy(SOURCE / 'LICENSE', site / 'LICENSE.txt')
    shutil.copy(SOURCE / 'data/icons/hicolor/scalable/apps/quorate.svg', site / 'icon.svg')
    add_engine(site)
    add_course(site)
    add_manual(site)
    print(site)
    print(shutil.make_archive(str(site), 'zip', output, site.name))


if __name__ == '__main__':
    try:
        main(Path(sys.argv[1]).resolve())
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f'error: {error}')
