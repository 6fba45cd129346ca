#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The title and the conclusion of default figures that have no narration."""

import json
import os
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import transcript
from command import cli, contains, run_claims
from svg_text import drawn_words
from tap import same

SAMPLES = Path(__file__).resolve().parents[2] / 'core' / 'evidence' / 'samples'
TRACES = Path(__file__).resolve().parents[1] / 'traces'


def words(*arguments, **options):
    root = ElementTree.fromstring(cli('export', *arguments, '-o', '-', **options).bytes)
    texts = root.iter('{http://www.w3.org/2000/svg}text')
    return ' '.join(drawn_words(text) for text in texts).replace('\u00a0', ' ')


def steps(name):
    """The page of a lesson, which has a sentence for each step."""
    cli('export', name, '--steps', '-o', 'steps.html')
    page = Path('steps.html').read_text(encoding='utf-8')
    return re.sub('<[^<>]*>', '', page).replace('\u00a0', ' ')


def told(name):
    moments = cli('run', name, '-fjson', status=(0, 3, 4)).json['moments']
    return transcript.sentences(*(each['text'].replace('\u00a0', ' ') for each in moments))


def write(name, *lines):
    Path(name).write_text('\n'.join(lines) + '\n', encoding='utf-8')
    return name


def imports_get_no_invented_words():
    lines = 'sequenceDiagram', 'A->>B: put', 'B-xC: invalidate'
    assert set(words(write('loss.mmd', *lines)).split()) <= {*'ABC', 'put', 'invalidate', 'lost'}
    contains(words(write('own.mmd', *lines, 'title Greeting')), 'Greeting')
    for name in 'lock.tlc.json', 'door.itf.json', 'shop.otlp.json':
        assert name not in words(SAMPLES / name)
    contains(words(TRACES / 'tlc-console.out'), 'Invariant AtMostOne is violated')


def only_the_fault_with_the_effect_is_named():
    shown = steps('never-heals.json')
    contains(shown, *transcript.check_excerpt('never-heals', 'steps', told('never-heals.json'),
                                              'link, D ↔ E, restore', 'D, leader, term 2, while'))
    assert 'partition heals' not in shown, shown
    assert 'heal' not in words('never-heals.json')
    contains(steps('wrong-repair.json'), 'C resumes.')
    shown = words('wrong-repair.json')
    assert not re.search('network|heals|repair', shown), shown
    conclusion = words('wrong-fault.json').split('Quorum store')[-1]
    assert '100 % message loss' in conclusion and 'crash' not in conclusion, conclusion


def empty_pass_is_no_pass():
    shown = words('no-read.json')
    assert 'not exercised' in shown and 'holds' not in shown, shown


def duplicate_is_told():
    shown = words('duplicate.json')
    contains(steps('duplicate.json'), 'from C to P1 is duplicated.')
    assert 'duplicate' in shown and 'Not drawn' not in shown, shown


def rejection_names_the_client():
    name = 'experiments/mongodb-secondary-read-prevented'
    contains(words(name), 'rejected by client')
    contains(cli('convert', name, '--format', 'mermaid').out, 'ok (empty), rejected by client')


def workload_decides_the_figure():
    wrong = 'wrong-final-count.edn'
    contains(words(wrong), 'workload is violated')
    same(words(wrong, '--caption='), words(wrong, '--caption=', '--model=eventual'))
    steps = (('add', -2, ''), ('read', 0, ''), ('read', -2, ', :final? true'))
    stale = write('stale.edn', *(f'{{:type :{kind}, :process {i}, :f :{f}, :value {value}{more}}}'
                                 for i, (f, value, more) in enumerate(steps)
                                 for kind in ('invoke', 'ok')))
    cli('check', stale, '--checker=auto')
    shown = words(stale)
    assert 'workload holds' in shown and not re.search('violated|✗', shown), shown


def contradicted_conclusion_is_dropped():
    begin = {'at': '20ms', 'do': 'begin', 'node': 'A', 'key': 'x', 'value': 1}
    scenario = {'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': list('ABC'), 'until': '9s',
                'conclusion': 'Everybody commits.', 'script': [begin]}
    contains(words(write('s.json', json.dumps(scenario))), 'Everybody commits.')
    assert 'Everybody' not in words('s.json', '--set=network.loss=1')
    scenario['script'].append({'at': '35ms', 'do': 'crash', 'node': 'A'})
    shown = words(write('s.json', json.dumps(scenario)))
    assert 'in doubt' in shown and 'Everybody' not in shown, shown
    for options in (), ('--steps', '--pages'), ('--animate',):
        contains(cli('export', 's.json', *options, '-o', 'out.svg').err, 'conclusion is left out')
    assert 'conclusion' not in cli('export', 's.json', '--hide=verdict', '-o', 'out.svg').err


def hidden_verdict_keeps_the_operations():
    shown = words('raft-stale-read', '--seed=2', '--hide=verdict')
    assert 'read x → 1' in shown and not re.search('violat|✗', shown), shown


def language_changes_no_arrow():
    """The footnote counts what is not drawn, so equal counts mean as many arrows."""
    def counts(path, language, pattern):
        shown = words(path, '--view=figure', '--title=|', '--hide=legend',
                      env={**os.environ, 'LANGUAGE': language, 'LC_ALL': 'C.UTF-8'})
        return re.findall(pattern, shown)

    for name in 'raft-stale-read', 'swim-restart', 'never-heals.json', 'lease-lock':
        english, german = (counts(name, each, r'(?:period|the whole run|gezeichnet): (\d+)')
                           for each in ('en', 'de'))
        # The lock's figure draws every message.
        same(bool(english), name != 'lease-lock')
        same(german, english)


def story_is_one_sentence(scenario, expected):
    name = write('s.json', json.dumps({'quorate': 1, 'until': '2s', **scenario}))
    contains(words(name), expected)


def step_is_one_sentence(case, scenario, facts):
    name = write('s.json', json.dumps({'quorate': 1, 'until': '2s', **scenario}))
    expected, = transcript.check_excerpt(case, 'step', told(name), facts)
    contains(steps(name), expected)
    assert expected not in words(name)


def violation_names_its_assumption():
    steps = '[[:r 1 0] [:r 2 0]]', '[[:w 1 0] [:w 2 0]]', '[[:w 1 5] [:w 2 5]]', '[[:r 1 5]]'
    name = write('zero.edn', *(f'{{:type :{kind}, :process {i}, :f :txn, :value {value}}}'
                               for i, value in enumerate(steps) for kind in ('invoke', 'ok')))
    contains(words(name), 'is violated', 'With “--initial 0”')


def cuts(*pairs):
    return [{'at': '500ms', 'do': 'cut', 'from': one, 'to': other} for one, other in pairs]


def spread_is_the_conclusion(until, options, *expected):
    scenario = {'quorate': 1, 'protocol': 'gossip', 'nodes': {'count': 30, 'prefix': 'N'},
                'until': until, 'options': options,
                'script': [{'at': '20ms', 'do': 'update', 'node': 'N1', 'key': 'x', 'value': '1'}]}
    shown = words(write('gossip.json', json.dumps(scenario)))
    reached = shown.split(' of 30 nodes updated')[0].split()[-1]
    contains(shown, *(text.format(reached) for text in expected))
    assert shown.count('The update') == 1, shown


def cycle_explains_its_version_order():
    lines = [f'{{:type :{kind}, :process {process}, :f :txn, :value {value}}}'
             for kind, process, value in (
                 ('invoke', 1, '[[:w 0 1]]'), ('invoke', 2, '[[:r 0 nil] [:w 0 2]]'),
                 ('ok', 1, '[[:w 0 1]]'), ('ok', 2, '[[:r 0 nil] [:w 0 2]]'),
                 ('invoke', 1, '[[:r 0 nil]]'), ('ok', 1, '[[:r 0 2]]'))]
    contains(words(write('order.edn', *lines)), '1 is later than 2: the writer of 2 (process 2',
             'read the initial value of key 0')


sys.exit(run_claims('/app/conclusions', [

    imports_get_no_invented_words, only_the_fault_with_the_effect_is_named, empty_pass_is_no_pass,
    duplicate_is_told, workload_decides_the_figure, contradicted_conclusion_is_dropped,
    hidden_verdict_keeps_the_operations, language_changes_no_arrow,
    violation_names_its_assumption, rejection_names_the_client,
    *((story_is_one_sentence,
       {'protocol': 'vector-clocks', 'nodes': list('ABC'),
        'script': [{'at': '10ms', 'do': 'send', 'node': 'A', 'to': 'B'},
                   {'at': '90ms', 'do': 'send', 'node': sender, 'to': 'A'}]}, expected)
      for sender, expected in (('C', 'are concurrent'), ('B', 'one causal chain'))),
    (step_is_one_sentence, 'deposed-bully',
     {'protocol': 'bully', 'nodes': list('ABCD'),
      'script': [{'at': '500ms', 'do': 'crash', 'node': 'D'},
                 {'at': '1200ms', 'do': 'restart', 'node': 'D'}]},
     'C, no longer, leader'),
    (step_is_one_sentence, 'cut-triangle',
     {'protocol': 'raft', 'nodes': list('ABCD'), 'script': cuts('AB', 'AC', 'BC')},
     'cut, A ↔ B, A ↔ C, B ↔ C'),
    (step_is_one_sentence, 'cut-chain',
     {'protocol': 'raft', 'nodes': list('ABCD'), 'script': cuts('AB', 'BC', 'CD')},
     'cut, A ↔ B, B ↔ C, C ↔ D'),
    (spread_is_the_conclusion, '3s', {}, 'reached only {} of 30 nodes', ', and never reaches'),
    (spread_is_the_conclusion, '60s', {'strategy': 'anti-entropy'}, 'reached all 30 nodes'),
    (spread_is_the_conclusion, '60s', {'strategy': 'rumor', 'mode': 'push', 'k': 1},
     'No running node spreads the update any more'),
    cycle_explains_its_version_order,
]))
