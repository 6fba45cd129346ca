# SPDX-License-Identifier: LGPL-2.1-or-later
"""Measures the page on the four main starters, and fails if it misses a target.

A turn lasts from the page's request until the engine's answer has been laid out in the document.
If files follow the option --benchmark, waits.py times them instead.
"""

import gzip
import math
import sys

import waits
from chains import CHAINS, find_arrow_end, find_ring
from hostile import REFUSED
from page import SITE, served, visit

TARGETS = {'download (kB)': 3500, 'first picture (ms)': 1000, 'frame, p95 (ms)': 16,
           'drag, p95 (ms)': 50, 'longest block (ms)': 200, 'refusal of a link (ms)': 1000}
N_SWINGS = 3


def percentile_95(values):
    return sorted(values)[math.ceil(len(values) * 0.95) - 1]


def measure_download(page):
    addresses = [each['request']['url'] for each in page.seen('Network.requestWillBeSent')]
    names = {address.removeprefix(served()) or 'index.html'
             for address in addresses if address.startswith(served())}
    return sum(len(gzip.compress((SITE / name).read_bytes())) for name in names) / 1000


def find_grip(page, name):
    """Returns the ends of a drag, which moves an event, a node or an arrowhead."""
    if name == 'vector-clocks':
        return find_ring(page), find_arrow_end(page)
    if name == 'gossip':
        x, y = page.drawn('F')[0]
        return (x, y), (x + 80, y + 40)
    page.choose('Sequence')
    x, y = page.middle('[...document.getElementById("marks-0").shadowRoot'
                       '.querySelectorAll("circle.selection")][0]')
    return (x, y), (x, y + 80)


def time_drags(turns):
    """A step of a drag lasts until the engine has no more work for it."""
    return [next(later for later in turns[i:] if later['isDone'])['shown'] - turn['began']
            for i, turn in enumerate(turns) if 'pointermove' in turn['commands']]


def measure(name):
    with visit() as page:
        page.load(f'start/{name}', motion='no-preference')
        download = measure_download(page)
        turns = page.value('probe.turns')
        first = next(i for i, turn in enumerate(turns) if turn['hasPicture'])
        frames = [turn['shown'] - turn['began'] for turn in turns[first + 1:] if turn['hasPicture']]

        page.value('probe.longestTask = 0')
        CHAINS[name](page)
        later = page.value('probe.turns')[first + 1:]
        block = max(page.value('probe.longestTask'),
                    *(turn['shown'] - turn['began'] for turn in later))

        page.load(f'start/{name}')
        start, end = find_grip(page, name)
        n_before, address = page.value('probe.turns.length'), page.address()
        page.drag(start, *[end, start] * N_SWINGS, end)
        assert page.address() != address, f'the drag in {name} edited nothing'
        drags = time_drags(page.value('probe.turns')[n_before:])
    return [download, turns[first]['shown'], percentile_95(frames), percentile_95(drags), block]


def time_refusal(fragment):
    """The time includes the engine's start, but not the browser's own work on a huge address."""
    with visit() as page:
        page.load(fragment)
        turn = page.value('probe.turns[0]')
    assert 'open-link' in turn['commands']
    return turn['shown'] - turn['began']


def main():
    rows = {name: measure(name) for name in CHAINS}
    refusal = max(time_refusal(fragment) for fragment, _ in REFUSED.values())
    columns = [*zip(*rows.values()), [refusal]]
    print(f'{"":24}{"target":>8}', *(f'{name:>17}' for name in rows))
    for (title, target), values in zip(TARGETS.items(), columns):
        print(f'{title:24}{target:8}', *(f'{value:17.1f}' for value in values))
    missed = [title for (title, target), values in zip(TARGETS.items(), columns)
              if max(values) > target]
    return f'missed: {", ".join(missed)}' if missed else 0


if __name__ == '__main__':
    _option, *files = sys.argv[1:]
    sys.exit(waits.main(files) if files else main())
