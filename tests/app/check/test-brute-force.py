#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares "check" on random history files, in every format, with trying all orders."""

import itertools
import json
import os
import random
import sys
from dataclasses import dataclass
from pathlib import Path

from command import cli, run_claims

SEED = int(os.environ.get('QUORATE_SEED', '1'))
N_HISTORIES = int(os.environ.get('QUORATE_N_HISTORIES', '40'))
VALUES = [1, 2, '1', 'a - b', [1, 2, 3], [3, 2, 1], {'a': 1, 'b': [None]}]
KEYS = [[None], [0, 1], [['t', 1], ['t', 2]]]
EMPTY = {'register': None, 'set': [], 'list': [], 'queue': [], 'counter': 0, 'lock': False,
         'bank': [9, 9]}
VERBS = {'register': ['read', 'read', 'write', 'cas'], 'set': ['read', 'add'],
         'list': ['read', 'append'], 'queue': ['enqueue', 'dequeue'], 'counter': ['read', 'add'],
         'lock': ['acquire', 'release'], 'bank': ['read', 'transfer']}


@dataclass
class Operation:
    process: int
    f: str
    key: object
    argument: object
    result: object = None
    type: str = 'ok'
    has_error: bool = False
    call: int = 0
    end: int = 0


def apply(kind, state, f, argument):
    """Returns the next state and the result, or None if the operation cannot succeed."""
    if f in ('read', 'r'):
        return state, state
    if f in ('write', 'w'):
        return argument, None
    if f == 'cas':
        return (argument[1], None) if state == argument[0] else None
    if f in ('acquire', 'release'):
        return (not state, None) if state == (f == 'release') else None
    if f == 'dequeue':
        return state[1:], state[0] if state else None
    if f == 'transfer':
        amount = argument['amount'] * (1 if argument['to'] else -1)
        return [state[0] - amount, state[1] + amount], None
    if kind == 'counter':
        return state + argument, None
    return sorted(state + [argument], key=repr) if kind == 'set' else state + [argument], None


def execute(kind, store, op):
    """Returns the next store and the result, or None."""
    store = dict(store)
    results = []
    for f, key, argument in op.argument if op.f == 'txn' else [(op.f, op.key, op.argument)]:
        step = apply(kind, store.get(repr(key), EMPTY[kind]), f, argument)
        if step is None:
            return None
        store[repr(key)] = step[0]
        results.append(step[1])
    return store, results if op.f == 'txn' else results[0]


def invent(rand, kind, keys, process, unique):
    if kind.endswith('-txn'):
        verbs = ['r', 'w' if kind == 'register-txn' else 'append']
        return Operation(process, 'txn', None, [
            [f, rand.choice(keys) or 'x', None if f == 'r' else next(unique)]
            for f in rand.choices(verbs, k=rand.randint(1, 3))])
    f = rand.choice(VERBS[kind])
    to = rand.randrange(2)
    arguments = {'write': rand.choice(VALUES), 'cas': rand.choices(VALUES[:3], k=2),
                 'add': rand.randint(1, 3) if kind == 'counter' else next(unique),
                 'append': next(unique), 'enqueue': next(unique),
                 'transfer': {'from': 1 - to, 'to': to, 'amount': 1}}
    return Operation(process, f, rand.choice(keys), arguments.get(f))


def generate(rand, kind, keys):
    """Operations take effect as they complete, but some see an old state or do not count."""
    unique = (rand.choice([i, str(i), {'id': i}]) for i in itertools.count(1))
    stores, operations, pending, processes = [{}], [], {}, [0, 1, 2]
    for rank in itertools.count():
        if len(operations) == 6 and not pending:
            return operations
        slot = rand.randrange(3)
        if slot not in pending:
            if len(operations) < 6:
                pending[slot] = invent(rand, kind, keys, processes[slot], unique)
                pending[slot].call = rank
                operations.append(pending[slot])
            continue
        op = pending.pop(slot)
        step = execute(kind.split('-')[0], rand.choice([stores[-1]] * 4 + stores), op)
        op.end = rank
        op.type = rand.choice(['ok'] * 6 + ['fail', 'info']) if step else 'fail'
        op.has_error = op.type != 'ok' and (step is not None or rand.random() < 0.5)
        processes[slot] += 3 * (op.type == 'info')
        if step and (op.type == 'ok' or rand.random() < 0.4):
            stores.append(step[0])
            op.result = step[1]


def has_order(kind, operations, is_real_time, is_text, ignores_nil, store):
    """The definition: some order of the operations that took effect explains all results."""
    required = [op for op in operations if op.type == 'ok'
                or (is_text and op.f == 'cas' and op.type == 'fail' and not op.has_error)]
    if not required:
        return True
    for op in required + [op for op in operations if op.type == 'info']:
        if is_real_time and any(other.end < op.call for other in required):
            continue
        step = execute(kind, store, op)
        if op.type == 'fail':
            step = None if step else (store, None)
        elif step and op.type == 'ok' and step[1] != op.result \
                and not (op.f == 'read' and op.result is None and ignores_nil):
            continue
        if step and has_order(kind, [other for other in operations if other is not op],
                              is_real_time, is_text, ignores_nil, step[0]):
            return True
    return False


def judge(kind, operations, is_real_time, is_text):
    """Outside text logs, a read of nil may also mean that the result is unknown."""
    if has_order(kind, operations, is_real_time, is_text, False, {}):
        return 'holds'
    if not is_text and has_order(kind, operations, is_real_time, is_text, True, {}):
        return 'undecided'
    return 'violated'


def to_edn(value):
    if isinstance(value, list):
        return '[' + ' '.join(map(to_edn, value)) + ']'
    if isinstance(value, dict):
        return '{' + ', '.join(f':{key} {to_edn(item)}' for key, item in value.items()) + '}'
    return 'nil' if value is None else json.dumps(value)


def events_of(operations):
    events = {}
    for op in operations:
        result = op.argument
        if op.type == 'ok' and op.f == 'txn':
            result = [[f, key, read or None if f == 'r' else value]
                      for (f, key, value), read in zip(op.argument, op.result)]
        elif op.type == 'ok' and op.f in ('read', 'dequeue'):
            result = None if op.result == [] else op.result
        for rank, kind, value in ((op.call, 'invoke', op.argument), (op.end, op.type, result)):
            events[rank] = {'process': op.process, 'type': kind, 'f': op.f,
                            'value': value if op.key is None else [op.key, value]}
        if op.has_error:
            events[op.end]['error'] = 'n1 - no leader in [a, b)'
    return [events[rank] for rank in sorted(events)]


def to_line(event):
    return '\t'.join([str(event['process']), ':' + event['type'], ':' + event['f'],
                      to_edn(event['value']), *([event['error']] if 'error' in event else [])])


FORMATS = {
    'edn': lambda events: '\n'.join(map(to_edn, events)),
    'json': lambda events: json.dumps(events, indent=1),
    'jsonl': lambda events: '\n'.join(map(json.dumps, events)),
    'txt': lambda events: '\n'.join(map(to_line, events)),
    'log': lambda events: ''.join(
        f'2024-01-01 10:00:00,{i:03}{{GMT}}\tINFO\t[jepsen worker 0] jepsen.util: {to_line(event)}'
        '\n\tat a.stack(Trace.java)\n' for i, event in enumerate(events)),
    'completions.edn': lambda events: '\n'.join(to_edn(event) for event in events
                                                if event['type'] != 'invoke'),
}


def compare(kind, model):
    rand = random.Random(f'{SEED} {kind}')
    expected = {}
    for i in range(N_HISTORIES):
        operations = generate(rand, kind, KEYS[0] if kind == 'bank' else KEYS[i % len(KEYS)])
        if kind == 'bank':
            operations.insert(0, Operation(99, 'read', None, None, EMPTY[kind], call=-2, end=-1))
        reads = [op for op in operations if op.f == 'read' and op.type == 'ok']
        if not any(op.type == 'ok' and op not in reads for op in operations):
            continue
        for suffix, write in FORMATS.items():
            if suffix == 'completions.edn' and model != 'serializable':
                continue
            Path(f'{i}.{suffix}').write_text(write(events_of(operations)), encoding='utf-8')
            expected[f'{i}.{suffix}'] = judge(kind.split('-')[0], operations,
                                              model != 'serializable', suffix in ('txt', 'log'))

    reports = cli('check', *expected, '-m', model, '-fjson', status=(0, 3, 4)).json['files']
    assert len(reports) == len(expected) and set(expected.values()) >= {'holds', 'violated'}
    for report in reports:
        # A bank history that keeps its total is never refuted.
        allowed = [expected[report['path']]]
        if kind == 'bank' and allowed == ['violated']:
            allowed.append('undecided')
        assert report['models'][0]['verdict'] in allowed, \
            f'seed {SEED}, {kind}, {model}: {report}\n{Path(report["path"]).read_text()}'


def operations_are_linearizable_as_defined():
    for kind in VERBS:
        compare(kind, 'linearizable')


def transactions_are_serializable_as_defined():
    for kind in ('register-txn', 'list-txn'):
        compare(kind, 'serializable')
        compare(kind, 'strict-serializable')


if __name__ == '__main__':
    sys.exit(run_claims('brute-force', [
        operations_are_linearizable_as_defined,
        transactions_are_serializable_as_defined,
    ]))
