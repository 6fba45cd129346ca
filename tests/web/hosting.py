# SPDX-License-Identifier: LGPL-2.1-or-later
"""The site as a whole: its course, manual, languages, styles and zip file."""

import re
import zipfile
from urllib.parse import unquote

import tap
from bundled import NAMED
from page import DEVICES, KEY_CODES, SITE, visit, visit_with

# The page's language, and its words for Undo, from po/.
LANGUAGES = {'de-AT': ('de', 'Rückgängig'), 'ja': ('ja', '元に戻す'), 'sv,fr': ('fr', 'Annuler'),
             'sv': ('en', 'Undo')}


def a_lesson_opens_its_run(device):
    with visit_with(device) as page:
        page.load()
        page.follow('#tools a[href^=course]')
        page.follow('a[data-page=coordinator-crash]')
        page.follow('a[href*="index.html#"]')
        page.until('document.body.dataset.screen === "run"')
        page.settle()
        assert page.address().endswith('index.html#course/coordinator-crash')
        assert 'T1' in page.headline(), page.headline()


def every_lesson_has_change_this_run():
    lessons = [path for path in SITE.glob('course/*.html') if f'course/{path.stem}' in NAMED]
    assert len(lessons) > 30
    for path in lessons:
        found = re.findall(r'href="\.\./index\.html#([^"]*)"[^>]*>Change This Run<',
                           path.read_text('utf-8'))
        tap.same(found, [f'course/{path.stem}'])


def change_this_run_follows_the_control():
    with visit() as page:
        page.open(f'{page.base}course/stale-read.html')
        page.value('location.hash = document.querySelector(".beat:has(form)").dataset.link')
        page.until('document.querySelector(".beat.on form") !== null')
        runs = []
        for key in 'Home', 'End':
            page.value('document.querySelector(".beat.on form input").focus()')
            page.ask('Input.dispatchKeyEvent', type='rawKeyDown', key=key,
                     windowsVirtualKeyCode=KEY_CODES[key])
            runs.append((page.value('document.querySelector(".outcome.on .sign").textContent'),
                         page.value('document.getElementById("change").hash.slice(1)')))
        tones = {}
        for sign, fragment in runs:
            page.load(fragment)
            tones[sign] = page.value('document.body.dataset.tone')
        tap.same(tones, {'✓': 'holds', '✕': 'violated'})


def an_index_leads_back_to_the_page(part):
    with visit() as page:
        page.load()
        page.follow(f'#tools a[href^={part}]')
        page.follow('#web-page')
        page.until('document.body.dataset.screen === "start"')


def the_manual_opens(device):
    with visit_with(device) as page:
        page.load()
        page.follow('#tools a[href^=manual]')
        assert 'The web page' in page.text('a')


def no_reference_leaves_a_gap():
    for path in SITE.rglob('*.html'):
        for target in re.findall(r'\b(?:href|src)="([^"#:]+)(?:#[^"]*)?"', path.read_text('utf-8')):
            assert (path.parent / unquote(target)).exists(), f'{path} refers to {target}'


def the_language_is_the_browsers(accepted):
    language, undo = LANGUAGES[accepted]
    with visit(language=accepted) as page:
        page.load('start/two-phase-commit')
        tap.same(page.value('document.documentElement.lang'), language)
        assert page.has(undo), page.text('#tools')
        tap.same('committed at' in page.headline(), language == 'en')


def the_style_is_the_browsers():
    def brightness(element, color):
        text = page.value(f'getComputedStyle({element}).{color}')
        return sum(map(int, re.findall(r'\d+', text)[:3])) / 3

    label = 'document.getElementById("picture-0").shadowRoot.querySelector("text")'
    with visit() as page:
        for scheme in 'light', 'dark':
            page.load('start/raft', scheme=scheme)
            tap.same(brightness('document.body', 'backgroundColor') < 128, scheme == 'dark')
            tap.same(brightness(label, 'fill') > 128, scheme == 'dark')


def the_zip_has_the_site_and_its_notices():
    with zipfile.ZipFile(f'{SITE}.zip') as archive:
        packed = {name for name in archive.namelist() if not name.endswith('/')}
        sources = archive.read(f'{SITE.name}/SOURCES.txt').decode()
    tap.same(packed,
             {str(path.relative_to(SITE.parent)) for path in SITE.rglob('*') if path.is_file()})
    assert f'{SITE.name}/LICENSE.txt' in packed
    for package in 'glib2.0', 'json-glib', 'pango1.0', 'emscripten':
        assert package in sources, package
        assert any(package in name for name in packed), package


CLAIMS = [*((claim, device) for claim in (a_lesson_opens_its_run, the_manual_opens)
            for device in DEVICES),
          change_this_run_follows_the_control,
          *((an_index_leads_back_to_the_page, part) for part in ('course', 'manual')),
          every_lesson_has_change_this_run, no_reference_leaves_a_gap,
          *((the_language_is_the_browsers, accepted) for accepted in LANGUAGES),
          the_style_is_the_browsers, the_zip_has_the_site_and_its_notices]
