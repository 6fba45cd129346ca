#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What If marks the periods in which the textbooks say that one more fault does harm."""

import itertools
import sys
from collections.abc import Callable

from command import contains, run_claims
from tap import full_only, same
from what_if import (Json, after_repaired_fault, basic, case, events, examine, load, prose, rows,
                     run, save, starter, stretches)

Beginning = Callable[[Json], Json]


def arrivals(scenario: Json, message: str) -> list[int]:
    return [event['time'] for event in events(scenario, 'deliver', message)]


def two_phase_commit_blocks_in_its_uncertainty_period(begin: Beginning) -> None:
    scenario = begin(starter('two-phase-commit'))
    prepared, decided = arrivals(scenario, 'prepare'), arrivals(scenario, 'commit')
    result = examine(scenario)['what-if']
    same(stretches(result), [('crash', 'C', min(prepared), max(decided), 'in-doubt')])
    same(result['needed'], ['C', 'P1', 'P2'])
    # Participants that ask each other block only while all of them are in doubt.
    result = examine(begin(starter('two-phase-commit', cooperative_termination=True)))['what-if']
    same(stretches(result), [('crash', 'C', max(prepared), min(decided), 'in-doubt')])


def a_run_that_would_pass_is_not_called_stuck(begin: Beginning) -> None:
    """The run's own crash of C hides what every crash of C does, so a late one gets a row."""
    scenario = begin({
        'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2'], 'until': '6s',
        'clients': [{'id': 'ann', 'at': 'C'}],
        'script': [{'at': '20ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1},
                   {'at': '1s', 'do': 'crash', 'node': 'C'},
                   {'at': '2s', 'do': 'restart', 'node': 'C'}]})
    mark = rows(examine(scenario)['what-if'])[-1][0]
    contains(prose('run', save(scenario), '--what-if'),
             'the system would not recover after the run: No write would succeed')
    scenario['script'].append(mark['action'])
    same(run(scenario)['exit-status'], 0)
    contains(prose('run', save(scenario)), f'Recovery {mark["title"]} while C is down')


def an_asynchronous_primary_loses_its_unreplicated_write(begin: Beginning) -> None:
    scenario = begin(starter('primary-backup', fail_over='timeout', fail_over_loss='accepted'))
    report = examine(scenario)
    acknowledged = next(event['time'] for event in report['events'] if event['kind'] == 'return')
    replicated = events(scenario, 'deliver', 'replicate')[0]
    same(stretches(report['what-if'])[0],
         ('crash', 'A', acknowledged, replicated['time'], 'lost-write'))
    same([(mark['fault'], mark['event'], mark['title']) for mark in report['what-if']['marks']
          if 'event' in mark],
         [(fault, replicated['cause'], 'Stale read') for fault in ('drop', 'delay')])


def a_crash_mark_hides_no_isolation(begin: Beginning) -> None:
    # The primary accepts a = 2 at 2.5 s. If it has been isolated by then, its successor lacks that.
    result = examine(begin(case('hidden-partition')), '--from=2.4s', '--to=2.6s')['what-if']
    row, split = rows(result)
    same([split[0]['fault'], split[0]['node'], split[0]['title']], ['isolate', 'A', 'Two leaders'])
    same([row[0]['fault'], row[0]['node'], row[0]['finding']], ['crash', 'A', 'lost-write'])
    same([mark['from'] for mark in row if mark['fault'] == 'isolate'], [2400 * 10**6])


def a_pause_harms_only_the_lock_without_fencing(begin: Beginning) -> None:
    same(rows(basic(examine(begin(case('fenced')))['what-if'])), [])
    result = basic(examine(begin(case('unfenced')))['what-if'])
    marks = [mark for row in rows(result) for mark in row]
    same({(mark['fault'], mark['node']) for mark in marks}, {('pause', 'w1')})
    assert any('no-lost-update' in mark['title'] for mark in marks), marks
    # Without the server or the storage, the workers just wait, which needs no mark.
    contains(prose('run', save(begin(case('fenced'))), '--what-if'), 'If lock crashed before',
             'If store crashed before', 'losing its messages in flight',
             'wait for it forever')


def a_stale_cache_loses_no_write(begin: Beginning) -> None:
    same({row[0]['title'] for row in rows(basic(examine(begin(case('cache')))['what-if']))},
         {'Stale read'})


def a_harmful_run_is_marked_only_for_other_harm(begin: Beginning) -> None:
    scenario = begin(starter('primary-backup', fail_over='timeout', fail_over_loss='accepted'))
    read = next(action for action in scenario['script'] if action['do'] == 'read')
    read['at'] = '81ms'
    result = examine(scenario)['what-if']
    same(result['harmful'], True)
    titles = {mark['title'] for mark in result['marks']}
    assert 'Lost write' in titles and 'Stale read' not in titles, titles
    contains(prose('run', save(scenario), '--what-if', status=3),
             'only other kinds of harm are marked')


def only_quorums_that_need_not_overlap_go_wrong(begin: Beginning) -> None:
    for reads, writes in itertools.product((1, 2, 3), repeat=2):
        scenario = begin(starter('quorum-store', read_quorum=reads, write_quorum=writes))
        del scenario['network']['links']
        marks = basic(examine(scenario)['what-if'])['marks']
        same((reads, writes, any(mark['outcome'] == 'wrong' for mark in marks)),
             (reads, writes, reads + writes <= 3))
        # With W = 1, a crash can strand the only copy of a write, whatever R is.
        same(any(mark['fault'] != 'rejoin' for mark in marks), reads + writes <= 3 or writes == 1)
        # Only a read can repair a replica that has missed a write while it was isolated.
        assert reads > 1 or any(mark['fault'] == 'rejoin' for mark in marks), writes


def raft_has_no_marks_and_is_not_called_safe(begin: Beginning) -> None:
    text = prose('run', save(begin(starter('raft'))), '--what-if', '--verbose')
    contains(text, 'No single crash or lost message would', 'showed any other harm',
             f' {run(begin(starter("raft")))["counts"]["send"]} lost messages',
             'Other faults were not tried')
    assert 'safe' not in text.partition('What if')[2] and '--what-if' not in text, text
    # An isolation would depose the leader.
    assert 'showed any harm' not in text, text


def correct_paxos_has_no_marks(begin: Beginning) -> None:
    for name in 'paxos', 'multi-paxos':
        same((name, rows(basic(examine(begin(starter(name)))['what-if']))), (name, []))


def a_long_run_gets_a_partial_map_that_says_so(begin: Beginning) -> None:
    text = prose('run', save(begin(case('local-reads'))), '--what-if')
    contains(text, '1. If n1 were isolated from', 'Stale read', 'intervals tried',
             'faults; select a range to try more')
    # A wrong clock harms the store, but nothing harms Raft.
    store = case('healthy-delete')
    store['options'] = {**store.get('options', {}), 'anti-entropy-interval': '100ms'}
    for scenario, absence in [(store, 'No crash or network fault that'),
                              (load('scenarios/raft-election'), 'None of the faults')]:
        text = prose('run', save(begin({**scenario, 'expect': []})), '--what-if')
        contains(text, absence, 'tried showed any harm', 'select a range to try more')
        assert 'No single' not in text, text


def reduced_preset(name: str) -> Json:
    preset = load(f'scenarios/presets/{name}')
    for client in preset['clients']:
        del client['workload']
    script = [{'at': '100ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},
              {'at': '200ms', 'do': 'read', 'client': 'bob', 'key': 'x'}]
    return {**preset, 'until': '300ms', 'story': [], 'expect': [],
            'script': [action for action in preset['script'] if action['do'] == 'fire'] + script}


def redis_loses_a_write_and_etcd_does_not(begin: Beginning) -> None:
    marks = examine(begin(reduced_preset('redis')))['what-if']['marks']
    same([mark['node'] for mark in marks
          if mark.get('finding') == 'lost-write' and mark['fault'] == 'crash'], ['A'])
    result = examine(begin(reduced_preset('etcd')))['what-if']
    same([result['marks'], result['needed'], result['undecided']], [[], [], 0])


CLAIMS = [
    two_phase_commit_blocks_in_its_uncertainty_period,
    a_run_that_would_pass_is_not_called_stuck,
    an_asynchronous_primary_loses_its_unreplicated_write,
    a_crash_mark_hides_no_isolation, a_pause_harms_only_the_lock_without_fencing,
    a_stale_cache_loses_no_write, a_harmful_run_is_marked_only_for_other_harm,
    only_quorums_that_need_not_overlap_go_wrong,
    *full_only(correct_paxos_has_no_marks, a_long_run_gets_a_partial_map_that_says_so),
    raft_has_no_marks_and_is_not_called_safe,
    redis_loses_a_write_and_etcd_does_not]
BEGINNINGS = {'as-it-is': lambda scenario: scenario, 'after-a-fault': after_repaired_fault}


def textbook(name: str, beginning: str) -> None:
    claim, = (claim for claim in CLAIMS if claim.__name__ == name)
    claim(BEGINNINGS[beginning])


sys.exit(run_claims('/app/what-if', [
    (textbook, claim.__name__, beginning) for claim in CLAIMS for beginning in BEGINNINGS]))
