#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The default report is short, claims only what was tested, and needs no expectation."""

import json
import re
import shlex
import sys

import generator
import tap
from answer_cases import ANY_RESULT, count_served_in_time, harms, load, path_of, run
from command import DATA, cli, contains
from tap import same

# A setting of the first remedy, and the present value that the cause names.
REMEDIES = {
    'applied-twice': ('options.sessions=true', '“sessions” (off)'),
    'cached-absence': ('options.negative-time-to-live=1s', '“negative time to live” (7 d)'),
    'deposed': ('options.reads=read-index', '“reads” (local)'),
    'fast-clock': ('options.conflicts=siblings', '“conflicts” (Last-writer-wins)'),
    'isolated-quorum': ('options.read-quorum=2', '“read quorum” (1)'),
    'isolated-read': ('options.reads=read-index', '“reads” (local)'),
    'lossy-failover': ('options.replication=in-sync', '“replication” (asynchronous)'),
    'one-copy': ('options.write-quorum=2', '“write quorum” (1)'),
    'power-loss': ('options.flush-interval=0s', '“flush interval” (10 s)'),
    'short-lease': ('options.renew=true', '“renew” (off)'),
    'slow-disk': ('options.election-timeout=2s..4s', '“election timeout” (150 ms to 300 ms)'),
    'split-brain': ('options.fail-over-loss=never', '“replication” (asynchronous)'),
    'two-increments': ('script.0.using=compare-and-set', 'without a compare-and-set'),
}

# A part of the default report, and a misleading one.
SENTENCES = {
    'fast-clock': ("The write's timestamp, 2 s, was too old", 'no fault'),
    'lossy-gossip': ('after the first lost message', 'fault or command'),
    'no-majority': ('after C restarts, even without B', 'until C and B'),
    'power-loss': ('Failed: The write x = “1” by alice was acknowledged', 'The action'),
    'retry-storm': ('A was overloaded', 'no majority'),
    'reunited': ('Settled at', 'stays wrong'),
    'rolling-restart': ('Nothing is left unfinished', 'Settled at'),
    'write-all': ('do not converge, although operations succeed again', 'not fully recover'),
}


def report_of(*words):
    return cli('run', *words, status=ANY_RESULT).out


def a_remedy_needs_no_expectation(name):
    setting, present = REMEDIES[name]
    before = run(load(name, expect=[]))
    remedy = before['answer']['remedies'][0]
    contains(remedy['settings'], setting)
    contains(before['answer']['cause']['text'], present)
    after = run(load(name, expect=[]), *shlex.split(remedy['arguments']))
    assert harms(before)[0] not in harms(after) and after['answer']['grade'] != 'wrong', after
    if count_served_in_time(after['answer']) < after['answer']['availability']['operations']:
        contains(remedy['price'], 'not succeed')


def main_harm(report):
    first = report['findings'][0]
    return first['standing'] in ('harm', 'violated') and (first['kind'], first.get('subject'))


def bundled_scenarios_keep_their_remedies_without_expectations():
    n_kept, missing = 0, []
    for path in tap.sample(sorted((DATA / 'scenarios').rglob('*.quorate.json')), 12):
        scenario = json.loads(path.read_bytes())
        if scenario.get('protocol') == 'program' or not scenario.get('expect'):
            continue
        expected = cli('run', path, '-fjson', status=ANY_RESULT).json
        if not expected['answer'].get('remedies'):
            continue
        plain = cli('run', path, '-fjson', '--set', 'expect=[]', status=ANY_RESULT).json
        if plain['answer']['remedies']:
            n_kept += 1
        elif main_harm(plain):
            missing.append(path.name)
    print(f'# {n_kept} scenarios keep a remedy')
    same(missing, [])
    assert n_kept > 0


def fencing_that_works_is_green():
    same(run(load('fenced'))['answer']['grade'], 'good')
    same(run(load('fenced'), '--set', 'options.fencing=false')['answer']['grade'], 'wrong')


def a_price_includes_replicas_that_stay_behind():
    _, lossless = run(load('restart-as-primary'))['answer']['remedies']
    contains(lossless['price'], 'B and C stay behind')


def a_sentence_does_not_mislead(name):
    text = ' '.join(report_of(path_of(name)).split())
    wanted, unwanted = SENTENCES[name]
    contains(text, wanted)
    assert unwanted not in text + json.dumps(run(load(name))['answer']), text


def a_repair_is_named_as_sufficient():
    """One restart is enough, so the answer must not say that both are needed."""
    scenario = load('no-majority')
    same(run(scenario)['answer']['recovery']['brief'], 'stuck; settles if C restarts')
    scenario['script'].append({'at': '2s', 'do': 'restart', 'node': 'C'})
    same(run(scenario)['answer']['recovery']['state'], 'settled')


def only_a_probe_would_fail():
    scenario = load('late-vote', script=[
        {'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},
        {'at': '250ms', 'do': 'crash', 'node': 'P2'}])
    answer = run(scenario)['answer']
    same((answer['availability']['served'], answer['availability']['operations']), (1, 1))
    contains(answer['recovery']['text'], 'No write would succeed')
    contains(run(load('write-all'))['answer']['recovery']['text'], 'No write succeeds')


def a_late_result_is_in_progress():
    text = ' '.join(report_of('raft-stale-read', '--set', 'options.reads=read-index').split())
    contains(text, 'alice was still waiting at the end', '2 are in progress')


def check_length(*words):
    """Returns whether --verbose has more remedies."""
    short, whole = report_of(*words), report_of(*words, '--verbose')
    for start in 'Cause', 'Try', '– Caveat', 'Next:':
        assert len(re.findall(f'^ *{start}', short, re.MULTILINE)) <= 1, short
    assert not re.search(r'^[!*✓] ', short, re.MULTILINE), short
    answer = cli('run', *words, '-fjson', status=ANY_RESULT).json['answer']
    same(len(re.findall('^Try ', whole, re.MULTILINE)), len(answer.get('remedies', [])))
    return len(answer.get('remedies', [])) > 1


def a_report_has_one_cause_and_one_remedy():
    assert check_length(path_of('restart-as-primary'))
    assert len(report_of(path_of('split-brain')).splitlines()) <= 14
    generator.check(lambda case: check_length(case.path), 8, 63)


def chain_of(scenario):
    """Returns the answer's cause and the chain of its deciding step, if that is a timeout."""
    report = run(scenario, '--events=all')
    cause = report['answer'].get('cause', {})
    if 'decision' not in cause or report['events'][cause['decision']]['kind'] != 'timeout':
        return cause, None
    return cause, [each['text'] for each in run(scenario, '--why', str(cause['decision']))['why']]


def why_ends_at_the_cause():
    write = load('late-vote')['script'][1]
    for fault in (*({'do': kind, 'node': node, **keys} for node in ('P1', 'P2')
                    for kind, keys in (('crash', {}), ('pause', {'lasts': '150ms'}))),
                  *({'do': kind, 'message': message, **keys}
                    for message in ({'kind': 'PREPARE', 'to': 'P2'}, {'kind': 'YES', 'from': 'P2'})
                    for kind, keys in (('drop', {}), ('delay', {'by': '100ms'})))):
        cause, chain = chain_of(load('late-vote', script=[{'at': '15ms', **fault}, write]))
        same([chain[-1]], [member['text'] for member in cause['members']])


def generated_chains_name_their_cause():
    def holds(case):
        cause, chain = chain_of(case.scenario)
        if chain is None or len(cause['members']) != 1 or not cause['minimal']:
            return False
        member, = cause['members']
        if member['chance'] or member.get('event', 0) > cause['decision']:
            return False
        contains(chain, member['text'])
        return True

    print(f'# {sum(generator.check(holds, 21, 210))} chains were compared')


sys.exit(tap.run('/app/short-report', [
    *((a_remedy_needs_no_expectation, name) for name in REMEDIES),
    bundled_scenarios_keep_their_remedies_without_expectations,
    fencing_that_works_is_green,
    a_price_includes_replicas_that_stay_behind,
    *((a_sentence_does_not_mislead, name) for name in SENTENCES),
    a_repair_is_named_as_sufficient,
    only_a_probe_would_fail,
    a_late_result_is_in_progress,
    a_report_has_one_cause_and_one_remedy,
    why_ends_at_the_cause,
    generated_chains_name_their_cause,
]))
