# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every bundled scenario has the digest and the headline that it has on Linux, or is refused."""

import json

import reference
from page import visit

EVENTS_MAX = 50_000


def find_files(top, pattern):
    folder = reference.SOURCE / top
    return {str(path.relative_to(folder)).removesuffix('.quorate.json'): path
            for path in sorted(folder.glob(f'{pattern}.quorate.json'))}


NAMED = find_files('data', 'start/*') | find_files('data/scenarios', '**/*')
FILES = NAMED | find_files('data', 'starters/*') | find_files('data', 'bug-examples/*')


def open_bundled(page, name):
    fragment = name if name in NAMED else reference.encode(FILES[name].read_bytes())
    n_opened = page.count_turns('open-link')
    page.value(f'location.hash = {fragment!r}')
    while page.count_turns('open-link') == n_opened:
        page.paint()
    page.settle()


def compare(page, name):
    """Returns what differs. A diagram's note may take the place of a sentence, so the headline is
    read beside the view Network, which has no notes. An exercise has its goal there."""
    scenario = json.loads(FILES[name].read_text('utf-8'))
    linux = None if scenario.get('protocol') == 'program' else reference.report(FILES[name])
    open_bundled(page, name)
    if linux is None or sum(linux['counts'].values()) > EVENTS_MAX:
        return [] if 'desktop application' in page.notice() else [f'{name} was not refused']
    if page.notice():
        return [f'{name}: {page.notice()}']
    if 'until' not in scenario:
        # A playground has no headline, and its run grows while it is watched.
        return [] if page.has('Play') else [f'{name} has no controls']
    headline = scenario['task']['text'] if 'task' in scenario else reference.headline(linux)
    if not page.tells(headline):
        page.value('activate("views.show::network")')
        page.settle()
    saved = json.loads(page.value('probe.takeDownload("page.save")'))
    found = saved['saved-with']['run'], headline if page.tells(headline) else page.headline()
    expected = linux['digest'], headline
    return [] if found == expected else [f'{name}: {found} is not {expected}']


def results_equal_those_on_linux():
    with visit() as page:
        page.load()
        differences = [line for name in FILES for line in compare(page, name)]
    print(f'# {len(FILES)} scenarios')
    assert len(FILES) > 400
    assert not differences, '\n'.join(differences)


CLAIMS = [results_equal_those_on_linux]
