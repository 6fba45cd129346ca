#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that ui/canvas is free of GTK, and that the state of a view is not shared."""

import re
import sys
from pathlib import Path

import tap

SOURCE = Path(__file__).resolve().parents[2]
CODE = {str(path.relative_to(SOURCE)): path.read_text('utf-8')
        for top in ('app', 'tests', 'ui') for path in (SOURCE / top).rglob('*.[ch]')}
TOOLKIT = re.compile(r'\b(?:[Gg][dst]k|G[DST]K_|graphene)\w*|"(?:widget|window)/')


def the_canvas_names_no_toolkit():
    uses = {name: TOOLKIT.findall(code) for name, code in CODE.items()
            if name.startswith('ui/canvas/')}
    assert len(uses) > 0
    tap.same({name: found for name, found in uses.items() if found}, {})


def five_files_see_a_private_struct():
    for header in ('canvas/canvas-private.h', 'widget/view/diagram-view-private.h'):
        users = [name for name, code in CODE.items() if f'#include "{header}"' in code]
        assert 0 < len(users) <= 5, users
        tap.same([name for name in users if not name.endswith('.c')], [])


sys.exit(tap.run('/build-aux/canvas-layer',
                 [the_canvas_names_no_toolkit, five_files_see_a_private_struct]))
