#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The files and options of --steps for a run without narration, and the view of its animation."""

import html
import json
import re
import struct
import sys
from pathlib import Path

import tap
import transcript
from command import cli, contains, run_claims

COMMIT = 'start/two-phase-commit'
CLOCKS = 'start/vector-clocks'
FIGURES = Path(__file__).resolve().parents[2] / 'ui/diagram/figures'


def texts(svg):
    return [html.unescape(text).replace('\xa0', ' ')
            for text in re.findall(r'>([^<]+)</(?:text|tspan)>', svg)]


def pages(source, *options):
    paths = cli('export', source, '--steps', '--pages', *options, '-o', 's.svg').out.split()
    return [Path(path).read_text(encoding='utf-8') for path in paths]


def each_format_has_the_same_slides():
    n = len(pages(COMMIT))
    tap.same(sorted(path.name for path in Path().glob('s*.svg')),
             [f's-{i + 1:02}.svg' for i in range(n)])
    tap.same(cli('export', COMMIT, '--steps', '-o', 's.png').out.split(),
             [f's-{i + 1:02}.png' for i in range(n)])
    tap.same(struct.unpack('>II', Path('s-01.png').read_bytes()[16:24]), (1600, 900))
    loop = cli('export', COMMIT, '--steps', '-f', 'svg', '-o', '-').out
    contains(loop, 'width="1280" height="720"', '<animate', *[f'>{i + 1}/{n}<' for i in range(n)])


def gif_is_as_large_as_the_loop():
    done = cli('export', COMMIT, '--steps', '-o', 's.gif', status=(0, 1))
    if not Path('s.gif').exists() and 'giflib' in done.err:
        raise tap.Skip('this build writes no GIF')
    tap.same(struct.unpack('<6sHH', Path('s.gif').read_bytes()[:10]), (b'GIF89a', 1280, 720))


def last_slide_has_the_messages_of_the_figure():
    first, *_, last = map(texts, pages(COMMIT))
    for label in 'PREPARE', 'vote YES', 'COMMIT':
        assert label in last, label
    assert 'COMMIT' not in first and 'Not to scale.' not in last


def options_change_the_slides():
    told, silent = (' '.join(texts(pages(COMMIT, *options)[-1]))
                    for options in ([], ['--hide=narration,title']))
    contains(told, 'Two-phase commit', 'T1 committed')
    assert 'Two-phase commit' not in silent and 'T1 committed' not in silent
    plain = pages(COMMIT)
    for option in '--view=sequence', '--text-size=16', '--transparent':
        assert pages(COMMIT, option)[-1] != plain[-1], option


def set_script(actions):
    script = [dict(zip(('at', 'do', 'node'), action), **action[3]) for action in actions]
    return '--set=script=' + json.dumps(script)


def with_script(source, *actions):
    return pages(source, set_script(actions))


def heading(page):
    """Returns the first line of the sentence, which follows the title and the count."""
    return texts(page)[2]


def the_last_sequence_of_the_commit_starter_is_whole_and_legible():
    last = pages(COMMIT, '--view=sequence')[-1]
    words = ' '.join(texts(last))
    contains(words, 'write x = 1', 'PREPARE', 'vote YES', 'COMMIT')
    scale = 1280 / float(re.search(r'viewBox="0 0 ([\d.]+)', last)[1])
    sizes = [scale * float(size) for size in re.findall(r'font(?:-size)?:[^;}]*?([\d.]+)px', last)]
    assert min(sizes) >= 15.99, sorted(sizes)


def a_slide_has_the_vector_that_it_quotes():
    deck = with_script(CLOCKS, ('10ms', 'local', 'A', {}), ('30ms', 'send', 'A', {'to': 'B'}))
    sentence, = transcript.check_excerpt('vector-clocks', 'send', list(map(heading, deck)),
                                         'A sends, [2,0,0], B')
    sent, = [texts(page) for page in deck if heading(page) == sentence]
    contains(' '.join(sent), '2 0 0')


def a_long_deck_ends_with_both_concurrent_events():
    sends = [(f'{20 + 5 * i}ms', 'send', 'ABC'[i % 3], {'to': 'BCA'[i % 3]}) for i in range(22)]
    *_, before, last = with_script(CLOCKS, ('5ms', 'local', 'A', {'name': 'tea'}),
                                   ('8ms', 'local', 'B', {'name': 'jam'}), *sends)
    contains(heading(last), '“tea” and “jam” are concurrent')
    assert {'tea', 'jam'} <= set(texts(last)) and 'tea' not in texts(before)


def faults_do_not_push_the_concurrent_events_out_of_the_picture():
    sends = [(f'{20 + 5 * i}ms', 'send', 'ABC'[i % 3], {'to': 'BCA'[i % 3]}) for i in range(22)]
    script = [('5ms', 'local', 'A', {'name': 'tea'}), ('8ms', 'local', 'B', {'name': 'jam'}),
              *sends, *[('160ms', 'pause', node, {'lasts': '5ms'}) for node in 'ABC']]
    figure = cli('export', CLOCKS, set_script(script), '-f', 'svg', '-o', '-').out
    for picture in figure, with_script(CLOCKS, *script)[-1]:
        contains(' '.join(texts(picture)), '“tea” and “jam” are concurrent')
        assert {'tea', 'jam'} <= set(texts(picture))


def sends_of_one_instant_appear_on_their_own_slides():
    sends = [('10ms', 'send', node, {'to': 'B'}) for node in 'AC']
    deck = with_script(CLOCKS, ('2ms', 'local', 'A', {}), ('4ms', 'local', 'B', {}), *sends)
    first, second = [page for page in deck if ' sends ' in heading(page)]
    assert 'c1' not in texts(first) and 'c1' in texts(second), texts(first)


def concurrent_events_are_marked_when_they_are_told():
    deck = with_script(CLOCKS, ('2ms', 'local', 'A', {}), ('4ms', 'local', 'B', {}),
                       ('10ms', 'crash', 'C', {}))
    told = [page for page in deck if 'are concurrent' in heading(page)]
    assert told and all('concurrent' in texts(page) for page in told)


def a_reason_is_about_the_value_that_is_dropped():
    writes = [(f'{10 + i}ms', 'update', node, {'value': f'from {node}'})
              for i, node in enumerate('ABC')]
    deck = with_script(CLOCKS, *writes, ('20ms', 'send', 'A', {'to': 'C'}),
                       ('22ms', 'send', 'B', {'to': 'C'}), ('60ms', 'send', 'C', {'to': 'B'}),
                       ('100ms', 'update', 'B', {'value': 'all'}),
                       ('120ms', 'send', 'B', {'to': 'C'}))
    dropping, = [heading(page) for page in deck if heading(page).startswith('C drops')]
    tap.same(len(set(re.findall('“(.*?)”', dropping))), 1)


def a_gossip_slide_draws_the_update_that_it_counts():
    script = [{'at': at, 'do': 'update', 'node': node, 'key': value, 'value': value}
              for at, node, value in (('20ms', 'A', 'tea'), ('250ms', 'L', 'jam'))]
    for view in 'network', 'network+spread':
        counted = []
        for page in pages('start/gossip', '--view', view, '--set=script=' + json.dumps(script)):
            for value in re.findall(r'^In round \d+, “(\w+)”', heading(page)):
                tap.same(set(re.findall(r'(\w+) = \1', ' '.join(texts(page)))), {value})
                counted.append(value)
        assert 'tea' in counted[counted.index('jam'):], counted


def a_vote_is_drawn_even_if_it_will_be_lost():
    script = [{'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},
              {'at': '55ms', 'do': 'crash', 'node': 'C'}]
    deck = pages(COMMIT, '--set=script=' + json.dumps(script))
    voting, = [page for page in deck if 'votes' in heading(page) and heading(page).startswith('P')]
    assert 'vote YES' in texts(voting), texts(voting)


def slides_have_the_lamport_timestamps_that_were_switched_on():
    scenario = json.loads(cli('new', 'vector-clocks').out)
    counts = []
    for views in {}, {'lamport': True}:
        scenario['saved-with'] = {'version': '0.8.0', 'views': views}
        Path('clocks.json').write_text(json.dumps(scenario), encoding='utf-8')
        counts.append(len(re.findall(r'\bL ?\d', ' '.join(texts(pages('clocks.json')[-1])))))
    # Two messages have two events each, and one event is local.
    tap.same(counts, [0, 5])


def gossip_slides_have_the_key_of_their_colours():
    for page in pages('start/gossip'):
        contains(' '.join(texts(page)), 'round', 'origin')


def the_last_slide_of_a_long_import_has_its_message():
    """The still figure ends after 120 messages."""
    lines = [f'{"ABC"[i % 3]}->>{"BCA"[i % 3]}: m{i}' for i in range(125)]
    Path('long.mmd').write_text('\n'.join(['sequenceDiagram', *lines]), encoding='utf-8')
    assert 'm124' in texts(pages('long.mmd', '--view=figure')[-1])


def a_web_page_refuses_those_options():
    for option in '--view=sequence', '--hide=title', '--text-size=16', '--transparent':
        contains(cli('export', COMMIT, '--steps', option, '-o', 's.html', status=2).err,
                 option.split('=')[0])


def a_lesson_has_its_captions_in_a_chosen_view():
    own, chosen = (' '.join(text for page in pages('course/stale-read', *options)
                            for text in texts(page)) for options in ([], ['--view=sequence']))
    assert own != chosen
    for deck in own, chosen:
        contains(deck, 'Rain is forecast')


def an_animation_ends_as_the_default_figure():
    for source, label in (COMMIT, 'vote YES'), (CLOCKS, 'concurrent'):
        still = texts(cli('export', source, '-f', 'svg', '-o', '-').out)
        paths = cli('export', source, '--frames', '--duration=1s', '--rate=2', '-o', 'f.svg').out
        first, *_, last = [texts(Path(path).read_text(encoding='utf-8')) for path in paths.split()]
        assert label in still and label in last and label not in first, source


def an_animation_has_the_size_of_its_page_and_controls():
    for options, size in (((), 'width="960" height="644"'),
                          (('--size=480x300',), 'width="480" height="344"'),
                          (('--text-size=22',), 'width="960" height="688"')):
        film = cli('export', COMMIT, '--animate', '--duration=1s', *options, '-f', 'svg', '-o', '-')
        contains(re.search('<svg[^>]*>', film.out)[0], size)


def a_late_caption_has_the_last_write_in_a_long_run():
    source = FIGURES / 'captions-in-long-load.quorate.json'
    events = cli('run', source, '--events=all').out
    writes = re.findall(r' ([\d.]+)s +alice +(write x = alice\.\d+)$', events, re.MULTILINE)
    last = [write for time, write in writes if float(time) <= 45][-1]
    for view in 'sequence', 'space-time':
        slides = [' '.join(texts(page)) for page in pages(source, '--view', view, '--force')]
        slide, = [each for each in slides if 'Caption at 45000 ms.' in each]
        contains(slide, last)


sys.exit(run_claims('/app/slideshows', [
    each_format_has_the_same_slides,
    gif_is_as_large_as_the_loop,
    last_slide_has_the_messages_of_the_figure,
    options_change_the_slides,
    the_last_sequence_of_the_commit_starter_is_whole_and_legible,
    a_slide_has_the_vector_that_it_quotes,
    a_long_deck_ends_with_both_concurrent_events,
    faults_do_not_push_the_concurrent_events_out_of_the_picture,
    sends_of_one_instant_appear_on_their_own_slides,
    concurrent_events_are_marked_when_they_are_told,
    a_reason_is_about_the_value_that_is_dropped,
    a_gossip_slide_draws_the_update_that_it_counts,
    a_vote_is_drawn_even_if_it_will_be_lost,
    slides_have_the_lamport_timestamps_that_were_switched_on,
    gossip_slides_have_the_key_of_their_colours,
    the_last_slide_of_a_long_import_has_its_message,
    a_late_caption_has_the_last_write_in_a_long_run,
    a_web_page_refuses_those_options,
    a_lesson_has_its_captions_in_a_chosen_view,
    an_animation_ends_as_the_default_figure,
    an_animation_has_the_size_of_its_page_and_controls,
]))
