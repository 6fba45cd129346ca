#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Measures how the CPU time of "quorate-cli run" grows when a scenario gets four times as long.

Linear growth gives a ratio of 4, and quadratic growth one of 16.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from pathlib import Path

import usage

N_RUNS = 3
SMALL, LARGE = 10_000, 40_000
RATIO_MAX = 8
CRASHES = [{'do': 'crash', 'rate': '0.2/s', 'lasts': '500ms', 'max-down': 1}]


def workload(protocol, chaos, has_homes=True):
    """Four clients invoke 20 operations per second in total, on ten keys."""
    clients = [{'id': f'c{i}', **({'at': f'n{1 + i % 3}'} if has_homes else {}),
                'workload': {'rate': '5/s', 'keys': 10, 'start': '500ms'}} for i in range(4)]
    return lambda n: {'protocol': protocol, 'until': f'{n // 20}s', 'clients': clients,
                      'chaos': chaos}


def repeated(action):
    return lambda n: {'protocol': 'raft', 'until': f'{n // 20}s', 'clients': ['c'],
                      'script': [{'at': '1s', **action}] * n}


# Name: a function from the number of operations or actions to the scenario.
CASES = {
    'replicated-register': workload('replicated-register', []),
    'causal-broadcast-crashes': workload('causal-broadcast', CRASHES),
    'multi-paxos-crashes': workload('multi-paxos', CRASHES, has_homes=False),
    'identical-writes': repeated({'do': 'write', 'client': 'c', 'value': 1}),
    'identical-drops': repeated({'do': 'drop', 'message': {'kind': 'AppendEntries'}}),
}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('cli', help='path of quorate-cli')
    parser.add_argument('names', nargs='*', default=CASES, metavar='case', help='default: all')
    options = parser.parse_args()
    if not set(options.names) <= set(CASES):
        parser.error(f'the cases are {", ".join(CASES)}')

    has_failed = False
    print(f'{"Case":26} {SMALL:8,} {LARGE:8,} {"Ratio":>7}')
    with tempfile.TemporaryDirectory() as folder:
        for name in options.names:
            paths = {n: Path(folder, f'{n}.quorate.json') for n in (SMALL, LARGE)}
            for n, path in paths.items():
                path.write_text(json.dumps({'quorate': 1, 'nodes': 3, **CASES[name](n)}))
            small, large = usage.lowest([[options.cli, 'run', path] for path in paths.values()],
                                        N_RUNS, stderr=subprocess.DEVNULL)
            ratio = large.seconds / small.seconds
            failure = (f'  FAILED: exit statuses {small.status} and {large.status}'
                       if small.status or large.status
                       else f'  FAILED: above {RATIO_MAX}' if ratio > RATIO_MAX else '')
            has_failed |= bool(failure)
            print(f'{name:26} {small.seconds:6.2f} s {large.seconds:6.2f} s {ratio:7.1f}{failure}',
                  flush=True)
    return 1 if has_failed else 0


if __name__ == '__main__':
    sys.exit(main())
