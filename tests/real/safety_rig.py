# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs "quorate-cli try" in a temporary directory, and observes its processes through /proc."""

import collections
import contextlib
import ctypes
import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
from pathlib import Path

import tap

PR_SET_CHILD_SUBREAPER = 36
PATIENCE_SECONDS = 180
PAIR = {'protocol': 'primary-backup', 'options': {'fail-over': 'manual'}, 'nodes': ['A', 'B']}
MODELS = {
    'postgresql': PAIR,
    'redis': PAIR,
    'etcd': {'protocol': 'raft', 'nodes': ['A', 'B', 'C']},
}

Process = collections.namedtuple('Process', 'pid name state parent group')


def read(path):
    """Returns the contents of a file, or nothing if it has disappeared."""
    try:
        return Path(path).read_text(errors='replace')
    except OSError:
        return ''


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not (result := condition()):
        assert time.monotonic() < deadline, 'the condition never held'
        time.sleep(0.05)
    return result


def descendants():
    """Lists the living descendants of this process, parents first."""
    everybody = []
    for pid in filter(str.isdigit, os.listdir('/proc')):
        if match := re.match(r'\d+ \((.*)\) (.) (\d+) (\d+)', read(f'/proc/{pid}/stat')):
            everybody.append(Process(int(pid), match[1], match[2], int(match[3]), int(match[4])))
    found = [process for process in everybody if process.parent == os.getpid()]
    for parent in found:
        found.extend(process for process in everybody if process.parent == parent.pid)
    return [process for process in found if process.state != 'Z']


def send(processes, number):
    for process in processes:
        with contextlib.suppress(ProcessLookupError):
            os.kill(process.pid, number)


def segments():
    """Maps each System V segment to the process that created it."""
    rows = [line.split() for line in read('/proc/sysvipc/shm').splitlines()[1:]]
    return {(row[0], row[1]): int(row[4]) for row in rows}


def shared_memory():
    """Returns the System V segments and the files in /dev/shm that the descendants use."""
    pids = {process.pid for process in descendants()}
    files = {name for pid in pids
             for name in re.findall(r'/dev/shm/\S+', read(f'/proc/{pid}/maps'))}
    return {segment for segment, creator in segments().items() if creator in pids}, files


def tcp_listeners(process):
    """Returns the address, in the notation of /proc/net/tcp, and the port of each listener."""
    sockets = set()
    for link in Path(f'/proc/{process.pid}/fd').glob('*'):
        try:
            sockets.add(os.readlink(link))
        except FileNotFoundError:
            continue
        except PermissionError:
            raise tap.Skip('root needs CAP_SYS_PTRACE to see the sockets of nobody') from None
    rows = [line.split() for name in ('tcp', 'tcp6')
            for line in read(f'/proc/net/{name}').splitlines()[1:]]
    return [(row[1].split(':')[0], int(row[1].split(':')[1], 16)) for row in rows
            if row[3] == '0A' and f'socket:[{row[9]}]' in sockets]


def require(database):
    reports = map(json.loads, tap.call(os.environ['QUORATE_LAB'], '--probe').splitlines())
    report = next(report for report in reports if report['database'] == database)
    missing = report['missing'] + ([] if report['client'] else ['the client library'])
    if missing:
        reason = f'{database} lacks {", ".join(missing)}'
        assert not os.environ.get('QUORATE_REQUIRE_SERVERS'), reason
        raise tap.Skip(reason)


class Rig:
    """Owns a TMPDIR and every process below this one. Orphans stay below it too."""

    def __init__(self, database):
        if not os.path.exists(os.environ['QUORATE_LAB']):
            raise tap.Skip('quorate-lab is not built on this platform')
        require(database)
        assert ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) == 0
        self.database = database
        self.root = Path(tempfile.mkdtemp(prefix='quorate-safety-', dir='/tmp'))
        # The servers of root run as nobody.
        self.root.chmod(0o755)
        self.tmp = self.shared_directory('tmp')
        self.environment = {**os.environ, 'TMPDIR': str(self.tmp)}

    def __enter__(self):
        return self

    def __exit__(self, *exception):
        send([process for process in descendants() if process.name == 'quorate-guard'],
             signal.SIGTERM)
        wait_until(lambda: all(process.name != 'quorate-guard' for process in descendants()))
        send(descendants(), signal.SIGKILL)
        with contextlib.suppress(ChildProcessError):
            while True:
                os.wait()
        shutil.rmtree(self.root)

    def shared_directory(self, name):
        path = self.root / name
        path.mkdir()
        path.chmod(0o1777)
        return path

    def stand_in(self, name, script):
        """Replaces a server with a shell script."""
        path = self.shared_directory('bin') / name
        path.write_text(f'#!/bin/sh\n{script}\n')
        path.chmod(0o755)
        self.environment['QUORATE_SERVER_PATH'] = str(path.parent)

    def start(self, *faults):
        """Starts a short experiment. With faults, the experiment lasts until it is stopped."""
        path = self.root / f'{len(faults)}.quorate.json'
        path.write_text(json.dumps({
            'quorate': 1, **MODELS[self.database], 'until': '110s' if faults else '1s',
            'experiment': {'database': self.database, 'anomaly': 'stale-read',
                           'model': 'linearizable'},
            'script': [{'at': '500ms', 'do': 'write', 'node': 'A', 'value': 1},
                       *({'at': '700ms', **fault} for fault in faults),
                       {'at': '100s' if faults else '800ms', 'do': 'read', 'node': 'A'}]}))
        return subprocess.Popen([os.environ['QUORATE_CLI'], 'try', path, '--runs', '1'],
                                env=self.environment, stdin=subprocess.DEVNULL, encoding='utf-8',
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def wait_while_running(self, cli, condition):
        def holds():
            assert cli.poll() is None, cli.communicate()
            return condition()
        return wait_until(holds)

    def start_paused(self):
        """Returns quorate-cli once node B is paused, with its children if it has any."""
        cli = self.start({'do': 'pause', 'node': 'B'})

        def is_paused():
            processes = descendants()
            stopped = {process.pid for process in processes if process.state == 'T'}
            return stopped and all(process.state == 'T' for process in processes
                                   if process.parent in stopped)

        self.wait_while_running(cli, is_paused)
        return cli

    def complete(self):
        cli = self.start()
        output, errors = cli.communicate(timeout=PATIENCE_SECONDS)
        assert re.search(r'seen in (\d of )?1 run', output), (output, errors)

    def error_of(self, cli):
        """Returns the only line that a failed experiment printed."""
        output, errors = cli.communicate(timeout=PATIENCE_SECONDS)
        assert cli.returncode > 0 and output == '', (cli.returncode, output)
        assert len(errors.splitlines()) == 1, errors
        self.assert_clean()
        return errors

    def assert_clean(self, memory=(set(), set())):
        wait_until(lambda: not descendants())
        tap.same(os.listdir(self.tmp), [])
        tap.same(memory[0] & segments().keys(), set())
        tap.same([name for name in memory[1] if os.path.exists(name)], [])
