#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which operations count as served, and what a refusal is evidence for."""

import json
import random
import sys
from pathlib import Path

import generator
from command import cli, run_claims
from tap import same

ANY = (0, 3, 4)
COMMITS = ['two-phase-commit', 'three-phase-commit', 'paxos-commit']
UNSERVED = {'no-service', 'was-without-service', 'service-interrupted'}

# By their published definitions, only a read can violate these invariants.
ABOUT_READS = {'raft': 'read-latest', 'quorum-store': 'quorum-overlap',
               'chain-replication': 'read-committed', 'causal-store': 'causal-reads',
               'best-effort': 'nothing-invented'}
# Only an update can violate these.
ABOUT_UPDATES = {'quorum-store': 'write-quorum', 'chain-replication': 'acknowledged-kept',
                 'primary-backup': 'prefix-order'}


def run(scenario, status=ANY):
    Path('s.json').write_text(json.dumps({'quorate': 1, **scenario}))
    return cli('run', 's.json', '-fjson', status=status).json


def lacks_service(report):
    return any(finding['kind'] in UNSERVED for finding in report['findings'])


def mismatch_is_no_evidence_about_reads():
    for expected in 1, 7:
        words = 'unrelated-refusal.json', f'--set=script.1.expected={expected}'
        report = cli('run', *words, '-fjson', status=4).json
        same((report['answer']['result'], report['expectations'][0]['met']),
             ('inconclusive', False))
        assert not lacks_service(report)
        cli('sweep', *words, '--seeds=1..3', '--failed', status=4)


def operation_is_no_evidence_for_the_other_kind(kind):
    """Keeps the faults of a generated scenario, and makes all its operations of one kind."""
    invariants = ABOUT_READS if kind == 'write' else ABOUT_UPDATES

    def holds(case):
        made = case.scenario
        faults = [each for each in made.get('script', [])
                  if each['do'] in ('crash', 'pause', 'partition', 'isolate', 'cut', 'loss')]
        calls = [{'at': f'{at}ms', 'do': kind, 'client': 'tester',
                  **({'value': at} if kind == 'write' else {})} for at in range(100, 4000, 650)]
        report = run({'protocol': made['protocol'], 'nodes': made['nodes'], 'seed': case.seed,
                      'until': '5s', 'clients': ['tester'], 'script': faults + calls,
                      'expect': [{'invariant': invariants[made['protocol']]}]}, status=(3, 4))
        assert not report['expectations'][0]['met']
        return lacks_service(report)
    assert any(generator.check(holds, 15, 30, list(invariants)))


def refusal_is_evidence_only_if_success_is(seed):
    """Compares operations at an isolated node with the same operations in a healthy cluster."""
    chance = random.Random(seed)
    protocol, options, invariants = [
        ('raft', {'reads': 'read-index'}, ['read-latest']),
        ('quorum-store', {}, ['quorum-overlap', 'write-quorum', 'deleted-stays-deleted'])][seed % 2]
    kinds = [kind for kind in ('write', 'read') if chance.random() < .6] or ['read']
    calls = [{'at': f'{2 + 6 * i}s', 'do': kind, 'client': 'c', 'key': chance.choice('xxy'),
              **({'value': 1} if kind == 'write' else {})} for i, kind in enumerate(kinds)]
    for invariant in invariants:
        base = {'protocol': protocol, 'nodes': ['A', 'B', 'C'], 'seed': seed, 'until': '14s',
                'options': options, 'expect': [{'invariant': invariant}]}
        healthy = run({**base, 'clients': ['c'], 'script': calls})
        isolated = run({**base, 'clients': [{'id': 'c', 'at': 'C', 'staying': True}],
                        'script': [{'at': '1s', 'do': 'isolate', 'node': 'C'}, *calls]})
        assert lacks_service(isolated) and not lacks_service(healthy)
        same((invariant, calls, isolated['expectations'][0]['met']),
             (invariant, calls, healthy['expectations'][0]['met']))


def abort_is_served_unless_it_follows_a_timeout(protocol):
    for fault, is_served in (('refuse', True), ('crash', False)):
        report = run({'protocol': protocol, 'nodes': ['A', 'B', 'C'], 'until': '20s',
                      'clients': [{'id': 'c', 'at': 'A', 'timeout': '15s'}],
                      'script': [{'at': '500ms', 'do': fault, 'node': 'B'},
                                 {'at': '1s', 'do': 'write', 'client': 'c', 'value': 1}],
                      'expect': [{'client': 'c', 'status': 'failed'}]}, status=0)
        same((fault, lacks_service(report)), (fault, not is_served))


def conflicts_are_served(isolation):
    for seed in generator.seeds(2, 4):
        report = run({'protocol': 'two-phase-commit', 'nodes': ['A', 'B', 'C'], 'seed': seed,
                      'until': '5s', 'options': {'isolation': isolation}, 'clients': ['a', 'b'],
                      'script': [{'at': '1s', 'do': 'transaction', 'client': client,
                                  'value': f'read x, write x {client}'} for client in 'ab'],
                      'expect': [{'measure': 'operations-failed', 'at-least': 1}]}, status=0)
        assert not lacks_service(report)


sys.exit(run_claims('/app/service', [
    mismatch_is_no_evidence_about_reads,
    *((operation_is_no_evidence_for_the_other_kind, kind) for kind in ('read', 'write')),
    *((refusal_is_evidence_only_if_success_is, seed) for seed in generator.seeds(6, 12)),
    *((abort_is_served_unless_it_follows_a_timeout, protocol) for protocol in COMMITS),
    *((conflicts_are_served, isolation) for isolation in ('snapshot', 'serializable')),
]))
