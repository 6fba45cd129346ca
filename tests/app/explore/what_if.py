# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs What If on a scenario, and reads its report."""

import json
from pathlib import Path
from typing import Any

from command import DATA, cli

Json = dict[str, Any]
CASES = Path(__file__).resolve().parent.parent / 'cases'
FURTHER_FAULTS = ['lose-disk', 'skew']


def load(path: str) -> Json:
    return json.loads((DATA / f'{path}.quorate.json').read_bytes())


def starter(name: str, **options: Any) -> Json:
    scenario = load(f'starters/{name}')
    changes = {key.replace('_', '-'): value for key, value in options.items()}
    return {**scenario, 'options': {**scenario.get('options', {}), **changes}}


def save(scenario: Json) -> str:
    Path('scenario.json').write_text(json.dumps(scenario), encoding='utf-8')
    return 'scenario.json'


def run(scenario: Json, *options: str) -> Json:
    return cli('run', save(scenario), '-fjson', *options, status=(0, 3, 4)).json


def examine(scenario: Json, *options: str) -> Json:
    return run(scenario, '--what-if', '--events=all', *options)


def prose(*words: str, status: int | tuple[int, ...] = 0) -> str:
    return ' '.join(cli(*words, status=status).out.split())


def events(scenario: Json, kind: str, message: str) -> list[Json]:
    return [event for event in run(scenario, '--only', f'kind:{message}')['events']
            if event['kind'] == kind]


def basic(result: Json) -> Json:
    """Returns the result with only the marks of crashes, pauses and network faults."""
    return {**result,
            'marks': [mark for mark in result['marks'] if mark['fault'] not in FURTHER_FAULTS]}


def stretches(result: Json) -> list[tuple[Any, ...]]:
    return [tuple(mark.get(key) for key in ('fault', 'node', 'from', 'to', 'finding'))
            for mark in result['marks']]


def case(name: str) -> Json:
    return json.loads((CASES / f'{name}.quorate.json').read_bytes())


def rows(result: Json) -> list[list[Json]]:
    """Returns the marks of each row of the list. The first one leads its row."""
    numbers = sorted({mark['row'] for mark in result['marks'] if 'row' in mark})
    return [[mark for mark in result['marks'] if mark.get('row') == n] for n in numbers]


def after_repaired_fault(scenario: Json) -> Json:
    """Stops every node briefly at the start. A primary only pauses, so that it keeps its role."""
    names = [node['id'] if isinstance(node, dict) else node for node in scenario['nodes']]
    primary = names[0] if scenario.get('protocol') == 'primary-backup' else None
    faults = [{'at': '0s', 'do': 'pause' if name == primary else 'crash', 'node': name,
               'lasts': '2ms'} for name in names]
    return {**scenario, 'script': [*faults, *scenario.get('script', [])]}
