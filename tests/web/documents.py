# SPDX-License-Identifier: LGPL-2.1-or-later
"""Links, files and pictures carry a document out of the page, and back into it."""

import gzip
import json
import re
from xml.etree import ElementTree

import reference
import tap
from page import DEVICES, PHONE, SITE, local, visit, visit_with

STUCK = 'Stuck: P1 and P2 have been in doubt'
STARTER = json.dumps(reference.starter('two-phase-commit', title='Größe'), indent=2,
                     ensure_ascii=False)
SAVINGS = {'plain': STARTER.encode(),
           'bom-crlf': STARTER.replace('\n', '\r\n').encode('utf-8-sig'),
           'utf-16': STARTER.encode('utf-16'),
           'gzip': gzip.compress(STARTER.encode())}


def crash_coordinator(page):
    page.load('start/two-phase-commit')
    page.choose('Show Me')
    assert page.headline().startswith(STUCK)


def write(page, name, data):
    path = page.downloads.parent / name
    path.write_bytes(data)
    return path


def an_edited_link_opens_in_a_new_profile(device):
    with visit_with(device) as page:
        crash_coordinator(page)
        headline, address = page.headline(), page.address()
    with visit_with(device) as page:
        page.load(address.partition('#')[2])
        tap.same(page.headline(), headline)
        tap.same(page.address(), address)


def copy_link(page):
    """Returns the clipboard's text."""
    page.ask('Browser.grantPermissions',
             permissions=['clipboardReadWrite', 'clipboardSanitizedWrite'])
    page.command('Copy Link')
    page.until('document.getElementById("notice").textContent.includes("copied")')
    return page.value('navigator.clipboard.readText()')


def copy_link_fills_the_clipboard():
    with visit() as page:
        crash_coordinator(page)
        tap.same(copy_link(page), page.address())
        tap.same(page.notice(), 'The link was copied.')


def copy_link_has_the_field_that_is_being_typed(width):
    with visit(size=(width, PHONE[1]), touch=True) as page:
        page.load('start/raft')
        page.show_options()
        page.fill('Heartbeat', '40 ms')
        linked = json.loads(reference.decode(copy_link(page)))
        tap.same(linked['options']['heartbeat-interval'].replace(' ', ''), '40ms')
        page.fill('Heartbeat', 'soon')
        copy_link(page)
        assert page.notice().startswith('Heartbeat: '), page.notice()


def an_exercise_beyond_the_limit_is_not_copied():
    with visit() as page:
        page.load('exercise')
        before = copy_link(page)
        page.tap(page.middle('document.querySelector("textarea")'))
        page.ask('Input.insertText', text='\n# ' + 'a' * (256 << 10))
        page.settle()
        tap.same(copy_link(page), before)
        assert 'not copied' in page.notice(), page.notice()
        tap.same(page.address(), before)


def a_reload_keeps_the_last_character():
    """The second character comes before the address may change again."""
    with visit() as page:
        page.load('exercise')
        page.tap(page.middle('document.querySelector("textarea")'))
        page.keys('Control+a')
        for text in 'P1: W(x)1', '7':
            page.ask('Input.insertText', text=text)
        page.reload()
        tap.same(page.value('document.querySelector("textarea").value').strip(), 'P1: W(x)17')
        tap.same(reference.decode(page.address()).strip(), 'P1: W(x)17')


def a_reload_that_overtakes_the_address_keeps_the_edit():
    """A busy Chromium then reloads the former address, and has lost the entry's state."""
    with visit() as page:
        page.load('exercise')
        page.tap(page.middle('document.querySelector("textarea")'))
        page.keys('Control+a')
        page.ask('Input.insertText', text='P1: W(x)1')
        page.until('location.hash !== "#exercise" && addressTimer === 0')
        page.value('history.replaceState(null, "", "#exercise")')
        page.reload()
        tap.same(page.value('document.querySelector("textarea").value').strip(), 'P1: W(x)1')

        page.value('location.hash = "exercise"')
        page.until('document.querySelector("textarea").value.includes("P2:")')


def back_keeps_the_field_that_was_being_typed():
    with visit() as page:
        page.load('start/gossip')
        page.fill('Fanout', '3')
        page.value('location.hash = ""')
        page.until('document.body.dataset.screen === "start"')
        page.value('history.back()')
        page.until('document.body.dataset.screen === "run"')
        page.settle()
        tap.same(page.scenario()['options']['fanout'], 3)


def a_reload_keeps_the_suggestions():
    with visit() as page:
        crash_coordinator(page)
        page.address()
        page.reload()
        assert 'choose Restart' in page.text('.suggestion'), page.text('#sentences')
        page.choose('Show Me')
        assert 'T1 aborted' in page.headline(), page.headline()


def a_shared_exercise_keeps_its_answer_hidden():
    with visit() as page:
        page.load('exercise')
        page.choose('Clocks', 'Concurrent events')
        headline = page.headline()
        page.choose('Hide the Answer')
        fragment = copy_link(page).partition('#')[2]
    with visit() as page:
        page.load(fragment)
        tap.same(page.headline(), 'The answer is hidden')
        assert not any('concurrent' in text for text in page.value('probe.spoken'))
        page.choose('Hide the Answer')
        tap.same(page.headline(), headline)


def an_exercise_is_downloaded_with_its_question():
    question = 'Is this history sequentially consistent?'
    text = f'# {question}\nP1: W(x)1\nP2: R(x)1 R(x)0\n'
    with visit() as page:
        page.load(reference.encode(text, 'exercise1'))
        headline = page.headline()
        for is_shown in True, False:
            path = page.download('Download SVG')
            words = ' '.join(ElementTree.parse(path).getroot().itertext())
            path.unlink()
            assert question in words, words
            tap.same(headline in words, is_shown)
            page.choose('Hide the Answer')


def a_refused_link_is_shown_selected():
    with visit(local()) as page:
        crash_coordinator(page)
        page.ask('Browser.setPermission', permission={'name': 'clipboard-write'}, setting='denied')
        page.choose('Copy Link')
        page.until('document.querySelector("#notice input") !== null')
        tap.same(page.notice(), 'Copy the selected link. It works only on this computer.')
        tap.same(page.value('getSelection().toString()'), page.address())


def a_saved_file_runs_on_the_command_line(device):
    with visit_with(device) as page:
        crash_coordinator(page)
        path = page.download('Save')
        tap.same(path.name, 'Two-phase commit.quorate.json')
        run = reference.report(path)
        assert page.tells(reference.headline(run)), page.headline()
        tap.same(json.loads(path.read_text('utf-8'))['saved-with']['run'], run['digest'])


def a_file_opens_however_it_was_saved(saving):
    with visit() as page:
        page.load()
        page.upload(write(page, 'mine.quorate.json', SAVINGS[saving]))
        tap.same((page.notice(), page.text('#title')), ('', 'Größe'))
        tap.same(page.headline(), 'T1 committed at C, P1 and P2.')
        tap.same(page.download('Save').name, 'mine.quorate.json')


def an_exercise_is_saved_and_opened():
    with visit() as page:
        page.load('exercise')
        text, headline = page.value('document.querySelector("textarea").value'), page.headline()
        path = page.download('Save')
        tap.same(path.read_text('utf-8').strip(), text.strip())
        page.load()
        page.upload(path)
        tap.same(page.headline(), headline)


def a_file_for_the_desktop_leaves_the_run_open():
    compat = reference.SOURCE / 'tests/compat'
    paths = [min(compat.glob('2ebdc53/files/workload-*')), min(compat.glob('real-runs/*')),
             min(reference.SOURCE.glob('data/strategies/*.json'))]
    with visit() as page:
        crash_coordinator(page)
        for path in paths:
            page.upload(path)
            assert 'desktop application' in page.notice(), (path, page.notice())
            assert page.headline().startswith(STUCK)


def a_mistake_in_a_file_has_its_location():
    with visit() as page:
        page.load()
        page.upload(write(page, 'typo.quorate.json', STARTER.replace('"seed"', '"sead"').encode()))
        assert re.match(r'typo\.quorate\.json:\d+:\d+: .*sead', page.notice()), page.notice()


def the_diagram_is_downloaded():
    with visit() as page:
        crash_coordinator(page)
        path = page.download('Download SVG')
        tap.same(path.name, 'Two-phase commit.svg')
        text = ' '.join(ElementTree.parse(path).getroot().itertext())
        assert STUCK.removeprefix('Stuck: ') in text and 'PREPARE' in text


def back_returns_to_the_edited_run():
    with visit() as page:
        crash_coordinator(page)
        page.address()
        page.choose('Quorate')
        page.until('document.body.dataset.screen === "start"')
        page.value('history.back()')
        page.until('document.body.dataset.screen === "run"')
        page.settle()
        assert page.headline().startswith(STUCK)
        tap.same(page.value('location.pathname'), f'/{SITE.name}/')


CLAIMS = [*((claim, device) for device in DEVICES
            for claim in (an_edited_link_opens_in_a_new_profile,
                          a_saved_file_runs_on_the_command_line)),
          copy_link_fills_the_clipboard, a_refused_link_is_shown_selected,
          *((copy_link_has_the_field_that_is_being_typed, width) for width in (PHONE[0], 1024)),
          an_exercise_beyond_the_limit_is_not_copied, a_reload_keeps_the_last_character,
          a_reload_that_overtakes_the_address_keeps_the_edit,
          back_keeps_the_field_that_was_being_typed, a_reload_keeps_the_suggestions,
          a_shared_exercise_keeps_its_answer_hidden, an_exercise_is_downloaded_with_its_question,
          *((a_file_opens_however_it_was_saved, saving) for saving in SAVINGS),
          an_exercise_is_saved_and_opened, a_file_for_the_desktop_leaves_the_run_open,
          a_mistake_in_a_file_has_its_location, the_diagram_is_downloaded,
          back_returns_to_the_edited_run]
