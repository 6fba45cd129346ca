#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The first remedy keeps the user's kind of replication, if one that does so helps as much."""

import shlex
import sys

from command import cli, contains, run_claims
from tap import same

LOSSLESS = ['options.fail-over-loss=never']


def run(*words):
    return cli('run', *words, '-fjson', status=(0, 3)).json


def loses_write(report):
    return any(finding['kind'] == 'lost-write' for finding in report['findings'])


def offered(*words):
    """Returns the settings of the remedies, each of which must keep the lost write."""
    report = run(*words)
    assert loses_write(report), report['answer']['text']
    for remedy in report['answer']['remedies']:
        assert not loses_write(run(*words, *shlex.split(remedy['arguments']))), remedy
    return [remedy['settings'] for remedy in report['answer']['remedies']]


def a_failover_that_waits_is_offered_before_other_replication():
    first, second = offered('pair-dies.json')
    same(first, LOSSLESS)
    assert second[0].startswith('options.replication='), second


def in_sync_replication_gets_its_own_safeguards():
    same(offered('unclean.json', '--set', 'script.4.in-flight=lost'),
         [LOSSLESS, ['options.min-in-sync=2']])


def other_replication_stays_an_alternative_and_a_cause():
    same(offered('primary-backup-lost-write'),
         [LOSSLESS, ['options.replication=semi-synchronous', *LOSSLESS]])
    contains(run('primary-backup-lost-write')['answer']['cause']['text'],
             '“replication” (asynchronous)', '“failover loss” (accepted)')


def another_design_comes_first_only_if_it_leaves_less_harm():
    """Without the old primary, a lossless failover of asynchronous replication waits forever."""
    first, *_ = offered('pair-dies.json', '--set', 'options.replication=asynchronous',
                        '--set', 'script.2.off=true', '--set', 'script.1.at=1001ms',
                        '--set', 'network.links=[]', '--set', 'network.client-latency=100us')
    contains(first, 'options.replication=semi-synchronous')


def the_remedies_of_clients_follow_those_of_the_protocol():
    same([remedy['id'] for remedy in run('causal-store-blocking-reads')['answer']['remedies']],
         ['nonblocking-reads', 'retries'])


def a_remedy_that_serves_the_clients_beats_one_that_does_not():
    same([remedy['id'] for remedy in run('practice-degrade-own-write')['answer']['remedies']],
         ['session-tokens'])


sys.exit(run_claims('/app/remedies', [
    a_failover_that_waits_is_offered_before_other_replication,
    in_sync_replication_gets_its_own_safeguards, other_replication_stays_an_alternative_and_a_cause,
    another_design_comes_first_only_if_it_leaves_less_harm,
    the_remedies_of_clients_follow_those_of_the_protocol,
    a_remedy_that_serves_the_clients_beats_one_that_does_not]))
