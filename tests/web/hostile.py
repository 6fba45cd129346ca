# SPDX-License-Identifier: LGPL-2.1-or-later
"""A link is untrusted, and the engine may fail."""

import json
from xml.etree import ElementTree

import reference
import tap
from documents import STUCK, crash_coordinator
from page import DEVICES, visit, visit_with

MARKUP = '<img src=x onerror="window.broken=1">&amp;</text><script>window.broken=1</script>'
GOOD = reference.encode(json.dumps(reference.starter('raft')))


def link_to(name, **changes):
    return reference.encode(json.dumps(reference.starter(name, **changes)))


REFUSED = {
    'cut-short': (GOOD[:-20], 'damaged'),
    'altered': (GOOD[:40] + GOOD[40:60].swapcase() + GOOD[60:], 'damaged'),
    'newer': (GOOD.replace('scenario1', 'scenario3'), 'newer version'),
    'newer-scenario': (link_to('raft', quorate=2), 'cannot be opened: scenario format 2 needs a'),
    'inflating': (reference.encode(b' ' * (100 << 20)), 'too large'),
    'long': ('scenario1=' + 'A' * (1 << 20), 'too large'),
    'deep': (reference.encode('[' * 100_000), 'cannot be opened'),
    'unknown-name': ('no-such-lesson', 'no scenario named'),
    'outside': ('../../etc/passwd', 'damaged'),
    'many-nodes': (reference.encode(json.dumps(
        {'quorate': 1, 'protocol': 'gossip', 'nodes': 5000, 'until': '1s'})),
        'desktop application'),
    'many-events': (link_to('raft', until='100000s'), 'desktop application'),
}


def a_bad_link_is_refused(kind):
    fragment, words = REFUSED[kind]
    with visit() as page:
        page.load(fragment)
        assert words in page.notice(), page.notice()
        assert page.has('Sequence diagram')


def names_stay_text(device):
    script = [{'at': '20ms', 'do': 'update', 'node': 'A', 'key': 'news', 'value': MARKUP}]
    with visit_with(device) as page:
        page.load(link_to('gossip', title=MARKUP, script=script))
        tap.same(page.text('#title'), MARKUP)
        assert '<img src=x' in page.headline(), page.headline()
        tap.same(page.value('[document, ...[...document.querySelectorAll(".pane > *")]'
                            '.map((each) => each.shadowRoot ?? each)].filter((root) =>'
                            'root.querySelector("img, body script, svg script")).length'), 0)
        picture = ElementTree.parse(page.download('Download SVG')).getroot()
        assert MARKUP in ''.join(picture.itertext())
        tap.same([each.tag for each in picture.iter() if each.tag.endswith(('img', 'script'))], [])
        tap.same(page.value('window.broken'), None)


def the_policy_blocks_injected_code(device):
    with visit_with(device, allows_problems=True) as page:
        page.load()
        page.value('document.body.insertAdjacentHTML("beforeend",'
                   '"<button id=trap onclick=window.broken=1>x</button>"), trap.click()')
        tap.same(page.value('window.broken'), None)
        tap.same(page.value('fetch("page.css").then(() => "sent", () => "blocked")'), 'blocked')
        assert any('Content Security Policy' in problem for problem in page.problems())


def a_trap_loses_no_edit():
    with visit(allows_problems=True) as page:
        crash_coordinator(page)
        address = page.address()
        page.value('probe.worker.dispatchEvent(new MessageEvent("message",'
                   '{data: {error: "RuntimeError: unreachable"}}))')
        page.settle()
        tap.same(page.notice(), 'The page failed, and has started again.')
        assert page.headline().startswith(STUCK)
        tap.same(page.address(), address)
        page.open_menu(page.drawn('C')[0])
        page.choose('Restart')
        assert 'T1 aborted' in page.headline(), page.headline()


def a_hang_loses_only_its_own_edit():
    with visit() as page:
        crash_coordinator(page)
        address = page.address()
        page.value('Connection.PATIENCE_MS = 2000, probe.worker.terminate()')
        page.choose('Show Me')
        assert 'took too long' in page.notice(), page.notice()
        tap.same(page.address(), address)
        assert page.headline().startswith(STUCK)


def an_edit_beyond_the_limits_is_refused():
    with visit() as page:
        page.load(link_to('gossip', until='60s'))
        before, headline = page.scenario(), page.headline()
        page.fill('Fanout', '5')
        page.keys('Enter')
        assert 'desktop application' in page.notice(), page.notice()
        tap.same(page.scenario()['options'], before['options'])
        tap.same(page.headline(), headline)


CLAIMS = [*((a_bad_link_is_refused, kind) for kind in REFUSED),
          *((claim, device) for claim in (names_stay_text, the_policy_blocks_injected_code)
            for device in DEVICES),
          a_trap_loses_no_edit, a_hang_loses_only_its_own_edit,
          an_edit_beyond_the_limits_is_refused]
