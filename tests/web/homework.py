# SPDX-License-Identifier: LGPL-2.1-or-later
"""Solves the course's exercises by hand, and has their links marked by the command line."""

import json
import subprocess

import reference
import tap
from bundled import NAMED, open_bundled
from page import PHONE, visit
from screens import LANGUAGES, SCREENS, check_diagram, keep_picture

# A message is sought at so many points of its link.
N_PROBES = 16
HALF_VALUE = 62


def read(name):
    return json.loads(NAMED[f'course/{name}'].read_text('utf-8'))


def is_solved(page):
    return page.text('.solved') != ''


def is_marked_solved(name, page):
    done = subprocess.run([reference.CLI, 'grade', f'course/{name}', page.address(), '--format',
                           'json'], capture_output=True, check=True)
    return json.loads(done.stdout)['marks'][0]['solved']


def go_on(page, n_steps):
    page.choose(*['Next'] * n_steps)


def find_node(page, name):
    return page.drawn(name)[0]


def use(page, node, button):
    (page.tap if page.touch else page.hover)(find_node(page, node))
    page.settle()
    page.tap(page.drawn(button, 'marks-0')[0])


def drop(page, sender, receiver):
    start, end = find_node(page, sender), find_node(page, receiver)
    for i in range(N_PROBES):
        at = [a + (b - a) * i / N_PROBES for a, b in zip(start, end)]
        page.hover(at)
        page.settle()
        if page.drawn('Click to drop', 'marks-0'):
            page.tap(at)
            return
    raise AssertionError(f'no message goes from {sender} to {receiver}')


def separate(page, one, other):
    """Draws a stroke from between one pair of nodes to between the other."""
    ends = [[(a + b) / 2 for a, b in zip(find_node(page, node), find_node(page, beside))]
            for node, beside in (one, other)]
    page.drag(*ends, rest=0)


def earlier_write_wins(page):
    go_on(page, 1)
    page.tap(page.drawn('Sunday')[0])


def hold_two_back(page):
    drop(page, 'Alice', 'Carol')


def leave_one_behind(page):
    go_on(page, 1)
    use(page, 'C', 'Isolate')


def lose_a_write(page):
    go_on(page, 2)
    use(page, 'S1', 'Isolate')


def make_siblings(page):
    """A phone shows only the end of the run at first."""
    if page.touch:
        x, y = find_node(page, 'A')
        page.drag((x + 40, y - 30), (x + 200, y - 30), rest=0)
    (x, y), (write, _) = find_node(page, 'b1'), find_node(page, 'b2')
    page.drag((x, y), (write + 30, y))


def stale_but_ordered(page):
    """The arrowhead of UPDATE touches the value on the lifeline of West."""
    (x, y), (_, later) = page.drawn('picnic = Sunday')[1], page.drawn('550 ms')[0]
    page.drag((x - HALF_VALUE, y), (x - HALF_VALUE, later))


def miss_a_rumor(page):
    use(page, 'N4', 'Crash')
    go_on(page, 1)
    use(page, 'N4', 'Restart')
    go_on(page, 2)


def split_the_quorums(page):
    separate(page, ('D', 'C'), ('E', 'A'))


SOLUTIONS = {solve.__name__.replace('_', '-'): solve
             for solve in (earlier_write_wins, hold_two_back, leave_one_behind, lose_a_write,
                           make_siblings, miss_a_rumor, split_the_quorums, stale_but_ordered)}
EXERCISES = [name.removeprefix('course/') for name in NAMED
             if name.startswith('course/') and 'task' in read(name.removeprefix('course/'))]


def check_journey(page, name):
    """The answer is reloaded before it is taken back."""
    page.load(f'course/{name}')
    tap.same(page.headline(), read(name)['task']['text'])
    tap.same((is_solved(page), page.text('#sign'), is_marked_solved(name, page)),
             (False, '', False))
    keep_picture(page, name, page.touch, 'open')
    SOLUTIONS[name](page)
    keep_picture(page, name, page.touch, 'solved')
    assert is_solved(page), page.text('#sentences')
    assert is_marked_solved(name, page)
    page.reload()
    assert is_solved(page), page.text('#sentences')
    page.choose('Try Again')
    tap.same(page.scenario()['script'], read(name)['script'])
    tap.same((is_solved(page), is_marked_solved(name, page)), (False, False))


def a_pointer_solves(name):
    with visit() as page:
        check_journey(page, name)


def a_finger_solves(name):
    with visit(size=PHONE, touch=True) as page:
        check_journey(page, name)


def a_wrong_answer_plays_before_its_verdict():
    with visit() as page:
        page.load('course/leave-one-behind', motion='no-preference')
        use(page, 'A', 'Crash')
        assert page.text('.status').startswith('Still to achieve'), page.text('#sentences')
        assert any('The run is judged when it ends' in text for text in page.value('probe.spoken'))
        tap.same(page.text('.faults'), 'Faults: 1 of 1')
        assert not is_marked_solved('leave-one-behind', page)


def a_drag_leaves_a_given_latency():
    exercise = read('make-siblings')
    exercise['script'][2]['latency'] = '80ms'
    with visit() as page:
        page.load(reference.encode(json.dumps(exercise)))
        make_siblings(page)
        assert is_solved(page), page.text('#sentences')
        script = page.scenario()['script']
        tap.same([action for action in script if action['do'] != 'delay'], exercise['script'])


def a_menu_has_only_allowed_edits():
    with visit() as page:
        page.load('course/lose-a-write')
        page.open_menu(find_node(page, 'S1'))
        tap.same([page.has(label) for label in ('Crash', 'Send a Write…', 'Delete Node')],
                 [True, False, False])


def a_lesson_page_leads_to_its_exercise():
    with visit() as page:
        page.open(f'{page.base}course/make-siblings.html')
        page.value('location.hash = document.querySelector(".beat:has(.solve)").dataset.link')
        page.until('document.querySelector(".beat.on .solve") !== null')
        keep_picture(page, 'lesson')
        page.follow('.beat.on .solve')
        page.until('document.body.dataset.screen === "run"')
        page.settle()
        tap.same(page.headline(), read('make-siblings')['task']['text'])


def every_exercise_fits(screen, language):
    """It is checked as it opens, with its hint, and with its solution."""
    size = SCREENS[screen][0]
    with visit(size=size, touch=True, language=language) as page:
        page.load()
        for name in EXERCISES:
            open_bundled(page, f'course/{name}')
            for state in 'open', 'hint', 'solution':
                if state != 'open':
                    page.tap(page.middle(f'document.querySelector("[data-id$=\'::{state}\']")'))
                keep_picture(page, screen, language, name, state)
                check_diagram(page, screen)


CLAIMS = [*((a_pointer_solves, name) for name in EXERCISES),
          (a_finger_solves, 'leave-one-behind'), (a_finger_solves, 'make-siblings'),
          a_wrong_answer_plays_before_its_verdict, a_drag_leaves_a_given_latency,
          a_menu_has_only_allowed_edits, a_lesson_page_leads_to_its_exercise,
          *((every_exercise_fits, screen, language)
            for screen in SCREENS for language in LANGUAGES)]
