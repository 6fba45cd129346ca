#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The recovery caches do not change a run. The digests are those of release 0.2.0, which
interprets the whole log at every restart."""

import json
import sys
from pathlib import Path

from command import cli, run_claims
from tap import same

# A protocol, one setting, and the digest.
RUNS = '''
multi-paxos seed=2 b9831d96c2209cfcc01283567232ecf9
multi-paxos seed=3 e7d5d5f6a96c6126681c64f1c2bfed7a
multi-paxos fault=break-promise bcb6cc2c43b0860cbbf7b9e94e5ffbd9
multi-paxos fault=learn-any-ballot a01bc2338ecbe3a4ff028a45cb5e3b2a
causal-broadcast options.order=causal c0ecab876cebba2dfb0797e587341333
causal-broadcast options.order=none bd14c6cc81e726ab407e5dbc0f77b112
causal-broadcast options.order=total bbd06a3e2d218fa2d43d3d0e3b0f6af8
causal-broadcast options.recovery=request 4d8edb3e7b78fa310b37f9e2121a2e54
causal-broadcast fault=restart-from-zero 4baf9a481449ca15eb0014ad457f81f3
causal-broadcast fault=count-duplicate 7023ecac03fca040e4c9732f432c9bf1
'''
DIGESTS = {(protocol, setting): digest
           for protocol, setting, digest in map(str.split, RUNS.strip().splitlines())}


def restarts_keep_the_digest(protocol, setting):
    Path('crashes.json').write_text(json.dumps({
        'quorate': 1, 'protocol': protocol, 'nodes': 3, 'until': '20s', 'disk': {'sync': '20ms'},
        'network': {'duplicate': 0.1},
        'clients': [{'id': f'c{i}', 'workload': {'rate': '10/s', 'keys': 3}} for i in range(3)],
        'script': [{'at': '12s', 'do': 'lose-disk', 'node': 'n2', 'lasts': '100ms'}],
        'chaos': [{'do': 'crash', 'rate': '2/s', 'lasts': '200ms'},
                  {'do': 'partition', 'rate': '1/s', 'lasts': '400ms'}],
    }), encoding='utf-8')
    report = cli('run', 'crashes.json', '--set', setting, '-fjson', status=(0, 3)).json
    assert report['counts']['restart'] > 20
    same(report['digest'], DIGESTS[protocol, setting])


def lost_booking_is_found_at_another_crash():
    Path('saga.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'saga', 'nodes': 3, 'until': '2s',
        'options': {'sagas': 1, 'refusals': 0},
        'script': [{'at': '1s', 'do': 'lose-disk', 'node': 'n3', 'lasts': '100ms'},
                   {'at': '1.5s', 'do': 'crash', 'node': 'n2'}],
    }), encoding='utf-8')
    violation, = cli('run', 'saga.json', '-fjson', status=3).json['violations']
    same([violation['invariant'], violation['time']], ['all-or-nothing', 1500 * 10**6])


def long_log_is_restored(protocol):
    """The key "first" is written once, before thousands of other writes and two restarts."""
    Path('long.json').write_text(json.dumps({
        'quorate': 1, 'protocol': protocol, 'nodes': 3, 'until': '110s',
        'network': {'latency': '1ms'}, 'disk': {'sync': '1ms'}, 'clients': [{'id': 'c'}],
        'script': [{'at': '1s', 'do': 'write', 'key': 'first', 'value': 'a'},
                   {'at': '2s', 'every': '20ms', 'until': '100s', 'do': 'write', 'key': 'x',
                    'value': 'b'},
                   {'at': '102s', 'do': 'write', 'key': 'x', 'value': 'c'},
                   {'at': '104s', 'every': '2s', 'until': '107s', 'do': 'crash', 'node': 'n2',
                    'lasts': '100ms'}],
        'expect': [{'node': 'n2', 'field': 'store', 'key': 'first', 'is': 'a'},
                   {'node': 'n2', 'field': 'store', 'key': 'x', 'is': 'c'}],
    }), encoding='utf-8')
    same(cli('run', 'long.json', '-fjson').json['counts']['restart'], 2)


sys.exit(run_claims('/app/recovery', [
    *((restarts_keep_the_digest, *run) for run in DIGESTS), lost_booking_is_found_at_another_crash,
    (long_log_is_restored, 'multi-paxos'), (long_log_is_restored, 'causal-broadcast'),
]))
