#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The title and the conclusion of default figures that have no narration."""

import json
import sys
from pathlib import Path
from xml.etree import ElementTree

from command import cli, contains, run_claims

SAMPLES = Path(__file__).resolve().parent.parent / 'core' / 'evidence' / 'samples'
TRACES = Path(__file__).resolve().parent / 'traces'


def words(*arguments):
    root = ElementTree.fromstring(cli('export', *arguments, '-o', '-').bytes)
    texts = root.iter('{http://www.w3.org/2000/svg}text')
    return ' '.join((text[0].tail if len(text) else text.text) or '' for text in texts)


def write(name, *lines):
    Path(name).write_text('\n'.join(lines) + '\n', encoding='utf-8')
    return name


def sample_is_summed_up(path, *expected):
    contains(words(path), *expected)


def diagram_names_its_loss():
    name = write('loss.mmd', 'sequenceDiagram', 'A->>B: put', 'B-xC: invalidate', 'B-->>A: ok')
    contains(words(name), 'Mermaid sequence diagram: loss.mmd',
             '“invalidate” from B to C is lost.')
    for shown in words(name, '--view=sequence'), words(name, '--hide=title,verdict'):
        assert 'loss.mmd' not in shown and 'is lost' not in shown, shown
    titled = words(write('own.mmd', 'sequenceDiagram', 'title Greeting', 'A->>B: hello'))
    contains(titled, 'Greeting', '“hello” from A to B is the only message.')
    assert 'own.mmd' not in titled, titled


def diagram_names_its_races():
    def race(*lines):
        return words(write('race.mmd', 'sequenceDiagram', *lines))

    late = ('A->>C: question', '%% quorate: arrives after 2')
    contains(race(*late, 'A->>B: copy', 'B->>C: reply'),
             '“reply” from B to C overtakes “question”.')
    contains(race(*late, 'A->>B: copy', 'B-xC: reply'),
             '“reply” from B to C is lost.')
    contains(race(*late, 'B->>C: first', 'B->>C: second'), '“first” from B to C overtakes')
    many = [line for i in range(5) for line in
            (f'A->>C: q{i}', '%% quorate: arrives after 1', f'B->>C: r{i}')]
    contains(race(*many), 'overtakes “q0”', 'overtakes “q2”', '2 more.')
    contains(race(*late, 'note over A: waits', 'note over B: waits', 'C->>A: answer'),
             'The exchange begins with “question” from A to C and ends with “answer” from C to A.')
    # The excerpt of a long diagram is the part with the race.
    chat = [f'A->>B: chat{i}' for i in range(30)]
    assert race(*chat, *late, 'A->>B: copy', 'B->>C: reply', *chat).count('reply') == 2
    # A loss comes first, in the conclusion and for the excerpt.
    shown = race(*late, 'A->>B: copy', 'B->>C: reply', *chat, 'A-xC: put', *chat, 'A-xC: get')
    assert shown.count('put') == 2, shown


def diagram_with_blocks_is_only_counted():
    for block in 'alt', 'opt', 'break', 'par', 'loop', 'critical', 'rect':
        for arrow in '->>', '-x':
            shown = words(write('block.mmd', 'sequenceDiagram', 'A->>B: put', f'{block} red',
                                f'B{arrow}C: copy', 'end'))
            assert ('The diagram has 2 messages.' in shown) == (block != 'rect'), shown
            assert ('“copy”' in shown) == (block == 'rect'), shown


def log_has_its_longest_chain():
    name = write('relay.log', 'a {"a":1}', 'to b', 'a {"a":2}', 'to c',
                 'b {"a":1,"b":1}', 'from a', 'b {"a":1,"b":2}', 'to c',
                 'c {"a":2,"c":1}', 'from a', 'c {"a":2,"b":2,"c":2}', 'from b')
    contains(words(name), 'ShiViz log: relay.log', '3 hosts log 6 events', 'imply 3 messages',
             'with 2 of them in the longest causal chain.')


def spans_name_the_slowest_call():
    def span(number, name, start, end):
        return {'traceId': 'a' * 16, 'id': f'{number:016}', 'name': name,
                'timestamp': 1700000000000000 + 1000 * start, 'duration': 1000 * (end - start),
                'localEndpoint': {'serviceName': 'web'},
                **({'parentId': f'{1:016}'} if number > 1 else {})}

    spans = [span(1, 'page', 0, 90), span(2, 'login', 5, 15), span(3, 'query', 20, 80)]
    contains(words(write('spans.json', json.dumps(spans))), '3 spans cover 90 ms',
             '“query”, takes 60 ms.')
    contains(cli('run', 'spans.json').out, 'time: 90 ms')


def write_waits_for_a_majority():
    contains(words('raft-101', '--seed=3'),
             'After S52 crashes, “write x = 3” takes', 'and succeeds only after S52 restarts.')


def story_is_one_sentence(scenario, expected):
    name = write('s.json', json.dumps({'quorate': 1, 'until': '2s', **scenario}))
    contains(words(name).replace('\u00a0', ' '), expected)


def violation_names_its_assumption():
    steps = '[[:r 1 0] [:r 2 0]]', '[[:w 1 0] [:w 2 0]]', '[[:w 1 5] [:w 2 5]]', '[[:r 1 5]]'
    name = write('zero.edn', *(f'{{:type :{kind}, :process {i}, :f :txn, :value {value}}}'
                               for i, value in enumerate(steps) for kind in ('invoke', 'ok')))
    contains(words(name).replace('\u00a0', ' '), 'is violated', 'With “--initial 0”')


def cuts(*pairs):
    return [{'at': '500ms', 'do': 'cut', 'from': one, 'to': other} for one, other in pairs]


def spread_is_the_conclusion(until, options, *expected):
    scenario = {'quorate': 1, 'protocol': 'gossip', 'nodes': {'count': 30, 'prefix': 'N'},
                'until': until, 'options': options,
                'script': [{'at': '20ms', 'do': 'update', 'node': 'N1', 'key': 'x', 'value': '1'}]}
    shown = words(write('gossip.json', json.dumps(scenario)))
    reached = shown.split(' of 30 nodes updated')[0].split()[-1]
    contains(shown, *(text.format(reached) for text in expected))


def cycle_explains_its_version_order():
    lines = [f'{{:type :{kind}, :process {process}, :f :txn, :value {value}}}'
             for kind, process, value in (
                 ('invoke', 1, '[[:w 0 1]]'), ('invoke', 2, '[[:r 0 nil] [:w 0 2]]'),
                 ('ok', 1, '[[:w 0 1]]'), ('ok', 2, '[[:r 0 nil] [:w 0 2]]'),
                 ('invoke', 1, '[[:r 0 nil]]'), ('ok', 1, '[[:r 0 2]]'))]
    contains(words(write('order.edn', *lines)), '1 is later than 2: the writer of 2 (process 2',
             'read the initial value of key 0')


sys.exit(run_claims('/app/conclusions', [
    diagram_names_its_races, diagram_with_blocks_is_only_counted,
    diagram_names_its_loss, log_has_its_longest_chain, spans_name_the_slowest_call,
    (sample_is_summed_up, SAMPLES / 'lock.tlc.json', 'TLC counterexample: lock.tlc.json',
     'loops forever (4 steps, ending with “Leave(1)”).', 'back to 2: Leave(1)'),
    (sample_is_summed_up, TRACES / 'tlc-console.out', 'Invariant AtMostOne is violated',
     '(2 steps, ending with “Enter”).'),
    (sample_is_summed_up, SAMPLES / 'door.itf.json', 'ITF trace: door.itf.json', '(2 steps'),
    (sample_is_summed_up, SAMPLES / 'shop.otlp.json', '5 spans cover 100 ms; 1 has an error',
     'Take failed after 34 ms.'),
    write_waits_for_a_majority, violation_names_its_assumption,
    *((story_is_one_sentence,
       {'protocol': 'vector-clocks', 'nodes': list('ABC'),
        'script': [{'at': '10ms', 'do': 'send', 'node': 'A', 'to': 'B'},
                   {'at': '90ms', 'do': 'send', 'node': sender, 'to': 'A'}]}, expected)
      for sender, expected in (('C', 'The two sends are concurrent'), ('B', 'one causal chain'))),
    (story_is_one_sentence,
     {'protocol': 'bully', 'nodes': list('ABCD'),
      'script': [{'at': '500ms', 'do': 'crash', 'node': 'D'},
                 {'at': '1200ms', 'do': 'restart', 'node': 'D'}]},
     'After D crashes, C becomes leader; after D restarts, D becomes leader.'),
    (story_is_one_sentence,
     {'protocol': 'raft', 'nodes': list('ABCD'), 'script': cuts('AB', 'AC', 'BC')},
     'All links among A, B, C are cut.'),
    (story_is_one_sentence,
     {'protocol': 'raft', 'nodes': list('ABCD'), 'script': cuts('AB', 'BC', 'CD')},
     'Links are cut: A'),
    (spread_is_the_conclusion, '3s', {}, 'reaches {} of 30 nodes', 'before the run ends.'),
    (spread_is_the_conclusion, '60s', {'strategy': 'anti-entropy'}, 'reaches all 30 nodes in'),
    (spread_is_the_conclusion, '60s', {'strategy': 'rumor', 'mode': 'push', 'k': 1},
     'reaches {} of 30 nodes', 'and then dies out.'),
    cycle_explains_its_version_order,
]))
