#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Regenerates the manual's reference tables from the program's declarations."""

import argparse
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from definitions import assumption_table, limit_table, warning_tables
from keys import key_tables
from markup import code, escape, slug, table
from shortcuts import shortcut_tables

SOURCE = Path(__file__).parent
GENERATED = SOURCE / 'reference/generated'
COMMAND = 'ninja -C _build update-manual'
BEGIN = f'<!-- Begin generated text. To update it, run: {COMMAND} -->'
END = '<!-- End generated text. -->'


def describe(cli: str, *subject: str) -> Any:
    return json.loads(subprocess.check_output([cli, 'describe', *subject, '--format', 'json'],
                                              env={**os.environ, 'LC_ALL': 'C', 'LANGUAGE': 'C'}))


def code_list(items: list[Any]) -> str:
    return ', '.join(code(item if isinstance(item, str) else item['id']) for item in items)


def model_tables(cli: str) -> Iterator[str]:
    for model in describe(cli, 'models')['models']:
        name = model['id']
        example = (SOURCE / 'examples' / f'{name}.jsonl').read_text(encoding='utf-8')
        yield f'## {escape(model["title"])}'
        yield (f'{code(name)} ({escape(model["source"])}): {escape(model["summary"])} '
               f'Availability: {model["availability"]}.'
               + f' Implies {code_list(model["implies"])}.' * bool(model['implies']))
        yield f'![A violation](../../../screenshots/model-{name}.svg)'
        yield f'*{example.splitlines()[0].removeprefix("// ")}*'


def protocol_tables(cli: str) -> Iterator[str]:
    protocols = [describe(cli, entry['id']) for entry in describe(cli)['protocols']]
    yield table(['Protocol', 'Description', 'Node limit'], (
        [f'[{code(protocol["id"])}](#{slug(protocol["title"])})', escape(protocol['summary']),
         f'{protocol["nodes-max"]:,}' if 'nodes-max' in protocol else '']
        for protocol in protocols))
    lists = {'operations': 'Operations', 'tolerates': 'Tolerated faults', 'options': 'Options'}
    definitions = {'invariants': 'Invariants', 'faults': 'Injectable bugs'}
    for protocol in protocols:
        yield f'## {escape(protocol["title"])}'
        yield '\n'.join([*(f'- **{label}:** {code_list(protocol[key])}'
                           for key, label in lists.items() if protocol[key]),
                         *(f'- **Source:** {escape(source)}' for source in protocol['sources'])])
        for key, label in definitions.items():
            if protocol[key]:
                yield f'**{label}**'
                yield '\n'.join(f'- {code(item["id"])}: {escape(item["summary"])}'
                                for item in protocol[key])


def verification(database: dict[str, Any]) -> Iterator[str]:
    name, rows = escape(database['name']), database['settings']
    versions = sorted({row['verified'] for row in rows if 'verified' in row})
    others = [code(row['id']) + (f' (requires version {row["needs"]})' if 'needs' in row else '')
              for row in rows if 'verified' not in row]
    if versions:
        yield (f'{name} {" or ".join(versions)} [accepted](#verification) the code of every setting'
               + (f' except {", ".join(others)}.' if others else '.'))


def database_tables() -> Iterator[str]:
    for database in json.loads((SOURCE / '../advise/databases.json').read_bytes())['databases']:
        yield f'## {escape(database["name"])}'
        yield f'Select with {code("--database " + database["id"])}.'
        yield escape(database['on-failover'])
        yield from verification(database)
        for key, label in ('inferred', 'Inferred'), ('unconfirmed', 'Not confirmed'):
            if key in database['review']:
                yield f'[{label}](../validation.md#database-advice): {database["review"][key]}.'
        yield '\n'.join(f'- {escape(recipe["summary"])}' + ' (simulated)' * ('simulation' in recipe)
                        for recipe in database['recipes'])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--check', action='store_true', help='fail if a page is out of date')
    parser.add_argument('cli', help='path of quorate-cli')
    parser.add_argument('schema', type=Path, help='path of the scenario schema')
    parser.add_argument('print_caps', help='path of tests/data/print-caps')
    options = parser.parse_args()
    tables = {'scenario-keys.md': [*key_tables(options.schema, SOURCE, GENERATED),
                                   *warning_tables()],
              'models.md': [*model_tables(options.cli), *assumption_table()],
              'protocols.md': protocol_tables(options.cli),
              'protocol-limits.md': limit_table(options.print_caps),
              'shortcuts.md': shortcut_tables(),
              'databases.md': database_tables()}
    for name, blocks in tables.items():
        old = (GENERATED / name).read_text(encoding='utf-8')
        before, _, after = re.split(f'{re.escape(BEGIN)}|{re.escape(END)}', old)
        new = '\n\n'.join([before + BEGIN, *blocks, END + after])
        if new == old:
            continue
        if options.check:
            sys.exit(f'{GENERATED / name} is out of date; run "{COMMAND}"')
        (GENERATED / name).write_bytes(new.encode())


if __name__ == '__main__':
    main()
