# SPDX-License-Identifier: LGPL-2.1-or-later
"""The tables of the window's list of shortcuts.

They are read from its sources, so that they need neither GTK nor a display.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

from markup import escape, table

WINDOW = Path(__file__).resolve().parents[2] / 'ui/window'
TEXT = r'N_ \("([^"]+)"\)'
KEY_NAMES = {'Primary': 'Ctrl', 'Return': 'Enter', 'Escape': 'Esc', 'Left': '←', 'Right': '→',
             'Up': '↑', 'Down': '↓', 'bracketleft': '[', 'bracketright': ']', 'comma': ',',
             'question': '?'}


def key_label(accelerator: str) -> str:
    """Turns "<Ctrl>Up...Down" into "Ctrl+↑ or Ctrl+↓", and "1...9" into "1 to 9"."""
    ordered = accelerator.replace('<Shift><Primary>', '<Primary><Shift>')
    *modifiers, keys = re.findall(r'[^<>]+', ordered)
    labels = ['+'.join(KEY_NAMES.get(name, name.capitalize()) for name in [*modifiers, key])
              for key in re.split(r' |\.\.\.', keys)]
    return escape((' to ' if re.search(r'\d\.\.\.', keys) else ' or ').join(labels))


def shortcut_tables() -> Iterator[str]:
    source = ' '.join(''.join((WINDOW / name).read_text(encoding='utf-8')
                              for name in ('action-table.c', 'window-shortcuts.c')).split())
    groups = re.findall(rf'\[(QUO_KEYS_\w+)\] = {TEXT}', source)
    gestures = re.findall(rf'{{ {TEXT}, {TEXT} }}', source)
    # An action is listed with its first key, unless it has "listed_keys".
    rows = [(group, listed or first, title) for first, group, title, listed
            in re.findall(rf'"([^" ]+)[^"]*", (QUO_KEYS_\w+), {TEXT}(?:, "([^"]+)")?', source)]
    rows += re.findall(rf'{{ (QUO_KEYS_\w+), "([^"]+)", {TEXT} }}', source)
    if len(groups) + 2 * len(gestures) + len(rows) != source.count('N_ ("'):
        sys.exit(f'{__file__} cannot read every row of the list of shortcuts')
    yield '## Gestures'
    yield table(['To', 'Pointer'], ([escape(title), escape(how)] for title, how in gestures))
    for group, heading in groups:
        yield f'## {heading}'
        yield table(['Action', 'Keys'], ([escape(title), key_label(keys)]
                                         for own, keys, title in rows if own == group))
