# SPDX-License-Identifier: LGPL-2.1-or-later
"""Calls quorate-cli, which the environment variable QUORATE_CLI names, as a script would."""

import json
import os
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


def cli(*words, status=0, **options):
    """Status is the expected exit status, or a tuple of acceptable ones."""
    options.setdefault('stdout', subprocess.PIPE)
    result = Result(subprocess.run([PROGRAM, *words], stderr=subprocess.PIPE, check=False,
                                   **options))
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
