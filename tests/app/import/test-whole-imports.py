#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Imports are drawn whole, and whatever an import or a conversion omits gets a warning."""

import json
import random
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import generator
import tap
from command import cli, contains, run_claims

TRACES = Path(__file__).resolve().parents[1] / 'traces'
SVG = '{http://www.w3.org/2000/svg}'
WORDS = 'ok put lease replica größe checkpoint /api/v2/objects/{id}/versions x=1'.split()
TYPES = 'actor boundary control entity database collections queue'.split()
SOLID = r'-> ->> <<->> -x -) -|\ -|/ -\\ -// /|- \|- //- \\- ->>() ()->>'.split()
ARROWS = SOLID + [arrow.replace('-', '--') for arrow in SOLID]
BLOCKS = {'loop': '', 'opt': '', 'break': '', 'alt': 'else', 'par': 'and', 'critical': 'option'}


def write(text, name='d.mmd'):
    Path(name).write_text(text, encoding='utf-8')
    return name


def squeeze(text):
    return re.sub(r'\s|<br/>', '', text)


class Picture:
    def __init__(self, path):
        result = cli('export', str(path), '-o', '-')
        self.err = result.err
        self.root = ElementTree.fromstring(result.bytes)
        width, height = map(float, self.root.get('viewBox').split()[2:])
        self.texts = [(float(each.get('x')), float(each.get('y')),
                       squeeze((each[0].tail if len(each) else each.text) or ''))
                      for each in self.root.iter(SVG + 'text')]
        assert all(0 < x < width and 0 < y < height for x, y, _ in self.texts)
        self.all = ''.join(text for _, _, text in self.texts)
        strips = [each for each in self.root.iter(SVG + 'rect') if 'strip' in each.get('class', '')]
        self.n_bars = sum(each.get('opacity') is None for each in strips)
        self.regions = [[float(each.get(key)) for key in ('x', 'y', 'width', 'height')]
                        for each in strips if each.get('opacity')]
        self.types = {each.text for each in self.root.iter(SVG + 'title')} & set(TYPES)

    def place(self, text):
        """The anchor of the first line of a text."""
        contains(self.all, squeeze(text))
        return next((x, y) for x, y, line in self.texts if text.split()[0] in line)

    def encloses(self, inside, texts):
        """Whether a region contains exactly these of the texts."""
        places = [(text, *self.place(text)) for text in texts]
        return any(inside == [text for text, x, y in places if 0 < x - u < w and 0 < y - v < h]
                   for u, v, w, h in self.regions)


class Diagram:
    """A random diagram, and what its picture must show."""

    def __init__(self, seed):
        self.random = rng = random.Random(seed)
        self.lines, self.names, self.rows, self.boxes, self.rects = [], [], [], {}, []
        self.types, self.active, self.n_bars, self.extras = set(), [], 0, ''
        self.number = rng.choice((0, 0, 1, 98))
        self.lines += ['sequenceDiagram', f'autonumber {self.number}' if self.number else '']
        for _ in range(rng.randint(1, 5)):
            title, start = self.text(4) if rng.random() < 0.4 else '', len(self.names)
            self.lines.append(title and f'box {rng.choice(("", "Aqua", "rgb(9, 80, 7)"))} {title}')
            for _ in range(rng.randint(1, 3)):
                kind = rng.choice(TYPES + ['participant'] * 9)
                name = self.text(3)
                self.lines.append(f'participant p{len(self.names)}@{{"type": "{kind}"}} as {name}')
                self.names.append(name)
                self.types |= {kind} & set(TYPES)
            if title:
                self.lines.append('end')
                self.boxes[title] = self.names[start:]
        self.add_statements(rng.randint(1, 25), 0)

    def text(self, most):
        words = self.random.choices(WORDS + ['up<br/>down'], k=self.random.randint(0, most))
        return ' '.join([f'T{len(self.lines)}t', *words])

    def add_row(self, start, extra=''):
        self.rows.append(self.text(self.random.choice((2, 2, 2, 8, 40))))
        self.lines.append(f'{start} {self.rows[-1]}')
        self.extras += extra

    def add_statements(self, count, depth):
        rng = self.random
        for _ in range(count):
            one, other = (f'p{rng.randrange(len(self.names))}' for _ in range(2))
            choice, start = rng.random() * (1 if depth < 4 else 0.8), len(self.rows)
            if choice < 0.65:
                self.add_row(f'{one}{rng.choice(ARROWS)}{other}:',
                             f'{self.number}.' if self.number else '')
                self.number += self.number > 0
            elif choice < 0.8:
                side = rng.choice(('left of', 'right of', 'over', f'over {other},'))
                self.add_row(f'Note {side} {one}:')
            elif choice < 0.86:
                self.lines.append('rect rgba(0, 0, 255, .1)')
                self.add_statements(rng.randint(1, 3), depth + 1)
                self.rects.append(self.rows[start:])
            else:
                block = rng.choice(list(BLOCKS))
                for word in [block] + BLOCKS[block].split() * rng.randint(0, 2):
                    self.add_row(word, word + '[]')
                    self.add_statements(rng.randint(0, 3), depth + 1)
            self.lines.append('end' if choice >= 0.8 else '')
            if rng.random() < 0.2:
                self.lines.append(f'activate {one}')
                self.active.append(one)
                self.n_bars += 1
            elif self.active and rng.random() < 0.4:
                self.lines.append(f'deactivate {self.active.pop()}')


def for_seeds(holds, n_sample, n_full):
    for seed in generator.seeds(n_sample, n_full):
        try:
            holds(seed)
        except AssertionError as error:
            raise AssertionError(f'seed {seed}: {error}') from error


def random_diagrams_are_drawn_as_written():
    def holds(seed):
        diagram = Diagram(seed)
        picture = Picture(write('\n'.join(diagram.lines)))
        tap.same(picture.err, '')
        for axis, texts in enumerate((diagram.names, diagram.rows)):
            places = [picture.place(text)[axis] for text in texts]
            assert all(a + 12 < b for a, b in zip(places, places[1:])), places
        written = squeeze(''.join([*diagram.names, *diagram.rows, *diagram.boxes, diagram.extras]))
        assert sorted(picture.all) == sorted(written), 'text is added or missing'
        for title, names in diagram.boxes.items():
            assert picture.encloses([title, *names], [*diagram.boxes, *diagram.names]), title
        for rows in diagram.rects:
            assert picture.encloses(rows, diagram.rows), rows
        tap.same((picture.n_bars, picture.types), (diagram.n_bars, diagram.types))
    for_seeds(holds, 15, 100)


def samples_are_whole_and_have_no_caption():
    for name in 'failover', 'long', 'notation', 'race':
        path = TRACES / f'{name}.mmd'
        picture = Picture(path)
        tap.same(picture.err, '')
        contains(picture.all, *map(squeeze, re.findall(r'(?m)^[^%@\n]*: (.*)', path.read_text())))
    tap.same(Picture(TRACES / 'cross-with-reply.mmd').all, 'shutdowndoneOperatorPrimary')
    tap.same(Picture(TRACES / 'idle-activation.mmd').n_bars, 1)
    tap.same(Picture(TRACES / 'notation.mmd').types, {'actor', 'database'})
    tap.same(Picture(write('sequenceDiagram\nbox Only\nactor A\nend')).all, 'AOnly')
    tap.same(Picture(write('sequenceDiagram\nactor A\nopt idle\nend')).all, 'opt[idle]A')
    tap.same(Picture(write('sequenceDiagram\n' + 'A->>B: x\n' * 700)).all, 'x' * 700 + 'AB')


def arrows_and_lifetimes_look_different():
    def shapes(text):
        root = Picture(write(f'sequenceDiagram\nparticipant A\n{text}B: x\nA->>A: y')).root
        return str([each.attrib for each in root.iter()])
    texts = ['A' + arrow for arrow in SOLID + ['-->>']]
    texts += ['create participant B\nA->>', 'destroy B\nA->>']
    tap.same(len(set(map(shapes, texts))), len(texts))


def other_import(seed):
    """Returns the name and text of a short file, and the words that its picture must have."""
    rng = random.Random(seed)
    hosts = [f'{rng.choice(("db", "inventory-service"))}{i}' for i in range(rng.randint(2, 7))]
    events = [(rng.choice(hosts), f'{rng.choice(("Get", "ReserveAllItems"))}{i}x')
              for i in range(rng.randint(2, 20 if seed % 4 else 60))]
    words = [word for _, word in events]
    if seed % 4 == 0:
        clocks, text = {host: {} for host in hosts}, ''
        for host, word in events:
            clock = clocks[host]
            for key, value in clocks[rng.choice([host, *hosts])].items():
                clock[key] = max(clock.get(key, 0), value)
            clock[host] = clock.get(host, 0) + 1
            text += f'{host} {json.dumps(clock)}\n{word}\n'
        return 'i.log', text, words
    if seed % 4 == 1:
        spans = [{'traceId': 'a' * 16, 'id': f'{i + 1:016x}', 'name': word,
                  'timestamp': 10**15 + 1000 * i, 'duration': 90000 - 2000 * i,
                  'localEndpoint': {'serviceName': host},
                  **({'parentId': f'{rng.randint(1, i):016x}'} if i else {})}
                 for i, (host, word) in enumerate(events)]
        return 'i.json', json.dumps(spans), words
    if seed % 4 == 2:
        state, text = dict.fromkeys(hosts, 0), 'Error: The behavior up to this point is:\n'
        for i, (host, word) in enumerate(events):
            state[host] = i
            action = f'{word} line 1, col 1 to line 2, col 2 of module M'
            value = ' @@ '.join(f'"{key}" :> {count}' for key, count in state.items())
            text += f'State {i + 1}: <{action if i else "Initial predicate"}>\nn = ({value})\n\n'
        return 'i.out', text, words[1:]
    return 'i.edn', ''.join(
        f'{{:process {hosts.index(host)} :type :{kind} :f :write :value {700 + i}}}\n'
        for i, (host, _) in enumerate(events) for kind in ('invoke', 'ok')
    ), [str(700 + i) for i in range(len(events))]


def other_short_imports_are_whole():
    def holds(seed):
        name, text, words = other_import(seed)
        picture = Picture(write(text, name))
        assert 'warning' not in picture.err, picture.err
        contains(picture.all, *words)
    for_seeds(holds, 12, 80)


def ignored_source_is_named_with_its_line():
    path = write('%%{init: {}}%%\nsequenceDiagram\nparticipant A@{type: cloud}\nlink A: a @ b\n'
                 'A->>B: item #4\nbox Empty\nend\ndestroy C\n%% comment\n')
    tap.same(re.findall(r'line (\d+): .*“(.*)”', Picture(path).err),
             [('1', '%%{…}%%'), ('3', 'cloud'), ('4', 'link'), ('5', '#…'), ('6', 'box'),
              ('8', 'destroy')])
    write('sequenceDiagram\nNote over A: invoke read key=x\nB->>A: 1\n%% quorate: arrives after 2\n'
          'Note over A: return ok result=1\nB->>C: later\n')
    contains(Picture(path).err, 'line 5: the response is moved')


def conversions_name_what_they_lose():
    def warnings(source, notation, *words):
        return cli('convert', str(source), '-f', notation, *words).err
    contains(warnings(TRACES / 'race.mmd', 'plantuml'), 'Line 2:', 'order of arrival')
    for notation in 'plantuml', 'shiviz', 'otlp':
        assert re.search('Line 3: .*“box”', warnings(TRACES / 'failover.mmd', notation))
        tap.same(warnings(TRACES / 'long.mmd', notation), '')
    tap.same(warnings(TRACES / 'notation.mmd', 'mermaid'), '')
    contains(warnings(TRACES / 'cross-with-reply.mmd', 'shiviz'), 'partitions: 1.')
    contains(warnings('raft-leader-crash', 'mermaid'), 'only counted')
    tap.same(warnings('raft-leader-crash', 'mermaid', '--all'), '')


if __name__ == '__main__':
    sys.exit(run_claims('/app/whole-imports', [
        random_diagrams_are_drawn_as_written,
        samples_are_whole_and_have_no_caption,
        arrows_and_lifetimes_look_different,
        other_short_imports_are_whole,
        ignored_source_is_named_with_its_line,
        conversions_name_what_they_lose,
    ]))
