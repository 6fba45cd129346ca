#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The monitor, the metrics and the explanations agree with what happened in the run."""

import json
import random
import re
import sys
from pathlib import Path

from command import DATA, cli, contains, run_claims, verdicts, write_variant
from tap import same, sample_size

SECOND = 10**9
N_SEEDS_MAX = 24
N_SEEDS = sample_size(4, 12)


def monitor(file, *words):
    return cli('monitor', file, '-fjson', *words, status=(0, 3, 4)).json


def alerts(report, kind):
    return [each for each in report['safety-alerts'] if each['kind'] == kind]


def lags(report):
    return {each['id']: round(each['lag'] / SECOND) for each in report['replicas']}


def split_brain_is_an_alert():
    report = monitor('split-brain.json')
    same([(round(each['from'] / SECOND), each['to']) for each in report['divergences']],
         [(2, None)])
    alert, = alerts(report, 'split-brain')
    same((round(alert['from'] / SECOND), alert['to']), (2, None))
    contains(alert['replicas'], 'A')
    same(lags(report), {'A': 18, 'B': 0, 'C': 0})
    contains(cli('monitor', 'split-brain.json', '-fopenmetrics', status=3).out,
             'quorate_split_brains_total 1\n')


def split_brain_says_what_was_acknowledged():
    for words, is_acknowledged in (
            (['mongodb'], False), (['redis'], True),
            (['redis', '--set=options.replication=semi-synchronous'], False),
            (['mongodb', '--set=options.replication=asynchronous'], True)):
        text = ' '.join(cli('monitor', *words).out.split())
        contains(text, 'with conflicting logs')
        same((words, 'no client received an acknowledgement' in text, 'Lost write:' in text),
             (words, not is_acknowledged, is_acknowledged))


def three_primaries_are_three_pairs():
    """A logged write conflicts with every later primary, because their logs lack it."""
    writes = [{'at': f'{at}ms', 'do': 'write', 'client': name, 'key': name, 'value': '1'}
              for name, at in (('a', 700), ('b', 750), ('c', 800))]
    Path('three-primaries.json').write_text(json.dumps({
        'quorate': 1, 'seed': 3, 'until': '2s', 'protocol': 'primary-backup',
        'options': {'fail-over': 'manual', 'fail-over-loss': 'accepted',
                    'replication': 'asynchronous'},
        'nodes': ['A', 'B', 'C'], 'network': {'latency': '5ms'},
        'clients': [{'id': name, 'at': name.upper(), 'tries': 1} for name in 'abc'],
        'script': [{'at': '200ms', 'do': 'partition', 'groups': [['A'], ['B'], ['C']]},
                   {'at': '300ms', 'do': 'promote', 'node': 'B'},
                   {'at': '400ms', 'do': 'promote', 'node': 'C'},
                   *writes, {'at': '1200ms', 'do': 'heal'}]}), encoding='utf-8')
    report = monitor('three-primaries.json')
    same([(''.join(each['replicas']), round(each['from'] / SECOND, 2),
           round(each['to'] / SECOND, 1)) for each in alerts(report, 'split-brain')],
         [('AB', 0.7, 1.2), ('AC', 0.7, 1.2), ('BC', 0.75, 1.2)])
    contains(cli('monitor', 'three-primaries.json').out, 'Periods with two leaders: 3',
             'A and B: from 500 ms', 'A and C: from 600 ms', 'B and C: from 600 ms')


def deposed_raft_leader_is_no_split_brain():
    same(monitor('raft-stale-read')['safety-alerts'], [])
    # Its stale read is the only alert.
    result = cli('monitor', 'raft-stale-read', '--fail-on-alert')
    contains(result.out, 'Alerts: 1 ', 'linearizable is violated')


def equal_versions_can_diverge():
    report = monitor('reused-replica-id.json')
    same(report['divergences'][-1]['to'], None)
    alert, = alerts(report, 'no-convergence')
    contains(alert['message'], '{a}', '{b}')
    same(report['unchecked-updates'], 2)


def rollback_leaves_no_lag():
    report = monitor('stale-backup-promoted.json')
    same(lags(report), {'A': 0, 'B': 0, 'C': 0})
    same(report['alerts'], [])
    assert report['divergences'][-1]['to'] < 4 * SECOND


def abandoned_write_leaves_no_lag():
    script = json.loads(Path('stale-backup-promoted.json').read_bytes())['script']
    report = monitor(write_variant('down.json', 'stale-backup-promoted.json', expect=[],
                                   script=script[:5],
                                   options={'replication': 'asynchronous',
                                            'fail-over-loss': 'accepted'}))
    same(lags(report)['C'], 0)
    same([each['value'] for each in alerts(report, 'lost-write')], ['2'])


def lost_writes_are_named(file, *values):
    report = monitor(file)
    same([each.get('value') for each in alerts(report, 'lost-write')], list(values))
    cli('monitor', file, '--threshold=1h', '--fail-on-alert', '--no-fail-on-anomaly',
        status=3 if values or report['violation-alerts'] else 0)


def bundled(name):
    return DATA / 'scenarios' / f'{name}.quorate.json'


def later_write_does_not_hide_a_replaced_entry():
    file = bundled('raft-membership-bug')
    later = {'at': '600ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 3}
    report = monitor(write_variant('later.json', file, expect=[],
                                   script=[*json.loads(file.read_bytes())['script'], later]))
    assert report['divergences'][-1]['to'] is not None
    same([(each['client'], each['value']) for each in alerts(report, 'lost-write')], [('bob', '1')])


def with_script(protocol, script, **changes):
    """Client a stays at A, and client b at B."""
    Path('script.json').write_text(json.dumps({
        'quorate': 1, 'protocol': protocol, 'nodes': list('ABC'), 'until': '15s', 'script': script,
        'clients': [{'id': node.lower(), 'at': node, 'tries': 1, 'staying': True} for node in 'AB'],
        **changes}), encoding='utf-8')
    return 'script.json'


def repeated_value_does_not_hide_a_rollback():
    lost_writes_are_named(isolated_primary(access('2s', 'a', 2), {'at': '3s', 'do': 'heal'},
                                           access('4s', 'b', 2)), '2')


def erased_write_is_lost(protocol):
    script = [access('1s', 'a', 1), {'at': '2s', 'do': 'lose-disk', 'node': '@all'}]
    lost_writes_are_named(with_script(protocol, script), '1')
    lost_writes_are_named(with_script(protocol, [
        *script, {'at': '3s', 'do': 'restart', 'node': '@all'}, access('9s', 'a', 1)]), '1')
    lost_writes_are_named(with_script(protocol, [script[0], {**script[1], 'do': 'crash'}]))
    lost_writes_are_named(with_script(protocol, [
        script[0], {'at': '9s', 'do': 'lose-disk', 'node': 'A'},
        {'at': '9s', 'do': 'crash', 'node': ['B', 'C']}]))


def erased_deletion_is_lost(protocol, options):
    """Only A has the deletion, and nothing repairs A after it loses its disk."""
    script = [access('500ms', 'a', 1), {'at': '2s', 'do': 'isolate', 'node': 'A'},
              {**access('2200ms', 'a'), 'do': 'remove'}]
    erasure = {'at': '2500ms', 'do': 'lose-disk', 'node': 'A', 'lasts': '300ms'}
    alert, = alerts(monitor(with_script(protocol, [*script, erasure], options=options)),
                    'lost-write')
    same((alert.get('value'), alert['from']), (None, 2.5 * SECOND))
    for harmless in (script, [*script, {**erasure, 'node': 'B'}], [script[0], script[2], erasure]):
        lost_writes_are_named(with_script(protocol, harmless, options=options))
    file = with_script(protocol, [*script, {**erasure, 'node': '@all'}], options=options)
    same((monitor(file)['undecided-writes'], alerts(monitor(file), 'lost-write')), (2, []))
    contains(cli('monitor', file, '--threshold=1h', '--fail-on-alert', status=4).err, 'undecided')


def hinted_write_is_followed():
    """B, C and E are responsible for x, so A and D store the write only as hints."""
    script = [{'at': '300ms', 'do': 'partition', 'groups': [['A', 'D', 'a']], 'lasts': '2s'},
              access('500ms', 'a', 1)]
    erasure = {'at': '1500ms', 'do': 'lose-disk', 'node': ['A', 'D'], 'lasts': '100ms'}
    changes = {'options': {'sloppy-quorum': True}, 'nodes': list('ABCDE')}
    for earlier in [], [access('50ms', 'a', 0)]:
        lost_writes_are_named(with_script('quorum-store', [*earlier, *script, erasure], **changes),
                              '1')
        lost_writes_are_named(with_script('quorum-store', [*earlier, *script], **changes))
        same(lags(monitor(with_script('quorum-store', [*earlier, *script], **changes,
                                      until='1700ms'))), {'B': 1, 'C': 1, 'E': 1})


def reused_term_and_index_lose_the_write(fault):
    """B and C lose their disks, and commit another entry at index 2 in term 1."""
    file = with_script('raft', [
        {'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}, access('500ms', 'a', 1),
        {'at': '1s', 'node': 'A', **fault},
        {'at': '1100ms', 'do': 'lose-disk', 'node': ['B', 'C'], 'lasts': '100ms'},
        {**access('2800ms', 'b', 2), 'key': 'y'}], until='8s', network={'latency': '10ms'},
        options={'pre-vote': True, 'check-quorum': True, 'sessions': False},
        clients=[{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}])
    lost_writes_are_named(file, '1')
    same(lags(monitor(file)), {'A': 5, 'B': 0, 'C': 0})
    if fault['do'] == 'isolate':
        contains(alerts(monitor(file), 'no-convergence')[0]['message'],
                 'key x has had “1” on A but no value on B')


def compacted_write_is_lost_with_the_snapshot():
    script = [*(access(f'{n}s', 'a', n) for n in range(1, 6)),
              {'at': '7s', 'do': 'lose-disk', 'node': '@all'}]
    report = monitor(with_script('raft', script, options={'snapshot-entries': 2}))
    same([each['from'] for each in alerts(report, 'lost-write')], [7 * SECOND] * 5)


def reissued_version_lags():
    report = monitor(with_script('gossip', [
        access('200ms', 'a', 1), {'at': '1500ms', 'do': 'isolate', 'node': 'A', 'lasts': '2s'},
        {'at': '2s', 'do': 'lose-disk', 'node': 'A', 'lasts': '100ms'}, access('3s', 'a', 3)],
        options={'strategy': 'anti-entropy', 'interval': '200ms'}))
    same(lags(report), {'A': 0, 'B': 12, 'C': 12})


def last_primary_of_an_epoch_prevails():
    for fault, at in ('isolate', '1200ms'), ('isolate', '2s'), ('crash', '1100ms'):
        script = [access('500ms', 'a', 1), {'at': '1s', 'do': 'isolate', 'node': 'A'},
                  access(at, 'a', 2), {'at': '1200ms', 'do': fault, 'node': 'A'},
                  access('2500ms', 'b', 3)]
        report = monitor(with_script(
            'primary-backup', script, fault='ignore-epochs',
            options={'replication': 'asynchronous', 'fail-over-loss': 'accepted'}))
        same([each['value'] for each in alerts(report, 'lost-write')], ['2'])
        same((lags(report)['B'], lags(report)['C']), (0, 0))


def chaos(seed, *kinds):
    """Returns writes of two values, and faults that end well before the run does."""
    draw = random.Random(seed)
    return [*(access(f'{at}ms', draw.choice('ab'), draw.choice([1, 2]))
              for at in range(500, 9000, 250)),
            *({'at': f'{at + draw.randrange(400)}ms', 'do': draw.choice(kinds),
               'node': draw.choice('ABC'), 'lasts': f'{draw.randrange(300, 1200)}ms'}
              for at in range(1000, 9000, 1700))]


def alerts_agree_with_the_protocol():
    """Primary-backup replication counts its lost writes from the state of its nodes."""
    total = 0
    for seed in range(N_SEEDS):
        script = chaos(seed, 'isolate', 'isolate', 'crash', 'lose-disk')
        options = {'replication': 'asynchronous', 'fail-over-loss': 'accepted'}
        n_lost = len(alerts(monitor(with_script('primary-backup', script, options=options)),
                            'lost-write'))
        cli('run', with_script('primary-backup', script, options=options, expect=[
            {'measure': 'lost-writes', 'statistic': 'max', 'at-least': n_lost, 'at-most': n_lost}]))
        total += n_lost
    assert total > N_SEEDS / 2


def overlapping_faults(protocol, options, seed, is_unique):
    """Returns the lost writes, without their values, and the number of undecided writes."""
    draw = random.Random(seed)
    script = [{'at': f'{at + draw.randrange(400)}ms',
               'do': draw.choice(['isolate', 'crash', 'lose-disk']), 'node': draw.choice('ABC'),
               'lasts': f'{draw.randrange(300, 2500)}ms'} for at in range(1000, 9000, 900)]
    for at in range(500, 9000, 250):
        client, value = draw.choice('ab'), draw.choice([1, 2])
        script.append(access(f'{at}ms', client, at if is_unique else value))
    report = monitor(with_script(protocol, script, options=options))
    return ([(each['client'], each['acknowledged-at'], each['from'])
             for each in alerts(report, 'lost-write')], report['undecided-writes'])


def repeated_values_lose_the_same_writes(protocol, **options):
    total = 0
    for seed in range(N_SEEDS_MAX):
        # Losses are rare in some protocols, so the sample continues until it has one.
        if seed >= N_SEEDS and total > 0:
            break
        lost, n_undecided = overlapping_faults(protocol, options, seed, True)
        # After a lost disk, a write can remain in the log of a node other than the leader.
        if protocol not in ('raft', 'chain-replication'):
            same((seed, n_undecided), (seed, 0))
        repeated = overlapping_faults(protocol, options, seed, False)
        if protocol == 'causal-store':
            # Whether a write depends on a repeated value can be undecidable.
            assert set(repeated[0]) <= set(lost), seed
            assert len(repeated[0]) + repeated[1] >= len(lost), seed
        else:
            same((seed, repeated), (seed, (lost, n_undecided)))
        total += len(lost)
    assert total > 0


def repeated_values_agree_after_a_failover():
    repeated_values_lose_the_same_writes('primary-backup', replication='asynchronous',
                                         **{'fail-over-loss': 'accepted'})


def ambiguous_writes_are_undecided():
    removals = [{**access(at, 'a'), 'do': 'remove'} for at in ('2s', '3s')]
    siblings = [access(f'{at}s', 'a', 1) for at in (1, 2, 3)]
    file = with_script('quorum-store', siblings, options={'conflicts': 'siblings'})
    same(monitor(file)['undecided-writes'], 3)
    contains(cli('monitor', file).out, 'Writes whose loss is undecided: 3',
             'the write of “1” to x by a was acknowledged at 1.')
    cli('monitor', file, '--fail-on-alert', status=4)
    lost_writes_are_named(with_script('quorum-store', [access('1s', 'a', 1), *removals]))
    lost_writes_are_named(with_script('quorum-store', [access(f'{n}s', 'a', n) for n in (1, 2, 3)],
                                      options={'conflicts': 'siblings'}))
    assert 'undecided' not in cli('monitor', 'redis').out


def durable_protocol_loses_nothing(protocol):
    for seed in range(N_SEEDS // 4):
        lost_writes_are_named(with_script(protocol, chaos(seed, 'isolate', 'crash')))


def later_write_does_not_hide_a_stale_read():
    script = [access('1s', 'a', 1), {'at': '2s', 'do': 'isolate', 'node': 'B', 'lasts': '3s'},
              access('3s', 'a', 2), access('4s', 'b'), access('8s', 'a', 1)]
    contains(cli('monitor', with_script('replicated-register', script), '-fopenmetrics').out,
             'quorate_stale_reads_total 1\n')


def low_interval_contradicts_the_rating():
    patterns = cli('spectrum', '--seeds=3', '--set=replicas=4', '--set=regions=2',
                   '-fjson').json['patterns']
    same(patterns['causal']['textbook']['partition-tolerance'], 'differs')


def writes_are_lost_at_the_rollback():
    """The deposed primary overwrites its own writes long before it rejoins."""
    report = monitor('redis')
    split_brain, = alerts(report, 'split-brain')
    lost = alerts(report, 'lost-write')
    assert len(lost) > 1
    assert all(each['from'] >= split_brain['to'] for each in lost)


def text_is_titled_and_short():
    same(cli('monitor', 'split-brain.json').out.splitlines()[0],
         'Primary-backup replication, until 20 s')
    n_alerts = len(monitor('cassandra', '--threshold=1ms')['alerts'])
    contains(cli('monitor', 'cassandra', '--threshold=1ms').out,
             f'… and {n_alerts - 10} more alerts')


def patterns_keep_their_guarantees(file, *words, n_converging=5):
    text = cli('spectrum', '-v', file, '--seeds=2', *words).out
    assert 'not measured:' not in text
    same([line.count('guaranteed') for line in text.splitlines()
          if line.startswith('Consistency:')], [1, 2, 3, 3, 3, n_converging])


def spectrum_ignores_fallbacks():
    """A node stays down, so only the two synchronous patterns guarantee convergence."""
    patterns_keep_their_guarantees('practice-degrade-own-write', n_converging=2)


def spectrum_adapts_named_routes():
    workload = {'rate': '20/s', 'keys': 1}
    file = write_variant('routes.json', 'split-brain.json', nodes=list('ABCDE'), until='2s',
                         script=[], expect=[],
                         clients=[{'id': 'p', 'write-to': 'A', 'read-from': ['B', 'E'],
                                   'workload': workload},
                                  {'id': 'r', 'write-to': 'E', 'workload': workload}])
    patterns_keep_their_guarantees(file, '--set=replicas=3')


def spectrum_ignores_roles():
    """A is down, and one of the two clients is at B, which needs no primary."""
    row, = (line for line in cli('spectrum', '-v', 'postgresql', '--seeds=1').out.splitlines()
            if line.startswith('Availability, node down'))
    assert int(row.split()[-2]) >= 50, row


def spectrum_scales_the_partition():
    text = ' '.join(cli('spectrum', '-v', '--seeds=1', '--set=round-trip=1s').out.split())
    contains(text, 'partitioned for 20 s', 'scaled in proportion',
             'Minority side: reads 0 %', 'Minority side: writes 0 %')


def spectrum_names_the_range():
    contains(cli('spectrum', '--set=cut=0s', status=1).err, 'from 1 s to 1 min')


def spectrum_of(script, workload=None):
    """Returns the text and the JSON patterns, with one client at each of three nodes."""
    clients = [{'id': node.lower(), 'at': node, 'tries': 1} for node in 'ABC']
    for client in clients if workload else []:
        client.update(workload=workload, tries=3)
    Path('load.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'nodes': list('ABC'), 'until': '9s',
        'network': {'latency': '10ms'}, 'clients': clients, 'script': script}), encoding='utf-8')
    words = 'spectrum', 'load.json', '--seeds=2'
    return cli(*words, '-v').out, cli(*words, '-fjson').json['patterns']


def access(at, client, value=None):
    action = {'at': at, 'do': 'read', 'client': client, 'key': 'x'}
    return action if value is None else {**action, 'do': 'write', 'value': value}


def violations(text, model):
    row, = (line for line in text.splitlines() if line.startswith(f'Consistency: {model}'))
    return re.split(' {2,}', row)[1:]


def lost_disk_voids_every_guarantee():
    text, _ = spectrum_of([access('1s', 'a', 1), access('1500ms', 'a'),
                           {'at': '2s', 'do': 'lose-disk', 'node': '@all', 'lasts': '100ms'},
                           access('7s', 'a')])
    same(violations(text, 'linearizable')[:2], ['violated in 2 of 2*', 'violated in 2 of 2'])
    assert 'guaranteed' not in text
    contains(' '.join(text.split()), 'assumes that no disk is lost')


def permanent_crash_voids_only_convergence():
    """A's write reaches B but not C, and only A would retransmit it."""
    script = [access('1s', 'c', 1), {'at': '2s', 'do': 'isolate', 'node': 'C', 'lasts': '1s'},
              access('2100ms', 'a', 2), access('7s', 'b'), access('8s', 'c')]
    crash = {'at': '2800ms', 'do': 'crash', 'node': 'A'}
    text, _ = spectrum_of([*script, crash])
    same(violations(text, 'eventual')[:3], ['guaranteed', 'guaranteed', 'violated in 2 of 2*'])
    same(violations(text, 'causal')[2], 'guaranteed')
    assert '*' not in spectrum_of([*script, {**crash, 'lasts': '1s'}])[0]


def pause_does_not_count_as_latency():
    _, patterns = spectrum_of([{'at': '1s', 'do': 'pause', 'node': '@all', 'lasts': '500ms'}],
                              {'rate': '10/s', 'reads': 0.5})
    same(patterns['eventual']['write-99']['mean'], SECOND // 1000)


def crash_does_not_count_against_the_partition():
    _, patterns = spectrum_of([{'at': '2s', 'do': 'isolate', 'node': 'A'},
                               {'at': '4s', 'do': 'crash', 'node': 'A'}],
                              {'rate': '10/s', 'reads': 0.5})
    same([patterns['causal'][cost]['mean'] for cost in ('cut', 'small-reads', 'small-writes')],
         [1, 1, 1])


def final_readers_are_not_counted_as_clients():
    file = write_variant('ends.json', 'queued-writes.json', until='4s', ending={'at': '1s'})
    n_clients = len(json.loads(Path(file).read_bytes())['clients'])
    contains(cli('spectrum', file, '--seeds=1', '-fjson').json['workload'],
             f'clients: {n_clients};')


def spectrum_of_four_nodes(**changes):
    clients = [{'id': f'c{i}', 'at': f'n{i}', 'workload': {'rate': '10/s'}} for i in (1, 4)]
    Path('four.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'nodes': 4, 'until': '3s',
        'network': {'latency': '50ms'}, 'clients': clients, **changes}), encoding='utf-8')
    return cli('spectrum', 'four.json', '--seeds=2', '-fjson').json['patterns']


def even_split_has_no_minority_side():
    for group, share in (['n3', 'n4'], None), (['n4'], 1):
        script = [{'at': '1s', 'do': 'partition', 'groups': [group]}]
        figure = spectrum_of_four_nodes(script=script)['eventual'].get('small-writes')
        same(figure and figure['mean'], share)


def latency_excludes_the_first_election():
    # An operation issued before there is a leader would take longer than the later one.
    late = {'at': '2s', 'do': 'write', 'client': 'c', 'key': 'x', 'value': 2}
    early = {**late, 'at': '1ms', 'value': 1}
    alone, both = (spectrum_of_four_nodes(clients=[{'id': 'c', 'at': 'n1'}], script=[
        *writes, {'at': '2500ms', 'do': 'read', 'client': 'c', 'key': 'x'}])['strong']['write-99']
                   for writes in ([late], [early, late]))
    same(round(both['mean'] / 10**7), round(alone['mean'] / 10**7))


def divided_region_is_stated():
    for regions, is_divided in (2, True), (4, False):
        report = cli('spectrum', '--seeds=1', '--set=replicas=4', f'--set=regions={regions}',
                     '-fjson').json
        same('divides a region' in report['workload'], is_divided)


def intervals_stay_within_their_limits():
    text = cli('spectrum', '-v', '--seeds=2', '--set=replicas=3').out
    assert re.search(r'\(0 %–|–100 %\)', text), text
    for mean, margin in re.findall(r'(\d+) % ± (\d+) %', text):
        assert int(margin) <= min(int(mean), 100 - int(mean)) + 1, text


def spectrum_crashes_the_leader():
    """Clients wait out a timeout, which is half of the outage, unless only a follower crashed."""
    n_measured = 0
    for seed in range(1, 7):
        patterns = cli('spectrum', '--seeds=1', f'--seed={seed}', '-fjson').json['patterns']
        assert patterns['strong']['node-down']['mean'] < 0.6, seed
        same(patterns['strong']['textbook']['availability'], 'agrees')
        if 'node-down' in patterns['sequential']:
            n_measured += 1
            assert patterns['sequential']['node-down']['mean'] < 0.99, seed
    assert n_measured >= 5


def spectrum_under_heavy_loss():
    """In both runs, another node leads Raft at the crash. Every pattern but Weak converges."""
    patterns = cli('spectrum', '--seeds=2', '--set=loss=0.5', '-fjson').json['patterns']
    assert 'node-down' not in patterns['strong']
    same(patterns['strong']['textbook']['availability'], 'unknown')
    same([name for name, each in patterns.items() if each['violated']['eventual']], ['weak'])


def two_sided_write(*faults):
    """Both sides of a partition write the same value."""
    Path('same.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'replicated-register', 'nodes': list('ABC'), 'until': '9s',
        'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}],
        'script': [{'at': '1s', 'do': 'isolate', 'node': 'A'}, access('1100ms', 'a', 7),
                   access('1200ms', 'b', 7), *faults]}), encoding='utf-8')
    return 'same.json'


def equal_values_lag_without_diverging():
    report = monitor(two_sided_write())
    same(lags(report), {'A': 8, 'B': 0, 'C': 0})
    assert report['divergences'][-1]['to'] < 3 * SECOND
    same(report['safety-alerts'], [])


def crashed_replica_is_offline():
    contains(cli('monitor', two_sided_write()).out, 'over the threshold')
    text = cli('monitor', two_sided_write({'at': '2s', 'do': 'crash', 'node': 'A'})).out
    assert 'A is offline' in text and 'over the threshold' not in text, text


def headline_agrees_with_the_table(kind, *words):
    text = cli('spectrum', '-v', *words).out
    row, = (line for line in text.splitlines() if line.startswith(f'{kind.title()} latency, med'))
    cells = [re.split(r' [±(]', cell)[0] for cell in re.split(' {2,}', row)[1:]]
    same(text.splitlines()[0],
         f'The median {kind} latency is {cells[0]} under Strong and {cells[3]} under Eventual.')


def missing_metric_is_named():
    text = cli('spectrum', '-v', '--seeds=1', '--set=reads=0').out
    same(len(re.findall('latency: .* writes were measured, but reads were not', text)), 6)


def repeated_value_is_not_stale():
    _, patterns = spectrum_of([access('1s', 'a', 1), access('2s', 'a', 2), access('3s', 'a', 1),
                               access('4s', 'a')])
    same({each['old']['mean'] for each in patterns.values()}, {0})


def minority_writes_are_explained():
    report = cli('spectrum', '--seeds=2', '--set=loss=0.5', '-fjson').json
    assert report['patterns']['sequential']['small-writes']['mean'] > 0
    same(report['patterns']['sequential']['textbook']['partition-tolerance'], 'unknown')
    contains(report['workload'], 'only the primary and one backup')


def isolated_primary(*script):
    """A is isolated at 1 s, and B takes over before 2 s."""
    Path('two.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'primary-backup', 'nodes': list('ABC'), 'until': '5s',
        'options': {'replication': 'asynchronous', 'fail-over-loss': 'accepted'},
        'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}],
        'script': [access('500ms', 'a', 1), access('600ms', 'b'),
                   {'at': '1s', 'do': 'partition', 'groups': [['A'], ['B', 'C']]}, *script]}),
        encoding='utf-8')
    return 'two.json'


def serving_deposed_primary_is_a_split_brain():
    for script in [access('4s', 'a')], [access('3s', 'b', 3), access('4s', 'a')]:
        alert, = monitor(isolated_primary(*script))['safety-alerts']
        contains(alert['message'], 'Split brain: A served a client as primary at 4')
        cli('monitor', 'two.json', '--fail-on-alert', status=3)


def idle_leaders_are_listed():
    report = monitor(isolated_primary(access('4s', 'b')))
    same([(each['deposed'], each['from'] // SECOND, each['to'])
          for each in report['leader-overlaps']], [('A', 1, None)])
    same(report['safety-alerts'], [])
    contains(cli('monitor', 'two.json').out, 'Periods with two leaders: 1')
    overlap, = monitor(isolated_primary({'at': '3s', 'do': 'heal'}))['leader-overlaps']
    same(overlap['to'] // SECOND, 3)
    same(len(monitor('raft-stale-read')['leader-overlaps']), 1)


def overwritten_write_is_lost_with_its_successor():
    lost_writes_are_named(isolated_primary(access('2s', 'a', 2), access('3s', 'a', 4)), '2', '4')


def manual_failover_promises_no_majority_side():
    for database in 'postgresql', 'cosmos-db':
        for words in ['e-commerce'], ['--settings'], ['fresh', 'one-by-one', 'go-on']:
            text = ' '.join(cli('advise', *words, '-d', database).out.split())
            assert 'majority side' not in text and 'minority partition' not in text, text
        contains(text, "only on the primary's side", 'or on both sides')


def reference_error_names_the_protocol():
    Path('one.strategy.json').write_text(json.dumps({
        'quorate-strategy': 1, 'title': 'One', 'data': [{'name': 'x', 'model': 'linearizable'}]}),
        encoding='utf-8')
    contains(cli('advise', 'one.strategy.json', '--run', '--set=options.x=1', status=1).err,
             'raft reference scenario: /options/x')


def overload_shows_different_rates():
    Path('edge.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'nodes': list('ABC'),
        'clients': [{'id': 'a', 'at': 'A', 'workload': {'rate': '22.5/s', 'reads': 0}},
                    {'id': 'c', 'at': 'C', 'workload': {'rate': '10/s', 'reads': 1}}],
        'options': {'reads': 'local'}}), encoding='utf-8')
    (offered, completed), = re.findall(r'offered ([\d.]+) operations/s but completes ([\d.]+)/s',
                                       cli('run', 'edge.json').err)
    assert 0 < float(offered) - float(completed) < 0.05, (offered, completed)


def small_run(protocol, script, **more):
    Path('small.json').write_text(json.dumps({
        'quorate': 1, 'protocol': protocol, 'nodes': ['A', 'B', 'C'], 'clients': ['a'],
        'until': '10s', 'script': script, **more}), encoding='utf-8')
    return 'small.json'


def only_client_writes_cause_lag():
    script = [{'at': '1ms', 'do': 'crash', 'node': 'C'},
              {'at': '2s', 'do': 'read', 'client': 'a', 'node': 'A'}]
    for protocol in ('raft', 'multi-paxos', 'primary-backup', 'chain-replication', 'quorum-store'):
        same((protocol, monitor(small_run(protocol, script))['lag-max']), (protocol, 0))
    script += [{'at': '6s', 'do': 'write', 'client': 'a', 'value': 1},
               {'at': '8s', 'do': 'read', 'client': 'a'}]
    report = monitor(small_run('raft', script, options={'reads': 'log'}))
    same((lags(report)['C'], report['replicas'][2]['missing-versions']), (4, 1))


def jump_in_lag_is_explained():
    file = small_run('quorum-store', [{'at': '1s', 'do': 'write', 'client': 'a', 'value': 1},
                                      {'at': '8s', 'do': 'lose-disk', 'node': 'A'}])
    contains(cli('monitor', file).out, 'At 8 s, A lost a write that it had stored.')


def crash_run(protocol, options, node, at):
    nodes = 'ABCM' if protocol == 'chain-replication' else 'ABC'
    Path('crash.json').write_text(json.dumps({
        'quorate': 1, 'protocol': protocol, 'options': options, 'until': '12s',
        'nodes': [{'id': each} for each in nodes], 'clients': [{'id': 'a', 'at': 'A'}],
        'script': [{'at': '1500ms', 'do': 'write', 'client': 'a', 'key': 'x', 'value': 1},
                   {'at': at, 'do': 'crash', 'node': node, 'lasts': '100ms'}],
        'monitor': {'threshold': '2s'}}), encoding='utf-8')
    return 'crash.json'


def short_crash_raises_no_alert(protocol):
    for node in ('A', 'B', 'C', '@all'):
        text = cli('monitor', crash_run(protocol, {}, node, '6500ms'), '--fail-on-alert').out
        assert 'lost a write' not in text, text


def reported_jumps_are_on_the_curve():
    n_jumps = 0
    for node in ('A', 'B', '@all'):
        file = crash_run('primary-backup', {'replication': 'in-sync', 'flush-interval': '30s'},
                         node, '2s')
        worst = {each['id']: each['lag-max'] for each in monitor(file)['replicas']}
        text = ' '.join(cli('monitor', file).out.split())
        for name, lag, unit in re.findall(r'(\w+) lost a write .*? jumped to (\S+) (m?s)', text):
            assert float(lag) * {'s': SECOND, 'ms': 10**6}[unit] <= worst[name], text
            n_jumps += 1
    assert n_jumps > 0


def advice_says_that_set_changed_the_runs():
    strategy = min(Path(DATA, 'strategies').glob('*.strategy.json'))
    for words in ([], ['--set=until=5s']):
        text = cli('advise', strategy, '--run', '--seed=1', *words).out
        same('--set changed the simulated configuration' in text, bool(words))


def lost_write_names_the_final_value():
    alert, = alerts(monitor(small_run('quorum-store', [
        {'at': '1ms', 'do': 'skew', 'by': '5s', 'node': 'A'},
        {'at': '1s', 'do': 'write', 'client': 'a', 'value': 1, 'node': 'A'},
        {'at': '2s', 'do': 'write', 'client': 'b', 'value': 2, 'node': 'B'}],
        clients=[{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}])), 'lost-write')
    contains(alert['message'], 'was not retained; at the end of the run, x has “1” on A')


def lag_alone_can_fail():
    cli('monitor', 'raft-stale-read', '--threshold=1ms')
    cli('monitor', 'raft-stale-read', '--threshold=1ms', '--fail-on-alert', status=3)


def response_time_includes_queueing():
    """The last of n writes is due near n / 100 s after the start, and ends at 10 s."""
    expect = [{'measure': 'response-time', 'statistic': 'max', 'at-least': '4.5s',
               'at-most': '5.5s'},
              {'measure': 'write-latency', 'statistic': 'max', 'at-most': '25ms'}]
    result = cli('run', write_variant('queue.json', 'queued-writes.json', expect=expect))
    contains(result.err, 'offered load exceeds throughput', '100 operations/s')
    clients = [{'id': 'p', 'at': 'A', 'workload': {'rate': '20/s', 'reads': 0}}]
    same(cli('run', write_variant('light.json', 'queued-writes.json', clients=clients)).err, '')


def stall_ends_when_nothing_is_pending():
    script = json.loads(Path('one-timeout.json').read_bytes())['script']
    later = {'at': '15s', 'do': 'write', 'client': 'p', 'key': 'x', 'value': 2}
    for file in ('one-timeout.json',
                 write_variant('later.json', 'one-timeout.json', script=[*script, later])):
        same(cli('run', file, '-fjson').json['without-progress'],
             [{'from': 600_000_000, 'to': 1_600_000_000}])
        contains(cli('run', file, '-v').out, 'from 600 ms to 1.6 s')


def default_ending_decides_convergence():
    cli('run', 'default-ending.json')
    for file, verdict in (('default-ending.json', 'holds'), ('reused-replica-id.json', 'violated')):
        same(verdicts(cli('check', file, '-meventual', '-fjson', status=(0, 3)).json),
             {'eventual': verdict})
        cli('check', file, '-o', 'history.jsonl', status=(0, 3))
        same(verdicts(cli('check', 'history.jsonl', '-meventual', '-fjson', status=(0, 3)).json),
             {'eventual': verdict})


def slow_convergence_warns():
    changes = {'protocol': 'gossip', 'options': {'interval': '3s', 'strategy': 'anti-entropy'},
               'until': '30s', 'clients': [{'id': 'p', 'at': 'A'}, {'id': 'q', 'at': 'C'}],
               'script': [{'at': '100ms', 'do': 'isolate', 'node': 'A'},
                          {'at': '200ms', 'do': 'write', 'client': 'p', 'key': 'x', 'value': 1}]}
    file = write_variant('slow.json', 'default-ending.json', **changes, ending={'at': '1s'})
    contains(cli('run', file, status=3).err, 'final reads are due at 2 s')
    file = write_variant('slow.json', file, ending={'at': '1s', 'wait': '20s'})
    same(cli('run', file).err, '')
    same(cli('run', 'default-ending.json').err, '')


def ending_outlasts_a_long_partition():
    script = [{'at': '500ms', 'do': 'isolate', 'node': 'C'},
              {'at': '1s', 'do': 'write', 'client': 'p', 'key': 'x', 'value': 1},
              {'at': '7s', 'do': 'read', 'client': 'q', 'key': 'x'}]
    changes = {'script': script, 'ending': {'at': '8s'},
               'clients': [{'id': 'p', 'at': 'A'}, {'id': 'q', 'at': 'C'}]}
    cli('run', write_variant('long.json', 'default-ending.json', **changes))
    cli('run', write_variant('bound.json', 'default-ending.json', **changes,
                             expect=[{'model': 'eventual', 'within': '5s'}]), status=3)


def failed_seed_does_not_say_holds():
    file = write_variant('wrong.json', 'removed-then-written.json',
                         expect=[{'model': 'sequential'}])
    result = cli('sweep', file, '--seeds=1..1', '--failed', status=3)
    contains(result.out + result.err, 'sequential')
    assert 'holds' not in result.out + result.err


def spectrum_concludes_first():
    text = ' '.join(cli('spectrum', '-v', '--seeds=2', '--set=replicas=3').out.split())
    assert text.index('median write') < text.index('replicas: 3') < text.index('Read latency')
    rows = cli('spectrum', '--quorum=3', '--seeds=1').out.splitlines()[1:10]
    same([(row[:12], 'never stale' in row) for row in rows],
         [(f'R = {r}, W = {w}', r + w > 3) for r in (1, 2, 3) for w in (1, 2, 3)])
    contains(rows[1], 'not observed')


def violation_is_explained(file, model, *parts):
    contains(' '.join(cli('check', file, '-m', model, '-e', status=(0, 3)).out.split()), *parts)


sys.exit(run_claims('monitoring', [
    split_brain_is_an_alert, deposed_raft_leader_is_no_split_brain, equal_versions_can_diverge,
    rollback_leaves_no_lag, abandoned_write_leaves_no_lag,
    (lost_writes_are_named, 'stale-backup-promoted.json', '2'),
    (lost_writes_are_named, 'removed-then-written.json', '1'),
    (lost_writes_are_named, 'incident-clock-ahead', 'new', None),
    (lost_writes_are_named, 'incident-clock-ahead-prevented'),
    (lost_writes_are_named, 'incident-waited-too-short', 'paid', 'paid'),
    (lost_writes_are_named, 'incident-waited-too-short-prevented'),
    (lost_writes_are_named, 'raft-membership-bug', '1'),
    (lost_writes_are_named, 'raft-membership-fixed'),
    later_write_does_not_hide_a_replaced_entry, writes_are_lost_at_the_rollback,
    repeated_value_does_not_hide_a_rollback, alerts_agree_with_the_protocol,
    *((claim, protocol) for claim in (erased_write_is_lost, durable_protocol_loses_nothing)
      for protocol in ('raft', 'multi-paxos', 'primary-backup', 'chain-replication')),
    (erased_write_is_lost, 'gossip'), last_primary_of_an_epoch_prevails,
    (erased_deletion_is_lost, 'gossip', {'strategy': 'anti-entropy', 'interval': '200ms'}),
    (erased_deletion_is_lost, 'quorum-store', {'write-quorum': 1, 'read-quorum': 1}),
    *((repeated_values_lose_the_same_writes, protocol) for protocol in (
        'gossip', 'quorum-store', 'replicated-register', 'causal-store', 'raft',
        'chain-replication')),
    hinted_write_is_followed, reissued_version_lags, compacted_write_is_lost_with_the_snapshot,
    (reused_term_and_index_lose_the_write, {'do': 'crash'}),
    (reused_term_and_index_lose_the_write, {'do': 'isolate', 'lasts': '2s'}),
    repeated_values_agree_after_a_failover, ambiguous_writes_are_undecided,
    later_write_does_not_hide_a_stale_read, low_interval_contradicts_the_rating,
    text_is_titled_and_short, slow_convergence_warns,
    *((patterns_keep_their_guarantees, name) for name in (
        'cassandra', 'causal-store-moved-client', 'primary-backup-lost-write')),
    spectrum_ignores_fallbacks,
    spectrum_adapts_named_routes, spectrum_ignores_roles, spectrum_scales_the_partition,
    spectrum_names_the_range, split_brain_says_what_was_acknowledged,
    lost_disk_voids_every_guarantee, permanent_crash_voids_only_convergence,
    pause_does_not_count_as_latency, crash_does_not_count_against_the_partition,
    divided_region_is_stated, spectrum_crashes_the_leader, spectrum_under_heavy_loss,
    equal_values_lag_without_diverging, crashed_replica_is_offline,
    even_split_has_no_minority_side, latency_excludes_the_first_election,
    final_readers_are_not_counted_as_clients, intervals_stay_within_their_limits,
    (headline_agrees_with_the_table, 'read', '--seeds=1', '--set=reads=1'),
    (headline_agrees_with_the_table, 'write', '--seeds=4', '--seed=77', '--set=loss=0.5'),
    (headline_agrees_with_the_table, 'write', '--seeds=1', '--set=replicas=4', '--set=regions=2'),
    missing_metric_is_named, repeated_value_is_not_stale, minority_writes_are_explained,
    serving_deposed_primary_is_a_split_brain, idle_leaders_are_listed,
    three_primaries_are_three_pairs,
    overwritten_write_is_lost_with_its_successor, manual_failover_promises_no_majority_side,
    reference_error_names_the_protocol, overload_shows_different_rates,
    only_client_writes_cause_lag, jump_in_lag_is_explained, lost_write_names_the_final_value,
    *((short_crash_raises_no_alert, protocol) for protocol in (
        'raft', 'multi-paxos', 'primary-backup', 'chain-replication', 'quorum-store',
        'causal-store', 'replicated-register')),
    reported_jumps_are_on_the_curve, advice_says_that_set_changed_the_runs,
    lag_alone_can_fail, response_time_includes_queueing, stall_ends_when_nothing_is_pending,
    default_ending_decides_convergence, ending_outlasts_a_long_partition,
    failed_seed_does_not_say_holds, spectrum_concludes_first,
    (violation_is_explained, 'removed-then-written.json', 'linearizable',
     'after p had written 1', '#1 → #2 real-time #2 → #1 rw'),
    (violation_is_explained, 'redis-sentinel.jsonl', 'linearizable', 'Lost acknowledged write'),
    (violation_is_explained, 'pg-apply-standby-first.jsonl', 'monotonic-reads',
     'bob read 2 from x and then 1, which is older'),
    (violation_is_explained, 'pg-write-skew-repeatable-read.jsonl', 'repeatable-read',
     'REPEATABLE READ is snapshot isolation'),
], sample_step=2))
