# SPDX-License-Identifier: LGPL-2.1-or-later
"""Measures the CPU time and peak memory of a command."""

import os
import subprocess
from typing import NamedTuple


class Usage(NamedTuple):
    status: int
    seconds: float
    n_bytes: int


def measure(command, **options):
    """Runs the command once and discards its output.

    Linux counts this script's own memory, about 15 MiB, as the least that a child can use.
    """
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, **options) as child:
        _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
    return Usage(child.returncode, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024)


def lowest(commands, n_runs, **options):
    """Returns the lowest usage of each command, with the last nonzero status if there was one.

    The commands take turns, so that a change in the machine's load affects all of them.
    """
    rounds = [[measure(command, **options) for command in commands] for _ in range(n_runs)]
    return [Usage(next((run.status for run in reversed(runs) if run.status != 0), 0),
                  min(run.seconds for run in runs), min(run.n_bytes for run in runs))
            for runs in zip(*rounds)]
