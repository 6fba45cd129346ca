#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every view is exported on the default figure's page, with its sentence and one legend."""

import itertools
import json
import os
import re
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

import generator
import tap
from command import cli, contains, run_claims

SVG = '{http://www.w3.org/2000/svg}'
VIEWS = ['sequence', 'states', 'space-time', 'network']
BLOCKED = {
    'quorate': 1, 'title': 'Blocked', 'protocol': 'two-phase-commit', 'until': '1.2s',
    'nodes': ['coord', 'db1', 'db2', 'db3'], 'network': {'latency': '15ms'},
    'clients': [{'id': 'app', 'at': 'coord', 'tries': 1}],
    'script': [{'at': '20ms', 'do': 'write', 'client': 'app', 'key': 'seat', 'value': '12A'},
               {'at': '48ms', 'do': 'crash', 'node': 'coord'}]}
REGIONS = {
    'quorate': 1,
    'protocol': 'replicated-register',
    'until': '5s',
    'nodes': ['tokyo', 'paris', 'ohio'],
    'clients': [{'id': 'jp',
                 'at': 'tokyo',
                 'workload': {'rate': '4/s', 'reads': 0.5, 'stop': '4s'}},
                {'id': 'fr',
                 'at': 'paris',
                 'workload': {'rate': '4/s', 'reads': 0.5, 'stop': '4s'}}],
    'options': {'type': 'last-writer-wins'},
    'network': {'latency': '60ms'},
    'script': [{'at': '1500ms',
                'do': 'partition',
                'groups': [['tokyo'], ['paris', 'ohio']],
                'lasts': '1500ms'}]}
IN_DOUBT = 'db1, db2 and db3 have been in doubt'


class Text(NamedTuple):
    words: str
    x: float
    y: float
    size: float


def continues_heading(above, text):
    """The footnote may be the next text of the file, but it is not on the next line."""
    return text.x == above.x and text.size > 16 and 0 < text.y - above.y < 2 * above.size


class Page:
    """An exported SVG file. Its positions and sizes are in px of the picture."""

    def __init__(self, result):
        root = ElementTree.fromstring(result.bytes)
        style = root.find(SVG + 'style').text
        sizes = dict(re.findall(r'\.(\w+)\{[^}]*font-size:([\d.]+)px', style))
        self.err = result.err
        self.width, self.height = float(root.get('width')), float(root.get('height'))
        scale = self.width / float(root.get('viewBox').split()[2])
        self.texts = [Text((text[0].tail if len(text) else text.text) or '',
                           scale * float(text.get('x', 0)), scale * float(text.get('y', 0)),
                           scale * float(sizes[text.get('class').split()[-1]]))
                      for text in root.iter(SVG + 'text')]
        self.title = min((text for text in self.texts if text.y > 0), key=lambda text: text.y)
        pairs = itertools.pairwise(self.texts[self.texts.index(self.title):])
        lines = itertools.takewhile(lambda pair: continues_heading(*pair), pairs)
        self.sentence = ' '.join(' '.join(line.words for _, line in lines).split())
        self.smallest = min(text.size for text in self.texts)


def export(path, *options):
    return Page(cli('export', path, *options, '-f', 'svg', '-o', '-'))


def write(name, scenario):
    Path(name).write_text(json.dumps(scenario), encoding='utf-8')
    return name


def is_short(scenario):
    has_load = 'chaos' in scenario or any('workload' in one for one in scenario.get('clients', []))
    return (not has_load and len(scenario.get('script', [])) <= 20
            and generator.milliseconds(scenario['until']) < 60000)


def check_views(case):
    """Returns the views that the run offers."""
    figure, offered = export(case.path), []
    for view in VIEWS:
        result = cli('export', case.path, '--view', view, '-f', 'svg', '-o', '-', status=(0, 1, 2))
        if result.status != 0:
            contains(result.err, 'nothing to show')
            continue
        page, where = Page(result), f'QUORATE_SEEDS={case.seed}, {view}'
        assert page.sentence == figure.sentence, (where, page.sentence, figure.sentence)
        assert page.smallest >= 13, (where, min(page.texts, key=lambda text: text.size))
        # A run that is too large for a page goes on a slide, which is a page at 125 %.
        is_on_slide = 'an overview was drawn' in page.err
        assert not is_on_slide or (page.width, page.height) == (1600, 900), where
        assert page.title.words == figure.title.words, where
        assert round(page.title.x) == (30 if is_on_slide else 24), where
        assert page.width >= 1280, where
        offered += [view] if figure.sentence else []
    return offered


def generated_runs_have_the_sentence_and_readable_text():
    with tempfile.TemporaryDirectory() as folder:
        cases = generator.generate(folder, generator.seeds(30, 210))
        short = [case for case in cases if is_short(case.scenario)][:100]
        offered = {view for case in short for view in check_views(case)}
    if 'QUORATE_SEEDS' not in os.environ:
        assert len(short) >= tap.sample_size(12, 100), len(short)
        tap.same(offered, set(VIEWS))


def an_overview_has_the_sentence():
    case, = generator.saved(931005)
    contains(export(case.path, '--view=sequence').err, 'an overview was drawn')
    assert 'sequence' in check_views(case)


def the_only_legend_stands_at_the_bottom_right():
    for path, view, entries in (('start/raft', 'states', ['not taken', 'vote granted']),
                                ('start/raft', 'network', ['heartbeat', 'committed']),
                                ('start/gossip', 'network', ['first contact']),
                                ('start/vector-clocks', 'space-time', ['incremented', 'merged']),
                                (write('blocked.json', BLOCKED), 'sequence', ['request', 'lost'])):
        for options in [], ['--size=slide']:
            page = export(path, '--view', view, *options)
            for entry in entries:
                text, = [text for text in page.texts if text.words == entry]
                assert text.y > page.height - 40 and text.x > page.width / 4, (view, options, text)
        words = {text.words for text in export(path, '--view', view, '--hide=legend').texts}
        tap.same(words & set(entries), set())


def options_keep_their_meaning():
    path = write('blocked.json', BLOCKED)
    for view in 'sequence', 'states', 'network':
        for options in [], ['--size=slide'], ['--at=40ms']:
            contains(export(path, '--view', view, *options).sentence, IN_DOUBT)
        tap.same(export(path, '--view', view, '--caption=Mine.').sentence, 'Mine.')
        tap.same(export(path, '--view', view, '--caption=').sentence, '')
        tap.same(export(path, '--view', view, '--hide=verdict').sentence, '')
        tap.same(round(export(path, '--view', view, '--text-size=20').smallest), 20)


def a_stored_figure_keeps_its_options():
    figures = [{'name': 'f', 'view': 'states', 'size': '900x700',
                'caption': 'Stored.', 'text-size': 14}]
    page = export(write('stored.json', {**BLOCKED, 'figures': figures}), '--figure=f')
    tap.same((page.width, page.height, page.sentence), (900, 700, 'Stored.'))


def an_exercise_keeps_its_answer():
    task = {'text': 'Block db1.', 'solved': [{'node': 'db1', 'field': 'in-doubt', 'is': 1}],
            'solution': [{'at': '48ms', 'do': 'crash', 'node': 'coord'}]}
    path = write('exercise.json', {**BLOCKED, 'task': task})
    for view in 'sequence', 'states', 'network':
        tap.same(export(path, '--view', view).sentence, '')


def a_tall_diagram_makes_a_taller_picture():
    writes = [{'at': f'{100 * i + 20}ms', 'do': 'write', 'client': 'app', 'key': 'x', 'value': i}
              for i in range(10)]
    page = export(write('tall.json', {**BLOCKED, 'script': writes}), '--view=sequence')
    assert page.width == 1280 and page.height > 3200 and page.smallest >= 13
    tap.same(sum(text.words == 'db3' for text in page.texts), 1)


def a_fixed_size_is_never_split():
    path = write('blocked.json', BLOCKED)
    page = export(path, '--view=sequence', '--size=1280x560')
    assert (page.width, page.height) == (1280, 560) and page.smallest < 13
    contains(page.err, 'use --pages')
    names = cli('export', path, '--view=sequence', '--size=1280x560', '-o', 'one.svg').out.split()
    tap.same(names, ['one.svg'])
    part = export(path, '--view=sequence', '--size=1280x360', '--text-size=20')
    contains(part.err, 'Only the part from', 'Use --pages')
    roomy = export(path, '--view=sequence', '--size=1280x1200')
    assert roomy.smallest >= 13 and '--pages' not in roomy.err


def the_picture_shows_what_its_sentence_names():
    crash = write('crash', {
        'quorate': 1, 'protocol': 'gossip', 'nodes': 4, 'until': '3s',
        'options': {'interval': '100ms', 'stop': 'never'},
        'script': [{'at': '0s', 'do': 'crash', 'node': 'n4', 'lasts': '1s'},
                   {'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'k', 'value': 'v'}]})
    page = export(crash, '--view', 'network')
    contains(page.sentence, 'reached all 4 nodes')
    assert 'crashed' not in [text.words for text in page.texts]

    contains(export(crash, '--view', 'network', '--at', '500ms').sentence, 'In the whole run: ')

    page = export(write('regions', REGIONS))
    contains(page.sentence, 'A partition cut off')
    words = {text.words for text in page.texts}
    assert 'partition' in words and sum(each.startswith('write x = ') for each in words) > 1, words


def a_card_names_the_transaction_of_its_state():
    """db2 misses the decision on T1, and then refuses T2, which wants the same key."""
    path = write('overlap', {
        'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['coord', 'db1', 'db2'],
        'until': '1s', 'network': {'latency': '15ms'},
        'script': [{'at': '10ms', 'do': 'transaction', 'key': 'x', 'value': 1},
                   {'at': '30ms', 'do': 'drop', 'message': {'kind': 'COMMIT', 'to': 'db2'}},
                   {'at': '100ms', 'do': 'transaction', 'key': 'x', 'value': 2}]})
    page = export(path, '--view', 'network', '--at', '300ms')
    states = [text.words for text in page.texts if re.fullmatch(r'[a-z]+ T\d', text.words)]
    assert sorted(states) == ['aborted T2', 'aborted T2', 'prepared T1'], states


def a_partial_run_is_not_called_whole():
    path = write('partial', {**BLOCKED, 'until': '5s', 'limits': {'time': '3500ms'}})
    for options in [], ['--view', 'network', '--at', '500ms'], ['--view', 'figure']:
        result = cli('export', path, *options, '-o', '-', status=4)
        words = ' '.join(ElementTree.fromstring(result.out).itertext())
        contains(words, 'The run was cut short: the limit of 3.5 s')
        assert 'whole run' not in words, words


sys.exit(run_claims('/app/page', [
    generated_runs_have_the_sentence_and_readable_text,
    an_overview_has_the_sentence,
    the_only_legend_stands_at_the_bottom_right,
    options_keep_their_meaning,
    a_stored_figure_keeps_its_options,
    an_exercise_keeps_its_answer,
    a_tall_diagram_makes_a_taller_picture,
    a_fixed_size_is_never_split,
    a_card_names_the_transaction_of_its_state,
    the_picture_shows_what_its_sentence_names,
    a_partial_run_is_not_called_whole,
]))
