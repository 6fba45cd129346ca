# SPDX-License-Identifier: LGPL-2.1-or-later
"""Follows the suggestions of the four diagrams by hand. The outcomes are those of the window."""

import json

import tap
from page import DEVICES, PHONE, visit, visit_with

MARKS = '[...document.getElementById("marks-0").shadowRoot.querySelectorAll("%s.selection")]'


def find_ring(page):
    return page.middle(MARKS % 'rect' + '.at(-1)')


def find_arrow_end(page):
    """The head of the dotted arrow is the suggestion's last shape other than the ring."""
    return page.middle(MARKS % ':not(rect)' + '.at(-1)')


def act_at_ring(page, item):
    page.open_menu(find_ring(page))
    page.choose(item)


def find_tick(page, label, factor=1):
    """Returns where a tick on the timeline would be if its time were multiplied by `factor`."""
    tick = page.control(label)
    box, place = page.box(tick), page.value(f'{tick}.value / {tick}.max')
    thumb = 16
    return (box['x'] + thumb / 2 + (box['width'] - thumb) * place * factor,
            box['y'] + box['height'] / 2)


def drag_tick(page, label, share):
    """Drags a tick on the timeline by a share of its time."""
    page.drag(find_tick(page, label), find_tick(page, label, 1 + share), rest=0)


def expect(page, suggestion, act, outcome):
    """With reduced motion, an edit does not play, and the next suggestion waits at the end."""
    assert suggestion in page.text('.suggestion'), page.text('#sentences')
    assert not (page.touch and 'click' in page.text('.suggestion').lower()), page.text('#sentences')
    act()
    if page.touch:
        timeline = page.box(page.control('Playback position'))
        page.tap((timeline['right'] - 2, timeline['y'] + timeline['height'] / 2))
    assert outcome in page.headline(), page.text('#sentences')


def two_phase_commit(page):
    expect(page, 'choose Crash', lambda: act_at_ring(page, 'Crash'), 'P1 and P2 have been in doubt')
    expect(page, 'choose Restart', lambda: act_at_ring(page, 'Restart'), 'T1 aborted')
    expect(page, 'tick of the crash', lambda: drag_tick(page, 'crash C*', 0.4),
           'T1 committed at C, P1 and P2')


def raft(page):
    def heal():
        has_companion = not page.value('document.getElementById("view-1").hidden')
        page.open_menu(page.drawn('C', 'picture-1' if has_companion else 'picture-0')[0])
        page.choose('Heal All Links')

    expect(page, 'choose Crash', lambda: act_at_ring(page, 'Crash'), 'C replaced A as leader')
    expect(page, 'choose Restart', lambda: act_at_ring(page, 'Restart'), 'A was down')
    expect(page, 'choose Isolate', lambda: act_at_ring(page, 'Isolate'), 'A replaced C as leader')
    expect(page, 'choose Heal', heal, 'C was isolated for')


def vector_clocks(page):
    def follow_arrow():
        page.drag(find_ring(page), find_arrow_end(page))

    expect(page, 'just past c2', follow_arrow, 'none are concurrent')
    expect(page, 'choose Drop', lambda: act_at_ring(page, 'Drop'), 'one of 4 such pairs')
    expect(page, 'another message', follow_arrow, 'The 8 events form one causal chain')


def gossip(page):
    def update():
        act_at_ring(page, 'Update…')
        page.fill('Value', 'bye')
        page.choose('Add')

    def double_fanout():
        tap.same('Open Options' in page.text('.suggestion'), not page.has('Fanout'))
        page.show_options()
        page.fill('Fanout', '2')
        page.keys('Enter')

    expect(page, 'dotted line', lambda: page.drag(find_ring(page), find_arrow_end(page)),
           'never reaches I, J, K and L')
    expect(page, 'choose Update', update, '“bye” reached only 4 of 12 nodes')
    expect(page, 'Tap Heal' if page.touch else 'Click Heal',
           lambda: page.tap(page.drawn('Heal', 'marks-0')[0]),
           '(round 16), and overwrote “hello”')
    expect(page, 'Set Fanout', double_fanout, '(round 12), and overwrote “hello”')


CHAINS = {chain.__name__.replace('_', '-'): chain
          for chain in (two_phase_commit, raft, vector_clocks, gossip)}
CARDS = dict(zip(CHAINS, ['Sequence diagram', 'Raft state transitions', 'Vector clock timeline',
                          'Gossip spread']))


def a_chain_leads_to_its_lesson(name, device):
    with visit_with(device) as page:
        page.load(motion='reduce' if page.touch else 'no-preference')
        page.start_with(page.control(CARDS[name]))
        assert page.address().endswith(f'#start/{name}')
        CHAINS[name](page)
        page.follow('#offers a')
        assert page.value('document.body.className') == 'lesson'


def a_finger_follows_a_chain_on_a_phone(name):
    with visit(size=PHONE, touch=True) as page:
        page.load()
        page.start_with(page.control(CARDS[name]))
        CHAINS[name](page)
        assert page.has('Open Lesson')


def select_by_keys(page, name):
    for _ in range(20):
        if page.text('#options .node') == name:
            return
        page.keys('l')
    raise AssertionError(f'{name} was not reached')


def focus_by_keys(page, element, key='Tab'):
    for _ in range(60):
        if page.value(f'document.activeElement === {element}'):
            return
        page.keys(key)
    raise AssertionError(f'{element} was not reached')


def the_keyboard_follows_a_chain():
    """It uses a fault's key, a menu, a form, the timeline and undo."""
    pane = 'document.getElementById("pane-0")'
    with visit() as page:
        page.load()
        focus_by_keys(page, page.control('Raft state transitions'))
        page.keys('Enter')
        focus_by_keys(page, pane)
        select_by_keys(page, 'A')
        expect(page, 'choose Crash', lambda: page.keys('c'), 'C replaced A as leader')
        page.keys('Shift+F10')
        focus_by_keys(page, page.control('Restart'), 'ArrowDown')
        expect(page, 'choose Restart', lambda: page.keys('Enter'), 'A was down')
        assert page.value(f'document.activeElement === {pane}')
        select_by_keys(page, 'C')
        expect(page, 'choose Isolate', lambda: page.keys('i'), 'A replaced C as leader')
        expect(page, 'choose Heal', lambda: page.keys('h'), 'C was isolated for')

        healed = 'C was isolated for 440 ms'
        focus_by_keys(page, page.control('heal*'))
        page.keys('ArrowLeft')
        assert not page.tells(healed), page.headline()
        page.keys('Control+z')
        assert page.tells(healed), page.headline()
        focus_by_keys(page, page.control('heal*'))
        page.keys('Enter')
        focus_by_keys(page, f'{page.control("Time")}.lastChild')
        page.keys('Control+a', *'9s', 'Enter')
        tap.same(page.value(f'{page.control("heal*")}.ariaValueText'), '9 s')


def read_duration(page):
    return json.loads(page.value('probe.takeDownload("page.save")'))['until']


def a_cluster_plays_on_until_it_is_paused():
    with visit() as page:
        page.load('start/raft', motion='no-preference')
        before = read_duration(page)
        page.value('activate("time.play")')
        page.until('document.querySelector("#sentences .moment")?.textContent.includes("goes on")')
        tap.same(page.headline(), '')
        page.value('activate("time.play")')
        page.settle()
        assert page.headline().startswith('A has been leader'), page.headline()
        assert read_duration(page) != before
        page.keys('Control+z')
        tap.same(read_duration(page), before)


def a_starter_plays_and_then_tells_its_ending():
    with visit() as page:
        page.load('start/two-phase-commit', motion='no-preference', settles=False)
        page.until('document.querySelector("#sentences .moment")?.textContent')
        tap.same(page.headline(), '')
        page.settle()
        tap.same(page.headline(), 'T1 committed at C, P1 and P2.')
        page.choose('Show Me')
        assert page.headline().startswith('Stuck: P1 and P2 have been in doubt')
        spoken = ' '.join(page.value('probe.spoken'))
        tap.same(spoken.count('Stuck: P1 and P2 have been in doubt'), 1)
        assert 'Stuck' in page.text('[role=status]')


CLAIMS = [*((a_chain_leads_to_its_lesson, name, device) for name in CHAINS for device in DEVICES),
          *((a_finger_follows_a_chain_on_a_phone, name) for name in CHAINS),
          the_keyboard_follows_a_chain, a_cluster_plays_on_until_it_is_paused,
          a_starter_plays_and_then_tells_its_ending]
