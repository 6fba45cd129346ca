#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Replaces quorate-lab in test-experiment.c, and starts no server.

The file "mode" in $STAND_IN_DIR selects the behaviour: "record", "missing", "fail" or "wait".
The modes "fail-later" and "wait-later" finish two runs and begin a third first.
The files "scenario" and "cancelled" in that folder tell the test what happened.
"""
import json
import os
import pathlib
import signal
import sys

FOLDER = pathlib.Path(os.environ['STAND_IN_DIR'])
MODE = (FOLDER / 'mode').read_text()
MS = 1000000


def emit(**line):
    print(json.dumps(line), flush=True)


def read_scenario():
    data = b''
    while not data.endswith(b'\0'):
        chunk = os.read(0, 65536)
        if not chunk:
            sys.exit(1)
        data += chunk
    (FOLDER / 'scenario').write_bytes(data[:-1])
    return json.loads(data[:-1])


def sample(time, node, role, position, values):
    emit(type='sample', time=time * MS, asked=time * MS, node=node, role=role, epoch=1,
         position=position, values=values)


def record_run(number):
    """The read is stale in every run but the first."""
    emit(type='run', run=number)
    sample(1, 'A', 'primary', 1, {})
    sample(1, 'B', 'backup', 1, {})
    emit(type='invoke', time=100 * MS, process='alice', node='A', f='write', key='x', value='1')
    emit(type='ok', time=102 * MS, process='alice', value='1')
    sample(103, 'A', 'primary', 2, {'x': '1'})
    emit(type='invoke', time=150 * MS, process='alice', node='B', f='read', key='x')
    emit(type='ok', time=151 * MS, process='alice', value='1' if number == 1 else None)
    sample(300, 'B', 'backup', 2, {'x': '1'})
    emit(type='end', time=1000 * MS)


def fail():
    emit(type='error', message='Server n1 exited: <no space left>')
    return 1


def main():
    if '--probe' in sys.argv:
        for database in ('postgresql', 'etcd', 'redis', 'mongodb'):
            emit(database=database, client=True, missing=['initdb'] if MODE == 'missing' else [])
        return 0
    scenario = read_scenario()
    if MODE == 'fail':
        return fail()
    emit(**{'quorate-recording': 1}, database='postgresql', name='PostgreSQL', version='15.99',
         recorded='2026-01-02T03:04:05Z', settings={}, nodes=['A', 'B'], clients=['alice'],
         remarks=['The stand-in started no server.'], scenario=scenario)
    if MODE.endswith('-later'):
        record_run(1)
        record_run(2)
        emit(type='run', run=3)
        sample(1, 'A', 'primary', 1, {})
    if MODE == 'fail-later':
        return fail()
    if MODE.startswith('wait'):
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        emit(type='progress', run=1, fraction=0.5, text='Starting 2 servers')
        sys.stdin.read()
        (FOLDER / 'cancelled').touch()
        return 1
    for number in range(int(sys.argv[sys.argv.index('--runs') + 1])):
        record_run(number + 1)
    return 0


if __name__ == '__main__':
    sys.exit(main())
