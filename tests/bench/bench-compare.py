#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the CPU time and peak memory of two builds of quorate-cli on the tasks of tasks.py."""

import argparse
import os
import subprocess
import sys
import tempfile

import tasks
import usage

# Release 0.1.0 applies the expectations of one seed to every seed of a sweep, and exits with 3.
COMPLETED = {0, 3}


def describe(result):
    return f'{result.seconds:7.2f} s {result.n_bytes / 2**20:5.0f} MiB'


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('old', help='path of the quorate-cli to compare with')
    parser.add_argument('new', help='path of the quorate-cli to measure')
    parser.add_argument('names', nargs='*', default=tasks.TASKS, metavar='task',
                        help=f'{", ".join(tasks.TASKS)} (default: all)')
    parser.add_argument('--runs', type=int, default=5,
                        help='runs of each task and build; the lowest result counts (default: 5)')
    options = parser.parse_args()
    if not set(options.names) <= set(tasks.TASKS):
        parser.error(f'the tasks are {", ".join(tasks.TASKS)}')
    if options.runs < 1:
        parser.error('--runs must be at least 1')
    builds = [os.path.abspath(path) for path in (options.old, options.new)]
    for path in builds:
        if not os.path.isfile(path) or not os.access(path, os.X_OK):
            parser.error(f'{path} is not a program')

    has_failed = False
    print(f'{"Task":8} {"Old":>19} {"New":>19} {"CPU ratio":>11} {"Memory ratio":>14}')
    with tempfile.TemporaryDirectory() as folder:
        tasks.write_inputs(folder, options.names)
        for name in options.names:
            old, new = usage.lowest([[build, *tasks.TASKS[name].split()] for build in builds],
                                    options.runs, cwd=folder, stderr=subprocess.DEVNULL)
            line = f'{name:8} {describe(old)} {describe(new)}'
            if not {old.status, new.status} <= COMPLETED:
                has_failed = True
                line += f'  FAILED: exit statuses {old.status} and {new.status}'
            else:
                line += f' {new.seconds / old.seconds:11.2f} {new.n_bytes / old.n_bytes:14.2f}'
            print(line, flush=True)
    return 1 if has_failed else 0


if __name__ == '__main__':
    sys.exit(main())
