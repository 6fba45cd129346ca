# SPDX-License-Identifier: LGPL-2.1-or-later
"""For each declared remedy, a scenario that it helps: a command line, or the keys of a file."""


def act(at, do, **keys):
    return {'at': at, 'do': do, **keys}


def write(at, value=1, client='alice'):
    return act(at, 'write', client=client, key='x', value=value)


def read(at, client='bob'):
    return act(at, 'read', client=client, key='x')


def crash(at, node, **keys):
    return act(at, 'crash', node=node, **keys)


def clients(**keys):
    return [{'id': 'alice', 'at': 'A', **keys}, {'id': 'bob', 'at': 'C', **keys}]


def cluster(options, *script, latency='10ms', **keys):
    has_clients = any('client' in action for action in script)
    return {'quorate': 1, 'seed': 1, 'until': '8s', 'nodes': ['A', 'B', 'C'], 'options': options,
            'network': {'latency': latency}, 'clients': clients() if has_clients else [],
            'script': list(script), **keys}


SLOW_LINK = {'latency': '10ms', 'links': [{'from': 'A', 'to': 'C', 'extra': '100ms'}]}
POWER_FAILURE = (write('1s'), crash('1500ms', '@all', lasts='100ms'), read('4s'))
SLOW_HEARTBEATS = cluster({'heartbeat-interval': '600ms'})
HASTY_ELECTIONS = cluster({'election-timeout': ['100ms', '110ms']}, latency='200ms')
EQUAL_TIMEOUTS = cluster({'election-timeout': '200ms'})
MISSED_WRITE = cluster({'read-quorum': 1, 'write-quorum': 1, 'read-repair': 'off'},
                       crash('500ms', 'C', lasts='1s'), write('1s'))

# Those of clients apply to many protocols, and need a case for only one.
OF_CLIENTS = {
    'compare-and-set': 'incident-lost-increment',
    'no-fallback': 'practice-degrade-cache',
    'session-tokens': 'practice-degrade-own-write',
    'sticky-sessions': cluster(
        {}, write('1s'), read('1010ms', 'alice'), protocol='causal-store',
        clients=[{'id': 'alice', 'at': 'C', 'write-to': 'A', 'read-from': 'B'}],
        network={'latency': '1ms', 'links': [{'from': 'A', 'to': 'B', 'extra': '100ms'}]},
        expect=[{'model': 'read-your-writes'}]),
    'circuit-breaker': 'practice-degrade-storm',
    'longer-client-timeout': cluster({}, write('1s'), protocol='quorum-store',
                                     clients=clients(timeout='5ms', tries=1)),
    'retries': 'multi-paxos-gap',
    'fallback': cluster({}, write('1s'), crash('2s', '@all', lasts='2s'), read('2100ms', 'alice'),
                        protocol='quorum-store', clients=clients(timeout='100ms')),
}

OF_PROTOCOLS = {
    'raft': {
        'read-index': 'raft-stale-read',
        'sessions': 'raft-retried-write-twice',
        'flush-every-write': cluster({'flush-interval': '5s'}, *POWER_FAILURE),
        'pre-vote': 'incident-hub-partition',
        'frequent-heartbeats': SLOW_HEARTBEATS,
        'longer-election-timeout': HASTY_ELECTIONS,
        'randomized-election-timeout': EQUAL_TIMEOUTS,
        'no-op': cluster({'no-op': False, 'reads': 'read-index'},
                         act('10ms', 'fire', node='A', timer='election'), write('1s'),
                         crash('1500ms', 'A'), read('3s')),
    },
    'paxos': {
        'majority-quorums': cluster({'accept-quorum': 3}, crash('0s', 'C')),
        'longer-back-off': cluster({'retry-timeout': ['50ms', '60ms']}, latency='100ms'),
        'more-proposers': cluster({}, crash('15ms', 'A')),
    },
    'multi-paxos': {
        'log-reads': cluster({'reads': 'local'}, act('10ms', 'fire', node='A', timer='election'),
                             write('1s'), read('1050ms'), network=SLOW_LINK),
        'majority-quorums': cluster({'accept-quorum': 3}, crash('0s', 'B'), write('1s')),
        'frequent-heartbeats': SLOW_HEARTBEATS,
        'longer-election-timeout': HASTY_ELECTIONS,
    },
    'two-phase-commit': {
        'serializable': 'two-phase-commit-write-skew',
        'cooperative-termination':
            'two-phase-commit-cooperative --set options.cooperative-termination=false',
        'longer-vote-timeout': cluster({'vote-timeout': '10ms'}, write('1s')),
    },
    'three-phase-commit': {'longer-timeouts': cluster({}, write('1s'), latency='120ms')},
    'paxos-commit': {
        'more-acceptors': cluster({'faults': 0}, write('1s'), crash('1015ms', 'A')),
        'longer-timeouts': cluster({'leader-timeout': '5ms'}, write('1s')),
    },
    'primary-backup': {
        'restart-as-backup': 'incident-empty-restart',
        'flush-every-write': cluster({'flush-interval': '5s'}, *POWER_FAILURE),
        'wait-for-backups': 'primary-backup-lost-write',
        'wait-for-in-sync': cluster(
            {'replication': 'asynchronous', 'fail-over': 'manual', 'fail-over-loss': 'accepted'},
            write('1s'), {**crash('1005ms', 'A'), 'in-flight': 'lost'},
            act('1100ms', 'promote', node='B'), nodes=['A', 'B'], clients=clients()[:1]),
        'lossless-failover': 'primary-backup-lost-write',
        'primary-reads': 'practice-trace',
        'committed-reads': cluster(
            {'visibility': 'immediate', 'fail-over': 'manual', 'fail-over-loss': 'accepted'},
            act('1s', 'isolate', node='A'), write('1100ms'),
            act('1200ms', 'read', client='carol', key='x'), act('2s', 'promote', node='C'),
            read('4s'), clients=[*clients(tries=1), {'id': 'carol', 'at': 'A'}]),
        'lease-reads': 'practice-trace',
        'wait-for-apply': 'primary-backup-fallback-goes-back',
        'automatic-failover': cluster({'fail-over': 'manual'}, crash('1s', 'A'), write('2s')),
        'majority-replication': cluster({'replication': 'synchronous'}, crash('1s', 'B'),
                                        write('2s')),
        'in-sync-replication': cluster({}, crash('1s', ['B', 'C']), write('2s')),
        'lossy-failover': cluster({'replication': 'asynchronous'}, crash('1s', 'A'), write('2s')),
        'minority-failover': cluster(
            {'fail-over-majority': True, 'fail-over-loss': 'accepted',
             'replication': 'asynchronous'},
            crash('1s', 'A'), write('2s', client='bob'), nodes=['A', 'C']),
        'longer-failover-timeout': cluster({'take-over-timeout': '5ms'}, crash('1s', 'A'),
                                           latency='400ms'),
    },
    'chain-replication': {
        'longer-detection-timeout': cluster({'detection-timeout': '110ms'}, write('1s'),
                                            read('2s'), latency='80ms'),
    },
    'causal-broadcast': {
        'retransmission': 'causal-broadcast-lost-for-good',
        'causal-order': cluster(
            {'order': 'none'}, write('1s'), read('1020ms', 'carol'),
            {**write('1030ms', client='carol'), 'key': 'y'}, {**read('1060ms'), 'key': 'y'},
            read('1070ms'), read('2s'), network=SLOW_LINK, expect=[{'model': 'causal'}],
            clients=[*clients(), {'id': 'carol', 'at': 'B'}]),
        'no-sequencer': cluster({'order': 'total'}, crash('0s', 'A'), write('1s', client='bob')),
        'total-order': 'causal-broadcast-concurrent-writes',
    },
    'causal-store': {'nonblocking-reads': 'causal-store-blocking-reads'},
    'chandy-lamport': {'fifo-channels': 'chandy-lamport-overtaken-marker'},
    'quorum-store': {
        'overlapping-quorums': 'quorum-stale-read',
        'write-back': 'quorum-new-then-old',
        'siblings': cluster({}, write('1s'), read('2s'), write('3s', 2, 'bob'), read('4s'),
                            nodes=[{'id': 'A', 'clock': {'offset': '30s'}}, 'B', 'C']),
        'majority-writes': cluster(
            {'read-quorum': 3, 'write-quorum': 1}, act('900ms', 'isolate', node='A', lasts='1s'),
            write('1s'), act('1500ms', 'lose-disk', node='A', lasts='100ms')),
        'longer-tombstone-life': 'quorum-tombstone-dropped',
        'hinted-handoff': MISSED_WRITE,
        'anti-entropy': MISSED_WRITE,
        'longer-request-timeout': cluster({'request-timeout': '10ms'}, write('1s')),
        'smaller-quorums': cluster({'write-quorum': 3}, crash('0s', 'B'), write('1s')),
        'sloppy-quorum': cluster({}, crash('0s', ['B', 'E']), write('1s'), nodes=list('ABCDE')),
    },
    'replicated-register': {
        'hybrid-clock': cluster({'clock': 'raw-wall'}, write('1s'), write('3s', 2, 'bob'),
                                nodes=[{'id': 'A', 'clock': {'offset': '30s'}}, 'B', 'C']),
        'multi-value': 'replicated-last-by-lamport',
        'retry-in-place': 'replicated-click-counts-twice',
    },
    'gossip': {
        'keep-tombstones': 'gossip-dropped-certificate',
        'anti-entropy': 'gossip-direct-mail',
    },
    'saga': {'longer-step-timeout': 'saga-late-step', 'forward-recovery': 'saga-late-step'},
    'best-effort': {
        'cache-leases': 'best-effort-fill-race',
        'short-negative-caching': cluster(
            {'propagation': 'nothing', 'negative-time-to-live': '60s'}, read('1s'), write('2s'),
            read('7s')),
        'invalidate': 'incident-early-eviction',
        'newest-wins': cluster({'order': 'arrival'},
                               act('900ms', 'delay', message={'to': 'C'}, by='500ms'),
                               write('1s'), write('1100ms', 2), read('3s')),
        'expiry': cluster({}, write('1s'), act('2s', 'isolate', node='C', lasts='1s'),
                          write('2500ms', 2), read('5s')),
        'shorter-expiry': 'best-effort-time-to-live',
        'longer-fetch-timeout': cluster({'propagation': 'invalidate'}, write('1s'), read('2s'),
                                        latency='80ms', clients=clients(tries=1)),
        'stale-if-error': 'best-effort-origin-down',
    },
    'swim': {
        'indirect-probes': 'incident-probes-blocked',
        'suspicion': cluster({'suspicion': False}, act('1s', 'isolate', node='C', lasts='2s')),
        'reconnection': cluster({}, act('5s', 'isolate', node='C', lasts='50s'), until='60s'),
        'longer-period': cluster({'suspicion': False}, latency='600ms'),
    },
    'phi-accrual': {
        'higher-threshold': 'phi-accrual-low-threshold',
        'acceptable-pause': 'phi-accrual-low-threshold',
    },
    'bully': {'longer-timeout': cluster({}, latency='100ms')},
    'lease-lock': {
        'renewal': 'incident-work-outlasts-lock',
        'fencing': 'incident-lock-held-twice',
        'shorter-lease': cluster({'lease': '1h', 'work-time': '2s'}, crash('1500ms', 'w1'),
                                 nodes=['lock', 'store', 'w1', 'w2']),
        'longer-lease': 'incident-work-outlasts-lock --set options.renew=true '
                        '--set options.lease=15ms --set expect=[]',
    },
}
