#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A headline is a few clauses that agree with the events of their run, in any language."""

import json
import os
import re
import sys
import xml.etree.ElementTree as tree
from itertools import dropwhile, takewhile
from pathlib import Path

import generator
import transcript
from answer_cases import load, path_of, run
from command import cli, contains, run_claims
from tap import same

ANY = (0, 3, 4)
JAPANESE = {**os.environ, 'LANGUAGE': 'ja', 'LC_ALL': 'C.UTF-8'}
SENTENCES_MAX = 3
EVENTS_MAX = 20000
# The facts of two commands.
JOINED = 'D, join, voter'
TRANSFERRED = 'A, transfer, to B'


def act(at, do, **members):
    return {'at': f'{at}ms', 'do': do, **members}


def clauses(scenario):
    return [(each['role'], each['text']) for each in run(scenario)['answer']['clauses']]


def case(name):
    return clauses(load(f'clauses/{name}'))


def sentences(text):
    return [each for each in re.split(r'\.(?: |$)', re.sub('“[^”]*”', '“”', text)) if each]


def check_form(answer):
    texts = [clause['text'] for clause in answer['clauses']]
    assert answer['text'].endswith('. '.join(text.rstrip('.') for text in texts[:-1] + [''])
                                   + texts[-1]), answer['text']
    told = re.sub(r'^(Passed|Inconclusive)\. ', '', answer['text'])
    assert len(sentences(told)) <= SENTENCES_MAX, answer['text']
    same(len(set(texts)), len(texts))


def check_against_events(report):
    """An operation that has failed is over, so nothing later has caused that."""
    answer, events, main = report['answer'], report['events'], report['findings'][0]
    ends = [events[number] for number in main['evidence'] if events[number]['kind'] == 'return']
    causes = [events[each['event']] for each in answer.get('cause', {}).get('members', [])
              if 'event' in each]
    if main['kind'] == 'no-service' and main.get('count') == 1:
        same([cause for cause in causes for end in ends if cause['time'] > end['time']], [])
    for finding in report['findings']:
        if re.search(' converged on .* at ', finding['text']):
            same([each for each in events if each['time'] > finding['time']
                  and each['kind'] in ('crash', 'restart', 'pause', 'resume')], [])


def holds_in_any_language(path):
    words = 'run', path, '-fjson'
    translated = cli(*words, status=ANY, env=JAPANESE).json
    is_short = sum(translated['counts'].values()) <= EVENTS_MAX
    report = cli(*words, *['--events=all'] * is_short, status=ANY).json
    same(*([clause['role'] for clause in each['answer']['clauses']]
           for each in (report, translated)))
    check_form(report['answer'])
    if is_short:
        check_against_events(report)


def generated_headlines_agree_with_their_runs():
    holds_in_any_language(path_of('clauses/three-faults'))
    generator.check(lambda each: holds_in_any_language(each.path), 42, 84)


def caption_of(path):
    """The lines below the title that have the style of the first."""
    svg = cli('export', path, '--view=figure', '--title=Title', '-fsvg', '-o-').out
    texts = tree.fromstring(svg).iterfind('.//{*}text')
    _, *rest = dropwhile(lambda each: each.text != 'Title', texts)
    lines = takewhile(lambda each: each.get('class') == rest[0].get('class'), rest)
    return ' '.join(' '.join(''.join(line.itertext()) for line in lines).split())


def gives_the_reason_of_the_report(case):
    report = cli('run', case.path, '-fjson', status=ANY).json
    answer, main = report['answer'], report['findings'][0]
    if main['standing'] != 'harm' or 'cause' not in answer:
        return False
    texts = [each['text'] for each in (*answer['clauses'], answer['cause'])]
    stated = [each for text in texts for each in sentences(text)]
    same([each for each in sentences(caption_of(case.path)) if each not in stated], [])
    return True


def a_caption_gives_the_reason_of_the_report():
    assert any(generator.check(gives_the_reason_of_the_report, 42, 84))


def check_clauses(scenario, label, told, *expected):
    """Each expected clause is a role and its facts."""
    same([role for role, _ in told], [role for role, _ in expected])
    transcript.check_list(scenario, label, [text for _, text in told],
                          *(facts for _, facts in expected))


def more_than_two_faults_are_counted():
    check_clauses('flaky', 'trigger', case('flaky')[:1], ('trigger', '3 faults'))
    crashes = [act(500 * (i + 1), 'crash', node=node) for i, node in enumerate('ABC')]
    cluster = {'protocol': 'bully', 'nodes': list('ABCDE'), 'until': '3s'}
    for label, script, facts in (
            ('three crashes', crashes, '3 crashes'),
            ('two crashes', crashes[:2], 'A and B, crash'),
            ('three crashes at once', [act(500, 'crash', node=list('ABC'))], '3 crashes')):
        trigger = dict(clauses({**cluster, 'script': script}))['trigger']
        transcript.check('bully', label, trigger, facts)


def commands_of(*script, **changes):
    scenario = load('clauses/add-member', **changes)
    scenario['script'] = [scenario['script'][0], *script]
    return [text for role, text in clauses(scenario) if role == 'command']


def the_headline_tells_what_an_operator_did():
    check_clauses('add-member', 'first clause', case('add-member')[:1], ('command', JOINED))
    add = act(400, 'add-member', node='A', server='D')
    transfer = act(800, 'transfer', node='A', to='B')
    for label, script, *facts in (
            ('transfer', [transfer], TRANSFERRED),
            ('addition and transfer', [add, transfer], JOINED, TRANSFERRED),
            ('learner', [act(400, 'add-learner', node='A', server='D')], 'D, join, without a vote'),
            ('change', [act(400, 'change-members', node='A', members='A D')],
             'D joined, B and C left'),
            ('addition at a follower', [{**add, 'node': 'B'}], 'B, reject, leader')):
        transcript.check_list('add-member', label, commands_of(*script), *facts)


def commands_are_told_in_order_and_never_by_an_old_configuration():
    transfer = act(300, 'transfer', node='A', to='B')
    told = commands_of(transfer, act(600, 'add-member', node='B', server='D'))
    transcript.check_list('add-member', 'transfer and addition', told, TRANSFERRED, JOINED)
    # B does not learn of the change, so the voters at the end are not agreed.
    told = commands_of(act(300, 'crash', node='B'),
                       act(400, 'change-members', node='A', members='A B C D'))
    transcript.check_list('add-member', 'unfinished change', told, 'asked, A B C D')


def a_fault_is_named_only_beside_what_it_can_explain():
    store = {'protocol': 'quorum-store', 'nodes': list('ABC'), 'until': '1s',
             'clients': [{'id': 'ann', 'at': 'A'}]}
    script = [act(20, 'write', client='ann', value=1), act(500, 'crash', node='C')]
    check_clauses('quorum-store', 'crash after a write', clauses({**store, 'script': script})[:2],
                  ('trigger', 'C, crash'), ('outcome', 'agree, x = “1”'))
    script = [act(20, 'fire', node='A', timer='election'), act(250, 'transfer', node='A', to='C'),
              act(450, 'crash', node='A')]
    told = clauses({'protocol': 'raft', 'nodes': list('ABC'), 'until': '1s', 'script': script})
    same([text[:12] for _, text in told], ['A was asked ', 'C replaced A', 'A crashed'])
    # D crashes after the election that the partition has made C lose.
    script = [act(1, 'partition', groups=[['A', 'B'], ['C', 'D']], lasts='99ms'),
              *(act(20, 'fire', node=node, timer='election') for node in 'AC'),
              act(110, 'crash', node='D')]
    told = clauses({'protocol': 'raft', 'nodes': list('ABCD'), 'until': '1s', 'script': script})
    assert told[0] != ('trigger', 'D crashed') and 'not elected in term 1' in str(told), told


def a_recovered_transaction_says_who_told_the_decision():
    contains(dict(case('ask-peer'))['outcome'], 'P2 and P3 learned the decision from P1 after')
    contains(dict(case('retry'))['outcome'],
             'T1 aborted at P1 and P2, which learned the decision from C')
    # The participants of three-phase commit decide themselves.
    assert 'learned' not in run(load('statuses/three-phase'))['answer']['text']


def a_time_of_convergence_needs_the_same_nodes():
    contains(run(load('clauses/never-converged'))['answer']['text'],
             'The running replicas agree on x = “1” at the end')


def an_epidemic_is_told_by_its_last_update():
    contains(case('brief-partition')[1][1], 'The update news = “v2” reached all 12 nodes')


def a_leader_that_has_not_stepped_down_is_counted():
    check_clauses('stale-leader', 'clauses', case('stale-leader'), ('trigger', 'C, isolat'),
                  ('outcome', 'A replaced C, 1.144 s, 2 changes'), ('supplement', 'C, leader'))


def a_message_that_is_held_back_is_told():
    contains(' '.join(text for _, text in case('keys')), 'Cy held back')


def failures_are_counted_among_the_operations_that_have_a_result():
    """The loss never ends, so most operations are still queued behind the first."""
    report = run({'protocol': 'quorum-store', 'nodes': 3, 'until': '20s', 'network': {'loss': 1},
                  'clients': [{'id': 'ann', 'workload': {'rate': '8/s'}}]})
    n, total = re.search(r'(\d+) of (\d+) operations did not', report['answer']['text']).groups()
    same(int(total) - int(n), report['answer']['availability']['served'])


def an_empty_script_says_so():
    Path('s.json').write_text(json.dumps({'quorate': 1, 'protocol': 'vector-clocks', 'nodes': 3}))
    contains(cli('run', 's.json').out, 'Nothing happens, because the script is empty')


sys.exit(run_claims('/app/clauses', [
    more_than_two_faults_are_counted, the_headline_tells_what_an_operator_did,
    commands_are_told_in_order_and_never_by_an_old_configuration,
    a_fault_is_named_only_beside_what_it_can_explain,
    a_recovered_transaction_says_who_told_the_decision, a_time_of_convergence_needs_the_same_nodes,
    an_epidemic_is_told_by_its_last_update, a_leader_that_has_not_stepped_down_is_counted,
    failures_are_counted_among_the_operations_that_have_a_result,
    a_message_that_is_held_back_is_told, an_empty_script_says_so,
    generated_headlines_agree_with_their_runs, a_caption_gives_the_reason_of_the_report,
]))
