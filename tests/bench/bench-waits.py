#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times "run", What If and every export of every offered view, on a seeded sample of scenarios.

It prints the longest waits and those that grow fastest, and fails if one misses its target. All
times are CPU times.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import generator
import usage
import wait_inputs

N_LISTED = 10

# A deck may cost so much more than a still picture for each of its slides.
DECK_EXTRA_SECONDS = 0.2

# An export may grow so many times as fast as the larger of its run's events and its output.
GROWTH_MAX = 2

# The most that What If may take of its time in the build of --before.
WHAT_IF_SHARES_MAX = {'sends-400': 0.5, 'gossip': 0.75}

# A time that misses its target is the lowest of so many more runs.
N_REPEATS = 2

EXPORTS = {'svg': ['-o', 'out.svg'], 'png': ['-o', 'out.png'],
           'slides': ['--steps', '-o', 'out.pdf'], 'gif': ['-o', 'out.gif']}


class Task(NamedTuple):
    name: str  # of the input
    feature: str
    view: str = ''

    def __str__(self):
        return ' '.join(self).strip()


class Wait(NamedTuple):
    seconds: float
    n_bytes: int  # 0 if no file was written
    n_pages: int


class Bench:
    def __init__(self, cli, inputs):
        self.cli = cli
        self.inputs = {each.name: each for each in inputs}
        self.n_events = {}
        self.waits = {}
        self.n_crashes = 0

    def list_words(self, task):
        path = self.inputs[task.name].path
        if task.feature in EXPORTS:
            return ['export', path, '--view', task.view, *EXPORTS[task.feature]]
        return ['run', path, *(['--what-if'] if task.feature == 'what-if' else [])]

    def measure(self, task, n_runs=1):
        with tempfile.TemporaryDirectory() as folder:
            used, = usage.lowest([[self.cli, *self.list_words(task)]], n_runs, cwd=folder,
                                 stderr=subprocess.DEVNULL)
            if used.status < 0:
                print(f'{task} ended with signal {-used.status}', flush=True)
                self.n_crashes += 1
            files = list(Path(folder).iterdir())
            n_pages = count_pages(files[0]) if files and task.feature == 'slides' else 1
            self.waits[task] = Wait(used.seconds, sum(file.stat().st_size for file in files),
                                    n_pages)

    def list_tasks(self, name):
        views = subprocess.run([self.cli, 'views', self.inputs[name].path], capture_output=True,
                               text=True, check=True).stdout.split()
        return [Task(name, 'run'), Task(name, 'what-if'),
                *(Task(name, feature, view) for view in views for feature in EXPORTS)]

    def measure_input(self, name):
        report = generator.ask('run', self.inputs[name].path, '--events=none')
        self.n_events[name] = sum(report['counts'].values())
        for task in self.list_tasks(name):
            self.measure(task)

    def rate_deck(self, task):
        """Returns the deck's share of its allowed time, and the tasks that decide it."""
        still = task._replace(feature='png')
        allowed = self.waits[task].n_pages * self.waits[still].seconds + DECK_EXTRA_SECONDS
        return self.waits[task].seconds / allowed, [task, still]

    def rate_growth(self, task):
        """Returns the export's share of its allowed growth, and the tasks that decide it."""
        origin = task._replace(name=self.inputs[task.name].origin)
        large, small = self.waits[task], self.waits[origin]
        size = max(self.n_events[task.name] / self.n_events[origin.name],
                   large.n_bytes / small.n_bytes, 1)
        return large.seconds / small.seconds / (GROWTH_MAX * size), [task, origin]

    def is_written(self, task):
        return task in self.waits and self.waits[task].n_bytes > 0

    def list_decks(self):
        return [task for task in self.waits if task.feature == 'slides' and self.is_written(task)]

    def list_grown_exports(self):
        return [task for task in self.waits if self.is_written(task)
                and self.is_written(task._replace(name=self.inputs[task.name].origin))]

    def report_shares(self, heading, tasks, rate):
        """Prints the tasks with the highest shares of their target. Returns how many miss it."""
        for task in tasks:
            share, deciding = rate(task)
            for each in deciding if share > 1 else []:
                self.measure(each, N_REPEATS)
        shares = sorted(((rate(task)[0], task) for task in tasks), reverse=True)
        n_missed = sum(share > 1 for share, _ in shares)
        print(f'\n{heading}: {n_missed} of {len(shares)} miss the target')
        for share, task in shares[:max(N_LISTED, n_missed)]:
            print(f'{share:7.2f} of the target  {self.waits[task].seconds:6.2f} s  {task}')
        return n_missed

    def list_longest(self):
        return sorted(self.waits, key=lambda task: -self.waits[task].seconds)

    def report_longest(self):
        print(f'\nThe longest of {len(self.waits)} waits')
        for task in self.list_longest()[:N_LISTED]:
            print(f'{self.waits[task].seconds:7.2f} s  {task}')

    def copy_slowest(self, folder):
        folder.mkdir(parents=True, exist_ok=True)
        for name in list(dict.fromkeys(task.name for task in self.list_longest()))[:N_LISTED]:
            shutil.copy(self.inputs[name].path, folder)

    def compare_what_if(self, earlier_cli):
        """Returns how many inputs miss their share of the earlier time."""
        n_missed = 0
        print('\nWhat If, compared with the earlier build')
        for name, share_max in WHAT_IF_SHARES_MAX.items():
            words = self.list_words(Task(name, 'what-if'))
            now, earlier = usage.lowest([[self.cli, *words], [earlier_cli, *words]], N_REPEATS,
                                        stderr=subprocess.DEVNULL)
            share = now.seconds / earlier.seconds
            print(f'{now.seconds:7.2f} s, or {share:.2f} of {earlier.seconds:.2f} s  {name}')
            n_missed += share > share_max
        return n_missed


def count_pages(path):
    text = subprocess.run(['pdfinfo', path], capture_output=True, check=True).stdout
    return int(re.search(rb'^Pages: +(\d+)', text, re.MULTILINE)[1])


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument('cli', type=Path, help='the path of quorate-cli')
    parser.add_argument('--seed', type=int, default=1, help='chooses the sample (default: 1)')
    parser.add_argument('--bundled', type=int, default=6, metavar='N',
                        help='the number of bundled scenarios (default: 6)')
    parser.add_argument('--generated', type=int, default=6, metavar='N',
                        help='the number of generated scenarios (default: 6)')
    parser.add_argument('--before', type=Path, metavar='CLI',
                        help='an earlier quorate-cli, with which What If is compared')
    parser.add_argument('--slowest', type=Path, metavar='FOLDER',
                        help='gets the ten slowest inputs, for the benchmarks of window and page')
    return parser.parse_args()


def main():
    options = parse_arguments()
    cli = options.cli.resolve()
    os.environ['QUORATE_CLI'] = str(cli)
    with tempfile.TemporaryDirectory() as folder:
        inputs = wait_inputs.choose(Path(folder), options.seed, options.bundled, options.generated)
        bench = Bench(cli, [*inputs, wait_inputs.write_sends(Path(folder), 400)])
        for name in bench.inputs:
            bench.measure_input(name)
        n_missed = bench.report_shares('Decks', bench.list_decks(), bench.rate_deck)
        n_missed += bench.report_shares('Growth of exports', bench.list_grown_exports(),
                                        bench.rate_growth)
        bench.report_longest()
        if options.before:
            n_missed += bench.compare_what_if(options.before.resolve())
        if options.slowest:
            bench.copy_slowest(options.slowest)
    if n_missed or bench.n_crashes:
        return f'Missed targets: {n_missed}; crashes: {bench.n_crashes}'
    return 0


if __name__ == '__main__':
    sys.exit(main())
