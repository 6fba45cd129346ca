#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the CPU time of runs, exports, sweeps and searches with an earlier release.

Both builds must be configured alike, have app/quorate-cli, and lie directly in their source trees.
The time includes child processes.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import usage


class Task(NamedTuple):
    words: str
    ratio_max: float | None
    extra_seconds: float = 0
    new_flags: str = ''


def loaded(protocol: str, seconds: int, crashed: str = '') -> dict[str, object]:
    return {'quorate': 1, 'protocol': protocol, 'nodes': list('ABCDE'), 'until': f'{seconds}s',
            'clients': [{'id': f'app-{node}', 'at': node, 'workload': {'rate': '10/s', 'keys': 20}}
                        for node in 'AB'],
            'script': [{'at': f'{seconds - 1}s', 'do': 'crash', 'node': node} for node in crashed]}


SCENARIOS = {
    'raft-small': loaded('raft', 5), 'raft-medium': loaded('raft', 50),
    'raft-large': loaded('raft', 5000), 'quorum-large': loaded('quorum-store', 2000),
    'raft-stuck': loaded('raft', 15, 'CDE'), 'raft-large-stuck': loaded('raft', 5000, 'CDE'),
    'commit-stuck': loaded('two-phase-commit', 15, 'E'),
    'offline-replica': json.loads(Path(__file__).with_name('offline-replica.quorate.json')
                                  .read_bytes()),
}
HEALTHY = ['raft-small.json', 'raft-medium.json', 'raft-large.json', 'quorum-large.json',
           'swim-1000', 'gossip-push-all-10000']
HARMFUL = ['raft-stuck.json', 'raft-large-stuck.json', 'commit-stuck.json',
           'raft-partial-partition', 'gossip-1000']
SWEEPS = ['raft-leader-crash --seeds 1..1000 -j 1', 'commit-stuck.json --seeds 1..200 -j 1',
          'best-effort-lost-write --seeds 1..5000 -j 1']
TASKS = [
    *(Task(f'run {name}', 1.2, 0.2) for name in HEALTHY),
    *(Task(f'run {name}', 1.2, 2.2) for name in HARMFUL),
    *(Task(f'export {name} -o figure.png', 1.2, 0.2) for name in [*HEALTHY, 'raft-leader-crash']),
    *(Task(f'export {name} -o figure.png', 1.2, 2.2) for name in [*HARMFUL, 'raft-stale-read']),
    *(Task(f'sweep {sweep} --failed', 2) for sweep in SWEEPS),
    *(Task(f'sweep {sweep} --failed', None, new_flags='--fail-on-anomaly') for sweep in SWEEPS),
    *(Task(f'sweep {sweep} --measure sent', 1.1) for sweep in SWEEPS),
    Task('search raft-leader-crash --for election-safety --runs 1000 -j 1', 1.1),
]
TASKS_BY_RELEASE = {
    '0.4.0': TASKS,
    '0.5.0': [Task('run offline-replica.json', 0.25),
              Task('export raft-leader-crash -o animation.html', 0.65)],
}


def measure(build: Path, words: str, folder: str) -> float:
    run = usage.measure([build / 'app/quorate-cli', *words.split()], cwd=folder,
                        env={**os.environ, 'QUORATE_DATA_DIR': str(build.parent / 'data')},
                        stderr=subprocess.DEVNULL)
    if run.status not in (0, 3):
        sys.exit(f'{build}: "{words}" exits with {run.status}')
    return run.seconds


def compare(task: Task, baseline: Path, build: Path, n_runs: int, folder: str) -> bool:
    """Prints a row, and returns whether it meets its target."""
    words = f'{task.words} {task.new_flags}'.strip()
    runs = [(measure(baseline, task.words, folder), measure(build, words, folder))
            for _ in range(n_runs)]
    before, after = map(min, zip(*runs))
    limit = task.ratio_max * before + task.extra_seconds if task.ratio_max else float('inf')
    print(f'{before:7.3f} {after:7.3f} {after / before:6.2f} {limit:7.3f}  {words}'
          f'{"" if after <= limit else "  MISSED"}', flush=True)
    return after <= limit


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('baseline', type=Path)
    parser.add_argument('build', type=Path)
    parser.add_argument('--only', default='', metavar='TEXT', help='the commands that contain it')
    parser.add_argument('--runs', type=int, default=3, help='the lowest counts')
    parser.add_argument('--release', choices=TASKS_BY_RELEASE, default='0.4.0',
                        help='that of the baseline, which selects the tasks and their limits')
    arguments = parser.parse_args()
    tasks = [task for task in TASKS_BY_RELEASE[arguments.release]
             if arguments.only in f'{task.words} {task.new_flags}']
    if not tasks:
        parser.error(f'no command contains "{arguments.only}"')
    print(f'{"Old, s":>7} {"New, s":>7} {"Ratio":>6} {"Limit":>7}')
    with tempfile.TemporaryDirectory() as folder:
        for name, scenario in SCENARIOS.items():
            Path(folder, f'{name}.json').write_text(json.dumps(scenario), encoding='utf-8')
        results = [compare(task, arguments.baseline.resolve(), arguments.build.resolve(),
                           arguments.runs, folder) for task in tasks]
    return 0 if all(results) else 1


if __name__ == '__main__':
    sys.exit(main())
