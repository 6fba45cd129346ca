# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads core/protocol/tables/NAME.json. common/protocol-table.h does the same for C."""

import json
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]


def path_of(protocol):
    return f'tests/core/protocol/tables/{protocol}.json'


def load(protocol):
    """Returns the table, which is empty if there is no file."""
    path = ROOT / path_of(protocol)
    return json.loads(path.read_bytes()) if path.exists() else {}


def describe_key(protocol, key):
    """Returns the beginning of a message about a key."""
    return f'{path_of(protocol)}: the key “{key}”'
