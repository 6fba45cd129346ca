#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the peak memory of quorate-cli with its ceiling: 1.5 times limits.memory plus 50 MB.

Every protocol runs until it reaches the limit, once with few nodes and once with many. Each cell
gives the peak in MB and the exit status. A "*" marks a command that was stopped at the ceiling,
before it had written its result.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from pathlib import Path

import usage

COMMANDS = {
    'run': 'run',
    'check': 'check --time-limit 2s',
    'monitor': 'monitor',
    'export': 'export --view network -o network.svg',
    'sweep': 'sweep --seeds 1..3 --jobs 3 --failed',
}
N_NODES_MAX = 40_000

# With more nodes, these protocols need minutes to reach the limit.
FEWER_NODES = {'replicated-register': 1000}

# Options that keep a protocol without clients busy.
OPTIONS = {
    'replicated-register': {'sync': 'delta'},
    'saga': {'sagas': 1_000_000_000},
    'vector-clocks': {'local-rate': 50, 'send-rate': 50, 'updates': 0.5},
}


def describe(cli, *words):
    return json.loads(subprocess.check_output([cli, 'describe', *words, '--format', 'json']))


def scenario(protocol, n_nodes, limit):
    takes_writes = 'write' in protocol['operations']
    clients = [{'id': f'c{i}', 'at': f'n{i}', 'workload': {'think': '2ms', 'keys': 100_000}}
               for i in (1, 2) if takes_writes]
    return {'quorate': 1, 'protocol': protocol['id'], 'nodes': {'count': n_nodes, 'prefix': 'n'},
            'options': OPTIONS.get(protocol['id'], {}), 'clients': clients, 'until': '1000h',
            'chaos': [{'do': 'pause', 'rate': '0.1/s', 'lasts': '10ms'}],
            'limits': {'memory': limit}}


def measure(cli, command, folder, ceiling):
    """Returns the text of a cell, and whether the command kept the ceiling."""
    name, *words = COMMANDS[command].split()
    with tempfile.TemporaryFile('w+') as errors:
        result = usage.measure([cli, name, 'case.quorate.json', *words], cwd=folder, stderr=errors)
        errors.seek(0)
        mark = '*' if 'MB of memory, the most' in errors.read() else ' '
    is_right = result.n_bytes <= ceiling and result.status >= 0
    return f'{result.n_bytes / 1e6:6.0f} ({result.status}){mark}', is_right


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('cli', type=lambda path: Path(path).absolute(), help='path of quorate-cli')
    parser.add_argument('protocols', nargs='*', help='default: all built-in protocols')
    parser.add_argument('--limit', type=int, default=64, help='in MiB (default: 64)')
    parser.add_argument('--command', action='append', choices=COMMANDS, help='default: all')
    options = parser.parse_args()
    commands = options.command or COMMANDS
    ceiling = 1.5 * options.limit * 2**20 + 50e6
    ids = options.protocols or [protocol['id'] for protocol in describe(options.cli)['protocols']
                                if protocol['id'] != 'program']

    has_failed = False
    print(f'Ceiling: {ceiling / 1e6:.0f} MB')
    print(f'{"Protocol":20} {"Nodes":>6}', *(f'{command:>10} ' for command in commands))
    with tempfile.TemporaryDirectory() as folder:
        for protocol in (describe(options.cli, name) for name in ids):
            many = FEWER_NODES.get(protocol['id'], protocol.get('nodes-max', N_NODES_MAX))
            for n_nodes in (3, min(many, N_NODES_MAX)):
                Path(folder, 'case.quorate.json').write_text(
                    json.dumps(scenario(protocol, n_nodes, f'{options.limit}MiB')))
                subprocess.run([options.cli, 'validate', 'case.quorate.json'], cwd=folder,
                               capture_output=True, check=True)
                cells, results = zip(*(measure(options.cli, command, folder, ceiling)
                                       for command in commands))
                has_failed |= not all(results)
                print(f'{protocol["id"]:20} {n_nodes:6}', *cells, '' if all(results) else 'FAILED',
                      flush=True)
    return 1 if has_failed else 0


if __name__ == '__main__':
    sys.exit(main())
