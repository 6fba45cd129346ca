#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Generates histories that are correct until their last operation. "late.py KIND N" prints one."""

import random
import sys
from collections.abc import Iterator
from typing import Any

from workloads import Registers, Transactions, describe, generate

Operation = dict[str, Any]


class PlainRegisters(Registers):
    """Registers with repeated values, and without compare-and-set."""

    def invoke(self, rand: random.Random, index: int) -> Operation:
        while (operation := super().invoke(rand, index))['f'] == ':cas':
            pass
        return operation


class Counter:
    def __init__(self) -> None:
        self.total = 0

    def invoke(self, rand: random.Random, _index: int) -> Operation:
        if rand.random() < 0.3:
            return {'f': ':read', 'key': 0, 'value': None}
        return {'f': ':add', 'key': 0, 'value': rand.randint(1, 5)}

    def apply(self, operation: Operation) -> bool:
        if operation['f'] == ':read':
            operation['value'] = self.total
        else:
            self.total += operation['value']
        return True


class Collection:
    """A set or list. It is read ten times, so the file grows in proportion to its operations."""

    def __init__(self, insert: str, n_operations: int) -> None:
        self.insert, self.period = insert, max(n_operations // 10, 2)
        self.elements: list[int] = []

    def invoke(self, _rand: random.Random, index: int) -> Operation:
        if index % self.period == 1:
            return {'f': ':read', 'key': 0, 'value': None}
        return {'f': self.insert, 'key': 0, 'value': index}

    def apply(self, operation: Operation) -> bool:
        if operation['f'] == ':read':
            operation['value'] = list(self.elements)
        else:
            self.elements.append(operation['value'])
        return True


STALE = [(':write', 1), (':write', 2), (':read', 1)]

# Kind: the store for n operations, and the last operations, given that store at the end.
KINDS: dict[str, Any] = {
    'stale': (lambda n: PlainRegisters(), lambda store: STALE),
    'unwritten': (lambda n: PlainRegisters(), lambda store: [(':read', 99)]),
    'unique': (lambda n: Registers(n_values=0),
               lambda store: [(':write', -1), (':write', -2), (':read', -1)]),
    'keys': (lambda n: Registers(n_keys=50), lambda store: STALE),
    'cas': (lambda n: Registers(), lambda store: [*STALE[:2], (':cas', [1, 3])]),
    'counter': (lambda n: Counter(), lambda store: [(':add', 7), (':read', store.total)]),
    'excess': (lambda n: Counter(), lambda store: [(':read', store.total + 7)]),
    'set': (lambda n: Collection(':add', n),
            lambda store: [(':add', -1), (':read', store.elements)]),
    'invented': (lambda n: Collection(':add', n), lambda store: [(':read', [*store.elements, -1])]),
    'vanished': (lambda n: Collection(':add', n),
                 lambda store: [(':read', store.elements[1:])]),
    'swapped': (lambda n: Collection(':append', n),
                lambda store: [(':append', -1), (':append', -2),
                               (':read', [*store.elements, -2, -1])]),
    'list': (lambda n: Collection(':append', n),
             lambda store: [(':append', -1), (':read', store.elements)]),
    'txn': (lambda n: Transactions(':append', True),
            lambda store: [(':txn', [[':append', -1, 1]]), (':txn', [[':r', -1, []]])]),
    'garbage': (lambda n: Transactions(':w', True), lambda store: [(':txn', [[':r', 0, -1]])]),
}


def model(kind: str) -> str:
    """Returns the strongest model, which the last operation violates."""
    is_transactional = isinstance(KINDS[kind][0](0), Transactions)
    return 'strict-serializable' if is_transactional else 'linearizable'


def history(kind: str, n_operations: int) -> Iterator[str]:
    make_store, make_ending = KINDS[kind]
    store = make_store(n_operations)
    yield from generate(store, n_operations, 5)
    ending = make_ending(store)
    for nth, (f, value) in enumerate(ending, start=1):
        operation = {'f': f, 'value': value} | ({} if f == ':txn' else {'key': 0})
        call = operation | ({'value': None} if f == ':read' else {})
        for event, fields in ('invoke', call), ('ok', operation):
            yield f'{{:process {int(nth == len(ending))}, :type :{event}, {describe(fields)}}}\n'


if __name__ == '__main__':
    if len(sys.argv) != 3 or sys.argv[1] not in KINDS or not sys.argv[2].isdigit():
        sys.exit(f'usage: late.py {"|".join(KINDS)} N')
    sys.stdout.writelines(history(sys.argv[1], int(sys.argv[2])))
