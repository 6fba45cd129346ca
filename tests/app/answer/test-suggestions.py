#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The commands that "run" suggests work as they are printed.

A suggested "--what-if" takes seconds, so several programs share the claims. The arguments are the
number of this part, from 1, and the number of parts.
"""

import re
import shlex
import sys
from pathlib import Path

import tap
from command import DATA, bundled_names, cli, run_claims

PART, N_PARTS = map(int, sys.argv[1:])
# The others need a program, or are slow.
NAMES = [name for name in bundled_names() if not name.startswith(('programs/', 'papers/'))]
STALE = DATA / 'scenarios' / 'quorum-stale-read.quorate.json'


def commands_in(text):
    return [shlex.split(line) for line in re.findall(r'^(?:Next:)? +quorate-cli (.*)', text, re.M)]


def suggested_commands_work(*words):
    commands = commands_in(cli('run', *words, status=(0, 3)).out)
    assert commands, words
    for command in commands:
        if command[0] == 'search':
            command += ['--runs', '1']
        cli(*command, status=(0, 3, 4))


def suggestions_repeat_the_options():
    Path('a b.json').write_bytes(STALE.read_bytes())
    words = ['a b.json', '--seed', '5', '--set', 'title=it\'s, "so"', '--within', '2 seconds']
    for command in commands_in(cli('run', *words).out):
        tap.same(command[1:8], words)
    suggested_commands_work(*words)
    tap.same(commands_in(cli('run', '-', input=STALE.read_bytes()).out), [])


CLAIMS = [
    suggestions_repeat_the_options,
    *[(suggested_commands_work, name) for name in tap.sample(NAMES, 40)],
]

sys.exit(run_claims('/app/suggestions', CLAIMS[PART - 1::N_PARTS]))
