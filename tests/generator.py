#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Generates scenarios as users write them: one valid scenario for each seed.

Consecutive seeds go through every built-in protocol. A test states a property like this:

    def runs_twice_alike():
        def holds(case):    # case.seed, case.path and case.scenario, a dict
            ...
        generator.check(holds)

With is_edited, a scenario also has an author's captions, hidden steps and touch-ups, and
export_options chooses how its slides are exported.

QUORATE_SEEDS=FIRST..LAST replaces the seeds of every property. As a program, this file writes
SEED.quorate.json for each seed. It learns the protocols from the quorate-cli in QUORATE_CLI.
"""

import argparse
import functools
import json
import os
import random
import re
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

import tap

MAX_ATTEMPTS = 200
REGRESSIONS = Path(__file__).resolve().with_name('regressions')

# Of every SHAPES seeds, one has a fault that lasts minutes, and one ends during a retry.
SHAPES, LONG_FAULT, OPEN_RETRY = 20, 14, 17
# An edited scenario of this shape has workloads that last minutes.
LONG_LOAD = 9

NODE_NAMES = [
    list('ABCDEFGHI'),
    [f'n{i}' for i in range(1, 10)],
    [f'replica-{i}' for i in range(1, 10)],
    [f'payments-db-eu-west-1{zone}-{i}' for i in (1, 2, 3) for zone in 'abc'],
    [f'etcd-{site}-{i}' for i in (0, 1, 2) for site in ('us-east', 'eu-west', 'ap-south')],
    ['Frankfurt', 'Virginia', 'São Paulo', 'Singapore', 'Zürich', 'Oregon', 'Mumbai', 'Cape Town',
     'Sydney'],
    ['orders', 'inventory-service', 'payment-gateway-adapter', 'shipping', 'db', 'search_index',
     'WAREHOUSE-MANAGEMENT', 'ledger', 'notifications'],
    [f'узел{i}' for i in range(1, 10)],
]
CLIENT_NAMES = [
    ['alice', 'bob', 'carol', 'dan'],
    ['web', 'mobile-app', 'nightly-reconciliation-1', 'checkout-service'],
    ['Zoë', 'Maximilian', 'support agent', 'Li'],
]
KEYS = [
    ['x', 'y', 'z'],
    ['balance', 'cart', 'shipping-address'],
    ['user:1042:profile:avatar', 'user:1042:profile:email', 'config/feature-flags'],
]
VALUES = [
    [1, 2, 3, 4, 5, 6],
    [100, 250, 40, 1999, 75, 1000000],
    ['draft', 'paid', 'shipped', 'cancelled', 'refunded', 'on hold'],
    ['221B Baker Street London', 'alice@example.org', 'Tom & Jerry <3', 'crème brûlée',
     'awaiting-manual-review-1', 'awaiting-manual-review-2'],
]
MODELS = ['linearizable', 'linearizable', 'sequential', 'causal', 'eventual', 'serializable']
NETWORK = {
    'loss': [.05, .05, .3, 1], 'duplicate': [.1], 'reorder': [True],
    'client-latency': ['0ms', '2ms', '30ms'],
}
LATENCIES = ['0ms', '1ms', '10ms', '10ms', '40ms', '300ms', {'uniform': ['5ms', '20ms']},
             {'uniform': ['1ms', '80ms']}, {'normal': {'mean': '20ms', 'deviation': '5ms'}}]
SLIDE_VIEWS = ['figure'] * 4 + ['sequence', 'space-time', 'history', 'monitor', 'network', 'states']
SLIDE_OPTIONS = {
    '--hide': ['narration', 'verdict', 'title', 'vectors'], '--text-size': ['12', '18', '30'],
    '--size': ['800x600', '1920x1080', 'a4'], '--theme': ['dark'],
}


class Case(NamedTuple):
    seed: int
    path: str
    scenario: dict


def milliseconds(text):
    return int(text.removesuffix('ms'))


def list_members(names):
    return ' '.join(f'"{name}"' if ' ' in name else name for name in names)


def ask(*words):
    done = subprocess.run([os.environ['QUORATE_CLI'], *words, '-f', 'json'], capture_output=True,
                          check=False)
    assert done.stdout, f'{words}: exit status {done.returncode}: {done.stderr.decode()}'
    return json.loads(done.stdout)


@functools.cache
def protocol_ids():
    return [each['id'] for each in ask('describe')['protocols'] if each['id'] != 'program']


@functools.cache
def describe(protocol):
    return ask('describe', protocol)


class Draft:
    """One attempt at a scenario, which the protocol may refuse."""

    def __init__(self, protocol, seed, attempt, node_names=None):
        self.random = random.Random(f'{seed}/{attempt}')
        self.pick = pick = self.random.choice
        self.protocol, self.seed = describe(protocol), seed
        names = pick([node_names] if node_names else NODE_NAMES)
        self.nodes = names[:pick([1, 2, 2, 3, 3, 3, 3, 3, 4, 4, 5, 5, 6, 7, 8, 9])]
        self.clients = pick(CLIENT_NAMES)[:pick([0, 1, 1, 2, 2, 2, 2, 3, 3, 4])]
        if not self.protocol['operations']:
            self.clients = []
        self.keys, self.values = pick(KEYS)[:pick([1, 2, 3])], pick(VALUES)
        self.end = pick([100, 1000, 1000, 2000, 2000, 3000, 3000, 5000])
        # Few kinds, so that a data type that refuses some still gets a long script.
        others = [kind for kind in self.protocol['operations'] if kind != 'read']
        if 'add' in others:
            others.append('increment')
        self.updates = self.random.choices(others + ['write'] * 2, k=2) if others else ['read']

    def chance(self, share):
        return self.random.random() < share

    def one_of(self, table):
        return self.pick(self.protocol[table])['id']

    def instant(self):
        """Mostly round times, so that some actions and ends of faults coincide."""
        if self.chance(.7):
            return f'{self.random.randrange(18) * self.end // 20}ms'
        return f'{self.random.randint(0, self.end)}ms'

    def duration(self):
        return f'{self.pick([1, 2, 4, 6, 10, 14, 30]) * self.end // 20}ms'

    def target(self):
        if self.chance(.85):
            return self.pick(self.nodes)
        roles = [self.one_of('roles')] if self.protocol['roles'] else []
        return '@' + self.pick(['all', 'random', *roles])

    def options(self):
        chosen = {}
        for option in self.protocol['options']:
            values = {'boolean': [True, False], 'enum': option.get('values'), 'node': self.nodes,
                      'integer': [1, 2, 3], 'duration': ['20ms', '100ms', '1s']}.get(option['type'])
            if values and self.chance(.35 if option['type'] == 'enum' else .08):
                chosen[option['id']] = self.pick(values)
        return chosen

    def network(self):
        chosen = {key: self.pick(values) for key, values in NETWORK.items() if self.chance(.12)}
        return {'latency': self.pick(LATENCIES), **chosen} if self.chance(.7) else chosen

    def client(self, name, has_workload):
        client = {'id': name, 'at': self.pick(self.nodes)}
        if has_workload:
            client['workload'] = {'rate': self.pick(['2/s', '8/s']), 'keys': self.pick([1, 3])}
        return client

    def operation(self):
        pick = self.pick
        kind = 'read' if self.chance(.4) else pick(self.updates)
        action = {'do': kind, 'client': pick(self.clients)}
        if kind == 'transaction':
            steps = pick(['read {0}, read {1}', 'read {0}, write {1} {2}',
                          'write {0} {2}, write {1} {2}'])
            number = self.random.randint(1, 500)
            return {**action, 'value': steps.format(pick(self.keys), pick(self.keys), number)}
        action['key'] = pick(self.keys)
        if kind not in ('read', 'increment'):
            action['value'] = pick(self.values)
        if kind == 'compare-and-set':
            action['expected'] = pick(self.values)
        return action

    def command(self):
        pick = self.pick
        command = pick(self.protocol['actions'])
        fields = {'key': pick(self.keys), 'value': pick(self.values), 'amount': pick([5, 20]),
                  'name': pick(['a', 'b', 'order placed', 'payment-authorization-ok']),
                  'members': ','.join(self.nodes[:2])}
        return {'do': command['id'], 'node': pick(self.nodes),
                **{name: fields.get(name, pick(self.nodes)) for name in command['fields']}}

    def lasting_fault(self):
        kinds = [*({'do': kind, 'node': self.target()}
                   for kind in ('crash', 'crash', 'pause', 'isolate')),
                 {'do': 'loss', 'amount': self.pick([.3, 1])}]
        if len(self.nodes) > 1:
            order = self.random.sample(self.nodes, len(self.nodes))
            split = self.random.randrange(1, len(order))
            kinds += 2 * [{'do': 'partition', 'groups': [order[:split], order[split:]]}]
            kinds += [{'do': 'cut', 'from': order[0], 'to': order[1], 'one-way': self.chance(.3)}]
        return {**self.pick(kinds), **({'lasts': self.duration()} if self.chance(.7) else {})}

    def other_fault(self):
        pick = self.pick
        message = {'kind': self.one_of('messages')} if self.protocol['messages'] else {}
        kinds = [{'do': pick(['restart', 'resume', 'lose-disk']), 'node': self.target()},
                 {'do': 'heal'},
                 {'do': 'skew', 'node': self.target(), 'by': pick(['-2s', '50ms'])},
                 {'do': pick(['drop', 'duplicate', 'hold', 'deliver']), 'message': message},
                 {'do': 'delay', 'message': message, 'by': self.duration()}]
        if len(self.nodes) > 1:
            first, second = self.random.sample(self.nodes, 2)
            kinds.append({'do': 'restore', 'from': first, 'to': second})
        if self.protocol['timers']:
            kinds.append({'do': 'fire', 'node': pick(self.nodes), 'timer': self.one_of('timers')})
        return pick(kinds)

    def script(self):
        pick = self.pick
        work = [self.operation] * 6 * bool(self.clients)
        work += [self.command] * bool(self.protocol['actions'])
        makers = self.random.choices(work, k=pick([0, 1, 2, 3, 4, 4, 6, 6, 8, 12])) if work else []
        makers += [self.lasting_fault] * pick([0, 0, 1, 1, 2, 2, 3, 4])
        makers += [self.other_fault] * pick([0, 0, 0, 1, 2])
        actions = [{'at': self.instant(), **make()} for make in makers]
        return sorted(actions, key=lambda a: milliseconds(a['at'])) if self.chance(.8) else actions

    def expectations(self):
        expected = []
        if self.protocol['invariants'] and self.chance(.4):
            expected.append({'invariant': self.one_of('invariants')})
        if self.clients and self.chance(.4):
            expected.append({'model': self.pick(MODELS)})
            if self.chance(.2):
                expected[-1]['verdict'] = 'violated'
        return expected

    def add_long_fault(self, made, seconds):
        """The script pauses during the fault, so that its length changes nothing else."""
        start = self.random.randrange(self.end)
        pause = self.random.randint(start, self.end)
        ending = [made['ending']] if 'ending' in made else []
        for timed in made['script'] + ending:
            if milliseconds(timed['at']) >= pause:
                timed['at'] = f'{milliseconds(timed["at"]) + 1000 * seconds}ms'
        made['script'].append({'at': f'{start}ms', **self.lasting_fault(),
                               'lasts': f'{1000 * seconds}ms'})
        made['until'] = f'{milliseconds(made["until"]) + 1000 * seconds}ms'

    def end_during_retry(self, made):
        """A node fails just before the last request, and the run ends soon after the timeout."""
        made.pop('ending', None)
        node, timeout = self.pick(self.nodes), self.pick([150, 400, 1000])
        request = self.command() if self.protocol['actions'] else None
        if self.clients:
            request = self.operation()
            client = made['clients'][self.clients.index(request['client'])]
            client['timeout'], node = f'{timeout}ms', client['at']
        last = [{'do': self.pick(['crash', 'pause']), 'node': node}, request]
        made['script'] += [{'at': f'{self.end}ms', **action} for action in last if action]
        made['until'] = f'{self.end + timeout + self.pick([1, 5, 15])}ms'

    def change_of_members(self):
        server = self.pick(self.nodes)
        members = self.random.sample(self.nodes, self.random.randint(1, len(self.nodes)))
        changes = [*({'do': kind, 'server': server}
                     for kind in ('add-member', 'add-learner', 'remove-member')),
                   {'do': 'change-members', 'members': list_members(members)}]
        return {'at': self.instant(), 'node': '@leader', **self.pick(changes)}

    def add_spare_servers(self, made):
        """Only some servers vote at first, and the script may change which."""
        voters = self.random.sample(self.nodes, self.random.randint(2, len(self.nodes) - 1))
        made['options']['members'] = list_members(voters)
        made['script'] += [self.change_of_members() for _ in range(self.pick([0, 0, 1, 2]))]
        made['script'].append({'at': self.instant(), **self.lasting_fault()})

    def scenario(self, fault_seconds=None):
        has_workloads = self.chance(.3)
        made = {'quorate': 1, 'protocol': self.protocol['id'], 'seed': self.seed,
                'until': f'{self.end}ms', 'nodes': self.nodes, 'options': self.options(),
                'network': self.network(),
                'clients': [self.client(name, has_workloads and self.chance(.8))
                            for name in self.clients],
                'script': self.script(), 'expect': self.expectations()}
        if self.protocol['faults'] and self.chance(.1):
            made['fault'] = self.one_of('faults')
        if self.chance(.12):
            made['chaos'] = [{'do': self.pick(['crash', 'pause', 'partition', 'cut']),
                              'rate': '2/s', 'lasts': self.duration()}]
        if self.clients and self.chance(.12):
            made['ending'] = {'at': made['until'], 'wait': f'{self.end // 2}ms'}
            made['until'] = f'{2 * self.end}ms'
        if fault_seconds or self.seed % SHAPES == LONG_FAULT:
            self.add_long_fault(made, fault_seconds or self.pick([120, 120, 180, 300]))
        elif self.seed % SHAPES == OPEN_RETRY:
            self.end_during_retry(made)
        has_members = any(action['id'] == 'add-member' for action in self.protocol['actions'])
        if has_members and len(self.nodes) > 2 and self.chance(.6):
            self.add_spare_servers(made)
        return {key: value for key, value in made.items() if value not in ([], {})}


class Author:
    """Edits a scenario. It has random numbers of its own, so the draft is the same without it."""

    def __init__(self, draft, attempt):
        self.random = random.Random(f'author/{draft.seed}/{attempt}')
        self.pick, self.draft = self.random.choice, draft

    def chance(self, share):
        return self.random.random() < share

    def captions(self, made):
        """Each states its own time: the start, an action, the longest quiet period or the end."""
        end = milliseconds(made['until'])
        actions = [milliseconds(action['at']) for action in made.get('script', [])]
        borders = sorted([0, *actions, end])
        quiet = max(zip(borders, borders[1:]), key=lambda period: period[1] - period[0])
        places = [0, self.pick(borders), sum(quiet) // 2, self.random.randint(0, end),
                  end * 9 // 10, end]
        times = self.random.sample(places, self.pick([1, 1, 2, 3, 6]))
        return [{'at': f'{time}ms', 'text': f'Caption at {time} ms.'}
                for time in sorted(set(times)) if time <= end]

    def hidden_steps(self, made):
        places = [timed['at'] for timed in made.get('script', []) + made['story'][1:]]
        places += [{'after': 'kind:crash'}, {'after': 'kind:leader'}]
        return self.random.sample(places, self.pick([1, 2]))

    def touch_up(self):
        pick, draft = self.pick, self.draft
        event = {'type': pick(['send', 'deliver', 'invoke']), 'nth': pick([1, 2, 5, 30])}
        lane = pick(draft.nodes + draft.clients)
        return pick([{'mark': 'lane', 'lane': lane, pick(['hide', 'emphasize']): True},
                     {'mark': 'event', 'event': event, pick(['hide', 'emphasize']): True},
                     {'mark': 'event', 'event': event, 'note': 'Look here.'},
                     {'mark': 'value', 'lane': pick(draft.nodes), 'hide': True}])

    def edit(self, made):
        if self.draft.seed % SHAPES == LONG_LOAD and self.draft.clients:
            made['until'] = f'{self.pick([60, 120]) * 1000}ms'
            made.pop('ending', None)
            for client in made['clients']:
                client['workload'] = {'rate': '4/s', 'keys': self.pick([1, 3])}
        made['story'] = self.captions(made)
        if self.chance(.5):
            made['generated-steps'] = True
        if self.chance(.3):
            made['hidden-steps'] = self.hidden_steps(made)
        if self.chance(.3):
            made['touch-ups'] = [self.touch_up() for _ in range(self.pick([1, 2, 3]))]


def export_options(case):
    """Returns options of export --steps. A time range contains a caption, often at one end."""
    chooser = random.Random(f'export/{case.seed}')
    options = [f'{name}={chooser.choice(values)}' for name, values in SLIDE_OPTIONS.items()
               if chooser.random() < .2]
    if chooser.random() < .7:
        options.append('--view=' + chooser.choice(SLIDE_VIEWS))
    time = milliseconds(chooser.choice(case.scenario['story'])['at'])
    end = milliseconds(case.scenario['until'])
    if chooser.random() < .3:
        options.append(f'--from={min(chooser.choice([time, time // 2]), end - 1)}ms')
    if chooser.random() < .3:
        options.append(f'--to={chooser.choice([time + 1, (time + end) // 2 + 1])}ms')
    return options


def parse_seeds(text):
    if ',' in text:
        return [seed for part in text.split(',') for seed in parse_seeds(part)]
    match = re.fullmatch(r'(\d+)(?:\.\.(\d+))?', text)
    chosen = match and range(int(match[1]), int(match[2] or match[1]) + 1)
    if not chosen:
        raise ValueError(f'"{text}" is neither a seed nor a range such as 1..100')
    return chosen


def seeds(n_sample=42, n_full=84):
    limit = max(int(os.environ.get('QUORATE_MAX_SEEDS') or n_full), n_sample)
    n_seeds = min(tap.sample_size(n_sample, n_full), limit)
    return parse_seeds(os.environ.get('QUORATE_SEEDS') or f'1..{n_seeds}')


def generate(folder, chosen, protocols=None, fault_seconds=None, node_names=None, is_edited=False):
    """Writes a scenario for each chosen seed, and returns the cases in that order.

    With fault_seconds, every scenario gets a fault of that length. With node_names, its nodes have
    those names. With is_edited, an Author edits it.
    """
    protocols = protocols or protocol_ids()
    cases, pending = {}, list(chosen)
    for attempt in range(MAX_ATTEMPTS):
        for seed in pending:
            draft = Draft(protocols[(seed - 1) % len(protocols)], seed, attempt, node_names)
            scenario = draft.scenario(fault_seconds)
            if is_edited:
                Author(draft, attempt).edit(scenario)
            path = Path(folder, f'{seed}.quorate.json')
            path.write_text(json.dumps(scenario, ensure_ascii=False) + '\n', encoding='utf-8')
            cases[seed] = Case(seed, str(path), scenario)
        paths = [cases[seed].path for seed in pending]
        valid = {file['path'] for i in range(0, len(paths), 1000)
                 for file in ask('validate', *paths[i:i + 1000])['files'] if file['valid']}
        pending = [seed for seed in pending if cases[seed].path not in valid]
        if not pending:
            return list(cases.values())
    raise AssertionError(f'no valid scenario for the seeds {pending}')


def saved(*numbers):
    """Returns cases that once failed, from tests/regressions. Each number was the seed."""
    paths = {number: REGRESSIONS / f'{number}.quorate.json' for number in numbers}
    return [Case(number, str(path), json.loads(path.read_bytes()))
            for number, path in paths.items()]


def check(holds, n_sample=42, n_full=84, protocols=None, node_names=None, is_edited=False):
    """Returns the results of holds (case) for all seeds. A failure gives its seed and scenario."""
    results = []
    with tempfile.TemporaryDirectory() as folder:
        for case in generate(folder, seeds(n_sample, n_full), protocols, node_names=node_names,
                             is_edited=is_edited):
            text = Path(case.path).read_text(encoding='utf-8')
            try:
                results.append(holds(case))
            except tap.Skip:
                raise
            except Exception as error:
                raise AssertionError(f'QUORATE_SEEDS={case.seed} fails: {text}') from error
    return results


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument('seeds', type=parse_seeds, metavar='FIRST..LAST')
    parser.add_argument('folder', type=Path, nargs='?',
                        help='default: print each seed, a tab and its scenario')
    parser.add_argument('--protocol', action='append', dest='protocols', metavar='ID',
                        help='default: every built-in protocol')
    parser.add_argument('--edited', action='store_true', dest='is_edited',
                        help='add captions, hidden steps and touch-ups')
    options = parser.parse_args()
    if options.folder:
        options.folder.mkdir(parents=True, exist_ok=True)
        generate(options.folder, options.seeds, options.protocols, is_edited=options.is_edited)
        return
    with tempfile.TemporaryDirectory() as folder:
        for case in generate(folder, options.seeds, options.protocols, is_edited=options.is_edited):
            print(case.seed, json.dumps(case.scenario, ensure_ascii=False), sep='\t')


if __name__ == '__main__':
    main()
