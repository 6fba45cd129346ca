#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Sweeps, searches, the monitor and JUnit report the anomalies that "run" reports."""

import json
import sys
import xml.etree.ElementTree as tree
from collections import Counter
from pathlib import Path

import generator
from command import cli, contains, run_claims, write_variant
from tap import same

FLAG = '--fail-on-anomaly'
LENIENT = '--no-fail-on-anomaly'
ANY = (0, 3, 4)
LOST = 'failover-loses-write.json'
BLOCKED = 'blocked-commit.json'


def harm_of(report, standings=('harm', 'violated')):
    return {(each['kind'], each['title']) for each in report['findings']
            if each['standing'] in standings and not each['expected']}


def without_majority():
    """Nothing is asked of this cluster, so only the test of recovery finds it stuck."""
    Path('idle.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'nodes': list('ABC'), 'until': '1100ms',
        'script': [{'at': '1s', 'do': 'crash', 'node': node} for node in 'ABC']}), encoding='utf-8')
    return 'idle.json'


def a_sweep_names_its_anomalies():
    for name, kind in ((LOST, 'lost-write'), (BLOCKED, 'in-doubt')):
        words = ('sweep', name, '--seeds', '3..7')
        text = cli(*words, '--failed', LENIENT, '-f', 'tsv')
        same(text.out, '')
        contains(text.err, 'Anomaly found in 5 of 5 runs', '5 runs, first with seed 3',
                 'Recovery was not tested')
        assert 'Passed' not in text.err, text.err
        report = cli(*words, '--failed', LENIENT, '-f', 'json').json
        same([report[key] for key in ('passed', 'failed', 'findings')], [5, 0, []])
        same(report['anomalies']['kinds'][0]['kind'], kind)
        same([run['seed'] for run in report['anomalies']['runs']], [3, 4, 5, 6, 7])
        report = cli(*words, '--failed', '-f', 'json', status=3).json
        same([report['passed'], report['failed'], len(report['findings'])], [0, 5, 5])
        assert 'anomalies' not in cli(*words, '--measure', 'sent', '-f', 'json').json


def a_lenient_sweep_does_not_test_recovery():
    words = ('sweep', without_majority(), '--seeds', '1..3', '--failed', '-f', 'json')
    for option, status, n in ((LENIENT, 0, 0), (FLAG, 3, 3)):
        found = cli(*words, option, status=status).json['anomalies']
        same([found['count'], found['recovery-tested'], found['examined']], [n, n, 3])


def a_sweep_counts_each_setting_and_seed():
    ends, seeds = ('10ms', '8s'), (1, 2, 3)
    runs = {(end, seed): harm_of(cli('run', LOST, '--set', f'until={end}', '--seed', str(seed),
                                     '-f', 'json').json) for end in ends for seed in seeds}
    assert any(runs.values()) and not all(runs.values()), runs
    found = cli('sweep', LOST, '--set', f'until={",".join(ends)}', '--seeds', '1..3', FLAG,
                '-f', 'json', status=3).json['anomalies']
    same([(run['set']['until'], run['seed']) for run in found['runs']],
         [run for run, harm in runs.items() if harm])
    same({(each['kind'], each['title']): each['count'] for each in found['kinds']},
         dict(Counter(each for harm in runs.values() for each in harm)))


def write_parts(*words):
    names = ['part-1.json', 'part-2.json']
    for i, name in enumerate(names, 1):
        Path(name).write_bytes(cli(*words, '--part', f'{i}/2').bytes)
    return names


def parts_keep_their_anomalies():
    for option, status in ((LENIENT, 0), (FLAG, 3)):
        words = ('sweep', LOST, '--seeds', '1..5', '--failed', option, '-f', 'json')
        same(cli(*words, '--join', *write_parts(*words), status=status).json,
             cli(*words, status=status).json)


def parts_without_the_test_do_not_pass_it():
    words = ('sweep', without_majority(), '--seeds', '1..4', '--failed', LENIENT)
    parts = write_parts(*words)
    contains(cli(*words, FLAG, '--join', *parts, status=4).err, 'Recovery was not tested')
    part = json.loads(Path(parts[0]).read_bytes())
    del part['harm']
    Path(parts[0]).write_text(json.dumps(part), encoding='utf-8')
    joined = cli(*words, '-f', 'json', '--join', *parts)
    same(joined.json['anomalies']['examined'], 2)
    contains(joined.err, 'Anomalies are unknown')
    for damage in (3, [{}], [{}, None], [{}, {'recovery': 1}], [{}, {'findings': [{'kind': 1}]}]):
        write_variant(parts[0], parts[0], harm=damage)
        contains(cli(*words, '--join', *parts, status=1).err, parts[0])


def junit_fails_unless_it_is_lenient():
    for options, status, failures in (((LENIENT,), 0, []), ((), 3, ['lost-write'])):
        suite = tree.fromstring(cli('run', LOST, '-f', 'junit', *options, status=status).out)[0]
        same([each.get('type') for each in suite.iter('failure')], failures)
        contains(suite.findtext('system-out'), 'Lost write', 'Availability')


def an_expected_anomaly_does_not_fail():
    name = write_variant('expected.json', LOST,
                         expect=[{'model': 'linearizable', 'verdict': 'violated'}])
    for words in (('run',), ('monitor',), ('sweep', '--seed', '1')):
        cli(*words, LOST, FLAG, status=3)
        cli(*words, name, FLAG)


def a_search_finds_a_kind_of_harm():
    for name, kind, n_faults in (('two-phase-commit', 'in-doubt', 1), (LOST, 'lost-write', 2),
                                 ('two-phase-commit', 'was-in-doubt', 1),
                                 ('raft-election', 'no-leader', 3)):
        report = cli('search', name, '--for', kind, '-o', 'found.json', '-f', 'json', status=3).json
        assert report['faults'] <= n_faults, report
        run = cli('run', 'found.json', FLAG, '-f', 'json', status=3).json
        assert kind in dict(harm_of(run)), run['findings']
        same([each for each in run['warnings'] if each['id'] == 'anchor-order'], [])


def a_search_refuses_what_it_cannot_find():
    contains(cli('search', 'raft-election', '--for', 'in-doubt', status=2).err, 'no-leader')
    contains(cli('search', BLOCKED, '--for', 'in-doubt', '--every-order', status=2).err,
             '--every-order')
    same(cli('search', 'two-phase-commit', '--for', 'mixed-decisions', '--runs', '50',
             '-f', 'json').json['passed'], 50)


def a_search_mentions_the_anomaly_of_its_scenario():
    same(cli('search', BLOCKED, '--runs', '5', '-f', 'json').json['anomaly']['kind'], 'in-doubt')
    assert 'anomaly' not in cli('search', 'two-phase-commit', '--runs', '5', '-f', 'json').json


def commands_agree(case):
    run = cli('run', case.path, FLAG, '-f', 'json', status=ANY)
    result = run.json['answer']['result']
    is_found = result == 'anomaly-found'
    junit = cli('run', case.path, LENIENT, '-f', 'junit', status=ANY)
    same(run.status, 3 if is_found else junit.status)
    monitor = cli('monitor', case.path, FLAG, '-f', 'json', status=ANY)
    same((monitor.status, harm_of(monitor.json)), (run.status, harm_of(run.json)))
    sweep = cli('sweep', case.path, '--seed', str(run.json['seed']), FLAG, '-f', 'json', status=ANY)
    swept = {(each['kind'], each['title']) for each in sweep.json['anomalies']['kinds']}
    if result == 'failed':
        # What fails the run is counted as a failure, and only its other harm as an anomaly.
        assert harm_of(run.json, ['harm']) <= swept <= harm_of(run.json), swept
        same(sweep.status, 3)
    else:
        same((sweep.status == 3, swept), (is_found, harm_of(run.json) if is_found else set()))
    contains(tree.fromstring(junit.out)[0].findtext('system-out'), *dict(swept).values())
    return result


def all_commands_report_the_same_harm():
    results = Counter(generator.check(commands_agree, 7, 42))
    print(f'# {dict(results)}')


sys.exit(run_claims('/app/anomalies', [
    a_sweep_names_its_anomalies, a_lenient_sweep_does_not_test_recovery,
    a_sweep_counts_each_setting_and_seed, parts_keep_their_anomalies,
    parts_without_the_test_do_not_pass_it, junit_fails_unless_it_is_lenient,
    an_expected_anomaly_does_not_fail, a_search_finds_a_kind_of_harm,
    a_search_refuses_what_it_cannot_find, a_search_mentions_the_anomaly_of_its_scenario,
    all_commands_report_the_same_harm]))
