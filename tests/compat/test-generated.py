#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Generated scenarios keep the exit statuses and JSON keys of 0.3.0, except for the listed
corrections. See README.md.

Argument: the build directory.
"""

import json
import lzma
import sys
import tempfile
from pathlib import Path

import tap
from release import GENERATED_COMMANDS, HERE, Workspace

RELEASE = HERE / '6ac0d90a'


def read_corrections():
    """Returns a seed, a command and a difference for each line that is not a comment."""
    lines = (RELEASE / 'corrections.tsv').read_text(encoding='utf-8').splitlines()
    return [tuple(line.split('\t')) for line in lines if line and not line.startswith('#')]


def differences(before, now):
    if before['status'] != now['status']:
        yield f'status {before["status"]} is {now["status"]}'
    missing = set(before['keys']) - set(now['keys'])
    paths = {key.partition(':')[0] for key in missing}
    for path in paths:
        if not any(path.startswith((f'{parent}.', f'{parent}[')) for parent in paths):
            yield f'no {path}'


def differs_only_as_listed(seed):
    case = cases[seed]
    now = workspace.results(case['scenario'])
    found = {(seed, command, difference) for command, before in case['results'].items()
             for difference in differences(before, now[command])}
    listed = {row for row in corrections if row[0] == seed}
    assert found == listed, '\n'.join([
        json.dumps(case['scenario'], ensure_ascii=False),
        *('not in corrections.tsv: ' + '\t'.join(row) for row in sorted(found - listed)),
        *('stale in corrections.tsv: ' + '\t'.join(row) for row in sorted(listed - found))])


def corrections_name_recorded_results():
    tap.same(len(set(corrections)), len(corrections))
    for seed, command, _ in corrections:
        assert seed in cases and command in GENERATED_COMMANDS, (seed, command)


with tempfile.TemporaryDirectory() as directory:
    workspace = Workspace(RELEASE, HERE.parents[1], Path(sys.argv[1]).resolve(), Path(directory))
    cases = json.loads(lzma.decompress((RELEASE / 'generated.json.xz').read_bytes()))
    corrections = read_corrections()
    tap.run('/compat/generated', [
        corrections_name_recorded_results,
        *((differs_only_as_listed, seed) for seed in tap.sample(cases, 10)),
    ])
