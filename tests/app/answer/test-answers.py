#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The default text of "run", "check" and "list" is short, and hides nothing that matters."""

import contextlib
import json
import os
import re
import subprocess
import sys
from pathlib import Path

import tap
from command import DATA, PROGRAM, bundled_names, cli, contains, run_claims, verdicts

ALL = bundled_names()
# The others need a program, or are slow.
NAMES = [name for name in ALL if not name.startswith(('programs/', 'papers/'))]
STALE = str(DATA / 'scenarios' / 'quorum-stale-read.quorate.json')
CONTROLS = re.compile('[\x00-\x08\x0b-\x1f\x7f-\x9f\u202e]')


def flat(text):
    return ' '.join(text.split())


def fits(text):
    for line in text.splitlines():
        assert len(line) <= 80 or ' quorate-cli ' in line, line


def on_terminal(*words):
    ours, theirs = os.openpty()
    output = b''
    with subprocess.Popen([PROGRAM, *words], stdout=theirs), open(ours, 'rb', 0) as terminal:
        os.close(theirs)
        with contextlib.suppress(OSError):  # A terminal reports its end as an error.
            while chunk := terminal.read(65536):
                output += chunk
    assert output
    return output.decode()


def every_passing_run_is_short():
    papers = [name for name in ALL if name.startswith('papers/')]
    names = tap.sample(NAMES, 6) + tap.sample(papers, 16)
    reports = re.split(r'^==> (.*) <==\n', cli('run', *names).out, flags=re.M)[1:]
    tap.same(reports[::2], names)
    for name, report in zip(names, reports[1::2]):
        # The remedies come on top, and their options are never wrapped.
        lines = re.sub(r'\nTry .*(\n  .*)*', '', report.split('\n\n')[0]).splitlines()
        scenario = (DATA / 'scenarios' / f'{name}.quorate.json').read_text(encoding='utf-8')
        expected = json.loads(scenario).get('expect', [])
        assert len(lines) <= 18, f'{name}: {report}'
        fits('\n'.join(lines))
        if any(each.get('verdict') == 'violated' for each in expected):
            assert not report.startswith('Passed'), f'{name}: {report}'


def an_expected_violation_has_its_cause():
    text = cli('run', STALE).out
    assert text.startswith('Anomaly reproduced'), text
    contains(flat(text), 'violated (stale read), as expected', 'bob read “old”', ' Cause ')
    assert 'digest' not in text
    contains(cli('run', STALE, '--verbose').out, 'digest ', 'Metrics', '✓ write-quorum holds',
             'Initial values: x = old.')
    contains(cli('run', STALE, '--events', 'all', '--why', '20').out, 'Why event 20', 'alice')


def a_failure_is_explained_once():
    text = cli('run', STALE, '--set', 'expect=[{"model": "linearizable"}]', status=3).out
    assert text.startswith('Failed'), text
    tap.same(text.count('bob read “old”'), 1)
    contains(text, '\nCause ')


def an_anomaly_shows_without_expectations():
    for expect in ('[]', '[{"invariant": "write-quorum"}]'):
        contains(cli('run', STALE, '--set', f'expect={expect}').out,
                 'Linearizability is violated', 'bob read “old”')
    assert 'Passed' not in cli('run', STALE, '--set', 'expect=[]').out


def a_skipped_expectation_hides_no_violation():
    # Another seed skips the expectations about these violations, which still occur.
    for name, violation in (('causal-broadcast-on-arrival', 'before its causal predecessor'),
                            ('bully-partition', 'D and B both acted as leader')):
        for more in ([], ['--verbose']):
            text = cli('run', name, '--seed', '7', *more).out
            assert text.startswith('Anomaly found'), text
            contains(flat(text), violation, 'The run violates the invariant')
    skipped = {'model': 'linearizable', 'verdict': 'violated', 'scope': 'seed'}
    for other in ({'model': 'sequential'}, {'invariant': 'write-quorum'}):
        Path('skip.json').write_text(json.dumps({**json.loads(Path(STALE).read_bytes()),
                                                 'expect': [skipped, other]}))
        text = cli('run', 'skip.json', '--seed', '7').out
        assert text.startswith('Anomaly found'), text
        contains(flat(text), 'Linearizability is violated', 'bob read “old”')
        contains(cli('run', 'skip.json', '--seed', '7', '--verbose').out, '1 skipped')
        assert 'names a' not in text, text


def the_report_counts_the_warnings():
    Path('late.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'nodes': 3, 'until': '1s',
        'script': [{'at': '2s', 'do': 'crash', 'node': 'n1'}]}))
    result = cli('run', 'late.json', STALE)
    tap.same(result.err.count('warning:'), 1)
    tap.same(re.findall(r'(\d+) warning', flat(result.out)), ['1'])


def the_monitor_does_not_deny_reads_in_transactions():
    Path('add.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'primary-backup', 'nodes': 2, 'until': '1s',
        'clients': [{'id': 'app', 'workload': {'rate': '10/s', 'mix': {'increment': 1}}}]}))
    assert 'Reads checked for staleness' not in cli('monitor', 'add.json').out
    contains(cli('monitor', STALE).out, 'Reads checked for staleness: 2 (1 stale')


def what_was_not_tested_is_said():
    text = cli('run', STALE, '--set', 'expect=[{"invariant": "write-quorum"}, '
               '{"model": "monotonic-writes"}]').out
    contains(text, 'did not exercise monotonic-writes')
    text = cli('run', STALE, '--set', 'expect=[{"model": "eventual"}]', '--set', 'until=250ms',
               status=4).out
    assert text.startswith('Inconclusive'), text
    contains(flat(text), 'Eventual consistency is undecided', 'add “ending”')


def check_agrees_with_its_json(name):
    report = cli('check', name, '--format', 'json', status=(0, 3, 4)).json
    text = cli('check', name, status=report['exit-status']).out
    fits(text)
    for each in report['models']:
        if each['verdict'] != 'holds':
            contains(text, each['model'])
            assert len(re.findall(rf'^  {re.escape(each["sentence"])}$',
                                  re.sub(r'(?<=\S)\n  (?!Cause)(?=[a-z0-9“])', ' ', text),
                                  re.M)) <= 1, text
    for model in re.findall(r'Holds(?: trivially)?: ([\w-]+)', text):
        tap.same(verdicts(report)[model], 'holds')


def check_gives_the_boundary():
    # A process misses its own write, which violates everything down to read-your-writes.
    Path('own.edn').write_text(''.join(
        f'{{:process 0, :type :{kind}, :f :{f}, :value {value}}}\n'
        for f, value in (('write', 1), ('write', 2), ('read', 1)) for kind in ('invoke', 'ok')))
    text = flat(cli('check', 'own.edn', status=3).out)
    assert re.search(r'Violated: [^✗✓?]*read-your-writes', text), text
    contains(text, 'operations ✗ Violated: linearizable', 'Therefore also violated: sequential')
    text = cli('check', STALE, status=3).out
    contains(text, 'Violated: linearizable', 'Holds: sequential', 'Holds: eventual')
    contains(cli('check', STALE, '--set', 'until=250ms', status=3).out, 'Undecided: eventual')
    assert 'causal' not in text
    contains(cli('check', STALE, '--verbose', status=3).out, '  causal               holds')


def list_takes_search_words():
    def names(*words):
        return [line.split()[0] for line in cli('list', *words).out.splitlines()]

    assert '…' not in on_terminal('list')
    tap.same(sorted(names()), ALL)
    fits(on_terminal('list'))
    assert 'raft-stale-read' in names('strong')
    assert 'practice-degrade-cache' in names('graceful', 'degradation')
    assert 'two-phase-commit' in names('2pc') and 'raft-election' not in names('2pc')
    tap.same([each['name'] for each in cli('list', 'stale read', '-f', 'json').json['scenarios']],
             names('stale', 'read'))
    tap.same(names('xyzzy'), [])
    contains(cli('list', 'xyzzy').err, 'no bundled scenario matches')


def strong_is_a_model_everywhere():
    scenario = {**json.loads(Path(STALE).read_bytes()), 'expect': [{'model': 'Strong'}]}
    Path('strong.json').write_text(json.dumps(scenario))
    for status, *words in (
            (3, 'run', 'strong.json'), (3, 'check', STALE, '-m', 'strong'),
            (3, 'run', STALE, '--set', 'expect=[{"model": "strong"}]'),
            (3, 'sweep', 'strong.json', '--seeds', '1..2', '--failed'),
            (3, 'sweep', STALE, '--seed', '1', '--failed', '--set', 'expect.0.model=strong'),
            (3, 'search', STALE, '--for', 'strong', '--runs', '5'), (0, 'describe', 'strong'),
            (0, 'export', STALE, '--view', 'history', '-m', 'strong', '-o', 'strong.svg')):
        contains(cli(*words, status=status).err, '“strong” is taken to mean “linearizable”')
    for words in (('check', '-m', 'strong'), ('run', '--set', 'expect=[{"model": "strong"}]')):
        contains(cli(*words, 'two-phase-commit-lost-update', status=3).err,
                 'taken to mean “strict-serializable”')


def no_format_has_raw_control_characters():
    value = 'a\x1b[31m\x07\x9b\x7f\u202eb'
    Path('escape.json').write_text(json.dumps({
        'quorate': 1, 'title': value, 'protocol': 'quorum-store', 'nodes': 3, 'until': '1s',
        'script': [{'at': '0.1s', 'do': 'write', 'key': value, 'value': value},
                   {'at': '0.5s', 'do': 'read', 'key': value}],
        'expect': [{'client': 'client', 'nth': 2, 'value': value}]}))
    lines = ['run --events all', 'run -v', 'run -f junit', 'run -f json --events all', 'script',
             'run --save -', 'check -o -', 'check -f json -e', 'monitor', 'monitor -f json',
             'monitor -f openmetrics', 'export -o -', 'export -o - --view sequence',
             'export -o - -f html --view history --duration 1s --rate 1']
    lines += [f'convert -f {name}'
              for name in ('mermaid', 'mermaid-states', 'plantuml', 'shiviz', 'otlp')]
    results = {line: cli(*line.split(), 'escape.json') for line in lines}
    tap.same([line for line, each in results.items() if CONTROLS.search(each.out + each.err)], [])
    contains(results['convert -f shiviz'].out, '\\x1b[31m')
    assert value in results['check -o -'].out.encode().decode('unicode_escape')


def a_refusal_names_its_limit(limit, line):
    contains(cli(*line.split(), status=(1, 2)).err, limit)


sys.exit(run_claims('/app/answers', [
    every_passing_run_is_short, an_expected_violation_has_its_cause, a_failure_is_explained_once,
    an_anomaly_shows_without_expectations, what_was_not_tested_is_said, check_gives_the_boundary,
    a_skipped_expectation_hides_no_violation, the_report_counts_the_warnings,
    the_monitor_does_not_deny_reads_in_transactions,
    list_takes_search_words, strong_is_a_model_everywhere, no_format_has_raw_control_characters,
    *[(check_agrees_with_its_json, name) for name in tap.sample(NAMES, 40)],
    *[(a_refusal_names_its_limit, *case) for case in (
        ('10000000', 'sweep raft-election --failed --seeds 1..10000001'),
        ('100000', 'sweep raft-election --failed --part 1/100001'),
        ('2147483647', 'check raft-election --versions 2147483648'),
        ('32767', 'export raft-election -o x.svg --size 32768x100'),
        ('1024TiB', 'run raft-election --set limits.memory=2000TB'),
        ('1000000000/s', 'run raft-election --set chaos=[{"do":"crash","rate":"2/ns"}]'),
        ('2000000', 'run gossip-64 --set network.topology={"grid":{"width":2000001}}'),
    )],
]))
