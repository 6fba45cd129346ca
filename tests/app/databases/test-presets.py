#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The database presets against histories of the real databases, and the features that they use."""

import json
import re
import sys
from pathlib import Path

from command import DATA, cli, contains, run_claims, verdicts, write_variant
from tap import same

PRESETS = DATA / 'scenarios' / 'presets'
RECORDED = Path(__file__).resolve().parents[1] / 'recorded'
MODELS = ('linearizable', 'sequential', 'causal', 'read-your-writes', 'monotonic-reads')


def do(at, action, **keys):
    return {'at': f'{at}ms', 'do': action, **keys}


def write(at, value, client='alice', **keys):
    return do(at, 'write', client=client, value=value, **keys)


def read(at, node=None, client='alice', **keys):
    return do(at, 'read', client=client, **({'node': node} if node else {}), **keys)


def isolate(at, node, lasts):
    return do(at, 'isolate', node=node, lasts=f'{lasts}ms')


def variant(preset, options, script, alice=None, expect=(), **changes):
    """Writes the preset with other options and scripted clients instead of its workload."""
    path = PRESETS / f'{preset}.quorate.json'
    original = json.loads(path.read_bytes())
    clients = [{key: value for key, value in client.items() if key != 'workload'} | {'tries': 1}
               for client in original['clients']]
    clients[0] |= alice or {}
    return write_variant('variant.json', path, options=original['options'] | options,
                         clients=clients, script=script, story=[], expect=list(expect), **changes)


def results(history):
    """Lists each client's writes and successful reads. Other reads have no effect."""
    found = {}
    for line in Path(history).read_text(encoding='utf-8').splitlines():
        event = json.loads(line)
        operations = found.setdefault(event['process'], [])
        value = str(event.get('value') or 'nothing')
        if (event['f'], event['type']) == ('write', 'invoke'):
            operations.append(('write', 'no result'))
        elif (event['f'], event['type']) == ('write', 'ok'):
            operations[-1] = ('write', value)
        elif (event['f'], event['type']) == ('read', 'ok'):
            operations.append(('read', value))
    return {client: operations for client, operations in found.items() if operations}


def simulate(file):
    Path('simulated.jsonl').unlink(missing_ok=True)
    cli('check', file, '-m', 'linearizable', '-o', 'simulated.jsonl', status=(0, 3))
    return results('simulated.jsonl')


def judge(file, models=MODELS):
    words = [word for model in models for word in ('-m', model)]
    return verdicts(cli('check', file, '-fjson', *words, status=(0, 3, 4)).json)


ELECT = do(10, 'fire', node='A', timer='election')
SLOW_B = do(700, 'set-link', **{'from': 'A', 'to': 'B', 'latency': '200ms'})
BOTH = {'replication': 'synchronous', 'execution-time': '200ms'}
APPLY = BOTH | {'backup-ack': 'apply'}
OWN_WRITE = [write(300, 1), write(1000, 2), read(1001, 'B')]
LOST = [write(300, 1), isolate(600, 'A', 2000), write(650, 2)]
DEPOSED = [write(300, 1), isolate(600, 'A', 3000), write(2000, 2, 'bob'), read(2500, 'A')]
ETCD_CUT = [ELECT, *DEPOSED, read(5000, 'A')]
AT_B = {'read-from': 'B'}

# Recording: the preset, its options, the script, and Alice's settings.
EXPERIMENTS = {
    'pg-async': ('postgresql', {}, OWN_WRITE),
    'pg-on-slow-replay': ('postgresql', BOTH, OWN_WRITE),
    'pg-apply-slow-replay': ('postgresql', APPLY, OWN_WRITE),
    'pg-apply-standby-first': ('postgresql', APPLY | {'execution-time': '0s'}, [
        write(300, 1), do(990, 'cut', **{'from': 'B', 'to': 'A', 'one-way': True}), write(1000, 2),
        read(1050, 'B', 'bob'), do(1060, 'restore', **{'from': 'B', 'to': 'A'}),
        do(1060, 'hold', message={'kind': 'ACK', 'from': 'B'}), read(1061, 'A', 'bob')]),
    'pg-apply-cancelled': ('postgresql', APPLY, [
        write(300, 1), isolate(900, 'A', 500), write(1000, 2), do(1300, 'cancel-wait', node='A'),
        do(1310, 'cut', **{'from': 'A', 'to': 'B'}), read(1410, 'B')]),
    'redis-sentinel': ('redis', {}, [*LOST, read(4000), read(4100, client='bob')]),
    'redis-wait': ('redis', {'replication': 'semi-synchronous'},
                   [*LOST, read(4000), read(4100, client='bob')]),
    'mongo-secondary': ('mongodb', {}, [SLOW_B, *OWN_WRITE], {'at': 'C'}),
    'mongo-causal': ('mongodb', {'visibility': 'commit'},
                     [SLOW_B, write(300, 1), write(1000, 2), read(1001)],
                     AT_B | {'at': 'C', 'floor': True, 'tries': 20, 'retry': {'wait': '20ms'}}),
    'mongo-w1': ('mongodb', {'replication': 'asynchronous'}, [*LOST, read(4000), read(4100, 'A')]),
    'mongo-wmajority': ('mongodb', {}, [*LOST, read(4000), read(4100, 'A')]),
    'mongo-deposed-majority': ('mongodb', {'visibility': 'commit'}, DEPOSED),
    'mongo-deposed-linearizable': ('mongodb', {'visibility': 'commit', 'reads': 'lease'}, DEPOSED),
    'etcd-linearizable': ('etcd', {}, ETCD_CUT),
    'etcd-serializable': ('etcd', {'reads': 'local'}, ETCD_CUT),
    'etcd-scenario-x3': ('etcd', {'reads': 'local'}, ETCD_CUT),
    'etcd-watch': ('etcd', {'reads': 'local'}, [ELECT, write(300, 1), write(1000, 2), read(1001)],
                   AT_B | {'write-to': '@leader'}),
    'etcd-late-write': ('etcd', {}, [
        ELECT, do(290, 'hold', message={'kind': 'Request'}), write(300, 1), read(900, client='bob'),
        do(1100, 'deliver', message={'kind': 'Request'}), read(1300, client='bob')]),
}


def presets_repeat_the_recorded_histories():
    same({path.stem for path in RECORDED.glob('*.jsonl')}, {*EXPERIMENTS, 'redis-late-add'})
    for name, experiment in EXPERIMENTS.items():
        recorded = RECORDED / f'{name}.jsonl'
        file = variant(*experiment)
        same((name, simulate(file)), (name, results(recorded)))
        same((name, judge(file)), (name, judge(recorded)))


def redis_loses_an_element_for_good():
    """The preset has no sets, so each element is a key."""
    file = variant('redis', {}, [
        write(300, 1, key='one'), isolate(600, 'A', 2000), write(650, 2, key='two'),
        *[read(7000, node, client, key=key) for node, client in (('A', 'alice'), ('B', 'bob'))
          for key in ('one', 'two')]], until='8s')
    same(judge(file, ['eventual']), judge(RECORDED / 'redis-late-add.jsonl', ['eventual']))


def presets_run_by_name_and_list_their_settings():
    for name, setting in (('postgresql', 'synchronous_commit'), ('redis', 'appendfsync'),
                          ('kafka', 'min.insync.replicas'), ('mongodb', 'readConcern'),
                          ('cassandra', 'CONSISTENCY QUORUM'), ('etcd', '--consistency')):
        run = cli('run', name, '--verbose')
        contains(run.out, 'expectations met', setting, 'Not modelled')
        contains(cli('run', name).out, 'approximates a real database')
        same(run.err, '')


def equivalents_name_real_options():
    others = {'do', 'level', 'read-from', 'floor', 'retry'}
    for path in PRESETS.iterdir():
        preset = json.loads(path.read_bytes())
        manual = cli('describe', preset['protocol']).out
        for setting in preset['preset']['settings']:
            for term in setting['equivalent'].split(', '):
                key, _, value = term.partition(': ')
                if key not in others and value:
                    cli('validate', path, '--set', f'options.{key}={value}')
                elif key not in others:
                    assert re.search(rf'^ +{key}\b', manual, re.M), term


def result(nth, status='ok', client='alice', **keys):
    return {'client': client, 'nth': nth, 'status': status, **keys}


def members(at, *nodes):
    return {'at': f'{at}ms', 'node': 'A', 'field': 'in-sync',
            'at-least': len(nodes), 'at-most': len(nodes)}


def in_sync_set_shrinks_to_its_minimum():
    cli('run', variant('kafka', {}, [
        write(200, 1), do(500, 'crash', node='C', lasts='3500ms'), write(700, 2),
        do(2000, 'crash', node='B'), write(3000, 3), write(5000, 4)], expect=[
        members(400, 'A', 'B', 'C'), result(2), members(1900, 'A', 'B'), members(2900, 'A'),
        result(3, 'failed'), members(4900, 'A', 'C'), result(4),
        {'count': {'note': 'rejects'}, 'is': 1}]))


def last_in_sync_replica_loses_unflushed_writes():
    """The "last replica standing" of KIP-966, which a minimum of 2 prevents."""
    script = [do(300, 'partition', groups=[['A'], ['B'], ['C']]), write(1500, 1),
              do(2000, 'crash', node='A', lasts='100ms'), do(2600, 'heal'), read(5000)]
    for minimum, flush, status, lost in ((1, '30s', 'ok', 1), (1, '0s', 'ok', 0),
                                         (2, '30s', 'failed', 0)):
        cli('run', variant('kafka', {'min-in-sync': minimum, 'flush-interval': flush}, script,
                           expect=[result(1, status), {'measure': 'lost-writes', 'is': lost}]))


def write_is_visible_before_its_acknowledgement():
    script = [write(200, 1), isolate(600, 'A', 2000), write(610, 2), read(620, 'A', 'bob')]
    clients = [{'id': 'alice', 'tries': 1}, {'id': 'bob'}]
    for visibility, value in (('immediate', 2), ('backups-first', 1), ('commit', 1)):
        file = variant('mongodb', {'visibility': visibility}, script,
                       expect=[result(2, 'unknown'), result(1, client='bob', value=value)])
        cli('run', write_variant(file, file, clients=clients))


def power_failure_loses_writes_since_the_last_flush():
    script = [write(900, 1), write(1200, 2), do(1500, 'crash', node='@all', lasts='100ms'),
              read(4000)]
    for preset in ('redis', 'etcd'):
        for nodes in ('A', 'ABC'):
            for interval, value in (('1s', 1), ('200ms', 2), ('0s', 2)):
                file = variant(preset, {'flush-interval': interval}, script)
                write_variant(file, file, nodes=[{'id': node} for node in nodes],
                              clients=[{'id': 'alice'}])
                same(simulate(file)['alice'],
                     [('write', '1'), ('write', '2'), ('read', str(value))])


def requests(node, **bounds):
    return {'count': {'message': 'Request', 'from': 'alice', 'to': node}, **bounds}


def routes_separate_reads_from_writes():
    script = [write(100, 1), do(200, 'read', client='alice', every='50ms', until='1150ms')]
    for route in ('@backup', ['B', 'C']):
        cli('run', variant('postgresql', {}, script, {'read-from': route}, expect=[
            requests('A', **{'is': 1}), requests('B', **{'at-least': 4}),
            requests('C', **{'at-least': 4})]))


def a_change_names_couplings_and_lost_guarantees():
    def warning(preset, *settings):
        return cli('validate', preset, *(f'--set={each}' for each in settings)).err

    for settings in (['acks=1'],
                     ['options.replication=asynchronous', 'options.fail-over-loss=accepted']):
        contains(warning('kafka', *settings), 'couples',
                 'unclean.leader.election.enable is now “true”',
                 'No longer guaranteed: “Only a replica with every acknowledged record')
    waiting = variant('postgresql', {'replication': 'semi-synchronous'}, [write(100, 1)])
    contains(warning(waiting, 'synchronous_commit=off'),
             'synchronous_standby_names is now “empty”', 'A standby has every acknowledged write')
    for preset, setting in (('etcd', 'options.reads=local'), ('mongodb', 'w=1'),
                            ('cassandra', 'CONSISTENCY=ONE'),
                            ('kafka', 'unclean.leader.election.enable=true')):
        same(set(re.findall('couples|No longer', warning(preset, setting))), {'No longer'})
    for preset, setting in (('redis', 'WAIT=2 0'), ('cassandra', 'CONSISTENCY=ALL'),
                            ('kafka', 'options.replication=synchronous')):
        same(re.findall('couples|No longer', warning(preset, setting)), [])
    contains(cli('validate', 'kafka', '--set=acks=0', status=1).err, '“1”, “all”')


def replicas_reject_writes():
    script = [write(1000, 1), write(2500, 2, 'bob'), read(3000, 'A', 'bob')]
    for preset in ('postgresql', 'redis', 'mongodb', 'kafka'):
        for tries in (1, 2):
            cli('run', variant(preset, {}, script, {'at': 'B', 'write-to': 'B', 'tries': tries},
                               expect=[result(1, 'failed'), requests('A', **{'is': 0}),
                                       result(2, client='bob', value=2),
                                       {'count': {'message': 'FORWARD'}, 'is': 0}]))
    cli('run', variant('redis', {'read-only-backups': False}, script, {'write-to': 'B'},
                       expect=[result(1)]))


def retries_stay_on_the_route():
    cli('run', variant('postgresql', {}, [do(100, 'crash', node=['B', 'C']), read(200)],
                       {'read-from': ['B', 'C'], 'tries': 4}, expect=[
        requests('A', **{'is': 0}), requests('B', **{'is': 2}), requests('C', **{'is': 2})]))


def each_operation_has_its_level():
    script = [isolate(100, 'C', 5000), write(200, 1, level='all'), write(1000, 2),
              read(1500, level='all'), read(2000), isolate(2500, 'B', 2000),
              write(2600, 3), write(3000, 4, level='one'),
              read(3200, client='bob'), read(3300, client='bob', level='quorum')]
    cli('run', variant('cassandra', {}, script, expect=[
        result(1, 'unknown'), result(2), result(3, 'failed'), result(4, value=2),
        result(5, 'unknown'), result(6), result(1, client='bob', value=2),
        result(2, 'failed', 'bob'), {'invariant': 'quorum-overlap'}]))


def bad_routes_and_levels_are_refused():
    for preset, alice, words in (
            ('cassandra', {'read-level': 'serial'}, ('serial', 'local-quorum')),
            ('cassandra', {'write-level': 'number'}, ('number', 'local-quorum')),
            ('redis', {'read-level': 'one'}, ('has no consistency levels',)),
            ('redis', {'read-from': 'Z'}, ('Z',)),
            ('redis', {'write-to': '@leader'}, ('@leader', 'primary'))):
        contains(cli('run', variant(preset, {}, [read(100)], alice), status=1).err,
                 'variant.json:1:', *words)


def chaos(*kinds):
    return [{'do': kind, 'rate': '2/s', 'to': '3s', 'lasts': {'uniform': ['10ms', '600ms']}}
            for kind in kinds]


def sweep(preset, status=0, **changes):
    file = write_variant('random.json', PRESETS / f'{preset}.quorate.json', story=[], **changes)
    return cli('sweep', file, '--seeds', '1..40', '--failed', status=status)


def overlapping_levels_read_the_latest_write():
    """Clients at other levels share the key, and do not weaken the guarantee."""
    clients = [{'id': f'c{i}', 'roaming': True, 'read-level': reads, 'write-level': writes,
                'workload': {'rate': '10/s', 'keys': 1, 'stop': '4s'}}
               for i, (reads, writes) in enumerate(
                   (('one', 'all'), ('quorum', 'quorum'), ('all', 'one'), ('one', 'one')))]
    changes = {'clients': clients, 'script': [], 'chaos': chaos('crash', 'partition', 'pause')}
    sweep('cassandra', **changes, expect=[
        {'invariant': 'quorum-overlap'}, {'invariant': 'write-quorum'},
        *[{'model': 'read-your-writes', 'client': f'c{i}'} for i in range(3)]])
    sweep('cassandra', 3, **changes, expect=[{'model': 'read-your-writes', 'client': 'c3'}])


def raft_loses_only_unflushed_entries():
    changes = {'options': {'reads': 'read-index', 'flush-interval': '300ms'}, 'until': '8s',
               'expect': [{'model': 'linearizable'}], 'ending': {'at': '7s', 'wait': '100ms'},
               'script': [do(6500, 'crash', node='@all', lasts='10ms')]}
    sweep('etcd', **changes, chaos=chaos('partition', 'pause'))
    contains(sweep('etcd', 3, **changes, chaos=chaos('partition', 'crash', 'crash')).out, 'seed')


def retried_write_takes_effect_twice():
    """Bob reads Alice's write on C, a failover discards it, and her retry overwrites his write."""
    script = [do(200, 'cut', **{'from': 'A', 'to': 'B'}), write(300, 1), read(400, 'C', 'bob'),
              do(450, 'crash', node='A', lasts='300ms'), isolate(450, 'C', 400),
              do(500, 'promote', node='B'), do(800, 'restore', **{'from': 'A', 'to': 'B'}),
              write(1200, 2, 'bob'), read(3000, 'C', 'bob')]
    for tries, last, verdict in ((1, '2', 'holds'), (2, '1', 'violated')):
        file = variant('postgresql', APPLY | {'execution-time': '0s'}, script,
                       {'tries': tries, 'timeout': '2s'})
        same(simulate(file)['bob'], [('read', '1'), ('write', '2'), ('read', last)])
        same(judge(file, ['read-your-writes']), {'read-your-writes': verdict})


def advise_runs(*words):
    report = cli('advise', 'bank', '--run', '--no-fail-on-violation', '-fjson', *words).json
    return {data['name']: data['run'] for data in report['data']}


def advise_takes_seed_and_set():
    stale = ('--database=etcd', '--set=options.reads=local')
    run = advise_runs('--database=etcd', '--seed=7')['Card locks']
    same((run['kept'], run['broken'], run['changed']), (1, 0, False))
    run = advise_runs(*stale, '--seed=7')['Card locks']
    same((run['kept'], run['broken'], run['changed'], run['seed']), (0, 1, True, 7))
    text = ' '.join(cli('advise', 'bank', '--run', *stale, '--seed=7', status=3).out.split())
    contains(text, 'in 1 of 1 run.', 'held in 1 run.', 'does not apply to the recipe')
    runs = advise_runs('--set=options.reads=local', '--seed=1')
    contains(runs['Statements']['problem'], 'not an option')
    same(runs['Card locks']['broken'], 1)
    contains(cli('advise', 'bank', '--run', '--set=options.nope=1', status=1).err, 'nope')
    contains(cli('advise', 'bank', '--seed=1', status=2).err, 'requires --run')


def advise_refuses_a_second_answer():
    rest = ('one-by-one', 'any-order', 'may-stop', 'no-limit', '--database=postgresql')
    for form in ('-ftext', '-fjson'):
        refused = cli('advise', 'fresh', 'may-be-old', *rest, form, status=2)
        contains(refused.err, '“fresh” and “stale-ok” answer the same question')
        run = cli('advise', 'may-be-old', *rest, form)
        repeated = cli('advise', 'may-be-old', 'may-be-old', *rest, form)
        same((repeated.out, repeated.err), (run.out, ''))


def advise_one(needs, *words, **how):
    Path('one.strategy.json').write_text(json.dumps({
        'quorate-strategy': 1, 'title': 'One', 'data': [{'name': 'x', 'needs': needs}]}),
        encoding='utf-8')
    return cli('advise', 'one.strategy.json', *words, **how)


def advise_keeps_incomplete_answers():
    for needs, model, question in (
            (['own-writes', 'one-by-one'], 'sequential', 'order'),
            (['own-writes', 'one-by-one', 'go-on'], 'causal-merged', 'order'),
            (['may-be-old', 'together'], 'serializable', 'rules'),
            (['may-be-old', 'one-by-one', 'any-order'], 'bounded-staleness', 'cut'),
            (['one-by-one'], 'linearizable', 'freshness'),
            ([], 'strict-serializable', 'freshness')):
        data, = advise_one(needs, '-fjson').json['data']
        same((data['model'], data['decided'], data['question']), (model, False, question))
    text = ' '.join(advise_one(['own-writes', 'one-by-one'], '--database=postgresql').out.split())
    contains(text, 'In what order must clients see writes? Total order.')
    assert 'No requirements' not in text and 'ISOLATION LEVEL' not in text, text


def advise_states_a_lossless_failover():
    words = (['fresh', 'one-by-one'], '--database=postgresql', '--run', '--fail-on-violation')
    unsafe = '--set=options.replication=asynchronous'
    contains(' '.join(advise_one(*words).out.split()), '✓ x: The guarantee held',
             'assumes a lossless failover')
    contains(' '.join(advise_one(*words, unsafe, status=4).out.split()), '? x: No violation',
             'assumes a lossless failover')
    data, = advise_one(*words, unsafe, '--set=options.fail-over-loss=accepted', '-fjson',
                       status=3).json['data']
    same(data['run']['assumes-lossless-failover'], False)


def advise_states_the_staleness_bound():
    for words in ([], ['--database=cassandra']):
        for age in ('limit', 'no-limit'):
            needs = ['may-be-old', 'one-by-one', 'any-order', 'may-stop', age]
            text = ' '.join(advise_one(needs, '--run', '--seed=1', *words).out.split())
            same('against a bound of 2 s' in text, age == 'limit')


def advise_names_unchecked_requirements():
    fresh = ['fresh', 'one-by-one']
    for needs, words, unchecked in (
            (fresh, ['--database=postgresql'], []),
            (fresh, ['--database=postgresql', '--set=script=[]'], ['durability']),
            (fresh, ['--database=etcd'], ['durability']),
            (fresh, [], ['durability']),
            (['may-be-old', 'one-by-one', 'any-order', 'go-on', 'merge'], ['--database=cassandra'],
             ['durability', 'merging', 'availability'])):
        words = ['--run', '--seed=1', *words]
        data, = advise_one(needs, *words, '-fjson').json['data']
        same((words, data['run']['unchecked']), (words, unchecked))
        text = ' '.join(advise_one(needs, *words).out.split())
        same('Required but not checked: durability across failover' in text, bool(unchecked))
        same('no lost writes' in text, not unchecked)


def recovered_write_is_not_lost():
    """B takes over without A's write. A then takes over again, while B and C are down."""
    failover = [isolate(500, 'A', 1000), write(600, 1, node='A'),
                do(700, 'crash', node='A', lasts='1500ms'), do(800, 'promote', node='B')]
    failback = [do(2000, 'crash', node='B'), do(2000, 'crash', node='C'),
                do(2500, 'promote', node='A'), read(4000, 'A')]
    options = {'fail-over-loss': 'accepted'}
    cli('run', variant('postgresql', options, failover,
                       expect=[{'measure': 'lost-writes', 'is': 1}]))
    cli('run', variant('postgresql', options, failover + failback, expect=[
        {'measure': 'lost-writes', 'is': 0}, {'measure': 'primaries', 'is': 3},
        {'model': 'linearizable', 'verdict': 'holds'}]))


def mongodb_split_brain_needs_local_reads():
    text = cli('monitor', 'mongodb', '--fail-on-alert', status=3).out
    assert '(split brain 1' in text and ', lost write' not in text, text
    cli('monitor', 'mongodb', '--set=options.visibility=commit', '--fail-on-alert')


def spectrum_explains_sharding():
    for regions in (1, 2, 5):
        report = cli('spectrum', '--seeds=1', f'--set=regions={regions}', '-fjson').json
        same('caused by sharding' in report['workload'], regions == 2)
        same(report['patterns']['causal']['node-down']['mean'] < 1, regions == 2)


def quorum_table_explains_itself():
    for reads, row in ((0, 'W = 1 – – 3 ms'), (1, 'W = 1 – 1 ms –'), (0.5, '% 1 ms 3 ms')):
        text = ' '.join(cli('spectrum', '--quorum=3', '--seeds=1',
                            f'--set=reads={reads}').out.split())
        contains(text, 'N = 3', row)
        same('was not measured' in text, reads != 0.5)


def advise_fails_unless_it_is_lenient():
    words = ('advise', 'bank', '--run', '--data=Card locks', '--seed=1')
    contains(cli(*words, '--database=redis', '--no-fail-on-violation').out, 'was violated')
    cli(*words, '--database=redis', status=3)
    cli(*words, '--database=dynamodb', '--fail-on-violation', status=4)
    data, = cli(*words, '--database=etcd', '--fail-on-violation', '-fjson').json['data']
    same((data['name'], data['run']['kept']), ('Card locks', 1))
    contains(cli('advise', 'bank', '--run', '--data=New', status=2).err, 'unknown data set')
    contains(cli('advise', 'bank', '--fail-on-violation', status=2).err, 'requires --run')


def a_changed_preset_keeps_its_title():
    cli('export', 'redis', '--set', 'options.replication=synchronous', '-o', 'changed.svg',
        status=(0, 1))
    picture = Path('changed.svg').read_text(encoding='utf-8')
    contains(picture, '>Redis with Sentinel</text>')
    assert 'keeps serving Alice' not in picture


if __name__ == '__main__':
    sys.exit(run_claims('presets', [
        advise_keeps_incomplete_answers, advise_states_a_lossless_failover,
        advise_states_the_staleness_bound, advise_names_unchecked_requirements,
        recovered_write_is_not_lost, mongodb_split_brain_needs_local_reads,
        spectrum_explains_sharding, quorum_table_explains_itself,
        advise_fails_unless_it_is_lenient, advise_refuses_a_second_answer,
        replicas_reject_writes,
        presets_repeat_the_recorded_histories, redis_loses_an_element_for_good,
        presets_run_by_name_and_list_their_settings, equivalents_name_real_options,
        in_sync_set_shrinks_to_its_minimum, last_in_sync_replica_loses_unflushed_writes,
        write_is_visible_before_its_acknowledgement,
        power_failure_loses_writes_since_the_last_flush, routes_separate_reads_from_writes,
        retries_stay_on_the_route, each_operation_has_its_level, bad_routes_and_levels_are_refused,
        overlapping_levels_read_the_latest_write, raft_loses_only_unflushed_entries,
        retried_write_takes_effect_twice, advise_takes_seed_and_set,
        a_change_names_couplings_and_lost_guarantees, a_changed_preset_keeps_its_title,
    ], sample_step=2))
