#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A message of one word has one translation, even if two directories mean different things by it.
Each such word must have a context, or be listed in shared-words.txt."""

import re
import sys
from pathlib import Path

import catalogs
import tap

REVIEWED = Path(__file__).resolve().parent / 'shared-words.txt'


def reviewed_words():
    return set(re.sub('#.*', '', REVIEWED.read_text(encoding='utf-8')).split())


def shared_words():
    """Maps each word to its files."""
    return {text: entry.files for (context, text, _), entry in catalogs.template().items()
            if context is None and re.fullmatch('[A-Za-z]+', text)
            and len({Path(name).parent for name in entry.files}) > 1}


def every_shared_word_is_reviewed():
    reviewed = reviewed_words()
    new = {word: files for word, files in shared_words().items() if word not in reviewed}
    assert not new, f'give these a context, or list them in {REVIEWED.name}: {new}'


def a_speed_is_not_a_distribution():
    messages = catalogs.template()
    tap.same(messages[None, 'Normal', None].files, ['ui/window/editor/distribution-field.c'])
    tap.same(messages['playback speed', 'Normal', None].files, ['ui/presenter/playback-text.c'])


def an_axis_is_not_an_instant():
    messages = catalogs.template()
    axis = 'ui/diagram/shared/lanes/axis.c'
    tap.same(messages['axis', 'time', None].files, [axis])
    assert axis not in messages[None, 'time', None].files


if __name__ == '__main__':
    sys.exit(tap.run('/po/shared-words',
                     [every_shared_word_is_reviewed, a_speed_is_not_a_distribution,
                      an_axis_is_not_an_instant]))
