# SPDX-License-Identifier: LGPL-2.1-or-later
"""Links, files and pictures carry a document out of the page, and back into it."""

import gzip
import json
import re
from xml.etree import ElementTree

import reference
import tap
from page import DEVICES, SITE, local, visit, visit_with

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


def copy_link_fills_the_clipboard():
    with visit() as page:
        crash_coordinator(page)
        page.ask('Browser.grantPermissions',
                 permissions=['clipboardReadWrite', 'clipboardSanitizedWrite'])
        page.choose('Copy Link')
        page.until('document.querySelector("#notice .text") !== null')
        tap.same(page.notice(), 'The link was copied.')
        tap.same(page.value('navigator.clipboard.readText()'), page.address())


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
        tap.same(page.headline(), reference.headline(run))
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
          *((a_file_opens_however_it_was_saved, saving) for saving in SAVINGS),
          an_exercise_is_saved_and_opened, a_file_for_the_desktop_leaves_the_run_open,
          a_mistake_in_a_file_has_its_location, the_diagram_is_downloaded,
          back_returns_to_the_edited_run]
