#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Adds the texts of the bundled scenarios to bundled-texts.inc, which origin.c searches.

No hash is ever removed, because users keep copies of the scenarios of earlier releases.
"""

import argparse
import hashlib
import json
import re
import sys
import textwrap
from pathlib import Path
from typing import Any, Iterator

TABLE = Path(__file__).resolve().parents[1] / 'bundled-texts.inc'
HEAD = ('/* SPDX-License-Identifier: LGPL-2.1-or-later */\n'
        '/* Written by tools/hash-texts.py. */\n')
DISTINCTIVE_BYTES = 40  # as in origin.c


def hash_text(context: str, text: str) -> str:
    bare = re.sub(r'\[[^\]]*\]?', '', text)
    return '0x' + hashlib.sha256(f'{context}\n{bare}'.encode()).hexdigest()[:12]


def hash_scenario(scenario: dict[str, Any]) -> Iterator[str]:
    for step in scenario.get('story', []):
        is_short = len(step['text'].encode()) < DISTINCTIVE_BYTES
        context = step['at'] if is_short and isinstance(step['at'], str) else 'step'
        yield hash_text(context, step['text'])
        yield hash_text(context, re.sub(r'[\[\]]', '', step['text']))
    texts = [scenario.get(key) for key in ('title', 'summary', 'conclusion')]
    for figure in scenario.get('figures', []):
        texts += [figure.get('caption'), *figure.get('captions', [])]
    yield from (hash_text('prose', text) for text in texts if text)


def hash_starter(starter: dict[str, Any]) -> Iterator[str]:
    line = json.dumps(starter, ensure_ascii=False, separators=(',', ':'))
    yield hash_text('starter', starter['summary'])
    yield hash_text('starter title', starter['title'])
    yield hash_text('unedited', line.replace('[', '('))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--check', action='store_true', help='fail if a text is missing')
    parser.add_argument('data', nargs='?', type=Path, default=TABLE.parents[2] / 'data')
    arguments = parser.parse_args()
    known = set(re.findall(r'0x\w+', TABLE.read_text()))
    found: set[str] = set()
    for path in arguments.data.glob('start*/*.quorate.json'):
        found.update(hash_starter(json.loads(path.read_bytes())))
    for path in arguments.data.glob('scenarios/**/*.quorate.json'):
        found.update(hash_scenario(json.loads(path.read_bytes())))
    if not arguments.check:
        TABLE.write_text(HEAD + textwrap.fill(', '.join(sorted(known | found)), 100) + '\n')
    elif found - known:
        sys.exit('A bundled text has changed. Run core/scenario/tools/hash-texts.py.')


if __name__ == '__main__':
    main()
