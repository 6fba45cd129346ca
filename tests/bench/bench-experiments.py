#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs every bundled experiment 10 times on real servers.

An experiment must show its anomaly in at least 9 of 10 runs, and its "-prevented" counterpart in
none. The simulation must agree. For each database, the median run must take less than 15 s, or
less than 40 s with Sentinel or MongoDB.

Arguments: quorate-cli, and optionally glob patterns that select experiments.
"""

import fnmatch
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from pathlib import Path

CLI = sys.argv[1]
PATTERNS = sys.argv[2:] or ['*']
RUNS = 10
REQUIRED = 9
SLOW_GROUPS = ('mongodb', 'redis with Sentinel')


def databases():
    return json.loads(subprocess.check_output([CLI, 'try', '-fjson']))['databases']


def selected(database):
    return [each['name'] for each in database['experiments']
            if any(fnmatch.fnmatch(each['name'], pattern) for pattern in PATTERNS)]


def provide_mongodb(folder):
    """Installs the server from conda-forge, because Debian has no package for it."""
    mongodb, = (each for each in databases() if each['id'] == 'mongodb')
    if mongodb['available'] or not selected(mongodb) or not shutil.which('micromamba'):
        return
    # When the benchmark runs as root, the servers run as another user.
    folder.chmod(0o755)
    subprocess.run(['micromamba', 'create', '--yes', '--quiet', '--prefix', folder / 'mongodb',
                    '--override-channels', '--channel', 'conda-forge', 'mongodb'],
                   stdout=sys.stderr, check=True)
    variable = 'QUORATE_SERVER_PATH' if 'QUORATE_SERVER_PATH' in os.environ else 'PATH'
    os.environ[variable] += os.pathsep + str(folder / 'mongodb' / 'bin')


def is_as_expected(name, report):
    if report['agreement'] != 'agrees':
        return False
    if name.endswith('-prevented'):
        return report['seen'] == 0 and report['not-seen'] >= REQUIRED
    return report['seen'] >= REQUIRED


def measure(name, durations):
    """Returns whether the experiment passed, and adds its time per run to its group."""
    began = time.monotonic()
    done = subprocess.run([CLI, 'try', name, '--runs', str(RUNS), '-fjson'], capture_output=True,
                          text=True, check=False)
    seconds = (time.monotonic() - began) / RUNS
    if done.returncode not in (0, 3, 4):
        print(f'FAIL {name}: {done.stderr.strip()}', flush=True)
        return False
    report = json.loads(done.stdout)
    has_sentinel = report['settings'].get('failover') == 'sentinel'
    durations[report['database'] + (' with Sentinel' if has_sentinel else '')].append(seconds)
    passed = is_as_expected(name, report)
    print(f'{"ok  " if passed else "FAIL"} {name}: {report["conclusion"]} '
          f'(simulation: {report["agreement"]}; {seconds:.1f} s per run)', flush=True)
    for run in report['runs']:
        if run['result'] == 'inconclusive':
            print(f'       run {run["run"]}: {run["message"]}')
    return passed


def is_fast_enough(group, seconds):
    limit = 40 if group in SLOW_GROUPS else 15
    median = statistics.median(seconds)
    print(f'{"ok  " if median < limit else "FAIL"} {group}: median {median:.1f} s per run, '
          f'maximum {max(seconds):.1f} s (limit for the median: {limit} s)')
    return median < limit


def main():
    results = []
    durations = defaultdict(list)
    with tempfile.TemporaryDirectory(dir='/tmp') as folder:
        provide_mongodb(Path(folder))
        for database in filter(selected, databases()):
            if database['available']:
                results += [measure(name, durations) for name in selected(database)]
            elif os.environ.get('QUORATE_REQUIRE_SERVERS'):
                print(f'FAIL {database["message"]}')
                results.append(False)
            else:
                print(f'skip {database["message"]}')
    results += [is_fast_enough(*item) for item in durations.items()]
    # Meson reports status 77 as a skip.
    return 77 if not results else 0 if all(results) else 1


sys.exit(main())
