#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Defines the headline tasks. "tasks.py FOLDER" writes their input files."""

import json
import sys
from pathlib import Path

# Name: the arguments of quorate-cli.
TASKS = {
    'raft': 'run raft.json',
    'sweep': 'sweep raft-leader-crash --seeds 1..2000 --failed',
    'gossip': 'run gossip.json',
    'history': 'check history.edn -m linearizable',
}

RAFT = {
    'quorate': 1, 'title': '100000 operations', 'protocol': 'raft',
    'options': {'snapshot-entries': 10000}, 'nodes': {'count': 3, 'prefix': 'S'},
    'limits': {'events': 4294967294, 'memory': '12GiB'}, 'until': '122s',
    'clients': [{'id': f'c{i}', 'at': f'S{1 + i % 3}',
                 'workload': {'rate': '20/s', 'reads': 0.5, 'keys': 1000, 'operations': 1000}}
                for i in range(100)],
}

GOSSIP = {
    'quorate': 1, 'protocol': 'gossip', 'nodes': {'count': 100000}, 'until': '35s',
    'options': {'stop': 'never'},
    'script': [{'at': '0s', 'do': 'update', 'node': 'n1', 'key': 'x', 'value': '1'}],
}


def history(n_operations):
    """In each round ten processes overlap, and each reader sees the write of its neighbour."""
    for index in range(2 * n_operations):
        process, is_ok = index % 10, index // 10 % 2 == 1
        is_write = process % 2 == 0
        value = index // 20 * 10 + process // 2 if is_ok or is_write else 'nil'
        yield (f'{{:index {index}, :time {index}000, :type :{"ok" if is_ok else "invoke"}, '
               f':process {process}, :f :{"write" if is_write else "read"}, :value {value}}}\n')


def write_inputs(folder, names=TASKS):
    Path(folder, 'raft.json').write_text(json.dumps(RAFT, indent=2))
    Path(folder, 'gossip.json').write_text(json.dumps(GOSSIP, indent=2))
    if 'history' in names:
        with Path(folder, 'history.edn').open('w') as file:
            file.writelines(history(1_000_000))


if __name__ == '__main__':
    if len(sys.argv) != 2 or not Path(sys.argv[1]).is_dir():
        sys.exit('usage: tasks.py FOLDER')
    write_inputs(sys.argv[1])
