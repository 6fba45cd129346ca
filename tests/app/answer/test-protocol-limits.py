#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A protocol reports each built-in limit that it reaches, and an invariant that is not checked
throughout a run never holds."""

import json
import sys
from pathlib import Path
from xml.etree import ElementTree

from command import cli, contains, run_claims
from tap import IS_FULL, same


def scenario(protocol, nodes=3, until='1s', **more):
    content = {'quorate': 1, 'protocol': protocol, 'nodes': nodes, 'until': until, **more}
    Path('scenario.json').write_text(json.dumps(content), encoding='utf-8')
    return 'scenario.json'


def act(at, do, **more):
    return {'at': f'{at}ms', 'do': do, **more}


def crowd(n, at=None, **more):
    return [{'id': f'c{i}', **({'at': at} if at else {}), **more} for i in range(n)]


def all_do(n, at, do, **more):
    return [act(at, do, client=f'c{i}', **{'key': f'k{i}', **more}) for i in range(n)]


def violated(report):
    return [each['invariant'] for each in report['violations']]


ALICE_AND_BOB = [{'id': 'alice', 'at': 'n1'}, {'id': 'bob', 'at': 'n2'}]
SPLIT = [['n1'], ['n2', 'n3']]


def after_many_updates(kind, bug, n, last):
    """Alice updates x n times. After that, the actions in "last" expose the bug."""
    first = {'or-set': 'add', 'g-counter': 'add'}.get(kind, 'write')
    start = 100 + 10 * n
    script = [act(100, first, every='10ms', until=f'{start}ms', client='alice', key='x', value='1')]
    # The bugs of the other types would show at the first merge.
    if kind != 'or-set':
        script.append(act(0, 'isolate', node='n1'))
    script += [act(start + 1000 + at, do, **more) for at, do, more in last]
    return scenario('replicated-register', until=f'{start + 5000}ms', options={'type': kind},
                    clients=ALICE_AND_BOB, script=script, disk={'sync': '1ms'},
                    network={'latency': '1ms'}, **({'fault': bug} if bug else {}))


def by(client, value):
    return {'client': client, 'key': 'x', 'value': value}


def concurrently(at_bob, at_alice, value):
    return [(0, 'partition', {'groups': SPLIT}), (200, at_bob, by('bob', value)),
            (400, at_alice, by('alice', value)), (1000, 'heal', {})]


# For a data type: a bug, the actions that expose it, and the invariant that it violates.
LATE_BUGS = {
    'or-set': ('remove-unseen', concurrently('remove', 'add', '1'), 'no-lost-write'),
    'multi-value': ('keyed-by-value', concurrently('write', 'write', '2'), 'no-lost-write'),
    'g-counter': ('merge-by-sum', concurrently('add', 'add', '1'), 'counter-is-sum'),
}


def long_history_is_checked(kind, n):
    bug, last, invariant = LATE_BUGS[kind]
    report = cli('run', after_many_updates(kind, bug, n, last), '-fjson', status=3).json
    assert invariant in violated(report), report['violations']
    assert all(each['time'] > (1000 + 10 * n) * 10**6 for each in report['violations'])
    report = cli('run', after_many_updates(kind, None, n, last), '-fjson').json
    same([report['violations'], report['undecided-invariants']], [[], []])


def distant_replicas_are_compared():
    """Only n1 and n100 are connected, and n100 ignores a write with an equal timestamp."""
    others = [f'n{i}' for i in range(2, 201) if i != 100]
    file = scenario('replicated-register', 200, '4s', fault='equal-stamps',
                    options={'resolution': '10s', 'fanout': 16, 'interval': '20ms'},
                    clients=ALICE_AND_BOB[:1],
                    script=[act(0, 'partition', groups=[['n1', 'n100'], others]),
                            act(100, 'write', **by('alice', 'a')),
                            act(2000, 'write', **by('alice', 'b'))])
    assert 'convergence' in violated(cli('run', file, '-fjson', status=3).json)


def every_rumor_is_checked():
    file = scenario('gossip', 30, '20s', fault='forget-reset', clients=crowd(2, 'n1'),
                    options={'strategy': 'rumor', 'k': 4, 'mode': 'push'},
                    script=[act(0, 'write', client='c0', key=key, value='1') for key in 'abc'])
    assert 'useful-resets' in violated(cli('run', file, '-fjson', status=3).json)


def late_total_order(**more):
    return scenario('causal-broadcast', until='2s', **more,
                    script=[act(100, 'broadcast', node='n1', value='a'),
                            act(500, 'set-option', option='order', value='total'),
                            act(600, 'broadcast', node='n1', value='b')])


def changed_type(**more):
    return scenario('replicated-register', clients=ALICE_AND_BOB, **more,
                    script=[act(100, 'write', **by('alice', '1')),
                            act(100, 'write', **by('bob', '2')),
                            act(500, 'set-option', option='type', value='or-set'),
                            act(600, 'add', **by('alice', '3'))], options={'type': 'multi-value'})


def dots(first, n):
    return {'dots': {f'd{i}': {'key': 'x', 'value': i} for i in range(first, first + n)}}


def oversized_merge(**more):
    return scenario('replicated-register', 2, '300ms', **more,
                    options={'type': 'multi-value', 'interval': '200ms'},
                    initial={'n1': dots(1, 2049), 'n2': dots(3000, 2048)})


UNCHECKED = {
    'total-order': (late_total_order, 'before the order became total'),
    'no-lost-write': (changed_type, 'the data type was changed'),
    'convergence': (oversized_merge, '“merged-values” (4096)'),
}


def unchecked_invariant_is_undecided(invariant):
    make, reason = UNCHECKED[invariant]
    for expect in ([], [{'invariant': invariant}]):
        file = make(expect=expect)
        # Replicas that refuse to merge also never converge.
        is_stuck = make is oversized_merge
        status, start = (3, 'Stuck: The replicas') if is_stuck else (4, 'Inconclusive. ')
        result = cli('run', file, status=status)
        assert result.out.startswith(start), result.out
        contains(' '.join(result.out.split()), 'is undecided')
        verbose = cli('run', file, '--verbose', status=status)
        contains(' '.join(map(str.strip, verbose.out.splitlines())), reason)
        contains(result.err, '/protocol: warning: ', f'{invariant} is undecided', reason)
        report = cli('run', file, '-fjson', status=status).json
        same([(each['met'], each['verdict']) for each in report['expectations']],
             [(False, 'undecided')] * len(expect))
        assert invariant in [each['invariant'] for each in report['undecided-invariants']]
        suite = ElementTree.fromstring(cli('run', file, '-fjunit', status=status).out)
        case, = [each for each in suite.iter('testcase')
                 if each.get('name').endswith(f'invariant {invariant}')]
        same(case.find('error').get('type'), 'undecided')


def explorations_count_it_as_undecided(*words):
    command, *rest = words
    result = cli(command, late_total_order(), *rest, status=4)
    contains(result.out + result.err, 'total-order is undecided')


def interleavings_count_it_as_undecided():
    file = scenario('replicated-register', 2, clients=ALICE_AND_BOB,
                    script=[act(0, 'write', **by('alice', '1')),
                            act(100, 'set-option', option='type', value='multi-value'),
                            act(100, 'write', **by('alice', '2'))])
    result = cli('search', file, '--every-order', '--depth=2', status=4)
    assert 'hold' not in result.out.lower(), result.out
    contains(result.err, 'runs undecided: no-lost-write is undecided')


def violation_outweighs_it():
    file = late_total_order(fault='count-duplicate', network={'duplicate': 0.9})
    report = cli('run', file, '-fjson', status=3).json
    assert violated(report) and report['undecided-invariants'], report
    assert cli('run', file, status=3).out.startswith('Failed: ')


def earlier_violation_stays():
    file = scenario('replicated-register', until='5s', clients=ALICE_AND_BOB, fault='remove-unseen',
                    options={'type': 'or-set'}, expect=[{'invariant': 'no-lost-write'}],
                    script=[act(100 + at, do, **more)
                            for at, do, more in concurrently('remove', 'add', 'milk')]
                    + [act(4000, 'set-option', option='type', value='rw-set'),
                       act(4100, 'add', **by('alice', 'tea'))])
    report = cli('run', file, '-fjson', status=3).json
    same(report['expectations'][0]['verdict'], 'violated')
    same([each['invariant'] for each in report['undecided-invariants']], ['no-resurfacing'])


MANY = 300
SLOW_DISK = {'sync': '200ms'}
FRESH_KEYS = [{'id': 'c', 'at': 'n1',
               'workload': {'rate': '50/s', 'regular': True, 'reads': 0, 'fresh': 1}}]
CENTRES = [{'id': 'n1', 'region': 'east'}, {'id': 'n2', 'region': 'west'}]
REGIONS = {'topology': {'complete': {}, 'regions': {'east': {'east': '1ms', 'west': '9ms'},
                                                    'west': {'west': '1ms'}}}}


def first_write_is_late(kind):
    return {'clients': crowd(MANY, timeout='2s'), 'until': '2s',
            'script': [act(499, 'delay', message={'kind': kind, 'nth': 1}, by='20ms'),
                       *all_do(MANY, 500, 'write', value='1')]}


# A protocol, the limit, and a scenario that reaches it.
CAPS = [
    ('best-effort', 'origin-keys', {'until': '90s', 'clients': FRESH_KEYS}),
    ('best-effort', 'tracked-keys',
     {'until': '90s', 'clients': FRESH_KEYS, 'options': {'writers': 'any'}}),
    ('best-effort', 'waiting-operations',
     {'clients': crowd(MANY, 'n1'), 'disk': SLOW_DISK,
      'script': all_do(MANY, 500, 'write', value='1')}),
    ('causal-broadcast', 'list-bytes',
     {'clients': crowd(1), 'script': all_do(1, 100, 'append', value='v' * 600) * 2}),
    ('causal-store', 'transaction-keys',
     {'clients': crowd(1), 'options': {'mode': 'cops-gt'},
      'script': all_do(1, 100, 'transaction', key=' '.join('abcdefghijklmnopq'))}),
    ('causal-store', 'unreplicated-writes',
     {'nodes': CENTRES, 'network': REGIONS, 'until': '12s', 'clients': FRESH_KEYS,
      'script': [act(0, 'isolate', node='n2')]}),
    ('chain-replication', 'early-updates', {'nodes': 4, **first_write_is_late('UPDATE')}),
    ('primary-backup', 'early-entries', first_write_is_late('REPLICATE')),
    *((protocol, 'queued-transactions',
       {'clients': crowd(2 * MANY), 'disk': SLOW_DISK,
        'script': all_do(2 * MANY, 10, 'write', value='1')})
      for protocol in ('two-phase-commit', 'three-phase-commit', 'paxos-commit')),
    ('quorum-store', 'visibility-nodes',
     {'nodes': 65, 'clients': crowd(1), 'script': all_do(1, 100, 'read')}),
    ('raft', 'value-bytes',
     {'clients': crowd(1), 'script': all_do(1, 600, 'write', value='v' * 4097)}),
    ('replicated-register', 'count',
     {'clients': crowd(1, 'n1'), 'options': {'type': 'g-counter'},
      'script': all_do(1, 100, 'add', value=str(2**63 - 1)) * 2}),
    ('replicated-register', 'tagged-values',
     {'nodes': 1, 'clients': crowd(1), 'options': {'type': 'or-set'},
      'initial': {'n1': dots(1, 4096)}, 'script': all_do(1, 100, 'add', key='x', value='new')}),
    ('saga', 'open-sagas',
     {'options': {'sagas': MANY, 'interval': '1ms'}, 'script': [act(0, 'crash', node='n2')]}),
    ('swim', 'members', {'nodes': 2049, 'until': '1ms', 'options': {'members': 3}}),
    ('vector-clocks', 'siblings',
     {'nodes': 64, 'options': {'local-rate': 100, 'send-rate': 0, 'updates': 1,
                               'blind-updates': 1}}),
]


def limit_is_reported(protocol, cap):
    content, = [row[2] for row in CAPS if row[:2] == (protocol, cap)]
    report = cli('run', scenario(protocol, **content), '-fjson').json
    warning, = [each for each in report['warnings'] if each['id'] == 'protocol-limit']
    contains(warning['message'], f'reached the built-in limit “{cap}”')


# These limits take many seconds to reach, so the sample omits them.
OMITTED = () if IS_FULL else ('convergence', 'queued-transactions')

sys.exit(run_claims('/app/protocol-limits', [
    (long_history_is_checked, 'or-set', 200), (long_history_is_checked, 'or-set', 4200),
    (long_history_is_checked, 'multi-value', 4200), (long_history_is_checked, 'g-counter', 4200),
    distant_replicas_are_compared, every_rumor_is_checked,
    *((unchecked_invariant_is_undecided, name) for name in UNCHECKED if name not in OMITTED),
    (explorations_count_it_as_undecided, 'sweep', '--seeds=1..3', '--failed'),
    (explorations_count_it_as_undecided, 'search', '--runs=5', '--faults=delay'),
    interleavings_count_it_as_undecided, violation_outweighs_it, earlier_violation_stays,
    *((limit_is_reported, protocol, cap) for protocol, cap, _ in CAPS if cap not in OMITTED),
]))
