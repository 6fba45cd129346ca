#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The files and options of --steps for a run without narration, and the view of its animation."""

import html
import re
import struct
import sys
from pathlib import Path

import tap
from command import cli, contains, run_claims

COMMIT = 'start/two-phase-commit'
CLOCKS = 'start/vector-clocks'


def texts(svg):
    return [html.unescape(text).replace('\xa0', ' ')
            for text in re.findall(r'>([^<]+)</text>', svg)]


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


sys.exit(run_claims('/app/slideshows', [
    each_format_has_the_same_slides,
    gif_is_as_large_as_the_loop,
    last_slide_has_the_messages_of_the_figure,
    options_change_the_slides,
    a_web_page_refuses_those_options,
    a_lesson_has_its_captions_in_a_chosen_view,
    an_animation_ends_as_the_default_figure,
    an_animation_has_the_size_of_its_page_and_controls,
]))
