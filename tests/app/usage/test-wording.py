#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Help, the layout of the run report, checker sentences, and the ids that replace prose in JSON."""

import json
import os
import re
import shlex
import sys
from pathlib import Path

import transcript
from command import cli, contains, run_claims
from tap import Skip, same, sample

SAFETY = {'invariant': 'election-safety'}


def scenario(name='one.json', **changes):
    Path(name).write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'nodes': {'count': 1}, 'until': '2s',
        'clients': [{'id': 'alice'}],
        'script': [{'at': '1s', 'do': 'read', 'client': 'alice'},
                   {'at': '1.5s', 'do': 'write', 'client': 'alice', 'value': 1}],
        **changes}), encoding='utf-8')
    return name


def spectrum_explains_the_words_of_its_table():
    table, _, notes = cli('spectrum', '-v', '--seeds', '2').out.partition('Results for 2 seeds')
    explained = re.findall(r'“([^”]+)”\s+means', notes)
    same(explained, ['Guaranteed', 'Held'])
    contains(table, 'guaranteed')


def help_has_a_description_and_working_examples():
    commands = re.findall(r'^  (\w+) ', cli('--help').out, re.M)
    contains(commands, 'run', 'spectrum')
    link = cli('handout', 'task-stop-the-cluster', '--link', 'https://example.org/').out
    Path('answers.csv').write_text(link, encoding='utf-8')
    for command in commands:
        _, description, *groups, examples = cli(command, '--help').out.split('\n\n')
        options = ''.join(groups)
        assert description.endswith('.'), description
        contains(options, '--help')
        assert 'without it' not in options, options
        lines = [shlex.split(line) for line in examples.replace('\\\n', '').splitlines()[1:]]
        same([words[:2] for words in lines], [['quorate-cli', command]] * 2)
        # The examples of "test" need a program; test-maelstrom.py runs them.
        for words in sample(lines, 2) if command != 'test' else []:
            finds_violation = 'quorum-stale-read' in words and 'linearizable' in words
            cli(*words[1:], status=3 if finds_violation else 0)


def run_leads_with_the_result():
    def first_line(status=0, **changes):
        return cli('run', '-v', scenario(**changes), status=status).out.splitlines()[0]

    assert first_line().startswith('Passed. ')
    same(first_line(expect=[SAFETY, {'model': 'linearizable'}]), first_line())
    transcript.check('unmet-measure', 'headline',
                     first_line(3, expect=[{'measure': 'lost', 'is': 7}]), 'Failed, lost is 7, 0')
    contains(first_line(4, limits={'events': 3}), 'Inconclusive: The run was cut short: the limit')
    contains(cli('run', 'quorum-stale-read').out.splitlines()[0], 'Anomaly reproduced')


def counters_are_single_numbers():
    text = cli('run', '--verbose', scenario()).out
    assert re.search(r'^  operations-ok +2$', text, re.M), text
    assert re.search(r'^  read-latency \(2 equal samples\) +21 ms$',
                     cli('run', '-v', 'quorum-strict').out, re.M)
    assert re.search(r'^  commit-latency +\d+( +[\d.]+ \w+){5}$',
                     cli('run', '-v', 'raft-leader-crash').out, re.M)


def plurals_agree():
    contains(cli('run', '-v', scenario()).out, '1 node, 1 client,')
    contains(cli('run', '-v', scenario(nodes={'count': 3}, clients=[], script=[])).out,
             '3 nodes, 0 clients,')
    contains(cli('search', scenario(), '--runs', '1').err, 'no violation found in 1 run\n')


def empty_read_differs_from_a_write():
    file = scenario(expect=[{'client': 'alice'}, {'client': 'alice', 'nth': 2}])
    findings = [each['finding'] for each in cli('run', file, '-fjson').json['expectations']]
    transcript.check_list('empty-read', 'findings', findings, 'read, empty', 'ok, “1”')
    contains(cli('run', file, '--events', 'all').out, 'ok: (empty)')


def ids_survive_edits_and_translation():
    expect = [{'model': 'linearizable', 'client': 'alice'}, {'client': 'alice'},
              {'client': 'alice', 'nth': 2}, {'measure': 'lost', 'is': 0},
              {'field': 'term', 'node': '@leader', 'is': 1},
              {'count': {'timer': 'election'}, 'at-least': 1}]
    ids = ['model:linearizable:1', 'client:alice:1', 'client:alice:2', 'measure:lost:1',
           'field:term:1', 'count:election:1']
    english = cli('run', scenario(expect=expect), '-fjson').json
    german = cli('run', scenario(expect=[SAFETY, *expect]), '-fjson',
                 env={**os.environ, 'LANGUAGE': 'de', 'LC_ALL': 'C.UTF-8'}).json
    same([each['id'] for each in english['expectations']], ids)
    same([each['id'] for each in german['expectations']], ['invariant:election-safety:1', *ids])


def stored_filters_match_in_every_language():
    def events(language):
        report = cli('run', 'swim-partition', '--only', 'declares', '-fjson',
                     env={**os.environ, 'LANGUAGE': language, 'LC_ALL': 'C.UTF-8'})
        same(report.err, '')
        return report.json['events']

    if 'Usage' in cli('--help', env={**os.environ, 'LANGUAGE': 'de', 'LC_ALL': 'C.UTF-8'}).out:
        raise Skip('this C library translates nothing in the locale C.UTF-8')
    english, german = events('en'), events('de')
    assert english and 'declares' not in german[0]['text'], german[:1]
    same([each['time'] for each in german], [each['time'] for each in english])


def an_itf_violation_has_one_id_in_every_language():
    Path('t.itf.json').write_text(json.dumps({
        '#meta': {'format': 'ITF', 'status': 'violation'}, 'vars': ['n'],
        'states': [{'n': 0}, {'n': 1}]}), encoding='utf-8')
    for language in 'en', 'de':
        report = cli('run', 't.itf.json', '-fjson', status=3,
                     env={**os.environ, 'LANGUAGE': language, 'LC_ALL': 'C.UTF-8'}).json
        same([each['invariant'] for each in report['violations']], ['property'])


def notes_have_the_ids_that_scenarios_use():
    events = cli('run', scenario(), '-fjson', '--events', 'all').json['events']
    notes = [each['note'] for each in events if each['kind'] == 'note']
    assert notes
    cli('run', scenario(expect=[{'count': {'note': note}, 'is': notes.count(note)}
                                for note in sorted(set(notes))]))


def violation(model, *operations, **extra):
    """Checks operations (process, function, value) that do not overlap."""
    lines = [json.dumps({'process': process, 'type': kind, 'f': function, 'value': value, **extra})
             for process, function, value in operations for kind in ('invoke', 'ok')]
    return cli('check', '-', '--model', model, '-fjson', input='\n'.join(lines).encode(),
               status=3).json['models'][0]['sentence']


def sentences_label_numbers():
    stale = [(0, 'write', 1), (0, 'write', 2), (1, 'read', 1)]
    for name, text, facts in (
            ('stale-read', violation('linearizable', *stale),
             'Stale read, process 1 read 1, process 0, 2'),
            ('stale-read-of-a-key', violation('linearizable', *stale, key=3),
             'Stale read, process 1 read 1, key 3, process 0, 2'),
            ('thin-air-read', violation('linearizable', (1, 'read', 5)),
             'Thin-air read, process 1 read 5'),
            ('future-read', violation('linearizable', (1, 'read', 5), (0, 'write', 5)),
             'Future read, process 1 read 5, process 0')):
        transcript.check(name, 'sentence', text, facts)
    contains(violation('serializable', (0, 'txn', [['r', 1, None], ['w', 2, 1]]),
                       (1, 'txn', [['r', 2, None], ['w', 1, 1]])),
             'Write skew (G2-item): T1 read an empty value from key 1, missing the later value 1',
             '(T1: process 0, line 2; T2: process 1, line 4)')


def explanation_labels_numbers():
    history = b'0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write 2\n0 :ok :write 2\n' \
              b'1 :invoke :read nil\n1 :ok :read 1\n'
    words = ('check', '-', '--model=linearizable', '--explain')
    contains(cli(*words, input=history, status=3).out, '#0  process 0, line 2: write 1\n',
             '#1 → #2')
    contains(cli(*words, '-fjson', input=history, status=3).out, '"0: write := 1"')


def timeout_is_blamed_on_its_own_request():
    def why(event):
        return cli('run', 'quorum-strict', f'--why={event}').out.split('Why event')[1]

    # Events 48 and 56 are the timers of requests that had succeeded; 51 is a real timeout.
    for event, request in ((48, 'write cart = milk at 100 ms'), (56, 'read cart at 500 ms')):
        contains(why(event), request)
        assert 'partition' not in why(event), why(event)
    contains(why(51), '“Write (cart = milk, tea at 300 ms)” from A did not reach C', 'partition')


def events_are_self_explanatory():
    def events(file):
        return cli('run', file, '--events=all').out

    swap = {'at': '1s', 'do': 'compare-and-set', 'client': 'alice', 'expected': 100, 'value': 20}
    contains(events(scenario(script=[swap])), 'compare-and-set x: 100 → 20')
    contains(events('quorum-strict'), 'from A to C: blocked by partition')
    contains(events(scenario(protocol='two-phase-commit', nodes={'count': 3})), 'commits T1')
    contains(events(scenario(protocol='swim', nodes={'count': 3}, clients=[], script=[
        {'at': '1s', 'do': 'crash', 'node': 'n2', 'lasts': '100ms'}])), 'generation on disk')


def exploration_states_its_result():
    result = cli('sweep', scenario(), '--failed', '--seeds=1..3')
    same(result.err.splitlines()[0], 'Passed: 3 of 3 runs')
    assert 'Passed' not in result.out, result.out
    assert 'Passed' not in cli('sweep', scenario(limits={'events': 3}), '--failed', status=4).err
    file = scenario(expect=[{'measure': 'sent', 'is': 0, 'scope': 'guarantee'}])
    contains(cli('search', file, status=3).err, 'The violation occurs without any faults.')


def defaults_are_stated():
    endless = b'{"quorate": 1, "protocol": "raft", "nodes": ["A", "B"]}'
    contains(cli('run', '-', input=endless).out, 'stopped at 10 s')
    contains(cli('run', '-v', '-', input=endless).out, '10 s of', 'stopped at the default duration')
    same(cli('run', '-', '-fjson', input=endless).json['status'], 'in progress')
    text = cli('describe', 'raft').out
    assert 'default' not in text.split('(default: all servers)\n')[1].splitlines()[0], text


def errors_point_to_the_remedy():
    contains(cli('run', 'raft-electon', status=1).err,
             'no such file or bundled scenario; did you mean “raft-election”?')
    contains(cli('sweep', status=2).err, 'Try “quorate-cli sweep --help”.')
    contains(cli('swep', status=2).err, 'Try “quorate-cli --help”.')


sys.exit(run_claims('/app/wording', [
    help_has_a_description_and_working_examples, run_leads_with_the_result,
    counters_are_single_numbers, plurals_agree, empty_read_differs_from_a_write,
    ids_survive_edits_and_translation, notes_have_the_ids_that_scenarios_use,
    sentences_label_numbers, explanation_labels_numbers, timeout_is_blamed_on_its_own_request,
    events_are_self_explanatory, exploration_states_its_result, defaults_are_stated,
    errors_point_to_the_remedy, an_itf_violation_has_one_id_in_every_language,
    spectrum_explains_the_words_of_its_table, stored_filters_match_in_every_language,
], sample_step=2))
