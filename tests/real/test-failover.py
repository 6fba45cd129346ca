#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs edited fault scripts on PostgreSQL, Redis and etcd, and reads the recordings.

The scripts use "ending" to wait for convergence, so no result depends on the machine's speed.
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import tap
from tap import same

CLI = os.environ['QUORATE_CLI']
SETUPS = {
    'etcd': ('etcd', {}),
    'postgresql': ('postgresql', {}),
    'redis': ('redis', {}),
    'sentinel': ('redis', {'failover': 'sentinel'}),
}


def record(setup, script, clients=(), **environment):
    """Runs a script whose actions are 300 ms apart. Returns the lines of the recording."""
    database, settings = SETUPS[setup]
    entry, = (each for each in json.loads(tap.call(CLI, 'try', '-fjson'))['databases']
              if each['id'] == database)
    if not entry['available']:
        assert not os.environ.get('QUORATE_REQUIRE_SERVERS'), entry['message']
        raise tap.Skip(entry['message'])

    end = 300 * (len(script) + 1)
    scenario = {
        'quorate': 1, 'protocol': 'primary-backup', 'until': f'{end + 600}ms',
        'experiment': {'database': database, 'settings': settings, 'anomaly': 'lost-write',
                       'model': 'linearizable'},
        'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual',
                    'fail-over-loss': 'accepted', 'read-only-backups': True},
        'nodes': ['A', 'B', 'C'], 'network': {'latency': '1ms'},
        'clients': [{'id': node.lower(), 'at': node, 'tries': 1, 'timeout': '30s'}
                    for node in 'ABC'] + list(clients),
        'script': [{'at': f'{300 * i + 50}ms', **action} for i, action in enumerate(script)],
        'ending': {'at': f'{end}ms', 'wait': '400ms'},
    }
    if database == 'etcd':
        scenario.update(protocol='raft', options={'reads': 'read-index'})
        scenario['script'].insert(0, {'at': '1ms', **elect('A')})
    with tempfile.TemporaryDirectory() as folder:
        source, recording = Path(folder, 'edited.quorate.json'), Path(folder, 'real.jsonl')
        source.write_text(json.dumps(scenario))
        done = subprocess.run([CLI, 'try', source, '-o', recording], capture_output=True,
                              text=True, check=False, env={**os.environ, **environment})
        assert done.returncode in (0, 3, 4), f'exit status {done.returncode}: {done.stderr}'
        return [json.loads(line) for line in recording.read_text().splitlines()[1:]]


def write(node, value, key='x'):
    return {'do': 'write', 'client': node.lower(), 'key': key, 'value': value}


def fault(action, node):
    return {'do': action, 'node': node}


def elect(node):
    return {'do': 'fire', 'node': node, 'timer': 'election'}


def responses(lines, function):
    pending, found = {}, []
    for line in lines:
        if line['type'] == 'invoke':
            pending[line['process']] = line['f']
        elif line['type'] in ('ok', 'fail', 'info') and pending[line['process']] == function:
            found.append(line)
    return found


def check_final_state(lines, primary, values):
    last = {line['node']: line for line in lines if line['type'] == 'sample'}
    same({node: (line['role'], line['values']) for node, line in last.items()},
         {node: ('primary' if node == primary else 'backup', values) for node in 'ABC'})
    same({(line['type'], line.get('value')) for line in responses(lines, 'read')},
         {('ok', value) for value in values.values()})


def every_node_follows_a_promotion(setup):
    """C is ahead of B when B is promoted, and A is a former primary that was down."""
    lines = record(setup, [
        write('A', '1'), {'do': 'cut', 'from': 'A', 'to': 'B', 'one-way': True},
        write('A', '2'), fault('isolate', 'C'), fault('crash', 'A'), fault('promote', 'B'),
        write('B', '3'), fault('restart', 'A'),
    ])
    same([line['type'] for line in responses(lines, 'write')], ['ok'] * 3)
    check_final_state(lines, 'B', {'x': '3'})


def promotion_survives_a_restart(setup):
    lines = record(setup, [
        fault('pause', 'C'), fault('promote', 'B'), write('B', '1'), fault('crash', 'B'),
        fault('restart', 'B'), fault('resume', 'C'), write('B', '2', key='y'),
    ])
    check_final_state(lines, 'B', {'x': '1', 'y': '2'})


def deposed_primary_can_be_promoted_again(setup):
    lines = record(setup, [
        write('A', '1'), fault('isolate', 'A'), fault('promote', 'B'), write('B', '2'),
        fault('promote', 'A'), write('A', '3'),
    ])
    check_final_state(lines, 'A', {'x': '3'})


def partition_separates_a_client_from_a_server(setup):
    lines = record(setup, [write('A', '1'), fault('isolate', 'C'), write('D', '2')],
                   [{'id': 'd', 'at': 'C', 'write-to': 'A', 'tries': 1, 'timeout': '100ms'}])
    same([line['type'] for line in responses(lines, 'write')], ['ok', 'info'])
    same(responses(lines, 'write')[1]['request'], 'cut')
    assert ['d', 'A'] in next(line for line in lines if line['type'] == 'links')['client-cut']
    same({line['node']: line['values'] for line in lines if line['type'] == 'sample'},
         {node: {'x': '1'} for node in 'ABC'})


def text_stays_text_and_a_replica_refuses_writes(setup):
    key, value = "k'; %s \"$1\"", "'); -- %n \\ é"
    lines = record(setup, [write('A', value, key), write('B', 'refused', key)],
                   PGSERVICE='missing', PGOPTIONS='--invalid')
    accepted, refused = responses(lines, 'write')
    same((accepted['type'], refused['type']), ('ok', 'fail'))
    same(refused['request'], 'answered')
    assert refused['error'].startswith(('25006', 'READONLY')), refused
    check_final_state(lines, 'A', {key: value})


def members_survive_every_fault(setup):
    """An unplanned election can interrupt any request, so only the polled state is exact."""
    key = "k'; %s $1 é"
    lines = record(setup, [
        write('A', '1', key), {'do': 'cut', 'from': 'A', 'to': 'B', 'one-way': True},
        {'do': 'heal'}, fault('crash', 'A'), write('A', 'refused', 'y'), elect('B'),
        fault('restart', 'A'), fault('pause', 'C'), write('B', '2'), fault('resume', 'C'),
    ])
    leaders = {(line['epoch'], line['node']) for line in lines if line.get('role') == 'primary'}
    same(len(dict(leaders)), len(leaders))
    first, refused, last = (line['type'] for line in responses(lines, 'write'))
    same((refused, responses(lines, 'write')[1]['request']), ('fail', 'unsent'))
    states = {line['node']: line.get('values') for line in lines if line['type'] == 'sample'}
    same(states, dict.fromkeys('ABC', states['B']))
    assert 'ok' in (first, last) and 'y' not in states['B'], states
    for outcome, item in ((first, (key, '1')), (last, ('x', '2'))):
        assert outcome != 'ok' or item in states['B'].items(), states


def a_restart_does_not_wait_for_a_majority(setup):
    """A responds only after B has restarted, and the script must not wait 10 s for that."""
    lines = record(setup, [write('A', '1'), *(fault('crash', node) for node in 'ABC'),
                           fault('restart', 'A'), fault('restart', 'B')])
    first, second, *_ = (line['time'] for line in lines if line.get('f') == 'restart')
    assert second - first < 10 * 10**9, (first, second)


if __name__ == '__main__':
    sys.exit(tap.run('/real/failover', [
        *((every_node_follows_a_promotion, setup) for setup in SETUPS if setup != 'etcd'),
        (members_survive_every_fault, 'etcd'),
        (deposed_primary_can_be_promoted_again, 'redis'),
        (partition_separates_a_client_from_a_server, 'redis'),
        (a_restart_does_not_wait_for_a_majority, 'etcd'),
        *((claim, setup)
          for claim in (promotion_survives_a_restart, text_stays_text_and_a_replica_refuses_writes)
          for setup in ('postgresql', 'redis')),
    ]))
