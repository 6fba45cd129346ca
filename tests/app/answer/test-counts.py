#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every “N of M” and majority in a sentence or a picture agrees with a replay of the event list."""

import json
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import generator
import transcript
from answer_cases import ANY_RESULT, MS, run
from command import DATA, cli, contains, run_claims
from replay import Replay
from tap import same

SVG = '{http://www.w3.org/2000/svg}'
COUNT = r'\b\d+ of (?:the )?\d+\b|majority: \d+'
# The event list abbreviates a partition or a configuration with long names.
NAMES = list('ABCDEFGHI')
RULES = {}

SPARES = {'protocol': 'raft', 'seed': 22, 'until': '2s', 'options': {'members': 'A B C'},
          'nodes': list('ABCDEFG'), 'network': {'latency': '20ms'}}
CRASH = {'at': '400ms', 'do': 'crash', 'node': 'A'}


def rule(pattern):
    """Registers a check of the texts that match. It gets the replay, the instant of the text or
    None, and the captured groups."""
    def register(check):
        RULES[pattern] = check
        return check
    return register


def check_text(replay, text, now):
    """Fails if the text has a wrong count, or one that no rule knows."""
    rest = text
    for pattern, check in RULES.items():
        for match in re.finditer(pattern, rest):
            groups = [int(group) if group and group.isdigit() else group
                      for group in match.groups()]
            assert check(replay, now, *groups), f'{match[0]!r} is false in {text!r}'
        rest = re.sub(pattern, '', rest)
    assert not re.search(COUNT, rest), f'no rule checks the count in {text!r}'


def is_majority(nodes, configuration):
    return all(2 * len(nodes & voters) > len(voters) for voters in configuration)


@rule(r'(?:Only|largest has) (\d+) of (\d+)(?= (?:servers|voters) (?:is|are) running|\.|$)')
def largest_side(replay, _, n, total):
    sides = replay.end.sides()
    return 2 * n <= total and any(
        len(voters) == total
        and (sides is None or n == max(len(side & voters) for side in sides))
        for voters in replay.end.possible_voters())


@rule(r'No running server can reach a quorum')
def no_quorum_anywhere(replay, _):
    return any(not any(is_majority(side, configuration) for side in replay.end.sides() or [])
               for configuration in replay.end.configurations)


@rule(r'has no quorum: (.+?) could not answer it')
def leader_lacks_voters(replay, _, names):
    named = {node for node in replay.nodes if node in re.split(', | and ', names)}
    return any(named <= set().union(*configuration) for configuration in replay.end.configurations)


@rule(r'split the vote in term (\d+)')
def split_vote(replay, _, term):
    return all(win.term != term for win in replay.wins)


def won_with(replay, _, n, total):
    return 2 * n > total and any(
        win.n_votes == n
        and any(list(map(len, known)) == [total] for known in win.configurations)
        for win in replay.wins)


rule(r'(\d+) of (\d+) votes? (?:is|are) a majority')(won_with)
rule(r'majority of the voting members: (\d+) of (\d+)')(won_with)


@rule(r'majority: (\d+) (?:nodes?|of (\d+) voters?)')
def size_of_majority(replay, _, n, total):
    [voters] = replay.end.possible_voters()
    return n == len(voters) // 2 + 1 and len(voters) == (total or len(replay.nodes))


@rule(r'candidate, (\d+) of (\d+)')
def tally(replay, now, n, total):
    """A candidate's own vote counts only once it is on disk."""
    return any(n in (len(votes) + 1, len(votes) or 0)
               and any(list(map(len, known)) == [total] for known in now.known[node])
               for node, votes in now.votes.items())


@rule(r'^(\d+) of (\d+)(?: \((\d+) crashed\))?$')
def side_of_wall(replay, now, n, total, n_crashed):
    """The same form is a tally on a node's card."""
    is_side = any(len(voters) == total
                  and (now.groups is None or (n, n_crashed or 0) in [
                      (len(group & voters), len(group & voters & now.crashed))
                      for group in [*now.groups, set()]])
                  for voters in now.possible_voters())
    if replay.protocol == 'raft':
        return is_side or (n_crashed is None and tally(replay, now, n, total))
    return is_side or (n_crashed is None and replies(replay, now, n, total))


@rule(r'without (\d+) promises?, because .*? as few as (\d+) of the (\d+) nodes')
def overlap(replay, _, n_promises, n_copies, total):
    """The promises are the fewest that are sure to include a node with the write."""
    return total == len(replay.nodes) and n_promises + n_copies == total + 1


@rule(r'(\d+) of (?:the )?(\d+) (?:required )?(?:votes?|promises?|acks?|responses|nodes had)')
def replies(replay, now, n, total):
    """A node counts at most itself and those that it has heard from."""
    heard = replay.end.heard
    return n <= total <= len(replay.nodes) and n <= 1 + max(map(len, heard.values()), default=0)


@rule(r'(\d+) of (\d+) (?:requests? (?:is|are) served'
      r'|operations? (?:does not |do not )?succeeds?\b)')
def other_run(_replay, _, n, total):
    """The present tense is about a run without the cause, or with a remedy."""
    return n <= total


@rule(r'(\d+) of (\d+) (?:operations? )?succeeded')
def successes(replay, _, n, total):
    return n == replay.n_succeeded and total >= max(n, replay.n_returned)


@rule(r'(\d+) of (\d+) (?:requests? )?served')
def served(replay, _, n, total):
    return (replay.n_succeeded <= n <= replay.n_returned + replay.n_jobs
            and total >= max(n, replay.n_returned))


@rule(r'(\d+) of (\d+) (?:operations? did not succeed|requests? (?:was|were) not served)')
def failures(replay, now, n, total):
    return n > 0 and served(replay, now, total - n - replay.n_in_progress, total)


@rule(r'fail for (\d+) of (\d+) clients?')
def clients(replay, _, n, total):
    return n <= total <= replay.n_clients


@rule(r'(?:reached(?: only|:)? (\d+) of (\d+)|(\d+) of (\d+) nodes? (?:updated|reached))')
def spread(replay, now, *counts):
    """Only a node that has received something or was given a command can have an update."""
    n, total = (count for count in counts if count is not None)
    return total == len(replay.nodes) and n <= len(replay.end.addressed)


@rule(r'Participants shown: (\d+) of (\d+)')
def participants(replay, _, n, total):
    return n < total <= len(replay.nodes) + replay.n_clients


def draw(path, *options):
    """Returns the texts of a picture, and all of them joined, because a caption may be wrapped."""
    svg = ElementTree.fromstring(cli('export', path, *options, '-o', '-', status=ANY_RESULT).bytes)
    texts = [' '.join(((text[0].tail if len(text) else text.text) or '').split())
             for text in svg.iter(SVG + 'text')]
    alone = [text for text in texts if re.fullmatch(r'\d+ of \d+( \(\d+ crashed\))?', text)]
    return [*alone, ' '.join(text for text in texts if text not in alone)]


def list_sentences(value):
    if isinstance(value, str):
        return [' '.join(value.split())]
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, list) else []
    return [text for part in parts for text in list_sentences(part)]


def choose_instants(replay):
    """Returns the end, and an instant during the first and the last partition."""
    later = [(time // MS + 150) * MS for time in replay.splits[:1] + replay.splits[-1:]]
    return sorted({min(time, replay.until) for time in [*later, replay.until]})


def counts_agree(case):
    report = run(case.scenario, '--events=all')
    replay = Replay(case.scenario, report)
    for text in list_sentences([report['answer'], report['findings']]):
        check_text(replay, text, None)
    for moment in (each for each in report['moments'] if re.search(COUNT, each['text'])):
        check_text(replay, ' '.join(moment['text'].split()), replay.at(moment['time']))
    for text in draw(case.path):
        check_text(replay, text, None)
    for time in choose_instants(replay):
        now = replay.at(time)
        for text in draw(case.path, '--view=network', f'--at={time}ns'):
            check_text(replay, text, now)


def counts_agree_with_the_replay():
    generator.check(counts_agree, 21, 63, node_names=NAMES)


def counts_of_voters_agree_with_the_replay():
    generator.check(counts_agree, 20, 40, protocols=['raft'], node_names=NAMES)


def text_of(scenario, *options):
    Path('scenario.json').write_text(json.dumps({'quorate': 1, **scenario}), encoding='utf-8')
    return draw('scenario.json', *options)


def a_removed_server_is_not_missed_during_a_change():
    """C does not learn that it was removed, and still takes itself for a voter."""
    script = [{'at': '0ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
              {'at': '200ms', 'do': 'isolate', 'node': 'C'},
              {'at': '210ms', 'do': 'remove-member', 'node': 'A', 'server': 'C'},
              {'at': '400ms', 'do': 'isolate', 'node': 'A'},
              {'at': '500ms', 'do': 'add-member', 'node': 'A', 'server': 'D'}]
    findings = run({**SPARES, 'script': script})['findings']
    [text] = [each['text'] for each in findings if each['kind'] == 'no-quorum']
    same(re.search('no quorum: (.*) could not', text)[1], 'B and D')


def a_voter_that_does_not_know_it_is_a_member():
    script = [{'at': '0ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
              {'at': '200ms', 'do': 'isolate', 'node': 'D'},
              {'at': '210ms', 'do': 'change-members', 'node': 'A', 'members': 'A B C D'}]
    *_, text = text_of({**SPARES, 'script': script}, '--view=network', '--at=1s')
    same(text.count('not a member'), len('EFG'))


def mechanism_of(script):
    return run({**SPARES, 'script': script})['answer']['cause']['mechanism']


def the_caption_and_the_walls_count_the_same_voters():
    split = {'at': '400ms', 'do': 'partition', 'groups': [list('BDE'), list('ACFG')]}
    *sides, rest = text_of({**SPARES, 'script': [CRASH, split]}, '--view=network', '--at=1.9s')
    same(sorted(sides), ['1 of 3', '2 of 3 (1 crashed)'])
    contains(rest, 'No side has a majority of running voters: the largest has 1 of 3')


def spare_servers_do_not_enlarge_the_majority():
    many = {**SPARES, 'nodes': list('ABCDEFGHIJKLMNOPQRST'), 'script': [CRASH]}
    contains(text_of(many, '--view=states')[-1], 'majority: 2 of 3 voters')
    contains(text_of({**many, 'options': {}}, '--view=states')[-1], 'majority: 11 nodes')
    added = {'at': '1s', 'do': 'add-member', 'node': '@leader', 'server': 'D'}
    assert 'majority: ' not in text_of({**many, 'script': [CRASH, added]}, '--view=states')[-1]


def a_learner_has_no_vote():
    text = mechanism_of([{'at': '300ms', 'do': 'add-learner', 'node': 'A', 'server': 'D'},
                         CRASH, {**CRASH, 'node': 'B'}])
    transcript.check('learner', 'mechanism', text, '1 of 3 voters')


def a_removed_server_has_no_vote():
    text = mechanism_of([{'at': '300ms', 'do': 'remove-member', 'node': 'A', 'server': 'C'}, CRASH])
    transcript.check('removed-server', 'mechanism', text, '1 of 2 voters')


def a_joint_configuration_needs_both_majorities():
    """B and C are a majority of the old voters, but the new ones are down."""
    text = mechanism_of([*({'at': '260ms', 'do': 'crash', 'node': node} for node in 'DE'),
                         {'at': '300ms', 'do': 'change-members', 'node': 'A', 'members': 'C D E'},
                         CRASH])
    assert not re.search(COUNT, text), text
    transcript.check('joint-configuration', 'mechanism', text, 'No, quorum')


def a_leader_misses_only_its_voters():
    report = run({**SPARES, 'script': [{'at': '400ms', 'do': 'isolate', 'node': 'A'},
                                       {**CRASH, 'node': 'B'}]})
    contains(report['answer']['text'], 'has no quorum: B and C could not answer it')


def logs_mark_a_majority_of_the_voters():
    """In figure 8 of the Raft paper, three of the five voters store an entry of an earlier term."""
    figure = json.loads((DATA / 'scenarios' / 'raft-figure-8.quorate.json').read_bytes())
    voters = [node['id'] for node in figure['nodes']]
    scenario = {'protocol': 'raft', 'until': figure['until'], 'nodes': [*voters, 'X', 'Y', 'Z'],
                'options': {**figure['options'], 'members': ' '.join(voters)},
                **{key: figure[key] for key in ('initial', 'network', 'clients', 'script')}}
    contains(text_of(scenario, '--view=logs', '--at=191ms', '--caption=Logs')[-1], 'majority')


if __name__ == '__main__':
    sys.exit(run_claims('counts', [
        the_caption_and_the_walls_count_the_same_voters, spare_servers_do_not_enlarge_the_majority,
        a_learner_has_no_vote, a_removed_server_has_no_vote,
        a_joint_configuration_needs_both_majorities, a_leader_misses_only_its_voters,
        logs_mark_a_majority_of_the_voters, counts_agree_with_the_replay,
        counts_of_voters_agree_with_the_replay, a_removed_server_is_not_missed_during_a_change,
        a_voter_that_does_not_know_it_is_a_member]))
