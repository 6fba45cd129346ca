# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times how long the page takes to open each scenario file, and to show a crash that is added.

A wait lasts from the user's input until the engine has no more work for it. The engine answers no
input during a turn, so the longest turn is listed too.
"""

from pathlib import Path

from page import visit

COLUMNS = ['opening (ms)', 'edit (ms)', 'longest turn (ms)']


class Refusal(Exception):
    """The page did not do what was to be timed."""


def take_turns(page, command, act):
    """Returns the turns from that of `command` until the engine's work is done."""
    n_before = page.value('probe.turns.length')
    act()
    turns = page.value(f'probe.turns.slice({n_before})')
    if not all('shown' in turn for turn in turns):
        raise Refusal(page.notice())
    first = next(i for i, turn in enumerate(turns) if command in turn['commands'])
    last = next(i for i in range(first, len(turns)) if turns[i]['isDone'])
    return turns[first:last + 1]


def time_opening(page, path):
    page.load()
    turns = take_turns(page, 'open-file', lambda: page.upload(path.resolve(strict=True)))
    if page.value('document.body.dataset.screen') != 'run':
        raise Refusal(page.notice() or 'This is not a scenario.')
    return turns


def time_edit(page):
    """Crashes the first node at the playback position."""
    address = page.address()
    page.value('document.getElementById("pane-0").focus()')
    page.keys('l')
    turns = take_turns(page, 'key', lambda: page.keys('c'))
    if page.address() == address:
        raise Refusal(page.notice() or 'The first node cannot be crashed.')
    return turns


def measure(path):
    """Returns the cells of a row. The reason of a refusal takes the place of the remaining ones."""
    waits, refusal = [], None
    with visit() as page:
        try:
            waits.append(time_opening(page, path))
            waits.append(time_edit(page))
        except Refusal as reason:
            refusal = str(reason)
    cells = [turns[-1]['shown'] - turns[0]['began'] for turns in waits]
    if refusal is not None:
        return [*cells, refusal]
    return [*cells, max(turn['shown'] - turn['began'] for turns in waits for turn in turns)]


def main(names):
    paths = [Path(name) for name in names]
    if missing := [str(path) for path in paths if not path.is_file()]:
        return f'error: no such file: {", ".join(missing)}'
    width = max(len(path.name) for path in paths)
    print(' ' * width, *(f'{title:>18}' for title in COLUMNS))
    for path in paths:
        print(f'{path.name:{width}}',
              *(f' {cell}' if isinstance(cell, str) else f'{cell:18.0f}' for cell in measure(path)))
    return 0
