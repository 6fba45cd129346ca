#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks the verdicts and reasons for generated exercises against the definitions of the models.

Everything here is brute force, and knows nothing of how Quorate derives an arrow.
"""

import random
import re
import sys
from collections import Counter, namedtuple
from functools import cache
from itertools import permutations, product
from pathlib import Path

import generator
import tap
from command import cli, contains, run_claims, verdicts

Operation = namedtuple('Operation', 'process letter key value start end')
MODELS = 'linearizable', 'sequential', 'causal-memory', 'pram'
INITIAL = None


def generate(chance):
    """Returns operations in the order of their starts. Every variable starts at 0."""
    keys, repeats = chance.choice(['x', 'xy', 'xy', 'xyz']), chance.random() < 0.3
    shapes = []
    for process in range(chance.randint(2, 4)):
        column = 0
        for _ in range(chance.randint(1, 3)):
            start = column + chance.randint(1, 14)
            column = start + chance.randint(8, 20)
            shapes.append((start, process, column, chance.choice('WR'), chance.choice(keys)))
    shapes.sort()
    values = {i: chance.randint(0, 2) if repeats else i + 1
              for i, shape in enumerate(shapes) if shape[3] == 'W'}
    history = []
    for i, (start, process, end, letter, key) in enumerate(shapes):
        written = [value for k, value in values.items() if shapes[k][4] == key]
        value = values[i] if letter == 'W' else chance.choice([0, *written, *written])
        history.append(Operation(f'P{process + 1}', letter, key, value, start, end))
    return history


def type_in(history, is_timed):
    lines = {each.process: '' for each in sorted(history)}
    for each in history:
        text = f'{each.letter}({each.key}){each.value}'
        if is_timed:
            text = ('|' + text.center(each.end - each.start - 1, '-') + '|').rjust(
                each.end + 1 - len(lines[each.process]))
        lines[each.process] += text if is_timed else f' {text}'
    return ''.join(f'{name}:{line}\n' for name, line in lines.items())


def sources(history, read):
    return [each for each in history if each.letter == 'W' and each[2:4] == read[2:4]] + (
        [INITIAL] if read.value == 0 else [])


def latest_write(order, read):
    earlier = [each for each in order[:order.index(read)]
               if each.letter == 'W' and each.key == read.key]
    return earlier[-1] if earlier else INITIAL


def program_order(history):
    return {(a, b) for a in history for b in history
            if a.process == b.process and a.start < b.start}


def real_time(history):
    return {(a, b) for a in history for b in history if a.end < b.start}


def closure(pairs):
    while True:
        more = {(a, d) for a, b in pairs for c, d in pairs if b == c} - pairs
        if not more:
            return pairs
        pairs = pairs | more


def has_order(operations, pairs, is_legal):
    """Tries every order of the operations that respects the pairs."""
    @cache
    def can_finish(left, latest):
        store = {write.key: write for write in latest}
        return not left or any(
            can_finish(left - {each}, frozenset({**store, each.key: each}.values())
                       if each.letter == 'W' else latest)
            for each in left if not any((other, each) in pairs for other in left)
            and (each.letter == 'W' or is_legal(store.get(each.key, INITIAL), each)))

    return can_finish(frozenset(operations), frozenset())


def view(history, process):
    return {each for each in history if each.letter == 'W' or each.process == process}


def holds(history, model):
    def has_value(write, read):
        return write in sources(history, read)

    processes, order = {each.process for each in history}, program_order(history)
    if model in ('linearizable', 'sequential'):
        return has_order(set(history), real_time(history) if model == 'linearizable' else order,
                         has_value)
    if model == 'pram':
        return all(has_order(view(history, each), order, has_value) for each in processes)
    reads = [each for each in history if each.letter == 'R']
    for choice in product(*(sources(history, read) for read in reads)):
        returned = set(zip(choice, reads))
        causal = closure(order | {pair for pair in returned if pair[0] is not INITIAL})
        if all(a != b for a, b in causal) and all(
                has_order(view(history, each), causal, lambda *pair: pair in returned)
                for each in processes):
            return True
    return False


def number_operations(history, name):
    """Returns the operations in the order of Quorate's numbers, which its export gives."""
    cli('check', name, '-mpram', '-o', 'out.jsonl', status=(0, 3, 4))
    left, numbered = list(history), []
    for process in re.findall(r'"process": ?"(\w+)", ?"type": ?"invoke"',
                              Path('out.jsonl').read_text(encoding='utf-8')):
        numbered.append(next(each for each in left if each.process == process))
        left.remove(numbered[-1])
    assert not left
    return numbered


def check_cases_are_exhaustive(history, cases):
    """However the writes are ordered and whichever they are read from, some case applies."""
    questions = {frozenset([(a, b), (b, a)] if b.letter == 'W' else
                           [(write, b) for write in sources(history, b)])
                 for conditions in cases for a, b in conditions}
    for answers in product(*questions):
        assert any(set(conditions) <= set(answers) for conditions in cases), answers


class Argument:
    """One case of a refutation."""

    def __init__(self, history, numbered, model, is_timed, observer, case):
        self.history, self.model, self.is_timed, self.observer = history, model, is_timed, observer
        self.numbered, self.arrows = numbered, case['arrows']
        self.conditions = [(numbered[each['from']] if 'from' in each else INITIAL,
                            numbered[each['to']]) for each in case['conditions']]
        cycle = self.arrows[:case['cycle-length']]
        assert len(cycle) > 1
        for arrow, following in zip(cycle, cycle[1:] + cycle):
            assert arrow['to'] == following['from'] and arrow['sentence'].endswith('.')
            self.check_is_forced(arrow, ())

    def ends(self, arrow):
        return self.numbered[arrow['from']], self.numbered[arrow['to']]

    def check_is_forced(self, arrow, users):
        assert not any(arrow is each for each in users), 'the argument is circular'
        pair = self.ends(arrow)
        if arrow['kind'] == 'session':
            assert pair in program_order(self.history)
        elif arrow['kind'] == 'real-time':
            assert self.model == 'linearizable' and self.is_timed
            assert pair in real_time(self.history)
        elif arrow['kind'] == 'condition':
            assert pair in self.conditions
        else:
            self.check_follows_from_read(arrow, users)

    def check_follows_from_read(self, arrow, users):
        """In every order in which the premise holds and the read is legal, so does the arrow."""
        first, second = self.ends(arrow)
        read = self.numbered[arrow['read']]
        premise = [self.arrows[i] for i in arrow['premise']]
        possible = ([write for write, reader in self.conditions if reader == read]
                    or sources(self.history, read))
        is_causality = arrow['kind'] == 'wr' and self.model != 'pram'
        assert read.letter == 'R' and (arrow['kind'] == 'wr' or 'sentence' in arrow)
        assert is_causality or self.observer in (None, read.process)
        for step, following in zip(premise, premise[1:]):
            assert step['to'] == following['from']
        for step in premise:
            self.check_is_forced(step, (*users, arrow))
        given = [(self.ends(premise[0])[0], self.ends(premise[-1])[1])] if premise else []
        involved = {first, second, read, *possible, *sum(given, ())} - {INITIAL}
        orders = [order for order in permutations(involved)
                  if latest_write(order, read) in possible
                  and all(order.index(a) < order.index(b) for a, b in given)]
        assert orders and all(order.index(first) < order.index(second) for order in orders)


def check_refutation(history, numbered, is_timed, found):
    """Returns the kind of reason."""
    refutation, model = found['refutation'], found['model']
    observer = refutation.get('observer')
    if refutation['kind'] == 'search':
        contains(refutation['conclusion'], 'Only a search')
        return 'search'
    tap.same(refutation['kind'], 'cycles')
    assert (observer is None) == (model in ('linearizable', 'sequential'))
    cases = [Argument(history, numbered, model, is_timed, observer, each).conditions
             for each in refutation['cases']]
    assert 1 <= len(cases) <= 3
    check_cases_are_exhaustive(history, cases)
    return f'{len(cases)} cases'


def check_process_orders(history, name, model):
    """Returns how many orders the report gives. Each is legal, and respects what the model says."""
    printed = ' '.join(cli('check', name, '-m', model, status=(0, 4)).out.split())
    orders = re.findall(r'(\w+) sees ((?:[WR]\(\w\)\d+(?: → )?)+)', printed)
    required = program_order(history)
    if model == 'causal-memory':
        required = closure(required | {(write, read) for read in history if read.letter == 'R'
                                       and read.value != 0 for write in sources(history, read)})
    for process, text in orders:
        left, order = sorted(view(history, process), key=lambda each: each.start), []
        for letter, key, value in re.findall(r'([WR])\((\w)\)(\d+)', text):
            order.append(next(each for each in left if each[1:4] == (letter, key, int(value))))
            left.remove(order[-1])
        assert not left
        assert all((b, a) not in required for i, a in enumerate(order) for b in order[i:])
        assert all(latest_write(order, each) in sources(history, each)
                   for each in order if each.letter == 'R')
    return len(orders)


def check_exercise(history, is_timed, tally):
    Path('exercise.txt').write_text(type_in(history, is_timed), encoding='utf-8')
    report = cli('check', 'exercise.txt', '--explain', '-fjson', status=(0, 3, 4)).json
    numbered = number_operations(history, 'exercise.txt')
    # The orders name a write by its value.
    has_repeats = any(count > 1 for count in
                      Counter(each[2:4] for each in history if each.letter == 'W').values())
    for found in report['models']:
        model = found['model']
        if model not in MODELS:
            continue
        expected = holds(history, model if is_timed or model != 'linearizable' else 'sequential')
        if found['verdict'] == 'undecided':
            assert model == 'linearizable' and expected and not is_timed
            tally[f'{model} undecided'] += 1
            continue
        tap.same((model, found['verdict']), (model, 'holds' if expected else 'violated'))
        if not expected:
            tally[check_refutation(history, numbered, is_timed, found)] += 1
        elif model in ('causal-memory', 'pram') and not has_repeats:
            tap.same(check_process_orders(history, 'exercise.txt', model),
                     len({each.process for each in history if each.letter == 'R'}))
        tally['holds'] += expected


def every_verdict_and_arrow_follows_from_the_definitions() -> None:
    tally = Counter()
    for chance in map(random.Random, generator.seeds(40, 1000)):
        history, is_timed = generate(chance), chance.random() < 0.3
        try:
            check_exercise(history, is_timed, tally)
        except AssertionError as error:
            raise AssertionError(f'{type_in(history, is_timed)}{error}') from error
    print(f'# verdicts and reasons: {dict(sorted(tally.items()))}')
    assert tally['holds'] > 0 and tally['1 cases'] > 0


def parse(text):
    return [Operation(name, letter, key, int(value), 100 * row + column, 0)
            for row, line in enumerate(text.split('; ')) for name in [line.split(':')[0]]
            for column, (letter, key, value) in enumerate(re.findall(r'([WR])(\w)(\d)', line))]


def the_report_leads_with_the_models_of_a_course() -> None:
    text = b'A: W(k)1\nB: W(k)2\nC: R(k)1 R(k)2 R(k)1'
    out = cli('check', '-', input=text, status=3).out
    tap.same(re.findall(r'^[✓✗?] (\w+)', out, re.M),
             ['Linearizability', 'Sequential', 'Causal', 'FIFO'])
    contains(out, '✗ Causal consistency (causal memory) is violated', '“--model causal”')
    for unasked in 'staleness', 'eventual', 'convergence', 'monotonic-reads':
        assert unasked not in out
        contains(cli('check', '-', '--verbose', input=text, status=3).out, unasked)
        contains(cli('check', '-', '-fjson', input=text, status=3).out, unasked)
    tap.same(verdicts(cli('check', '-', '-mfifo', '-fjson', input=text, status=3).json),
             {'pram': 'violated'})


def a_hard_exercise_gets_cases_or_a_search() -> None:
    for text, kind in (
            ('A: Rx2 Rx0 Wx2; B: Wx2', '2 cases'),
            ('A: Rx1 Wx1; B: Rx1 Wx1 Rx1; C: Wx2', '3 cases'),
            ('A: Wx1 Wa1 Rb1 Ry1; B: Wx2 Wb1 Ra1 Ry2; C: Wy1 Wc1 Rd1 Rx1; D: Wy2 Wd1 Rc1 Rx2',
             '2 cases'),
            ('A: Rx2 Rx0 Wx2; B: Wx2 Wx2 Wx2', 'search')):
        history, tally = parse(text), Counter()
        check_exercise(history, False, tally)
        assert tally[kind] > 0, (text, tally)


def an_order_for_causal_memory_respects_causality() -> None:
    # Only B's read puts W(x)1 before W(y)2 in the order of C.
    check_exercise(parse('A: Wx1; B: Rx1 Wy2; C: Ry2'), False, Counter())


def repeated_values_leave_no_model_undecided() -> None:
    for text in ('A: Wx1 Ry0 Wy0; B: Wy1 Rx0 Wx0', 'A: Wx1; B: Wx1 Rx2 Rx1; C: Wx2 Rx1 Rx2',
                 'A: Wx1 Wx1 Wy1; B: Ry1 Wz1; C: Rz1 Rx0', 'A: Rx1 Wy1; B: Ry1 Wx1 Wx1'):
        check_exercise(parse(text), False, Counter())
    # A choice of sources has to be taken back.
    text = 'A: Wx1 Rx1; B: Wx0 Ry0 Ry0; C: Ry0 Rx0 Ry0 Wx1 Rx1 Wx2 Rx1'
    assert holds(parse(text), 'causal-memory')
    cli('check', '-', '-mcausal-memory', input=text.encode())


def every_arrow_has_a_sentence() -> None:
    for text, *parts in (
            ('A: W(k)7\nB: R(k)7 W(k)8\nC: R(k)8 R(k)7', 'Cycle: W(k)7 → R(k)7 [B] → W(k)8 → W(k)7',
             'B read the value 7 that A wrote', 'B issued R(k)7 before W(k)8',
             'C read 8 before 7, so W(k)8 comes first', 'in the order that C sees'),
            ('A: W(k)1 R(m)0\nB: W(m)1 R(k)0', 'Cycle: W(k)1 → R(m)0 → W(m)1 → R(k)0 → W(k)1',
             'A read the initial value 0, so its read comes before W(m)1'),
            ('A: W(k)1 W(k)2 W(m)3\nB: R(m)3 R(k)1',
             'B read 1 after W(k)2 (W(k)2 → W(m)3 → R(m)3 → R(k)1), so W(k)2 comes first'),
            ('A: |-Wk1-|\nB:         |-Wk2-|\nC:                 |-Rk1-|',
             'W(k)1 ended before W(k)2 began', 'C read 1 after W(k)2 had ended'),
            ('A: |-Wk1-| |------Wk2------|\nB:          |-Rk2-|\nC:                  |-Rk1-|',
             'R(k)2 ended before R(k)1 began'),
            ('A: W(k)1\nB: R(k)5', 'B read 5 from k, but no process writes that value')):
        contains(' '.join(cli('check', '-', input=text.encode(), status=3).out.split()), *parts)


sys.exit(run_claims('/app/reasons', [
    every_verdict_and_arrow_follows_from_the_definitions, a_hard_exercise_gets_cases_or_a_search,
    every_arrow_has_a_sentence, the_report_leads_with_the_models_of_a_course,
    an_order_for_causal_memory_respects_causality, repeated_values_leave_no_model_undecided,
]))
