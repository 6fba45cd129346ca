#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks what "run" predicts about recovery by editing the scenario and running it again."""

import copy
import json
import sys
from collections import Counter
from pathlib import Path

import generator
import protocol_table
from answer_cases import count_served_in_time
from command import cli, contains, run_claims
from tap import same

SECOND = 10**9
UNKNOWN_SHARE_MAX = 0.03

DAMAGE = {'lost-write', 'lost-update', 'discarded-write', 'wrong-value', 'wrongly-declared-failed',
          'mixed-decisions', 'two-choices', 'two-holders'}

ALICE = [{'id': 'alice', 'at': 'A'}]
WRITE = {'at': '500ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1}


def run(scenario, *words, **changes):
    Path('edited.json').write_text(json.dumps({**scenario, **changes}), encoding='utf-8')
    return cli('run', 'edited.json', '-f', 'json', *words, status=(0, 3, 4)).json


def recovery(scenario, **changes):
    return run(scenario, **changes)['answer']['recovery']


def cluster(protocol, *script, **more):
    return {'quorate': 1, 'protocol': protocol, 'nodes': list('ABC'), 'until': '1s',
            'clients': ALICE, 'script': list(script), **more}


def without_later_load(original):
    """Returns a scenario to which a later "until" adds no load and no fault."""
    scenario = copy.deepcopy(original)
    scenario.pop('expect', None)
    # A longer workload can build up a backlog that the continuation drops.
    stop = min(generator.milliseconds(scenario['until']), 6000)
    for client in scenario.get('clients', []):
        if 'workload' in client:
            client['workload']['stop'] = f'{stop}ms'
    for chaos in scenario.get('chaos', []):
        chaos['to'] = scenario['until']
    no_load = protocol_table.load(scenario['protocol']).get('no-load-options', {})
    scenario['options'] = {**scenario.get('options', {}), **no_load}
    if scenario['protocol'] == 'saga':
        scenario.setdefault('script', []).append(
            {'at': scenario['until'], 'do': 'begin', 'node': scenario['nodes'][0]})
    return scenario


def closing_times(found):
    return [work['closed'] for work in found['work'] if 'closed' in work]


def ends_wait_or_fault(scenario, time):
    """Whether an operation ends at that time, a fault changes, or a node can learn an epoch."""
    kinds = {'return', 'crash', 'restart', 'pause', 'resume', 'disk-lost', 'skew', 'links', 'lose',
             'breaker'}
    if scenario['protocol'] in ('raft', 'multi-paxos', 'primary-backup', 'chain-replication') \
            or any('message' in action for action in scenario.get('script', [])):
        kinds.add('deliver')
    events = run(scenario, '--events=all', until=f'{time + 1}ns')['events']
    return any(event['time'] == time and event['kind'] in kinds for event in events)


def confirm_settling(scenario, found):
    """Just before the predicted time the work is open, and just after it none is left."""
    settled = found['settled']
    before = recovery(scenario, until=f'{settled - 1}ns')
    after = recovery(scenario, until=f'{settled + 1}ns')
    if 'unknown' in (before['state'], after['state']):
        return 'settling time unknown'
    assert settled in closing_times(before) or ends_wait_or_fault(scenario, settled), before
    same([work for work in after['work'] if work['since'] <= settled and not work['harmless']], [])
    return 'settling time'


def confirm_repair(scenario, found, *repairs):
    at = found['watched-until']
    repairs = repairs or [{'do': 'heal'}, {'do': 'loss', 'amount': 0},
                          *({'do': kind, 'node': node} for node in scenario['nodes']
                            for kind in ('resume', 'restart'))]
    script = scenario.get('script', []) + [{'at': f'{at}ns', **repair} for repair in repairs]
    repaired = recovery(scenario, script=script, until=f'{at}ns')
    if repaired['state'] != 'unknown':
        same(repaired['state'], found['after-repair'])
    if repaired['state'] == 'settled':
        same(max(repaired.get('settled', 0) - at, 0), found['repair-time'])


def prediction(answer):
    found, service = answer['recovery'], answer['availability']
    return (found['state'], found['state'] == 'settled' and found.get('settled'),
            count_served_in_time(answer), service['operations'])


def damage(report, key):
    harmless = ('two-holders', 'outcome')  # Fencing has kept the data safe.
    return DAMAGE & {each.get(key) for each in report['findings']
                     if (each['kind'], each['standing']) != harmless}


def confirm_damage(scenario, report):
    """The run and its forecasts name the damage that the whole continuation shows."""
    whole = run(scenario, until=f'{report["answer"]["recovery"]["watched-until"] - 1}ns')
    same(damage(report, 'subject'), damage(whole, 'kind') - damage(report, 'kind'))
    if damage(whole, 'kind') - {'discarded-write'}:
        assert report['answer']['grade'] != 'good', report['answer']


def settling_can_do_damage():
    for case in generator.saved(5900049, 5900385, 5900493, 5900553):
        scenario = without_later_load(case.scenario)
        report = run(scenario)
        same(report['findings'][0]['kind'], 'later-harm')
        confirm_damage(scenario, report)


def an_accepted_outcome_is_not_later_harm():
    same(cli('run', 'incident-lock-held-twice-prevented', '-fjson').json['answer']['grade'], 'good')


def queued_operations_are_counted():
    load = [{**ALICE[0], 'workload': {'rate': '20/s'}}]
    for seed in generator.seeds(1, 12):
        scenario = cluster('raft', clients=load, seed=seed, until='3s', network={'latency': '1ms'})
        healthy = run(scenario)['answer']['availability']
        report = run(scenario, script=[{'at': '1s', 'do': 'crash', 'node': '@all'}])
        service = report['answer']['availability']
        same(service['operations'], healthy['operations'])
        assert 0 < service['queued'] <= service['operations'] - report['counts']['invoke'], service


def logs_are_repaired_before_a_cluster_settles():
    """After the election, each rejected AppendEntries costs another round trip."""
    scenario = cluster('raft', {'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
                       clients=[], network={'latency': '10ms'},
                       initial={'A': {'term': 3, 'log': [1, 3]}, 'B': {'term': 3, 'log': [1, 2]}})
    found = recovery(scenario)
    assert found['settled'] >= 60e6, found
    confirm_settling(scenario, found)


def an_update_on_a_stopped_node_is_open_work():
    update = {'at': '10ms', 'do': 'update', 'node': 'A', 'key': 'k', 'value': 'red'}
    for fault in 'crash', 'pause':
        for at, state in ('10s', 'settled'), ('11ms', 'stuck'):
            scenario = cluster('gossip', update, {'at': at, 'do': fault, 'node': 'A'}, clients=[],
                               until='11s', options={'strategy': 'anti-entropy'})
            found = recovery(scenario)
            same(found['state'], state)
        confirm_repair(scenario, found)


def check_predictions(case):
    """Returns the state, and the names of the predictions that were confirmed."""
    scenario = without_later_load(case.scenario)
    report = run(scenario)
    found, end = report['answer']['recovery'], report['end']
    confirmed = [found['state']]
    if found['state'] == 'unknown':
        return confirmed
    confirm_damage(scenario, report)
    longer = run(scenario, until=f'{end + (1, 4, 25)[case.seed // 21 % 3] * SECOND}ns')
    if longer['answer']['recovery']['state'] != 'unknown':
        same(prediction(longer['answer']), prediction(report['answer']))
        confirmed.append('longer run')
    if found['state'] == 'settled' and found.get('settled', 0) > end:
        confirmed.append(confirm_settling(scenario, found))
    # A script cannot withdraw an action that still waits for its message.
    if (found.get('after-repair', 'unknown') != 'unknown'
            and not any('message' in action for action in scenario.get('script', []))):
        confirm_repair(scenario, found)
        confirmed.append('repair')
    return confirmed


def longer_runs_confirm_the_predictions():
    results = generator.check(check_predictions, 21)
    counts = Counter(name for result in results for name in result)
    print(f'# {dict(counts)}; unknown: {counts["unknown"] / len(results):.1%}')
    assert counts['unknown'] <= max(1, UNKNOWN_SHARE_MAX * len(results)), counts
    assert len(results) < 42 or (counts['stuck'] and counts['settling time']), counts


def experiments_change_no_digest_and_no_check():
    def holds(case):
        tested = run(case.scenario)
        # This limit leaves the run complete, but allows no continuation.
        untested = run(case.scenario, limits={'time': case.scenario['until']})
        same(untested['answer']['recovery']['state'], 'unknown')
        for key in 'digest', 'expectations', 'measures':
            same(tested[key], untested[key])
        # Only the continuation may show whether open work is harm.
        if 'anomaly-found' not in (tested['answer']['result'], untested['answer']['result']):
            same(tested['exit-status'], untested['exit-status'])
    generator.check(holds, 7)


def stopped_nodes_have_no_open_work(name):
    same(cli('run', name, '-f', 'json').json['answer']['recovery']['state'], 'settled')


def probes_expose_an_idle_system():
    scenario = cluster('two-phase-commit', {'at': '1s', 'do': 'crash', 'node': 'C'})
    found = recovery(scenario)
    same((found['state'], found['work'], found['probes']['writes-served']), ('stuck', [], 0))
    confirm_repair(scenario, found)
    scenario['script'].append({'at': '1s', 'do': 'refuse', 'node': 'B'})
    same(recovery(scenario)['state'], 'stuck')


def only_repairs_happen_after_the_end():
    crash = {'at': '900ms', 'do': 'crash', 'node': '@all'}
    same(recovery(cluster('raft', crash))['state'], 'stuck')
    same(recovery(cluster('raft', {**crash, 'at': '2s'}))['state'], 'settled')
    for script in [{**crash, 'lasts': '100s'}], [crash, {**crash, 'at': '100s', 'do': 'restart'}]:
        found = recovery(cluster('raft', *script))
        same(found['state'], 'settled')
        assert 100 * SECOND < found['settled'] < 103 * SECOND, found


def own_load_stops():
    for protocol, options in (('saga', {'sagas': 10**6}), ('lease-lock', {}),
                              ('chandy-lamport', {'snapshot-interval': '300ms'}),
                              ('causal-broadcast', {'broadcast-rate': 10})):
        found = recovery(cluster(protocol, clients=[], options=options))
        same(found['state'], 'settled')
        assert found['settled'] < 2 * SECOND, found


def a_long_timer_is_awaited():
    found = recovery(cluster('raft', options={'election-timeout': ['100s', '200s']}))
    same(found['state'], 'settled')
    assert found['settled'] > 100 * SECOND, found


def a_difference_matters_only_if_a_read_sees_it():
    crash = {'at': '400ms', 'do': 'crash', 'node': 'C', 'lasts': '300ms'}
    for quorum, state in (1, 'stuck'), (2, 'settled'):
        found = recovery(cluster('quorum-store', crash, WRITE, options={'read-quorum': quorum}))
        same(found['state'], state)
        same([(work['nodes'], work['harmless']) for work in found['work']], [(['C'], quorum == 2)])


def recurring_work_is_stuck():
    found = cli('run', 'raft-partial-partition', '-f', 'json').json['answer']['recovery']
    same((found['state'], found['after-repair']), ('stuck', 'settled'))
    assert len(closing_times(found)) > 10, found


def sporadic_elections_are_not_stuck():
    for loss, state in (0.25, 'unknown'), (0.01, 'settled'):
        scenario = cluster('raft', clients=[], network={'loss': loss})
        same({recovery(scenario, seed=seed)['state'] for seed in range(1, 13)}, {state})


def a_quiet_period_between_suspicions_is_not_settling():
    for seed in range(1, 7):
        scenario = cluster('phi-accrual', clients=[], network={'loss': 0.05}, seed=seed)
        found = recovery(scenario)
        same((found['state'], found['grade']), ('unknown', 'unknown'))
        contains(found['text'], 'random message loss')


def links_and_held_messages_are_repaired():
    link = {'do': 'set-link', 'from': 'A', 'to': 'B'}
    held = {'message': {'to': 'B'}}
    for protocol, fault, repair in (
            ('causal-store', {**link, 'loss': 1}, {**link, 'loss': 0}),
            ('quorum-store', {'do': 'hold', **held}, {'do': 'deliver', **held})):
        scenario = cluster(protocol, {'at': '400ms', **fault}, WRITE)
        found = recovery(scenario)
        assert found['repair-time'] < SECOND, found
        confirm_repair(scenario, found, repair)
        scheduled = recovery(scenario, script=[*scenario['script'], {'at': '60s', **repair}])
        same((scheduled['state'], scheduled['settled'] // SECOND), ('settled', 60))


def an_exhausted_budget_is_unknown():
    for changes in ({'limits': {'events': 1000}}, {'limits': {'time': '20s'}},
                    {'options': {'heartbeat-interval': '0.2ms'}}):
        report = run(cluster('raft', WRITE), **changes)
        same((report['exit-status'], report['answer']['recovery']['state']), (0, 'unknown'))


def a_run_larger_than_the_budget_is_tested():
    report = run(cluster('raft', {'at': '2500s', 'do': 'crash', 'node': '@all'}, until='2500s'))
    found = report['answer']['recovery']
    assert sum(report['counts'].values()) > 430_000, report['counts']
    same((found['state'], found['after-repair']), ('stuck', 'settled'))


if __name__ == '__main__':
    sys.exit(run_claims('continuation', [
        longer_runs_confirm_the_predictions,
        experiments_change_no_digest_and_no_check,
        (stopped_nodes_have_no_open_work, 'swim-restart'),
        (stopped_nodes_have_no_open_work, 'paxos-commit-leader-crash'),
        probes_expose_an_idle_system,
        only_repairs_happen_after_the_end,
        own_load_stops,
        settling_can_do_damage,
        an_accepted_outcome_is_not_later_harm,
        queued_operations_are_counted,
        logs_are_repaired_before_a_cluster_settles,
        an_update_on_a_stopped_node_is_open_work,
        a_long_timer_is_awaited,
        a_difference_matters_only_if_a_read_sees_it,
        recurring_work_is_stuck,
        sporadic_elections_are_not_stuck,
        a_quiet_period_between_suspicions_is_not_settling,
        links_and_held_messages_are_repaired,
        an_exhausted_budget_is_unknown,
        a_run_larger_than_the_budget_is_tested,
    ]))
