#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Small inputs whose correct result follows from reading them."""

import re
import sys
from pathlib import Path

from command import cli, contains, run_claims, verdicts
from tap import same


def check(file, model, *words, **options):
    return cli('check', file, '-m', model, '-fjson', *words, **options).json['models'][0]


def drawn(*words):
    return cli('export', *words, '--view', 'models', '-o-').out


def bounds_come_from_the_scenario():
    verdict = check('bound.json', 'bounded-staleness', status=3)
    same(verdict['bounds'], {'within': 100_000_000})
    same(verdict['coverage'], {'checked': 3, 'ignored': 0})
    for command in (['run', '--verbose'], ['check', '--verbose']):
        contains(cli(*command, 'bound.json', status=3).out, '3 operations checked; bound: 100 ms')
    check('replicated-click-counts-twice', 'eventual', status=3)


def options_override_the_bounds():
    same(check('bound.json', 'bounded-staleness', '--within', '2s')['bounds'], {'within': 2e9})
    same(check('bound.json', 'bounded-versions', '--versions', '0', status=3)['bounds'],
         {'versions': 0})
    cli('run', 'bound.json', '--within', '1200ms')
    contains(drawn('bound.json'), '(time): violated', '(versions): holds')
    contains(drawn('bound.json', '--within', '2s', '--versions', '0'),
             '(time): holds', '(versions): violated')


def initial_value_is_shared_and_exported():
    contains(cli('check', 'initial.edn', status=4).out, 'Assumptions:')
    cli('check', 'initial.edn', '--initial', '0', '-o', 'out.jsonl')
    contains([each['id'] for each in check('out.jsonl', 'linearizable')['assumptions']], 'initial')
    contains(drawn('initial.edn'), 'Linearizable: undecided')
    contains(drawn('initial.edn', '--initial', 'nil'), 'Linearizable: violated (thin-air read)')
    contains(drawn('initial.edn', '--initial', '0'), 'Linearizable: holds')


def initial_state_is_read(name):
    outcomes = cli('run', name + '.json', '-fjson').json['expectations']
    same([each['met'] for each in outcomes], [True, True])
    check(name + '.json', 'linearizable')
    check(name + '.json', 'linearizable', '--initial', '6', status=3)


def nothing_to_check_is_undecided():
    [outcome] = cli('run', 'misspelt-key.json', '-fjson', status=4).json['expectations']
    same((outcome['met'], outcome['verdict'], outcome['reason']),
         (False, 'undecided', 'unused-key'))
    for file in ('no-answers.json', 'bully-election'):
        same(check(file, 'linearizable', status=4)['reason'], 'no-operations')


def each_missed_fault_warns():
    warnings = cli('run', 'faults-that-miss.json', '-fjson').json['warnings']
    same(sorted((each['line'], each['pointer'].split('/')[2]) for each in warnings),
         [(7, '0'), (7, '1'), (7, '2')])


def loss_affects_only_its_nodes():
    def lost(words):
        return cli('run', 'loss-at-one-node.json', '--only', 'lost ' + words, '-fjson',
                   status=(0, 3)).json['events']

    assert lost('to:n1')
    same(lost('-to:n1 -from:n1'), [])


def memory_limit_cuts_the_run_short():
    result = cli('run', 'many-keys-causal.json', '--set', 'limits.memory=4MiB', status=4)
    contains(result.err, 'memory')


def events_grow_linearly_with_an_isolated_site():
    short, long = (sum(cli('run', 'one-site-away.json', '--set', 'until=' + until,
                           '-fjson').json['counts'].values()) for until in ('100s', '400s'))
    assert long < 5 * short, (short, long)


def scenario_is_accepted(name):
    cli('validate', name + '.json')
    contains(cli('run', '--verbose', name + '.json').out, '3 nodes')


def newer_format_is_named():
    error = cli('validate', 'newer-format.json', status=1).err
    assert re.search('newer Quorate|newer version', error) and 'weather' not in error, error


def value_that_looks_like_json_is_a_string():
    assert 'violated' not in verdicts(cli('check', 'json-value.json', '-fjson').json).values()


def history_is_detected_by_its_structure():
    text = Path('stale-read.edn').read_text()
    Path('utf16.edn').write_text(text, encoding='utf-16')
    for file in ('key-named-quorate.jsonl', 'utf16.edn', '/dev/stdin'):
        same(check(file, 'linearizable', input=text.encode(), status=3)['reason'], 'stale-read')


def piped_trace_is_complete():
    log = ''.join(f'a {{"a":{step}}}\nstep {step}\n' for step in range(1, 401)).encode()
    report = cli('run', '/dev/stdin', '--read-as', 'shiviz', '-fjson', input=log).json
    same(report['counts']['note'], 400)


sys.exit(run_claims('/app/results', [
    bounds_come_from_the_scenario, options_override_the_bounds,
    initial_value_is_shared_and_exported,
    *((initial_state_is_read, name) for name in ('initial-disk', 'initial-log', 'initial-row')),
    nothing_to_check_is_undecided, each_missed_fault_warns, loss_affects_only_its_nodes,
    memory_limit_cuts_the_run_short, events_grow_linearly_with_an_isolated_site,
    *((scenario_is_accepted, name) for name in ('schema-key', 'removed-name', 'comment-first')),
    newer_format_is_named, value_that_looks_like_json_is_a_string,
    history_is_detected_by_its_structure, piped_trace_is_complete,
], sample_step=2))
