#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the time of "grade" with that of "run", on the same answers."""

import argparse
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

import usage

N_RUNS = 2
N_ANSWERS = 500
EXERCISE = 'task-stop-the-cluster'


def write_answers(cli: Path, folder: Path) -> list[str]:
    handout = json.loads(subprocess.run([cli, 'handout', EXERCISE], capture_output=True,
                                        check=True).stdout)
    del handout['saved-with']
    rng, names = random.Random(1), [f'{i}.json' for i in range(N_ANSWERS)]
    for name in names:
        faults = [{'at': f'{rng.randrange(2000)}ms', 'do': rng.choice(['crash', 'isolate']),
                   'node': node} for node in rng.sample(['S1', 'S2', 'S3', 'S4', 'S5'], 3)]
        (folder / name).write_text(json.dumps({**handout, 'script': handout['script'] + faults}),
                                   encoding='utf-8')
    return names


def main() -> str | int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('cli', type=Path, help='the path of quorate-cli')
    cli = parser.parse_args().cli.resolve()
    with tempfile.TemporaryDirectory() as folder:
        names = write_answers(cli, Path(folder))
        grade, run = usage.lowest([[cli, 'grade', EXERCISE, *names],
                                   [cli, 'run', '--format=junit', *names]], N_RUNS,
                                  cwd=Path(folder), stderr=subprocess.DEVNULL)
    print(f'{N_ANSWERS} answers: grade takes {grade.seconds:.2f} s, and run {run.seconds:.2f} s')
    if grade.status != 0:
        return 'grade failed'
    return 'grade is slower than run' if grade.seconds > run.seconds else 0


if __name__ == '__main__':
    sys.exit(main())
