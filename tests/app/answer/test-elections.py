#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the reasons for lost elections with the event list and the scenario."""

import collections
import itertools
import html
import json
import random
import re
import sys
from pathlib import Path

import tap
import transcript
from answer_cases import ANY_RESULT, harms, load, path_of, run
from command import cli, contains, run_claims, write_variant
from tap import same

NODES = list('ABCDE')
SIDES = {'protocol': 'raft', 'until': '3s', 'nodes': NODES, 'script': [
    {'at': '0ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
    {'at': '200ms', 'do': 'partition', 'groups': [['A', 'B', 'C'], ['D', 'E']]},
    {'at': '300ms', 'do': 'crash', 'node': 'A'}]}
REASONS = {
    'lost-election': "S3 was not elected in term 3: S1, S4 and S5 refused, because S3's last log "
                     'term is lower (2 against 3), but the system is still settling',
    'split-vote': 'split the vote in term 13, because all servers have the same '
                  'election timeout',
    'behind': "S2, S3 and S4 refused, because S5's log has the same last term but is shorter "
              '(length 1 against 3)',
    'tie': 'A and D split the vote in term 1',
}
NOTES = {'another candidate already had the vote': 'already voted',
         'a later term had begun': 'stale term',
         "the candidate's log is less up to date": 'log is behind'}


def write_scenario(scenario):
    Path('scenario.json').write_text(json.dumps({'quorate': 1, **scenario}), encoding='utf-8')
    return 'scenario.json'


def figure_text(path, *options):
    cli('export', path, *options, '-o', 'figure.svg', status=ANY_RESULT)
    svg = Path('figure.svg').read_text(encoding='utf-8')
    return ' '.join(html.unescape(re.sub(r'<[^>]*>', ' ', svg)).split())


def the_report_and_the_figure_give_the_reason(name):
    contains(' '.join(cli('run', path_of(name), status=ANY_RESULT).out.split()), REASONS[name])
    contains(figure_text(path_of(name)), REASONS[name], 'RequestVote')


def no_side_has_a_majority(protocol):
    cause = run({**SIDES, 'protocol': protocol})['answer']['cause']
    transcript.check('sides', f'mechanism of {protocol}', cause['mechanism'], 'majority, 2 of 5')
    contains(figure_text(write_scenario({**SIDES, 'protocol': protocol})), cause['mechanism'])


def a_side_names_its_crashed_servers():
    contains(figure_text(write_scenario(SIDES), '--view=network', '--at=1s'), '3 of 5 (1 crashed)')


def a_candidate_asks_for_promises():
    scenario = write_variant('ballot.json', path_of('tie'), protocol='multi-paxos',
                             script=SIDES['script'][:1], until='100ms')
    contains(figure_text(scenario), 'A asks for promises to ballot 1')


def an_open_election_is_not_lost():
    text = run(load('lost-election', until='5ms'))['findings'][0]['text']
    transcript.check('lost-election', 'finding at an early end', text, 'ended before, leader')


def equal_timeouts_have_a_remedy_that_works():
    remedy = run(load('split-vote'))['answer']['remedies'][0]
    same(remedy['id'], 'randomized-election-timeout')
    same(harms(run(load('split-vote'), *remedy['arguments'].split())), [])


def only_a_concurrent_addition_overrides_a_removal():
    contains(figure_text(path_of('add-wins')), 'overrides its concurrent removal')
    text = Path(path_of('add-wins')).read_text(encoding='utf-8')
    Path('later.json').write_text(text.replace('"700ms"', '"2200ms"').replace('"800ms"', '"650ms"'),
                                  encoding='utf-8')
    assert 'overrides its' not in figure_text('later.json')


def generate(seed):
    """Logs are prefixes of two branches, so they match wherever they share a term."""
    rng = random.Random(seed)
    nodes = NODES[:rng.randint(3, 5)]
    logs = {node: rng.choice([[1, 1, 2, 2, 2], [1, 1, 3, 3]])[:rng.randint(1, 5)] for node in nodes}
    script = []
    if rng.random() < 0.4:
        cut = rng.randint(1, len(nodes) - 1)
        script.append({'at': '0ms', 'do': 'partition', 'groups': [nodes[:cut], nodes[cut:]]})
    script += [{'at': '0ms', 'do': 'crash', 'node': node} for node in nodes[1:]
               if rng.random() < 0.15]
    script += [{'at': '1ms', 'do': 'fire', 'node': node, 'timer': 'election'}
               for node in nodes if node == 'A' or rng.random() < 0.3]
    return {'protocol': 'raft', 'seed': seed, 'until': rng.choice(['100ms', '100ms', '500ms']),
            'nodes': nodes, 'initial': {node: {'log': log} for node, log in logs.items()},
            'options': {'election-timeout': rng.choice(['150ms', '150ms..300ms'])},
            'script': script}


def names(text, expected):
    """A long list ends with the number of the other nodes."""
    more = re.search(r'(\d+) more', text)
    named = re.findall(r'\b[A-E]\b', text)
    same(named, sorted(expected)[:len(named)])
    same(len(named) + (int(more[1]) if more else 0), len(expected))


def running_sides(scenario):
    script = scenario['script']
    crashed = {action['node'] for action in script if action['do'] == 'crash'}
    groups = script[0].get('groups', [scenario['nodes']])
    return [set(group) - crashed for group in groups]


def find_reasons(scenario, events, candidate, term):
    """Maps each reason to the nodes whose votes it cost."""
    reasons = collections.defaultdict(set)
    side = next(side for side in running_sides(scenario) if candidate in side)
    own = scenario['initial'][candidate]['log']
    for node in set(scenario['nodes']) - side:
        reasons['unreached'].add(node)
    for event in events:
        if not event['text'].startswith(f'denies {candidate} a vote in term {term}:'):
            continue
        other = scenario['initial'][event['at']]['log']
        if 'log is behind' not in event['text']:
            [reason] = [each for each, note in NOTES.items() if note in event['text']]
        elif own[-1] < other[-1]:
            reason = f"{candidate}'s last log term is lower ({own[-1]} against {other[-1]})"
        else:
            reason = (f"{candidate}'s log has the same last term but is shorter "
                      f'(length {len(own)} against {len(other)})')
        reasons[reason].add(event['at'])
    assert 2 * sum(map(len, reasons.values())) >= len(scenario['nodes'])
    return reasons


def confirm(scenario, events, text):
    """Returns the kinds of the reasons that the text gives."""
    notes = [(event['at'], event['text']) for event in events if event['kind'] == 'note']
    sides = [len(side) for side in running_sides(scenario)]
    kinds = []
    if match := re.search(r'(the largest has|Only) (\d) of (\d)', text):
        same((int(match[2]), int(match[3])), (max(sides), len(scenario['nodes'])))
        same(match[1] == 'Only', max(sides) == sum(sides))
        kinds.append('minority')
    same(bool(kinds), 2 * max(sides) <= len(scenario['nodes']))
    if match := re.search(r'([^.]*) split the vote in term (\d+)', text):
        # A node that is cut off can still enter the term after a later one has a leader.
        leaderless = itertools.takewhile(lambda each: 'becomes leader' not in each[1], notes)
        rivals = {node for node, note in leaderless
                  if note == f'starts election for term {match[2]}'}
        names(match[1], rivals)
        assert len(rivals) > 1
        assert all(note != f'becomes leader in term {match[2]}' for _, note in notes)
        assert any('another candidate already had the vote' in reasons for reasons in
                   [find_reasons(scenario, events, rival, match[2]) for rival in rivals])
        same('same election timeout' in text, '..' not in scenario['options']['election-timeout'])
        kinds.append('split')
    if match := re.search(r'(\w) was not elected in term (\d+): ([^.]*)', text):
        assert (match[1], f'becomes leader in term {match[2]}') not in notes
        reasons = find_reasons(scenario, events, match[1], match[2])
        for clause in match[3].split('; '):
            voters, _, reason = clause.partition(' refused, because ')
            names(voters, reasons.pop(reason or 'unreached'))
            kinds.append(re.sub(r"^\w's | \(.*", '', reason) or 'unreached')
        same(reasons, {})
    return kinds


def every_reason_is_confirmed():
    seen = set()
    for seed in range(tap.sample_size(80, 1500)):
        scenario = generate(seed)
        report = run(scenario, '--events=all')
        [finding] = [each for each in report['findings'] if each['kind'] in ('leader', 'no-leader')]
        text = f"{finding['text']}. {finding.get('cause', {}).get('text', '')}"
        try:
            seen.update(confirm(scenario, report['events'], text))
        except Exception as error:
            raise AssertionError(f'{scenario}: {text}') from error
    assert seen >= {'minority', 'split', 'unreached', 'last log term is lower',
                    'log has the same last term but is shorter'}, seen


def every_figure_of_a_lost_election_says_why():
    """Without a leader, the logs stay as they were given."""
    n_notes = 0
    for seed in range(tap.sample_size(30, 300)):
        scenario = {**generate(seed), 'until': '100ms'}
        findings = [each for each in run(scenario)['findings'] if each['kind'] == 'no-leader']
        if not findings:
            continue
        text = figure_text(write_scenario(scenario))
        logs = {node: disk['log'] for node, disk in scenario['initial'].items()}
        assert re.search('was not elected|split the vote|a majority', text), (scenario, text)
        assert not re.search(r'has \d votes?, but', text), (scenario, text)
        for own, low, high, voter in re.findall(
                r"(\w)'s last log term (\d) is lower than (\d), so (\w) refuses", text):
            assert logs[own][-1] == int(low) < int(high) == logs[voter][-1], scenario
            n_notes += 1
        for own, voter in re.findall(r"(\w)'s log has the same last term [^.]* (\w) refuses", text):
            assert logs[own][-1] == logs[voter][-1] and len(logs[own]) < len(logs[voter]), scenario
    assert n_notes > 0


sys.exit(run_claims('/app/elections', [
    *[(the_report_and_the_figure_give_the_reason, name) for name in REASONS],
    (no_side_has_a_majority, 'raft'),
    (no_side_has_a_majority, 'multi-paxos'),
    a_side_names_its_crashed_servers,
    a_candidate_asks_for_promises,
    an_open_election_is_not_lost,
    equal_timeouts_have_a_remedy_that_works,
    only_a_concurrent_addition_overrides_a_removal,
    every_reason_is_confirmed,
    every_figure_of_a_lost_election_says_why,
]))
