#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The course's values stay in English. A translated lesson therefore gives its own word for each
at the first mention, and then the chip in parentheses: "geschlossen ([shut])"."""

import json
import re
import sys

import catalogs
import tap

LANGUAGES = re.sub('#.*', '', (catalogs.SOURCE / 'po/LINGUAS').read_text(encoding='utf-8')).split()
LESSONS = {path.name: json.loads(path.read_text(encoding='utf-8'))
           for path in sorted(catalogs.SOURCE.glob('data/scenarios/course/*.quorate.json'))}
LOANWORDS = {language: {'Pizza', 'Sushi'} for language in ('de', 'es', 'fr', 'pt_BR')}
# Matches the text before a glossed chip. In Arabic, U+2066 may isolate the chip.
GLOSS = re.compile(r'\w[^\w\[\]()]*[(（]\u2066?$')


def texts_in_order(lesson):
    for step in lesson['story']:
        question = step.get('ask', {})
        yield from (step['text'], *question.get('choices', ()), question.get('because'))
    yield lesson.get('task', {}).get('because')


def english_values(lesson, texts):
    """Names of messages are in capitals, and so are the generated names of nodes."""
    listed = [each for group in (lesson['nodes'], lesson.get('clients')) if isinstance(group, list)
              for each in group]
    names = {each if isinstance(each, str) else each['id'] for each in listed}
    return {chip for text in texts for chip in re.findall(r'\[([^\]]*[a-z][^\]]*)\]', text)} - names


def join_strings(lines):
    return ''.join(json.loads(string) for string in re.findall('".*"', lines))


def read_translations(language):
    """Reads only the scenarios' texts, which is much faster than msgcat."""
    catalog = (catalogs.SOURCE / f'po/{language}.po').read_text(encoding='utf-8')
    entries = [dict(catalogs.COVERAGE['FIELD'].findall(entry)) for entry in catalog.split('\n\n')
               if 'msgctxt "scenario"' in entry and '#, fuzzy' not in entry]
    return {join_strings(entry['msgid']): join_strings(entry['msgstr']) for entry in entries}


def is_glossed_at_first_mention(value, texts):
    """A translation adds no chip, so a text that lacks this one has the bare value."""
    mention = re.compile(rf'\[{re.escape(value)}]|(?<=[(（\u2066]){re.escape(value)}(?=[)）\u2069])')
    mentions = [text[:match.start()] for text in texts if (match := mention.search(text))]
    return bool(mentions) and GLOSS.search(mentions[0]) is not None


def values_are_glossed(language):
    translations = read_translations(language)
    checked = {}
    for name, lesson in LESSONS.items():
        texts = list(filter(None, texts_in_order(lesson)))
        # A lesson that lacks a text is shown in English.
        if all(translations.get(text) for text in texts):
            translated = [translations[text] for text in texts]
            for value in english_values(lesson, texts) - LOANWORDS.get(language, set()):
                checked[name, value] = is_glossed_at_first_mention(value, translated)
    if not checked:
        raise tap.Skip('the catalog translates no lesson with English values')
    tap.same(sorted(place for place, is_glossed in checked.items() if not is_glossed), [])


if __name__ == '__main__':
    sys.exit(tap.run('/po/glosses', [(values_are_glossed, language) for language in LANGUAGES]))
