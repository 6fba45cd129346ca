#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A run is judged by its data, by what its clients got, and by whether it recovers."""

import json
import random
import re
import sys
from pathlib import Path

import generator
import tap
from command import DATA, cli, contains
from tap import same

CASES = Path(__file__).resolve().parents[1] / 'grades'
STARTERS = DATA / 'starters'
DIVERGENT = ('no-convergence', 'not-yet-converged')
MS = 10**6

# The grade of the run, and the kind of its harm.
KNOWN = {
    'election-storm': ('impaired', 'no-leader'),
    'flapping': ('impaired', 'was-without-service'),
    'follower-isolated': ('good', None),
    'growing-lag': ('good', None),
    'harmless-drop': ('impaired', 'no-convergence'),
    'late-crash': ('impaired', 'in-doubt'),
    'lost-decrement': ('wrong', 'lost-update'),
    'lost-increments': ('wrong', 'lost-update'),
    'majority-down': ('impaired', 'no-leader'),
    'never-commits': ('impaired', 'no-service'),
    'participant-down': ('impaired', 'no-service'),
    'quorum-masks': ('good', None),
    'read-index-fix': ('impaired', None),
    'standby-down': ('impaired', 'no-service'),
    'still-spreading': ('good', None),
    'ttl-cache': ('good', None),
}


def load(name, folder=CASES):
    return json.loads((folder / f'{name}.quorate.json').read_bytes())


def run(scenario, command='run'):
    return cli(command, '-', '-fjson', status=(0, 3, 4),
               input=json.dumps({'quorate': 1, **scenario}).encode()).json


def harms(report):
    return [each['kind'] for each in report['findings'] if each['standing'] == 'harm']


def has_its_grade(name):
    grade, harm = KNOWN[name]
    report = run(load(name))
    same((report['answer']['result'], report['answer']['grade'], harms(report)[:1]),
         ('anomaly-found', grade, [harm]) if harm else ('passed', grade, []))


def a_starter_is_green_until_all_nodes_crash(name):
    scenario = load(name, STARTERS)
    same(run(scenario)['answer']['grade'], 'good')
    for at in ('1ms', scenario['until']) if scenario.get('clients') else ():
        crash = {'at': at, 'do': 'crash', 'node': '@all'}
        report = run({**scenario, 'script': [*scenario['script'], crash]})
        assert report['answer']['grade'] != 'good', report['answer']
        assert not report['answer']['text'].startswith('Passed'), report['answer']
        same(report['answer']['recovery']['state'], 'stuck')


def a_retry_at_the_end_is_no_harm():
    for seed in generator.seeds(3, 12):
        for until in '1900ms', '2s', '2100ms':
            same(harms(run({**load('failover'), 'seed': seed, 'until': until})), [])


def a_difference_dates_from_its_start():
    report = run(load('wrong-since'), 'monitor')
    [finding] = [each for each in report['findings'] if each['kind'] in DIVERGENT]
    same(finding['time'], report['divergences'][-1]['from'])
    same(round(finding['time'] / MS), 1551)


def a_cache_settles_when_its_entry_expires():
    for life, filled in (60, 160), (3600, 2):
        scenario = load('ttl-cache')
        scenario['options']['time-to-live'] = f'{life}s'
        recovery = run({**scenario, 'expect': []})['answer']['recovery']
        same((recovery['state'], recovery['settled'] // (1000 * MS)), ('settled', filled + life))


def a_doubt_is_harm_only_for_the_nodes_that_stay_blocked():
    for fault, blocked in ('crash', []), ('isolate', [['P1']]):
        for until in '47ms', '30s':
            report = run({'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2'],
                          'network': {'latency': '10ms'}, 'until': until,
                          'script': [{'at': '20ms', 'do': 'begin', 'node': 'C'},
                                     {'at': '45ms', 'do': fault, 'node': 'P1', 'lasts': '20s'}]})
            same([each['nodes'] for each in report['findings'] if each['standing'] == 'harm'],
                 blocked)


def wrong_data_precedes_a_stuck_system():
    report = run({'protocol': 'primary-backup', 'nodes': ['A', 'B'], 'until': '2s',
                  'options': {'replication': 'asynchronous', 'reads': 'local',
                              'fail-over': 'manual'},
                  'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}],
                  'script': [{'at': '10ms', 'do': 'isolate', 'node': 'B'},
                             {'at': '100ms', 'do': 'write', 'client': 'a', 'value': 1},
                             {'at': '1s', 'do': 'read', 'client': 'b'}]})
    same((report['findings'][0]['kind'], harms(report)), ('model', ['no-convergence']))


def only_a_conflict_discards_a_write():
    scenario = load('last-writer-wins', STARTERS)
    contains(run(scenario)['answer']['text'], "alice's write x = “1” was discarded")
    scenario['script'][1]['at'] = '190ms'
    assert 'discarded' not in json.dumps(run({**scenario, 'until': '1s'})['findings'])


def a_write_that_has_seen_another_is_not_concurrent():
    """The writer merges siblings at its own node, or follows its read of another node."""
    def discards(starter, *script):
        scenario = load(starter, STARTERS)
        report = run({**scenario, 'until': '1s', 'script': [
            {'at': f'{ms}ms', 'do': 'write' if value else 'read', 'client': client, 'node': node,
             **({'value': value} if value else {})} for ms, client, node, value in script]})
        return 'discarded' in json.dumps(report['findings'])

    for first, second in (('alice', 'A'), ('bob', 'B')), (('bob', 'B'), ('alice', 'A')):
        assert not discards('multi-value-register', (20, *first, 1), (25, *second, 2),
                            (200, *first, None), (220, *first, 3))
    assert discards('last-writer-wins', (5, 'alice', 'A', 1), (35, 'bob', 'B', 2))
    assert not discards('last-writer-wins', (5, 'alice', 'A', 1), (20, 'bob', 'A', None),
                        (35, 'bob', 'B', 2))


def an_update_is_lost_exactly_if_the_sum_is_wrong():
    for seed in generator.seeds(5, 40):
        chance = random.Random(seed)
        is_serial = chance.random() < .4
        script = [{'at': f'{(1000 * nth if is_serial else chance.randrange(1500)) + 1}ms',
                   'do': 'increment', 'client': chance.choice('ab'), 'key': 'x',
                   'by': chance.choice([1, -1]) if is_serial else 1} for nth in range(5)]
        report = run({'protocol': 'causal-store',
                      'nodes': ['A', 'B'], 'network': {'latency': '60ms'}, 'until': '9s',
                      'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}],
                      'script': script})
        [final] = [each for each in report['findings'] if each['kind'] == 'converged']
        same((seed, 'lost-update' in harms(report)),
             (seed, int(final['values'][0]['value']) != sum(each['by'] for each in script)))


def a_refusal_is_served_but_a_timeout_is_not(protocol):
    """These transactions and sagas have no client."""
    is_saga = protocol == 'saga'
    begin = {'at': '100ms', 'do': 'begin', 'node': 'A'}
    refusal = [{**begin, 'refused-by': 'B'}] if is_saga \
        else [{'at': '10ms', 'do': 'refuse', 'node': 'B'}, begin]
    crash = [{'at': '10ms', 'do': 'crash', 'node': 'B', 'lasts': '20s'}, begin]
    for script, n_served in (refusal, 1), (crash, 0):
        answer = run({'protocol': protocol, 'nodes': ['A', 'B', 'C'], 'until': '2s',
                      'options': {'sagas': 0} if is_saga else {},
                      'script': script})['answer']
        same((answer['availability']['operations'], answer['availability']['served']),
             (1, n_served))


def differing_replicas_are_good_only_beside_right_data():
    for name, grade in ('short-log-leader', 'impaired'), ('quorum-masks', 'good'):
        recovery = run(load(name))['answer']['recovery']
        assert any(work['harmless'] for work in recovery['work']), recovery
        same((recovery['state'], recovery['grade']), ('settled', grade))


def the_grade_follows_from_the_facts():
    def holds(case):
        report = run(case.scenario)
        answer = report['answer']
        service = answer.get('availability', {'operations': 0, 'served': 0, 'pending': 0})
        recovery = answer.get('recovery', {})
        # Probes that fail impair the grade, but are no harm.
        if recovery.get('state') == 'stuck':
            assert harms(report) or not recovery['brief'].startswith('stuck'), answer
            assert answer['grade'] != 'good', answer
        if harms(report):
            assert answer['result'] != 'passed', answer
        if answer['result'] != 'passed' \
                or service['served'] + service['pending'] < service['operations']:
            assert answer['grade'] != 'good', answer

    generator.check(holds, 6, 42)


def check_successes(scenario):
    report = cli('run', '-', '-fjson', '--events=all', status=(0, 3, 4),
                 input=json.dumps({'quorate': 1, **scenario}).encode()).json
    text = report['answer'].get('availability', {}).get('text', '')
    n_failed = sum(event['kind'] == 'return' and event['text'].startswith('failed')
                   for event in report['events'])
    if match := re.match(r'(\d+) of (\d+) operations? succeeded', text):
        assert int(match[1]) + n_failed <= int(match[2]), text
    return text


def a_refused_operation_is_no_success():
    for protocol, options, refused in (
            ('replicated-register', {'type': 'pn-counter'}, {'do': 'add', 'value': -4}),
            ('primary-backup', {}, {'do': 'compare-and-set', 'value': 2, 'expected': 1})):
        contains(check_successes({
            'protocol': protocol, 'options': options, 'nodes': ['A', 'B'], 'until': '1s',
            'clients': [{'id': 'a', 'at': 'A'}],
            'script': [{'at': '100ms', 'client': 'a', **each} for each in (refused, {'do': 'read'})]
        }), '2 of 2 requests served, 1 with a refusal')
    generator.check(lambda case: check_successes(case.scenario), 6, 42)


def a_longer_run_keeps_its_stale_read():
    short, long = (run({**load('long-run'), 'until': until})['answer'] for until in ('5s', '120s'))
    same((short['grade'], long['grade'], long['result']), ('wrong', 'wrong', 'anomaly-found'))


def an_unfinished_check_is_not_green():
    """Many clients write the same few values at once, which leaves many orders to search."""
    def operation(i):
        return ({'do': 'read'}, {'do': 'compare-and-set', 'expected': (i + 1) % 5, 'value': i % 5},
                {'do': 'write', 'value': i % 5})[i % 3]

    scenario = {
        'protocol': 'raft', 'options': {'reads': 'local'}, 'nodes': 3, 'until': '3s',
        'clients': [{'id': f'c{i}', 'at': f'n{i % 2 + 1}'} for i in range(30)],
        'network': {'latency': '60ms', 'client-latency': {'uniform': ['1ms', '100ms']}},
        'script': [{'at': '1s', 'every': '100ms', 'until': '2s', 'client': f'c{i}', **operation(i)}
                   for i in range(30)]}
    report = run(scenario)
    same([each['standing'] for each in report['findings'] if each['kind'] == 'model'],
         ['undecided'])
    same((report['answer']['grade'], report['answer']['result']), ('unknown', 'passed'))
    assert 'Passed' not in report['answer']['text'], report['answer']


def the_monitor_fails_for_an_unexpected_violation():
    path = CASES / 'resurrection.quorate.json'
    cli('monitor', path, '--no-fail-on-anomaly', status=3)
    cli('monitor', path, status=3)
    cli('monitor', CASES / 'long-run.quorate.json', '--fail-on-anomaly', '--set=until=2s',
        '--set=expect=[{"model": "linearizable"}]', status=3)
    for name in 'raft-figure-8', 'raft-stale-read':
        cli('monitor', name, '--fail-on-anomaly', status=0)


def slow_log_repair_is_progress():
    short, long = (run({**load('slow-catch-up'), 'until': until})['answer']['recovery']
                   for until in ('65s', '5min'))
    same((short['state'], short['settled']), ('settled', long['settled']))


sys.exit(tap.run('/app/grades', [
    *((has_its_grade, name) for name in KNOWN),
    *((a_starter_is_green_until_all_nodes_crash, path.name.removesuffix('.quorate.json'))
      for path in sorted(STARTERS.glob('*.quorate.json'))),
    a_retry_at_the_end_is_no_harm,
    a_difference_dates_from_its_start,
    a_cache_settles_when_its_entry_expires,
    a_doubt_is_harm_only_for_the_nodes_that_stay_blocked,
    wrong_data_precedes_a_stuck_system,
    only_a_conflict_discards_a_write,
    a_write_that_has_seen_another_is_not_concurrent,
    an_update_is_lost_exactly_if_the_sum_is_wrong,
    *((a_refusal_is_served_but_a_timeout_is_not, protocol)
      for protocol in ('two-phase-commit', 'three-phase-commit', 'paxos-commit', 'saga')),
    differing_replicas_are_good_only_beside_right_data,
    the_grade_follows_from_the_facts,
    a_refused_operation_is_no_success,
    a_longer_run_keeps_its_stale_read,
    an_unfinished_check_is_not_green,
    the_monitor_fails_for_an_unexpected_violation,
    slow_log_repair_is_progress,
]))
