#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A run has one answer, which does not depend on how it is presented, worded or named."""

import os
import random
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import generator
from command import cli, contains, run_claims, write_variant
from tap import same

ANY = (0, 3, 4)
UNSERVED = (r'(.* was truncated from the log of \w+\. )?\w+ got no result'
            r'|\d+ of \d+ operations did not succeed')
RESULTS = 'Passed|Failed|Inconclusive|Not checked|Stuck|Anomaly found|Anomaly reproduced'
DENIALS = {'two-leaders': ('split brain 0', 'Periods with two leaders: 0'),
           'no-convergence': ('no convergence 0', 'Periods of divergence: 0'),
           'lost-write': ('lost write 0',), 'wrong-value': ('lost write 0',)}


def flat(text):
    return ' '.join(text.split())


def report_of(file, *words, **options):
    return cli('run', file, '-fjson', *words, status=ANY, **options).json


def statement(finding, sentence):
    """A figure names a model, and otherwise has the answer's sentence."""
    if finding['kind'] == 'model':
        return finding['title']
    if sentence in ('No anomaly was found', 'The expectations are met'):
        return finding['text']
    return sentence


def picture_says(file, text):
    """A picture may break a line anywhere."""
    drawn = ''.join(ElementTree.fromstring(cli('export', file, '-o', '-', status=ANY).out)
                    .itertext())
    return ''.join(text.split()) in ''.join(drawn.split())


def repeats_a_cause(text):
    causes = re.findall(r'^  Cause: .*\n(?:  .*\n)*', text, re.M)
    return len(set(causes)) < len(causes)


def allowed_results(report):
    """Derives the result from the expectations and violations, which decide the exit status."""
    expectations = report['expectations']
    named = {each.get('invariant') for each in expectations}
    if (any(not each['met'] and not each['undecided'] for each in expectations)
            or any(each['invariant'] not in named for each in report['violations'])):
        return {'failed'}
    is_bad = any(each['standing'] in ('harm', 'violated') and not each['expected']
                 for each in report['findings'])
    if report['exit-status'] != 0:
        return {'anomaly-found' if is_bad else 'inconclusive'}
    if any(each['verdict'] == 'violated' for each in expectations):
        return {'anomaly-reproduced'}
    if is_bad:
        return {'anomaly-found'}
    return {'passed'} if expectations else {'passed', 'unchecked'}


def run_states_the_result():
    def holds(case):
        report = report_of(case.path)
        result = report['answer']['result']
        text = cli('run', case.path, status=report['exit-status']).out
        assert result in allowed_results(report), text
        assert flat(text).startswith(flat(report['answer']['text'])), text
        full = cli('run', case.path, '--verbose', status=report['exit-status']).out
        contains(flat(full), *(flat(each['text']) for each in report['findings']
                               if each['standing'] == 'harm'
                               and (each['kind'] != 'no-service' or 'event' in each)))
        assert ''.join(re.findall(r'^– .*\n(?:  .*\n)*', text, re.M)).count('\n') <= 2, text
        assert '--set script' not in text, text
        assert not repeats_a_cause(text), text
        models = {each['model'] for each in report['expectations'] if 'model' in each}
        found = {each['subject'] for each in report['findings'] if each['kind'] == 'model'}
        assert not models or found <= models, text

    generator.check(holds, 7, 126)


def the_monitor_agrees():
    def holds(case):
        findings = report_of(case.path)['findings']
        report = cli('monitor', case.path, '-fjson', status=ANY).json
        text = cli('monitor', case.path, status=ANY).out
        same(report['findings'], findings)
        assert all(len(line) <= 80 for line in text.splitlines()), text
        contains(flat(text), *(flat(each['text']) for each in findings
                               if each['standing'] in ('harm', 'outcome')
                               and (each['kind'] != 'not-yet-converged'
                                    or 'still settling' not in flat(text))))
        assert not repeats_a_cause(text), text
        for harm in (each for each in findings if each['standing'] == 'harm'):
            # The counts end with the run, so they do not deny harm in its continuation.
            denials = DENIALS.get(harm['kind'], ()) if 'time' in harm else ()
            assert not any(denial in flat(text) for denial in denials), text
            assert 'Alerts: 0\n' not in text, text
        violated = {each.get('subject') for each in findings if each['standing'] == 'violated'}
        assert {each['id'] for each in report['violation-alerts']} <= violated, text
        # Replicas that converge late raise an alert, but come to no harm.
        if any(each['kind'] != 'no-convergence' or each['to'] is None
               for each in report['safety-alerts']):
            assert any(each['standing'] == 'harm' or each['kind'] == 'deposed-leader'
                       for each in findings), text

    generator.check(holds, 7, 84)


def the_monitor_notes_an_anomaly_beside_an_unmet_expectation():
    case, = generator.saved(931002)
    contains(flat(cli('monitor', case.path, '--no-fail-on-anomaly', status=3).out),
             'Failed: ', 'Alerts: 0 (the anomaly above raises none)')
    unmet = write_variant('unmet.json', 'healthy-causal.json',
                          expect=[{'model': 'causal', 'verdict': 'violated'}])
    contains(cli('monitor', unmet, status=3).out, 'Failed: ', 'Alerts: 0\n')


def the_figure_agrees():
    def holds(case):
        report = report_of(case.path)
        main = report['findings'][0]
        # A figure has no conclusion if there is only the sum of the checks to state.
        if main['kind'] != 'run':
            sentence = re.sub(f'^({RESULTS})[:.] ', '', report['answer']['text'])
            # A figure has the cause instead of the count of its faults.
            if re.search(r'\d+ [a-z ]+ caused this$', sentence):
                sentence = sentence.rsplit('. ', 1)[0]
                assert picture_says(case.path, main['cause']['text']), main
            # After a violated invariant, a figure has the whole cause instead of its short form.
            if main['kind'] == 'invariant' and 'cause' in main:
                sentence = f"{sentence.split('. ')[0]}. Cause: {main['cause']['text']}"
            assert picture_says(case.path, statement(main, sentence)), main

    generator.check(holds, 7, 42)


def rename(value, names):
    if isinstance(value, dict):
        return {names.get(key, key): rename(each, names) for key, each in value.items()}
    if isinstance(value, list):
        return [rename(each, names) for each in value]
    if isinstance(value, str):
        # A broadcast is named after its sender, as in “A:1”.
        return ''.join(names.get(part, part) for part in re.split(r'(,|:\d+$)', value))
    return value


def without(value, *keys):
    if isinstance(value, dict):
        return {key: without(each, *keys) for key, each in value.items() if key not in keys}
    return [without(each, *keys) for each in value] if isinstance(value, list) else value


def findings_ignore_language_title_and_names():
    def data(file, **options):
        report = report_of(file, '--events=all', **options)
        return without([report['events'], report['answer'], report['findings']], 'text', 'title',
                       'brief', 'mechanism', 'label', 'effect', 'price')

    def holds(case):
        events, *answer = data(case.path)
        titled = write_variant('titled.json', case.path, title='Stale read after a lost write')
        same(data(titled, env={**os.environ, 'LANGUAGE': 'de', 'LC_ALL': 'C.UTF-8'})[1:], answer)
        old = [*case.scenario['nodes'], *(each['id'] for each in case.scenario.get('clients', []))]
        names = {name: f'host-{99 - i}' for i, name in enumerate(old)}
        other, *renamed = data(write_variant('renamed.json', case.path,
                                             **rename(case.scenario, names)))
        if other != rename(events, names):
            return False
        # A generated value may contain the name of its writer.
        same(without(renamed, 'value'), without(rename(answer, names), 'value'))
        return True

    compared = generator.check(holds, 21, 84)
    assert len(compared) < 21 or sum(compared) > len(compared) / 2, compared


def has_result(file, result, *parts):
    text = flat(cli('run', file, '--verbose', status=ANY).out)
    assert re.match(result, text), text
    contains(text, *parts)


def is_a_plain_pass(file):
    text = cli('run', file).out
    assert text.startswith('Passed. ') and 'Caveat' not in text, text
    assert 'lineariz' not in text.lower(), text


def a_missing_violation_is_named():
    has_result(write_variant('kept.json', 'healthy-causal.json',
                             expect=[{'model': 'causal', 'verdict': 'violated'}]),
               'Failed', 'Causal consistency holds, but the scenario expects a violation')


def an_emptied_cache_keeps_no_disk():
    assert 'keep the disk' not in flat(cli('run', 'index-crash.json', '-v').out)


def a_shared_cause_is_stated_once():
    file = Path(__file__).parents[1] / 'data-findings' / 'slow-clock-raw.quorate.json'
    for words in (['run'], ['run', '-v'], ['monitor']):
        # An alert stands alone, so it has its own explanation.
        report = cli(*words, file, status=ANY).out.split('\nAlerts')[0]
        same(flat(report).count("The write's timestamp"), 1)


def a_figure_adds_the_harm_to_an_unmet_expectation():
    assert picture_says('deaf-member.json', 'confirms: 7. E wrongly declared D, A, B and C failed')


def a_crdt_need_not_be_linearizable():
    file = write_variant('crdt.json', 'healthy-crdt.json', expect=[])
    cli('check', file, '-m', 'linearizable', status=3)
    has_result(file, 'Passed', 'converged')


def a_run_without_reads_names_no_model():
    file = write_variant('writes.json', 'no-read.json', expect=[])
    assert 'lineariz' not in cli('run', file).out.lower()
    assert not picture_says(file, 'ineariz')
    assert picture_says('no-read.json', 'Linearizability was not exercised')


def a_history_has_the_verdict_of_its_workload():
    assert picture_says('wrong-final-count.edn', 'workload is violated')
    Path('valid.edn').write_text(Path('wrong-final-count.edn').read_text().replace('502', '532'))
    assert picture_says('valid.edn', 'workload holds')
    assert not picture_says('valid.edn', 'violated')


def a_set_with_a_foreign_element_never_passes():
    for seed in range(12):
        choose = random.Random(seed)
        n_reads = choose.randint(1, 4)
        wrong = choose.randrange(n_reads + 1)
        lines = []
        for nth in range(n_reads):
            elements = ' '.join(map(str, [*range(nth + 1), *[99] * (nth == wrong)]))
            for name, argument, result in ('add', nth, nth), ('read', 'nil', f'#{{{elements}}}'):
                call = f':process {choose.randrange(3)} :f :{name}'
                lines += [f'{{{call} :type :invoke :value {argument}}}',
                          f'{{{call} :type :ok :value {result}}}']
        file = Path(f'set-{seed}.edn')
        file.write_text('\n'.join(lines))
        cli('check', file, status=3 if wrong < n_reads else 0)
        assert picture_says(file, 'is violated' if wrong < n_reads else 'workload holds'), seed


sys.exit(run_claims('/app/findings', [
    run_states_the_result, the_monitor_agrees, the_figure_agrees,
    the_monitor_notes_an_anomaly_beside_an_unmet_expectation,
    findings_ignore_language_title_and_names, an_emptied_cache_keeps_no_disk,
    a_crdt_need_not_be_linearizable, a_missing_violation_is_named,
    a_shared_cause_is_stated_once, a_figure_adds_the_harm_to_an_unmet_expectation,
    a_run_without_reads_names_no_model, a_history_has_the_verdict_of_its_workload,
    a_set_with_a_foreign_element_never_passes,
    *[(is_a_plain_pass, file) for file in (
        'healthy-causal.json', 'healthy-commit.json', 'healthy-crdt.json', 'index-catches-up.json',
        'replicated-add-wins')],
    *[(has_result, *case) for case in (
        ('practice-feed', 'Passed'), ('two-phase-commit', 'Passed', 'commit'),
        ('raft-election', 'Passed', 'leader'), ('raft-figure-8', 'Passed'),
        ('lucky-pass.json', 'Passed', 'Caveat: with network.latency=1s'),
        ('experiments/mongodb-rollback-prevented', UNSERVED, 'no conflicting write'),
        ('presets/mongodb', UNSERVED, 'A and C both acted as primary'),
        ('bully-partition', 'Anomaly reproduced'),
        ('three-phase-commit-partition', 'Anomaly reproduced', 'transaction 1 is committed at'),
        ('read-repair.json', 'Failed', 'responded at 2.673 s and received the write at 2.705 s'),
        ('no-read.json', 'Inconclusive', 'not exercised'),
        ('index-misses-write.json', 'Failed', 'Eventual consistency (bound: 5 s) is violated'),
        ('in-doubt.json', 'Stuck', 'in doubt'),
        ('slow-link.json', 'Stuck', 'fail-over-timeout'),
        ('slow-clock-offline.json', 'Anomaly found', 'timestamp'))],
]))
