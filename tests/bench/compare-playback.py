#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares a lesson's frame with a frame of raft-election in an earlier release's Learn layout.

With --investigate, it compares playing frames and the opening of a million events instead. Build
the baseline with this tree's bench-playback.c for that. Both builds then run at the same time, on
one processor and on a display each, so that the machine's load slows them equally.

Both builds must have tests/bench/bench-playback, and lie directly in their source trees.
"""

import argparse
import os
import re
import statistics
import subprocess
import sys
from pathlib import Path

WITH_DISPLAY = Path(__file__).resolve().parents[2] / 'build-aux/with-display'
RATIO_MAX = 0.5
INVESTIGATE_MAX = {'a frame': 1.0, 'opening': 1.1}


def start(build, *options, launcher=()):
    env = {**os.environ, 'QUORATE_DATA_DIR': str(build.parent / 'data'), 'LC_ALL': 'C.UTF-8',
           'GSETTINGS_SCHEMA_DIR': str(build / 'data'), 'GSETTINGS_BACKEND': 'memory',
           'GSK_RENDERER': 'cairo', 'GTK_A11Y': 'none'}
    return subprocess.Popen([*launcher, build / 'tests/bench/bench-playback', *options], env=env,
                            stdout=subprocess.PIPE, text=True)


def read_times(process, layout):
    """Returns the ms of CPU time in a layout, by scenario and task."""
    out = process.communicate()[0]
    if process.returncode != 0:
        raise subprocess.CalledProcessError(process.returncode, process.args)
    print(out, file=sys.stderr)
    rows = re.findall(rf'(\S+), {layout}\n +(a frame|opening) +(\S+)', out)
    return {(name, task): float(ms) for name, task, ms in rows}


def measure_together(builds):
    processor = str(max(os.sched_getaffinity(0)))
    processes = [start(build.resolve(), '--investigate',
                       launcher=[WITH_DISPLAY, '--screen=1366x768', 'taskset', '-c', processor])
                 for build in builds]
    return [read_times(process, 'Investigate') for process in processes]


def compare_investigate(builds, n_runs):
    runs = [measure_together(builds) for _ in range(n_runs)]
    status = 0
    for name, task in runs[0][1]:
        before, after = (statistics.mean(run[side][name, task] for run in runs) for side in (0, 1))
        print(f'{name}, {task}: {after:.2f} ms, {after / before:.2f} of {before:.2f} ms')
        status |= after > INVESTIGATE_MAX[task] * before
    return status


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('baseline', type=Path)
    parser.add_argument('build', type=Path)
    parser.add_argument('--investigate', action='store_true')
    parser.add_argument('--runs', type=int, default=3, help='of --investigate; the mean counts')
    arguments = parser.parse_args()
    if arguments.investigate:
        return compare_investigate([arguments.baseline, arguments.build], arguments.runs)
    before = read_times(start(arguments.baseline.resolve()), 'Learn')['raft-election', 'a frame']
    frames = read_times(start(arguments.build.resolve()), 'Learn')
    for (name, _), ms in frames.items():
        print(f'{name}: {ms:.1f} ms, {ms / before:.2f} of {before:.1f} ms')
    return 0 if max(frames.values()) <= RATIO_MAX * before else 1


sys.exit(main())
