#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What If's marks after an earlier fault, for further faults, and on a few seeds by brute force."""

import random
import re
import sys
from collections import Counter
from typing import Any
from xml.etree import ElementTree

import generator
from answer_cases import load
from command import cli, contains, run_claims
from tap import same
from what_if import (FURTHER_FAULTS, Json, after_repaired_fault, case, events, examine, prose,
                     rows, run, save, starter, stretches)
from what_if_oracle import MS, check_lead, check_scenario, conclude, with_fault

CAVEAT = 'This goes beyond crashes and network faults.'
BASIC_FAULTS = ['crash', 'drop', 'isolate', 'restart', 'pause', 'delay', 'rejoin']
OVERWRITE = {
    'quorate': 1, 'protocol': 'quorum-store', 'until': '200ms', 'nodes': ['A', 'B', 'C'],
    'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B'}],
    'script': [{'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},
               {'at': '90ms', 'do': 'write', 'client': 'bob', 'key': 'x', 'value': 2}]}


def with_action(scenario: Json, **action: Any) -> Json:
    return {**scenario, 'script': [*scenario['script'], action]}


def a_restarted_coordinator_still_blocks_the_commit() -> None:
    scenario = case('restarted')
    prepared, decided = ([event['time'] for event in events(scenario, 'deliver', message)]
                         for message in ('prepare', 'commit'))
    same([each for each in stretches(examine(scenario)['what-if']) if 'in-doubt' in each],
         [('crash', 'C', min(prepared), max(decided), 'in-doubt')])
    # From 2 ms to 8 ms, C is down.
    same(examine(scenario, '--from=3ms', '--to=7ms')['what-if']['possible']['crash'], 2)


def a_node_that_the_script_keeps_down_does_not_restart() -> None:
    """The script crashes Oslo for good at 800 ms, before the added fault would end."""
    text = prose('run', save(load('subject/stays-down')), '--what-if', '--from=160ms', '--to=165ms')
    assert re.search(r'If Oslo lost its disk at \S+ ms, and never restarted', text), text
    assert not re.search(r'If Oslo [^:]* restarted \S+ ms later', text), text


def a_wrong_clock_loses_a_deletion() -> None:
    """The deletion loses if the write has a later timestamp. Clients stamp them at 0.1 and 1 s."""
    scenario = case('healthy-delete')
    result = examine(scenario)['what-if']
    same([list(result['tried']), list(result['possible'])], 2 * [BASIC_FAULTS + FURTHER_FAULTS])
    same([key for key in result if key.startswith('further')], [])
    same(stretches(result), [('skew', 's1', 0, 100 * MS, 'lost-write'),
                             ('skew', 's2', 0, 1000 * MS, 'lost-write')])
    same([mark['action']['by'] for mark in result['marks']], ['3s', '-3s'])
    for mark in result['marks']:
        check_lead(scenario, mark, False)
    text = prose('run', save(scenario), '--what-if')
    contains(text, 'If the clock of s1 jumped 3 s ahead at', 'If the clock of s2 jumped 3 s back',
             'No single crash or lost message would')
    same([text.count(CAVEAT), 'None of the faults' in text], [2, False])
    ranged = examine(scenario, '--from=50ms', '--to=500ms')['what-if']
    same([(mark['from'], mark['to']) for mark in ranged['marks']],
         [(50 * MS, 100 * MS), (50 * MS, 500 * MS)])


def a_lost_disk_makes_a_reused_replica_id_miscount() -> None:
    scenario, limits = case('healthy-counter'), ('--from=1.21s', '--to=1.3s')
    result = examine(scenario, *limits)['what-if']
    mark, = (row[0] for row in rows(result) if row[0]['fault'] in FURTHER_FAULTS)
    same([mark['fault'], mark['node'], mark['finding'], mark['row']],
         ['lose-disk', 'pod1', 'wrong-value', len(rows(result))])
    check_lead(scenario, mark, False)
    text = prose('run', save(scenario), '--what-if', *limits)
    assert re.search(r'If pod1 lost its disk at \S+ s, and restarted 1 s later, the run would go '
                     f'wrong: Wrong value {CAVEAT}', text), text
    same([text.count(CAVEAT), 'showed any' in text], [1, False])
    # Here a restart of the same node does the same harm, but in another row.
    result = examine(scenario, '--from=1210600us', '--to=1210900us')['what-if']
    same([(mark['row'], mark['fault'], mark['node'], mark['finding'])
          for mark in result['marks']],
         [(1, 'restart', 'pod1', 'wrong-value'), (2, 'lose-disk', 'pod1', 'wrong-value')])


def only_what_a_protocol_uses_is_tried() -> None:
    for name, tried in [('bully', []), ('paxos', ['lose-disk']), ('vector-clocks', ['skew']),
                        ('causal-store', ['lose-disk', 'skew']),
                        ('quorum-store', ['lose-disk', 'skew'])]:
        counts = examine(starter(name), '--to=1ms')['what-if']['tried']
        same((name, [fault for fault in FURTHER_FAULTS if counts[fault]]), (name, tried))


def an_export_says_which_rows_go_beyond() -> None:
    cli('export', 'start/causal-store', '--what-if', '-o', 'figure.svg')
    texts = [''.join(text.itertext())
             for text in ElementTree.parse('figure.svg').iterfind('.//{*}text')]
    same([' lost its disk ' in texts[i - 1] for i, text in enumerate(texts) if CAVEAT in text],
         [True])
    # The row names the other nodes. Each of the three lanes has its number, and so has the list.
    contains(' '.join(texts), 'the same harm at B and C.')
    same(texts.count('2'), 4)


def count_shapes(name: str, *options: str) -> Counter[str]:
    cli('export', name, *options, '-o', 'figure.svg')
    return Counter(each.tag.partition('}')[2] for each in ElementTree.parse('figure.svg').iter())


def the_bar_of_a_further_fault_is_not_hatched() -> None:
    name = save(case('healthy-delete'))
    plain = count_shapes(name, '--view=figure', '--hide=narration')
    added = count_shapes(name, '--what-if') - plain
    # Two bars, and the line that separates the list from the figure.
    same([added['rect'], added['path']], [2, 1])


def two_primaries_are_marked_whichever_a_client_asks() -> None:
    scenario = case('healthy-primary')
    result = examine(scenario, '--from=2914ms', '--to=2916ms')['what-if']
    row, = rows(result)
    leads = [mark for mark in row if mark['fault'] == 'isolate']
    same([(mark['fault'], mark['node'], mark['outcome'], mark['title']) for mark in leads],
         [('isolate', node, 'wrong', 'Two leaders') for node in 'ABC'])
    for mark in leads:
        check_lead(scenario, mark, False)
    # The last read reaches the old primary only if B has taken over by then.
    result = examine(scenario, '--from=4450ms', '--to=4550ms')['what-if']
    same([{mark['finding'] for mark in row if mark['node'] == 'B'} for row in rows(result)],
         [{'two-leaders', 'two-primaries'}])
    # A run that already has two primaries gets no mark for them.
    split = with_action(scenario, at='2s', do='isolate', node='A')
    result = examine(split, '--from=2914ms', '--to=2916ms')['what-if']
    same([result['harmful'], 'Two leaders' in [mark['title'] for mark in result['marks']]],
         [True, False])


def the_detection_of_an_isolated_member_is_no_harm() -> None:
    scenario = {**case('healthy-swim'), 'until': '25s'}
    same([mark for mark in examine(scenario, '--from=5s', '--to=5001ms')['what-if']['marks']
          if mark['fault'] != 'rejoin'], [])
    for fault in ({'do': 'isolate', 'node': 'B'},
                  {'do': 'partition', 'groups': [['B'], ['A', 'C', 'D', 'E']]}):
        report = run(with_action(scenario, at='5s', **fault), '--events=all')
        first = next(event for event in report['events'] if event['text'] == 'declares B failed')
        finding = report['findings'][0]
        same([report['answer']['grade'], finding['kind'], finding['nodes'], finding['duration']],
             ['good', 'failure-detected', ['B', first['at']], first['time'] - 5000 * MS])
    crashed = with_action(with_action(scenario, at='5s', do='isolate', node='B'),
                          at='24s', do='crash', node='B')
    contains([finding['title'] for finding in run(crashed)['findings']],
             'Already considered failed')
    late = run(with_action(scenario, at='24s', do='isolate', node='B'))
    same([late['findings'][0][key] for key in ('kind', 'nodes')], ['failure-undetected', ['B']])
    # These members return, or are not alone.
    for fault in ({'do': 'isolate', 'node': 'B', 'lasts': '15s'},
                  {'do': 'partition', 'groups': [['A', 'B'], ['C', 'D', 'E']]}):
        report = run(with_action(scenario, at='5s', **fault))
        same(report['findings'][0]['kind'], 'wrongly-declared-failed')


def an_isolation_that_ends_splits_a_group_unless_it_reconnects() -> None:
    for nodes, options in (2, {}), (5, {'period': '2s'}), (3, {'suspicion-periods': 12}):
        scenario = {**case('split-group'), 'nodes': nodes, 'options': options, 'script': []}
        limits = '--from=5s', '--to=5001ms'
        row, = rows(examine(scenario, *limits)['what-if'])
        same([(mark['fault'], mark['outcome']) for mark in row], nodes * [('rejoin', 'stuck')])
        recovery = with_fault(scenario, row[0]['action'], row[0]['until'])['answer']['recovery']
        same([recovery['state'], recovery['faults']], ['stuck', []])
        scenario['options'] = {**options, 'reconnect-periods': 5}
        same(examine(scenario, *limits)['what-if']['marks'], [])


def a_server_that_rejoins_deposes_the_leader_without_pre_vote() -> None:
    limits = '--from=300ms', '--to=310ms'
    scenario = starter('raft')
    result = examine(scenario, *limits)['what-if']
    same([result['marks'], result['disruptive']], [[], ['B', 'C']])
    text = prose('run', save(scenario), '--what-if', *limits)
    at, lasts = re.search(r'If B were isolated at (\S+) ms for (\S+) ms, it would depose the '
                          r'leader when it rejoined\. That can also happen with C\.',
                          text).groups()
    faulty = with_action(scenario, at=f'{at}ms', do='isolate', node='B', lasts=f'{lasts}ms')
    wins = [event['time'] for event in run({**faulty, 'until': '5s'}, '--events=all')['events']
            if event['text'].startswith('becomes leader')]
    same([time > (float(at) + float(lasts)) * MS for time in wins], [False, True])
    guarded = starter('raft', pre_vote=True, check_quorum=True)
    same(examine(guarded, *limits)['what-if']['disruptive'], [])


def rows_that_differ_only_by_node_are_joined() -> None:
    scenario, limits = {**case('direct-mail'), 'nodes': 9}, ('--from=1s', '--to=1.1s')
    result = examine(scenario, *limits)['what-if']
    same([[(mark['fault'], mark['node']) for mark in row] for row in rows(result)],
         [[('restart', f'n{i}') for i in range(2, 10)],
          [('lose-disk', f'n{i}') for i in range(1, 10)]])
    short, long = (prose('run', save(scenario), '--what-if', *limits, *more)
                   for more in ([], ['--verbose']))
    same([short.count(' If n'), long.count(' If n')], [2, 17])
    contains(short, 'the same harm at n3, n4, n5 and 4 more.', 'at n2, n3, n4 and 5 more.')
    # A saga waits for each of its services, and at least until the first has done its step.
    saga = {**starter('saga'), 'nodes': ['agency', 'flight', 'hotel', 'car'],
            'script': [{'at': '20ms', 'do': 'begin', 'node': 'agency'}]}
    text = prose('run', save(saga), '--what-if')
    same([text.count('wait for it forever'), 'If flight, hotel or car crashed' in text], [1, True])


def a_title_begins_with_the_name_of_its_invariant() -> None:
    same({mark['title'] for mark in examine(starter('lease-lock'))['what-if']['marks']
          if mark.get('finding') == 'invariant'}, {'“increasing tokens” is violated'})


def plain_runs_confirm_maps_after_a_repaired_fault() -> None:
    scenarios = [starter('two-phase-commit'), OVERWRITE,
                 starter('primary-backup', fail_over='timeout', fail_over_loss='accepted')]
    tally: Counter[str] = Counter()
    for seed in generator.seeds(3, 30):
        scenario = after_repaired_fault({**scenarios[seed % len(scenarios)], 'seed': seed})
        for fault in scenario['script'][:len(scenario['nodes'])]:
            fault['lasts'] = f'{random.Random(seed).randint(1, 15)}ms'
        try:
            check_scenario(scenario, tally)
        except AssertionError as error:
            raise AssertionError(f'QUORATE_SEEDS={seed} fails: {scenario}') from error
    conclude(tally)
    same(tally['complete'], tally['scenarios'])
    assert tally['further rows'] and tally['further faults outside marks'], tally


sys.exit(run_claims('/app/what-if', [
    a_restarted_coordinator_still_blocks_the_commit, a_wrong_clock_loses_a_deletion,
    a_lost_disk_makes_a_reused_replica_id_miscount, only_what_a_protocol_uses_is_tried,
    an_export_says_which_rows_go_beyond, the_bar_of_a_further_fault_is_not_hatched,
    two_primaries_are_marked_whichever_a_client_asks,
    a_node_that_the_script_keeps_down_does_not_restart,
    the_detection_of_an_isolated_member_is_no_harm,
    an_isolation_that_ends_splits_a_group_unless_it_reconnects,
    a_server_that_rejoins_deposes_the_leader_without_pre_vote,
    rows_that_differ_only_by_node_are_joined, a_title_begins_with_the_name_of_its_invariant,
    plain_runs_confirm_maps_after_a_repaired_fault]))
