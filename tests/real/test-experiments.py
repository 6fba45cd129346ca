#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs one pair of experiments on each of PostgreSQL, etcd and Redis."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import tap
from tap import same

CLI = os.environ['QUORATE_CLI']

# For each database, an experiment and the name of its server process. The script forces each of
# these anomalies with a fault or a barrier, so the result does not depend on the machine's speed.
PAIRS = {
    'postgresql': ('postgresql-write-skew', 'postgres'),
    'etcd': ('etcd-minority-read', 'etcd'),
    'redis': ('redis-failover', 'redis-server'),
}

# On an overloaded machine an operation can time out, which makes the run inconclusive.
ATTEMPTS = 5


def require(database):
    entry, = (each for each in json.loads(tap.call(CLI, 'try', '-fjson'))['databases']
              if each['id'] == database)
    if not entry['available']:
        assert not os.environ.get('QUORATE_REQUIRE_SERVERS'), entry['message']
        raise tap.Skip(entry['message'])


def try_json(*words):
    done = subprocess.run([CLI, 'try', '-fjson', *words], capture_output=True, text=True,
                          check=False)
    assert done.returncode in (0, 3, 4), f'exit status {done.returncode}: {done.stderr}'
    return json.loads(done.stdout)


def conclusive_report(name, recording):
    for _ in range(ATTEMPTS):
        report = try_json(name, '-o', recording)
        if not report['inconclusive']:
            return report
    raise AssertionError(f'{ATTEMPTS} runs were inconclusive: {report["runs"]}')


def setting_decides_the_anomaly(database):
    require(database)
    name = PAIRS[database][0]
    for suffix, result, status in ('', 'seen', 3), ('-prevented', 'not-seen', 0):
        with tempfile.TemporaryDirectory() as folder:
            recording = str(Path(folder, 'real.jsonl'))
            report = conclusive_report(name + suffix, recording)
            assert report['runs'][0]['result'] == result, report
            same((report['database'], report['agreement'], report['from-recording']),
                 (database, 'agrees', False))
            same(try_json(recording)['runs'], report['runs'])
            tap.call(CLI, 'check', recording, '--model', report['model'], status=status)


def live_processes():
    """Maps each process id to the fields of its status file."""
    found = {}
    for path in Path('/proc').glob('[0-9]*/status'):
        try:
            lines = path.read_text(errors='replace').splitlines()
        except OSError:
            continue
        fields = {key: value.split() for key, _, value in (each.partition(':') for each in lines)}
        if fields.get('State', ['Z'])[0] not in 'ZX':
            found[int(path.parent.name)] = fields
    return found


def descendants(root):
    everyone = live_processes()
    found = {}
    parents = {root}
    while parents:
        children = {pid: fields for pid, fields in everyone.items()
                    if int(fields['PPid'][0]) in parents and pid not in found}
        found.update(children)
        parents = set(children)
    return found


def servers_are_unprivileged_and_stop_on_interrupt(database):
    require(database)
    name, program = PAIRS[database]
    with subprocess.Popen([CLI, 'try', name, '--runs', '100'], stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE, text=True) as process:
        try:
            family = {}
            while not any(fields['Name'] == [program] for fields in family.values()):
                assert process.poll() is None, process.stderr.read()
                time.sleep(0.05)
                family = descendants(process.pid)
        finally:
            process.send_signal(signal.SIGINT)
        err = process.communicate()[1]
    for fields in family.values():
        if fields['Name'] == [program]:
            assert '0' not in fields['Uid'], fields
    same(process.returncode, -signal.SIGINT)
    assert 'interrupted' in err, err
    same([fields['Name'] for pid, fields in live_processes().items()
          if pid in family and fields['Name'] == family[pid]['Name']], [])


sys.exit(tap.run('/real/experiments', [
    (claim, database) for database in PAIRS
    for claim in (setting_decides_the_anomaly, servers_are_unprivileged_and_stop_on_interrupt)
]))
