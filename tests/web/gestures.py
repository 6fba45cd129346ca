# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes each kind of edit in the diagrams, and reads its effect from the address."""

import reference
import tap
from chains import find_arrow_end, find_ring, find_tick, focus_by_keys, select_by_keys
from page import DEVICES, TABLET, visit, visit_with

PANE = 'document.getElementById("pane-0")'
CIRCLES = '[...document.getElementById("marks-0").shadowRoot.querySelectorAll("circle.%s")]'


def open_starter(page, name, view=None):
    page.load(f'start/{name}')
    if view is not None:
        page.choose(view)


def actions(page, kind):
    return [action for action in page.scenario()['script'] if action['do'] == kind]


def names(page, member):
    return [each['id'] for each in page.scenario()[member]]


def find_plus(page, lane):
    y = page.drawn(lane)[0][1]
    boxes = page.value(CIRCLES % 'selection'
                       + '.map((each) => each.getBoundingClientRect().toJSON())')
    return max((box['x'] + box['width'] / 2, y) for box in boxes if box['top'] < y < box['bottom'])


def find_handle(page, node):
    page.tap(page.drawn(node)[0])
    return page.middle(CIRCLES % 'accent' + '[0]')


def find_corner(page):
    pane = page.box(PANE)
    return pane['left'] + pane['width'] / 2, pane['bottom'] - 40


def answer_prompt(page, text):
    page.keys('Control+a', *text, 'Enter')


def move_arrowhead(page):
    open_starter(page, 'primary-backup')
    page.drag(find_ring(page), find_arrow_end(page))
    assert 'bob read an empty value' in page.headline(), page.headline()
    tap.same(len(actions(page, 'delay')), 1)


def move_operation(page):
    open_starter(page, 'primary-backup')
    read = page.drawn('read x → 1')[0]
    page.drag(read, (page.drawn('write x = 1')[0][0], read[1]))
    assert float(actions(page, 'read')[0]['at'].removesuffix('ms')) < 100, actions(page, 'read')


def draw_read(page):
    open_starter(page, 'primary-backup')
    plus = find_plus(page, 'alice')
    page.drag(plus, (plus[0] - 10, page.drawn('B')[0][1]))
    tap.same([action['client'] for action in actions(page, 'read')], ['bob', 'alice'])


def add_on_lane(page):
    open_starter(page, 'primary-backup')
    page.tap(find_plus(page, 'B'))
    page.choose('Crash')
    tap.same([action['node'] for action in actions(page, 'crash')], ['B'])


def change_value(page):
    open_starter(page, 'primary-backup')
    page.tap_twice(page.drawn('write x = 1')[0])
    page.fill('Value', '7')
    page.choose('Apply')
    tap.same(actions(page, 'write')[0]['value'], '7')
    assert page.drawn('read x → 7')


def drop_message(page):
    open_starter(page, 'primary-backup')
    page.open_menu(page.drawn('REPLICATE')[0])
    page.choose('Drop')
    tap.same(len(actions(page, 'drop')), 1)


def delete_operation(page):
    open_starter(page, 'primary-backup')
    page.open_menu(page.drawn('read x → 1')[0])
    page.choose('Delete*')
    tap.same(actions(page, 'read'), [])


def delete_by_tick(page):
    open_starter(page, 'primary-backup')
    x, y = find_tick(page, 'bob*')
    page.tap((x + 3, y))
    assert page.address().endswith('#start/primary-backup')
    page.choose('Delete*')
    tap.same(actions(page, 'read'), [])


def add_note(page):
    open_starter(page, 'primary-backup')
    page.open_menu(page.drawn('B')[0])
    page.choose('Add Note*')
    answer_prompt(page, 'slow')
    assert page.drawn('slow')


def add_and_rename_node(page):
    open_starter(page, 'primary-backup', 'Network')
    page.drag(find_handle(page, 'B'), find_corner(page))
    tap.same(names(page, 'nodes'), ['A', 'B', 'C'])
    page.tap_twice(page.drawn('C')[0])
    answer_prompt(page, 'tokyo')
    tap.same(names(page, 'nodes'), ['A', 'B', 'tokyo'])
    page.open_menu(page.drawn('tokyo')[0])
    page.choose('Delete*')
    tap.same(names(page, 'nodes'), ['A', 'B'])


def attach_client(page):
    open_starter(page, 'primary-backup', 'Network')
    page.drag(page.drawn('bob')[0], page.drawn('A')[0])
    tap.same([client['at'] for client in page.scenario()['clients']], ['A', 'A'])


def move_node(page):
    open_starter(page, 'gossip')
    x, y = page.drawn('H')[0]
    page.drag((x, y), (x + 50, y - 40))
    before = reference.starter('gossip')['nodes'][7]['at']
    after = page.scenario()['nodes'][7]['at']
    assert after[0] > before[0] and after[1] < before[1], (before, after)


def link_nodes(page):
    open_starter(page, 'gossip')
    page.drag(find_handle(page, 'A'), page.drawn('L')[0])
    assert ['A', 'L'] in page.scenario()['network']['topology']['links']


def change_option(page):
    open_starter(page, 'gossip')
    page.show_options()
    page.fill('Fanout', 'many')
    page.keys('Enter')
    assert page.notice().startswith('Fanout: '), page.notice()
    page.fill('Fanout', '3')
    page.keys('Enter')
    tap.same(page.scenario()['options']['fanout'], 3)
    page.choose('Undo')
    assert page.address().endswith('#start/gossip')
    page.command('Redo')
    tap.same(page.scenario()['options']['fanout'], 3)


EDITS = {edit.__name__.replace('_', '-'): edit
         for edit in (move_arrowhead, move_operation, draw_read, add_on_lane, change_value,
                      drop_message, delete_operation, delete_by_tick, add_note,
                      add_and_rename_node, attach_client, move_node, link_nodes, change_option)}


def an_edit_reaches_the_link(edit, device):
    with visit_with(device) as page:
        EDITS[edit](page)
        run = reference.report_on_text(reference.decode(page.address()))
        page.load(page.address().partition('#')[2])
        page.choose('Network')
        assert page.tells(reference.headline(run)), page.headline()


def the_keyboard_edits_the_cluster():
    with visit() as page:
        open_starter(page, 'primary-backup', 'Network')
        focus_by_keys(page, PANE)
        select_by_keys(page, 'B')
        page.keys('Shift+A')
        tap.same(names(page, 'nodes'), ['A', 'B', 'C'])
        select_by_keys(page, 'C')
        page.keys('Shift+N')
        tap.same(page.scenario()['clients'][-1]['at'], 'C')
        select_by_keys(page, 'B')
        page.keys('F2')
        answer_prompt(page, 'oslo')
        tap.same(names(page, 'nodes'), ['A', 'oslo', 'C'])
        select_by_keys(page, 'oslo')
        page.keys('x', 'Enter')
        tap.same(len(actions(page, 'partition')), 1)
        select_by_keys(page, 'C')
        page.keys('Delete')
        tap.same(names(page, 'nodes'), ['A', 'oslo'])


def the_keyboard_sends_moves_and_drops_a_message():
    with visit() as page:
        open_starter(page, 'vector-clocks')
        focus_by_keys(page, PANE)
        select_by_keys(page, 'A')
        page.keys('s', 'Enter')
        tap.same([action['node'] for action in actions(page, 'send')], ['A', 'B', 'C', 'A'])
        page.keys('Home', 'ArrowDown')
        before = page.scenario()['script']
        page.keys('Control+ArrowDown')
        assert page.scenario()['script'] != before
        page.keys('Delete')
        assert len(page.scenario()['script']) != len(before)


def a_remedy_is_sought_on_request(device):
    with visit_with(device) as page:
        open_starter(page, 'primary-backup')
        page.choose('Show Me')
        assert not page.has('Try *')
        tap.same(page.value('document.body.dataset.tone'), 'violated')
        page.choose('Find a Remedy', 'Try *')
        run = reference.report_on_text(reference.decode(page.address()))
        tap.same(run['answer']['result'], 'passed')


def a_playground_takes_faults(device):
    with visit_with(device) as page:
        page.load()
        page.choose('Gossip playground')
        (left, top), (right, _) = page.drawn('n2')[0], page.drawn('n3')[0]
        middle = (left + right) / 2
        page.drag((middle, top - 25), (middle, page.drawn('n14')[0][1] + 25), rest=0)
        groups = actions(page, 'partition')[0]['groups']
        tap.same([len(group) for group in groups], [8, 8])
        page.open_menu(page.drawn('n6')[0])
        page.choose('Crash')
        tap.same(actions(page, 'crash')[0]['node'], 'n6')


def two_fingers_zoom_and_edit_nothing():
    def spread():
        return page.drawn('L')[0][0] - page.drawn('A')[0][0]

    with visit(size=TABLET, touch=True) as page:
        open_starter(page, 'gossip')
        before, (x, y) = spread(), page.middle(PANE)
        for kind, reach in ('touchStart', 40), ('touchMove', 44), ('touchMove', 48):
            page.ask('Input.dispatchTouchEvent', type=kind,
                     touchPoints=[{'x': x - reach, 'y': y, 'id': 0},
                                  {'x': x + reach, 'y': y, 'id': 1}])
            page.settle()
        page.point('up', (x, y))
        page.settle()
        assert spread() > before * 1.1, (before, spread())
        assert page.address().endswith('#start/gossip')


def an_exercise_is_checked_as_it_is_typed(device):
    stale = 'P1: W(x)1\nP2:        R(x)1 R(x)0\n'
    with visit_with(device) as page:
        page.load()
        page.choose('Check an Exercise')
        page.tap(page.middle('document.querySelector("textarea")'))
        page.keys('Control+a')
        page.ask('Input.insertText', text=stale)
        page.settle()
        tap.same(reference.decode(page.address()), stale)
        assert page.drawn('P2')
        assert 'violated' in page.value(f'{page.control("Sequential consistency")}.textContent')
        page.choose('Hide the Answer')
        assert 'violated' not in page.text('#answers')


CLAIMS = [*((an_edit_reaches_the_link, edit, device) for edit in EDITS for device in DEVICES),
          the_keyboard_edits_the_cluster, the_keyboard_sends_moves_and_drops_a_message,
          *((claim, device) for claim in (a_remedy_is_sought_on_request, a_playground_takes_faults,
                                          an_exercise_is_checked_as_it_is_typed)
            for device in DEVICES),
          two_fingers_zoom_and_edit_nothing]
