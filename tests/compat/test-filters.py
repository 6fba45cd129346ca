#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A stored filter keeps its events if it has the words of an earlier version's label.

Argument: the build directory.
"""

import json
import shlex
import sys
import tempfile
from pathlib import Path

import tap
from release import HERE, RELEASES, Workspace

SOURCE = HERE.parents[1]
CLOCKS = {'quorate': 1, 'protocol': 'vector-clocks', 'until': '100ms', 'nodes': ['P1', 'C'],
          'script': [{'at': '10ms', 'do': 'send', 'node': 'P1', 'to': 'C'},
                     {'at': '20ms', 'do': 'local', 'node': 'P1'},
                     {'at': '90ms', 'do': 'local', 'node': 'C'}]}
SESSION = json.loads((SOURCE / 'data/scenarios/experiments'
                      / 'mongodb-secondary-read-prevented.quorate.json').read_bytes())


def save_again(scenario, words):
    """Returns the filter of a narration step after saving, and checks that of a figure."""
    stored = {**scenario, 'story': [{'at': '0ms', 'text': 'Look.', 'focus': [words]}],
              'figures': [{'name': 'part', 'only': words}]}
    (workspace.directory / 'old.json').write_text(json.dumps(stored))
    done = workspace.call('run old.json --save new.json')
    tap.same(done.returncode, 0)
    saved = json.loads((workspace.directory / 'new.json').read_bytes())
    tap.same(saved['story'][0]['focus'], [saved['figures'][0]['only']])
    return saved['figures'][0]['only']


def select(words):
    done = workspace.call(f'run new.json --format json --only={shlex.quote(words)}')
    return [(event['at'], event['text']) for event in json.loads(done.stdout)['events']]


def finds_an_unnamed_event(words, node, name):
    tap.same(select(save_again(CLOCKS, words)), [(node, name)])


def finds_a_rejected_response(words):
    tap.same(set(select(save_again(SESSION, words))),
             {('alice', 'response “ok (empty)” from C, rejected by client')})


def keeps_the_names_of_the_scenario():
    named = {**CLOCKS, 'script': [{'at': '10ms', 'do': 'local', 'node': 'P1', 'name': 'P12'}]}
    tap.same(save_again(named, 'P12'), 'P12')
    for words in 'P12', 'at:P12':
        tap.same(save_again({**CLOCKS, 'nodes': ['P1', 'P12', 'C']}, words), words)


with tempfile.TemporaryDirectory() as directory:
    workspace = Workspace(HERE / RELEASES[-1], SOURCE, Path(sys.argv[1]).resolve(), Path(directory))
    sys.exit(tap.run('/compat/filters', [
        *((finds_an_unnamed_event, *case)
          for case in (('P12', 'P1', 'P1.2'), ('kind:note "p12"', 'P1', 'P1.2'), ('C2', 'C', 'c2'),
                       ('kind:note -P12', 'C', 'c2'))),
        *((finds_a_rejected_response, words) for words in ('too old', 'to:alice "too old"')),
        keeps_the_names_of_the_scenario,
    ]))
