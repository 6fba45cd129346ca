#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares this build with the commands and digests that the baseline recorded. See README.md.

Arguments: "commands" or "scenarios", and the build directory.
"""

import sys
import tempfile
from pathlib import Path

import tap
from release import HERE, RELEASES, Workspace, read_table

PART, BUILD = sys.argv[1:]
BASELINE = HERE / RELEASES[-1]
COMMANDS = {probe: facts for probe, *facts in read_table(BASELINE / 'interface.tsv')}
OUTCOMES = {name: outcome for name, *outcome in read_table(BASELINE / 'outcomes.tsv')}
CORRECTIONS = read_table(BASELINE / 'corrections.tsv')
WITHDRAWN = 'withdrawn'


def is_named(fact, name):
    return fact.startswith(name[:-1]) if name.endswith('*') else fact == name


def corrected(row, facts):
    for each, old, new in CORRECTIONS:
        if is_named(row, each):
            facts = [new if is_named(fact, old) else fact for fact in facts]
    return [fact for fact in facts if fact != WITHDRAWN]


def keeps_its_facts(probe):
    facts, errors = workspace.observe(probe)
    missing = sorted(set(corrected(probe, COMMANDS[probe])) - facts)
    assert not missing, f'missing: {missing}\n{errors}'


def keeps_its_outcome(name):
    tap.same(workspace.outcome(name), corrected(name, OUTCOMES[name]))


def corrections_name_recorded_facts():
    for row, old, new in CORRECTIONS:
        facts = [fact for each, recorded in (COMMANDS | OUTCOMES).items() if is_named(each, row)
                 for fact in recorded]
        assert old != new and any(is_named(fact, old) for fact in facts), (row, old)


with tempfile.TemporaryDirectory() as directory:
    workspace = Workspace(BASELINE, HERE.parents[1], Path(BUILD).resolve(), Path(directory))
    if PART == 'commands':
        claims = [(keeps_its_facts, probe) for probe in tap.sample(COMMANDS, 3)]
    else:
        claims = [(keeps_its_outcome, name) for name in tap.sample(OUTCOMES, 12)]
    sys.exit(tap.run(f'/compat/{PART}', [corrections_name_recorded_facts, *claims]))
