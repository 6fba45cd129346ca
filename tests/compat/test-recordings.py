#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Recordings in format 1 replay without their programs, and keep their verdicts. So do
recordings of real databases.

Argument: the build directory.
"""

import json
import sys
import tempfile
from pathlib import Path

import tap
from release import HERE, Workspace

FILES = HERE / '2ebdc53' / 'files'
# The number of events in the runs that had violations. Their digests are not comparable.
VIOLATING = {'kafka-lww-kv': 346, 'no-service': 42}


def replay(name, file, options=''):
    done = workspace.call(f'run {file} --format json {options}')
    result = json.loads(done.stdout)
    tap.same(done.returncode, 3 if name in VIOLATING else 0)
    if name in VIOLATING:
        tap.same(sum(result['counts'].values()), VIOLATING[name])
    else:
        tap.same(result['digest'], read_recording(name)['saved-with']['run'])


def read(path):
    return json.loads(path.read_bytes())


def read_recording(name):
    return read(FILES / f'workload-{name}.quorate.json')


def replays_with_and_without_a_version(name):
    scenario = read_recording(name)
    for version in ({}, {'recording-format': 1}):
        scenario['saved-with'].update(version)
        (workspace.directory / 'old.quorate.json').write_text(json.dumps(scenario))
        replay(name, 'old.quorate.json')


def keeps_its_format_when_saved_again(name):
    scenario = read_recording(name)
    del scenario['saved-with']['run']
    (workspace.directory / 'old.quorate.json').write_text(json.dumps(scenario))
    replay(name, 'old.quorate.json', '--save again.quorate.json')
    tap.same(read(workspace.directory / 'again.quorate.json')['saved-with']['recording-format'], 1)
    replay(name, 'again.quorate.json')


def real_runs_keep_their_results(name):
    """Both runs lose the write of 2 in a failover."""
    (workspace.directory / name).write_bytes((HERE / 'real-runs' / name).read_bytes())
    runs = json.loads(workspace.call(f'check {name} -m linearizable -f json').stdout)['runs']
    tap.same([run['models'][0]['verdict'] for run in runs], ['violated'] * 2)
    for run in runs:
        report = json.loads(workspace.call(f'monitor {name} --section {run["run"]} -f json').stdout)
        tap.same([alert['kind'] for alert in report['safety-alerts']], ['lost-write'])


with tempfile.TemporaryDirectory() as directory:
    workspace = Workspace(HERE / '2ebdc53', HERE.parents[1], Path(sys.argv[1]).resolve(),
                          Path(directory))
    tap.run('/compat/recordings', [
        *((replays_with_and_without_a_version, path.name.split('.')[0].removeprefix('workload-'))
          for path in sorted(FILES.glob('workload-*'))),
        (keeps_its_format_when_saved_again, 'kafka'),
        (real_runs_keep_their_results, 'format-1.jsonl'),
    ])
