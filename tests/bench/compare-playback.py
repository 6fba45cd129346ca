#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares a lesson's frame with a frame of raft-election in an earlier release's Learn layout.

Both builds must have tests/bench/bench-playback, and lie directly in their source trees.
"""

import argparse
import os
import re
import subprocess
import sys
from pathlib import Path

RATIO_MAX = 0.5


def measure(build):
    """Returns the ms of CPU time for a frame of each scenario in the Learn layout."""
    env = {**os.environ, 'QUORATE_DATA_DIR': str(build.parent / 'data'), 'LC_ALL': 'C.UTF-8',
           'GSETTINGS_SCHEMA_DIR': str(build / 'data'), 'GSETTINGS_BACKEND': 'memory',
           'GSK_RENDERER': 'cairo', 'GTK_A11Y': 'none'}
    out = subprocess.check_output([build / 'tests/bench/bench-playback'], env=env, text=True)
    print(out, file=sys.stderr)
    return {name: float(ms) for name, ms in re.findall(r'(\S+), Learn\n +a frame +([\d.]+)', out)}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('baseline', type=Path)
    parser.add_argument('build', type=Path)
    arguments = parser.parse_args()
    before = measure(arguments.baseline.resolve())['raft-election']
    frames = measure(arguments.build.resolve())
    for name, ms in frames.items():
        print(f'{name}: {ms:.1f} ms, {ms / before:.2f} of {before:.1f} ms')
    return 0 if max(frames.values()) <= RATIO_MAX * before else 1


sys.exit(main())
