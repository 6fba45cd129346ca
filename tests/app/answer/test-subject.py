#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The headline, its cause, the caption and the instant of a state view follow one subject."""

import json
import random
import re
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

import transcript
from answer_cases import ANY_RESULT, MS, load, operations, path_of, run
from command import cli, contains, run_claims
from tap import same

# The facts of each headline.
HEADLINES = {
    'added-voter': 'Passed, H, voter, partition, 750 ms, G replaced A, 577.6 ms',
    'behind': 'Passed, S5 and S1, crash, term 2, S3 and S4, 1 against 3, S2 replaced S1, '
              '640.3 ms, 190.3 ms',
    'catchup': 'Passed, S3, 550 ms, S1, entry 2, 715.6 ms, x = “3”, y = “9”, 728.7 ms',
    'chain': 'Passed, B and C, crash, M, remove, 2.3 s, ann, read y, 1.06 s',
    'dinner': 'Passed, Dana, siblings, 189.2 ms, Tue, Thu',
    'halted': 'Passed, Cy, crash, halt, 95 ms',
    'idle-fault': 'Passed, crash, C replaced A, 610.8 ms, 210.8 ms, duplicated',
    'late-release': 'Failed, token 2, job1, pause, 700 ms',
    'load-failover': 'Passed, 1 s, B replaced A, 2.481 s, 481.3 ms, read x, 1.024 s',
    'no-majority': 'Passed, B and C, crash, restart, no quorum, 2.4 s, ann, x = 2, 1.485 s',
    'other-key': "Passed, alice's write x = “1”, discard, bob, “2”",
    'other-siblings': 'Passed, P1.2, milk, P3.1, eggs, concurrent, 3',
    'other-version': "Passed, alice's write x = “1”, discard, bob, x = “2”, y = “4”, 153.4 ms",
    'released': 'Passed, Oslo, Tokyo, 450 ms, Lima, 300 ms, post = “lost”, reply = “found”, '
                '707.8 ms',
    'resolved-siblings': 'Passed, phone, bread, eggs, milk, 265.5 ms, x = “tea”, 504.1 ms',
    'silent-participant': 'Passed, P2, crash, T1, commit, C and P1, doubt, 40 ms',
    'split-decision': 'Failed, T1, committed at C and P1, aborted at P2 and P3, partition',
    'stranded-update': 'Stuck, B, news, crash',
    'tail': 'Passed, S3, crash, master, remove, 600 ms, user, x = 7, 429.5 ms',
    'two-isolations': 'P1, isolat, 1 s, T1, abort, ann, refus, x = 1, 20 ms',
    'veto': 'Passed, south votes, abort, T1, 26.8 ms, bank, north, west',
}
# The node and the words of the event that a headline describes in the present tense.
STEPS = {
    'resolved-siblings': ('phone', 'siblings of x: bread | eggs | milk'),
    'veto': ('south', 'votes to abort T1'),
}
UNITS = {'ms': MS, 's': 1000 * MS}
TIME = r'([\d.]+)\s(ms|s)\b'
NODES = r'n\d(?:(?:, | and )n\d)*'
FAULT = re.compile(rf'(?:({NODES}) (crashed|was down|was paused|was isolated)|'
                   rf'A partition (cut off) ({NODES}))(?: for {TIME})?')


def plain(text):
    return ' '.join(text.split())


def drawn_text(name, *words):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / 'picture.svg'
        cli('export', path_of(f'subject/{name}'), '-o', str(path), *words)
        return plain(' '.join(''.join(each.itertext())
                              for each in ElementTree.parse(path).iterfind('.//{*}text')))


def headline_of(name):
    return plain(run(load(f'subject/{name}'))['answer']['text'])


def case_has_its_headline(name):
    transcript.check(name, 'headline', headline_of(name), HEADLINES[name])


def the_report_and_the_caption_have_the_headline(name):
    headline = headline_of(name)
    contains(plain(cli('run', path_of(f'subject/{name}'), status=ANY_RESULT).out), headline)
    contains(drawn_text(name), re.sub(r'^(Passed\.|[\w ]+:) ', '', headline))


def a_step_in_the_present_tense_has_the_time_of_its_event(name):
    node, words = STEPS[name]
    report = run(load(f'subject/{name}'), '--events=all')
    said = re.search(rf'\(at {TIME}\)', plain(report['answer']['text']))
    event = next(each for each in report['events']
                 if each.get('at') == node and words in each['text'])
    assert abs(event['time'] - float(said[1]) * UNITS[said[2]]) < MS / 10, event


def a_partition_is_named_before_the_conflict():
    text = plain(run(load('subject/add-wins'))['answer']['text'])
    assert text.startswith('Passed. A partition cut off B for 1 s. '), text
    contains(text, 'B stores the addition of “tea”, which overrides its concurrent removal')


def abort_after_crash(n_before, n_after):
    """The coordinator crashes after all have voted on one write, and the other writes commit."""
    def writes(start, n):
        return [{'at': f'{start + 100 * i}ms', 'do': 'write', 'client': 'ann', 'key': 'x',
                 'value': start + i} for i in range(n)]

    crash = 100 * n_before + 40
    report = run({
        'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', *(f'P{i}' for i in range(39))],
        'clients': [{'id': 'ann', 'at': 'C'}],
        'network': {'latency': '20ms', 'client-latency': '5ms'},
        'script': [*writes(0, n_before + 1), *writes(crash + 3000, n_after),
                   {'at': f'{crash}ms', 'do': 'crash', 'node': 'C', 'lasts': '1s'}]})
    assert sum(report['counts'].values()) > 20_000
    return plain(report['answer']['text'])


def a_long_run_blames_no_participant_for_an_abort():
    contains(abort_after_crash(80, 0), 'C has no record of T81, so it presumes “abort”')
    text = abort_after_crash(0, 80)
    assert '1 aborted' in text and ' aborts ' not in text, text


def a_stale_read_is_not_blamed_on_a_failed_attempt_of_the_writer():
    """The writer tries N1 and N2, which it cannot reach, before it finds the new leader."""
    report = run({
        'quorate': 1, 'protocol': 'raft', 'nodes': ['N1', 'N2', 'N3', 'N4', 'N5'], 'until': '5s',
        'options': {'reads': 'local'}, 'expect': [{'model': 'linearizable'}],
        'clients': [{'id': 'ann', 'at': 'N4'}, {'id': 'bob', 'at': 'N2'}],
        'script': [{'at': '20ms', 'do': 'fire', 'node': 'N1', 'timer': 'election'},
                   {'at': '300ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1},
                   {'at': '1s', 'do': 'partition', 'groups': [['N1', 'N2'], ['N3', 'N4', 'N5']]},
                   {'at': '1.1s', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 2},
                   {'at': '4s', 'do': 'read', 'client': 'bob', 'key': 'x'}]}, '--events=all')
    losses = [each for each in report['events'] if each['kind'] == 'lose' and each['at'] == 'N2']
    assert any('write x = 2 from ann' in event['text'] for event in losses)
    said = re.search(rf'was lost at {TIME}', json.dumps(report['answer'], ensure_ascii=False))
    blamed = min(losses, key=lambda event: abs(event['time'] - float(said[1]) * UNITS[said[2]]))
    contains(blamed['text'], 'AppendEntries')


def the_side_with_fewer_voters_is_cut_off():
    contains(plain(run(load('subject/spare-side'))['answer']['text']), 'cut off A, D and E for')


def an_update_that_only_a_crashed_node_has_is_not_overwritten():
    text = json.dumps(run(load('subject/stranded-update'))['findings'], ensure_ascii=False)
    contains(text, 'no running node has it at the end; 1 node has “cat”')


def harm_to_decisions_precedes_the_earlier_invariant():
    report = run(load('subject/split-decision'))
    same(report['answer']['result'], 'failed')
    same([each['kind'] for each in report['findings'][:2]], ['mixed-decisions', 'invariant'])


def a_named_invariant_stays_first():
    report = run(load('subject/split-decision', expect=[{'invariant': 'nonblocking'}]))
    contains(report['answer']['text'], 'while P2 was still in the wait state')


def the_figure_draws_the_refusal():
    contains(drawn_text('behind'), 'vote refused')


def a_state_view_shows_the_outcome():
    events = run(load('subject/behind'), '--events=all')['events']
    win = [each for each in events if 'becomes leader' in each['text']][-1]
    shown = re.search(f'State at {TIME}', drawn_text('behind', '--view', 'network'))
    assert abs(float(shown[1]) * UNITS[shown[2]] - win['time']) < MS / 100, shown[0]


def faulty_scenario(seed):
    """The faults follow one another, and only the last one may last."""
    rng = random.Random(seed)
    nodes = ['n1', 'n2', 'n3', 'n4', 'n5']
    script = []
    for nth, node in enumerate(rng.sample(nodes, rng.randint(1, 3))):
        start = 500 + 700 * nth
        kind = rng.choice(['crash', 'crash', 'pause', 'isolate'])
        script += [{'at': f'{start}ms', 'do': kind, 'node': node,
                    'lasts': f'{rng.randrange(100, 600, 10)}ms'},
                   {'at': f'{start + 20}ms', 'do': 'write', 'client': 'ann', 'key': 'x',
                    'value': nth + 1}]
    if rng.random() < 0.4:
        del script[-2]['lasts']
    return {'protocol': rng.choice(['raft', 'multi-paxos', 'quorum-store', 'primary-backup']),
            'seed': seed, 'until': '3s', 'nodes': nodes, 'clients': [{'id': 'ann', 'at': 'n1'}],
            'script': script}


def list_faults(events):
    """Returns the duration of each fault by its node and kind, or None if it lasts."""
    began, faults, isolated = {}, {}, None
    for event in events:
        kind, node = event['kind'], event.get('at')
        if kind == 'links':
            sides = event['text'].removeprefix('partition ').split(' | ')
            isolated = min(sides, key=len) if len(sides) == 2 else isolated
            kind, node = 'isolate' if len(sides) == 2 else 'heal', isolated
        if kind in ('crash', 'pause', 'isolate'):
            began[node] = kind, event['time']
            faults[node, kind] = None
        elif kind in ('restart', 'resume', 'heal'):
            faults[node, began[node][0]] = event['time'] - began[node][1]
    return faults


def named_faults_and_waits_agree_with_the_events():
    kinds = {'crashed': 'crash', 'was down': 'crash', 'was paused': 'pause',
             'was isolated': 'isolate', 'cut off': 'isolate'}
    seen = set()
    for seed in range(1, 25):
        scenario = faulty_scenario(seed)
        report = run(scenario, '--events=all')
        text, faults = plain(report['answer']['text']), list_faults(report['events'])
        context = f'{text}: {json.dumps(scenario)}'
        counted = re.search(r'The run had (\d+) ', text)
        n_faults = sum(each['do'] not in ('read', 'write') for each in scenario['script'])
        assert report['answer']['grade'] != 'good' or FAULT.search(text) or counted, context
        assert not counted or int(counted[1]) == n_faults > 2, context
        for found in FAULT.finditer(text):
            nodes, verb = re.findall(r'n\d', found[1] or found[4]), found[2] or found[3]
            durations = [faults[node, kinds[verb]] for node in nodes]
            seen.add(verb)
            if len(nodes) == 1:
                named = found[5] and round(float(found[5]) * UNITS[found[6]])
                assert durations == [named], context
                continue
            rest = text[found.end():]
            some = re.match(f', and ({NODES}) restarted', rest)
            named = nodes if rest.startswith(' and restarted') else re.findall(
                r'n\d', some[1] if some else '')
            assert named == [node for node, time in zip(nodes, durations) if time], context
        if wait := re.search(rf"ann's (write x = \d) waited {TIME}", text):
            call, end = next(pair for pair in operations(report) if wait[1] in pair[0]['text'])
            assert abs(end['time'] - call['time'] - float(wait[2]) * UNITS[wait[3]]) < MS, context
            seen.add('waited')
    same(seen, {'crashed', 'was down', 'was paused', 'was isolated', 'waited'})


sys.exit(run_claims('/app/subject', [
    *((case_has_its_headline, name) for name in HEADLINES),
    *((the_report_and_the_caption_have_the_headline, name) for name in ('tail', 'split-decision')),
    *((a_step_in_the_present_tense_has_the_time_of_its_event, name) for name in STEPS),
    a_long_run_blames_no_participant_for_an_abort,
    a_stale_read_is_not_blamed_on_a_failed_attempt_of_the_writer,
    the_side_with_fewer_voters_is_cut_off,
    an_update_that_only_a_crashed_node_has_is_not_overwritten,
    a_partition_is_named_before_the_conflict, harm_to_decisions_precedes_the_earlier_invariant,
    a_named_invariant_stays_first, the_figure_draws_the_refusal, a_state_view_shows_the_outcome,
    named_faults_and_waits_agree_with_the_events,
]))
