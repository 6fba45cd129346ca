#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Measures "quorate-cli check" from file to verdict on the histories of workloads.py."""

import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

import usage
import workloads

N_RUNS = 3
STATUSES = {'holds': 0, 'violated': 3}


def measure(command):
    """Returns the exit status, and the lowest CPU seconds and peak MiB of several runs."""
    results = [usage.measure(command)]
    while len(results) < N_RUNS and results[-1].status in STATUSES.values():
        results.append(usage.measure(command))
    return (results[-1].status, min(result.seconds for result in results),
            min(result.n_bytes for result in results) / 2**20)


def report(name, path, options):
    """Prints one line, and returns whether Quorate's verdict is right."""
    model, verdict = workloads.WORKLOADS[name][:2]
    status, seconds, size = measure([options.cli, 'check', path, '-m', model])
    line = f'{name:24} {seconds:7.3f} s {size:6.0f} MiB'
    if status != STATUSES[verdict]:
        line += f'  WRONG: exit status {status}'
    if options.compare and model == 'linearizable':
        other_status, other_seconds, other_size = measure([options.compare, path])
        line += f' | {other_seconds:7.3f} s {other_size:6.0f} MiB'
        line += (f' | time {seconds / other_seconds:.2f}x, memory {size / other_size:.2f}x'
                 if other_status == STATUSES[verdict] else f' | exit status {other_status}')
    print(line, flush=True)
    return status == STATUSES[verdict]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('cli', help='path of quorate-cli')
    parser.add_argument('names', nargs='*', default=workloads.WORKLOADS, help='default: all')
    parser.add_argument('--compare', metavar='PROGRAM',
                        help='another linearizability checker, which takes a file and exits with '
                             'status 0 or 3')
    options = parser.parse_args()
    is_right = True
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, 'history.edn')
        for name in options.names:
            with path.open('wb') as file:
                subprocess.run([sys.executable, workloads.__file__, name], stdout=file, check=True)
            is_right &= report(name, path, options)
    return 0 if is_right else 1


if __name__ == '__main__':
    sys.exit(main())
