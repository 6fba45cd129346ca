# SPDX-License-Identifier: LGPL-2.1-or-later
"""The diagram comes first on every screen, and no text is cut off.

QUORATE_SCREENSHOTS may name a folder, which gets a picture of each state that is checked.
"""

import os
from pathlib import Path

import reference
import tap
from chains import CHAINS
from page import PHONE, visit

# The size of each screen, and the least height of its diagram.
SCREENS = {'390x720': ((390, 720), 360), '844x390': ((844, 390), 150),
           '768x950': ((768, 950), 475), '1024x700': ((1024, 700), 350),
           '1366x625': ((1366, 625), 313)}
LANGUAGES = ['en', 'de']
# A finger and a mouse get different sentences.
DEVICES = {'finger': True, 'mouse': False}

PANE = 'document.getElementById("pane-0")'
TEXTS = ('#title, #sentences *, #offers .label:not(.symbol > *), #head-0 .label,'
         '#tools :not(.symbol) > .label')
SHOW_ME = 'document.querySelector("[data-id=\'bar.show-me\']")'


def keep_picture(page, *names):
    if folder := os.environ.get('QUORATE_SCREENSHOTS'):
        page.screenshot(Path(folder, '-'.join(map(str, names)) + '.png'))


def check_start(page):
    tap.same(page.value('probe.findCutOff("#starters .text, .card :is(.label, .detail), '
                        '#tools .label", true)'), [])
    pictures = page.value('[...document.querySelectorAll(".leading .picture")]'
                          '.map((each) => each.shadowRoot.querySelector("svg").clientHeight)')
    tap.same(len(pictures), 4)
    assert min(pictures) > 100, pictures
    last = page.middle('document.querySelector(".card:last-child")')
    assert page.value('document.elementFromPoint(%f, %f).closest(".card") !== null' % last)


def check_diagram(page, screen):
    (width, height), least = SCREENS[screen]
    pane = page.box(PANE)
    visible = min(pane['bottom'], height) - max(pane['top'], 0)
    assert visible >= least, (visible, page.text('#sentences'))
    assert page.value('document.getElementById("picture-0").shadowRoot.querySelector("text")'
                      '!== null')
    tap.same(page.value(f'probe.findCutOff({TEXTS!r}, false)'), [])
    tap.same(page.value('[document.documentElement, document.querySelector("main")].map((each) =>'
                        '[each.scrollWidth - each.clientWidth,'
                        ' each.scrollHeight - each.clientHeight])'), [[0, 0], [0, 0]])
    tap.same(page.value('document.documentElement.clientWidth'), width)


def go_to_end(page):
    """With reduced motion, an edit does not play."""
    timeline = page.box('document.querySelector("[data-id=\'time.slide\']")')
    page.tap((timeline['right'] - 2, timeline['y'] + timeline['height'] / 2))


def every_screen_fits(screen, language, device):
    """Each starter is checked again after each of its suggestions."""
    case = screen, language, device
    with visit(size=SCREENS[screen][0], touch=DEVICES[device], language=language) as page:
        page.load()
        keep_picture(page, *case, 'start')
        check_start(page)
        page.load('exercise')
        keep_picture(page, *case, 'exercise')
        check_diagram(page, screen)
        for name in CHAINS:
            page.load(f'start/{name}')
            n_steps = 0
            while True:
                keep_picture(page, *case, name, n_steps)
                check_diagram(page, screen)
                if not page.value(f'{SHOW_ME} !== null'):
                    break
                assert page.text('.suggestion')
                page.tap(page.middle(SHOW_ME))
                go_to_end(page)
                n_steps += 1
            assert n_steps >= 3, (name, n_steps)


def a_companion_becomes_a_tab():
    def shown():
        return page.value('[0, 1].filter((i) => !document.getElementById(`view-${i}`).hidden)')

    with visit() as page:
        page.load('start/two-phase-commit')
        page.choose('More', 'Show Beside', 'Figure')
        tap.same((shown(), page.has('Figure')), ([0, 1], False))
        page.resize(*PHONE)
        page.settle()
        tap.same(shown(), [0])
        page.choose('Figure')
        tap.same(page.text('#head-0 [aria-pressed=true]'), 'Figure')
        page.choose('Sequence')
        page.resize(1366, 768)
        page.settle()
        tap.same((shown(), page.text('#head-1 .heading')), ([0, 1], 'Figure'))


def a_long_exercise_keeps_the_size_of_its_text():
    events = 'web: a b c d\napi: e f g h\ndb: i j k\nmail: l m\na -> e\nf -> i\nj -> g\nd -> l\n'
    height = ('[...document.getElementById("picture-0").shadowRoot.querySelectorAll("text")]'
              '.at(-1).getBoundingClientRect().height')
    with visit(size=SCREENS['768x950'][0]) as page:
        page.load(reference.encode('P1: a b\nP2: c\na -> c\n', 'exercise1'))
        natural = page.value(height)
        for screen in '390x720', '844x390':
            page.resize(*SCREENS[screen][0])
            page.load(reference.encode(events, 'exercise1'))
            keep_picture(page, screen, 'long-exercise')
            assert abs(page.value(height) - natural) < 1, (screen, page.value(height), natural)


def an_empty_page_is_filled_on_a_phone():
    with visit(size=PHONE, touch=True) as page:
        page.load()
        page.start_with('document.querySelector("a[href$=\'empty/gossip\']")')
        assert 'Touch and hold a node' in page.text('.suggestion'), page.text('#sentences')
        page.open_menu(page.drawn('A')[0])
        page.choose('Update…', 'Add')
        tap.same([action['do'] for action in page.scenario()['script']], ['update'])


CLAIMS = [*((every_screen_fits, screen, language, device)
            for screen in SCREENS for language in LANGUAGES for device in DEVICES),
          a_companion_becomes_a_tab, a_long_exercise_keeps_the_size_of_its_text,
          an_empty_page_is_filled_on_a_phone]
