#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints the CPU time and peak memory of the commands that the manual's Performance page lists."""

import subprocess
import sys
import tempfile
from pathlib import Path

import tasks
import usage
import workloads

N_RUNS = 3
COMMANDS = [
    *tasks.TASKS.values(),
    'check transactions.edn -m serializable',
    'export raft-stale-read -o figure.png',
    'export start/raft --view states -o election.gif',
    'run start/gossip --what-if',
]


def write_inputs(folder: str) -> None:
    """Other processes do this, because a child's peak memory includes that of its parent."""
    subprocess.run([sys.executable, tasks.__file__, folder], check=True)
    with Path(folder, 'transactions.edn').open('wb') as file:
        subprocess.run([sys.executable, workloads.__file__, 'register-serializable'], stdout=file,
                       check=True)


def main() -> None:
    cli = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as folder:
        write_inputs(folder)
        results = usage.lowest([[cli, *command.split()] for command in COMMANDS], N_RUNS,
                               cwd=folder)
    for command, result in zip(COMMANDS, results):
        if result.status != 0:
            sys.exit(f'{command}: exit status {result.status}')
        print(f'{command:60} {result.seconds:5.2f} s {result.n_bytes / 2**20:4.0f} MiB')


if __name__ == '__main__':
    main()
