#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Staleness models, initial values, bounds and assumptions, as "check" reports them."""

import itertools
import json
import random
import re
import sys
from pathlib import Path

from command import DATA, cli, contains, run_claims, verdicts, write_variant
from tap import same, sample_size

STALENESS = ('-m', 'bounded-staleness', '-m', 'bounded-versions')


def history(operations):
    """Writes operations such as "add 1; fail:add 2; read@key [1]", 10 s apart, as EDN."""
    lines = []
    for i, operation in enumerate(operations.split('; ')):
        name, value = operation.split(' ', 1)
        outcome, _, name = name.rpartition(':')
        name, _, key = name.partition('@')
        common = f':process {i} :f :{name} :key :{key or "x"} :time {i * 10**10}'
        lines += [f'{{{common} :type :invoke :value {"nil" if name == "read" else value}}}',
                  f'{{{common} :type :{outcome or "ok"} :value {value}}}']
    Path('history.edn').write_text('\n'.join(lines), encoding='utf-8')
    return 'history.edn'


def check(*words, status=(0, 3, 4)):
    return cli('check', *words, '-fjson', status=status).json


def assert_all(expected, operations, *words):
    report = check(history(operations), *words)
    same((operations, set(verdicts(report).values())), (operations, {expected}))
    return report


def assumptions(report):
    return {each['id']: each['text'] for each in report['models'][0]['assumptions']}


def exports(source, status=0):
    cli('check', source, '-o', 'out.jsonl', status=(0, 3, 4))
    for form in ('shiviz', 'otlp'):
        cli('convert', source, '-f', form, '-o', 'out.' + form, status=status)
    return ['out.jsonl', 'out.shiviz', 'out.otlp']


def impossible_reads_violate_any_bound():
    wide = (*STALENESS, '--within', '1000s', '--versions', '99')
    for change, result in (('add', '#{2}'), ('append', '[2]'), ('add', '2'), ('write', '2')):
        for expected, form in (('violated', '{0} 1; read {1}'),
                               ('violated', 'fail:{0} 2; read {1}'),
                               ('violated', 'read {1}; {0} 2'),
                               ('violated', '{0}@y 2; {0} 1; read {1}'),
                               ('holds', 'info:{0} 2; read {1}'),
                               ('holds', '{0} 2; {0} 3; read {1}')):
            assert_all(expected, form.format(change, result), *wide)
    for operations in ('append 1; read [1 1]', 'add 1; read -1',
                       'write 1; cas [9 2]; read 2', 'cas [2 2]; read 2'):
        assert_all('violated', operations, *wide)
    assert_all('violated', 'add 1; add 1; read [1 1]', *wide, '--repeated-elements=violation')
    for change in ('add', 'append'):
        assert_all('violated', f'{change} 1; read [1]', *wide, '--initial', '[7]')
    contains(cli('check', history('add 1; read #{1 99}'), *wide, status=3).out, 'Thin-air read')


def repeated_appends_count_separately():
    assert_all('holds', 'append 1; append 1; read [1 1]', *STALENESS)
    assert_all('violated', 'append 1; append 1; append 1; read [1]', *STALENESS)


def counter_reads_are_subset_sums():
    rng = random.Random(1)
    for _ in range(sample_size(12, 60)):
        amounts = [rng.randint(-9, 12) for _ in range(4)]
        sums = {sum(some) for n in range(5) for some in itertools.combinations(amounts, n)}
        result = rng.randint(min(sums) - 1, max(sums) + 1)
        assert_all('holds' if result in sums else 'violated',
                   ''.join(f'add {each}; ' for each in amounts) + f'read {result}',
                   '-m', 'bounded-versions', '--versions', '99')


def fractions_in_counters_are_not_truncated():
    for operations in ('add 1; read 1.5', 'add 0.5; add 0.5; read 1', 'increment 1; read "1x"'):
        assert_all('undecided', operations)


def broken_queues_and_locks_never_pass():
    for broken in ('enqueue@q 1; dequeue@q 2', 'acquire@l nil; acquire@l nil'):
        assert_all('undecided', broken, *STALENESS)
        same(verdicts(check(history(broken + '; write 1; read 1'), *STALENESS)),
             {'bounded-staleness': 'violated', 'bounded-versions': 'undecided'})


def initial_value_applies_and_is_exported():
    for operations, wrong, *spellings in (
            ('read [7 8]', '[8 7]', '[7 8]', '[7.0, 8]', '7,8'),
            ('read #{8 7}', '#{7}', '#{7 8}', '{7, 8}', '[7 8]'),
            ('read [8 7]', '#{7}', '#{7 8}'),
            ('read :a', 'a;b', 'a', ':a', '"a"'),
            ('read 1', '"1"', '1', '1.0'),
            ('read "1"; write 1; read 1', '1', '"1"'),
            ('read [7 8]; write 1; read 1', '[7]', '[7 8]'),
            ('read {:a 1}', '{:a 2}', '{:a 1}', '{"a": 1}'),
            ('add 1; read 6', '4', '5', '5.0'),
            ('add :b; read #{:a :b}', '[]', '#{:a}', '["a", "a"]'),
            ('remove 1; read #{2}', '#{1}', '#{1 2}'),
            ('append 1; read [[7] "1" 1]', '[[7] 1]', '[[7] "1"]')):
        for initial in spellings:
            report = assert_all('holds', operations, '--initial', initial, '-o', 'out.jsonl')
            same(list(assumptions(report)), ['initial', 'workload'])
            same(verdicts(check('out.jsonl')), verdicts(report))
            assert_all('holds', operations, '--initial', initial, *STALENESS)
        assert_all('violated', operations, '--initial', wrong, '-mlinearizable', '-o', 'out.jsonl')
        check('out.jsonl', '-mlinearizable', status=3)


def unused_initial_value_is_reported():
    for operations, initial, kind in (('add 1; read 1', 'a', 'counter'),
                                      ('add 1; read #{1}', '5', 'set'),
                                      ('append 1; read [1]', '#{5}', 'list'),
                                      ('enqueue 1; dequeue 1', '[5]', 'queue')):
        said = assumptions(assert_all('holds', operations, '--initial', initial, '-mlinearizable'))
        contains(said['initial-unused'], initial, kind)
        contains(said['initial'], 'empty')


def strictest_bound_wins_in_any_order():
    stale = write_variant(
        'stale.json', 'bound.json', protocol='replicated-register', nodes=['A', 'B'],
        clients=[{'id': 'w', 'at': 'A'}, {'id': 'r', 'at': 'B'}],
        script=[{'at': '10ms', 'do': 'isolate', 'node': 'B'},
                *({'at': f'{n}00ms', 'do': 'write', 'client': 'w', 'key': 'x', 'value': n}
                  for n in (1, 2)),
                {'at': '900ms', 'do': 'read', 'client': 'r', 'key': 'x'}])
    for model, key, loose, strict, bound in (('bounded-staleness', 'within', '9s', '10ms', 10**7),
                                             ('bounded-versions', 'versions', 9, 1, 1)):
        for order in ((loose, strict), (strict, loose)):
            write_variant('two.json', stale,
                          expect=[{'model': model, key: each} for each in order])
            contains(cli('search', 'two.json', '--for', model, '--runs', '1', status=3).err,
                     f'Checked for: {model}, {key} {strict}',
                     f'this search: {model}, {key} {loose}')
            for file in ['two.json', *exports('two.json')]:
                report = check(file, '-m', model, status=3)
                same(report['models'][0]['bounds'], {key: bound})
                contains(str(assumptions(report)), f'declares for {model}: 9')
        same(assumptions(check('two.json', '-m', 'causal')), {})
        same(assumptions(check('two.json', '-m', model, f'--{key}={loose}', status=0)), {})
        write_variant('two.json', stale, expect=[
            {'model': model, key: strict, 'key': 'x'}, {'model': model, key: loose}])
        contains(cli('check', 'two.json', '-m', model).out, 'Other bounds')


def exports_of_an_incomplete_run_stay_incomplete():
    for limits, status in (({'events': 200}, 4), ({'time': '1s'}, 4), ({}, 0)):
        Path('cut.json').write_text(json.dumps({
            'quorate': 1, 'protocol': 'raft', 'until': '2s', 'nodes': 3, 'limits': limits,
            'clients': [{'id': 'c', 'workload': {'rate': '10/s', 'start': '400ms'}}],
        }), encoding='utf-8')
        files = exports('cut.json', status)
        cli('convert', 'out.otlp', '-f', 'shiviz', '-o', 'again.log', status=status)
        for file in ('cut.json', *files, 'again.log'):
            report = check(file, '-mlinearizable', status=status)
            same('cut-short' in assumptions(report), status == 4)


def incomplete_run_has_no_final_reads():
    words = ('-m', 'eventual', '--within', '100ms')
    # The partition never heals, and nobody reads the replica with the newer value.
    check('bound.json', *words, status=4)
    script = json.loads(Path('bound.json').read_text(encoding='utf-8'))['script']
    write_variant('whole.json', 'bound.json',
                  script=[action for action in script if action['do'] != 'partition'])
    check('whole.json', *words, status=0)
    write_variant('cut.json', 'whole.json', limits={'time': '1800ms'})
    for file in ('cut.json', *exports('cut.json', 4)):
        verdict = check(file, *words, status=4)['models'][0]
        same((verdict['verdict'], verdict['reason']), ('undecided', 'cut-short'))


def monotonic_reads_does_not_order_writes_of_different_clients():
    found = verdicts(check('primary-backup-fallback-goes-back'))
    same((found['monotonic-reads'], found['causal']), ('holds', 'violated'))


def a_transaction_may_be_as_long_as_the_manual_says():
    def scripted(n_parts):
        parts = ', '.join(f'write k{i} 1' for i in range(n_parts))
        return write_variant('long.json', DATA / 'help/examples/transactions.quorate.json', script=[
            {'at': '20ms', 'do': 'transaction', 'client': 'alice', 'key': 'pay', 'value': parts}])

    limits = (DATA / 'help/reference/limits.md').read_text(encoding='utf-8')
    limit = int(re.search(r'Operations in a scripted transaction \| (\d+)', limits)[1])
    cli('check', scripted(limit), '-m', 'snapshot-isolation', '-o', 'long.jsonl')
    contains(Path('long.jsonl').read_text(encoding='utf-8'), f'"k{limit - 1}"')
    contains(cli('check', scripted(limit + 1), status=1).err, f'up to {limit} reads and writes')


sys.exit(run_claims('/app/checking', [
    impossible_reads_violate_any_bound, repeated_appends_count_separately,
    fractions_in_counters_are_not_truncated,
    counter_reads_are_subset_sums, broken_queues_and_locks_never_pass,
    initial_value_applies_and_is_exported, unused_initial_value_is_reported,
    strictest_bound_wins_in_any_order, exports_of_an_incomplete_run_stay_incomplete,
    incomplete_run_has_no_final_reads, monotonic_reads_does_not_order_writes_of_different_clients,
    a_transaction_may_be_as_long_as_the_manual_says,
], sample_step=2))
