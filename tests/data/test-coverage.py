#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The scripts of po on small catalogs that were counted by hand, with the real window."""

import shutil
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

HEADER = r'''msgid ""
msgstr "Content-Type: text/plain; charset=UTF-8\n"
"Plural-Forms: nplurals=2; plural=(n != 1);\n"
'''
TEMPLATE = '''
#: app/cli/commands/run/run.c:10
msgid "Usage"
msgstr ""
#: app/cli/commands/run/run.c:11 ui/window/window.c:12
msgid "leader"
msgstr ""
msgctxt "name"
msgid "leader"
msgstr ""
#: core/trace/text/describe.c:13
msgid "node"
msgid_plural "nodes"
msgstr[0] ""
msgstr[1] ""
#: data/scenarios/course/election.quorate.json
msgid "An election"
msgstr ""
#: data/scenarios/swim-1000.quorate.json
msgid "A crowd"
msgstr ""
'''
WINDOW = '''
msgid "leader"
msgstr "jefe"
msgctxt "name"
msgid "leader"
msgstr "líder"
msgid "node"
msgid_plural "nodes"
msgstr[0] "nodo"
msgstr[1] "nodos"
msgid "An "
"election"
msgstr ""
"Una elección"
'''


def run(catalog, *arguments, template=TEMPLATE):
    """Gives both languages the catalog. Returns the status, the output and es.po."""
    with tempfile.TemporaryDirectory() as name:
        root = Path(name)
        (root / 'po').mkdir()
        shutil.copy(Path(sys.argv[1]) / 'po/coverage', root / 'po')
        for path, text in (('LINGUAS', '# A comment\nde\nes\n'), ('quorate.pot', HEADER + template),
                           ('de.po', HEADER + catalog), ('es.po', HEADER + catalog)):
            (root / 'po' / path).write_text(text, encoding='utf-8')
        done = subprocess.run([sys.executable, root / 'po/coverage', *arguments],
                              capture_output=True, encoding='utf-8', check=False)
        return done.returncode, done.stdout, (root / 'po/es.po').read_text(encoding='utf-8')


def only_german_needs_every_text():
    assert run(WINDOW)[:2] == (0, 'de: 6 texts, 2 missing, 0 fuzzy\n'
                                  'es: 4 texts, 0 missing, 0 fuzzy\n')
    assert run(WINDOW, '--require')[0] == 1
    assert run(WINDOW, '--require', 'es')[0] == 0


def file_decides_whether_a_text_is_required():
    required = ('data/scenarios/course/rumor.quorate.json', 'data/starters/raft.quorate.json',
                'data/scenarios/course.quorate-course.json', 'core/protocol/raft/rules.c',
                'core/answer/wording/headline.c', 'core/history/describe.c',
                'core/json/scan.c ui/diagram/views/figure/draw.c')
    optional = ('data/scenarios/raft-election.quorate.json', 'core/scenario/reader/script.c',
                'core/history/formats/edn.c', 'app/experiment/etcd.c app/cli/commands/run/run.c')
    for files in required + optional:
        n = int(files in required)
        assert (run('', template=f'#: {files}\nmsgid "Text"\nmsgstr ""\n')[1]
                == f'de: 1 texts, 1 missing, 0 fuzzy\nes: {n} texts, {n} missing, 0 fuzzy\n'), files


def fuzzy_text_is_refused():
    assert (run('#, fuzzy' + WINDOW, '--require', 'es')[:2]
            == (1, 'es: 4 texts, 0 missing, 1 fuzzy\n'))


def context_and_plural_must_match():
    for old, new in (('"nodos"', '""'), ('"nodes"', '"hosts"'), ('"name"', '"message"')):
        assert (run(WINDOW.replace(old, new), '--require', 'es')[:2]
                == (1, 'es: 4 texts, 1 missing, 0 fuzzy\n'))


def update_keeps_what_is_required_or_translated():
    _, output, catalog = run('msgid "Usage"\nmsgstr "Uso"\nmsgid "A crowd"\nmsgstr ""\n'
                             'msgid "An election!"\nmsgstr "Una elección"\n', '--update', 'es')
    assert output == 'es: 4 texts, 3 missing, 1 fuzzy\n'
    assert 'msgid "Usage"\nmsgstr "Uso"' in catalog and '#:' not in catalog
    assert '"nodes"' in catalog and 'A crowd' not in catalog


def real_catalogs_have_no_locations():
    paths = list(Path(sys.argv[1], 'po').glob('*.po'))
    assert paths
    for path in paths:
        assert b'\n#:' not in path.read_bytes(), f'run po/coverage --update {path.stem}'


def broken_catalog_is_refused_and_left_alone():
    assert run('msgid "open', '--update', 'es') == (2, '', HEADER + 'msgid "open')


def mnemonics_clash_only_where_labels_meet():
    # A node's menu has the first two. A link's menu has the third.
    labels = {'_Crash': '_Caer', '_Isolate': '_cercar', '_Cut': '_Cortar',
              '_Find': '_Buscar', '_Manual': 'Li_bro', '_Start Page': 'Ál_bum',
              '_Export': 'E_nviar', '_Reload': 'Re_novar'}
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name, 'po')
        folder.mkdir()
        Path(name, 'ui').symlink_to(Path(sys.argv[1], 'ui').resolve())
        shutil.copy(Path(sys.argv[1], 'po/mnemonics'), folder)
        (folder / 'LINGUAS').write_text('es')
        (folder / 'es.po').write_text(
            HEADER + ''.join(f'msgid "{a}"\nmsgstr "{b}"\n' for a, b in labels.items()), 'utf-8')
        done = subprocess.run([sys.executable, folder / 'mnemonics'],
                              capture_output=True, encoding='utf-8', check=False)
    assert done.returncode == 1
    assert ([line.split(': ')[-1] for line in done.stdout.splitlines() if line.startswith('es:')]
            == ['E_nviar | Re_novar', '_Caer | _cercar', '_Buscar | Li_bro'])


def main():
    cases = (only_german_needs_every_text, file_decides_whether_a_text_is_required,
             fuzzy_text_is_refused, context_and_plural_must_match,
             update_keeps_what_is_required_or_translated, broken_catalog_is_refused_and_left_alone,
             real_catalogs_have_no_locations, mnemonics_clash_only_where_labels_meet)
    print(f'1..{len(cases)}')
    for number, case in enumerate(cases, 1):
        verdict = 'ok'
        try:
            case()
        except AssertionError:
            traceback.print_exc()
            verdict = 'not ok'
        print(f'{verdict} {number} /po/coverage/{case.__name__.replace("_", "-")}')


if __name__ == '__main__':
    main()
