#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A conversion reaches the end of the run, or is refused at the limit of its format."""

import json
import re
import sys
from pathlib import Path

from command import cli, contains, run_claims
from tap import same

# The default of maxTextSize in Mermaid's mermaidAPI.ts.
MERMAID_LIMIT = 50000


def write_long_run(n_writes):
    """Raft takes a write every 100 ms, and then its leader crashes."""
    script = [{'at': f'{400 + 100 * i}ms', 'do': 'write', 'client': 'a', 'key': 'x',
               'value': f'v{i}'} for i in range(n_writes)]
    crash_ms = 1000 + 100 * n_writes
    script.append({'at': f'{crash_ms}ms', 'do': 'crash', 'node': 'n2'})
    Path('long.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'until': f'{crash_ms + 2000}ms', 'nodes': 3,
        'clients': ['a'], 'script': script}), encoding='utf-8')
    return 'long.json'


def mermaid_length(text):
    """Mermaid removes the comments, and takes the length of a JavaScript string."""
    return len(re.sub(r'(?m)^\s*%%.+\n', '', text).encode('utf-16-le')) // 2


def every_format_has_the_last_write_and_the_crash():
    for notation in 'mermaid', 'plantuml', 'shiviz', 'otlp':
        text = cli('convert', write_long_run(30), '-f', notation).out
        same({int(number) for number in re.findall(r'\bv(\d\d?)\b', text)}, set(range(30)))
        contains(text[text.index('v29'):], 'crash')


def routine_messages_are_still_only_counted():
    for notation in 'mermaid', 'plantuml':
        folded, whole = (cli('convert', write_long_run(30), '-f', notation, *words).out
                         for words in ([], ['--all']))
        n_drawn, n_all = (len(re.findall(r'(?m)^ *p\d+ ?-', text)) for text in (folded, whole))
        n_counted = sum(map(int, re.findall(r'(\d+) routine messages?', folded)))
        assert n_counted > n_drawn
        same(n_drawn + n_counted, n_all)


def mermaid_is_refused_only_beyond_its_limit():
    def convert(n_letters, status):
        texts = ['😀é' * 7] * 1247 + ['x' * n_letters]
        Path('events.log').write_text(
            ''.join(f'a {{"a":{i + 1}}}\n{text}\n' for i, text in enumerate(texts)), 'utf-8')
        return cli('convert', 'events.log', status=status)

    n_fitting = 1 + MERMAID_LIMIT - mermaid_length(convert(1, 0).out)
    same(mermaid_length(convert(n_fitting, 0).out), MERMAID_LIMIT)
    contains(convert(n_fitting + 1, 1).err, str(MERMAID_LIMIT + 1))


def a_refusal_keeps_the_file_and_its_advice_works():
    run = write_long_run(400)
    Path('run.mmd').write_text('earlier')
    contains(cli('convert', run, '-o', 'run.mmd', status=1).err, '--from', '--to', 'PlantUML')
    same(Path('run.mmd').read_text(), 'earlier')
    contains(cli('convert', run, '--from', '30s').out, 'v399', 'crash')
    contains(cli('convert', run, '-f', 'plantuml').out, 'v0\n', 'v399', 'crash')


def all_messages_are_written_beyond_the_limit():
    result = cli('convert', write_long_run(400), '--all')
    contains(result.out, 'v399', 'crash')
    contains(result.err, f'maxTextSize is at least {mermaid_length(result.out)}.')


def shiviz_takes_any_number_of_hosts():
    Path('crowd.json').write_text(json.dumps(
        {'quorate': 1, 'protocol': 'gossip', 'nodes': 5000, 'until': '500ms',
         'script': [{'at': '0s', 'do': 'update', 'node': 'n1', 'key': 'k', 'value': 1}]}))
    log = cli('convert', 'crowd.json', '-f', 'shiviz').out
    same(len(set(re.findall(r'(?m)^\d+ (\S+) {', log))), 5000)


if __name__ == '__main__':
    sys.exit(run_claims('/app/convert', [
        every_format_has_the_last_write_and_the_crash,
        routine_messages_are_still_only_counted,
        mermaid_is_refused_only_beyond_its_limit,
        a_refusal_keeps_the_file_and_its_advice_works,
        all_messages_are_written_beyond_the_limit,
        shiviz_takes_any_number_of_hosts,
    ]))
