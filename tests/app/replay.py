# SPDX-License-Identifier: LGPL-2.1-or-later
"""Replays the report of "run --events all": who runs, who reaches whom, and who votes."""

import collections
import re
import shlex
from typing import NamedTuple

from answer_cases import count_in_progress


class Win(NamedTuple):
    time: int
    term: int
    n_votes: int
    configurations: list


def parse_members(text):
    """Returns the one or two sets of voters in "[A B] + [B C] learning [D]"."""
    voters = text.partition(' learning ')[0]
    return [set(shlex.split(part)) for part in re.findall(r'\[(.*?)\]', voters)]


class State:
    """The cluster at one instant. A configuration is a list with one or two sets of voters."""

    def __init__(self, nodes, first):
        self.time, self.nodes, self.first = 0, nodes, first
        self.crashed, self.paused, self.cuts = set(), set(), set()
        self.groups = [set(nodes)]  # None while an event names only some nodes of its partition
        self.configurations = [first]  # the last that was committed, and all that may follow it
        self.known = {node: [first] for node in nodes}  # a node may fall back to an earlier one
        self.votes, self.terms = {}, {}  # of candidates
        self.heard, self.addressed = collections.defaultdict(set), set()

    def possible_voters(self):
        return [each[0] for each in self.configurations if len(each) == 1]

    def sides(self):
        """Returns the running nodes with which each running node can exchange messages."""
        running = set(self.nodes) - self.crashed - self.paused
        return self.groups and [{other for other in group & running
                                 if not {(node, other), (other, node)} & self.cuts}
                                for group in self.groups for node in group & running]

    def change_links(self, text):
        if text == 'heal':
            self.groups, self.cuts = [set(self.nodes)], set()
        elif match := re.fullmatch(r'(?:remaining )?partition (.*)', text):
            groups = [set(part.split(', ')) & set(self.nodes) for part in match[1].split(' | ')]
            self.groups = groups if set().union(*groups) == set(self.nodes) else None
        elif match := re.fullmatch(r'(cut|restore) link from (.*) to (.*)', text):
            (self.cuts.add if match[1] == 'cut' else self.cuts.discard)((match[2], match[3]))

    def change_life(self, node, kind):
        if kind in ('crash', 'pause'):
            (self.crashed if kind == 'crash' else self.paused).add(node)
        if kind in ('crash', 'resume'):
            self.paused.discard(node)
        if kind == 'restart':
            self.crashed.discard(node)
        if kind == 'disk-lost' and self.first not in self.configurations:
            self.configurations.append(self.first)

    def take_note(self, node, text):
        if match := re.fullmatch(r'(uses|commits) configuration (.*)', text):
            configuration = parse_members(match[2])
            if configuration not in self.configurations:
                self.configurations.append(configuration)
            if match[1] == 'commits':
                del self.configurations[:self.configurations.index(configuration)]
            # A snapshot brings a committed configuration to a node without a note.
            for each in [node] if match[1] == 'uses' else self.nodes:
                self.known[each].append(configuration)
        elif match := re.fullmatch(r'starts election for term (\d+)', text):
            self.votes[node], self.terms[node] = set(), int(match[1])

    def receive(self, node, text, sender):
        self.addressed.add(node)
        if sender in self.nodes:
            self.heard[node].add(sender)
        if text.startswith(f'vote granted (term {self.terms.get(node)})'):
            self.votes[node].add(sender)

    def apply(self, event, events):
        kind, node, text = event['kind'], event.get('at'), ' '.join(event['text'].split())
        self.time = event['time']
        if kind == 'links':
            self.change_links(text)
        elif kind == 'note':
            self.take_note(node, text)
        elif kind == 'deliver':
            self.receive(node, text, events[event['cause']]['at'])
        elif kind == 'command':
            self.addressed.add(node)
        else:
            self.change_life(node, kind)


class Replay:
    def __init__(self, scenario, report):
        self.protocol, self.nodes = scenario['protocol'], scenario['nodes']
        self.events, self.until = report['events'], report['end']
        members = scenario.get('options', {}).get('members') if self.protocol == 'raft' else None
        self.first = [set(shlex.split(members) if members else self.nodes)]
        self.wins, self.splits = [], []
        self.end = State(self.nodes, self.first)
        for event in self.events:
            self.end.apply(event, self.events)
            if event['kind'] == 'links' and len(self.end.groups or []) != 1:
                self.splits.append(event['time'])
            if event.get('note') == 'leader' and self.protocol == 'raft':
                self.add_win(event)

        returns = [event['text'] for event in self.events if event['kind'] == 'return']
        self.n_returned, self.n_succeeded = len(returns), sum(t.startswith('ok') for t in returns)
        # Sagas and the transactions of commands are requests without a client.
        sagas = {saga for event in self.events for saga in re.findall(r'saga \d+', event['text'])}
        self.n_jobs = report['counts']['command'] + len(sagas)
        self.n_clients = len(scenario.get('clients', []))
        # Operations that end after the run are not among its events.
        self.n_in_progress = count_in_progress(report['answer'])

    def add_win(self, event):
        node = event['at']
        self.wins.append(Win(event['time'], self.end.terms[node], len(self.end.votes[node]) + 1,
                             list(self.end.known[node])))

    def at(self, time):
        state = State(self.nodes, self.first)
        for event in self.events:
            if event['time'] > time:
                break
            state.apply(event, self.events)
        return state
