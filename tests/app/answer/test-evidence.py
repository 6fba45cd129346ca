#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A pass needs evidence, the monitor agrees with the checker, and no cause is invented."""

import json
import sys
from pathlib import Path
from xml.etree import ElementTree

from command import cli, contains, run_claims, verdicts, write_variant
from tap import same

SECOND = 10**9
# The exit status of "run" for an expectation that is not met, because it is undecided.
UNDECIDED = 4
NOUNS = {'linearizable': 'Linearizability', 'read-your-writes': 'Read your writes',
         'monotonic-reads': 'Monotonic reads'}


def text(*words, status=None):
    return ' '.join(cli(*words, status=status).out.split())


def script_of(file):
    return json.loads(Path(file).read_bytes())['script']


def outcomes(file, status):
    report = cli('run', file, '-fjson', status=status).json
    return [(each['met'], each['undecided'], each['caption']) for each in report['expectations']]


def convergence_needs_every_replica_that_differs():
    file = 'stale-for-ever.json'
    same(outcomes(file, 3), [(False, False, 'Eventual consistency is violated')])
    expiring = write_variant('expiring.json', file,
                             options={'propagation': 'invalidate', 'time-to-live': '60s'})
    same(outcomes(expiring, UNDECIDED), [(False, True, 'Eventual consistency is undecided')])
    contains(text('run', expiring, status=UNDECIDED), 'redis has “new” for x', '“ending”')
    both = write_variant('both.json', file, script=[
        *script_of(file), {'at': '9s', 'do': 'read', 'client': 'writer'}])
    same(outcomes(both, 3), [(False, False, 'Eventual consistency is violated')])
    leased = write_variant('leased.json', file,
                           options={'propagation': 'invalidate', 'leases': True})
    same(outcomes(leased, 0), [(True, False, 'Eventual consistency holds')])


def isolated_follower_has_not_converged():
    def verdict(*faults):
        file = write_variant('follower.json', 'deposed-leader-read.json', until='9s', script=[
            script_of('deposed-leader-read.json')[0], *faults,
            {'at': '1s', 'do': 'write', 'client': 'a', 'value': 1},
            {'at': '8s', 'do': 'read', 'client': 'a'}])
        return verdicts(cli('check', file, '--model=eventual', '-fjson', status=(0, 4)).json)
    same(verdict(), {'eventual': 'holds'})
    same(verdict({'at': '500ms', 'do': 'isolate', 'node': 'C'}), {'eventual': 'undecided'})


def stored_write_is_not_lost():
    words = ('--model=linearizable', '--explain')
    report = text('check', 'stale-for-ever.json', *words, status=3)
    contains(report, 'Stale read: reader read “old”')
    assert 'ost acknowledged' not in report, report
    contains(text('check', 'incident-two-coasts', *words, status=3), 'Lost acknowledged write')


def unexercised_invariant_is_reported():
    file = 'work-outlasts-lock.json'
    vacuous = 'no-lost-update was not exercised'
    same(outcomes(file, UNDECIDED), [(False, True, vacuous)])
    mixed = write_variant('mixed.json', file,
                          expect=[{'invariant': 'no-lost-update'}, {'invariant': 'one-lease'}])
    same(outcomes(mixed, 0), [(True, False, vacuous), (True, False, 'one-lease holds')])
    quick = write_variant('quick.json', file, options={'lease': '1s', 'work-time': '100ms'})
    same(outcomes(quick, 0), [(True, False, 'no-lost-update holds')])


def unexercised_model_is_undecided(model, operations, reason):
    file = write_variant('vacuous.json', 'expired-entry.json', expect=[{'model': model}], script=[
        {'at': f'{i + 1}s', 'do': do, 'client': client, **({'value': i} if do == 'write' else {})}
        for i, (client, do) in enumerate(each.split() for each in operations)])
    same(outcomes(file, UNDECIDED), [(False, True, f'{NOUNS[model]} was not exercised')])
    contains(text('run', file, status=UNDECIDED), reason)


def read_at_once_is_stale():
    report = cli('monitor', 'write-then-read.json', '-fjson').json
    same((report['reads'], report['stale-reads']), (3, 3))
    for model in ('linearizable', 'bounded-staleness'):
        cli('check', 'write-then-read.json', '--model', model, '--within=0s', status=3)


def expired_entry_is_not_divergence():
    report = cli('monitor', 'expired-entry.json', '--fail-on-alert', '-fjson').json
    period, = report['divergences']
    same([round(period[end] / SECOND, 1) for end in ('from', 'to')], [0.2, 2.1])
    same(round(report['lag-max'] / SECOND, 1), 1.9)
    longer = write_variant('longer.json', 'expired-entry.json',
                           options={'propagation': 'nothing', 'time-to-live': '60s'})
    contains(text('monitor', longer, '--fail-on-alert', status=3), 'No convergence')


def growing_lag_is_one_alert():
    alert, = cli('monitor', 'slow-replay.json', '-fjson').json['alerts']
    same((round(alert['from'] / SECOND, 1), alert['to']), (14.6, None))
    twice = write_variant('twice.json', 'slow-replay.json', options={
        'replication': 'asynchronous', 'fail-over': 'manual', 'fail-over-loss': 'accepted'},
        script=[{'at': at, 'do': 'isolate', 'node': 'B', 'lasts': '7s'} for at in ('1s', '10s')])
    same(len(cli('monitor', twice, '-fjson').json['alerts']), 2)


def violations_are_alerts():
    def alerts(*words, status=3):
        report = cli('monitor', *words, '--fail-on-alert', '--no-fail-on-anomaly', '-fjson',
                     status=status).json
        return [(each['kind'], each['id']) for each in report['violation-alerts']]
    file = 'deposed-leader-read.json'
    same(alerts('lost-cart-item.json'), [('invariant', 'no-lost-write')])
    same(alerts(file), [('model', 'linearizable')])
    same(alerts(file, '--model=strong', '--model=sequential'), [('model', 'linearizable')])
    same(alerts(write_variant('expected.json', file, expect=[{'model': 'linearizable'}])),
         [('model', 'linearizable')])
    weak = write_variant('weak.json', file, expect=[{'model': 'sequential'}])
    same(alerts(weak, '--model=eventual', status=0), [])
    same(alerts(file, '--model=eventual', '--set=until=1ms', status=4), [])
    contains(cli('monitor', file, '--model=lineal', status=2).err, 'unknown consistency model')


def lost_timestamp_is_the_cause():
    # The deletion reaches A at 500.5 ms and the write reaches B at 560 ms; A is 200 ms ahead.
    contains(text('check', 'delete-then-insert.json', '--model=read-your-writes', '--explain',
                  status=3),
             "The write's timestamp, 560 ms, was too old: A kept the deletion, whose timestamp is "
             '700.5 ms')
    report = text('check', 'incident-clock-ahead', '--model=linearizable', '--explain', status=3)
    contains(report, 'timestamp, 2 s, was too old', '“old”, whose timestamp is 6 s')
    assert 'not applied' not in report, report
    cli('export', 'incident-clock-ahead', '-o', 'clock.svg')
    picture = ' '.join(' '.join(ElementTree.parse('clock.svg').getroot().itertext()).split())
    contains(picture, 'higher timestamp (6 s)', 'later write (2 s)')


def write_scenario(**members):
    Path('own.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B'], 'until': '6s', **members}))
    return 'own.json'


def cause_names_the_node_that_answered_after_a_redirect():
    file = write_scenario(
        nodes=['A', 'B', 'C'], seed=4, network={'latency': {'uniform': ['6ms', '15ms']}},
        options={'replication': 'asynchronous', 'fail-over-loss': 'accepted'},
        clients=[{'id': 'w', 'at': 'A'}, {'id': 'r', 'at': 'B'}],
        expect=[{'model': 'linearizable', 'verdict': 'violated'}],
        script=[{'at': '100ms', 'do': 'write', 'client': 'w', 'value': 100},
                {'at': '290ms', 'do': 'isolate', 'node': 'A'},
                {'at': '300ms', 'do': 'write', 'client': 'w', 'value': 70},
                {'at': '350ms', 'do': 'crash', 'node': 'A'},
                {'at': '1300ms', 'do': 'read', 'client': 'r'}])
    contains(text('run', file, '--events=all'), 'B response “redirect (ask C)” to r')
    contains(text('run', file, '-fjson'), 'C responded at 1.311 s')


def logged_write_that_is_never_applied_is_the_cause():
    # The heartbeat that would tell C of the commit is blocked.
    file = write_scenario(
        protocol='raft', nodes=['A', 'B', 'C'], until='600ms', network={'latency': '10ms'},
        options={'reads': 'local'}, clients=[{'id': 'w', 'at': 'A'}, {'id': 'r', 'at': 'C'}],
        expect=[{'model': 'linearizable', 'verdict': 'violated'}],
        script=[{'at': '1ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
                {'at': '200ms', 'do': 'write', 'client': 'w', 'value': 1},
                {'at': '215ms', 'do': 'partition', 'groups': [['A', 'B'], ['C']]},
                {'at': '260ms', 'do': 'read', 'client': 'r'}])
    contains(text('run', file), 'C responded at 260.5 ms', 'but had not applied it')


def failed_read_is_named():
    file = write_scenario(
        protocol='best-effort', options={'propagation': 'invalidate', 'time-to-live': '60s'},
        clients=[{'id': 'admin', 'at': 'A'}, {'id': 'user', 'at': 'B'}],
        script=[{'at': '100ms', 'do': 'write', 'client': 'admin', 'value': 'old'},
                {'at': '200ms', 'do': 'delay', 'message': {'kind': 'VALUE'}, 'by': '200ms'},
                *[{'at': at, 'do': 'read', 'client': 'user'} for at in ('200ms', '2s')]],
        expect=[{'model': 'linearizable'}])
    contains(text('run', file),
             '2 of 3 operations succeeded', 'user got no result for “read x”, invoked at 200 ms')
    report = text('run', write_variant('calm.json', file, script=script_of(file)[::2]))
    assert report.startswith('Passed') and 'no result' not in report, report


def unfinished_operations_are_counted():
    # The client stays with the demoted primary, which answers that it is busy.
    file = write_scenario(
        options={'replication': 'synchronous', 'fail-over': 'manual', 'read-only-backups': True},
        clients=[{'id': 'pool', 'write-to': 'A', 'staying': True,
                  'workload': {'rate': '4/s', 'regular': True, 'reads': 0.3}}],
        script=[{'at': '1s', 'do': 'promote', 'node': 'B'},
                {'at': '5s', 'do': 'read', 'client': 'pool'}], expect=[{'model': 'linearizable'}])
    report = text('run', file)
    # The workload offers 24 operations in its 6 s, and the script one more.
    contains(report, 'Anomaly found', 'No write succeeds',
             '4 of 25 operations succeeded; 1 is in progress')
    assert 'response' not in report, report
    contains(text('run', file, '--verbose'), 'script action 2 is still queued',
             'pool was still waiting')


def alert_has_the_time_of_the_first_violation(expectation, second):
    # B misses the writes of 2.1 s and later. Both keys are read there once a second.
    file = write_scenario(
        options={'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},
        until='10s', clients=[{'id': 'w', 'at': 'A'}, {'id': 'r', 'at': 'B'}],
        script=[{'at': '2s', 'do': 'cut', 'from': 'A', 'to': 'B'}, *[
            action for i in range(9) for key in 'xy' for action in (
                {'at': f'{i}.5s', 'do': 'read', 'client': 'r', 'key': key},
                {'at': f'{i}.1s', 'do': 'write', 'client': 'w', 'key': key, 'value': f'{key}{i}'})
            if key == 'x' or i > 5]], expect=expectation)
    alert, = cli('monitor', file, '-fjson', status=3).json['violation-alerts']
    same((round(alert['at'] / SECOND, 1), alert['exact']), (second, True))
    contains(text('monitor', file, status=3), f'is violated at {second}')
    assert 'final read' not in alert['message'], alert


def alert_on_convergence_gives_a_bound():
    file = write_variant('both.json', 'stale-for-ever.json', script=[
        *script_of('stale-for-ever.json'), {'at': '9s', 'do': 'read', 'client': 'writer'}])
    contains(text('monitor', file, status=3), 'eventual is violated no later than 9')


def transaction_model_needs_a_transaction():
    def file(*actions):
        return write_scenario(nodes=['pg'], clients=['a'], expect=[{'model': 'serializable'}],
                              script=[{'at': '1s', 'client': 'a', **each} for each in actions])
    plain = file({'do': 'read'}, {'do': 'write', 'value': 1}, {'do': 'read'})
    same(outcomes(plain, UNDECIDED), [(False, True, 'Serializability was not exercised')])
    contains(text('run', plain, status=UNDECIDED), 'use “increment”')
    same(outcomes(file({'do': 'increment'}, {'do': 'read'}), 0),
         [(True, False, 'Serializability holds')])


sys.exit(run_claims('evidence', [
    convergence_needs_every_replica_that_differs, isolated_follower_has_not_converged,
    stored_write_is_not_lost, unexercised_invariant_is_reported,
    (unexercised_model_is_undecided, 'linearizable', ['r read'], 'no client wrote anything'),
    (unexercised_model_is_undecided, 'linearizable', ['w write'], 'no read of a written key'),
    (unexercised_model_is_undecided, 'read-your-writes', ['w write', 'r read'], 'after writing'),
    (unexercised_model_is_undecided, 'monotonic-reads', ['w write', 'r read'], 'more than one'),
    read_at_once_is_stale, expired_entry_is_not_divergence, growing_lag_is_one_alert,
    violations_are_alerts, lost_timestamp_is_the_cause, failed_read_is_named,
    unfinished_operations_are_counted, transaction_model_needs_a_transaction,
    logged_write_that_is_never_applied_is_the_cause,
    alert_on_convergence_gives_a_bound, cause_names_the_node_that_answered_after_a_redirect,
    *[(alert_has_the_time_of_the_first_violation, *case) for case in (
        ([{'model': 'linearizable'}], 2.5),
        ([{'model': 'linearizable', 'key': 'y'}], 6.5),
        ([{'model': 'bounded-staleness', 'within': '3s'}], 5.5),
        ([{'model': 'bounded-staleness', 'within': bound} for bound in ('3s', '1s')], 3.5))],
]))
