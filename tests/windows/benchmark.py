# SPDX-License-Identifier: LGPL-2.1-or-later
"""Under Wine, the bundled scenarios take at most three times the CPU time that Linux needs."""

import resource

import wine
from commands import UNSOLVED, recorded_digests

RATIO_MAX = 3


def measure(run, *command, **variables):
    def used():
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    before = used()
    run(*command, 'run', '--format=json', '--events=none', *recorded_digests(), status=UNSOLVED,
        **variables)
    return used() - before


def the_bundled_scenarios_are_fast_enough():
    linux = measure(wine.linux_cli)
    seconds = {'without LANG': measure(wine.run_in_console, wine.INSTALLED / 'quorate-cli.exe'),
               'with LANG': measure(wine.cli, LANG='en_US.UTF-8')}
    print(f'# Linux: {linux:.1f} s')
    for name, used in seconds.items():
        print(f'# Wine, {name}: {used:.1f} s, or {used / linux:.1f} times')
    assert max(seconds.values()) <= RATIO_MAX * linux
