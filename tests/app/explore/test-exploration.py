#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Sweeps and searches report exactly the work that they did."""

import gzip
import json
import os
import signal
import subprocess
import sys
from pathlib import Path

from command import PROGRAM, cli, contains, run_claims, write_variant
from tap import Skip, same

FACT = {'node': 'n1', 'field': 'role', 'is': 'leader'}
SWEEP = ('sweep', 'plain.json', '--failed', '--seeds=1..6')
# The runs are short, and only the invariants are tested.
SEARCH = ('search', 'plain.json', '--set=until=200ms', '--set=expect=[]')
BOTH = (('sweep', '--failed', '--seeds=1..10'), ('search', '--runs=10'))


def write(name, value):
    Path(name).write_text(json.dumps(value), encoding='utf-8')
    return name


def divide(command, count, *more):
    return [write(f'{part}-of-{count}.json', cli(*command, f'--part={part}/{count}', *more).json)
            for part in range(1, count + 1)]


def runs_are_counted_exactly():
    contains(cli('search', 'plain.json', '--runs=50').err, 'no violation found in 50 runs')
    command = (*SEARCH, '--runs=850')
    whole = cli(*command, '-fjson').json
    same((whole['result'], whole['runs'], whole['partial']), ('not-found', 850, False))
    parts = divide(command, 4)
    same([json.loads(Path(part).read_bytes())['content']['runs'] for part in parts],
         [400, 400, 50, 0])
    same(cli(*command, '-fjson', '--join', *parts).json, whole)
    contains(cli(*command, '--part=4/4').err, 'part 4 has no runs')
    same(cli(*SEARCH, '--every-order', '--runs=17', '-fjson', status=4).json['runs'], 17)


def limit_is_named(limit, value):
    """A truncated run has no leader yet, which must not count as a failure."""
    file = write_variant('limited.json', 'plain.json', limits={limit: value},
                         expect=[{**FACT, 'node': '@leader'}])
    for words in BOTH:
        command = (*words, file)
        for more in ((), ('--join', *divide(command, 2))):
            result = cli(*command, '-fjson', *more, status=4)
            same([result.json[key] for key in ('passed', 'failed', 'cut-short')], [0, 0, 10])
            contains(result.err, f'“{limit}” under “limits”')
    result = cli('search', file, '--every-order', '--depth=3', status=4)
    contains(result.err, f'“{limit}” under “limits”')


def violation_before_a_limit_is_a_failure():
    command = ('sweep', 'bound.json', '--failed', '--seed=1', '--set=until=100s',
               '--set=limits.time=20s', '-fjson')
    report = cli(*command, status=3).json
    same((report['failed'], report['cut-short']), (1, 1))


def undecided_runs_neither_pass_nor_fail():
    for words in BOTH:
        command = (*words, 'misspelt-key.json')
        for more in ((), ('--join', *divide(command, 2))):
            result = cli(*command, '-fjson', *more, status=4)
            same([result.json[key] for key in ('passed', 'failed', 'undecided')], [0, 0, 10])
            contains(result.err, '10 of 10 runs undecided')
    orders = ('search', 'plain.json', '--every-order', '--depth=1')
    contains(cli(*orders).out, 'a consistency model is undecided')
    same(cli(*orders, '--for=linearizable', status=4).out, '')
    cli('sweep', 'no-answers.json', '--failed', '--no-fail-on-anomaly', '--seed=1', status=4)


def an_interleaving_says_nothing_about_recovery(protocol):
    file = write('ordinary.json', {
        'quorate': 1, 'protocol': protocol, 'nodes': 3, 'until': '1s',
        'clients': [{'id': 'a', 'at': 'n1'}, {'id': 'b', 'at': 'n2'}],
        'script': [{'at': '10ms', 'client': 'a', 'do': 'write', 'key': 'x', 'value': 1},
                   {'at': '20ms', 'client': 'b', 'do': 'read', 'key': 'x'}],
        'expect': [{'model': 'linearizable'}]})
    cli('search', file, '--every-order', '--depth=6', '-o', 'order.json', status=3)
    contains(cli('run', 'order.json').out, 'Unknown, because only the script delivers messages')
    for words, state in ((), 'unknown'), (('--set=network.latency=5ms',), 'settled'):
        report = cli('run', 'order.json', *words, '-fjson', status=(0, 3)).json
        same(report['answer']['recovery']['state'], state)


def nothing_to_test_is_not_a_pass():
    invariants = cli(*SWEEP, '-fjson').json['tested']['invariants']
    file = write_variant('facts.json', 'plain.json',
                         expect=[{'invariant': name, 'scope': 'seed'} for name in invariants])
    for words in BOTH:
        contains(cli(*words, file, status=4).err, 'no guarantee or invariant to test')
    cli('sweep', file, '--measure=sent', '--seed=1')


def facts_are_skipped_and_listed():
    for words in BOTH:
        for mark in ({}, {'scope': 'guarantee'}):
            file = write_variant('scoped.json', 'plain.json', expect=[{**FACT, **mark}])
            contains(cli(*words, file, status=3).err, 'unmet expectation “role of n1 is leader')
        file = write_variant('scoped.json', 'plain.json',
                             expect=[{**FACT, 'scope': 'Seed'}, {'model': 'linearizable'}])
        result = cli(*words, file, '-fjson')
        same(result.json['tested']['expectations'], ['linearizable'])
        same(result.json['skipped']['facts'], ['role of n1 is leader'])
        contains(result.err, 'Checked for: linearizable', 'election-safety',
                 'Skipped as seed-specific: role of n1 is leader')
        cli(*words, 'raft-election')


def search_uses_the_scenarios_bound():
    result = cli('search', 'bound.json', '--for=bounded-staleness', '--runs=1', '-fjson',
                 '-o', 'found.json', status=3)
    found = json.loads(Path('found.json').read_bytes())
    same(result.json['scenario'], found)
    same(found['expect'][0]['within'], '100ms')
    contains(found['saved-with'], 'version', 'run')
    assert 'holds' not in result.out + result.err
    cli('run', 'found.json')
    contains(cli('search', 'bound.json', '-o', './bound.json', status=(1, 2)).err, 'input')


def failure_is_captioned_as_one():
    result = cli('sweep', 'bound.json', '--failed', '--seed=7', '-fjson', status=3)
    same([each['seed'] for each in result.json['findings']], [7])
    contains(result.json['findings'][0]['finding'], 'Bounded staleness (time) is violated')
    assert 'holds' not in result.out + result.err


def conflicting_options_are_refused():
    cli(*SWEEP, '--seed=1', status=2)
    cli('sweep', 'plain.json', '--failed', '--seed=1..3', status=2)
    cli(*SWEEP, '--part=1/1', '--join', 'part.json', status=2)


def stopped_search_parts_are_named():
    command = (*SEARCH, '--runs=10000000')
    parts = divide(command, 2, '--time=1ms', '-j1')
    result = cli(*command, '-fjson', '--join', *parts, status=4)
    same(result.json['partial'], True)
    same(result.json['runs'],
         sum(json.loads(Path(part).read_bytes())['content']['runs'] for part in parts))
    contains(result.err, 'part 1 of 2 is unfinished', 'part 2 of 2 is unfinished')


def bad_sets_of_parts_are_explained():
    parts = divide(SWEEP, 6)
    first = json.loads(Path(parts[0]).read_bytes())
    unversioned = {key: first[key] for key in ('part', 'parts', 'of', 'content')}
    Path('deep.json').write_text('[' * 100_000)
    for files, message in (
        (parts[:4] + parts[5:], 'part 5 of 6 is missing'),
        (parts[1:3], 'parts 1,4-6 of 6 are missing'),
        (parts + parts[2:3], 'both part 3 of 6'),
        (parts + divide(SWEEP, 1), 'the totals must match'),
        ([write('newer.json', {'quorate-part': 2})], 'newer version of Quorate'),
        ([write('other.json', {**first, 'version': '9.1'}), *parts[1:]], 'Quorate 9.1'),
        ([write('old.json', unversioned), *parts[1:]], 'different versions'),
        (['deep.json'], 'deep.json:1:'),
    ):
        contains(cli(*SWEEP, '--join', *files, status=1).err, message)


def parts_are_decoded_like_other_input():
    first, second = (Path(part).read_text() for part in divide(SWEEP, 2))
    Path('part.gz').write_bytes(gzip.compress(first.encode()))
    joined = cli(*SWEEP, '-fjson', '--join', 'part.gz', '-', input=second.encode('utf-16'))
    same(joined.json['passed'], 6)


def programs_are_compared_by_content():
    if not Path(os.environ.get('QUORATE_HOST', '')).is_file():
        raise Skip('programs cannot be run on this system')
    file = write('program.json',
                 {'quorate': 1, 'protocol': 'program', 'until': '1ms', 'nodes': {'count': 1}})
    for command in (('sweep', file, '--failed', '--seed=1'), ('search', file, '--runs=1')):
        Path('node.sh').write_text('read line; echo no JSON; read line\n')
        join = (*command, '--join', *divide(command, 1, '--program', 'sh', 'node.sh'))
        Path('node.sh').replace('moved.sh')
        cli(*join, '--program', 'sh', 'moved.sh', status=3)
        Path('node.sh').write_text('read line; echo NO JSON; read line\n')
        for words in (['node.sh'], ['moved.sh', 'argument']):
            contains(cli(*join, '--program', 'sh', *words, status=1).err, 'different program')


def unversioned_parts_join_with_a_warning():
    """Quorate 0.1.0 wrote these parts, for bundled scenarios that had no scopes."""
    header = {'parts': 2, 'of': '4209ae5fad734a564ae324fc3cf65940'}
    for last, status, count in ((800, 0, 800), (0, 4, 400)):
        parts = [write(f'old-{part}.json', {**header, 'part': part, 'content': {'runs': runs}})
                 for part, runs in ((1, 400), (2, last))]
        result = cli('search', 'raft-leader-crash', '--for=one-vote', '--runs=800', '--join',
                     *parts, status=status)
        contains(result.err, 'cannot verify', f'no violation found in {count} runs')
    finding = 'role of S2 is candidate at 170 ms: S2 at 170 ms: role is follower'
    part = write('old.json', {'part': 1, 'parts': 1, 'of': '9159dc4f7219846a8381a2c1ccf18535',
                              'content': [[0, 1, False, None], [0, 2, False, finding]]})
    report = cli('sweep', 'raft-election', '--seeds=1..2', '--failed', '-fjson', '--join', part,
                 status=3).json
    same((report['unverified'], report['skipped']['facts']), (True, []))
    contains(report['findings'][0]['finding'], 'unmet expectation “role of S2')


def warnings_are_printed_once():
    for words in BOTH:
        result = cli(*words, 'faults-that-miss.json', '-fjson',
                     status=4 if words[0] == 'sweep' else 0)
        warnings = '\n'.join(line for line in result.err.splitlines() if 'warning:' in line)
        same([warnings.count(f'/script/{index}') for index in range(3)], [1, 1, 1])
        same(len(result.json['warnings']), 3)


def interrupt(number, *words):
    """The warning about a fault that missed shows that the first run is complete."""
    with subprocess.Popen([PROGRAM, *words], stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                          encoding='utf-8') as process:
        next(line for line in process.stderr if '(seed 1)' in line)
        process.send_signal(number)
        out, _ = process.communicate()
    same(process.returncode, -number)
    return out


def interrupted_sweep_is_partial(name):
    number = signal.Signals[name]
    command = ('sweep', 'faults-that-miss.json', '--seeds=1..100000', '--measure=sent', '-j1')
    report = json.loads(interrupt(number, *command, '-fjson'))
    same((report['partial'], report['planned']), (True, 100_000))
    prefix = cli(*command, f'--seeds=1..{report["runs"]}', '-fjson').json
    same(report['measures'], prefix['measures'])
    contains(interrupt(number, *command), 'Partial result', 'sent')
    same([line.split('\t')[-1] for line in interrupt(number, *command, '-ftsv').splitlines()],
         ['partial', 'true'])
    part = write('part.json', json.loads(interrupt(number, *command, '--part=1/1')))
    contains(cli(*command, '--join', part, status=1).err, 'part 1 of 1 was interrupted')


def tsv_has_no_formulas():
    out = cli('sweep', 'plain.json', '--seed=1', '--measure=sent', '-ftsv',
              '--set=title==1+1,@A1,-x,-5').out
    same([line.split('\t')[0] for line in out.splitlines()[1:]], ["'=1+1", "'@A1", "'-x", '-5'])


sys.exit(run_claims('/app/exploration', [
    runs_are_counted_exactly, (limit_is_named, 'events', 5), (limit_is_named, 'time', '1ms'),
    violation_before_a_limit_is_a_failure, undecided_runs_neither_pass_nor_fail,
    (an_interleaving_says_nothing_about_recovery, 'three-phase-commit'),
    (an_interleaving_says_nothing_about_recovery, 'gossip'),
    nothing_to_test_is_not_a_pass, facts_are_skipped_and_listed, search_uses_the_scenarios_bound,
    failure_is_captioned_as_one, conflicting_options_are_refused, stopped_search_parts_are_named,
    bad_sets_of_parts_are_explained, parts_are_decoded_like_other_input,
    programs_are_compared_by_content, unversioned_parts_join_with_a_warning,
    warnings_are_printed_once, (interrupted_sweep_is_partial, 'SIGINT'),
    (interrupted_sweep_is_partial, 'SIGTERM'), tsv_has_no_formulas,
], sample_step=2))
