# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the page is compared with: the native command line, and Python's own reading of a link."""

import base64
import json
import os
import subprocess
import tempfile
import zlib
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
CLI = os.environ['QUORATE_CLI']


def encode(text, key='scenario1'):
    data = text if isinstance(text, bytes) else text.encode()
    return f'{key}={base64.urlsafe_b64encode(zlib.compress(data)).decode().rstrip("=")}'


def decode(address):
    digits = address.partition('#')[2].rpartition('=')[2]
    return zlib.decompressobj().decompress(base64.urlsafe_b64decode(digits + '==')).decode()


def report(path):
    done = subprocess.run([CLI, 'run', path, '--format', 'json', '--events', 'none'],
                          capture_output=True, env={**os.environ, 'LC_ALL': 'C.UTF-8'}, check=False)
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def report_on_text(text):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, 'linked.quorate.json')
        path.write_text(text, 'utf-8')
        return report(path)


def headline(run):
    """The page leaves out the word Passed, and ends with a full stop."""
    return run['answer']['text'].removeprefix('Passed. ').removesuffix('.') + '.'


def starter(name, **changes):
    scenario = json.loads((SOURCE / f'data/start/{name}.quorate.json').read_text('utf-8'))
    return {**scenario, **changes}
