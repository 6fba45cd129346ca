#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs build-aux/folder-order on a small tree, in which some files use others."""

import subprocess
import sys
import tempfile
from pathlib import Path

FOLDERS = ['shared', 'views', 'views/logs', 'views/states', 'pages']
STATES = '#include "diagram/views/states/own.h"'
CASES = [
    ('a-view-uses-a-shared-part', {'views/logs/a.c': 'quo_shared ();'}, None),
    ('a-page-uses-a-view', {'pages/a.c': STATES}, None),
    ('an-entry-point-uses-a-page', {'main.c': 'quo_pages ();'}, None),
    ('a-view-includes-no-later-one', {'views/logs/a.c': STATES}, 'a.c uses diagram/views/states'),
    ('a-view-includes-no-earlier-one', {'views/states/a.c': '#include "../logs/own.h"'},
     'a.c uses ../logs/own.h'),
    ('a-view-calls-no-page', {'views/logs/a.c': 'quo_pages ();'}, 'a.c uses quo_pages'),
    ('the-base-class-names-no-view',
     {'base.c': 'void\nquo_base (void)\n{ quo_states (); }', 'views/logs/a.c': 'quo_base ();'},
     'base.c, which uses quo_states'),
    ('a-new-folder-needs-a-row', {'views/cost/a.c': ''}, 'views/cost has no row'),
]


def check(files):
    own = {f'{folder}/own.h': f'void\nquo_{Path(folder).name} (void)\n{{}}\n' for folder in FOLDERS}
    tree = {f'ui/diagram/{name}': text for name, text in (own | files).items()}
    tree['ui/README.md'] = ''.join(f'| `ui/diagram/{folder}` | |\n' for folder in FOLDERS)
    tree['core/README.md'] = ''
    with tempfile.TemporaryDirectory() as source:
        for name, text in tree.items():
            Path(source, name).parent.mkdir(parents=True, exist_ok=True)
            Path(source, name).write_text(text)
        return subprocess.run([sys.argv[1], source], capture_output=True, text=True)


print(f'1..{len(CASES)}')
for number, (claim, files, fault) in enumerate(CASES, 1):
    result = check(files)
    is_right = result.returncode == (fault is not None) and (fault or 'ok 2') in result.stdout
    print('ok' if is_right else 'not ok', number, f'/build-aux/folder-order/{claim}')
