#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Exports with --steps: which steps there are, the slides, and the SVG loop in Chromium.

Argument: quorate-cli.
"""

import contextlib
import functools
import os
import re
import shutil
import sys
import tempfile
import time
from pathlib import Path
from xml.etree import ElementTree

import tap
import transcript
from browser import Browser, find_chromium
from svg_text import drawn_words

CLI = os.path.abspath(sys.argv[1])
APP = Path(__file__).resolve().parents[1]
SVG = '{http://www.w3.org/2000/svg}'
MARKUP = '</text><script>throw 1</script> ]]> "1.5" & opacity="2"'
DIAGRAM = f'''sequenceDiagram
  participant C as Client
  C->>Cache: get x
  Note over C,Cache: {MARKUP}
  alt found
    Cache-->>C: 1
  else missing
    Cache->>Cache: count
  end
'''
# The texts that the loop shows, and where.
VISIBLE = '''[...document.querySelectorAll('.quo-loop text')]
  .filter(t => t.getClientRects().length)
  .map(t => [t.textContent, t.getBoundingClientRect().x])'''


def export(name, *words, status=0):
    return tap.call(CLI, 'export', *words, '--steps', '-o', name, status=status)


def captions(*words):
    """The description of a loop lists its captions."""
    export('loop.svg', *words)
    return ElementTree.parse('loop.svg').find(SVG + 'desc').text.replace('\xa0', ' ')


def pages(*words):
    """The text of each slide in reading order, without spaces."""
    if shutil.which('pdftotext') is None:
        assert not os.environ.get('QUORATE_REQUIRE_BROWSER'), 'pdftotext is not installed'
        raise tap.Skip('pdftotext is not installed')
    export('slides.pdf', *words)
    text = tap.call('pdftotext', '-raw', 'slides.pdf', '-')
    return [''.join(page.split()) for page in text.split('\f')[:-1]]


def find(slides, sentence):
    return [i for i, page in enumerate(slides) if sentence.replace(' ', '') in page]


@functools.cache
def chromium(*flags):
    profile = Path(f'profile{len(flags)}').resolve()
    return cleanup.enter_context(contextlib.closing(Browser(find_chromium(), profile, *flags)))


def shoot(browser):
    return browser.ask('Page.captureScreenshot',
                       clip={'x': 0, 'y': 0, 'width': 1000, 'height': 720, 'scale': 1})['data']


def difference(browser, *shots):
    """The largest difference of two screenshots in any channel, out of 255."""
    return browser.value(f'''Promise.all({list(shots)}.map(async text => {{
      const bytes = Uint8Array.from(atob(text), c => c.charCodeAt(0));
      const context = new OffscreenCanvas(1000, 720).getContext('2d');
      context.drawImage(await createImageBitmap(new Blob([bytes])), 0, 0);
      return context.getImageData(0, 0, 1000, 720).data;
    }})).then(([a, b]) => a.reduce((most, v, i) => Math.max(most, Math.abs(v - b[i])), 0))''')


def changed_run_is_told_by_its_turning_points():
    def told(*words):
        return transcript.sentences(captions('course/stale-read', *words))

    write = 'Alice, picnic = Sunday', 'East, without waiting, backup'
    slow = told('--set=network.latency=800ms')
    transcript.check_list('stale-read', 'start with a slow network', slow[:7], *write,
                          'West, Saturday', 'West, own copy', 'Bob, picnic = Saturday',
                          'West, 1.36 s, 1.86 s', 'Linearizability is violated')
    fast = told('--set=network.latency=20ms')
    assert not re.search('violated|Saturday', ' '.join(fast)), fast
    transcript.check_excerpt('stale-read', 'read with a fast network', fast, 'Bob, picnic = Sunday')
    transcript.check_list('stale-read', 'end with a fast network', fast[-2:],
                          'converge, picnic = “Sunday”, 1.08 s', 'Linearizability holds')
    transcript.check_list('stale-read', 'range with a fast network',
                          told('--set=network.latency=20ms', '--to=1200ms'),
                          'West accepts, entry 2', *write)


def diagram_is_revealed_statement_by_statement():
    transcript.check('cache', 'captions', captions('cache.mmd'),
                     f'“get x”, to Cache, {MARKUP}, alt [found], “1”, to Client, else [missing], '
                     'count')
    assert not list(ElementTree.parse('loop.svg').iter(SVG + 'script'))
    tap.same(captions('cache.mmd', '--from=2', '--to=2'), MARKUP)
    slides = pages('cache.mmd')
    tap.same([find(slides, text) for text in ('get x', 'throw 1', 'found', 'count')],
             [[0, 1, 2, 3], [1, 2, 3], [2, 3], [3]])


def other_inputs_have_steps(name):
    transcript.check_excerpt(Path(name).stem, 'excerpt',
                             transcript.sentences(captions(str(APP / name))),
                             'B receives, from A', 'B, Write x new from A')


def too_many_steps_are_refused():
    Path('long.mmd').write_text('sequenceDiagram\n' + 'A->>B: m\n' * 201)
    assert 'more than 200 steps; select a time range' in export('no.pdf', 'long.mmd', status=1)
    assert not Path('no.pdf').exists()
    tap.same(len(export('part.png', 'long.mmd', '--from=200', '--size=160x90').split()), 2)


def slides_ask_before_they_answer():
    slides = pages('course/stale-read')
    question, = find(slides, 'Which day will he read? 1 Saturday 2 Sunday')
    tap.same(find(slides, 'West does not know that a copy is coming.'), [question + 1])
    assert 'stale' not in slides[question]
    assert all(page.startswith('Dotwoserversbehavelikeone?') for page in slides)
    assert slides[question + 2].endswith('Oneserverwouldneverdothat.')
    tap.same(find(slides, '700 ms The copy is too late'), [len(slides) - 2])
    tap.same(find(slides, 'The copy is in time'), [len(slides) - 1])
    tap.same(set(re.findall(r'size: +(\d+) x (\d+)',
                            tap.call('pdfinfo', '-l', '99', 'slides.pdf'))), {('1200', '675')})


def slides_solve_challenges():
    slides = pages('course/be-the-checker')
    for challenge, solution in (('Where must', 'This order explains every result'),
                                ('Can you still', 'No order fits')):
        tap.same([page + 1 for page in find(slides, challenge)], find(slides, solution))
    proof = 'by Bob must come after “write Sunday” by Alice, but misses that write'
    tap.same(len(find(slides, proof)), 1)
    tap.same(len(find(pages('course/sequential'), proof)), 1)
    slides = pages('course/leave-one-behind')
    task, = find(slides, 'With one fault')
    tap.same(find(slides, 'Solution:'), list(range(task + 1, len(slides))))
    # The call, the request for votes, C's preparation and the votes come first.
    tap.same(find(slides, 'C is isolated.'), [task + 5])
    tap.same(find(slides, 'has been in doubt'), [len(slides) - 2])


def changed_exercise_keeps_its_task():
    assert 'written for another run' in export('x.pdf', 'course/lose-a-write', '--seed=4')
    for name in 'x.pdf', 'x.svg', 'x.html':
        assert 'The solution was omitted' in export(name, 'course/lose-a-write',
                                                    '--set=until=700ms'), name
    assert 'The solution' not in export('x.pdf', 'course/lose-a-write')
    for words, has_task, has_solution in ((['--seed=4', '--to=100s'], True, True),
                                          (['--seed=4', '--to=500ms'], False, False),
                                          (['--set=until=700ms'], True, False)):
        slides = pages('course/lose-a-write', *words)
        tap.same([bool(find(slides, text)) for text in ('With one fault', 'Solution:')],
                 [has_task, has_solution])


def failure_leaves_earlier_slides():
    Path('old-01.png').write_text('earlier')
    Path('old-03.png').mkdir()
    assert 'old-03.png' in export('old.png', 'cache.mmd', status=1)
    tap.same(Path('old-01.png').read_text(), 'earlier')


def loop_is_small_and_repeats():
    first = Path(export('first.svg', 'course/stale-read').strip()).read_bytes()
    export('second.svg', 'course/stale-read')
    tap.same(Path('second.svg').read_bytes(), first)
    assert len(first) < 120_000 and b'<script' not in first
    assert b'prefers-color-scheme:dark' in first
    # Its curves grow with every frame.
    export('curves.svg', 'course/replication-lag')
    assert Path('curves.svg').stat().st_size < 1_000_000


def loop_moves_inside_an_image():
    export('moving.svg', 'course/stale-read', '--from=1010ms', '--to=1400ms')
    Path('readme.html').write_text('<body style="margin: 0"><img src="moving.svg">')
    browser = chromium()
    browser.open(Path('readme.html').resolve(), 'no-preference')
    seen, deadline = set(), time.monotonic() + 60
    while len(seen) < 5 and time.monotonic() < deadline:
        seen.add(shoot(browser))
    tap.same(len(seen), 5)


def loop_stands_on_the_decisive_step_where_motion_is_reduced():
    export('whole.svg', 'course/stale-read')
    tree = ElementTree.parse('whole.svg')
    words = ' '.join(drawn_words(text)
                     for text in tree.find(SVG + 'g[@class="quo-poster"]').iter(SVG + 'text'))
    assert 'This is a stale read' in words, words
    # Without its moving part, the file is what a viewer without animation shows.
    text = Path('whole.svg').read_text(encoding='utf-8')
    Path('still.svg').write_text(text[:text.index('<g class="quo-loop">')] + '</svg>',
                                 encoding='utf-8')
    browser, shots = chromium('--force-prefers-reduced-motion'), []
    for name in 'still', 'whole':
        Path('readme.html').write_text(f'<body style="margin: 0"><img src="{name}.svg">')
        browser.open(Path('readme.html').resolve())
        for _ in range(3):
            browser.paint()
            shots.append(shoot(browser))
    tap.same(len(set(shots)), 1)


def loop_glides_and_leaves_time_to_read():
    export('whole.svg', 'course/stale-read')
    browser = chromium()
    browser.open(Path('whole.svg').resolve(), 'no-preference')
    frames = browser.value(f'''(() => {{
      const svg = document.documentElement, end = svg.querySelector('set[id]').getSimpleDuration();
      svg.pauseAnimations();
      return Array.from({{length: end * 10 + 30}},
                        (_, i) => (svg.setCurrentTime(i / 10 + 0.01), {VISIBLE}));
    }})()''')
    texts = [' '.join(text for text, _ in frame) for frame in frames]
    # At four words a second, and never two captions at once.
    for words, n_words in (('Rain is forecast', 11), ('One server would never', 24)):
        assert sum(words in text for text in texts) / 10 > n_words / 4
    assert not any('Rain is' in text and 'sends a copy' in text for text in texts)
    places = {x for frame, text in zip(frames, texts) if 'At last the copy' in text
              for words, x in frame if words == 'Sunday'}
    assert len(places) > 8, places
    tap.same(frames[-1], frames[0])


def loop_ends_on_the_picture_of_its_last_slide():
    """The diagram has scrolled, so its frame is clipped. Its last step is also the poster."""
    Path('tall.mmd').write_text('sequenceDiagram\nloop often\n' + 'A->>B: m\n' * 14 + 'end\n')
    export('tall.svg', 'tall.mmd', '--from=12')
    browser = chromium()
    browser.open(Path('tall.svg').resolve(), 'reduce')
    poster = shoot(browser)
    browser.open(Path('tall.svg').resolve(), 'no-preference')
    assert difference(browser, shoot(browser), poster) > 50
    browser.value("""document.documentElement.pauseAnimations(), document.documentElement
      .setCurrentTime(document.querySelector('set[id]').getSimpleDuration() - 1)""")
    browser.paint()
    assert difference(browser, shoot(browser), poster) < 8


with contextlib.ExitStack() as cleanup:
    os.chdir(cleanup.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
    Path('cache.mmd').write_text(DIAGRAM)
    sys.exit(tap.run('/app/slides', [
        changed_run_is_told_by_its_turning_points,
        diagram_is_revealed_statement_by_statement,
        (other_inputs_have_steps, '../compat/0a43d3d0/files/trace.log'),
        too_many_steps_are_refused,
        slides_ask_before_they_answer,
        slides_solve_challenges,
        changed_exercise_keeps_its_task,
        failure_leaves_earlier_slides,
        loop_is_small_and_repeats,
        loop_moves_inside_an_image,
        loop_stands_on_the_decisive_step_where_motion_is_reduced,
        loop_glides_and_leaves_time_to_read,
        loop_ends_on_the_picture_of_its_last_slide,
    ]))
