#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The headline says what happened, and is green only when that is right."""

import json
import random
import re
import sys

import generator
import tap
import transcript
from answer_cases import ANY_RESULT, MS, is_success, load, operations, run
from command import DATA, cli, contains, run_claims, verdicts
from tap import same

# The result, the grade, and the facts of the headline.
CASES = {
    'late-node': ('anomaly-found', 'impaired', 'Stuck, x = “1”, 4 of 6, 1.5 s, never, n6, isolat'),
    'minority': ('passed', 'impaired',
                 'partition, A and B, 3.69 s, 2 of 4, alice, x = “8”, truncat, one of 2'),
    'moved-client': ('anomaly-found', 'wrong', 'Anomaly, empty, x, 1'),
    'named-events': ('passed', 'good', 'Passed, e11, e21, concurrent, 2'),
    'rescued': ('passed', 'impaired', 'T1, commit, P2 and P3, from P1, 540 ms, C, crash, 1 of 1'),
    'two-partitions': ('passed', 'impaired',
                       'partition, D and E, 99 ms, A and B, differ, “20” on A, “10” on D'),
    'two-primaries': ('anomaly-found', 'impaired', 'Anomaly, A, isolat, primary, B'),
    'two-rumours': ('passed', 'good', 'Passed, news = “bye”, 12 nodes, 820 ms, round 8, “hello”'),
    'wiped-disks': ('failed', 'wrong', 'Failed, x = “1”, 641 ms, lost, 3 faults'),
}


def act(at, do, **keys):
    return {'at': f'{at}ms', 'do': do, **keys}


def starter(name, *actions, **changes):
    scenario = json.loads((DATA / 'start' / f'{name}.quorate.json').read_bytes())
    return {**scenario, 'script': scenario['script'] + list(actions), **changes}


def find(report, kind):
    return next((each for each in report['findings'] if each['kind'] == kind), None)


def case_has_its_headline(name):
    answer = run(load(name))['answer']
    result, grade, facts = CASES[name]
    same((answer['result'], answer['grade']), (result, grade))
    transcript.check(name, 'headline', answer['text'], facts)


def causal_anomalies_fail():
    for name in 'moved-client', 'reply-first':
        text = json.dumps(load(name)).encode()
        contains(cli('run', '-', input=text, status=3).out, 'Causal consistency is violated')


def causal_verdict(scenario):
    return verdicts(cli('check', '-', '-m', 'causal', '-fjson', status=ANY_RESULT,
                        input=json.dumps({'quorate': 1, **scenario}).encode()).json)['causal']


def is_graded_by_its_verdict(scenario):
    """Returns whether the run violates causal consistency."""
    report = run(scenario)
    if not report['answer']['availability']['operations']:
        return False
    verdict = causal_verdict(scenario)
    assert verdict != 'violated' or report['answer']['grade'] == 'wrong', report['answer']
    model = find(report, 'model')
    assert model is None or model['standing'] == verdict, model
    return verdict == 'violated'


def no_green_run_of_a_causal_protocol_violates_causality():
    generator.check(lambda case: is_graded_by_its_verdict({**case.scenario, 'expect': []}), 8, 100,
                    protocols=['causal-store', 'causal-broadcast'])
    n_violations = 0
    for seed in range(tap.sample_size(12, 200)):
        pick = random.Random(seed).choice
        script = [act(10 * i, 'write', client=pick('ab'), node=pick('ABC'), key=pick('xy'), value=i)
                  if i % 2 else act(10 * i, 'read', client=pick('ab'), node=pick('ABC'), key='x')
                  for i in range(1, 9)]
        protocol = pick([{'protocol': 'causal-store'},
                         {'protocol': 'causal-broadcast',
                          'options': {'order': pick(['none', 'fifo', 'causal', 'total'])}}])
        n_violations += is_graded_by_its_verdict({
            **protocol, 'nodes': list('ABC'), 'until': '2s', 'clients': ['a', 'b'],
            'network': {'latency': '2ms', 'links': [{'from': 'A', 'to': 'C', 'extra': '90ms'}]},
            'script': script})
    assert n_violations > 0


def stores_that_only_converge_are_not_graded():
    for protocol in 'gossip', 'replicated-register':
        scenario = {**load('moved-client'), 'protocol': protocol, 'until': '9s',
                    'network': {'latency': '50ms', 'client-latency': '1ms',
                                'links': [{'from': 'a', 'to': 'C', 'latency': '1ms'}]}}
        same((causal_verdict(scenario), run(scenario)['answer']['grade']), ('violated', 'good'))


def two_primaries_are_those_that_acknowledge_writes():
    """A client beside each node writes just after the end, without retries."""
    n_found = 0
    for seed in range(tap.sample_size(20, 300)):
        pick = random.Random(seed).choice
        nodes = list('ABCDE'[:pick([3, 4, 5])])
        side = nodes[:pick([1, 2])]
        scenario = {
            'protocol': 'primary-backup', 'nodes': nodes, 'until': '2s',
            'options': {'replication': pick(['asynchronous', 'semi-synchronous', 'majority',
                                             'in-sync', 'synchronous']),
                        'fail-over': 'manual', 'fail-over-loss': 'accepted'},
            'clients': [{'id': node.lower(), 'at': node, 'tries': 1, 'timeout': '20s'}
                        for node in ('A', 'C')],
            'script': [act(100, 'partition', groups=[side]), act(200, 'promote', node='C'),
                       *pick([[], [act(1500, 'heal')], [act(1500, 'crash', node=nodes[-1])]])]}
        writes = [act(2000, 'write', client=node.lower(), node=node, value=node) for node in 'AC']
        later = run({**scenario, 'until': '20s', 'script': scenario['script'] + writes},
                    '--events', 'all')
        leaders = {event['at'] for event in later['events']
                   if event['kind'] == 'send' and event['time'] >= 2000 * MS
                   and event['text'].startswith(('REPLICATE', 'Replicate'))}
        are_split = leaders == {'A', 'C'} and all(is_success(end) for _, end in operations(later))
        report = run(scenario)
        assert (find(report, 'two-primaries') is not None) == are_split, scenario
        if are_split:
            same((report['answer']['result'], report['answer']['grade']),
                 ('anomaly-found', 'impaired'))
        n_found += are_split
    assert n_found > 0


def an_isolated_leader_of_a_consensus_is_no_second_primary():
    for protocol in 'raft', 'multi-paxos':
        report = run({'protocol': protocol, 'nodes': 3, 'until': '5s',
                      'script': [act(2000, 'isolate', node='@leader')]})
        assert find(report, 'deposed-leader') and not find(report, 'two-primaries')
        same(report['answer']['grade'], 'good')


def a_fenced_worker_that_writes_nothing_harms_no_data():
    scenario = load('fenced-workers', until='6s')
    scenario['script'].append(act(160, 'isolate', node='w1'))
    report = run(scenario)
    same((find(report, 'two-holders')['standing'], report['answer']['consistency']['grade']),
         ('outcome', 'good'))
    scenario['options']['fencing'] = False
    same(find(run(scenario), 'two-holders')['standing'], 'harm')


def a_short_doubt_is_named_if_a_fault_made_it():
    """The votes are cast at 45 ms, and the decision would arrive at 85 ms."""
    text = run(starter('two-phase-commit'))['answer']['text']
    assert 'doubt' not in text, text
    transcript.check('two-phase-commit', 'headline', text, 'Passed, T1, commit, C, P1, P2')
    late = act(0, 'delay', by='7ms', message={'kind': 'COMMIT', 'to': 'P2'})
    transcript.check('two-phase-commit', 'headline with a late decision',
                     run(starter('two-phase-commit', late))['answer']['text'],
                     'Passed, COMMIT, 7 ms, T1, commit, P2, from C, 47 ms, doubt, 1 of 1')
    answer = cli('run', 'two-phase-commit-coordinator-crash', '-fjson').json['answer']
    contains(answer['text'], 'T1 aborted at P1, P2 and P3, which learned the decision from C after '
                             'at least 2.044 s in doubt')
    contains(answer['remedies'][0]['text'], 'were in doubt for at least 2.044 s')


def a_tally_names_the_faults_after_its_first_outcome():
    script = [act(1, 'pause', node='C', lasts='1ms'), act(10, 'begin', node='A'),
              act(500, 'begin', node='A'), act(501, 'pause', node='B', lasts='1ms')]
    for protocol, options, tally in (
            ('two-phase-commit', {}, '2 transactions committed'),
            ('saga', {'sagas': 0, 'refusals': 0}, '2 sagas completed')):
        answer = run({'quorate': 1, 'protocol': protocol, 'options': options, 'nodes': list('ABC'),
                      'until': '2s', 'network': {'latency': '20ms'}, 'script': script})['answer']
        contains(answer['text'], f'C was paused for 1 ms. B was paused for 1 ms. {tally}')


def a_lost_disk_counts_as_one_fault():
    faults = [act(200, 'crash', node='P1', lasts='50ms'),
              act(300, 'crash', node='P2', lasts='50ms'),
              act(400, 'lose-disk', node='P1', lasts='50ms')]
    contains(run(starter('two-phase-commit', *faults, until='1s'))['answer']['text'],
             'The run had 3 faults')
    faults.append(act(500, 'lose-disk', node='C', lasts='50ms'))
    contains(run(starter('two-phase-commit', *faults, until='1s'))['answer']['text'],
             'The run had 4 faults')


def unequal_times_in_doubt_give_a_lower_bound():
    """The votes are cast at 45 ms, and the decision would arrive at 85 ms."""
    def headline(*delays):
        late = [act(0, 'delay', by=f'{delay}ms', message={'kind': 'COMMIT', 'to': node})
                for node, delay in zip(('P1', 'P2'), delays)]
        return run(starter('two-phase-commit', *late, until='1s'))['answer']['text']

    contains(headline(200, 200), 'P1 and P2 learned the decision from C after 240 ms in doubt')
    contains(headline(200, 210), 'P1 and P2 learned the decision from C after at least 240 ms')


def a_truncation_counts_as_settling():
    report = run(load('minority'), '--events', 'all')
    times = [event['time'] for event in report['events'] if 'truncates' in event['text']]
    same(report['answer']['recovery']['settled'], max(times))


def an_overwritten_entry_is_named():
    contains(cli('run', 'multi-paxos-gap', '-fjson').json['answer']['text'],
             "alice's write x = “2” was overwritten in the log of A")


def an_isolated_node_is_not_said_to_serve():
    answer = run(load('aftermath/isolated'))['answer']
    assert 'serve' not in answer['text'], answer['text']
    transcript.check('isolated', 'headline', answer['text'], 'Passed, C, isolat, 2 of 2')
    contains(answer['recovery']['text'], 'C stays behind')


def a_spread_that_misses_nodes_is_dated_by_the_end():
    for until, count in ('2 s', 1), ('3 s', 2):
        contains(run(load('aftermath/late-rumor', until=until.replace(' ', '')))['answer']['text'],
                 f'reached only {count} of 6 nodes by {until}, and never reaches')


def partitioned_gossip(*actions, cut_off='IJKL'):
    groups = [[node for node in 'ABCDEFGHIJKL' if node not in cut_off], list(cut_off)]
    return run(starter('gossip', act(20, 'partition', groups=groups), *actions,
                       until='2s'))['answer']['text']


def nodes_that_are_cut_off_are_listed_once():
    contains(partitioned_gossip(), ', and never reaches I, J, K and L. A partition cut them off')
    contains(partitioned_gossip(cut_off='HIJKL'),
             ', and never reaches H, I, J and 2 more. A partition cut them off')
    # The origin is on the smaller side, so the others miss the update.
    contains(partitioned_gossip(cut_off='AB'), 'more. A partition cut off A and B')


def no_node_is_said_to_miss_the_value_that_it_has():
    contains(partitioned_gossip(act(690, 'update', node='L', key='news', value='bye')),
             '8 nodes have “hello”. A partition cut off I, J, K and L')


def a_refusal_is_served_but_does_not_succeed():
    answer = run(load('aftermath/refused-saga'))['answer']
    contains(answer['availability']['text'], '2 of 3 requests served, 1 with a refusal')
    contains(answer['cause']['text'], 'Without this cause, 3 of 3 requests are served')
    contains(cli('run', 'papers/commit-two-phase-abort', '-fjson').json['answer']['availability']
             ['text'], '1 of 1 request served, 1 with a refusal')
    committed = run(load('aftermath/silent-participant'))['answer']
    assert 'refusal' not in committed['availability']['text']


def names_what_became_of_the_work(case):
    report = run(case.scenario)
    answer, main = report['answer'], report['findings'][0]
    is_about_service = main['kind'] in ('no-service', 'was-without-service')
    if answer['result'] != 'passed' and not is_about_service or find(report, 'two-primaries'):
        return
    fates = [each for each in report['findings'] if each.get('count') != 0 and each['kind'] in (
        'transactions', 'committed', 'aborted', 'truncated-write', 'discarded-write', 'spread')]
    if fates:
        contains(answer['text'], fates[0]['text'])
    assert not re.search('would (succeed|fail)', answer['text']), answer['text']


def generated_headlines_name_what_became_of_the_work():
    generator.check(names_what_became_of_the_work, 21, 210)
    for case in generator.saved(69, 88080):
        names_what_became_of_the_work(case)


def one_restart_suffices():
    scenario = starter('raft', act(500, 'crash', node='B'), act(500, 'crash', node='C'))
    recovery = run(scenario)['answer']['recovery']
    same(recovery['spared']['nodes'], ['C'])
    assert re.fullmatch(r'Settles [\d.]+ ms after B restarts, even without C', recovery['text'])
    at = recovery['watched-until']
    scenario['script'].append({'at': f'{at}ns', 'do': 'restart', 'node': 'B'})
    repaired = run({**scenario, 'until': f'{at}ns'})['answer']['recovery']
    same((repaired['state'], repaired['settled'] - at),
         ('settled', recovery['spared']['repair-time']))


def a_node_that_lost_the_update_is_named():
    report = run({
        'quorate': 1, 'protocol': 'gossip', 'nodes': list('abcdefgh'), 'until': '3s',
        'network': {'latency': '20ms'}, 'options': {'interval': '100ms'},
        'script': [act(20, 'update', node='a', key='k', value='red'),
                   act(20, 'update', node='h', key='k', value='blue'),
                   act(450, 'crash', node='c', lasts='1s')]})
    contains(report['answer']['text'], 'no value on c; “red” on f')
    contains(' '.join(finding['text'] for finding in report['findings']), 'reached only 6 of 8')


def a_node_that_crashed_later_is_not_called_running():
    def headline(*crashes):
        return run({
            'quorate': 1, 'protocol': 'gossip', 'nodes': list('abcdefgh'), 'until': '4s',
            'options': {'interval': '100ms'},
            'script': [act(0, 'crash', node='h'), act(20, 'update', node='a', key='k', value='v'),
                       *crashes]})['answer']['text']

    assert re.search(r'7 of 8 nodes by [^:,]*: all that are running', headline())
    assert re.search(r'6 of 8 nodes[^:]*: all that are running',
                     headline(act(3000, 'crash', node='b')))


def initial_values_make_no_replicas():
    report = run({
        'quorate': 1, 'protocol': 'quorum-store', 'nodes': list('ABCDE'), 'until': '1s',
        'clients': [{'id': 'c', 'at': 'A'}], 'initial': {'@all': {'store': {'x': 0}}},
        'script': [act(20, 'write', client='c', key='x', value=1)]})
    same(len(find(report, 'converged')['nodes']), 3)


sys.exit(run_claims('/app/headlines', [
    *((case_has_its_headline, name) for name in CASES),
    causal_anomalies_fail, no_green_run_of_a_causal_protocol_violates_causality,
    stores_that_only_converge_are_not_graded, two_primaries_are_those_that_acknowledge_writes,
    an_isolated_leader_of_a_consensus_is_no_second_primary,
    a_fenced_worker_that_writes_nothing_harms_no_data, a_short_doubt_is_named_if_a_fault_made_it,
    a_tally_names_the_faults_after_its_first_outcome, a_lost_disk_counts_as_one_fault,
    unequal_times_in_doubt_give_a_lower_bound,
    a_truncation_counts_as_settling, an_overwritten_entry_is_named,
    generated_headlines_name_what_became_of_the_work, one_restart_suffices,
    a_node_that_lost_the_update_is_named, a_node_that_crashed_later_is_not_called_running,
    initial_values_make_no_replicas, an_isolated_node_is_not_said_to_serve,
    a_spread_that_misses_nodes_is_dated_by_the_end, a_refusal_is_served_but_does_not_succeed,
    nodes_that_are_cut_off_are_listed_once, no_node_is_said_to_miss_the_value_that_it_has,
]))
