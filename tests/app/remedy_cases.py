# SPDX-License-Identifier: LGPL-2.1-or-later
"""For each declared remedy, a scenario that it helps: a command line, or the keys of a file."""

import generator
import protocol_table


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


def cluster(options, *script, **keys):
    has_clients = any('client' in action for action in script)
    return {'quorate': 1, 'seed': 1, 'until': '8s', 'nodes': ['A', 'B', 'C'], 'options': options,
            'network': {'latency': '10ms'}, 'clients': clients() if has_clients else [],
            'script': list(script), **keys}


SLOW_LINK = {'latency': '10ms', 'links': [{'from': 'A', 'to': 'C', 'extra': '100ms'}]}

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


def complete(options=None, script=(), **keys):
    return cluster(options or {}, *script, **keys)


def of_protocol(protocol):
    """Returns the cases in the protocol's table, which omit the keys that cluster() supplies."""
    return {name: case if isinstance(case, str) else complete(**case)
            for name, case in protocol_table.load(protocol).get('remedies', {}).items()}


OF_PROTOCOLS = {protocol: of_protocol(protocol) for protocol in generator.protocol_ids()}
