#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Digests do not depend on messages, and the digests of 2ebdc53 cause no false warning.

Argument: the build directory.
"""

import json
import re
import shutil
import sys
import tempfile
from pathlib import Path

import tap
from release import HERE, Workspace

SOURCE = HERE.parents[1]
SYSTEM_LOCALE = Path('/usr/lib/locale/C.utf8')
VIOLATING = ['violation.quorate.json', 'recorded-violation.quorate.json']


def warns(name):
    """Whether running the file reports that its run has changed since it was saved."""
    done = workspace.call(f'run {name}')
    assert done.returncode in (0, 3), done.stderr
    return f'Quorate {read(name)["saved-with"]["version"]}' in done.stderr


def read(name):
    return json.loads((workspace.directory / name).read_bytes())


def with_wrong_digest(name):
    scenario = read(name)
    scenario['saved-with']['run'] = '0' * 32
    (workspace.directory / 'changed.quorate.json').write_text(json.dumps(scenario))
    return 'changed.quorate.json'


def old_digest_with_messages_gives_no_warning(name):
    result = json.loads(workspace.call(f'run {name} --format json').stdout)
    assert result['digest'] != read(name)['saved-with']['run']
    assert not warns(name)


def only_later_digests_are_compared(version):
    """The file is from 0.1.0, and its run has not changed since."""
    scenario = read('saved.quorate.json')
    scenario['saved-with']['version'] = version
    (workspace.directory / 'later.quorate.json').write_text(json.dumps(scenario))
    assert not warns('later.quorate.json')
    tap.same(warns(with_wrong_digest('later.quorate.json')), version == '0.3.0')


def saving_again_restores_the_comparison(name):
    workspace.call(f'run {name} --save again.quorate.json')
    assert not warns('again.quorate.json')
    assert warns(with_wrong_digest('again.quorate.json'))


def install_catalog():
    """Translates each message to itself, plus a marker. Returns the environment to use it."""
    if not SYSTEM_LOCALE.exists() or shutil.which('xgettext') is None:
        raise tap.Skip('needs gettext and the C.UTF-8 locale')
    root = workspace.directory / 'locale'
    if not root.exists():
        (root / 'de/LC_MESSAGES').mkdir(parents=True)
        # Newer C libraries translate nothing under the name C.UTF-8.
        (root / 'de_DE.UTF-8').symlink_to(SYSTEM_LOCALE)
        sources = [path for folder in ('protocol', 'evidence')
                   for path in (SOURCE / 'core' / folder).rglob('*.c')]
        tap.call('xgettext', '-k', '-k_', '--from-code=UTF-8', '--no-wrap', *sources, cwd=root)
        catalog = re.sub(r'^msgid "(.+)"\nmsgstr ""', r'msgid "\1"\nmsgstr "TRANSLATED \1"',
                         (root / 'messages.po').read_text(encoding='utf-8'), flags=re.M)
        tap.call('msgfmt', '-o', root / 'de/LC_MESSAGES/quorate.mo', '-', input=catalog)
    return {'LANGUAGE': 'de', 'LC_ALL': 'de_DE.UTF-8', 'LOCPATH': str(root),
            'QUORATE_LOCALE_DIR': str(root)}


def digest_is_the_same_in_another_language(name):
    command = f'run {name} --format json --events all'
    english = json.loads(workspace.call(command).stdout)
    translated = json.loads(workspace.call(command, **install_catalog()).stdout)
    violations = [event for event in translated['events'] if event['kind'] == 'violation']
    assert violations and all('TRANSLATED' in event['text'] for event in violations), violations
    tap.same(translated['digest'], english['digest'])


with tempfile.TemporaryDirectory() as directory:
    workspace = Workspace(HERE / '2ebdc53', SOURCE, Path(sys.argv[1]).resolve(), Path(directory))
    (workspace.directory / 'tlc.json').write_text('{"state": [[1, {"x": 0}], [2, {"x": 1}]]}')
    # A bundled text without a translation would make the whole run English.
    scenario = json.loads((SOURCE / 'data/scenarios/quorum-tombstone-dropped.quorate.json')
                          .read_bytes())
    (workspace.directory / 'tombstone.json').write_text(json.dumps(
        {key: value for key, value in scenario.items()
         if key not in ('title', 'summary', 'conclusion', 'story', 'figures')}))
    tap.run('/compat/digests', [
        *((old_digest_with_messages_gives_no_warning, name) for name in VIOLATING),
        *((saving_again_restores_the_comparison, name)
          for name in (*VIOLATING, 'saved.quorate.json')),
        *((only_later_digests_are_compared, version) for version in ('0.2.0', '0.3.0')),
        *((digest_is_the_same_in_another_language, name)
          for name in (*VIOLATING, 'tlc.json', 'tombstone.json')),
    ])
