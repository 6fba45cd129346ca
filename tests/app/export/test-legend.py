#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""An exported sequence diagram has its legend, at any width and in any excerpt."""

import json
import re
import sys
from pathlib import Path

import generator
import tap
from command import cli, run_claims

RECOVERY = {
    'quorate': 1, 'protocol': 'two-phase-commit', 'until': '1.3s', 'nodes': ['C', 'P1', 'P2'],
    'options': {'coordinator': 'C', 'vote-timeout': '80ms'},
    'network': {'latency': '20ms', 'client-latency': '5ms'},
    'clients': [{'id': 'alice', 'at': 'C'}],
    'script': [{'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},
               {'at': '55ms', 'do': 'crash', 'node': 'C', 'in-flight': 'lost'},
               {'at': '800ms', 'do': 'restart', 'node': 'C'}]}
KEYS = {'request', 'response', 'refusal', 'lost', 'uncommitted', 'discarded', 'locked'}


def export(path, *options):
    result = cli('export', path, '--view=sequence', *options, '-f', 'svg', '-o', '-')
    return set(re.findall('>([^<]*)</text>', result.out)), result.err


def a_long_legend_takes_several_lines():
    Path('recovery.json').write_text(json.dumps(RECOVERY))
    for options in [], ['--size=600x1100'], ['--size=slide'], ['--at=60ms,1.2s']:
        tap.same(KEYS - export('recovery.json', *options)[0], set())
    tap.same(KEYS & export('recovery.json', '--hide=legend')[0], set())


def an_excerpt_explains_what_it_shows():
    Path('recovery.json').write_text(json.dumps(RECOVERY))
    texts, warning = export('recovery.json', '--size=900x420', '--text-size=12')
    assert 'Only the part' in warning
    assert {'request', 'response', 'discarded', 'locked'} <= texts and 'lost' not in texts


def check_labelled_answers(case):
    """Returns how many pictures have a client's answer, whose dashes need the legend."""
    n_checked = 0
    for options in [], ['--size=slide'], ['--size=500x700']:
        texts, warning = export(case.path, *options)
        if 'overview' not in warning and any(re.fullmatch(r'ok( \(.*)?', text) for text in texts):
            assert 'response' in texts, options
            n_checked += 1
    return n_checked


def generated_runs_have_their_legend():
    assert sum(generator.check(check_labelled_answers, n_sample=21, n_full=105)) > 0


sys.exit(run_claims('/app/legend', [
    a_long_legend_takes_several_lines,
    an_excerpt_explains_what_it_shows,
    generated_runs_have_their_legend,
]))
