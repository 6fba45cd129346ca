# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tests the Windows downloads under Wine. Run by build-aux/check-bundle-windows, with a display.

Arguments: --benchmark, or words of which a test's name must have one.
"""

import functools
import os
import subprocess
import sys

import benchmark
import commands
import core
import downloads
import journeys
import tap
import wine


def name_of(claim):
    return (claim[0] if isinstance(claim, tuple) else claim).__name__.replace('_', '-')


def in_clean_account(claim):
    function, *arguments = claim if isinstance(claim, tuple) else (claim,)

    @functools.wraps(function)
    def run(*given):
        wine.reset_account()
        function(*given)

    return run, *arguments


def main(words):
    claims = [*downloads.CLAIMS, *commands.CLAIMS, *journeys.CLAIMS,
              core.the_quick_tests_of_the_core_pass]
    if words == ['--benchmark']:
        claims = [benchmark.the_bundled_scenarios_are_fast_enough]
    elif words:
        claims = [claim for claim in claims if any(word in name_of(claim) for word in words)]
    assert claims, 'no test has such a name'

    # Wine takes the language of Windows from a locale of this system.
    for locale in 'de_DE', 'en_US', 'ja_JP':
        tap.call('localedef', '-i', locale, '-f', 'UTF-8', f'{locale}.UTF-8')
    core.compile_tests()
    with open(os.devnull, 'wb') as null:
        subprocess.Popen(['openbox'], stdout=null, stderr=null)
    wine.create_account()
    return tap.run('/windows', list(map(in_clean_account, claims)))


sys.exit(main(sys.argv[1:]))
