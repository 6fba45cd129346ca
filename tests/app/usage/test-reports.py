#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reports for other programs: JSON, JUnit XML, TSV, and the exit status of several files."""

import csv
import itertools
import json
import os
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import tap
from command import DATA, cli, contains, run_claims, write_variant
from tap import same

# The exit status of "check", from the most severe to the least.
STATUSES = {'missing': 1, 'stale-read.edn': 3, 'no-answers.json': 4, 'plain.json': 0}


def junit(*words, **options):
    """Returns the result of each case by suite and name, after checking the counts."""
    root = ElementTree.fromstring(cli(*words, '-f', 'junit', **options).bytes)
    for group in (root, *root):
        for count, tag in (('tests', 'testcase'), ('failures', 'failure'), ('errors', 'error')):
            same(int(group.get(count)), len(list(group.iter(tag))))
    return {suite.get('name'): {case.get('name'): result_of(case)
                                for case in suite.iter('testcase')} for suite in root}


def result_of(case):
    return next((child.tag for child in case if child.tag != 'system-out'), 'passed')


def most_severe_status_wins():
    for worse, better in itertools.combinations(STATUSES, 2):
        for files in ((worse, better), (better, worse)):
            report = cli('check', *files, '-fjson', status=STATUSES[worse]).json
            same([(each['path'], each['exit-status']) for each in report['files']],
                 [(file, STATUSES[file]) for file in files])


def batch_contains_the_single_reports(command):
    files = ['faults-that-miss.json', 'missing', 'bound.json']
    text = cli(command, *files, status=1).out
    reports = cli(command, *files, '-fjson', status=1).json['files']
    contains(reports[1]['error'], 'missing')
    # A run whose faults all miss is inconclusive.
    count, missed = ('3 of 3', 4) if command == 'run' else ('2 of 3', 0)
    contains(text, count, 'missing: error', 'bound.json: failed')
    for index, status in ((0, missed), (2, 3)):
        contains(text, f'==> {files[index]} <==\n' + cli(command, files[index], status=status).out)
        same(reports[index], cli(command, files[index], '-fjson', status=status).json)


def one_output_needs_one_input():
    cli('check', 'plain.json', 'bound.json', '-o', 'out', status=2)
    cli('run', 'plain.json', 'bound.json', '--save', 'out', status=2)
    assert not os.path.exists('out')


def junit_passes_only_what_holds():
    same(junit('check', *STATUSES, status=1), {
        'missing': {'input': 'error'},
        'stale-read.edn': {'linearizable': 'failure'},
        'no-answers.json': {'linearizable': 'error'},
        'plain.json': {'linearizable': 'passed'},
    })
    suites = junit('run', 'plain.json', 'no-answers.json', 'bound.json', status=3)
    same(suites['plain.json'].pop('invariant same-state'), 'skipped')
    same(set(suites['plain.json'].values()), {'passed'})
    same(suites['no-answers.json']['expectation 1, model linearizable'], 'error')
    same(suites['bound.json']['expectation 1, model bounded-staleness'], 'failure')


def junit_reports_invariants_and_limits():
    bully = ['run', 'bully-election', '--set', 'expect=[]', '--set']
    contains(list(junit(*bully, 'fault=skip-halt', status=3)['bully-election'].values()), 'failure')
    same(junit(*bully, 'limits.events=5', status=4)['bully-election']['cut-short'], 'error')
    cases = junit('run', 'quorum-stale-read', '--set', 'expect=[]', status=3)['quorum-stale-read']
    same(cases['invariant quorum-overlap'], 'skipped')


def junit_classes_survive_a_split_at_the_last_dot():
    def classes(*words):
        root = ElementTree.fromstring(cli(*words, '-fjunit', status=(0, 1, 3)).bytes)
        return [{case.get('classname') for case in suite.iter('testcase')} for suite in root]

    Path('v1.2').mkdir()
    expected = {'a.quorate.json': 'a', './b.JSON': 'b', 'v1.2/loss-0.5.json': 'v1_2.loss-0_5',
                'v1.2/../loss-0.5': 'v1_2.loss-0_5 (2)', '.hidden': '_hidden',
                'a.json.gz': 'a (2)'}
    for name in expected:
        Path(name).write_bytes(Path('plain.json').read_bytes())
    for command in 'run', 'check':
        same(classes(command, *expected, 'missing.edn', 'raft-stale-read'),
             [{each} for each in (*expected.values(), 'missing', 'raft-stale-read')])


def junit_names_are_not_translated():
    texts = {'events.txt': 'P1: a b\nP2: c d\na -> d\ncut: a c\n',
             'pair.txt': 'P1: a b\nP2: c d\na -> d\nask: a, c\n',
             'event.txt': 'P1: a b\nP2: c d\na -> d\nask: a\n',
             'vectors.txt': 'A: a[1,0]\nB: b[1,1]\n', 'logs.txt': 'S1 (leader): 1 2\nS2: 1\n'}
    for name, text in texts.items():
        Path(name).write_text(text, encoding='utf-8')
    german = {**os.environ, 'LANGUAGE': 'de', 'LC_ALL': 'C.UTF-8'}
    if cli('check', 'logs.txt', env=german).out == cli('check', 'logs.txt').out:
        raise tap.Skip('the German catalog is not built')
    for words in ('check', *texts, *STATUSES), ('run', 'missing', 'plain.json', 'bound.json'):
        same(junit(*words, status=1, env=german), junit(*words, status=1))
    same(list(junit('check', 'events.txt', env=german)['events.txt']),
         ['Timestamps', 'Total order', 'Concurrent events', 'Cut a c'])


def any_text_is_well_formed_in_any_locale():
    key = '<a b="c">&amp;]]>\'\x01\x1b\t\r\n\x85\ufffe\uffff é😀'
    name = write_variant(os.fsdecode(b'<&"\xff\x02.json'), 'plain.json', title=key,
                         expect=[{'model': 'linearizable', 'key': key}])
    env = {**os.environ, 'LC_ALL': 'C'}
    [(suite, cases)] = junit('run', name, status=4, env=env).items()
    same(suite, r'<&"\xff\x02.json')
    contains(next(iter(cases)), '<a b="c">&amp;]]>', 'é😀')
    same(cli('run', name, '-fjson', status=4, env=env).json['title'], key)


def tsv_has_no_formulas():
    formulas = ['=1+1', '+A1', '-2+3', '@SUM(A1)', '"=1"', '" =1"']
    out = cli('sweep', 'plain.json', '--seeds', '1..1', '--measure', 'sent', '--format', 'tsv',
              '--set', 'title=' + ','.join([*formulas, 'a=b', '-5ms'])).out
    same([row[0] for row in csv.reader(out.splitlines()[1:], delimiter='\t')],
         [*("'" + formula for formula in formulas), 'a=b', '-5ms'])


def failure_is_captioned_with_what_happened():
    for form in 'text', 'junit':
        out = cli('run', 'bound.json', '-f', form, status=3).out
        assert re.search('Bounded staleness .*is violated', out), out
        assert 'holds' not in out
    [outcome] = cli('run', 'bound.json', '-fjson', status=3).json['expectations']
    contains(outcome['text'], 'Bounded staleness (time) holds')
    contains(outcome['caption'], 'Bounded staleness (time) is violated')


def fact_about_another_seed_is_skipped():
    name = write_variant('fact.json', 'plain.json',
                         expect=[{'model': 'linearizable', 'verdict': 'violated', 'scope': 'seed'}])
    cli('run', name, status=3)
    reseeded = ['run', name, '--seed', '2']
    assert not re.search('[✓✗]', cli(*reseeded).out)
    contains(cli(*reseeded, '--verbose').out, 'skipped')
    same(cli(*reseeded, '-fjson').json['expectations'][0]['skipped'], True)
    same(junit(*reseeded)[name]['expectation 1, model linearizable'], 'skipped')


def run_does_not_pass_recorded_data():
    contains(cli('run', 'stale-read.edn', status=1).err, '“check”')
    cli('convert', 'bound.json', '-o', 'trace.log')
    contains(cli('run', 'trace.log').out, 'Anomaly found: reader read 1 from x after writer')
    same(cli('run', 'trace.log', '-fjson').json['checked'], False)
    same(junit('run', 'trace.log', status=3), {'trace.log': {'anomaly': 'failure'}})


def every_command_warns():
    write_variant('late.json', 'plain.json', script=[{'at': '9s', 'do': 'crash', 'node': 'n1'}])
    saved = cli('run', 'late.json', '--save', '-', status=4).json
    saved['saved-with']['run'] = saved['saved-with']['run'][::-1]
    Path('changed.json').write_text(json.dumps(saved))
    for line in ('run -fjson', 'check -fjson', 'monitor -fjson', 'spectrum --seeds 1 -fjson',
                 'sweep --seeds 1..2 --failed -fjson', 'search --runs 2 -fjson', 'views',
                 'convert', 'script', 'export --view history -o-'):
        result = cli(*line.split(), 'changed.json', status=4 if '--failed' in line else None)
        same((line, result.err.count('ran differently'), result.err.count('/script/0')),
             (line, 1, 1))
        if 'json' in line:
            same(len(result.json['warnings']), 2)
            contains([each['id'] for each in result.json['warnings']], 'run-changed')


def validate_accepts_every_kind():
    cli('convert', 'bound.json', '-o', 'trace.mmd')
    formats = {'faults-that-miss.json': 'scenario', 'raft-election': 'scenario', 'missing': None,
               'stale-read.edn': 'history', 'trace.mmd': 'mermaid', 'bank': 'strategy'}
    files = cli('validate', *formats, '-fjson', status=1).json['files']
    same({each['path']: each.get('format') for each in files}, formats)
    same([each['path'] for each in files if not each['valid']], ['missing'])
    same([each['path'] for each in files if each['warnings']], ['faults-that-miss.json'])


def list_has_every_bundled_scenario():
    folder = DATA / 'scenarios'
    same({each['name'] + '.quorate.json': each['protocol']
          for each in cli('list', '-fjson').json['scenarios']},
         {path.relative_to(folder).as_posix(): json.loads(path.read_bytes())['protocol']
          for path in folder.rglob('*.quorate.json')})


def describe_has_the_names_of_the_text():
    protocols = [each['id'] for each in cli('describe', '-fjson').json['protocols']]
    same(protocols, re.findall(r'^\S+', cli('describe').out, re.MULTILINE))
    for protocol in protocols:
        report = cli('describe', protocol, '-fjson').json
        text = cli('describe', protocol).out
        contains(text, f'Client operations\n  {", ".join(report["operations"]) or "none"}\n')
        for key, heading in (('options', 'Options'), ('messages', 'Messages'),
                             ('invariants', 'Invariants,.*'), ('faults', 'Bugs that.*')):
            section = ''.join(re.findall(f'\n\n{heading}\n((?:  .*\n)*)', text))
            same([each['id'] for each in report[key]], re.findall(r'^  (\S+)', section, re.M))
    model = cli('describe', 'linearizable', '-fjson').json
    contains(model['implies'], 'sequential')
    contains(cli('describe', 'models', '-fjson').json['models'], model)


def a_dropped_figure_is_named():
    figures = [{'name': 'overview'}, {'name': 'votes', 'only': 'kind:RequestVote'},
               {'name': 'follower', 'only': 'at:C'}]
    Path('f.quorate.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'until': '600ms', 'nodes': ['A', 'B', 'C'],
        'figures': figures}), encoding='utf-8')
    for settings, dropped in ((['nodes=["A","B","D"]'], ['follower']),
                              (['nodes=["A","B","D"]', 'protocol=bully'], ['votes', 'follower']),
                              (['figures.1.name=ballots'], []), (['seed=2'], [])):
        report = cli('run', 'f.quorate.json', *(f'--set={each}' for each in settings), '-fjson',
                     '--save', 'out.json').json
        warnings = [each['message'] for each in report['warnings']
                    if each['id'] == 'dropped-figure']
        same(re.findall('“(.*?)”', ''.join(warnings)), dropped)
        same(len(json.loads(Path('out.json').read_bytes())['figures']), 3 - len(dropped))


sys.exit(run_claims('/app/reports', [
    most_severe_status_wins, (batch_contains_the_single_reports, 'run'),
    (batch_contains_the_single_reports, 'check'), one_output_needs_one_input,
    junit_passes_only_what_holds, junit_reports_invariants_and_limits,
    junit_classes_survive_a_split_at_the_last_dot, junit_names_are_not_translated,
    any_text_is_well_formed_in_any_locale, tsv_has_no_formulas,
    failure_is_captioned_with_what_happened, fact_about_another_seed_is_skipped,
    run_does_not_pass_recorded_data, every_command_warns, validate_accepts_every_kind,
    list_has_every_bundled_scenario, describe_has_the_names_of_the_text, a_dropped_figure_is_named,
], sample_step=2))
