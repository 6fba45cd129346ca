# SPDX-License-Identifier: LGPL-2.1-or-later
"""Loads and runs the scenarios in the folder "answers", whose answers or pictures were wrong."""

import json
import re
from pathlib import Path

from command import cli

ANSWERS = Path(__file__).resolve().parent / 'answers'
ANY_RESULT = (0, 3, 4)
MS = 10**6


def path_of(name):
    return str(ANSWERS / f'{name}.quorate.json')


def load(name, **changes):
    return {**json.loads(Path(path_of(name)).read_bytes()), **changes}


def run(scenario, *words):
    return cli('run', '-', '-fjson', *words, status=ANY_RESULT,
               input=json.dumps({'quorate': 1, **scenario}).encode()).json


def harms(report):
    return [each['kind'] for each in report['findings'] if each['standing'] in ('harm', 'violated')]


def operations(report):
    """Returns the history of a report with all events: each invocation, and its return or None."""
    history, latest = [], {}
    for event in report['events']:
        if event['kind'] == 'invoke':
            latest[event['at']] = [event, None]
            history.append(latest[event['at']])
        elif event['kind'] == 'return':
            latest[event['at']][1] = event
    return history


def count_in_progress(answer):
    """Counts the operations that were unfinished at the end, but are not said to have failed."""
    match = re.search(r'(\d+) (?:is|are) in progress',
                      answer.get('availability', {}).get('text', ''))
    return int(match[1]) if match else 0


def count_served_in_time(answer):
    """Counts the operations that were served, in the run or in its continuation."""
    return answer['availability']['served'] + count_in_progress(answer)


def is_success(end):
    return end is not None and end['text'].startswith('ok')
