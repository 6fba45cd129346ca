# SPDX-License-Identifier: LGPL-2.1-or-later
"""Calls quorate-cli, which the environment variable QUORATE_CLI names, as a script would."""

import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

import tap

PROGRAM = os.environ['QUORATE_CLI']
DATA = Path(os.environ['QUORATE_DATA_DIR'])
CASES = Path(__file__).resolve().parent / 'cases'


class Result:
    def __init__(self, done):
        self.status = done.returncode
        self.bytes = done.stdout
        self.err = done.stderr.decode()

    @property
    def out(self):
        return self.bytes.decode()

    @property
    def json(self):
        return json.loads(self.out)


def status_of_answer(words, result):
    """The exit status that a report of "run" or "monitor" calls for if no check has failed."""
    judges = words[:1] in [('run',), ('monitor',)] and not any(
        str(word).startswith(('--controls', '--no-fail-on-anomaly')) for word in words)
    if not judges:
        return 0
    text = result.bytes.decode(errors='replace')
    reports = re.split(r'^==> |"path" ?:', text, flags=re.M)
    statuses = set()
    for report in reports:
        exercise = re.search(r'"solved" ?: ?(\w+)|^Exercise: (\w+)', report, re.M)
        if exercise:
            statuses.add(0 if exercise[exercise.lastindex] in ('true', 'solved') else 3)
        elif re.search(r'"answer" ?: ?{\s*"result" ?: ?"anomaly-found"|^(Anomaly found|Stuck): ',
                       report, re.M):
            statuses.add(3)
        elif re.search(r'"answer" ?: ?{\s*"result" ?: ?"inconclusive"|^Inconclusive[.:] ',
                       report, re.M):
            statuses.add(4)
    return min(statuses - {0}, default=0)


def cli(*words, status=None, **options):
    """Status is the expected exit status, or a tuple of acceptable ones. By default, it is 0,
    unless the report itself states an anomaly or an unsolved exercise, or is inconclusive."""
    options.setdefault('stdout', subprocess.PIPE)
    result = Result(subprocess.run([PROGRAM, *words], stderr=subprocess.PIPE, check=False,
                                   **options))
    if status is None:
        status = status_of_answer(words, result) if result.bytes else 0
    assert result.status in (status if isinstance(status, tuple) else (status,)), \
        f'{words}: exit status {result.status}: {result.err[-1000:]}'
    assert 'CRITICAL' not in result.err, result.err
    return result


def contains(text, *parts):
    for part in parts:
        assert part in text, f'{part!r} is not in {text[-2000:]!r}'


def verdicts(report):
    """Maps models to verdicts in the JSON output of "check"."""
    return {each['model']: each['verdict'] for each in report['models']}


def bundled_names():
    """The names of all bundled scenarios, in order, according to the files."""
    folder = DATA / 'scenarios'
    return sorted(str(path.relative_to(folder)).removesuffix('.quorate.json')
                  for path in folder.rglob('*.quorate.json'))


def write_variant(name, original, **changes):
    scenario = json.loads(Path(original).read_bytes())
    Path(name).write_text(json.dumps({**scenario, **changes}), encoding='utf-8')
    return name


def run_claims(name, claims, sample_step=1):
    """Runs the claims in a temporary folder that has a copy of the cases."""
    with tempfile.TemporaryDirectory() as folder:
        for case in CASES.iterdir():
            shutil.copyfile(case, Path(folder, case.name.replace('.quorate.json', '.json')))
        os.chdir(folder)
        status = tap.run(name, tap.sample(claims, sample_step))
        os.chdir(CASES)
    return status
