#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the commands do with large scenarios, and at their memory limits.

The benchmarks bench-memory.py and bench-scaling.py measure the memory and the time.
"""

import json
import resource
import sys
from pathlib import Path

from command import PROGRAM, cli, contains, run_claims
from tap import Skip, same

CEILING_MESSAGE = 'may use with its results; raise “memory” under “limits”'


def write(name, **members):
    Path(name).write_text(json.dumps({'quorate': 1, **members}))
    return name


def skip_under_sanitizers():
    program = Path(PROGRAM).read_bytes()
    if b'__asan_init' in program or b'__tsan_init' in program:
        raise Skip('a sanitizer changes the memory that the program uses')


def many_caches():
    return write('caches.json', protocol='best-effort', nodes=40000, until='1s', clients=['c'],
                 limits={'memory': '96MiB'},
                 script=[{'at': '100ms', 'do': 'write', 'client': 'c', 'value': 1}],
                 expect=[{'field': 'store', 'node': 'n40000', 'key': 'x', 'is': '1'}])


def many_nodes_fit_within_their_limit(*words):
    """The replay of these nodes must be small, or the command is stopped with status 4."""
    cli(words[0], many_caches(), *words[1:])


def many_replicas(memory):
    """The simulation needs about 15 MB. The monitor, with a row per node and key, needs 100 MB."""
    return write('replicas.json', protocol='best-effort', nodes=10000, until='1s',
                 options={'propagation': 'nothing'}, limits={'memory': memory},
                 clients=[{'id': 'c', 'at': 'n1', 'workload': {'think': '1ms', 'keys': 10000,
                                                               'reads': 0, 'operations': 200}}])


def results_count_towards_the_limit(command):
    skip_under_sanitizers()
    contains(cli(command, many_replicas('24MiB'), status=4).err, '88 MB', '24MiB', CEILING_MESSAGE)


def higher_limit_admits_the_results():
    same(cli('run', many_replicas('256MiB'), '-fjson').json['status-id'], 'end')


def each_file_has_its_own_limit():
    skip_under_sanitizers()
    small = write('small.json', protocol='raft', nodes=3, until='1s', limits={'memory': '1MiB'})
    cli('run', small, many_caches(), small)
    contains(cli('run', many_caches(), many_replicas('24MiB'), status=4).err, '24MiB')


def ceiling_neither_hides_a_failure_nor_follows_a_pass():
    skip_under_sanitizers()
    failing = write('failing.json', protocol='raft', nodes=3, until='1s',
                    expect=[{'measure': 'sent', 'is': 0}])
    for format in ('text', 'json'):
        result = cli('run', failing, many_replicas('24MiB'), '-f', format, status=3)
        contains(result.err, 'replicas.json and any later files')
    same(cli('run', many_replicas('24MiB'), status=4).out, '')


def parallel_runs_share_the_limit():
    """One of these runs fits well below the ceiling, and three at once do not."""
    reports = [cli('sweep', many_caches(), '--seeds', '1..3', '--measure', 'sent', '--jobs', jobs,
                   '-fjson').json for jobs in ('1', '3')]
    same(reports[1], reports[0])


def failed_allocation_exits_with_4():
    skip_under_sanitizers()

    def limit():
        resource.setrlimit(resource.RLIMIT_AS, (200 << 20, 200 << 20))

    file = write('large.json', protocol='best-effort', nodes=2_000_000, until='1s')
    contains(cli('run', file, status=4, preexec_fn=limit).err, 'out of memory')


def repeated_actions_keep_their_digest(action, digest):
    """The digests are those of release 0.2.0."""
    extra = {'write': {'client': 'c', 'value': 1}, 'drop': {'message': {'nth': 2}}}[action]
    script = [{'at': {'uniform': ['1s', '3s']}, 'do': action, **extra},
              {'at': '2s', 'do': action, **extra}] * 100
    file = write('repeated.json', protocol='raft', nodes=3, until='4s', clients=['c'],
                 script=script)
    same(cli('run', file, '-fjson').json['digest'], digest)


sys.exit(run_claims('/app/resources', [
    (many_nodes_fit_within_their_limit, 'run'),
    (many_nodes_fit_within_their_limit, 'monitor'),
    (many_nodes_fit_within_their_limit, 'export', '--view=network', '-o-'),
    *((results_count_towards_the_limit, command) for command in ('run', 'monitor')),
    higher_limit_admits_the_results, each_file_has_its_own_limit, parallel_runs_share_the_limit,
    ceiling_neither_hides_a_failure_nor_follows_a_pass, failed_allocation_exits_with_4,
    (repeated_actions_keep_their_digest, 'write', '2f7ea705fe7fbce3e971466028f3ec4f'),
    (repeated_actions_keep_their_digest, 'drop', 'd95fe37438699c7758fe5c53778eaef0'),
]))
