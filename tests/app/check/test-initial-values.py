#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Exercises that state no initial values, or only some."""

import random
import sys
from pathlib import Path
from xml.etree import ElementTree

import generator
import tap
from command import cli, contains, run_claims, verdicts

LOCK = 'P1: R(lock)0 W(lock)1 W(lock)0\nP2: R(lock)1\n'
COURSE = 'sequential', 'causal-memory', 'pram'


def write(text: str) -> str:
    Path('exercise.txt').write_text(text, encoding='utf-8')
    return 'exercise.txt'


def report(name: str, *options: str) -> dict:
    return cli('check', name, '-fjson', *options, status=(0, 3, 4)).json


def said(text: str, *options: str) -> str:
    return ' '.join(cli('check', write(text), *options, status=(0, 3, 4)).out.split())


def models_with(found: dict, assumption: str) -> set[str]:
    return {each['model'] for each in found['models']
            if any(other['id'] == assumption for other in each['assumptions'])}


def execute(chance: random.Random, initial: str) -> str:
    """Returns what processes did with two flags in one shared memory."""
    store = dict.fromkeys('xy', initial)
    programs: list[list[str]] = [[] for _ in range(chance.randint(2, 3))]
    for _ in range(chance.randint(4, 10)):
        key, letter = chance.choice('xy'), chance.choice('WR')
        store[key] = chance.choice('01') if letter == 'W' else store[key]
        chance.choice(programs).append(f'{letter}({key}){store[key]}')
    return ''.join(f'P{i}: {" ".join(each)}\n' for i, each in enumerate(programs) if each)


def no_real_execution_is_a_violation() -> None:
    n_needing_zero = 0
    for seed in generator.seeds(20, 200):
        for initial in '0', 'NIL':
            text = execute(random.Random(seed), initial)
            found = report(write(text), '-o', 'out.jsonl')
            kinds = verdicts(found)
            assert 'violated' not in kinds.values(), text
            assert all(kinds[model] == 'holds' for model in COURSE), text
            if_empty = verdicts(report('exercise.txt', '--initial=nil'))
            needing = {model for model, kind in kinds.items()
                       if (kind, if_empty[model]) == ('holds', 'violated')}
            tap.same((text, models_with(found, 'initial-zero')), (text, needing))
            tap.same(report('out.jsonl')['models'], found['models'])
            n_needing_zero += bool(needing)
    assert n_needing_zero > 0


def each_model_takes_the_start_that_it_needs() -> None:
    # The expected verdicts are those of COURSE, with “0” for one that holds only from 0.
    for text, expected in (
            (LOCK, '000'),
            ('P1: W(k)0\nP2: R(k)0', '✓✓✓'),
            ('P1: W(k)1 R(m)0 W(m)0\nP2: W(m)1 R(k)0 W(k)0', '✗00'),
            ('P1: W(k)1 R(k)0 W(k)0', '✗✗✗'),
            ('P1: R(k)NIL W(k)NIL W(k)0 R(k)0', '✓✓✓'),
            ('P1: R(k)NIL W(k)0 R(k)0', '✓✓✓'),
            ('P1: R(k)NIL R(k)0 W(k)0', '000'),
            ('P1: R(k)NIL W(k)NIL R(k)0 W(k)0', '✗✗✗'),
            ('P1: W(k)0 R(k)NIL', '✗✗✗'),
            ('P1: R(m)0 R(k)NIL W(k)NIL W(k)0 R(k)0', '000'),
            ('Initially m = 5\nP1: R(m)5 R(k)0 W(k)0', '000'),
            ('Initially k = 5\nP1: R(k)0 W(k)0', '✗✗✗'),
            ('Initially k = NIL\nP1: R(k)0', '✗✗✗'),
            ('Initially all are NIL\nP1: R(k)0 W(k)0', '✗✗✗'),
            ('Initially k = 0\nP1: R(k)0 W(k)0', '✓✓✓')):
        for name, *options in (write(text), '-o', 'out.jsonl'), ('out.jsonl',):
            found = report(name, *options)
            signs = ''.join('0' if model in models_with(found, 'initial-zero') else
                            {'holds': '✓', 'violated': '✗'}[verdicts(found)[model]]
                            for model in COURSE)
            tap.same((text, name, signs), (text, name, expected))


def false_is_a_start_like_0() -> None:
    def signs(text: str) -> tuple[dict, set[str]]:
        found = report(write(text), '-o', 'out.jsonl')
        tap.same(report('out.jsonl')['models'], found['models'])
        return verdicts(found), models_with(found, 'initial-zero')

    for text in (LOCK, 'A: R(k)0 W(k)1 W(k)0\nB: R(k)0 W(k)1 W(k)0', 'A: R(k)NIL R(k)0 W(k)0',
                 'A: W(k)1 R(k)0 W(k)0', 'A: W(k)0\nB: R(k)0'):
        for word in 'false', 'False':
            tap.same((text, signs(text.replace(')0', f'){word}'))), (text, signs(text)))
    contains(said('A: R(k)false R(m)0 W(k)false W(m)0'), 'k = false, m = 0',
             'assumed to be 0 or false')


def real_time_and_transactions_may_start_at_zero() -> None:
    for text, model in (('A: |-Rk0-|\nB:         |-Wk0-|', 'linearizable'),
                        ('T1: R(k)0 W(k)1\nT2: R(k)1 W(k)0', 'serializable')):
        found = report(write(text), '-m', model)
        tap.same((verdicts(found), models_with(found, 'initial-zero')), ({model: 'holds'}, {model}))
        if_empty = report('exercise.txt', '-m', model, '--initial=nil')
        tap.same(verdicts(if_empty), {model: 'violated'})


def a_written_zero_does_not_make_a_long_history_hard() -> None:
    chance, store = random.Random(1), dict.fromkeys('xyz', 0)
    programs: list[list[str]] = [[] for _ in range(10)]
    for nth in range(2000):
        key, letter = ('xyz'[nth], 'W') if nth < 3 else (chance.choice('xyz'), chance.choice('WR'))
        store[key] = (0 if nth < 3 else nth) if letter == 'W' else store[key]
        chance.choice(programs).append(f'{letter}({key}){store[key]}')
    programs[0].insert(0, 'W(u)0 R(u)0')
    text = ''.join(f'P{i}: {" ".join(each)}\n' for i, each in enumerate(programs))
    tap.same(verdicts(report(write(text), '-msequential')), {'sequential': 'holds'})


def the_result_says_what_was_assumed() -> None:
    contains(said(LOCK), 'Initial values: lock = 0', 'assumed to be 0',
             'start empty, “sequential”, “causal-memory”, “pram” are violated.')
    contains(said('P1: R(k)NIL R(k)0 W(k)0'), 'Initial values: k = 0')
    contains(said(LOCK, '-mpram'), 'start empty, “pram” is violated.', 'P2 sees')
    cli('export', write(LOCK), '-o', 'figure.svg')
    contains(' '.join(' '.join(ElementTree.parse('figure.svg').getroot().itertext()).split()),
             'lock = 0', 'start empty, “sequential” is violated.')
    assert 'start empty' not in said(LOCK, '--initial=0')


def an_option_overrides_the_start_of_an_export() -> None:
    report(write(LOCK), '-o', 'out.jsonl')
    tap.same(verdicts(report('out.jsonl', '--initial=nil'))['sequential'], 'violated')


def other_formats_start_empty() -> None:
    Path('events.edn').write_text('{:process 0, :type :ok, :f :read, :value 0}\n'
                                  '{:process 0, :type :ok, :f :write, :value 0}\n')
    tap.same(verdicts(report('events.edn'))['sequential'], 'violated')


def zero_means_0() -> None:
    for line in ('Assume that all variables are initialized to zero.', 'Initially k = m = Zero',
                 'k and m start at zero'):
        found = report(write(f'{line}\nP1: W(k)1 R(m)0\nP2: R(k)0 R(k)1'))
        tap.same((verdicts(found)['sequential'], models_with(found, 'initial-zero')),
                 ('holds', set()))
    tap.same(verdicts(report(write('k = zero\nP1: R(k)zero R(k)0')))['sequential'], 'holds')


def an_unread_initial_value_gets_a_warning() -> None:
    for text, warning in (('k = 4, m = 5\nP1: R(k)4 W(m)5', 'the initial value m = 5.'),
                          ('k = m = 4\nP1: R(k)1', 'the initial values k = 4, m = 4.'),
                          ('all are 4, k = 4\nP1: R(k)4 R(m)0', 'the initial value 4.'),
                          ('a = b = c = d = e = 4\nP1: W(k)1', 'the initial values a = 4, b = 4, '
                           'c = 4, d = 4, ….')):
        contains(said(text), 'Warning: No read returns ' + warning)
    for text, *options in (('k = 4\nP1: R(k)NIL',), ('all are 4\nP1: R(k)4 W(m)1',),
                           ('k = 4\nP1: W(k)5', '--initial=5')):
        assert 'Warning' not in said(text, *options), text


sys.exit(run_claims('/app/initial-values', [
    no_real_execution_is_a_violation, each_model_takes_the_start_that_it_needs,
    real_time_and_transactions_may_start_at_zero, the_result_says_what_was_assumed,
    false_is_a_start_like_0,
    an_option_overrides_the_start_of_an_export, other_formats_start_empty, zero_means_0,
    an_unread_initial_value_gets_a_warning, a_written_zero_does_not_make_a_long_history_hard,
]))
