#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Generated scenarios keep the exit statuses, JSON keys and exported files of earlier releases,
except for the listed corrections. See README.md.

Argument: the build directory.
"""

import json
import lzma
import sys
import tempfile
from pathlib import Path

import tap
from release import GENERATED_COMMANDS, HERE, Workspace

RELEASES = ['6ac0d90a', '2fc7a0c6', '58222e79', 'b1b8bcc9', '9da9db8f']


def read_cases(release):
    return json.loads(lzma.decompress((HERE / release / 'generated.json.xz').read_bytes()))


def read_corrections(release):
    """Returns a seed, a command and a difference for each line that is not a comment."""
    lines = (HERE / release / 'corrections.tsv').read_text(encoding='utf-8').splitlines()
    return [tuple(line.split('\t')) for line in lines if line and not line.startswith('#')]


def differences(before, now):
    if before['status'] != now['status']:
        yield f'status {before["status"]} is {now["status"]}'
    missing = set(before['keys']) - set(now['keys'])
    paths = {key.partition(':')[0] for key in missing}
    for path in paths:
        if not any(path.startswith((f'{parent}.', f'{parent}[')) for parent in paths):
            yield f'no {path}'


def differs_only_as_listed(release, seed):
    case = cases[release][seed]
    now = workspace.results(case['scenario'])
    found = {(seed, command, difference) for command, before in case['results'].items()
             for difference in differences(before, now[command])}
    listed = {row for row in read_corrections(release) if row[0] == seed}
    assert found == listed, '\n'.join([
        json.dumps(case['scenario'], ensure_ascii=False),
        *('not in corrections.tsv: ' + '\t'.join(row) for row in sorted(found - listed)),
        *('stale in corrections.tsv: ' + '\t'.join(row) for row in sorted(listed - found))])


def still_exports(release, seed):
    case = cases[release][seed]
    before = case['export']
    now = workspace.export(case['scenario'], before['options'])
    allowed = [before['names']]
    # One picture always has the named file, and has strips only while it is too large.
    if '--steps' not in before['options'] and before['names'] == ['out-N.png']:
        allowed = [['out.png'], ['out-N.png', 'out.png']]
    assert now['status'] == 0 and now['names'] in allowed, \
        f'{before} became {now}: {json.dumps(case["scenario"], ensure_ascii=False)}'


def corrections_name_recorded_results(release):
    corrections = read_corrections(release)
    tap.same(len(set(corrections)), len(corrections))
    for seed, command, _ in corrections:
        assert seed in cases[release] and command in GENERATED_COMMANDS, (seed, command)


def list_claims(release):
    exported = [seed for seed, case in cases[release].items()
                if 'export' in case and case['export']['status'] == 0]
    return [(corrections_name_recorded_results, release),
            *((differs_only_as_listed, release, seed) for seed in tap.sample(cases[release], 10)),
            *((still_exports, release, seed) for seed in tap.sample(exported, 13))]


with tempfile.TemporaryDirectory() as directory:
    workspace = Workspace(HERE / RELEASES[-1], HERE.parents[1], Path(sys.argv[1]).resolve(),
                          Path(directory))
    cases = {release: read_cases(release) for release in RELEASES}
    tap.run('/compat/generated', [claim for release in RELEASES for claim in list_claims(release)])
