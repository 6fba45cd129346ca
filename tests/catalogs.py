# SPDX-License-Identifier: LGPL-2.1-or-later
"""Extracts the messages of the source tree, and makes catalogs that translate them into Cyrillic
letters. In a picture drawn with such a catalog, every Latin word is untranslated."""

import functools
import os
import re
import runpy
import shutil
import string
import subprocess
import tempfile
from pathlib import Path

import tap

SOURCE = Path(__file__).resolve().parents[1]
COVERAGE = runpy.run_path(str(SOURCE / 'po/coverage'))
KEYWORDS = ('_', 'N_', 'C_:1c,2', 'NC_:1c,2', 'g_dngettext:2,3', 'g_dpgettext2:2c,3')
HEADER = r'''msgid ""
msgstr "Content-Type: text/plain; charset=UTF-8\nPlural-Forms: nplurals=2; plural=(n != 1);\n"
'''
CYRILLIC = str.maketrans(string.ascii_letters, ''.join(
    chr(first + i) for first in (0x430, 0x410) for i in range(26)))
# Escapes, format directives, and the placeholders of rules, labels and narration. The words
# of a plural, as in {n|# vote|# votes}, are translated.
KEPT = re.compile(r'(\\.|%[-+#0-9.$*]*(?:<\w+>|[lzh]*[a-zA-Z%])|\{[^}|]*[}|]|\[[^\]]*\])')


@functools.cache
def template(list_texts=None):
    """Returns the entries of po/coverage by their keys. The data's texts need list-texts."""
    if shutil.which('xgettext') is None:
        raise tap.Skip('xgettext is not installed')
    files = sorted(str(path.relative_to(SOURCE)) for path in SOURCE.glob('core/protocol/**/*.[ch]'))
    with tempfile.TemporaryDirectory() as folder:
        if list_texts is not None:
            files.append(f'{folder}/data.pot')
            data = sorted(str(path.relative_to(SOURCE))
                          for path in SOURCE.glob('data/scenarios/**/*.quorate*.json'))
            tap.call(list_texts, files[-1], *data, cwd=SOURCE)
        tap.call('xgettext', '--from-code=UTF-8', *(f'--keyword={each}' for each in KEYWORDS),
                 '-f', 'po/POTFILES', '-o', f'{folder}/all.pot', *files, cwd=SOURCE)
        entries = COVERAGE['read_entries'](f'{folder}/all.pot')
    return {key: entry for key, entry in entries.items() if key != COVERAGE['HEADER']}


def to_cyrillic(text):
    parts = KEPT.split(text)
    return ''.join(part if i % 2 else part.translate(CYRILLIC) for i, part in enumerate(parts))


def install(folder, keys):
    """Compiles a catalog of these keys, and returns an environment that uses it."""
    lines = [HEADER]
    for context, text, plural in keys:
        # Only in a format does msgfmt expand <PRId64>.
        lines += ['#, c-format'] if '%<PRI' in text else []
        lines += [f'msgctxt "{context}"'] if context is not None else []
        lines.append(f'msgid "{text}"')
        if plural is None:
            lines.append(f'msgstr "{to_cyrillic(text)}"')
        else:
            lines += [f'msgid_plural "{plural}"', f'msgstr[0] "{to_cyrillic(text)}"',
                      f'msgstr[1] "{to_cyrillic(plural)}"']
    path = Path(folder, 'ru/LC_MESSAGES/quorate.mo').resolve()
    path.parent.mkdir(parents=True)
    subprocess.run(['msgfmt', '-o', path, '-'], input='\n'.join(lines), encoding='utf-8',
                   check=True)
    return {**os.environ, 'LANGUAGE': 'ru', 'QUORATE_LOCALE_DIR': str(path.parents[2])}
