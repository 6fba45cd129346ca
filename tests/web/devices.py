# SPDX-License-Identifier: LGPL-2.1-or-later
"""What is special to a finger, a touchpad and a keyboard."""

import math
import time

import tap
from chains import find_arrow_end, find_ring, find_tick, focus_by_keys
from documents import crash_coordinator
from gestures import PANE, actions, open_starter
from page import PHONE, visit

MARKS = 'document.getElementById("marks-0").shadowRoot'


def on_phone():
    return visit(size=PHONE, touch=True)


def crash_time(page):
    return float(actions(page, 'crash')[0]['at'].removesuffix('ms'))


def no_swipe_edits_the_run(view):
    """The swipes begin all over the diagram, and so also on its arrows, notes and lanes. They
    are diagonal, because time runs down in some views and sideways in others."""
    def look():
        return page.value('document.getElementById("picture-0").shadowRoot.innerHTML')

    with on_phone() as page:
        open_starter(page, 'raft')
        page.choose(*[] if page.has(view) else ['More'], view)
        pane, pictures = page.box(PANE), {look()}
        for i, x in enumerate(range(70, PHONE[0], 35)):
            for y in range(int(pane['top']) + 70 + i * 7, int(pane['bottom']) - 45, 90):
                # With one time for all its events, a busy machine cannot make a hold of a swipe.
                now = time.time()
                way = -40 if i % 2 else 40
                for kind, shift in ('down', 0), ('move', way), ('up', way):
                    page.point(kind, (x + shift, y + shift), timestamp=now)
            page.settle()
            pictures.add(look())
        tap.same(page.value(f'{page.control("Undo")}.title'), '')
        assert len(pictures) > 1, 'nothing has scrolled'


def a_finger_drags_after_its_menu_has_opened():
    with on_phone() as page:
        open_starter(page, 'vector-clocks')
        page.drag(find_ring(page), find_arrow_end(page), rest=1.5)
        assert not page.value('document.querySelector("dialog").open')
        tap.same(page.value(f'{page.control("Undo")}.title')[:4], 'Move')
        assert 'Add' not in page.value(f'{MARKS}.textContent')


def a_finger_moves_a_tick_by_five_pixels():
    with on_phone() as page:
        crash_coordinator(page)
        before, (x, y) = crash_time(page), find_tick(page, 'crash C*')
        ms_per_px = before / (x - find_tick(page, 'crash C*', 0)[0])
        page.drag((x, y), (x + 5, y), rest=0)
        assert math.isclose((crash_time(page) - before) / ms_per_px, 5, abs_tol=1), crash_time(page)


def a_tap_opens_the_nearest_tick():
    with on_phone() as page:
        open_starter(page, 'vector-clocks')
        labels = page.value('[...document.querySelectorAll(".tick")].map((each) => each.ariaLabel)')
        for label in labels:
            page.tap(find_tick(page, label))
            page.choose('Delete*')
            assert label in page.value(f'{page.control("Undo")}.title'), label
            page.choose('Undo')
        assert len(labels) > 2


def a_tap_shows_what_a_mouse_would_find():
    with visit(size=PHONE) as page:
        open_starter(page, 'two-phase-commit')
        page.hover(page.drawn('PREPARE')[0])
        page.settle()
        tip = page.value(f'{PANE}.title')
    with on_phone() as page:
        open_starter(page, 'two-phase-commit')
        page.tap(page.drawn('PREPARE')[0])
        assert 'PREPARE' in tip
        tap.same(page.value(f'{PANE}.dataset.note'), tip)


def a_long_press_compares_two_events():
    with on_phone() as page:
        page.load('exercise')
        page.choose('Clocks')
        page.tap(page.drawn('a')[0])
        page.drag(page.drawn('b')[0], rest=1)
        assert 'a happened before b' in page.value(
            'document.getElementById("picture-0").shadowRoot.textContent')


def a_tick_has_the_keys_of_the_window():
    with visit() as page:
        crash_coordinator(page)
        focus_by_keys(page, page.control('crash C*'))
        page.keys('Control+ArrowRight')
        assert crash_time(page) > 55, crash_time(page)
        page.keys('o')
        tap.same(page.value('document.activeElement.className'), 'slider tick off')
        page.keys('Delete')
        tap.same(actions(page, 'crash'), [])


def escape_cancels_the_drag_of_a_tick():
    with visit() as page:
        crash_coordinator(page)
        address, headline, (x, y) = page.address(), page.headline(), find_tick(page, 'crash C*')
        page.point('down', (x, y))
        page.point('move', (x + 200, y))
        page.settle()
        assert find_tick(page, 'crash C*')[0] > x + 190
        page.keys('Escape')
        page.point('up', (x + 200, y))
        page.settle()
        tap.same((page.address(), page.headline()), (address, headline))


def a_touchpad_zooms_as_far_as_it_pinches():
    def spread():
        return page.drawn('B')[0][0] - page.drawn('A')[0][0]

    with visit() as page:
        open_starter(page, 'gossip')
        before, (x, y) = spread(), page.drawn('A')[0]
        page.ask('Input.synthesizePinchGesture', x=x, y=y, scaleFactor=2,
                 gestureSourceType='mouse')
        page.settle()
        assert math.isclose(spread() / before, 2, rel_tol=0.1), spread() / before


def undo_works_with_an_arabic_layout():
    with visit() as page:
        crash_coordinator(page)
        page.ask('Input.dispatchKeyEvent', type='rawKeyDown', key='ئ', code='KeyZ', modifiers=2)
        page.settle()
        assert page.address().endswith('#start/two-phase-commit')


CLAIMS = [*((no_swipe_edits_the_run, view) for view in ('Sequence', 'Space-time', 'Figure')),
          a_finger_drags_after_its_menu_has_opened, a_finger_moves_a_tick_by_five_pixels,
          a_tap_opens_the_nearest_tick, a_tap_shows_what_a_mouse_would_find,
          a_long_press_compares_two_events, a_tick_has_the_keys_of_the_window,
          escape_cancels_the_drag_of_a_tick, a_touchpad_zooms_as_far_as_it_pinches,
          undo_works_with_an_arabic_layout]
