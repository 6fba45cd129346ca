#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Slides of scenarios that an author has edited. CI also runs this program under the sanitizers."""

import html
import re
import sys
from pathlib import Path

import generator
import tap
from command import cli, contains, run_claims

TESTS = Path(__file__).resolve().parents[2]
FIGURES = TESTS / 'ui/diagram/figures'
MOMENTS = TESTS / 'app/export/moments'


def read_slides(done):
    """Returns the texts of each slide, joined with spaces."""
    assert not re.search('WARNING|Sanitizer', done.err), done.err
    pages = [Path(path).read_text(encoding='utf-8') for path in done.out.split()]
    return [html.unescape(' '.join(re.findall(r'>([^<]+)</text>', page))).replace('\xa0', ' ')
            for page in pages]


def export(source, *options, status=0):
    for earlier in Path().glob('s-*.svg'):
        earlier.unlink()
    return cli('export', source, '--steps', '--pages', *options, '-o', 's.svg', status=status)


def a_caption_at_time_0_has_a_slide():
    slide, = read_slides(export(FIGURES / 'early-caption.quorate.json'))
    contains(slide, 'All nodes start.')
    assert 'PREPARE' not in slide and 'alice.' not in slide, slide


def a_late_caption_has_the_values_of_its_time():
    source = FIGURES / 'late-caption.quorate.json'
    slide, = [each for each in read_slides(export(source)) if 'At 4.5 s' in each]
    assert max(map(int, re.findall(r'x = alice\.(\d+)', slide))) >= 14, slide


def a_caption_has_the_operation_that_ended_last():
    """A read of alice.1 is called during the write of alice.2, and returns before it."""
    slides = read_slides(export(FIGURES / 'overtaken-write.quorate.json'))
    slide, = [each for each in slides if 'A is still down.' in each]
    contains(slide, 'write x = alice.2')


def an_animation_reaches_a_late_caption():
    frames = read_slides(cli('export', FIGURES / 'late-caption.quorate.json', '--frames',
                             '--duration=1s', '--rate=2', '-o', 'f.svg'))
    contains(frames[-1], 'x = alice.14')


def a_conflict_in_a_time_range_has_a_sentence():
    slides = read_slides(export(MOMENTS / 'conflict-in-range.quorate.json', '--from=2s'))
    assert any(re.search('x = 7 wins over .* by its timestamp', slide) for slide in slides), slides


def states_name_the_transaction_of_their_step():
    slides = read_slides(export(MOMENTS / 'two-writes.quorate.json', '--view=states'))
    named = [number for slide in slides for number in re.findall(r'in transaction (\S+)', slide)]
    tap.same(set(named), {'2'})
    contains(slides[7], 'in transaction 2')


def expected_captions(case, options):
    """Returns the captions in the time range that the author has not hidden."""
    given = dict(option.split('=') for option in options)
    if given.get('--hide') == 'narration':
        return []
    start = generator.milliseconds(given.get('--from', '0ms'))
    end = generator.milliseconds(given.get('--to', case.scenario['until']))
    return [caption['text'] for caption in case.scenario['story']
            if start <= generator.milliseconds(caption['at']) <= end
            and caption['at'] not in case.scenario.get('hidden-steps', [])]


def every_caption_has_a_slide():
    def holds(case):
        options = generator.export_options(case)
        captions = expected_captions(case, options)
        done = export(case.path, *options, status=(0, 1, 2))
        # Not every run has every view.
        if '--view must be one of' in done.err:
            options = [option for option in options if not option.startswith('--view')]
            done = export(case.path, *options, status=(0, 1))
        assert done.status == 0 or re.search('(has|is) no step', done.err), done.err
        told = [text for slide in read_slides(done)
                for text in re.findall(r'Caption at \d+ ms\.', slide)]
        assert told == captions, f'{options}: found {told}, expected {captions}'
    generator.check(holds, n_sample=8, n_full=200, is_edited=True)


sys.exit(run_claims('/app/generated-decks', [
    a_caption_at_time_0_has_a_slide,
    a_late_caption_has_the_values_of_its_time,
    a_caption_has_the_operation_that_ended_last,
    an_animation_reaches_a_late_caption,
    a_conflict_in_a_time_range_has_a_sentence,
    states_name_the_transaction_of_their_step,
    every_caption_has_a_slide,
]))
