# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every bundled scenario has the digest and the headline that it has on Linux, or is refused."""

import json

import reference
import tap
from page import visit

EVENTS_MAX = 50_000
FILES = {str(path.relative_to(reference.SOURCE / top)).removesuffix('.quorate.json'): path
         for top, pattern in (('data', 'start/*'), ('data/scenarios', '**/*'))
         for path in sorted((reference.SOURCE / top).glob(pattern + '.quorate.json'))}


def open_by_name(page, name):
    n_opened = page.count_turns('open-link')
    page.value(f'location.hash = {name!r}')
    while page.count_turns('open-link') == n_opened:
        page.paint()
    page.settle()


def compare(page, name):
    """Returns what differs. A diagram's note may take the place of a sentence, so the headline is
    read beside the view Network, which has no notes."""
    linux = reference.report(FILES[name])
    open_by_name(page, name)
    if sum(linux['counts'].values()) > EVENTS_MAX:
        return [] if 'desktop application' in page.notice() else [f'{name} was not refused']
    if page.notice():
        return [f'{name}: {page.notice()}']
    if 'until' not in json.loads(FILES[name].read_text('utf-8')):
        # A playground has no headline, and its run grows while it is watched.
        return [] if page.has('Play') else [f'{name} has no controls']
    if page.headline() != reference.headline(linux):
        page.value('activate("views.show::network")')
        page.settle()
    saved = json.loads(page.value('probe.takeDownload("page.save")'))
    found = saved['saved-with']['run'], page.headline()
    expected = linux['digest'], reference.headline(linux)
    return [] if found == expected else [f'{name}: {found} is not {expected}']


def results_equal_those_on_linux():
    with visit() as page:
        page.load()
        differences = [line for name in FILES for line in compare(page, name)]
    print(f'# {len(FILES)} scenarios')
    assert len(FILES) > 300
    tap.same('\n'.join(differences), '')


CLAIMS = [results_equal_those_on_linux]
