#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Availability agrees with counts that are made from the workload and the history."""

import sys
from collections import Counter

import generator
import tap
from answer_cases import MS, count_served_in_time, harms, is_success, load, operations, run
from command import contains
from tap import same

# These never refuse a plain read or write on purpose, so only a success counts as served.
STORES = ['raft', 'multi-paxos', 'primary-backup', 'chain-replication', 'quorum-store',
          'causal-store', 'best-effort']


def due_times(scenario):
    """The same clients ask a store that answers at once, so no operation is queued."""
    instant = {'protocol': 'replicated-register', 'network': {'client-latency': '0s'},
               'clients': [{key: client[key] for key in ('id', 'at', 'workload')}
                           for client in scenario['clients']],
               'limits': {'time': scenario['until']},
               **{key: scenario[key] for key in ('nodes', 'until', 'seed') if key in scenario}}
    times = {client['id']: [] for client in scenario['clients']}
    for begin, _ in operations(run(instant, '--events=all')):
        times[begin['at']].append(begin['time'])
    return times


def longest_wait(history, due):
    """A wait runs from a due time through failures to a success, less the last idle time."""
    waits, longest, nth = {}, 0, Counter()
    for begin, end in history:
        client = begin['at']
        since = due[client][nth[client]]
        nth[client] += 1
        slot = client, begin['text'].startswith('read')
        first, failed = waits.pop(slot, (since, since))
        if is_success(end):
            longest = max(longest, end['time'] - first - max(since - failed, 0))
        else:
            waits[slot] = first, end['time']
    return None if waits else longest


def with_workloads(case):
    end = min(generator.milliseconds(case.scenario['until']), 5000)
    nodes = case.scenario['nodes']
    scenario = {key: value for key, value in case.scenario.items()
                if key not in ('ending', 'expect', 'fault')}
    return {**scenario, 'until': f'{end}ms',
            'chaos': [{**each, 'to': f'{end}ms'} for each in scenario.get('chaos', [])],
            'script': [action for action in scenario.get('script', [])
                       if 'client' not in action and generator.milliseconds(action['at']) < end],
            'clients': [{'id': f'c{i}', 'at': nodes[i % len(nodes)],
                         'workload': {'rate': f'{(3, 10, 60)[(case.seed + i) % 3]}/s', 'keys': 2}}
                        for i in range(1 + case.seed % 2)]}


def check_counts(scenario):
    """Returns what could be compared."""
    report = run(scenario, '--events=all')
    service, recovery = report['answer']['availability'], report['answer']['recovery']
    due, history = due_times(scenario), operations(report)
    n_due = sum(map(len, due.values()))
    n_succeeded = sum(is_success(end) for _, end in history)
    same(service['operations'], n_due)
    same(report['measures']['operations-ok']['max'], n_succeeded)
    assert service['queued'] <= n_due - len(history), service
    same(service['served'], n_succeeded)
    n_served = count_served_in_time(report['answer'])
    assert n_served == n_due or report['answer']['grade'] != 'good', report['answer']
    if recovery['state'] == 'unknown' or 'queued and did not begin' in service.get('text', ''):
        return 'backlog'
    ended = [{**client, 'workload': {**client['workload'], 'stop': scenario['until']}}
             for client in scenario['clients']]
    until = f'{recovery["watched-until"] - 1}ns'
    longer = {**scenario, 'clients': ended, 'until': until, 'limits': {'time': until}}
    whole = operations(run(longer, '--events=all'))
    same((len(whole), sum(is_success(end) for _, end in whole)), (n_due, n_served))
    has_ended = len(history) == n_due and all(end for _, end in history)
    wait = longest_wait(history, due) if has_ended else None
    if wait is None:
        return 'counts'
    same(service['longest-wait'], wait)
    return 'counts and wait'


def generated_counts_agree_with_the_history():
    kinds = generator.check(lambda case: check_counts(with_workloads(case)), 14, 105, STORES)
    print(f'# {dict(Counter(kinds))}')
    assert len(kinds) < 14 or len(set(kinds)) > 1, kinds


def queued_operations_are_not_served(name):
    scenario = load(name)
    same(check_counts(scenario), 'backlog')
    answer = run(scenario)['answer']
    same((answer['result'], answer['grade']), ('anomaly-found', 'impaired'))
    contains(answer['availability']['text'], f'{answer["availability"]["queued"]} were queued')


def a_wait_includes_the_queue():
    assert run(load('backlog'))['answer']['availability']['longest-wait'] > 50_000 * MS


def a_remedy_counts_the_queue_too():
    answer = run(load('retry-storm'))['answer']
    same(answer['remedies'][0]['availability']['operations'], answer['availability']['operations'])


def idle_time_is_no_wait():
    report = run(load('idle-client'), '--events=all')
    _, failed, succeeded = ((end['time'] - begin['time']) for begin, end in operations(report))
    same((report['answer']['availability']['longest-wait'], harms(report)),
         (failed + succeeded, []))


def the_first_decision_ends_a_wait():
    """C commits after one round trip. P is cut off from that decision, and aborts much later."""
    report = run({
        'protocol': 'two-phase-commit', 'fault': 'abort-on-timeout', 'until': '2s',
        'nodes': ['C', 'P'], 'options': {'coordinator': 'C'}, 'network': {'latency': '10ms'},
        'script': [{'at': '0ms', 'do': 'begin', 'node': 'C', 'key': 'x', 'value': '1'},
                   {'at': '15ms', 'do': 'cut', 'from': 'C', 'to': 'P', 'one-way': True}]})
    same([report['measures'][name]['max'] for name in ('committed', 'aborted')], [1, 1])
    same(report['answer']['availability']['longest-wait'], 20 * MS)


def the_metrics_still_count_operations_that_began():
    report = run(load('half-down'), '--events=all')
    same(sum(report['measures'][f'operations-{end}']['max'] for end in ('ok', 'failed', 'unknown')),
         sum(end is not None for _, end in operations(report)))


sys.exit(tap.run('/app/availability', [
    generated_counts_agree_with_the_history,
    *((queued_operations_are_not_served, name) for name in ('half-down', 'backlog', 'overload')),
    a_wait_includes_the_queue,
    a_remedy_counts_the_queue_too,
    idle_time_is_no_wait,
    the_first_decision_ends_a_wait,
    the_metrics_still_count_operations_that_began,
]))
