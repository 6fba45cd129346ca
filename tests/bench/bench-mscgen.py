#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the CPU time of drawing a Mermaid diagram as SVG with that of "mscgen -T svg"."""

import argparse
import random
import shutil
import sys
import tempfile
from pathlib import Path

import usage

N_RUNS = 15
PARTICIPANTS = ['client', 'gateway', 'orders', 'payments', 'database']
# By the number of messages. They guard the ratios in the manual against a regression.
RATIOS_MAX = {2000: 1.3, 20000: 2.5}
SKIPPED = 77


def write_diagrams(directory, n_messages):
    """Writes the same messages in both notations."""
    generator = random.Random(1)
    messages = [(*generator.sample(PARTICIPANTS, 2), f'request {i}') for i in range(n_messages)]
    (directory / 'in.mmd').write_text(
        'sequenceDiagram\n' + ''.join(f'{a}->>{b}: {text}\n' for a, b, text in messages))
    (directory / 'in.msc').write_text(
        f'msc {{ {", ".join(PARTICIPANTS)};\n'
        + ''.join(f'{a}->{b} [label="{text}"];\n' for a, b, text in messages) + '}\n')


def compare(cli, n_messages):
    """Returns the ratio of the CPU times."""
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        write_diagrams(directory, n_messages)
        ours, theirs = usage.lowest(
            [[cli, 'export', 'in.mmd', '--view', 'sequence', '--all', '-o', 'quorate.svg'],
             ['mscgen', '-T', 'svg', '-o', 'mscgen.svg', 'in.msc']], N_RUNS, cwd=directory)
        if ours.status != 0 or theirs.status != 0:
            sys.exit('a command failed')
        for output in 'quorate.svg', 'mscgen.svg':
            text = (directory / output).read_text()
            if not all(f'request {i}' in text for i in range(0, n_messages, 37)):
                sys.exit(f'{output} lacks a label')
    ratio = ours.seconds / theirs.seconds
    print(f'{n_messages} messages: quorate-cli {ours.seconds * 1e3:.1f} ms, '
          f'mscgen {theirs.seconds * 1e3:.1f} ms, ratio {ratio:.2f}')
    return ratio


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('cli', type=Path, help='the path of quorate-cli')
    cli = parser.parse_args().cli.resolve()
    if shutil.which('mscgen') is None:
        print('mscgen is not installed')
        return SKIPPED
    failures = [f'the ratio for {n} messages exceeds {most}'
                for n, most in RATIOS_MAX.items() if compare(cli, n) > most]
    return '\n'.join(failures) or 0


if __name__ == '__main__':
    sys.exit(main())
