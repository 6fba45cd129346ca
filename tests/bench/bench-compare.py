#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the CPU time and peak memory of two builds of quorate-cli on the tasks of tasks.py.

The tasks late-KIND check and draw the histories of late.py, and fail if they exceed a bound.
"""

import argparse
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import late
import tasks
import usage

# Release 0.1.0 applies the expectations of one seed to every seed of a sweep, and exits with 3.
COMPLETED = {0, 3}

NAMES = [*tasks.TASKS, *(f'late-{kind}' for kind in late.KINDS)]
BOUNDS = {'Check': 1.2, 'Explain': 1.2, 'Growth': 15, 'Figure': 1}


def describe(result):
    return f'{result.seconds:7.2f} s {result.n_bytes / 2**20:5.0f} MiB'


def compare_late(kind: str, builds: list[str], options: argparse.Namespace, folder: str) -> bool:
    """Prints a ratio for each of BOUNDS, and returns whether all are within them."""
    for name, n in ('long.edn', options.operations), ('short.edn', options.operations // 10):
        with Path(folder, name).open('w') as file:
            file.writelines(late.history(kind, n))
    check = ['check', '-m', late.model(kind)]
    results = usage.lowest(
        [*([build, *check, 'long.edn'] for build in builds),
         *([build, *check, 'long.edn', '--explain', '-f', 'json'] for build in builds),
         [builds[1], *check, 'short.edn'], [builds[1], 'export', 'long.edn', '-o', 'long.png']],
        options.runs, cwd=folder, stderr=subprocess.DEVNULL)
    old, new, old_explain, new_explain, short, figure = (each.seconds for each in results)
    ratios = [new / old, new_explain / old_explain, new / short, figure / (2 * new + 0.2)]
    failures = [name for (name, bound), ratio in zip(BOUNDS.items(), ratios) if ratio > bound]
    if [each.status for each in results] != [3, 3, 3, 3, 3, 0]:
        failures.append('exit status')
    print(f'late-{kind:10} {new:5.2f} s', *(f'{ratio:8.2f}' for ratio in ratios),
          *(f' FAILED: {name}' for name in failures), flush=True)
    return not failures


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('old', help='path of the quorate-cli to compare with')
    parser.add_argument('new', help='path of the quorate-cli to measure')
    parser.add_argument('names', nargs='*', default=NAMES, metavar='task',
                        help=f'{", ".join(NAMES)} (default: all)')
    parser.add_argument('--runs', type=int, default=5,
                        help='runs of each task and build; the lowest result counts (default: 5)')
    parser.add_argument('--operations', type=int, default=20_000,
                        help='length of the histories of late-KIND (default: 20000)')
    options = parser.parse_args()
    if not set(options.names) <= set(NAMES):
        parser.error(f'the tasks are {", ".join(NAMES)}')
    if options.runs < 1:
        parser.error('--runs must be at least 1')
    builds = [os.path.abspath(path) for path in (options.old, options.new)]
    for path in builds:
        if not os.path.isfile(path) or not os.access(path, os.X_OK):
            parser.error(f'{path} is not a program')

    has_failed = False
    headline = [name for name in options.names if name in tasks.TASKS]
    kinds = [name.removeprefix('late-') for name in options.names if name not in tasks.TASKS]
    if headline:
        print(f'{"Task":8} {"Old":>19} {"New":>19} {"CPU ratio":>11} {"Memory ratio":>14}')
    with tempfile.TemporaryDirectory() as folder:
        tasks.write_inputs(folder, options.names)
        for name in headline:
            old, new = usage.lowest([[build, *tasks.TASKS[name].split()] for build in builds],
                                    options.runs, cwd=folder, stderr=subprocess.DEVNULL)
            line = f'{name:8} {describe(old)} {describe(new)}'
            if not {old.status, new.status} <= COMPLETED:
                has_failed = True
                line += f'  FAILED: exit statuses {old.status} and {new.status}'
            else:
                line += f' {new.seconds / old.seconds:11.2f} {new.n_bytes / old.n_bytes:14.2f}'
            print(line, flush=True)
        if kinds:
            print(f'{"Task":15} {"New":>7}', *(f'{name:>8}' for name in BOUNDS))
        for kind in kinds:
            has_failed |= not compare_late(kind, builds, options, folder)
    return 1 if has_failed else 0


if __name__ == '__main__':
    sys.exit(main())
