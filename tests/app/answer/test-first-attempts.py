#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A run that misses its incident is not a plain pass. The scenarios are naive first attempts at
public bug reports; they and their caveats are model-labelled."""

import json
import random
import re
import shlex
import sys
from pathlib import Path

from command import cli, contains, run_claims
from tap import same


def act(at, do, **keys):
    return {'at': f'{at}ms', 'do': do, **keys}


def scenario(protocol, nodes, expect, script, clients=(), **options):
    return {'quorate': 1, 'protocol': protocol, 'until': '8s', 'nodes': nodes, 'script': script,
            'clients': list(clients),
            'expect': [expect if isinstance(expect, dict) else {'model': expect}],
            'options': {key.replace('_', '-'): value for key, value in options.items()}}


def cache(expect, *script, reader='cache', **options):
    return scenario('best-effort', ['db', 'cache'], expect,
                    [act(10, 'write', client='w', value='old'), *script],
                    [{'id': 'w', 'at': 'db'}, {'id': 'r', 'at': reader}], **options)


def lock(*script, **options):
    return scenario('lease-lock', ['lock', 'db', 'w1', 'w2'], {'invariant': 'one-lease'},
                    list(script), **options)


def database(expect, *script, nodes=('A', 'B'), clients='ab', **options):
    return scenario('primary-backup', list(nodes), expect, list(script), clients, **options)


def read(at, client='r'):
    return act(at, 'read', client=client)


def write(at, client='w', value='new'):
    return act(at, 'write', client=client, value=value)


def add(at, client, **keys):
    return act(at, 'increment', client=client, **keys)


def acquire(at, node):
    return act(at, 'acquire', node=node)


def run(content, *words, status=None):
    Path('s.json').write_text(json.dumps(content), encoding='utf-8')
    return cli('run', 's.json', *words, status=status)


def flat(text):
    return ' '.join(text.split())


SECOND = {'model': 'bounded-staleness', 'within': '1s'}
SLOW_FILL = [act(100, 'delay', message={'kind': 'VALUE'}, by='200ms'), read(100), write(150),
             read(3000)]
BOTH = [acquire(100, 'w1'), acquire(1300, 'w2')]
REPLICA = [{'id': 'a', 'write-to': 'A', 'read-from': 'B'}]
FAILOVER = [write(100, 'a'), act(1000, 'crash', node='A'), read(4000, 'b')]
CUT_OFF = [act(100, 'isolate', node='A'), write(110, 'a'), act(200, 'crash', node='A')]
AT_A = [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}]
ANOMALY, DEFAULTS, PARTLY = 'anomaly', 'default', 'untested'
RESTART = [write(100, 'a'), act(1000, 'crash', node='A'), act(2000, 'restart', node='A'),
           read(4000, 'a')]

# The report, the kind and a part of its caveat or anomaly, and the scenario.
ATTEMPTS = {
    'redis/lettuce#3481': (
        DEFAULTS, 'fetch-timeout=60s', cache(SECOND, *SLOW_FILL, propagation='invalidate')),
    'a restart loses data': (
        DEFAULTS, 'flush-interval=60s', database('read-your-writes', *RESTART, nodes='A')),
    'an entry never expires': (
        DEFAULTS, 'the replicas still differ',
        cache('eventual', read(100), write(500), read(7000), propagation='invalidate')),
    'hmchangw/newchat#251': (
        DEFAULTS, 'propagation=nothing', cache('linearizable', read(100), write(500), read(900))),
    'hmchangw/newchat#336': (
        PARTLY, '“evict” did not take effect',
        cache('linearizable', write(100), act(200, 'evict', node='cache', key='x'), read(300),
              propagation='nothing')),
    'duomark/epocxy#43': (
        ANOMALY, 'Linearizability is violated',
        cache({'client': 'r'}, read(100), write(500), read(900), propagation='nothing')),
    'alphagov/notifications-utils#1120': (
        PARTLY, 'db answered every operation',
        cache('linearizable', act(400, 'crash', node='cache'), write(500), read(900), reader='db',
              propagation='invalidate')),
    'dust-tt/dust#31576': (
        DEFAULTS, 'INVALIDATE=60s',
        cache({'client': 'r', 'nth': 2, 'value': 'new'}, read(100), write(500), read(900),
              propagation='invalidate')),
    'Azure-Samples/cosmos-db-design-patterns#32': (
        DEFAULTS, 'renew=false, on-expiry=continue',
        lock(*BOTH, lease='1s', work_time='3s', rest_time='0s')),
    'veeqo/activejob-uniqueness#83': (
        DEFAULTS, 'w1 and w2 were both in the critical section',
        lock(*BOTH, lease='1s', work_time='3s', rest_time='0s', renew=False, on_expiry='continue')),
    'MAIF/otoroshi#1374': (
        ANOMALY, 'has been waiting',
        lock(act(1000, 'crash', node='w1'), lease='1h', work_time='1h', fencing=False)),
    'getlago/lago-api#3017': (
        PARTLY, 'No request for the lock was refused', lock(*BOTH, rest_time='0s', fencing=False)),
    'Dicklesworthstone/beads_rust#500': (
        PARTLY, 'b read and wrote x, and missed the write by a',
        database('linearizable', read(100, 'a'), read(100, 'b'), write(300, 'a', 'one'),
                 write(500, 'b', 'two'), read(900, 'a'), nodes='A')),
    'code-dot-org/code-dot-org#61815': (
        PARTLY, 'a read and wrote x, and missed the write by b',
        scenario('best-effort', ['A'], 'linearizable',
                 [write(50, 'a'), read(100, 'a'), act(200, 'remove', client='b'), write(300, 'a'),
                  read(900, 'b')], 'ab')),
    'express-rate-limit/rate-limit-redis#251': (
        PARTLY, 'a retried an increment',
        database('linearizable', add(100, 'a'), act(100, 'drop', message={'to': 'a', 'nth': 2}),
                 read(3000, 'a'), nodes='A',
                 clients=[{'id': 'a', 'timeout': '500ms', 'tries': 2}])),
    'RichardKnop/machinery#527': (
        PARTLY, 'A answered every operation',
        scenario('quorum-store', list('ABC'), 'linearizable', [write(100, 'a'), read(200, 'b')],
                 [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'A', 'read-level': 'one'}])),
    'dragonflydb/dragonfly-operator#191': (
        DEFAULTS, 'restart=as-primary',
        database('read-your-writes', write(500, 'a'), act(1000, 'crash', node='A', lasts='200ms'),
                 read(4000, 'a'), nodes='ABC', replication='asynchronous')),
    'lakekeeper/lakekeeper#1843': (
        PARTLY, 'No invalidation was sent while',
        cache('strong', read(1000), act(1005, 'remove', client='w'), read(3000),
              propagation='invalidate', time_to_live='2m')),
    'mediachain/mediachain#193': (
        PARTLY, 'no read ran while the replicas differed',
        scenario('quorum-store', list('ABC'), 'linearizable', [write(100, 'a'), read(150, 'b')],
                 [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'C', 'read-level': 'one'}])),
    'dailybruin/meow#341': (
        PARTLY, 'no two increments or transactions overlapped',
        database('serializable', add(100, 'a'), add(200, 'b'), read(900, 'a'), nodes='A')),
    'ibuilder/massing#552': (
        DEFAULTS, 'client-latency=100ms',
        database('serializable', add(100, 'a'), add(102, 'b'), read(900, 'a'), nodes='A')),
    'abhishekkumar177/College_Media#465': (
        PARTLY, 'at a single node',
        database('linearizable', write(100, 'a', 1), write(100, 'b', 2), read(900, 'a'),
                 nodes='A')),
    'ankane/distribute_reads#26': (
        DEFAULTS, 'execution-time=2s',
        database('read-your-writes', write(100, 'a'), read(300, 'a'), clients=REPLICA,
                 replication='asynchronous', reads='local')),
    'autopilotpattern/mysql#55': (
        DEFAULTS, 'network.latency=1s',
        database('linearizable', *FAILOVER, replication='asynchronous', fail_over_loss='accepted')),
    'hamravesh/mysql-manager#10': (
        ANOMALY, 'acknowledged at 111 ms but lost',
        database({'invariant': 'one-primary-per-epoch'}, *CUT_OFF, clients=AT_A,
                 replication='asynchronous', fail_over_loss='accepted')),
    'MicrosoftDocs/azure-docs#63854': (
        PARTLY, 'no read succeeded after the first fault',
        database('linearizable', write(100, 'a'), read(300, 'b'), FAILOVER[1],
                 replication='asynchronous', fail_over_loss='accepted')),
}


def is_no_plain_pass(report):
    head, part, content = ATTEMPTS[report]
    text = run(content).out
    found = run(content, '-fjson').json
    result = found['answer']['text']
    same(found['answer']['result'], 'anomaly-found' if head == ANOMALY else 'passed')
    assert flat(text).startswith(result) and len(text.splitlines()) <= 20, text
    contains(flat(text), part)
    assert run(content, '--verbose').out.startswith(result)
    same([each['kind'] for each in found['caveats'][:1]], [] if head == ANOMALY else [head])
    if head == DEFAULTS:
        again = cli(*shlex.split(re.search('Next: quorate-cli (.*)', text)[1]), status=(3, 4)).out
        assert again.startswith(('Failed', 'Anomaly found', 'Stuck', 'Inconclusive. ')), again
        assert not again.startswith('Inconclusive') or 'still differ' in flat(again), again


def a_failed_read_is_no_plain_pass():
    """This is timescale/docs#2751."""
    content = database('read-your-writes', write(100, 'a'), read(300, 'a'),
                       act(500, 'crash', node='B'), read(600, 'a'), reads='local',
                       clients=[{**REPLICA[0], 'staying': True}], execution_time='0s')
    answer = run(content, '-fjson', status=0).json['answer']
    same((answer['grade'], answer['text'].startswith('Passed')), ('impaired', False))
    contains(answer['availability']['text'], '2 of 3 operations succeeded')


def a_sound_design_passes():
    using = {'using': 'compare-and-set'}
    swap = {'expected': 'doc'}
    for content in (
            database('serializable', add(100, 'a', **using), add(100, 'b', **using), nodes='A'),
            database('serializable', write(10, 'a', 'doc'),
                     act(100, 'compare-and-set', client='a', value='one', **swap),
                     act(100, 'compare-and-set', client='b', value='two', **swap), nodes='A'),
            database('read-your-writes', write(100, 'a'), read(101, 'a'), clients=REPLICA,
                     replication='synchronous', reads='local', backup_ack='apply'),
            database('linearizable', *FAILOVER, nodes='ABC', replication='majority', reads='lease'),
            cache({'model': 'bounded-staleness', 'within': '2s'}, read(100), write(500), read(3000),
                  propagation='nothing', time_to_live='1s'),
            lock(fencing=True)):
        text = run(content).out
        assert text.startswith('Passed. ') and 'Caveat' not in text, text


KEPT_DISK = 'assumes that a crash loses nothing on disk', 'lose-disk'


def a_pass_states_what_it_assumes():
    # The write precedes the fill, so this misses the race of hmchangw/newchat#250.
    contains(flat(run(cache(SECOND, read(100), write(105), read(3000), propagation='invalidate',
                            time_to_live='10m')).out),
             'Caveat: No invalidation was sent while a value was on its way')
    contains(flat(cli('run', 'raft-leader-crash').out), *KEPT_DISK)
    text = flat(run(database('read-your-writes', *RESTART, nodes='A', flush_interval='0s')).out)
    contains(text, 'Passed', *KEPT_DISK)
    assert 'flushed' not in text and 'message' not in text, text


def an_unfinished_wait_exceeds_its_bound():
    content = {**lock(acquire(100, 'w1'), act(150, 'crash', node='w1'), acquire(1000, 'w2'),
                      rest_time='0s', fencing=False, lease='2s'),
               'expect': [{'measure': 'lock-wait', 'statistic': 'max', 'at-most': '5s'}]}
    assert run(content).out.startswith('Passed')
    contains(flat(run(content, '--set', 'options.lease=1h', status=3).out), 'measured 7 s')


def reports_name_what_happened():
    lost = [RESTART[0], act(1000, 'lose-disk', node='A'), *RESTART[2:]]
    contains(flat(run(database('read-your-writes', *lost, nodes='A'), status=3).out),
             'was acknowledged at 101 ms but lost', 'A lost its disk at 1 s')
    text = run(database({'invariant': 'acknowledged-kept'}, *CUT_OFF, clients=AT_A,
                        replication='asynchronous', fail_over_loss='accepted'), status=3).out
    assert text.startswith('Anomaly found: The write x'), text
    text = run(database('linearizable', *(add(100, client, using='compare-and-set')
                                          for client in 'ab'), nodes='A')).out
    assert text.startswith('Passed') and '6 of 6 requests served, 1 with a refusal' in text, text


def random_scenario(dice):
    def times(n):
        return [dice.choice((100, 400, 900)) + dice.randrange(25) for _ in range(n)]

    if dice.random() < 0.4:
        return lock(*map(acquire, times(2), ('w1', 'w2')),
                    *[act(at, 'crash', node='w1') for at in times(dice.randrange(2))],
                    rest_time='0s', lease=dice.choice(('600ms', '1h')))
    kinds = dice.choice(((read, write), (read, add)))
    return database('monotonic-reads', read(10, 'a'), read(50, 'a'),
                    *[dice.choice(kinds)(at, dice.choice('ab')) for at in times(4)],
                    *[act(at, 'pause', node='A', lasts='30ms') for at in times(dice.randrange(2))],
                    clients=AT_A, reads=dice.choice(('local', 'primary')))


def caveats_agree_with_the_events():
    seen = set()
    for seed in range(60):
        report = run(random_scenario(random.Random(seed)), '-fjson', '--events=all',
                     status=(0, 3, 4)).json
        events = report['events']
        calls, spans = {}, []
        for event in events:
            if event['kind'] == 'invoke':
                calls[event['at']] = event
            elif event['kind'] == 'return':
                spans.append((calls.pop(event['at']), event))
        good = [(call, end) for call, end in spans if end['text'].startswith('ok')]
        # An increment is a script action with two operations.
        parts = [[span for span in spans if span[0].get('cause') == event['event']]
                 for event in events if event['kind'] == 'action']
        sums = [(each[0][0]['event'], each[-1][1]['event']) for each in parts if len(each) > 1]
        fault = min((each['event'] for each in events if each['kind'] in ('pause', 'crash')),
                    default=0)
        facts = {
            'No request for the lock': not any('lock busy' in each['text'] for each in events),
            'has been waiting': not any(each['at'] == 'w2' and 'granted' in each['text']
                                        for each in events if each['kind'] == 'deliver'),
            'no two increments': not any(a < c < b for a, b in sums for c, _ in sums),
            'no read succeeded': not any(call['text'].startswith('read') and end['event'] > fault
                                         for call, end in good),
            'answered every operation': len({events[events[end['cause']]['cause']]['at']
                                             for _, end in good}) == 1,
        }
        for caveat in report['caveats'] + report['findings']:
            for phrase in (each for each in facts if each in caveat['text']):
                assert facts[phrase], (seed, caveat)
                seen.add(phrase)
    same(seen, set(facts))


def a_stampede_needs_overlapping_reads():
    content = cache({'measure': 'fetches', 'at-most': 1}, read(100), read(300),
                    propagation='nothing')
    contains(flat(run(content).out), 'Caveat: ', 'no two operations overlapped')


def a_promotion_that_defers_is_named():
    content = database('linearizable', act(2000, 'promote', node='B'), nodes='ABC', clients=[
        {'id': 'a', 'workload': {'rate': '10/s', 'regular': True, 'mix': {'increment': 1}}}],
        replication='asynchronous', fail_over='manual', fail_over_loss='accepted')
    text = run(content).out
    contains(text, 'Caveat: ', 'promote-any')


def a_stale_entry_has_its_cause():
    stale = [read(100), write(500), read(900)]
    lose, delay = ({'message': {'kind': 'INVALIDATE'}, **more} for more in ({}, {'by': '1s'}))
    for script, propagation, cause in (
            (stale, 'nothing', 'no update or invalidation had been sent to it. A “time-to-live”'),
            ([*stale, act(400, 'hold', **lose)], 'invalidate', 'sent at 500.5 ms was still in'),
            ([*stale, act(400, 'hold', message={'kind': 'UPDATE'})], 'update', 'still in flight'),
            ([*stale, act(400, 'drop', **lose)], 'invalidate', 'invalidation was lost at 5'),
            ([*stale, act(400, 'delay', **delay)], 'invalidate', 'invalidation arrived at 1.5'),
            (SLOW_FILL, 'invalidate', 'cached an old value at 3')):
        content = cache('linearizable', *script, propagation=propagation, fetch_timeout='1s')
        contains(flat(run(content, status=3).out), ' Cause ', cause)
    contains(run(cache(SECOND, *stale, propagation='nothing', time_to_live='0s'), status=3).err,
             'disables expiry, not caching')


def an_eviction_during_a_fill_is_the_cause():
    content = cache('linearizable', act(900, 'delay', message={'kind': 'VALUE'}, by='60ms'),
                    read(1000), write(1020), act(1030, 'evict', node='cache'), read(3000),
                    propagation='nothing')
    contains(flat(run(content, status=3).out), 'in flight during the eviction at 1.03 s')


def a_negative_entry_names_its_own_ttl():
    content = cache('linearizable', read(100), write(500), read(900), propagation='nothing',
                    negative_time_to_live='3s')
    del content['script'][0]
    text = flat(run(content, status=3).out)
    contains(text, 'records a missing key', 'negative-time-to-live')
    assert 'disables expiry' not in text, text


def a_third_copy_does_not_restart_a_divergence():
    run(scenario('best-effort', ['db', 'A', 'B'], 'eventual',
                 [write(100, value='old'), read(500, 'a'), write(1000), read(7000, 'b')],
                 [{'id': 'w', 'at': 'db'}, {'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}],
                 propagation='nothing', time_to_live='10m'), status=(0, 3, 4))
    contains(cli('monitor', 's.json', status=4).out,
             'since 1.001 s, key x has had “new” on db but “old” on A')


def the_monitor_alerts_without_replicas():
    run(lock(*BOTH, lease='1s', work_time='3s', rest_time='0s', renew=False, fencing=False,
             on_expiry='continue'), status=3)
    for form, part in (('text', 'no-lost-update is violated'), ('json', '"no-lost-update"'),
                       ('openmetrics', 'quorate_invariant_violations_total 1')):
        contains(cli('monitor', 's.json', '-f', form, '--fail-on-alert', status=3).out, part)
    contains(cli('monitor', 'two-phase-commit', '--fail-on-alert').out, 'Alerts: 0')


def everyday_words_are_understood():
    contains(run({**lock(act(1, 'lock', node='w1'), ttl='1s'),
                  'expect': [{'invariant': 'mutual-exclusion'}]}, status=1).err,
             'mean “lease”', 'mean “acquire”', 'mean “one-lease”')
    contains(run(database({'invariant': 'no-lost-writes'}, lag='1s'), status=1).err,
             'mean “execution-time”', 'mean “acknowledged-kept”')
    contains(cli('advise', 'strong', '-d', 'postgres', status=2).err, 'mean “postgresql”')
    same(*(run({**lock(), 'network': {'loss': loss}}, '-fjson').json['digest']
           for loss in ('5 percent', 0.05)))
    contains(cli('check', 'quorum-stale-read', '-m', 'weak', status=(0, 4)).err, 'mean “eventual”')
    contains(flat(cli('advise', 'strong', 'available').out), 'No database can meet both')
    assert 'No database can' not in cli('advise', 'causal', 'available').out
    assert max(map(len, cli('spectrum', '--quorum=2', '--seeds=1').out.splitlines())) <= 80


sys.exit(run_claims('first-attempts', [
    *((is_no_plain_pass, report) for report in ATTEMPTS), a_sound_design_passes,
    a_failed_read_is_no_plain_pass,
    a_stampede_needs_overlapping_reads, a_promotion_that_defers_is_named,
    a_stale_entry_has_its_cause, a_pass_states_what_it_assumes, reports_name_what_happened,
    an_unfinished_wait_exceeds_its_bound, caveats_agree_with_the_events,
    an_eviction_during_a_fill_is_the_cause, a_negative_entry_names_its_own_ttl,
    a_third_copy_does_not_restart_a_divergence,
    the_monitor_alerts_without_replicas, everyday_words_are_understood,
]))
