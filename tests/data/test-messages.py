#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The source leaves the grammar of counts, and the joining of sentences, to each language."""

import re
import sys

import catalogs
import tap

COUNT = r"%(?:\d\$)?'?(?:[zl]*[ud]|<PRI[ud]\w+>)"
# A translator knows the number in a limit, because it is a constant.
LIMIT = re.compile(r'(?:at most|more than(?: the)?|up to|limited to|(?:1|%u) to|first|within|into'
                   r'|per side and) $')
LITERAL_JOIN = re.compile(r'g_str(?:join|joinv|concat|dup_printf|ing_append\w*) \([^;]*?'
                          r'(?<!_\()(?<!_ \()"(?:%s)?\. (?:%s)?"')
# This file numbers the messages of a Mermaid diagram: "1. ".
NUMBERS_A_LIST = 'core/evidence/mermaid/statements.c'


def counts_have_plural_forms():
    messages = catalogs.template()
    nouns = {noun for _, one, many in messages if many is not None
             for noun in re.findall(rf'{COUNT} ([a-z]+s)\b', many) if noun not in one.split()}
    assert {'nodes', 'operations', 'seeds'} <= nouns, nouns
    counted = re.compile(rf'{COUNT} (?:[a-z-]+(?<!s) )?(?:{"|".join(nouns)})\b')
    tap.same([text for _, text, many in messages if many is None
              and any(not LIMIT.search(text[:match.start()]) for match in counted.finditer(text))],
             [])


def sentences_are_joined_by_one_function():
    found = [str(path.relative_to(catalogs.SOURCE)) for top in ('app', 'core', 'ui')
             for path in sorted((catalogs.SOURCE / top).rglob('*.c'))
             if LITERAL_JOIN.search(path.read_text(encoding='utf-8'))]
    tap.same(found, [NUMBERS_A_LIST])


if __name__ == '__main__':
    sys.exit(tap.run('/po/messages',
                     [counts_have_plural_forms, sentences_are_joined_by_one_function]))
