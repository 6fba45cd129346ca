#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Includes headers with the flags that the build gives to each protocol and diagram."""

import json
import shlex
import subprocess
import sys
from pathlib import Path

import tap

BUILD = Path(sys.argv[1])
SOURCE = Path(__file__).resolve().parents[2]


def find_roots(folder, wanted):
    """Returns each set of include flags with which a wanted file of `folder` is compiled."""
    entries = json.loads((BUILD / 'compile_commands.json').read_text('utf-8'))
    found = {tuple(word for word in shlex.split(entry['command']) if word.startswith('-I'))
             for entry in entries
             if (path := (BUILD / entry['file']).resolve()).is_relative_to(SOURCE / folder)
             and wanted(path)}
    assert len(found) > 0, folder
    return found


def sees(folder, header, wanted=lambda path: True):
    return {subprocess.run(['cc', '-E', '-x', 'c', '-', *roots], cwd=BUILD, capture_output=True,
                           input=f'#include "{header}"\n', text=True).returncode == 0
            for roots in find_roots(folder, wanted)}


def a_protocol_sees_only_the_contract():
    tap.same(sees('core/protocol', 'contract/behaviour.h'), {True})
    tap.same(sees('core/protocol', 'trace/trace.h', lambda path: path.stem != 'commentary'),
             {False})
    tap.same(sees('core/protocol', 'sim/results/results.h'), {False})
    tap.same(sees('core/protocol', 'sim/sim.h'), {False})


def a_diagram_sees_only_results():
    tap.same(sees('ui/diagram', 'sim/results/results.h'), {True})
    tap.same(sees('ui', 'sim/sim.h'), {False})


def a_run_sees_the_engine():
    tap.same(sees('core/run', 'sim/sim.h'), {True})


sys.exit(tap.run('/build-aux/engine-is-hidden', [
    a_protocol_sees_only_the_contract, a_diagram_sees_only_results, a_run_sees_the_engine]))
