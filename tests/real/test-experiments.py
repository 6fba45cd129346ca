#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs experiments on PostgreSQL, etcd and Redis, or with the argument "mongodb" on MongoDB."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import tap
from recipe_servers import find_program
from tap import same

CLI = os.environ['QUORATE_CLI']
CASES = Path(__file__).resolve().with_name('cases')

# For each database, an experiment and the name of its server process. The script forces each of
# these anomalies with a fault or a barrier, so the result does not depend on the machine's speed.
PAIRS = {
    'postgresql': ('postgresql-write-skew', 'postgres'),
    'etcd': ('etcd-minority-read', 'etcd'),
    'redis': ('redis-failover', 'redis-server'),
    'mongodb': ('mongodb-rollback', 'mongod'),
}

SETTINGS = {
    'postgresql-async': {},
    'postgresql-quorum': {'synchronous_standby_names': 'any-1',
                          'synchronous_commit': 'remote_apply'},
    'etcd-serializable': {'consistency': 'serializable'},
    'redis-async': {},
    'redis-wait': {'wait': 1, 'failover': 'sentinel'},
    'mongodb-async': {'w': 1},
    'mongodb-majority': {'w': 'majority', 'readConcern': 'majority'},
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


def setting_decides_the_anomaly(name):
    database = name.split('-')[0]
    require(database)
    for suffix, result, status in ('', 'seen', 3), ('-prevented', 'not-seen', 0):
        with tempfile.TemporaryDirectory() as folder:
            recording = str(Path(folder, 'real.jsonl'))
            report = conclusive_report(name + suffix, recording)
            assert report['runs'][0]['result'] == result, report
            same((report['database'], report['agreement'], report['from-recording']),
                 (database, 'agrees', False))
            same(try_json(recording)['runs'], report['runs'])
            tap.call(CLI, 'check', recording, '--model', report['model'], status=status)


def tested_kinds_agree(name):
    """Runs each kind of script for which a different result is reported as a disagreement."""
    database, settings = name.split('-')[0], SETTINGS[name]
    require(database)
    is_raft = database == 'etcd'
    start = [{'at': '1ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}] if is_raft else []
    isolate = [{'at': '1500ms', 'do': 'isolate', 'node': 'C'}]
    for latency, faults, read_at, result in (
            ('5ms', [], '2300ms', 'not-seen'), ('5ms', isolate, '2300ms', 'seen'),
            *([('400ms', [], '2100ms', 'seen')] if name.endswith('-async') else [])):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, 'kind.json')
            path.write_text(json.dumps({
                'quorate': 1, 'until': '2500ms', 'nodes': ['A', 'B', 'C'],
                'experiment': {'database': database, 'settings': settings,
                               'anomaly': 'stale-read', 'model': 'linearizable'},
                'protocol': 'raft' if is_raft else 'primary-backup',
                'options': {} if is_raft else {'reads': 'local', 'fail-over': 'manual'},
                'network': {'latency': latency},
                'clients': [{'id': 'a', 'at': 'A', 'tries': 1, 'timeout': '2s'},
                            {'id': 'c', 'at': 'C', 'tries': 1, 'timeout': '2s'}],
                'script': [*start, *faults, {'at': '2s', 'do': 'write', 'client': 'a', 'value': 1},
                           {'at': read_at, 'do': 'read', 'client': 'c'}]}))
            for _ in range(ATTEMPTS):
                report = try_json(path)
                assert report['agreement'] != 'disagrees', report
                if report['agreement'] == 'agrees':
                    break
            same((report['agreement'], report['runs'][0]['result']), ('agrees', result))


def one_setting_changes_both_runs():
    require('postgresql')
    report = try_json('postgresql-write-skew', '--runs', '2',
                      '--set', 'experiment.settings.isolation=serializable')
    same((report['simulation']['result'], report['agreement']), ('not-seen', 'agrees'))


def buffered_write_is_no_disagreement():
    require('redis')
    report = try_json(CASES / 'redis-pause-cut.quorate.json', '--runs', '2')
    same((report['simulation']['result'], report['seen'], report['agreement']),
         ('seen', 0, 'not-comparable'))


def standby_that_leads_is_a_violation():
    require('postgresql')
    report = try_json(CASES / 'postgresql-standby-first.quorate.json', '--runs', '2')
    assert report['conclusion'].startswith('Linearizability violated in '), report['conclusion']


def unflushed_journal_is_predicted():
    require('mongodb')
    report = try_json(CASES / 'mongodb-journal.quorate.json', '--runs', '3')
    same((report['simulation']['result'], report['agreement']), ('seen', 'agrees'))


def try_in(folder, name):
    """Searches for servers only in the relative directory "bin"."""
    return subprocess.run([CLI, 'try', name], cwd=folder, capture_output=True, text=True,
                          env={**os.environ, 'QUORATE_SERVER_PATH': 'bin'}, check=False)


def servers_are_found_and_named():
    require('redis')
    server = find_program('redis-server')
    banner = tap.call(server, '--version').split()
    with tempfile.TemporaryDirectory(dir='/tmp') as folder:
        programs = Path(folder, 'bin')
        programs.mkdir()
        assert 'no directory in QUORATE_SERVER_PATH' in try_in(folder, 'redis-failover').stderr
        (programs / 'valkey-server').symlink_to(server)
        if os.geteuid() == 0:
            error = try_in(folder, 'redis-failover').stderr
            assert f'nobody, who cannot execute {programs}/valkey-server' in error, error
        for path in folder, programs:
            os.chmod(path, 0o755)
        headline = try_in(folder, 'redis-failover').stdout.splitlines()[0]
        assert f' on {banner[0]} {banner[2].removeprefix("v=")}' in headline, headline


def old_server_is_refused():
    require('postgresql')
    with tempfile.TemporaryDirectory(dir='/tmp') as folder:
        programs = Path(folder, 'bin')
        programs.mkdir()
        for name in 'postgres', 'initdb', 'pg_basebackup':
            (programs / name).write_text('#!/bin/sh\necho "postgres (PostgreSQL) 9.6.24"\n')
        for path in folder, programs, *programs.iterdir():
            os.chmod(path, 0o755)
        error = try_in(folder, 'postgresql-failover').stderr
        assert f'PostgreSQL 13 or later, but {programs}/postgres is version 9.6.24' in error, error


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


def common_claims(*databases):
    return [*((setting_decides_the_anomaly, PAIRS[database][0]) for database in databases),
            *((servers_are_unprivileged_and_stop_on_interrupt, database) for database in databases),
            *((tested_kinds_agree, name) for name in SETTINGS if name.startswith(databases))]


if sys.argv[1:] == ['mongodb']:
    sys.exit(tap.run('/real/experiments', [
        *common_claims('mongodb'), unflushed_journal_is_predicted,
        (setting_decides_the_anomaly, 'mongodb-deposed-primary'),
        (setting_decides_the_anomaly, 'mongodb-secondary-read'),
    ]))
sys.exit(tap.run('/real/experiments', [
    *common_claims('postgresql', 'etcd', 'redis'),
    one_setting_changes_both_runs, buffered_write_is_no_disagreement,
    standby_that_leads_is_a_violation, servers_are_found_and_named, old_server_is_refused,
]))
