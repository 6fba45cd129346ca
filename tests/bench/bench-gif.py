#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the GIF of each main starter with the same frames as PNG files, and gives its size."""

import argparse
import sys
import tempfile
from pathlib import Path

import usage

N_RUNS = 3
BYTES_MAX = 2_000_000
STARTERS = {'two-phase-commit': 'sequence', 'raft': 'states', 'vector-clocks': 'space-time',
            'gossip': 'network'}


def measure(cli: Path, starter: str, folder: Path) -> list[str]:
    """Returns the bounds that the starter exceeds."""
    export = [cli, 'export', f'start/{starter}', '--view', STARTERS[starter]]
    timing = ['--duration=10s', '--rate=20']
    default, gif, frames = usage.lowest(
        [[*export, '-o', 'default.gif'], [*export, *timing, '-o', 'run.gif'],
         [*export, *timing, '--frames', '-o', 'frame.png']], N_RUNS, cwd=folder)
    if any(run.status != 0 for run in (default, gif, frames)):
        return [f'{starter} was not exported']
    size = (folder / 'default.gif').stat().st_size
    time_ratio = gif.seconds / frames.seconds
    size_ratio = ((folder / 'run.gif').stat().st_size
                  / sum(path.stat().st_size for path in folder.glob('frame-*')))
    print(f'{starter}: {size / 1000:.0f} kB in {default.seconds:.1f} s by default; against its '
          f'frames, {time_ratio:.2f} of the CPU time and {size_ratio:.2f} of the bytes')
    return [f'{starter} exceeds its {name}' for name, ratio in
            (('time', time_ratio), ('bytes', size_ratio), ('size', size / BYTES_MAX)) if ratio > 1]


def main() -> str | int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('cli', type=Path, help='the path of quorate-cli')
    cli = parser.parse_args().cli.resolve()
    with tempfile.TemporaryDirectory() as folder:
        return ', '.join(problem for starter in STARTERS
                         for problem in measure(cli, starter, Path(folder))) or 0


if __name__ == '__main__':
    sys.exit(main())
