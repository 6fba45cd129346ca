#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Animations as files, and as Chromium plays them.

Argument: quorate-cli.
"""

import contextlib
import functools
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

import reel
import tap
from browser import Browser, find_chromium

SVG = '{http://www.w3.org/2000/svg}'
CLOCK = 'document.querySelector("input").getAttribute("aria-valuetext")'
BUTTON = 'document.querySelector("button").textContent'
HOSTILE = '</script><script>throw 1</script> ]]> "1.50" & <img src=x>'
SCENARIO = {
    'quorate': 1, 'title': HOSTILE + '\x01', 'summary': HOSTILE, 'protocol': 'raft',
    'until': '1s', 'nodes': [{'id': 'A'}, {'id': '"07" <b>'}, {'id': 'Ç'}],
    'script': [{'at': '400ms', 'do': 'crash', 'node': 'A'}],
    'story': [{'at': '400ms', 'text': 'It is down.'}, {'at': '800ms', 'text': HOSTILE}],
}


def export(name, *options, view='network', scenario='own.quorate.json', status=0):
    tap.call(sys.argv[1], 'export', scenario, '--view', view, '-o', name, *options,
             cwd=folder, status=status)
    return folder / name


@functools.cache
def chromium():
    return cleanup.enter_context(contextlib.closing(Browser(find_chromium(), folder / 'profile')))


def play(suffix, *options, motion='reduce', view='network'):
    """Opens an animation of 21 frames."""
    browser = chromium()
    browser.open(export('run.' + suffix, '--animate', '--duration=1s', '--rate=20', *options,
                        view=view), motion)
    browser.wait_for('!document.querySelector(".quo-controls").hidden')
    return browser


def drawn(root, style):
    """Each shape with its geometry, its text and the rules of its class. A still's plate and an
    animation's halo count as the same."""
    shapes = []
    for element in root.iter():
        if element.get('class', '').startswith('plate '):
            shapes.append('plate')
        elif look := re.search(r' (q\w{7})$', element.attrib.pop('class', '')):
            text = (element[0].tail if len(element) else element.text) or ''
            rules = re.findall(rf'\.{look[1]}{{(.*?)}}', style)
            if 'paint-order' in rules[0]:
                shapes.append('plate')
                rules = [re.sub('(paint-order|stroke).*?;', '', rule) for rule in rules]
            shapes.append((element.tag, element.attrib, text, rules))
    assert len(shapes) > 10
    return shapes


def shows_what_the_still_pictures_show(suffix, view):
    stretch = '--from=150ms', '--to=230ms' if view == 'network' else '--to=1s', '--title='
    browser = play(suffix, *stretch, view=view)
    export('still.svg', '--frames', '--theme=auto', '--duration=1s', '--rate=20', *stretch,
           view=view)
    style = browser.value('document.querySelector("svg > style").textContent')
    for number in range(1, 22):
        still = ElementTree.parse(folder / f'still-{number:02}.svg').getroot()
        shown = browser.value(
            'new XMLSerializer().serializeToString(document.querySelector("[id^=reel]"))')
        tap.same(drawn(ElementTree.fromstring(shown), style),
                 drawn(still, still.findtext(SVG + 'style')))
        browser.press('ArrowRight')


def plays_to_its_end_and_loads_nothing(suffix):
    browser = play(suffix, motion='no-preference')
    browser.wait_for(f'{BUTTON} == "Play"')
    tap.same(browser.value(CLOCK), '1.000 s')
    tap.same(browser.value('document.title'), HOSTILE)
    tap.same(browser.value('document.querySelector("[role=status]").textContent'), HOSTILE)
    tap.same(len(browser.seen('Network.requestWillBeSent')), 1)


def waits_for_keys_where_motion_is_reduced(suffix):
    browser = play(suffix)
    for _ in range(10):
        browser.paint()
    tap.same(browser.value(CLOCK), '0.000 s')
    clocks = [reel.texts(frame)[-1]
              for frame in reel.read((folder / ('run.' + suffix)).read_text())[1]]
    before_step = clocks[clocks.index('0.800 s') - 1]
    assert '0.000 s' < clocks[1] < '0.400 s' <= before_step < '0.800 s', clocks
    for key, clock in [('ArrowRight', clocks[1]), ('n', '0.400 s'), ('End', '1.000 s'),
                       ('p', '0.800 s'), ('ArrowLeft', before_step), ('Home', '0.000 s')]:
        browser.press(key)
        tap.same(browser.value(CLOCK), clock)
    browser.click('input')
    tap.same(browser.value(CLOCK), clocks[10])
    browser.press(' ')
    browser.wait_for(f'{BUTTON} == "Play"')
    tap.same(browser.value(CLOCK), '1.000 s')


def story_of_the_page_leads_to_its_time():
    browser = play('html')
    browser.click('#story li:nth-child(2) button')
    tap.same(browser.value(CLOCK), '0.800 s')


def frames_span_the_stretch():
    export('part.svg', '--frames', '--from=300ms', '--to=500ms', '--duration=1s', '--rate=2')
    texts = [path.read_text() for path in sorted(folder.glob('part-*'))]
    tap.same([re.findall(r'>([\d.]+) s</text>', text)[-1] for text in texts],
             ['0.300', '0.400', '0.500'])
    tap.same(['It is down.' in text for text in texts], [False, True, True])


def a_node_travels_for_400_ms(slowness):
    """A crashes at 400 ms, and is in one of two seats in all other frames."""
    options = '--from=380ms', '--to=420ms', '--hide=narration'
    film = export('travel.svg', '--animate', '--rate=100', *options, view='states').read_text()
    seconds = int(re.search(r'max="(\d+)"', film)[1]) / 100 * int(slowness)
    export(f'travel{slowness}.svg', '--frames', '--rate=20', f'--duration={seconds}s', *options,
           view='states')
    places = [next((group.find(SVG + 'rect').get('x'), group.find(SVG + 'rect').get('y'))
                   for group in ElementTree.parse(path).iter(SVG + 'g')
                   if group.findtext(SVG + 'title', '').startswith('A: '))
              for path in sorted(folder.glob(f'travel{slowness}-*'))]
    n_steps = sum(one != other for one, other in zip(places, places[1:]))
    assert n_steps - 8 * int(slowness) in (0, 1), n_steps


def three_seconds_are_small_and_repeat(view):
    one, other = (export(name, '--animate', view=view, scenario='raft-leader-crash').read_bytes()
                  for name in ('one.svg', 'other.svg'))
    assert len(one) < 300_000 and b'data-rate="30"' in one and one == other


def largest_of_three_seconds_is_small(scenario, view):
    """Of all views of the shipped scenarios of up to 3 s, these give the largest files. The
    manual allows 300 kB, or that much for each 30 s of a longer animation."""
    data = export('large.svg', '--animate', view=view, scenario=scenario).read_bytes()
    rate, last = map(int, re.search(rb'(?s)data-rate="(\d+)".*? max="(\d+)"', data).groups())
    assert len(data) < 300_000 * max(last / rate / 30, 1), len(data)


def narration_belongs_to_its_run():
    def draw(name, *options, scenario='raft-leader-crash', view='sequence'):
        said = subprocess.run([sys.argv[1], 'export', scenario, '--view', view, '-o', name,
                               *options], cwd=folder, check=True, capture_output=True, text=True)
        return 'Alice' in (folder / name).read_text(), 'for another run' in said.stderr

    tap.same(draw('told.svg'), (True, False))
    tap.same(draw('told.svg', '--seed=1', '--set=title=Another'), (True, False))
    for option in '--seed=7', '--set=options.pre-vote=true':
        tap.same(draw('other.svg', option), (False, True))
        tap.same(draw('other.svg', option, '--animate', '--rate=1', view='network'), (False, True))


def ignored_options_are_reported():
    for option in '--from=1ms', '--to=1s', '--all', '--to-scale', '--model=causal', '--scale=2':
        said = subprocess.run([sys.argv[1], 'export', 'own.quorate.json', '--view=states', option,
                               '-o', 'ignored.svg'], cwd=folder, check=True, capture_output=True,
                              text=True)
        assert option.split('=')[0] in said.stderr, option


def what_cannot_play_is_refused():
    for status, name, *options in [
            (2, 'no.png', '--animate'), (2, 'no.html', '--frames'), (2, 'no.html', '--at=1s'),
            (2, 'no.svg', '--rate=5'), (2, 'no.html', '--rate=0'),
            (1, 'no.html', '--from=2s'), (1, 'no.html', '--duration=1000s')]:
        assert not export(name, *options, status=status).exists()


with contextlib.ExitStack() as cleanup:
    folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
    (folder / 'own.quorate.json').write_text(json.dumps(SCENARIO))
    tap.run('/app/animation', [
        frames_span_the_stretch,
        (a_node_travels_for_400_ms, '1'),
        (a_node_travels_for_400_ms, '2'),
        what_cannot_play_is_refused,
        narration_belongs_to_its_run,
        ignored_options_are_reported,
        (three_seconds_are_small_and_repeat, 'network'),
        *tap.full_only(
            (three_seconds_are_small_and_repeat, 'sequence'),
            (largest_of_three_seconds_is_small, 'raft-101', 'network'),
            (largest_of_three_seconds_is_small, 'causal-store-blocking-reads', 'sequence'),
            (largest_of_three_seconds_is_small, 'best-effort-origin-down', 'sequence'),
            (shows_what_the_still_pictures_show, 'svg', 'network'),
            (plays_to_its_end_and_loads_nothing, 'html'),
            (waits_for_keys_where_motion_is_reduced, 'svg')),
        (largest_of_three_seconds_is_small, 'two-phase-commit-one-no', 'states'),
        (shows_what_the_still_pictures_show, 'html', 'sequence'),
        (plays_to_its_end_and_loads_nothing, 'svg'),
        (waits_for_keys_where_motion_is_reduced, 'html'),
        story_of_the_page_leads_to_its_time,
    ])
