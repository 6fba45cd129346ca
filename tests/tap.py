# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs claims that are written in Python, and reports them as GLib's tests do."""

import os
import subprocess
import traceback

# By default, a slow test checks a fixed sample of its inputs. common/sample.h does the same for C.
IS_FULL = os.environ.get('QUORATE_FULL') == '1'


class Skip(Exception):
    """The claim cannot be tried on this machine."""


def sample_size(n_sample, n_full):
    """For generated inputs: returns how many seeds or rounds to run."""
    return n_full if IS_FULL else n_sample


def sample(items, step):
    """For a list of inputs: selects the first, and every step-th after it."""
    return list(items)[::1 if IS_FULL else step]


def full_only(*claims):
    """Leaves slow claims out of the default sample."""
    return claims if IS_FULL else ()


def same(found, expected):
    assert found == expected, f'found {found!r}, expected {expected!r}'


def call(*command, status=0, **options):
    """What a command prints on both of its outputs. It has to exit with this status."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          encoding='utf-8', check=False, **options)
    assert done.returncode == status, f'exit status {done.returncode}: {done.stdout[-2000:]}'
    return done.stdout


def run(folder, claims):
    """A claim is a function, or a tuple of a function and the arguments that name it.

    Returns an exit status: 1 if any claim failed.
    """
    status = 0
    print(f'1..{len(claims)}')
    for number, claim in enumerate(claims, start=1):
        function, *arguments = claim if isinstance(claim, tuple) else (claim,)
        name = '/'.join([folder, function.__name__.replace('_', '-'), *map(str, arguments)])
        try:
            function(*arguments)
            print(f'ok {number} {name}', flush=True)
        except Skip as reason:
            print(f'ok {number} {name} # SKIP {reason}')
        except Exception:
            print('# ' + traceback.format_exc().strip().replace('\n', '\n# '))
            print(f'not ok {number} {name}', flush=True)
            status = 1
    return status
