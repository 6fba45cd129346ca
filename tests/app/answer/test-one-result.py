#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A run has one result in every command, and its headline describes the run that is drawn."""

import json
import random
import re
import sys
import xml.etree.ElementTree as tree
from pathlib import Path

import generator
from answer_cases import ANSWERS, ANY_RESULT, is_success, load, operations, run
from command import DATA, cli, contains, run_claims
from svg_text import drawn_words
from tap import same

# The manual's table: the exit status, and the worst case in JUnit.
TABLE = {'failed': (3, 'failure'), 'anomaly-found': (3, 'failure'), 'inconclusive': (4, 'error'),
         'anomaly-reproduced': (0, None), 'passed': (0, None), 'unchecked': (0, 'skipped')}


def case(name, **changes):
    return load(f'one-result/{name}', **changes)


def save(scenario):
    Path('s.json').write_text(json.dumps({'quorate': 1, **scenario}), encoding='utf-8')
    return 's.json'


def act(at, do, **keys):
    return {'at': f'{at}ms', 'do': do, **keys}


def moments(report):
    return [each['text'] for each in report['moments']]


def words_of(svg):
    texts = tree.fromstring(svg).iter('{http://www.w3.org/2000/svg}text')
    return ' '.join(drawn_words(text) for text in texts).replace('\u00a0', ' ')


def words(path, *options):
    return words_of(cli('export', path, *options, '-fsvg', '-o-').bytes)


def check_commands(path):
    """Returns the result."""
    result = cli('run', path, '-fjson', status=ANY_RESULT).json
    status, worst = TABLE[result['answer']['result']]
    same(result['exit-status'], status)
    for command in ('run',), ('run', '--save=saved.json'), ('monitor',), ('monitor', '-fjson'):
        cli(*command, path, status=status)

    suite = tree.fromstring(cli('run', path, '-fjunit', status=status).out)[0]
    tags = {child.tag for each in suite.iter('testcase') for child in each}
    assert worst in tags if worst else not tags & {'failure', 'error'}, (worst, tags)
    assert worst == 'failure' or 'failure' not in tags, tags
    # A sweep asks for a test.
    cli('sweep', path, f'--seed={result["seed"]}', '--failed',
        status=4 if worst == 'skipped' else status)
    return result['answer']['result']


def every_command_has_the_status_of_the_result():
    results = generator.check(lambda each: check_commands(each.path), 12, 63)
    assert len(set(results)) > 1, results


def a_case_has_its_result(name, result):
    same(check_commands(save(case(name))), result)


def a_run_without_a_read_is_inconclusive_everywhere():
    path = save(case('no-read'))
    for command in ('check',), ('search', '--runs=9'), ('sweep', '--failed', '--seeds=1..3'):
        assert 'Tested' not in cli(*command, path, status=4).err
    cli('check', ANSWERS / 'one-result/no-reads.jsonl', status=4)
    clauses = run(case('no-read'))['answer']['clauses']
    contains(clauses[0]['text'], 'n2', 'leader')
    same(clauses[-1]['role'], 'untested')
    contains(clauses[-1]['text'], 'Linearizability', 'no read')
    contains(words(path), clauses[0]['text'], clauses[-1]['text'])


def every_diagram_of_a_document_is_checked():
    path = ANSWERS / 'one-result/two-diagrams.md'
    report = cli('check', path, '-mlinearizable', '-fjson', status=3).json
    same([each['exit-status'] for each in report['runs']], [0, 3])
    cli('check', path, '-mlinearizable', '--section=1', status=0)


def a_sweep_skips_the_facts_of_its_own_seed_too():
    done = cli('sweep', 'quorum-stale-read', '--seeds=1..100', '--failed', status=3)
    contains(done.err, '100 of 100', 'Skipped as seed-specific: Linearizability is violated')
    cli('run', 'quorum-stale-read', status=0)


def a_script_can_fail_on_a_client_that_is_not_served(name):
    """This is the step in Upgrading."""
    bounds = [{'measure': f'operations-{each}', 'at-most': 0}
              for each in ('failed', 'unknown', 'unanswered')]
    cli('run', save(case(name)), status=0)
    cli('run', save(case(name, expect=bounds)), status=3)
    cli('run', save(case('hidden-crash', expect=bounds)), status=0)


def check_counts(scenario):
    """Returns whether the answer states a number of successes."""
    report = run(scenario, '--events=all')
    history, fact = operations(report), report['answer']['availability']
    n_successes = sum(is_success(end) for _, end in history)
    stated = re.findall(r'(\d+) of \d+ operations? succeeded',
                        f'{report["answer"]["text"]}. {fact.get("text", "")}')
    for number in stated:
        same((int(number), fact['served']), (n_successes, n_successes))
    if history and all(end is not None for _, end in history) and fact.get('served', 1) == 0:
        told = {event for each in report['moments'] for event in each['events']}
        assert any(call['event'] in told or end['event'] in told for call, end in history), told
    return bool(stated)


def the_stated_successes_are_those_of_the_trace():
    assert any(generator.check(lambda each: check_counts(each.scenario), 21, 84))
    assert check_counts(case('pending-read'))
    contains(run(case('pending-read'))['answer']['text'], '2 of 3', '1 is in progress')


def add_faults(seed):
    """Returns a starter with faults of different nodes, and those nodes."""
    rng = random.Random(seed)
    name = rng.choice(['raft', 'gossip', 'two-phase-commit', 'vector-clocks', 'quorum-store'])
    scenario = json.loads((DATA / 'starters' / f'{name}.quorate.json').read_bytes())
    ids = [node if isinstance(node, str) else node['id'] for node in scenario['nodes']]
    victims = rng.sample(ids, rng.randint(2, 3))
    faults = [act(rng.randrange(900), rng.choice(['crash', 'pause', 'isolate']), node=node,
                  **rng.choice([{}, {'lasts': f'{rng.randrange(50, 900)}ms'}])) for node in victims]
    return {**scenario, 'script': scenario['script'] + faults, 'expect': [], 'until': '2s',
            'automatic-until': False}, victims


def a_headline_that_names_faults_accounts_for_all():
    n_named = 0
    for seed in generator.seeds(20, 100):
        scenario, victims = add_faults(seed)
        named = ' '.join(each['text'] for each in run(scenario)['answer']['clauses']
                         if each['role'] == 'trigger' and 'caused this' not in each['text'])
        counted = re.search(r'(\d+) (faults|crashes)', named)
        if counted:
            same((seed, int(counted[1])), (seed, len(victims)))
        elif named:
            assert all(re.search(rf'\b{node}\b', named) for node in victims), (seed, named)
        n_named += bool(named)
    assert n_named > 0


def check_spread(scenario):
    """Returns whether the run has a count."""
    report, path = run(scenario), save(scenario)
    found = [each['text'] for each in report['findings'] if each['kind'] == 'spread']
    if not found or 'no running node' in found[0]:
        return False

    n_nodes = len(scenario['nodes'])
    count = re.search(r'(\d+) of \d+ nodes', found[0])
    n_holders = int(count[1]) if count else n_nodes
    shown = words(path, '--view=spread', '--size=1400x800')
    contains(shown, f'{n_holders} of {n_nodes} nodes updated')
    same('All nodes reached' in shown, n_holders == n_nodes)
    # Only a count that an arrival has brought about is said to be reached.
    same(' reached ' in found[0], bool(re.search(r'by round \d', shown)))
    for number in re.findall(r'\(round (\d+)\)', found[0]):
        assert re.search(rf'by round {number}\b', shown), (found, shown)
    return True


def gossip_has_one_count_and_one_round():
    n_counted = 0
    for seed in generator.seeds(8, 40):
        rng = random.Random(seed)
        nodes = [f'N{i}' for i in range(rng.randint(4, 12))]
        faults = [act(rng.randrange(100, 2500), rng.choice(['crash', 'crash', 'isolate']),
                      node=node, **rng.choice([{}, {'lasts': '300ms'}]))
                  for node in rng.sample(nodes, 2)]
        n_counted += check_spread({
            'protocol': 'gossip', 'seed': seed, 'nodes': nodes, 'until': '3s',
            'options': {'interval': '100ms', 'stop': rng.choice(['never', 'counter'])},
            'script': [act(20, 'update', node='N0', key='news', value='hi'), *faults]})
    assert n_counted > 0


def a_node_that_loses_an_update_is_not_reached():
    report = run(case('forgotten'))
    contains(report['answer']['text'], 'all 5 nodes by 1.38 s')
    contains(' '.join(moments(report)), 'B crashes. “hello” is left on 2 of 5',
             'B has “hello” again')
    assert check_spread(case('forgotten')) and check_spread(case('lost-earlier'))
    contains(words(save(case('forgotten')), '--view=spread', '--size=1400x800'), '5 useful')
    assert 'all 5' not in json.dumps(run(case('lost-earlier'))['findings'])


def a_headline_has_the_point(name, *parts):
    contains(run(case(name))['answer']['text'], *parts)


def a_message_has_one_name():
    report, name = run(case('hidden-crash')), '“vote granted (term 1)”'
    contains(report['answer']['text'], name, 'C crashed')
    contains(' '.join(moments(report)), name)
    contains(words(save(case('hidden-crash'))), 'vote granted')


def a_retry_that_meets_its_own_locks_is_not_served():
    report = run(case('own-retry'))
    same(report['answer']['availability']['served'], 0)
    contains(' '.join(moments(report)), 'T1 has locked a key of T101')


def a_wait_does_not_depend_on_chance():
    assert 'chance' not in json.dumps(run(case('isolated-leader'))['caveats'])


def a_disturbance_has_a_cause_and_a_remedy(name, remedy):
    report = cli('run', save(case(name)), '-fjson', status=0).json['answer']
    same(([each['path'] for each in report['cause']['members']], report['remedies'][0]['id']),
         ([f'script.{i}' for i, action in enumerate(case(name)['script'])
           if action['do'] in ('partition', 'pause')], remedy))
    cured = cli('run', 's.json', '-fjson', *report['remedies'][0]['arguments'].split(), status=0)
    assert 'cause' not in cured.json['answer']


def a_promotion_can_be_a_cause():
    answer = run(case('wrong-replica'))['answer']
    promotion = next(each for each in answer['cause']['members'] if each['path'] == 'script.5')
    contains(promotion['text'], 'promoted R2')
    contains(answer['text'], promotion['text'])


def the_moments_end_what_they_begin():
    told = ' '.join(moments(run(case('long-pause'))))
    contains(told, 'A suspects B', 'A trusts B again', 'C trusts B again')
    contains(moments(run(case('held')))[-1], 'C', 'B:1')
    contains(' '.join(moments(run(case('two-failovers')))), 'B begins to take over')


def a_refutation_ends_a_suspicion():
    report = run({'protocol': 'swim', 'nodes': list('ABCD'), 'until': '30s',
                  'network': {'latency': '10ms'},
                  'script': [act(2000, 'isolate', node='C', lasts='1500ms')]}, '--events=all')
    told = {event for each in report['moments'] for event in each['events']}
    suspects = set(re.findall(r'suspects (\w)', ' '.join(moments(report))))
    refutations = [each for each in report['events'] if each['text'].startswith('refutes')]
    assert len(suspects) > 1
    for node in suspects:
        first = next(each for each in refutations if each['at'] == node)
        assert {first['event'], first['cause']} & told, (node, moments(report))


def a_hold_does_not_outlast_a_crash():
    report = run({
        'protocol': 'causal-broadcast', 'nodes': list('ABC'), 'until': '3s',
        'network': {'latency': '10ms'}, 'options': {'recovery': 'status'},
        'script': [act(0, 'drop', message={'from': 'A', 'to': 'C'}),
                   act(10, 'broadcast', node='A', value='q'),
                   act(40, 'broadcast', node='B', value='a'),
                   act(60, 'crash', node='C', lasts='500ms')]})
    contains(' '.join(moments(report)), 'C holds back')
    assert 'at 50 ms' not in report['answer']['text']


def wrong_suspicions_are_all_counted():
    scenario = case('long-pause')
    report = run(scenario, '--events=all')
    n_suspicions = sum(each['text'].startswith('suspects') for each in report['events'])
    contains(report['answer']['text'], f'{n_suspicions} such mistakes in all')


def no_headline_denies_the_entry_of_a_log():
    assert 'no value' not in run(case('stored'))['answer']['text']


def slides_have_the_clocks_of_their_figure():
    cli('export', save(case('merge')), '--steps', '--pages', '-o', 'merge.svg')
    slides = [words_of(path.read_bytes()) for path in Path().glob('merge-*.svg')]
    assert len(slides) > 5 and any('{X:2,Y:1}' in each for each in slides)
    assert not any(re.search(r'\[\d+,\d+\]', each) for each in slides)


def a_skipped_check_is_blamed_only_where_it_matters():
    """The reply reaches only A before the end, and A has the post."""
    links = [{'from': node, 'to': 'C', 'latency': '900ms'} for node in 'AB']
    report = run({
        'protocol': 'causal-store', 'fault': 'skip-dep-check', 'until': '200ms',
        'nodes': list('ABC'), 'network': {'latency': '10ms', 'links': links},
        'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B'}],
        'script': [act(10, 'write', client='alice', key='post', value=1),
                   act(50, 'read', client='bob', key='post'),
                   act(80, 'write', client='bob', key='reply', value=2)]})
    assert 'A breaks' not in report['answer']['text'] + ' '.join(moments(report))


def new_writes_a_starter_or_a_copy():
    cli('new', 'raft', '-o', 'starter.json')
    same(Path('starter.json').read_bytes(), cli('new', 'raft').bytes)
    for name, status in ('task-stop-the-cluster', 3), ('raft-stale-read', 0):
        cli('new', '--from', name, '-o', 'copy.json', status=0)
        original, copy = (cli('run', each, '-fjson', status=status).json
                          for each in (name, 'copy.json'))
        same((copy['digest'], copy['answer']), (original['digest'], original['answer']))
    cli('new', 'raft', '--from', 'raft-stale-read', status=2)
    cli('new', '--from', 'no-such-scenario', '-o', 'none.json', status=1)
    assert not Path('none.json').exists()


sys.exit(run_claims('/app/one-result', [
    every_command_has_the_status_of_the_result,
    *((a_case_has_its_result, name, result) for name, result in (
        ('participant-down', 'passed'), ('participant-back-later', 'passed'),
        ('no-quorum-short', 'passed'), ('no-quorum-long', 'anomaly-found'),
        ('commit-blocked', 'anomaly-found'), ('two-primaries', 'anomaly-found'),
        ('lost-after-end', 'anomaly-found'), ('missed-drop', 'inconclusive'),
        ('no-read', 'inconclusive'))),
    a_run_without_a_read_is_inconclusive_everywhere, every_diagram_of_a_document_is_checked,
    a_sweep_skips_the_facts_of_its_own_seed_too,
    *((a_script_can_fail_on_a_client_that_is_not_served, name)
      for name in ('participant-down', 'no-quorum-short')),
    the_stated_successes_are_those_of_the_trace, a_headline_that_names_faults_accounts_for_all,
    gossip_has_one_count_and_one_round, a_node_that_loses_an_update_is_not_reached,
    (a_headline_has_the_point, 'quorum-returns', 'A had no quorum'),
    (a_headline_has_the_point, 'orphan-commits', 'a later read returned'),
    (a_headline_has_the_point, 'rejoined', 'C returned'),
    (a_headline_has_the_point, 'inflated-term', 'D deposed A'),
    a_message_has_one_name, a_retry_that_meets_its_own_locks_is_not_served,
    a_wait_does_not_depend_on_chance,
    (a_disturbance_has_a_cause_and_a_remedy, 'inflated-term', 'pre-vote'),
    (a_disturbance_has_a_cause_and_a_remedy, 'long-pause', 'acceptable-pause'),
    a_promotion_can_be_a_cause, the_moments_end_what_they_begin,
    a_refutation_ends_a_suspicion, a_hold_does_not_outlast_a_crash,
    wrong_suspicions_are_all_counted,
    no_headline_denies_the_entry_of_a_log, slides_have_the_clocks_of_their_figure,
    a_skipped_check_is_blamed_only_where_it_matters, new_writes_a_starter_or_a_copy,
]))
