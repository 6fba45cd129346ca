#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Sentences are joined and ended with the punctuation of their language."""

import html
import json
import os
import re
import sys
from pathlib import Path

import generator
import tap
from command import cli, run_claims

WIDE = '[\u3040-\u30ff\u4e00-\u9fff]'
# An English full stop after a Chinese or Japanese word, a space after theirs, or both stops.
MISTAKE = re.compile(rf'{WIDE}[)）”」]?\.(?: |$)|。 |。[.。]|\.。')
STARTERS = 'start/raft', 'start/two-phase-commit', 'start/vector-clocks', 'start/gossip'


def speaking(language):
    return {**os.environ, 'LANGUAGE': language}


def picture_texts(source, language, *options, **environment):
    markup = cli('export', source, *options, '-f', 'svg', '-o', '-',
                 env=speaking(language) | environment).out
    return [html.unescape(text) for text in re.findall('>([^<]+)</text>', markup)]


def answer_texts(source, language):
    def strings(node):
        if isinstance(node, (dict, list)):
            for child in node.values() if isinstance(node, dict) else node:
                yield from strings(child)
        elif isinstance(node, str):
            yield node

    report = cli('run', source, '-f', 'json', env=speaking(language), status=(0, 3, 4)).out
    return list(strings(json.loads(report)['answer']))


def assert_own_punctuation(texts):
    if not re.search(WIDE, ''.join(texts)):
        raise tap.Skip('this C library translates nothing in the locale C.UTF-8')
    tap.same([text for text in texts if MISTAKE.search(text)], [])


def starters_have_the_full_stop_of(language):
    for source in STARTERS:
        texts = picture_texts(source, language)
        assert_own_punctuation(texts)
        assert any(text.endswith('。') for text in texts), texts


def generated_runs_have_the_full_stop_of(language):
    def holds(case):
        assert_own_punctuation(picture_texts(case.path, language)
                               + picture_texts(case.path, language, '--view=sequence')
                               + answer_texts(case.path, language))

    generator.check(holds, 4, 63)


def an_untranslated_sentence_keeps_the_english_full_stop():
    Path('locale/ja/LC_MESSAGES').mkdir(parents=True)
    tap.call('msgfmt', '-o', 'locale/ja/LC_MESSAGES/quorate.mo', '-', input=(
        'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n'
        'msgctxt "sentence"\nmsgid "%s."\nmsgstr "%s。"\n'))

    def holds(case):
        tap.same(picture_texts(case.path, 'ja', QUORATE_LOCALE_DIR=os.path.abspath('locale')),
                 picture_texts(case.path, 'en'))

    generator.check(holds, 2, 21)


sys.exit(run_claims('/app/punctuation', [
    *((claim, language) for language in ('ja', 'zh_CN')
      for claim in (starters_have_the_full_stop_of, generated_runs_have_the_full_stop_of)),
    an_untranslated_sentence_keeps_the_english_full_stop,
]))
