#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares this build with what an earlier release recorded. See README.md.

Arguments: the release, "interface" or "scenarios", and the build directory.
"""

import re
import sys
import tempfile
from pathlib import Path

import tap
from release import HERE, Workspace

RELEASE, PART, BUILD = sys.argv[1:]
SOURCE = HERE.parents[1]
VERSIONS = {'816006e': '0.1.0', '2ebdc53': '0.1.0', '0a43d3d0': '0.2.0', '6ac0d90a': '0.3.0',
            '2fc7a0c6': '0.4.0', '58222e79': '0.5.0', 'b1b8bcc9': '0.6.0', '9da9db8f': '0.7.0'}

# Most digests of this release changed before digests were promised to be stable.
OUTCOMES_ONLY = '816006e'

# Recorded facts that an upgrade note replaces. The run of found.quorate.json has a violation,
# whose message is no longer part of the digest.
REPLACED = {'.digest=1a25895d65c44e59a6cbefc85be89fe5': '.digest=638fdd600d47fd96af8230187a5b1ae3'}

# Wrong results that were corrected. This counter is read as 2 after a single increment of 1.
CORRECTED = {'replay check counter.jsonl -f json':
             {'bounded-versions holds': 'bounded-versions violated'},
             # The replicas' states decide eventual consistency.
             'json check quorum-stale-read -f json -e':
             {'.models[].reason=never-quiet': '.models[].assumptions[].id=replica-states',
              '.models[].verdict=undecided': '.models[].verdict=holds'}}

# Values of 2ebdc53 that belonged to results which the upgrade notes of 0.2.0 correct.
WITHDRAWN = {'2ebdc53': {
    # Expectations on fields, metrics and results were all reported as undecided.
    'json run ': {'.expectations[].verdict=undecided'},
    # More models are decided, and impossible reads are rejected first.
    'replay check counter.jsonl': {'.models[].verdict=holds', '.models[].reason=no-order',
                                   '.models[].reason=stale-read'},
    'replay check siblings.jsonl': {'.models[].reason=not-defined'},
    # Advice is a recipe that uses every answer, and no longer one setting.
    'replay advise strategies/e-commerce': {'.data[].lacks[]=keeps-both'},
    'json advise fresh one-by-one': {
        f'.settings[].guarantee={name}' for name in
        ('bounded-staleness', 'past-snapshot', 'read-committed', 'strict-serializable')},
    'json advise fresh one-by-one -d redis': {'.settings[].default=yes'},
    # The spectrum's figures changed, and with them the comparison with the textbook.
    'json spectrum --seeds 2 --format': {'.patterns.*.*.*=unknown'},
}}

# A recipe's `default` is only yes or no. Its other texts moved to `default-detail`.
DETAILED_DEFAULT = re.compile(r'\.(data|settings)\[\][^=]*\.default=(?!(yes|no)$)')

# What If's `headline` is a translated sentence. Two releases recorded it as an enumerated value.
RECORDED_TEXT = re.compile(r'\.what-if\.[^=]*\.headline=')

# Obsolete names that `describe` omits. 816006e/commands.txt tests that files may still use them.
UNLISTED = {'names describe causal-store': {'join'},
            'names describe quorum-store': {'last-stamp', 'stamp'}}


def read_table(name):
    lines = (HERE / RELEASE / name).read_text(encoding='utf-8').splitlines()
    return {first: rest for first, *rest in (line.split('\t') for line in lines)}


def announced_names():
    """Names in backticks in later upgrade notes, except in notes about another release."""
    page = (SOURCE / 'data/help/upgrading.md').read_text(encoding='utf-8')
    # The newest version comes first, and the oldest has no notes.
    later = page.partition(f'\n## To {VERSIONS[RELEASE]}\n')[0].partition('\n## To ')[2]
    names = set()
    for section in re.split(r'\n###? ', later):
        heading = re.match(r'From .*\b([0-9a-f]{7,8})\b', section)
        if heading is None or heading[1] == RELEASE:
            names.update(re.findall('`([^`]+)`', section))
    return names


def listed_names():
    """Names that changed-scenarios.tsv lists for later versions, and for this release or all."""
    def numbers(version):
        return [int(number) for number in version.split('.')]

    lines = (HERE / 'changed-scenarios.tsv').read_text(encoding='utf-8').splitlines()
    rows = [line.split('\t') for line in lines if not line.startswith('#')]
    assert all(numbers(version) < [0, 8, 0] for version, _, _ in rows), \
        'a change since 0.8.0 belongs in data/help/upgrading.md'
    return {name for version, release, name in rows
            if numbers(version) > numbers(VERSIONS[RELEASE]) and release in ('*', RELEASE)}


def preserves(probe):
    facts, errors = workspace.observe(probe)
    replaced = {**REPLACED, **CORRECTED.get(probe, {})}
    expected = {replaced.get(fact, fact) for fact in recorded[probe]}
    expected = {fact for fact in expected if not DETAILED_DEFAULT.match(fact)}
    expected = {fact for fact in expected if not RECORDED_TEXT.match(fact)}
    for start, values in WITHDRAWN.get(RELEASE, {}).items():
        expected -= values if probe.startswith(start) else set()
    missing = sorted(expected - facts - UNLISTED.get(probe, set()))
    assert not missing, f'missing: {missing}\n{errors}'


def is_unchanged_or_announced(name):
    n_columns = 2 if RELEASE == OUTCOMES_ONLY else 3
    before, now = recorded[name][:n_columns], workspace.outcome(name)[:n_columns]
    assert before == now or {name, Path(name).name} & (announced_names() | listed_names()), \
        f'{before} became {now}: restore it, or name `{name}` in data/help/upgrading.md'


with tempfile.TemporaryDirectory() as directory:
    workspace = Workspace(HERE / RELEASE, SOURCE, Path(BUILD).resolve(), Path(directory))
    table, claim = {'interface': ('interface.tsv', preserves),
                    'scenarios': ('outcomes.tsv', is_unchanged_or_announced)}[PART]
    recorded = read_table(table)
    rows = tap.sample(recorded, 12 if PART == 'scenarios' else 3)
    tap.run(f'/compat/{RELEASE}', [(claim, row) for row in rows])
