#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every format gets its text in the same way. Python's codecs write the files."""

import sys
from pathlib import Path

from command import cli, contains, run_claims
from tap import same

ADVICE = 'save the file as UTF-8'
SPAN = ('{"traceId":"%s","id":"%s","name":"%s","timestamp":1000,"duration":5,'
        '"localEndpoint":{"serviceName":"a"}}')
WRITE = '0 :invoke :write 1\n0 :ok :write 1\n'
STATE = 'State 1: <Initial predicate>\n/\\ x = "%s"\n'

# Each has one character outside ASCII, which is not on its first line.
TEXTS = {
    'logs': '\n# Übung 3\nS1: 1 1 2\nS2: 1 1\nS3: 1\n',
    'events': 'P1: a s1\nP2: r1 é',
    'classroom': 'P1: W(x)a\nP2: W(y)b – R(x)0\n',
    'scenario': '{"quorate": 1, "protocol": "raft", "nodes": {"count": 3},\n"title": "Café"}\n',
    'edn': '{:process 0 :type :invoke :f :write :value 1}\n; Café\n',
    'preamble': '\n// Café\n{"process": 0, "type": "invoke", "f": "write", "value": 1}\n',
    'jepsen-log': WRITE + '0 :invoke :write "é"\n',
    'awdit': 'w x 1\nw y é\n',
    'mermaid': 'sequenceDiagram\nA->>B: Café\n',
    'zipkin': '[\n' + SPAN % ('1' * 16, '2' * 16, 'Café') + ']\n',
    'shiviz-clock': 'a {"a":1}\none\nb {"b":1, "é":0}\ntwo\n',
    'tlc': STATE % 'é',
}
LOGS = {
    'jepsen': 'INFO Größe\n' + WRITE,
    'shiviz': 'a {"a":1}\nGröße\n',
    'tlc': 'Parsing file Größe.tla\n' + STATE % 'a',
}


def save(text, encoding, name='saved.txt'):
    Path(name).write_bytes(text.encode(encoding))
    return name


def a_mark_names_the_encoding(name):
    expected = cli('validate', save(TEXTS[name], 'utf-8'), '-f', 'json').json
    for encoding in 'utf-8', 'utf-16-le', 'utf-16-be':
        file = save('\ufeff' + TEXTS[name].replace('\n', '\r\n'), encoding)
        same(cli('validate', file, '-f', 'json').json, expected)


def an_invalid_byte_gets_its_place(name):
    number, line = next(each for each in enumerate(TEXTS[name].split('\n'), 1)
                        if not each[1].isascii())
    column = 1 + [each.isascii() for each in line].index(False)
    for newline in '\n', '\r\n', '\r':
        file = save(TEXTS[name].replace('\n', newline), 'cp1252')
        contains(cli('validate', file, status=1).err, f'{file}:{number}:{column}: ', ADVICE)


def no_encoding_is_guessed(name):
    for encoding in 'utf-16-le', 'utf-16-be', 'utf-32', 'utf-32-be':
        contains(cli('validate', save(TEXTS[name], encoding), status=1).err, 'saved.txt:', ADVICE)


def a_log_may_have_any_bytes_in_its_free_text(name):
    cli('validate', save(LOGS[name], 'cp1252'))


def a_damaged_question_is_not_exported():
    for name in 'saved.txt', 'saved.md':
        contains(cli('export', save(TEXTS['logs'], 'cp1252', name), '-o', 'q.svg', status=1).err,
                 ':2:3: ', ADVICE)
    assert not Path('q.svg').exists()


sys.exit(run_claims('/app/encodings', [
    *((claim, name) for name in TEXTS for claim in (a_mark_names_the_encoding,
                                                    an_invalid_byte_gets_its_place,
                                                    no_encoding_is_guessed)),
    *((a_log_may_have_any_bytes_in_its_free_text, name) for name in LOGS),
    a_damaged_question_is_not_exported,
]))
