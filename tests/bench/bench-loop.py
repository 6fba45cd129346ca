#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the CPU time of build-aux/start and build-aux/check between two commits.

The commands run one after the other in a fresh clone, without a display or a compiler cache. If
they install packages, they are measured again. "--only ci" measures .ci/run instead, with an empty
compiler cache.
"""

import argparse
import ctypes
import os
import re
import resource
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
COMMANDS = {'start': 'build-aux/start', 'check': 'build-aux/check', 'ci': '.ci/run',
            'both': 'build-aux/start && build-aux/check'}
PR_SET_CHILD_SUBREAPER = 36
ORPHAN_WAIT_SECONDS = 5


class Measurement(NamedTuple):
    cpu: float
    wall: float
    status: int
    output: str

    @property
    def has_installed(self):
        return re.search('^Installing (missing|optional) packages', self.output, re.MULTILINE)


def children_cpu():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def reap_orphans():
    """A process counts only once it is waited for, and xvfb-run does not wait for its server."""
    deadline = time.monotonic() + ORPHAN_WAIT_SECONDS
    try:
        while time.monotonic() < deadline:
            if os.waitpid(-1, os.WNOHANG)[0] == 0:
                time.sleep(0.05)
    except ChildProcessError:
        pass


def environment(repository, command, cache):
    unwanted = 'DISPLAY', 'WAYLAND_DISPLAY', 'QUORATE_FULL'
    no_cache = {'CCACHE_DISABLE': '1', 'SCCACHE_RECACHE': '1'}
    return {'QUORATE_CORPUS_DIR': str(repository.parent / 'shared/corpus'),
            **{name: value for name, value in os.environ.items() if name not in unwanted},
            **({'CCACHE_DIR': cache} if command == 'ci' else no_cache)}


def measure(repository, commit, command):
    with tempfile.TemporaryDirectory() as directory:
        clone, log = Path(directory, 'quorate'), Path(directory, 'log')
        subprocess.run(['git', 'clone', '-q', '--no-checkout', repository, clone], check=True)
        subprocess.run(['git', '-C', clone, 'checkout', '-q', '--detach', commit], check=True)
        cpu, began = children_cpu(), time.monotonic()
        with log.open('wb') as file:
            status = subprocess.call(['sh', '-c', COMMANDS[command]], cwd=clone, stdout=file,
                                     stdin=subprocess.DEVNULL, stderr=subprocess.STDOUT,
                                     env=environment(repository, command, f'{directory}/ccache'))
        wall = time.monotonic() - began
        reap_orphans()
        return Measurement(children_cpu() - cpu, wall, status,
                           log.read_text(encoding='utf-8', errors='replace'))


def report(repository, commit, command):
    result = measure(repository, commit, command)
    if result.has_installed:
        result = measure(repository, commit, command)
    line = f'{command:6} {commit[:8]} {result.cpu:8.1f} s CPU {result.wall:8.1f} s elapsed'
    if result.has_installed:
        line += ', including an attempt to install packages'
    if result.status != 0:
        line += f'  FAILED: exit status {result.status}'
        print(*result.output.splitlines()[-20:], sep='\n', file=sys.stderr)
    print(line, flush=True)
    return result


def resolve(repository, revision):
    done = subprocess.run(['git', '-C', repository, 'rev-parse', '--verify', '--quiet',
                           revision + '^{commit}'], stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f'error: {repository} has no commit "{revision}"')
    return done.stdout.strip()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('old', help='the commit to compare with')
    parser.add_argument('new', nargs='?', default='HEAD', help='default: HEAD')
    parser.add_argument('--only', choices=COMMANDS, default='both', help='measure one command')
    parser.add_argument('--repository', type=Path, default=ROOT, metavar='DIR',
                        help='default: this source tree')
    options = parser.parse_args()
    repository = options.repository.resolve()
    commits = [resolve(repository, revision) for revision in (options.old, options.new)]
    if sys.platform == 'linux':
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, *map(ctypes.c_ulong, (1, 0, 0, 0)))

    old, new = (report(repository, commit, options.only) for commit in commits)
    if old.status != 0 or new.status != 0:
        return 1
    print(f'{options.only:6} ratio    {new.cpu / old.cpu:8.2f}   CPU '
          f'{new.wall / old.wall:8.2f}   elapsed')
    return 0


if __name__ == '__main__':
    sys.exit(main())
