#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What applications do: increments, evictions, locks and restarts, and the failures that public
bug reports describe. The scenarios and their verdicts are model-labelled."""

import json
import sys
from pathlib import Path

from command import cli, contains, run_claims, verdicts
from tap import same, sample_size


def act(at, do, **keys):
    return {'at': f'{at}ms', 'do': do, **keys}


def save(scenario):
    scenario = {'quorate': 1, 'until': '4s', 'nodes': ['A', 'B', 'C'],
                'network': {'latency': '10ms'}, **scenario}
    Path('s.json').write_text(json.dumps(scenario), encoding='utf-8')
    return 's.json'


def run(scenario, status=None, *words):
    return cli('run', save(scenario), '-fjson', *words, status=status).json


def warnings(scenario):
    return [each['id'] for each in run(scenario).get('warnings', [])]


def check(scenario, model, *words):
    return cli('check', save(scenario), '--model', model, '-fjson', *words,
               status=(0, 3, 4)).json['models'][0]


def changed(scenario, change):
    return {**scenario, **change,
            'options': {**scenario.get('options', {}), **change.get('options', {})}}


def backups(**options):
    return {'protocol': 'primary-backup',
            'options': {'replication': 'asynchronous', 'fail-over-loss': 'accepted',
                        **{key.replace('_', '-'): value for key, value in options.items()}}}


def two_transactions(value):
    return {'protocol': 'two-phase-commit', 'clients': ['a', 'b'],
            'options': {'isolation': 'read-committed'}, 'initial': {'@all': {'store': {'n': 5}}},
            'script': [act(100, 'transaction', client='a', value=value),
                       act(101, 'transaction', client='b', value=value),
                       act(1000, 'read', client='a', key='n', node='B')]}


def eviction(at, do='evict', **keys):
    return {'protocol': 'best-effort', 'options': {'propagation': 'nothing'},
            'clients': [{'id': 'r', 'at': 'B'}, {'id': 'w', 'at': 'A'}],
            'script': [act(10, 'write', client='w', value='old'), act(100, 'read', client='r'),
                       act(at, do, node='B', key='x', **keys), act(250, 'read', client='r'),
                       act(300, 'write', client='w', value='new'), act(900, 'read', client='r')]}


WRITE_THEN_READ = [act(1000, 'write', client='a', value=1), act(1001, 'read', client='a')]
REPLICA_READER = [{'id': 'a', 'write-to': '@primary', 'read-from': '@backup'}]
LOCK = {'protocol': 'lease-lock', 'nodes': ['lock', 'storage', 'w1', 'w2'], 'until': '8s',
        'options': {'lease': '1s', 'work-time': '3s', 'renew': False, 'fencing': False,
                    'rest-time': '0s'},
        'script': [act(100, 'acquire', node='w1'), act(200, 'acquire', node='w2')]}
HANDOVER = {**backups(read_only_backups=True), 'ending': {'at': '2s'}, 'until': '6s',
            'clients': [{'id': 'a', 'write-to': '@primary', 'workload': {
                'rate': '100/s', 'regular': True, 'reads': 0, 'fresh': 1, 'start': '950ms',
                'stop': '1100ms'}}],
            'script': [act(995, 'promote', node='B')]}
KILLED = [act(100, 'isolate', node='A'), act(110, 'write', client='a', value=1),
          act(250, 'crash', node='A'), act(2000, 'read', client='b')]

# The report, what it violates, its scenario, and the change that fixes it.
REPORTS = {
    'payloadcms/payload#16083': (
        'read-your-writes',
        {**backups(reads='local', execution_time='50ms'), 'clients': REPLICA_READER,
         'script': WRITE_THEN_READ},
        {'clients': [{'id': 'a', 'read-from': '@primary'}]}),
    'doctrine/mongodb-odm#2177': (
        'read-your-writes',
        {**backups(replication='majority', reads='local', execution_time='50ms'),
         'clients': REPLICA_READER, 'script': WRITE_THEN_READ},
        {'options': {'reads': 'primary'}}),
    'gravitational/teleport#16941': (
        'linearizable',
        {'protocol': 'raft', 'options': {'reads': 'local'}, 'script': WRITE_THEN_READ,
         'clients': [{'id': 'a', 'write-to': '@leader', 'read-from': '@follower'}]},
        {'options': {'reads': 'read-index'}}),
    'vitessio/vitess#7446': (
        'linearizable',
        {**backups(replication='semi-synchronous'),
         'clients': [{'id': 'a', 'at': 'A', 'tries': 1}, {'id': 'b', 'at': 'B'}],
         'script': [*KILLED, act(200, 'cancel-wait', node='A')]},
        {'script': KILLED}),
    'seaweedfs/seaweedfs#2198': (
        'read-your-writes',
        {'protocol': 'quorum-store', 'clients': ['a'],
         'options': {'read-level': 'local-one', 'write-level': 'local-quorum'},
         'script': [act(0, 'delay', message={'from': 'A', 'to': 'C'}, by='1s'),
                    act(100, 'write', client='a', value=1),
                    act(200, 'read', client='a', node='C')]},
        {'options': {'read-level': 'local-quorum'}}),
    'apache/kafka#22233': (
        'linearizable', {**HANDOVER, 'fault': 'promote-any'},
        {'options': {'replication': 'in-sync'}, 'ignore-warnings': ['overload']}),
    'doanduyhai/Achilles#213': (
        'read-your-writes',
        {'protocol': 'quorum-store', 'clients': ['a'],
         'nodes': [{'id': 'A', 'clock': {'offset': '200ms'}}, 'B', 'C'],
         'options': {'read-level': 'local-quorum', 'write-level': 'local-quorum'},
         'fault': 'trust-clock',
         'script': [act(500, 'remove', client='a', node='A'),
                    act(550, 'write', client='a', node='B', value=1),
                    act(1000, 'read', client='a', node='C')]},
        {'nodes': ['A', 'B', 'C']}),
    'redis/lettuce#3481': (
        'linearizable',
        {'protocol': 'best-effort', 'options': {'propagation': 'invalidate'},
         'clients': [{'id': 'r', 'at': 'B'}, {'id': 'w', 'at': 'A'}],
         'script': [act(10, 'write', client='w', value='old'), act(100, 'read', client='r'),
                    act(100, 'delay', message={'kind': 'VALUE'}, by='50ms'),
                    act(120, 'write', client='w', value='new'), act(900, 'read', client='r')]},
        {'options': {'leases': True}}),
    'tursodatabase/turso#5421': (
        'snapshot-isolation', two_transactions('write n n+1'),
        {'options': {'isolation': 'snapshot'}}),
    'dust-tt/dust#22171': ('linearizable', eviction(200), eviction(400)),
    'Azure-Samples/cosmos-db-design-patterns#32': (
        'no-lost-update', changed(LOCK, {'options': {'on-expiry': 'continue'}}),
        {'options': {'renew': True}}),
    'bitnami/charts#3202': (
        'linearizable',
        {**backups(restart='as-primary'), 'clients': [{'id': 'a', 'at': 'A'}],
         'script': [act(100, 'write', client='a', value=1),
                    act(200, 'lose-disk', node='A', lasts='2s'), act(3000, 'read', client='a')]},
        {'options': {'restart': 'as-backup'}}),
}


def is_reproduced_and_fixed(report):
    name, scenario, fix = REPORTS[report]
    kind = 'invariant' if name == 'no-lost-update' else 'model'
    for variant, verdict in (scenario, 'violated'), (changed(scenario, fix), 'holds'):
        result = run({**variant, 'expect': [{kind: name, 'verdict': verdict}]}, (0, 3))
        assert result['expectations'][0]['met'], (verdict, result['expectations'])
        same(result.get('warnings', []), [])


def a_restart_after_a_failover_leaves_two_primaries():
    scenario = REPORTS['bitnami/charts#3202'][1]
    run({**scenario, 'script': [*scenario['script'], act(300, 'promote', node='B')],
         'expect': [{'node': ['A', 'B'], 'field': 'role', 'is': 'primary'},
                    {'node': 'C', 'field': 'primary', 'is': 'B'},
                    {'invariant': 'one-primary-per-epoch', 'verdict': 'violated'},
                    {'invariant': 'prefix-order'}]})


def increments(protocol, second, **keys):
    return {'protocol': protocol, 'clients': ['a', 'b'],
            'script': [act(1000, 'increment', client='a', by=5, **keys),
                       act(second, 'increment', client='b', by=5, **keys),
                       act(3500, 'read', client='a')]}


def only_concurrent_increments_are_lost(protocol):
    keys = {'using': 'write'}
    scenario = increments(protocol, 1000, **keys)
    if protocol.endswith('-commit'):  # These abort one of two overlapping writes.
        scenario = increments(protocol, 1000, node='B', **keys)
        scenario['script'].append(act(0, 'delay', message={'to': 'b'}, by='300ms'))
    for model in 'serializable', 'linearizable':
        same(check(scenario, model)['anomaly'], 'lost-update')
    run({**increments(protocol, 2500, **keys),
         'expect': [{'model': 'serializable'}, {'client': 'a', 'nth': 3, 'value': 10}]})


def only_plain_writes_lose_increments_in_a_workload(protocol, using, seed):
    workload = {'think': '20ms', 'operations': 10, 'start': '500ms', 'using': using,
                'mix': {'increment': 1}}
    scenario = {'protocol': protocol, 'seed': seed, 'until': '9s',
                'network': {'latency': {'uniform': ['1ms', '20ms']}},
                'clients': [{'id': name, 'workload': workload} for name in 'abc'],
                'script': [act(8000, 'read', client='a', node='B')]}
    same(check(scenario, 'strict-serializable')['verdict'],
         'violated' if using == 'write' else 'holds')


def an_unanswered_sum_is_no_invented_value():
    scenario = two_transactions('increment n')
    scenario['clients'] = [{'id': 'a', 'tries': 1, 'timeout': '200ms'}, 'b']
    scenario['script'] = [act(0, 'drop', message={'kind': 'Reply'}), scenario['script'][0],
                          act(1000, 'transaction', client='b', value='read n')]
    run({**scenario, 'expect': [{'client': 'a', 'status': 'unknown'},
                                {'client': 'b', 'value': 'n=6'}, {'model': 'serializable'}]})


def a_transaction_computes(value, final):
    scenario = two_transactions(value)
    result = check(scenario, 'serializable')
    same((result['verdict'], result['anomaly']), ('violated', 'lost-update'))
    same(check(scenario, 'read-committed')['verdict'], 'holds')
    run({**scenario, 'expect': [{'client': 'a', 'nth': 2, 'value': final}]})


def equal_values_of_different_versions_are_no_lost_update():
    steps = [('w', 1), ('r', 1, 'w', 2), ('w', 1), ('r', 1, 'w', 2)]
    lines = [f'{{:process {i} :type {kind} :f :txn :value ['
             + ' '.join(f'[:{f} :x {value}]' for f, value in zip(step[::2], step[1::2])) + ']}'
             for i, step in enumerate(steps) for kind in (':invoke', ':ok')]
    for order, verdict in ((0, 1, 2, 3), 'holds'), ((0, 2, 1, 3), 'undecided'):
        Path('h.edn').write_text('\n'.join(lines[2 * i + k] for i in order for k in (0, 1)),
                                 encoding='utf-8')
        same(verdicts(cli('check', 'h.edn', '--model', 'serializable', '-fjson',
                          status=(0, 4)).json), {'serializable': verdict})


def a_removal_at_a_cache_evicts():
    scenario = eviction(200, 'remove', client='w')
    run({**scenario, 'expect': [{'client': 'r', 'nth': 2, 'value': 'old'},
                                {'measure': 'fetches', 'is': 2}]})


def actions_without_effect_are_reported():
    raft = {'protocol': 'raft', 'script': [act(10, 'fire', node='A', timer='election'),
                                           act(500, 'transfer', node='A', to='B')]}
    text = [act(10, 'write', value='tea'), act(500, 'increment')]
    for scenario, expected in [
            (HANDOVER, ['behind']),
            ({**backups(), 'script': [act(500, 'promote', node='B')]}, []),
            ({**backups(fail_over_loss='never'),
              'script': [act(10, 'crash', node='A'), act(50, 'promote', node='B')]},
             ['not-promoted']),
            (raft, []),
            ({**raft, 'script': [*raft['script'], act(400, 'crash', node='B')]}, ['not-promoted']),
            (LOCK, ['abandoned', 'abandoned']),
            ({**LOCK, 'script': [act(0, 'crash', node='lock'), LOCK['script'][0]]},
             ['not-granted']),
            ({'protocol': 'swim', 'script': [act(10, 'leave', node='C'),
                                             act(9000, 'isolate', node='C'),
                                             act(9100, 'join', node='C')], 'until': '12s'},
             ['not-joined']),
            (eviction(50), ['not-cached']),
            ({'protocol': 'two-phase-commit', 'script': [act(5, 'refuse', node='B')]}, ['no-vote']),
            ({**backups(), 'script': text}, ['not-a-number']),
            ({**backups(), 'script': [act(0, 'crash', node='@all'), text[1]]}, ['not-read']),
            ({**backups(), 'script': [act(5, 'write', key='n', value='n+1')]}, ['stored-as-text']),
            (two_transactions('read n, write n n*2'), ['stored-as-text'] * 2)]:
        same(warnings(scenario), expected)


def an_untested_incident_does_not_pass():
    replica = {**backups(execution_time='50ms'), 'clients': REPLICA_READER,
               'script': WRITE_THEN_READ, 'expect': [{'model': 'read-your-writes'}]}
    alone = {**two_transactions('increment n'), 'nodes': ['A'], 'initial': {},
             'script': two_transactions('increment n')['script'][:2],
             'expect': [{'model': 'serializable'}]}

    def bounded(within):
        return {**eviction(200), 'expect': [{'model': 'bounded-staleness', 'within': within}]}
    for scenario, status, is_unexercised, expected in [
            (replica, 4, True, ['redirected']),
            (changed(replica, {'options': {'reads': 'local'}}), 3, False, []),
            (changed(replica, {'options': {'reads': 'primary'}}), 0, False, []),
            ({**replica, 'clients': [{'id': 'a', 'read-from': 'A'}]}, 0, False, []),
            (alone, 4, True, ['no-participant']),
            ({**alone, 'nodes': ['A', 'B']}, 3, False, []),
            (bounded('5s'), 4, True, []), (bounded('700ms'), 0, False, []),
            (bounded('100ms'), 3, False, [])]:
        result = run(scenario, status, '--no-fail-on-anomaly')
        same(result['expectations'][0]['unexercised'], is_unexercised)
        same([each['id'] for each in result.get('warnings', [])], expected)


def abandoned_work_is_reported_without_a_script():
    busy = changed(LOCK, {'script': [], 'options': {'rest-time': '500ms'}})
    same(warnings(busy), ['abandoned'])
    assert '“acquire” was not completed' in run(LOCK)['warnings'][0]['message']
    for options in {'renew': True}, {'on-expiry': 'stop'}, {'lease': '1h', 'work-time': '1min'}:
        same(warnings(changed(busy, {'options': options})), [])


def divergence_names_the_stale_read():
    for first, second in ('A', 'B'), ('B', 'A'):
        scenario = eviction(200)
        scenario['script'] += [act(7000, 'read', client='w', node=first),
                               act(7500, 'read', client='w', node=second)]
        contains(cli('check', save({**scenario, 'until': '8s'}), '--model=eventual', status=3).out,
                 'read x → old')


def unsupported_increments_are_refused():
    for scenario, words in [
            (increments('gossip', 0, using='compare-and-set'), 'does not support the operation'),
            (increments('raft', 0, using='transaction'), 'cannot increment a key in a transaction'),
            ({**increments('replicated-register', 0), 'options': {'type': 'or-set'}}, '“add”')]:
        contains(cli('run', save(scenario), status=1).err, 's.json:1:', words)


sys.exit(run_claims('applications', [
    *((is_reproduced_and_fixed, report) for report in REPORTS),
    a_restart_after_a_failover_leaves_two_primaries,
    *((only_concurrent_increments_are_lost, protocol) for protocol in (
        'raft', 'multi-paxos', 'primary-backup', 'chain-replication', 'quorum-store', 'gossip',
        'causal-store', 'causal-broadcast', 'replicated-register', 'best-effort',
        'two-phase-commit', 'three-phase-commit', 'paxos-commit')),
    *((only_plain_writes_lose_increments_in_a_workload, *way, seed)
      for seed in range(sample_size(1, 10))
      for way in (('raft', 'write'), ('raft', 'compare-and-set'),
                  ('primary-backup', 'compare-and-set'), ('two-phase-commit', 'transaction'))),
    *((a_transaction_computes, *case) for case in (
        ('read n, write n 6', 6), ('write n n+1', 6), ('read n, write n n-2', 3),
        ('increment n', 6), ('increment n -7, increment n 3', 1))),
    an_unanswered_sum_is_no_invented_value, equal_values_of_different_versions_are_no_lost_update,
    a_removal_at_a_cache_evicts, actions_without_effect_are_reported,
    an_untested_incident_does_not_pass, abandoned_work_is_reported_without_a_script,
    divergence_names_the_stale_read, unsupported_increments_are_refused,
]))
