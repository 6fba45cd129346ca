#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A bad run is no success: the headline, JSON, JUnit and the exit status say the same."""

import json
import re
import sys
import xml.etree.ElementTree as tree
from collections import Counter
from pathlib import Path

import generator
import tap
import transcript
from answer_cases import load
from command import DATA, cli, contains, run_claims
from tap import same

ANY = (0, 3, 4)
LENIENT = '--no-fail-on-anomaly'
TITLES = {'Passed': 'passed', None: 'passed', 'Failed': 'failed', 'Inconclusive': 'inconclusive',
          'Anomaly reproduced': 'anomaly-reproduced', 'Anomaly found': 'anomaly-found',
          'Stuck': 'anomaly-found', 'Not checked': 'unchecked'}


def save(scenario):
    Path('s.json').write_text(json.dumps({'quorate': 1, **scenario}), encoding='utf-8')
    return 's.json'


def case(name, **changes):
    return save(load(f'statuses/{name}', **changes))


def act(at, do, **keys):
    return {'at': f'{at}ms', 'do': do, **keys}


def starter(name, *actions, **changes):
    scenario = json.loads((DATA / 'starters' / f'{name}.quorate.json').read_bytes())
    return save({**scenario, 'script': [*scenario.get('script', []), *actions], 'expect': [],
                 'until': '4s', **changes})


def report(path, status, *words):
    return cli('run', path, '-fjson', *words, status=status).json


def kinds(result):
    return [each['kind'] for each in result['findings']]


def junit(path, status, *words):
    """Maps the name of each case to its failure, error or skip, or to None."""
    suite = tree.fromstring(cli('run', path, '-fjunit', *words, status=status).out)[0]
    return {each.get('name'): next((child.tag for child in each if child.tag != 'system-out'), None)
            for each in suite.iter('testcase')}


def every_judging_command_fails_for_a_lost_write():
    path = case('lost-write')
    same(junit(path, 3)['anomaly'], 'failure')
    sweep = cli('sweep', path, '--seeds=1..3', '--failed', '-fjson', status=3).json
    same((sweep['passed'], sweep['failed']), (0, 3))
    cli('search', path, '--runs=50', '-o', 'found.json', status=3)
    assert 'lost-write' in kinds(report('found.json', ANY))
    for words in ('run',), ('monitor',), ('sweep', '--seed=1', '--failed'), ('search', '--runs=9'):
        cli(*words, path, status=3)
        cli(*words, path, LENIENT, status=0)
        cli(*words, path, LENIENT, '--fail-on-anomaly', status=3)
        cli(*words, path, '--fail-on-anomaly', LENIENT, status=0)


def exporting_or_measuring_is_no_test():
    for name in 'lost-write', 'no-crash':
        path = case(name)
        cli('sweep', path, '--seeds=1..2', '--measure=sent', status=0)
        cli('export', path, '-o', 'out.svg', status=0)


def the_monitor_counts_what_its_headline_states():
    contains(cli('monitor', case('stale-read'), '-fopenmetrics', status=3).out,
             '\nquorate_violated_models 1\n')
    cli('monitor', case('stale-read'), LENIENT, '--fail-on-alert', status=3)
    contains(cli('monitor', case('lost-disks'), '-fopenmetrics', status=3).out,
             '\nquorate_lost_writes_total 1\n')


def a_stale_read_fails_unless_it_is_by_design_or_accepted():
    tunable = json.loads((DATA / 'scenarios/quorum-stale-read.quorate.json').read_bytes())
    report(save({**tunable, 'expect': []}), 3)
    report(save({**tunable, 'until': '20s', 'ending': {'at': '10s'},
                 'options': {**tunable['options'], 'read-repair': 'asynchronous'},
                 'expect': [{'model': 'eventual'}]}), 0)
    weak = save({'protocol': 'gossip', 'nodes': list('ABC'), 'until': '9s',
                 'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}],
                 'script': [act(10, 'write', client='a', value=1), act(13, 'read', client='b')]})
    cli('check', weak, '-m', 'linearizable', status=3)
    report(weak, 0)


def an_expected_wait_does_not_account_for_a_lost_write():
    script = [act(20, 'write', client='a', value=1),
              act(500, 'write', client='a', key='y', value=2), act(507, 'crash', node='C')]
    blocked = {'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2'], 'until': '2s',
               'network': {'latency': '5ms'}, 'clients': [{'id': 'a', 'at': 'C'}], 'script': script,
               'expect': [{'measure': 'in-doubt-at-end', 'at-least': 1}]}
    same(report(save(blocked), 0)['answer']['result'], 'anomaly-reproduced')
    script.append(act(200, 'lose-disk', node=['P1', 'P2'], lasts='10ms'))
    same(kinds(report(save(blocked), 3))[0], 'lost-write')


def advice_fails_for_a_violated_requirement():
    words = 'advise', 'bank', '--run', '--data=Card locks', '--database=redis', '--seed=1'
    cli(*words, status=3)
    cli(*words, '--no-fail-on-violation', status=0)


def an_exercise_is_judged_by_its_goals(name):
    exercise = json.loads((DATA / 'scenarios' / f'{name}.quorate.json').read_bytes())
    same(report(save(exercise), 3)['solved'], False)
    same(junit('s.json', 3), {'exercise': 'failure'})
    exercise['script'] = exercise.get('script', []) + exercise['task']['solution']
    same(report(save(exercise), 0)['solved'], True)
    same(junit('s.json', 0), {'exercise': None})


def a_script_whose_faults_never_happen_is_inconclusive(name):
    path = case(name)
    answer = report(path, 4)['answer']
    same(answer['result'], 'inconclusive')
    contains(answer['text'], 'Inconclusive. ', 'No scripted fault', 'crash')
    same(junit(path, 4)['run'], 'error')
    cli('run', path, LENIENT, status=4)
    sweep = cli('sweep', path, '--seeds=1..3', '--failed', '-fjson', status=4).json
    same((sweep['passed'], sweep['undecided']), (0, 3))


def one_scripted_fault_must_happen():
    never = {'kind': 'InstallSnapshot'}
    for status, actions in (
            (0, [act(9000, 'crash', node='A'), act(900, 'pause', node='C', lasts='1ms')]),
            (4, [act(100, 'drop', message=never)]),
            (0, [act(9000, 'heal'), act(9000, 'loss', amount=0)]),
            (0, [act(900, 'partition', groups=[['@candidate', 'C'], ['A', 'B']], lasts='1ms')]),
            (0, [act(9000, 'isolate', node='A'), act(100, 'drop', message={'to': 'C'})]),
            (4, [act(4000, 'cut', **{'from': 'B', 'to': 'C'})]),
            (4, [act(900, 'lose-disk', node='@candidate')])):
        report(starter('raft', *actions), status)


def a_later_crash_is_not_the_cause_of_an_abort():
    answer = report(case('late-crash'), 0)['answer']
    contains(answer['cause']['text'], '“vote YES (T1)” that P2 sent')
    assert 'P1 crashed' not in answer['cause']['text'] + answer['text'], answer
    contains(answer['recovery']['text'], 'No write would succeed while P1 is down')


def the_headline_has_a_decision_without_the_coordinator():
    answer = report(case('three-phase'), 0)['answer']
    contains(answer['text'], 'C crashed', 'T1 committed at P1, P2 and P3')
    same((answer['availability']['grade'], answer['consistency']['grade']), ('impaired', 'good'))
    # The participants may also decide after the end, or long before the coordinator returns.
    assert 'no-service' not in kinds(report(case('three-phase', until='200ms'), ANY))
    script = load('statuses/three-phase')['script']
    script[1]['lasts'] = '20s'
    report(case('three-phase', script=script, until='30s'), 0)


def only_two_phase_commit_is_stuck_without_its_coordinator(protocol):
    """Participants that never learn the decision have open work."""
    titles = set()
    for at in range(50, 150, tap.sample_size(12, 3)):
        result = report(save({
            'protocol': protocol, 'nodes': ['C', 'P1', 'P2'], 'until': '9s',
            'network': {'latency': '20ms'}, 'clients': [{'id': 'a', 'at': 'C'}],
            'script': [act(20, 'write', client='a', value=1),
                       act(at, 'crash', node='C', **{'in-flight': 'lost'})]}), ANY, '--events=all')
        deciders = {event['at'] for event in result['events']
                    if re.match('commit|abort', event.get('note', ''))}
        is_blocked = not deciders >= {'P1', 'P2'}
        same((result['answer']['text'].startswith('Stuck'), result['exit-status']),
             (is_blocked, 3 if is_blocked else 0))
        titles.add(is_blocked)
    same(True in titles, protocol == 'two-phase-commit')


def a_committed_value_without_a_copy_is_a_lost_write(name):
    wipe = act(2000, 'lose-disk', node='@all', lasts='100ms')
    changes = {'options': {'refusals': 0}, 'script': [act(10, 'begin', node='agency'), wipe]}
    result = report(starter(name, wipe, **changes if name == 'saga' else {}), 3)
    assert 'lost-write' in kinds(result), kinds(result)


def one_lost_disk_of_several_copies_is_no_violation(name):
    nodes = json.loads((DATA / 'starters' / f'{name}.quorate.json').read_bytes())['nodes']
    wipe = act(2000, 'lose-disk', node=nodes[-1]['id'], lasts='100ms')
    result = report(starter(name, wipe), 0)
    same(result['violations'], [])
    assert not re.search('crashed|was down', result['answer']['text']), result['answer']['text']


def commit(*actions, **options):
    return save({'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2'], 'until': '3s',
                 'network': {'latency': '20ms'}, 'clients': [{'id': 'a', 'at': 'C'}],
                 'options': options, 'script': [act(20, 'write', client='a', value=1), *actions]})


def only_the_last_copy_of_a_committed_value_counts():
    """The votes are cast at about 42 ms, and the decision arrives at about 83 ms."""
    def wipe(at, *nodes):
        return act(at, 'lose-disk', node=list(nodes), lasts='5ms')

    for is_lost, actions in (
            (True, [wipe(500, 'P1'), wipe(900, 'P2')]),
            (True, [wipe(500, 'P1', 'P2'), act(1000, 'write', client='a', value=2)]),
            (True, [wipe(70, 'P1', 'P2')]),
            (False, [wipe(70, 'P1')]),
            (False, [wipe(500, 'P1'), act(1000, 'write', client='a', value=2)]),
            (False, [act(70, 'crash', node='P2'), wipe(500, 'P1')]),
            (False, [act(0, 'drop', message={'kind': 'YES', 'from': 'P1'}), wipe(70, 'P1', 'P2')])):
        result = report(commit(*actions), ANY)
        same((actions, 'lost-write' in kinds(result), result['violations']), (actions, is_lost, []))


def a_scripted_update_without_a_copy_is_a_lost_write():
    def update(at, node, value):
        return act(at, 'update', node=node, key='news', value=value)

    def gossip(*script):
        return save({'protocol': 'gossip', 'nodes': list('ABC'), 'until': '9s', 'script': script,
                     'options': {'stop': 'never'}})

    wipe_all, wipe_a = (act(4000, 'lose-disk', node=node, lasts='10ms') for node in ('@all', 'A'))
    result = report(gossip(update(10, 'A', 'old'), update(2000, 'B', 'new'), wipe_all), 3)
    contains(result['answer']['text'], 'Every copy of the committed value news = “new” was lost.')
    report(gossip(act(10, 'isolate', node='A', lasts='5s'), update(20, 'A', 'alone'), wipe_a), 3)
    report(gossip(update(10, 'A', 'spread'), wipe_a), 0)
    report(gossip(update(10, 'A', 'old'), wipe_all, update(5000, 'B', 'new')), 0)


def a_lost_disk_has_one_name():
    for name, faults in ('lost-disks', 'lost their disks'), ('all-disks', '3 lost disks'):
        text = report(case(name), 3)['answer']['text']
        contains(text, 'Every copy of the committed value x = “1” was lost', faults)
    path = case('wiped-member', until='1200ms')
    moments = [each['text'] for each in report(path, 0)['moments']]
    told = [text for text in moments if re.search('crash|disk', text)]
    assert 'crash' not in ' '.join(told), told
    transcript.check_list('wiped-member', 'moments of the fault', told, 'e2, disk')
    for view in 'figure', 'sequence', 'space-time', 'network', 'logs':
        svg = cli('export', path, '--view', view, '--at=1100ms', '--hide=legend', '-fsvg', '-o-')
        texts = re.findall('>([^<>]+)<', svg.out)
        assert any('disk lost' in text for text in texts), view
        same((view, [text for text in texts if 'crash' in text]), (view, []))
    for notation in 'mermaid', 'plantuml':
        text = cli('convert', path, '--format', notation).out
        same(re.findall('crash|disk lost|on disk', text), ['disk lost'])


def an_undecided_trace_is_no_success():
    path = Path('no-result.mmd')
    path.write_text('sequenceDiagram\nNote over a: invoke write key=x value=1\n'
                    'Note over a: return ok\nNote over a: invoke read key=x\n'
                    'Note over a: return ok\n')
    same(report(path, 4)['answer']['result'], 'inconclusive')
    same(junit(path, 4)['run'], 'error')
    cli('run', path, '--no-fail-on-anomaly', status=4)


def agrees(case):
    run = cli('run', case.path, '-fjson', status=ANY)
    answer = run.json['answer']
    title = re.match('|'.join(filter(None, TITLES)), answer['text'])
    same(TITLES[title and title[0]], answer['result'])
    same(run.status, {'failed': 3, 'anomaly-found': 3, 'inconclusive': 4}.get(answer['result'], 0))
    if answer['text'].startswith('Stuck'):
        assert any('closed' not in work and not work['harmless']
                   for work in answer['recovery']['work']), answer['text']
    cases = junit(case.path, run.status)
    same('failure' in cases.values(), answer['result'] in ('failed', 'anomaly-found'))
    if run.status != 3:
        same('error' in cases.values(), answer['result'] == 'inconclusive')
    return answer['result']


def the_title_the_result_the_status_and_junit_agree():
    print(f'# {dict(Counter(generator.check(agrees, 42, 84)))}')


STORES = ['best-effort', 'causal-store', 'chain-replication', 'last-writer-wins', 'multi-paxos',
          'paxos-commit', 'primary-backup', 'quorum-store', 'raft', 'three-phase-commit',
          'two-phase-commit']

sys.exit(run_claims('/app/statuses', [
    every_judging_command_fails_for_a_lost_write, exporting_or_measuring_is_no_test,
    the_monitor_counts_what_its_headline_states,
    a_stale_read_fails_unless_it_is_by_design_or_accepted,
    an_expected_wait_does_not_account_for_a_lost_write, advice_fails_for_a_violated_requirement,
    *((an_exercise_is_judged_by_its_goals, name)
      for name in ('task-stop-the-cluster', 'task-block-a-commit', 'task-lose-a-write')),
    *((a_script_whose_faults_never_happen_is_inconclusive, name)
      for name in ('no-crash', 'crash-after-end')),
    one_scripted_fault_must_happen, a_later_crash_is_not_the_cause_of_an_abort,
    the_headline_has_a_decision_without_the_coordinator,
    *((only_two_phase_commit_is_stuck_without_its_coordinator, protocol)
      for protocol in ('two-phase-commit', 'three-phase-commit')),
    *((a_committed_value_without_a_copy_is_a_lost_write, name)
      for name in (*STORES, 'paxos', 'saga', 'lease-lock')),
    *((one_lost_disk_of_several_copies_is_no_violation, name)
      for name in (*STORES, 'paxos') if name != 'causal-store'),
    only_the_last_copy_of_a_committed_value_counts, a_lost_disk_has_one_name,
    a_scripted_update_without_a_copy_is_a_lost_write, an_undecided_trace_is_no_success,
    the_title_the_result_the_status_and_junit_agree,
]))
