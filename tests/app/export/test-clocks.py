#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Pictures of many vector clocks, and of logs with long texts."""

import json
import random
import re
import sys
import xml.etree.ElementTree as ElementTree
from pathlib import Path

import tap
from command import cli, run_claims

SVG = '{http://www.w3.org/2000/svg}'
LATENCY_MS = 25
PARSER = '--parser=(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)'
SLIDES = ([], (1280, 720)), (['--view=space-time', '--size=slide'], (1600, 900))
TAIL = 'for the session of a customer, with a correlation id that goes on and on'


def content(text):
    """Skips the tooltip."""
    return (text[-1].tail if len(text) > 0 else text.text) or ''


class Picture:
    def __init__(self, *words):
        result = cli('export', *words, '-f', 'svg', '-o', '-')
        self.warnings = [line for line in result.err.splitlines() if 'warning' in line]
        self.root = ElementTree.fromstring(result.out)
        self.styles = dict(re.findall(r'\.(\w+)\{(.*?)\}', result.out))
        self.size = int(self.root.get('width')), int(self.root.get('height'))
        self.texts = list(self.root.iter(SVG + 'text'))
        self.words = [content(text) for text in self.texts]

    def style(self, element, name):
        return re.search(name + ':([^;]*)', self.styles[element.get('class').split()[-1]])[1]

    def smallest_text(self):
        scale = self.size[0] / float(self.root.get('viewBox').split()[2])
        return scale * min(float(self.style(text, 'font-size')[:-2]) for text in self.texts)

    def cells(self, n):
        """Returns the vectors of events. Each is a strip of entries, with a tooltip."""
        groups = [[text.text for text in group.findall(SVG + 'text')][:n]
                  for group in self.root.iter(SVG + 'g')
                  if group.find(SVG + 'rect') is not None and len(group.findall(SVG + 'text')) >= n
                  and group.find(SVG + 'title') is not None]
        return sorted(tuple(map(int, group)) for group in groups)

    def discs(self):
        return [disc for disc in self.root.iter(SVG + 'circle')
                if disc.get('class').startswith('process')]


def exchange(seed, n_processes, n_messages):
    """Returns messages as (time, sender, receiver), and all events as (time, process, clock)."""
    generator = random.Random(seed)
    senders = list(range(n_processes)) + generator.choices(range(n_processes),
                                                           k=n_messages - n_processes)
    generator.shuffle(senders)
    messages = [(10 + 20 * i, sender, generator.choice([k for k in range(n_processes)
                                                        if k != sender]))
                for i, sender in enumerate(senders)]
    steps = sorted([(at, sender, i) for i, (at, sender, _) in enumerate(messages)]
                   + [(at + LATENCY_MS, to, i) for i, (at, _, to) in enumerate(messages)])
    clocks, carried, events = [[0] * n_processes for _ in range(n_processes)], {}, []
    for at, process, i in steps:
        clocks[process] = list(map(max, clocks[process], carried.get(i, clocks[process])))
        clocks[process][process] += 1
        carried[i] = tuple(clocks[process])
        events.append((at, process, carried[i]))
    return messages, events


def write_scenario(n_processes, messages):
    names = 'ABCDEFGH'[:n_processes]
    Path('clocks.json').write_text(json.dumps({
        'quorate': 1, 'title': 'Clocks', 'protocol': 'vector-clocks', 'until': '1s',
        'nodes': list(names), 'network': {'latency': f'{LATENCY_MS}ms'},
        'script': [{'at': f'{at}ms', 'do': 'send', 'node': names[sender], 'to': names[to]}
                   for at, sender, to in messages]}))
    return 'clocks.json'


def six_clocks_fit_a_slide():
    for seed in range(tap.sample_size(6, 40)):
        n_processes = 5 + seed % 2
        messages, events = exchange(seed, n_processes, 8)
        path = write_scenario(n_processes, messages)
        for options, size in SLIDES:
            picture = Picture(path, *options)
            tap.same((seed, picture.size, picture.warnings), (seed, size, []))
            assert picture.smallest_text() >= 13, (seed, options, picture.smallest_text())
            tap.same(picture.cells(n_processes), sorted(clock for _, _, clock in events))
            assert not any('[' in word for word in picture.words)
            assert 'one entry per process' in picture.words


def a_crowded_run_grows_to_keep_its_clocks():
    for seed in range(tap.sample_size(4, 20)):
        n_processes = 5 + seed % 4
        messages, events = exchange(seed, n_processes, 12)
        picture = Picture(write_scenario(n_processes, messages))
        tap.same(picture.cells(n_processes), sorted(clock for _, _, clock in events))


def eight_processes_have_eight_colours():
    messages, events = exchange(1, 8, 8)
    for theme in 'light', 'dark':
        picture = Picture(write_scenario(8, messages), '--theme', theme)
        fills = {(disc.get('cy'), picture.style(disc, 'fill')) for disc in picture.discs()}
        tap.same((len(fills), len({fill for _, fill in fills})), (8, 8))
        tap.same(picture.cells(8), sorted(clock for _, _, clock in events))


def a_time_stands_only_over_its_own_events():
    n_ticks = 0
    for seed in range(tap.sample_size(6, 40)):
        messages, events = exchange(seed, 3 + seed % 4, 6 + seed % 5)
        picture = Picture(write_scenario(3 + seed % 4, messages))
        xs = sorted(float(disc.get('cx')) for disc in picture.discs())
        tap.same(len(xs), len(events))
        for tick in picture.texts:
            if re.fullmatch(r'\d+ ms', content(tick)):
                below = {at for x, (at, _, _) in zip(xs, events)
                         if abs(x - float(tick.get('x'))) < 19}
                tap.same(below, {int(tick.text.split()[0])})
                n_ticks += 1
    assert n_ticks > 20


def write_log(n_hosts, n_messages):
    """Returns the clocks of its events."""
    events = exchange(2, n_hosts, n_messages)[1]
    Path('app.log').write_text(''.join(
        f'host{host} {json.dumps({f"host{k}": n for k, n in enumerate(clock) if n > 0})}\n'
        f'event{i} {TAIL}\n' for i, (_, host, clock) in enumerate(events)))
    return [clock for _, _, clock in events]


def read_log_picture(*options):
    """Returns the default figure, and the hosts in the order of their lanes."""
    picture = Picture('app.log', '--read-as=shiviz', PARSER, *options)
    tap.same(picture.warnings, [])
    hosts = [int(word[4:]) for word in picture.words if re.fullmatch(r'host\d+', word)]
    return picture, list(dict.fromkeys(hosts))


def a_log_has_short_labels_and_its_clocks():
    for n_hosts, n_messages in (2, 4), (3, 15), (4, 200), (8, 200), (20, 400):
        clocks = write_log(n_hosts, n_messages)
        picture, hosts = read_log_picture()
        written = [re.fullmatch(r'(?:clock )?\[(.*)\]', word) for word in picture.words]
        drawn = picture.cells(n_hosts) + [tuple(json.loads(f'[{match[1]}]'))
                                          for match in written if match]
        n_labels = sum('event' in word and 'events' not in word for word in picture.words)
        assert len(drawn) >= n_labels >= 3, (n_hosts, len(drawn), n_labels)
        assert set(drawn) <= {tuple(clock[k] for k in hosts) for clock in clocks}, n_hosts
        assert not any('correlation' in word for word in picture.words)


def all_keeps_the_whole_texts():
    write_log(3, 15)
    tap.same(' '.join(read_log_picture('--all')[0].words).count('correlation'), 30)


sys.exit(run_claims('/app/clocks', [
    six_clocks_fit_a_slide,
    a_crowded_run_grows_to_keep_its_clocks,
    eight_processes_have_eight_colours,
    a_time_stands_only_over_its_own_events,
    a_log_has_short_labels_and_its_clocks,
    all_keeps_the_whole_texts,
]))
