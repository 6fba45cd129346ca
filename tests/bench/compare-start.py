#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the CPU time until the window's first frame with that of an earlier build.

Both builds must have this tree's tests/bench/bench-start, and lie directly in their source trees.
They take turns on the current display, and the median counts.
"""

import argparse
import os
import re
import statistics
import subprocess
import sys
from pathlib import Path

RATIO_MAX = 1.1
# A lesson opens in Learn, and a starter in Investigate.
FILES = ['scenarios/raft-leader-crash', 'start/two-phase-commit', 'start/raft',
         'start/vector-clocks', 'start/gossip']


def measure(build, name):
    data = build.parent / 'data'
    env = {**os.environ, 'QUORATE_DATA_DIR': str(data), 'LC_ALL': 'C.UTF-8', 'GTK_A11Y': 'none',
           'GSETTINGS_SCHEMA_DIR': str(build / 'data'), 'GSETTINGS_BACKEND': 'memory',
           'GSK_RENDERER': 'cairo'}
    command = [build / 'tests/bench/bench-start', data / f'{name}.quorate.json']
    out = subprocess.check_output(command, env=env, text=True)
    return float(re.search(r'processor time of all threads +(\S+)', out)[1])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('baseline', type=Path)
    parser.add_argument('build', type=Path)
    parser.add_argument('--runs', type=int, default=9)
    arguments = parser.parse_args()
    builds = [arguments.baseline.resolve(), arguments.build.resolve()]
    status = 0
    for name in FILES:
        runs = [[measure(build, name) for build in builds] for _ in range(arguments.runs)]
        before, after = map(statistics.median, zip(*runs))
        print(f'{name}: {after:.0f} ms, {after / before:.2f} of {before:.0f} ms')
        status |= after > RATIO_MAX * before
    return status


sys.exit(main())
