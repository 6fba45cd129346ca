#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A cause reproduces its finding, and needs each of its members."""

import copy
import itertools
import json
import math
import re
import sys
from pathlib import Path

import answer_cases
import generator
import transcript
from command import DATA, cli, contains, run_claims
from tap import same

APP = Path(__file__).resolve().parents[1]
FAULTS = ('crash', 'pause', 'partition', 'isolate', 'cut', 'drop', 'delay', 'hold', 'duplicate',
          'skew', 'lose-disk', 'set-link', 'loss')
DISTURBANCES = ('disrupted-leader', 'wrongly-suspected')
ABOUT_NODES = ('in-doubt', 'was-in-doubt', 'starved', 'failure-undetected')

# The facts of each member, and a part of the mechanism.
KNOWN = {
    'fallback': (['partition, A, B | C, 1 s'], 'bob fell back to its own cache'),
    'flapping': (['partition, A | B | C, 1 s, first of 5'], 'no majority'),
    'harmless-drop': (['E, isolat, 170 ms'], None),
    'late-crash': (['P2, isolat, 75 ms'], 'P2 voted YES on T1'),
    'majority-down': (['A, crash, 400 ms', 'B, crash, 400 ms'],
                      'Only 1 of 3 servers is running, which is not a majority'),
    'minority-leader': (['partition, A, D | B, C, E, 900 ms'], 'A had no majority'),
    'never-commits': (['latency, 60 ms'], 'C timed out with 0 of 3 votes'),
    'overlapping-quorums': (['link, A to C, 110 ms', 'Write, A, to B, 25 ms, delay, 178 ms'], None),
    'participant-down': (['N3, crash, 1 s'], 'C timed out with 2 of 3 votes'),
    'quorum-one': (['link, A to C, 110 ms'], 'R + W ≤ N (1 + 1 ≤ 3)'),
    'removed-server': ([], 'C is not in the configuration of the leader A'),
    'skew': (['Phone, clock, 200 ms, ahead'], 'timestamp, 153 ms, was too old'),
    'slow-clock': (['B, clock, 30 s, behind'], 'whose timestamp is 105 ms'),
    'standby-down': (['B, crash, 1 s'], 'needs at least 2'),
    'tombstone': (['E, isolat, 1 s'], 'tombstone for x expired'),
    'two-primaries': (['partition, A | B, 150 ms', 'promoted B, 200 ms'], 'deleted 1 entry'),
}


def load(name):
    path, = (path for folder in (APP / 'causes', APP / 'grades', DATA / 'starters')
             for path in folder.glob(f'{name}.quorate.json'))
    return json.loads(path.read_bytes())


def run(scenario, *words):
    Path('edited.json').write_text(json.dumps(scenario), encoding='utf-8')
    return cli('run', 'edited.json', '-fjson', *words, status=(0, 3, 4)).json


def paths(members):
    return {member[key] for member in members for key in ('path', 'repair') if key in member}


def without(scenario, removed):
    scenario = copy.deepcopy(scenario)
    steps = [[int(step) if step.isdigit() else step for step in path.split('.')]
             for path in removed]
    for *way, last in sorted(steps, reverse=True):
        parent = scenario
        for step in way:
            parent = parent[step]
        if way == ['script']:
            parent[last]['off'] = True
        else:
            del parent[last]
    return scenario


def failures(report):
    """Counts the operations and the probes that failed."""
    service, recovery = report['answer']['availability'], report['answer']['recovery']
    if recovery['state'] not in ('settled', 'stuck'):
        return service['operations'] - service['served'] - service['pending'], 0
    probes = recovery['probes']
    return (service['operations'] - answer_cases.count_served_in_time(report['answer']),
            sum(probes[kind] - probes[f'{kind}-served'] for kind in ('reads', 'writes')))


def is_other_work(main, other):
    """A later snapshot or another client makes another finding of the same kind."""
    if main['kind'] == other['kind'] == 'unfinished-snapshot':
        return other.get('time', math.inf) > main.get('time', math.inf)
    return main['kind'] == 'no-service' and len({*main['nodes'][:1], *other['nodes'][:1]}) > 1


def recurs(original, report):
    main = original['findings'][0]
    if main['standing'] not in ('harm', 'violated'):
        kinds = [each['kind'] for each in original['findings'] if each['kind'] in DISTURBANCES]
        if kinds and not failures(original)[0]:
            return any(each['kind'] == kinds[0] for each in report['findings'])
        which = 0 if failures(original)[0] else 1
        return failures(report)[which] >= failures(original)[which]
    nodes = set(main['nodes'][:1] if main['kind'] in ABOUT_NODES else [])
    return any(nodes <= set(other['nodes']) and not is_other_work(main, other)
               and all(other.get(key) == main.get(key)
                       for key in ('kind', 'standing', 'subject', 'key', 'expectation'))
               for other in report['findings'])


def verify(scenario, *words):
    """Checks the cause by editing the file, and returns it or None."""
    report = run(scenario, *words)
    cause = report['answer'].get('cause')
    if cause is None:
        return None
    members = cause['members']
    every = paths(members) | set(cause['excluded'])
    assert '{?' not in cause['text'], cause['text']
    assert every >= {f'script.{i}' for i, action in enumerate(scenario.get('script', []))
                     if action['do'] in FAULTS and not action.get('off')}
    assert every >= {f'chaos.{i}' for i in range(len(scenario.get('chaos', [])))}
    assert every >= {f'network.{key}' for key in ('loss', 'duplicate')
                     if scenario.get('network', {}).get(key)}
    if match := re.search(r'Without this cause, (\d+) of (\d+)', cause['text']):
        other = run(without(scenario, paths(members)))['answer']
        same((int(match[1]), int(match[2])),
             (answer_cases.count_served_in_time(other), other['availability']['operations']))
    main = report['findings'][0] if report['findings'] else {}
    if main.get('standing') == 'violated' and 'decision' in cause and 'event' in main:
        assert cause['decision'] <= main['event'], cause['text']
    same('fewer faults may suffice' in cause['text'], not cause['minimal'])
    if report['answer']['recovery']['state'] == 'unknown':
        return None
    if cause['excluded']:
        assert recurs(report, run(without(scenario, every - paths(members)))), cause
    for member in members if cause['minimal'] else []:
        others = paths(other for other in members if other is not member)
        assert not recurs(report, run(without(scenario, every - others))), member
    return cause


def known_cause_is_named(name):
    facts, mechanism = KNOWN[name]
    cause = verify(load(name))
    texts = [member['text'] for member in cause['members']]
    if facts or texts:
        transcript.check_list(name, 'members', texts, *facts)
    same([cause['minimal'], cause['confirmed'], 'mechanism' in cause],
         [True, True, bool(mechanism)])
    assert not any(member['chance'] for member in cause['members'])
    if mechanism:
        contains(cause['mechanism'], mechanism)
        contains(cause['text'], mechanism, *texts)


def generated_causes_are_minimal():
    causes = list(filter(None, generator.check(lambda case: verify(case.scenario), 42, 105)))
    n_open = sum(not cause['minimal'] for cause in causes)
    print(f'# {len(causes)} causes, of which {n_open} reached a limit')
    assert causes or len(generator.seeds()) < 42
    assert n_open <= 1 + len(causes) // 10


def the_cause_is_the_fault_in_force():
    """Either partition alone would leave a client without a quorum, or a read stale."""
    scenario = answer_cases.load('two-partitions')
    scenario['script'].append({'at': '200ms', 'do': 'write', 'client': 'w', 'value': 30})
    transcript.check('two-partitions', 'first sentence of the cause',
                     verify(scenario)['text'].partition('. ')[0], 'partition, B | C, 100 ms')
    scenario = without(load('quorum-one'), ['network.links'])
    scenario.update(until='4s', expect=[], script=[
        action for at, lag in ((100, 100), (2000, 500)) for action in (
            {'at': f'{at}ms', 'do': 'cut', 'from': 'A', 'to': 'C', 'lasts': '900ms'},
            {'at': f'{at + 10}ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': at},
            {'at': f'{at + lag}ms', 'do': 'read', 'client': 'bob', 'key': 'x'})])
    scenario['script'].append({**scenario['script'][1], 'at': '1500ms', 'value': 1500})
    contains(run(scenario)['answer']['text'], 'had written 2000')
    same(paths(verify(scenario)['members']), {'script.3'})


def two_primaries_have_a_cause():
    cause = verify(answer_cases.load('two-primaries'))
    transcript.check('isolated-primary', 'cause', cause['text'], 'A, isolat, 150 ms')


def only_the_settings_of_the_mechanism_are_named():
    for name, named, unrelated in (
        ('raft-stale-read', 'the setting “reads” (local)', 'timeout'),
        ('practice-degrade-cache', 'the setting “fallback”', 'not set'),
        ('two-phase-commit-coordinator-crash', 'C crashed', 'setting'),
        ('gossip-direct-mail', 'Nothing repairs an update', 'setting'),
        ('course/quorums', '“read quorum” (2), “write quorum” (3)', 'level'),
        (answer_cases.path_of('one-region'), 'R + W ≤ N (1 + 2 ≤ 3)', 'region'),
        (answer_cases.path_of('uncommitted-read'), 'the setting “visibility” (immediate)', 'reads'),
    ):
        text = cli('run', name, '-fjson').json['answer']['cause']['text']
        contains(text, named)
        assert unrelated not in text, text


def a_declared_set_stays_whole():
    """R = 2 alone would make this read fresh, but does not guarantee that."""
    scenario = load('quorum-one')
    same(run(scenario, '--set', 'options.read-quorum=2')['answer']['grade'], 'good')
    answer = run(scenario)['answer']
    same(answer['remedies'][0]['settings'], ['options.read-quorum=2', 'options.write-quorum=2'])
    contains(answer['cause']['text'], '“read quorum” (1), “write quorum” (1)')


def figure_text(path):
    cli('export', path, '-o', 'figure.svg')
    return ' '.join(re.sub('<[^>]*>', ' ', Path('figure.svg').read_text(encoding='utf-8')).split())


def figures_give_the_true_mechanism():
    for name, true, false in (('one-region', 'R + W ≤ N', 'region'),
                              ('uncommitted-read', 'before it is committed', 'still the primary')):
        text = figure_text(answer_cases.path_of(name)).replace(name, '')
        contains(text, true)
        assert false not in text, text


def a_client_that_changed_its_data_centre_is_named():
    contains(verify(answer_cases.load('moved-client'))['mechanism'],
             'a changed data centre, from that of A to that of C')
    slow = answer_cases.load('moved-client')
    slow['network'] = {'latency': '1ms', 'links': [{'from': 'A', 'to': 'C', 'extra': '300ms'}]}
    run(slow)
    contains(figure_text('edited.json'), 'slower', 'changed data centre')
    assert 'moved' not in verify(answer_cases.load('reply-first'))['text']


def a_remedy_promises_nothing_about_absent_writes():
    same(run(answer_cases.load('no-clients'))['answer']['remedies'][0]['effect'],
         'The invariant holds')


def a_lost_message_is_not_blamed_on_its_slow_link():
    for fault in ({'do': 'drop', 'message': {'kind': 'Write', 'to': 'C'}},
                  {'do': 'cut', 'from': 'A', 'to': 'C'}):
        scenario = load('quorum-store')
        scenario['options']['read-quorum'] = 1
        scenario['script'].insert(0, {'at': '10ms', **fault})
        same(paths(verify(scenario)['members']), {'script.0'})


def a_slow_setting_is_named():
    slow_disk = json.loads((APP / 'cases' / 'slow-disk.quorate.json').read_bytes())
    regions = {'east': {'west': '400ms'}, 'west': {}, 'north': {'east': '1ms', 'west': '400ms'}}
    for changes, expected, words in (
        ({'disk': slow_disk['disk']}, {'disk.sync'}, 'A forced disk write takes 250 ms'),
        ({'disk': {'sync': '1ms', 'writes': {'vote': '400ms'}}}, {'disk.writes.vote'}, '400 ms'),
        ({'network': {'latency': {'uniform': ['150ms', '250ms']}}}, {'network.latency'},
         '200 ms on average'),
        ({'network': {'latency': '20ms', 'extra': '200ms'}}, {'network.extra'}, 'adds 200 ms'),
        ({'network': {'messages': {'RequestVote': '400ms'}}}, {'network.messages.RequestVote'},
         '400 ms'),
        ({'network': {'bandwidth': '100B/s'}}, {'network.bandwidth'}, '100 bytes per second'),
        ({'network': {'topology': {'regions': regions}}, 'nodes': ['A', 'B']},
         {'network.topology.regions.east.west'}, 'from east to west is 400 ms'),
        ({'network': {'client-latency': '3s'},
          'clients': [{**slow_disk['clients'][0], 'tries': 1}]},
         {'network.client-latency'}, 'takes 3 s'),
        ({'capacity': {'request': '3s'}}, {'capacity'}, 'takes 3 s'),
        ({'disk': {'sync': '90ms'}, 'network': {'latency': '90ms'}},
         {'disk.sync', 'network.latency'}, 'takes 90 ms'),
    ):
        scenario = {**without(slow_disk, ['disk']), **changes}
        cause = verify(scenario) or run(scenario)['answer']['cause']
        same(paths(cause['members']), expected)
        contains(cause['text'], words)


def a_slow_setting_does_not_displace_a_fault():
    answer = cli('run', 'practice-degrade-storm', '-fjson').json['answer']
    texts = [member['text'] for member in answer['cause']['members']]
    transcript.check_list('practice-degrade-storm', 'members', texts, 'A, pause, 1 s')
    contains(answer['cause']['text'], 'one request at a time, which takes 5 ms')
    # A stale read needs some latency, however short.
    answer = cli('run', 'course/stale-read', '-fjson').json['answer']
    assert 'latency' not in answer['cause']['text'], answer['cause']


def a_faster_link_is_no_fault():
    """The read overtakes the replication only because alice is near B."""
    for latency, one_way, expected in (('1ms', False, set()), ('1ms', True, set()),
                                       ({'uniform': ['1ms', '9ms']}, False, set()),
                                       ('900ms', False, {'network.links.1'})):
        is_slow = bool(expected)
        links = [{'from': 'alice', 'to': 'B', 'latency': '1ms' if is_slow else latency,
                  'one-way': one_way},
                 *([{'from': 'A', 'to': 'B', 'latency': latency}] if is_slow else [])]
        scenario = {
            'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B'], 'until': '4s',
            'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},
            'network': {'latency': '300ms', 'links': links},
            'clients': [{'id': 'alice', 'write-to': 'A', 'read-from': 'B', 'timeout': '2s'}],
            'script': [{'at': '50ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},
                       {'at': '600ms' if is_slow else '60ms', 'do': 'read', 'client': 'alice',
                        'key': 'x'}],
            'expect': [{'model': 'read-your-writes'}]}
        same(paths(verify(scenario)['members']), expected)


def the_latest_leader_is_not_blamed_for_an_uncommitted_write():
    """The isolated primary A shows alice a write that its successor C never gets."""
    answer = cli('run', 'presets/redis', '--set', 'WAIT=1 0', '-fjson').json['answer']
    contains(answer['text'], 'after alice had already read')
    transcript.check('redis', 'cause', answer['cause']['text'],
                     'isolat, 2 s, A returned, x = alice.10, commit')


def a_late_prepare_is_a_timeout():
    scenario = load('two-phase-commit')
    scenario['until'] = '5s'
    scenario['script'].append({'at': '0s', 'do': 'delay', 'by': '3s',
                               'message': {'kind': 'PREPARE', 'to': 'P2'}})
    contains(verify(scenario)['text'], 'was delayed by 3 s', 'C timed out')


def a_quorum_store_names_its_tombstone():
    scenario = load('tombstone')
    scenario.update(protocol='quorum-store', options={
        'replicas': 5, 'read-quorum': 5, 'write-quorum': 3, 'tombstone-life': '1s'})
    contains(verify(scenario)['mechanism'], 'tombstone for x expired after 1 s')


def a_bug_is_blamed_only_if_it_is_needed():
    contains(verify({**load('majority-down'), 'fault': 'forget-vote'})['excluded'], 'fault')
    cause = cli('run', 'incident-snapshot-again', '-fjson').json['answer']['cause']
    same(paths(cause['members']), {'fault'})


def a_fault_goes_with_its_repair():
    """Without its repair, the first action of each pair would cause the same finding."""
    link = {'do': 'set-link', 'from': 'A', 'to': 'C'}
    scenario = without(load('quorum-one'), ['network.links'])
    scenario['script'] += [{'at': f'{at}ms', **link, 'extra': f'{extra}ms'}
                           for at, extra in ((100, 200), (200, 0), (900, 200), (1500, 0))]
    same(paths(verify(scenario)['members']), {'script.5', 'script.6'})
    scenario = without(load('slow-clock'), ['nodes.1.clock'])
    scenario['script'] += [{'at': f'{at}ms', 'do': 'skew', 'node': 'B', 'by': f'{by}s'}
                           for at, by in ((300, -9), (400, 9), (900, -5), (3000, 5))]
    same(paths(verify(scenario)['members']), {'script.7', 'script.8'})


def a_hold_goes_with_the_release_of_its_message():
    message = {'kind': 'REPLICATE', 'from': 'A', 'to': 'B',
               'origin': {'at': '70ms', 'node': 'alice', 'action': 1}}
    scenario = load('primary-backup')
    scenario['script'] += [{'at': '75ms', 'do': 'hold', 'message': message},
                           {'at': '170ms', 'do': 'deliver', 'message': message}]
    scenario['until'] = '300ms'
    same(paths(verify(scenario)['members']), {'script.2', 'script.3'})


def a_database_setting_is_blamed_with_its_value():
    cause = cli('run', 'etcd', '--set', '--consistency=s', '--find-cause', status=(0, 3)).out
    contains(cause, '“--consistency=s”')


def a_selector_stays_symbolic():
    """The pause moves the leadership, but any two leaders are a majority."""
    scenario = load('flapping')
    scenario.update(until='4s', clients=[], script=[
        {'at': '20ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
        {'at': '200ms', 'do': 'pause', 'node': 'A', 'lasts': '1s'},
        {'at': '2s', 'do': 'crash', 'node': '@leader'},
        {'at': '3500ms', 'do': 'crash', 'node': '@leader'}])
    same(paths(verify(scenario)['members']), {'script.2', 'script.3'})


def a_race_also_occurs_with_other_seeds():
    scenario = without(load('quorum-one'), ['script.0'])
    scenario['network']['latency'] = {'uniform': ['1ms', '100ms']}
    causes = (run({**scenario, 'seed': seed})['answer']['cause'] for seed in range(1, 20))
    cause = next(cause for cause in causes if cause['members'])
    assert cause['members'][0]['chance']
    contains(cause['text'], 'also occurs without')


def a_fact_about_one_seed_is_judged_in_reruns():
    scenario = load('quorum-one')
    scenario['expect'] = [{'count': {'event': 'crash'}, 'is': 0, 'scope': 'seed'}]
    same(paths(verify(scenario)['members']), {'script.0'})


def single_random_faults_are_named():
    scenario = {'quorate': 1, 'protocol': 'raft', 'nodes': 3, 'until': '9s',
                'chaos': [{'do': 'crash', 'rate': '2/s', 'from': '1s'},
                          {'do': 'pause', 'rate': '2/s', 'lasts': '1ms'}]}
    same(run(scenario)['counts']['crash'], 3)
    cause = verify(scenario)
    same(paths(cause['members']), {'chaos.0'})
    contains(cause['text'], '2 faults suffice')
    same([cause['text'].count('crashed at'), 'event' in cause['members'][0]], [2, True])


def a_series_is_not_blamed_for_a_scripted_fault():
    """Either partition fails the write, and the scripted one is in force."""
    write = {'do': 'write', 'client': 'c', 'key': 'x'}
    scenario = {
        'quorate': 1, 'protocol': 'quorum-store', 'nodes': ['A', 'B'], 'until': '3s',
        'clients': [{'id': 'c', 'at': 'A'}],
        'script': [{'at': '100ms', 'do': 'partition', 'groups': [['A'], ['B']], 'lasts': '2s'},
                   {'at': '600ms', **write, 'value': 1}],
        'chaos': [{'do': 'partition', 'rate': '20/s', 'from': '200ms', 'lasts': '2s'}]}
    same(paths(verify(scenario)['members']), {'script.0'})
    same(paths(verify({**scenario, 'script': scenario['script'][1:]})['members']), {'chaos.0'})


def a_later_fault_does_not_replace_the_series_that_struck():
    """The loss of every message would block another snapshot."""
    scenario = {
        'quorate': 1, 'protocol': 'chandy-lamport', 'nodes': list('ABC'), 'until': '1s',
        'seed': 25000029, 'network': {'latency': {'uniform': ['1ms', '80ms']}},
        'script': [{'at': '50ms', 'do': 'snapshot', 'node': 'B'},
                   {'at': '400ms', 'do': 'snapshot', 'node': 'A'},
                   {'at': '804ms', 'do': 'loss', 'amount': 1, 'lasts': '1500ms'},
                   {'at': '935ms', 'do': 'snapshot', 'node': 'C'}],
        'chaos': [{'do': 'crash', 'rate': '2/s', 'lasts': '200ms'}]}
    contains(run(scenario)['answer']['text'], 'Snapshot 1')
    same(paths(verify(scenario)['members']), {'chaos.0'})


def the_cause_is_that_of_the_named_client():
    """Each client loses its own node, and only that of bob stays down."""
    for fault, times in itertools.product(('crash', 'lose-disk'), ((10, 20), (20, 10))):
        scenario = {
            'quorate': 1, 'protocol': 'causal-store', 'nodes': 2, 'until': '20s',
            'clients': [{'id': 'bob', 'at': 'n1'}, {'id': 'alice', 'at': 'n2'}],
            'script': [{'at': f'{times[0]}ms', 'do': fault, 'node': 'n1'},
                       {'at': f'{times[1]}ms', 'do': 'crash', 'node': 'n2', 'lasts': '15s'},
                       {'at': '30ms', 'do': 'read', 'client': 'bob', 'key': 'x'},
                       {'at': '40ms', 'do': 'read', 'client': 'alice', 'key': 'x'}]}
        finding = run(scenario)['findings'][0]
        same(finding['nodes'], ['bob'])
        contains(finding['cause']['text'], 'n1')


def an_operation_in_progress_blames_no_setting():
    scenario = {
        'quorate': 1, 'protocol': 'raft', 'seed': 25000270, 'until': '2s', 'nodes': 9,
        'network': {'loss': 0.05, 'client-latency': '30ms'}, 'clients': [{'id': 'c', 'at': 'n1'}],
        'script': [{'at': '128ms', 'do': 'skew', 'node': 'n9', 'by': '-2s'},
                   {'at': '1100ms', 'do': 'compare-and-set', 'client': 'c', 'key': 'x',
                    'value': 2, 'expected': 1}]}
    answer = run(scenario)['answer']
    same((answer['recovery']['state'], answer['availability']['pending']), ('unknown', 1))
    same((answer.get('cause'), answer.get('remedies') or None), (None, None))


def many_members_are_counted():
    cause = verify({'quorate': 1, 'protocol': 'raft', 'nodes': 13, 'until': '1s', 'script': [
        {'at': f'{i}ms', 'do': 'crash', 'node': f'n{i}'} for i in range(1, 14)]})
    same(paths(cause['members']), {f'script.{i}' for i in range(7)})
    contains(cause['text'], '7 × crash')


def a_large_run_needs_a_request():
    scenario = {**load('tombstone'), 'until': '130s'}
    assert 'cause' not in run(scenario)['answer']
    same(paths(run(scenario, '--find-cause')['answer']['cause']['members']), {'script.1'})


def an_exhausted_budget_is_reported():
    scenario = {**load('tombstone'), 'until': '100s',
                'expect': [{'count': {'event': 'crash'}, 'at-most': 99}],
                'script': [{'at': f'{i}s', 'do': 'crash', 'node': 'E', 'lasts': '1ms'}
                           for i in range(100)]}
    cause = run(scenario)['answer']['cause']
    assert not cause['minimal']
    contains(cause['text'], 'fewer faults may suffice')


def an_undecided_check_does_not_make_a_fault_necessary():
    """The early violation is easy to find. Without it, the repeated value makes the search hard."""
    read = {'do': 'read', 'client': 'a', 'key': 'y'}
    write = {**read, 'do': 'write', 'value': 1}
    workload = {'rate': '5/s', 'keys': 1, 'start': '1s'}
    cause = run({
        'quorate': 1, 'protocol': 'gossip', 'nodes': list('ABCD'), 'until': '60s',
        'clients': [{'id': node.lower(), 'at': node, 'workload': workload} for node in 'ABCD'],
        'script': [{'at': '10ms', **write}, {'at': '20ms', **write},
                   {'at': '30ms', 'do': 'crash', 'node': 'A', 'lasts': '2s'},
                   {'at': '50ms', **read}],
        'expect': [{'model': 'sequential'}]})['answer']['cause']
    same((paths(cause['members']), cause['minimal']), ({'script.2'}, False))


def other_harm_and_figures_have_the_cause():
    lost, = (each for each in run(load('tombstone'))['findings'] if each['kind'] == 'lost-write')
    transcript.check('tombstone', 'cause of the lost write', lost['cause']['text'],
                     'E, isolat, 1 s')
    run(load('late-crash'))
    contains(figure_text('edited.json'), '. P2 was isolated')


sys.exit(run_claims('/app/causes', [
    *((known_cause_is_named, name) for name in KNOWN), generated_causes_are_minimal,
    the_cause_is_the_fault_in_force, two_primaries_have_a_cause,
    only_the_settings_of_the_mechanism_are_named, a_declared_set_stays_whole,
    figures_give_the_true_mechanism, a_client_that_changed_its_data_centre_is_named,
    a_remedy_promises_nothing_about_absent_writes,
    a_lost_message_is_not_blamed_on_its_slow_link,
    a_database_setting_is_blamed_with_its_value,
    a_slow_setting_is_named,
    a_slow_setting_does_not_displace_a_fault,
    a_faster_link_is_no_fault, a_hold_goes_with_the_release_of_its_message,
    the_latest_leader_is_not_blamed_for_an_uncommitted_write,
    a_late_prepare_is_a_timeout, a_quorum_store_names_its_tombstone,
    a_bug_is_blamed_only_if_it_is_needed, a_fault_goes_with_its_repair, a_selector_stays_symbolic,
    a_race_also_occurs_with_other_seeds, a_fact_about_one_seed_is_judged_in_reruns,
    many_members_are_counted, a_large_run_needs_a_request, an_exhausted_budget_is_reported,
    other_harm_and_figures_have_the_cause, single_random_faults_are_named,
    a_series_is_not_blamed_for_a_scripted_fault,
    a_later_fault_does_not_replace_the_series_that_struck, the_cause_is_that_of_the_named_client,
    an_operation_in_progress_blames_no_setting, an_undecided_check_does_not_make_a_fault_necessary,
]))
