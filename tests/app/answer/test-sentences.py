#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The sentence and the facts of an answer are plain, and agree with its numbers."""

import html
import json
import re
import sys
from pathlib import Path

import generator
import transcript
from answer_cases import count_in_progress
from command import cli, contains, run_claims, write_variant
from tap import same, sample

ANY = (0, 3, 4)
APP = Path(__file__).resolve().parents[1]
DATA = APP.parents[1] / 'data'
FACTS = ('consistency', 'availability', 'recovery')
OBSCURE = re.compile(r'\.\d\d+ min|over 5 s later|known age|G-single|G2-item|-process|-realtime'
                     r'|converged on no value|from the start|\(null\)|%[su]| at never')
UNITS = {'ns': 1, 'µs': 1e3, 'ms': 1e6, 's': 1e9, 'min': 60e9, 'h': 3600e9, 'd': 86400e9}
TIME = r'([\d.]+) (\w+)'
WORDS = {'failed': 'Failed: ', 'inconclusive': ('Inconclusive. ', 'Inconclusive: '),
         'unchecked': 'Not checked: ',
         'anomaly-reproduced': 'Anomaly reproduced: ',
         'anomaly-found': ('Anomaly found: ', 'Stuck: ')}


def flat(text):
    return ' '.join(text.split())


def check_time(pattern, text, expected):
    if match := re.search(pattern, text):
        assert abs(float(match[1]) * UNITS[match[2]] - expected) <= expected / 1000, text


def check_plainness(report):
    answer = report['answer']
    texts = [answer[fact].get(form, '') for fact in FACTS for form in ('text', 'brief')]
    # An unmet expectation is quoted as its author wrote it.
    if 'The expectation “' not in answer['text']:
        texts.append(answer['text'])
    ids = {each['subject'] for each in report['findings'] if 'subject' in each}
    for text in texts:
        assert not OBSCURE.search(text), text
        for name in ids:
            assert (name if '-' in name else f'“{name}”') not in text, (name, text)


def check_result(report):
    answer = report['answer']
    is_good = (answer['result'] == 'passed' and all(each['met'] for each in report['expectations'])
               and all(answer[fact]['grade'] == 'good' for fact in FACTS))
    same(answer['text'].startswith('Passed'), is_good)
    # A run that gets stuck only after its end says first what it has achieved.
    is_forecast = (answer['result'] == 'anomaly-found' and answer['recovery']['state'] == 'stuck'
                   and re.search(r'\. (If the run continues,|No [\w ]+ would) ', answer['text']))
    assert is_forecast or answer['text'].startswith(WORDS.get(answer['result'], '')), answer
    assert not answer['text'].startswith('Stuck') or answer['recovery']['state'] == 'stuck', answer
    same('violate' in answer['consistency'].get('text', '').lower(),
         answer['consistency']['grade'] == 'wrong')
    for fact in (answer[name] for name in FACTS):
        same('text' in fact, 'brief' in fact)
        assert fact['grade'] == 'good' or 'text' in fact, answer


def check_numbers(report):
    answer = report['answer']
    service, recovery = answer['availability'], answer['recovery']
    same('text' in service, service['operations'] > 0)
    if 'text' in service:
        assert service['text'].startswith(f'{service["served"]} of {service["operations"]} ')
        check_time(f'longest wait {TIME}', service['text'], service['longest-wait'])
    if match := re.match(r'\d+ of \d+ \w+ (succeeded|served)', answer['text']):
        assert service['text'].startswith(match[0]), answer
    match = re.search(r'(\d+) of (\d+) \w+ (did not succeed|were not served)', answer['text'])
    if match and recovery['state'] in ('settled', 'stuck'):
        n_open = count_in_progress(answer)
        same((int(match[2]) - int(match[1]) - n_open, int(match[2])),
             (service['served'], service['operations']))
        same(f'; {n_open} ' in answer['text'], n_open > 0)
    text, settled = recovery.get('text', ''), recovery.get('settled', -1)
    check_time(f'Settled at {TIME}', text, settled)
    check_time(f'Settles {TIME} after the end', text, settled - report['end'])
    repair = recovery['spared'] if ', even without ' in text else recovery
    check_time(f'Settles {TIME} after (?!the end)', text, repair.get('repair-time', -1))
    brief, is_stuck = recovery.get('brief', ''), recovery['state'] == 'stuck'
    assert is_stuck or not brief.startswith('stuck'), recovery
    # If no work stays open, the brief says which probes fail.
    assert not is_stuck or re.search('^stuck|succeed|fail', brief), recovery


def check_agreement(report):
    """No fact contradicts a finding."""
    recovery = report['answer']['recovery']
    for finding in report['findings']:
        if finding['kind'] == 'chosen' and 'settled' in recovery:
            learned = re.search(f'learned it by {TIME}', finding['text'])
            assert float(learned[1]) * UNITS[learned[2]] <= recovery['settled'] * 1.001, finding
    if 'Passed. The run ended before any node decided' in report['answer']['text']:
        same('settling' in report['answer']['text'], recovery.get('settled', -1) > report['end'])


def is_plain_and_true(file):
    report = cli('run', file, '-fjson', status=ANY).json
    for check in check_plainness, check_result, check_numbers, check_agreement:
        try:
            check(report)
        except AssertionError as error:
            raise AssertionError(f'{file}: {report["answer"]}') from error


def generated_answers_are_plain_and_true():
    generator.check(lambda case: is_plain_and_true(case.path), 7, 84)


def bundled_answers_are_plain_and_true():
    for file in sample(sorted(DATA.glob('s*/*.quorate.json')), 27):
        is_plain_and_true(file)


def first_lines(file):
    """Returns the headline and the rows below it. The JSON has the same texts and advice."""
    text = flat(cli('run', file, status=ANY).out)
    answer = cli('run', file, '-fjson', status=ANY).json['answer']
    rows = [f'{name.title()} {answer[name]["text"]}' for name in (*FACTS, 'cause')
            if 'text' in answer.get(name, {})]
    assert text.startswith(' '.join([answer['text'], *rows])), text
    contains(text, *(f'Try {each["arguments"]} {each["text"]}' for each in answer['remedies']))
    same(text.count(answer['text'].split(': ', 1)[-1]), 1)
    return [answer['text'], *rows]


def begins_with(file, title, *facts):
    """The report has this title, if any, and its first sentences have these facts."""
    headline, *rows = first_lines(file)
    sentences = transcript.sentences(headline.removeprefix('Passed. '), *rows)[:len(facts)]
    first = sentences[0].partition(': ')[0] if ': ' in sentences[0] else None
    same('Passed' if headline.startswith('Passed. ') else first, title)
    transcript.check_list(Path(file).name.partition('.')[0], 'start of the report', sentences,
                          *facts)


def graded_case_begins_with(name, title, *facts):
    begins_with(APP / 'grades' / f'{name}.quorate.json', title, *facts)


def starter(name, **changes):
    return write_variant('starter.json', DATA / 'starters' / f'{name}.quorate.json', **changes)


def act(ms, do, node=None, **more):
    return {'at': f'{ms}ms', 'do': do, **({'node': node} if node else {}), **more}


def vary(name, *actions, settings=()):
    """Returns the report of a starter with further actions."""
    script = json.loads(Path(starter(name)).read_bytes())['script']
    return cli('run', starter(name, script=[*script, *actions]), '-fjson',
               *(f'--set={each}' for each in settings), status=ANY).json


def two_leaders_have_not_settled():
    for node in 'AB':
        recovery = vary('bully', act(30, 'isolate', node))['answer']['recovery']
        same(recovery['state'], 'stuck')
        contains(recovery['text'], 'keep leading at the same time')
        recovery = vary('bully', act(30, 'isolate', node, lasts='2s'), act(3000, 'restart', 'C'),
                        settings=['until=4s'])['answer']['recovery']
        assert recovery['state'] == 'settled' and recovery['settled'] > 3e9, recovery


def a_run_settles_after_its_last_holder_or_learner():
    report = vary('lease-lock', act(120, 'pause', 'w1', lasts='400ms'),
                  settings=['script.1.off=true'])
    assert report['answer']['recovery']['settled'] >= 520e6, report['answer']
    check_agreement(vary('paxos'))


def reads_see_an_update_that_every_running_node_lacks():
    for node in 'AB':
        answer = vary('replicated-register', act(32, 'crash', node))['answer']
        same(answer['recovery']['brief'], f'stuck; settles if {node} restarts')


def a_suspected_node_does_not_fail_unnoticed():
    contains([each['text'] for each in vary('phi-accrual', act(30, 'isolate', 'B'))['findings']],
             'B stopped at 330 ms, when A already considered it failed')


def an_impatient_client_is_not_a_missing_majority():
    answer = vary('raft', settings=['clients.alice.timeout=8ms'])['answer']
    same(answer['availability']['served'], 0)
    assert 'majority' not in answer.get('cause', {}).get('text', ''), answer


def an_undecided_model_does_not_hide_a_remedy():
    answer = vary('primary-backup', act(60, 'crash', 'B'),
                  settings=['options.replication=synchronous'])['answer']
    contains([each['id'] for each in answer['remedies']], 'in-sync-replication')


def sentences_claim_only_what_was_tested():
    for name, action, phrase in (
        ('two-phase-commit', act(1, 'loss', amount=0.8), 'rarely or never succeed'),
        ('raft', act(100, 'isolate', 'A'), 'No read or write by alice would succeed'),
        ('chain-replication', act(30, 'isolate', 'B'), '1 of 2 operations succeeded; 1 is in'),
        ('quorum-store', act(30, 'isolate', 'B'), 'Linearizability was not exercised'),
        ('best-effort', act(30, 'isolate', 'cache'), 'Reads and writes would fail for 1 of 2'),
        ('best-effort', act(60, 'loss', amount=1, lasts='30ms'), '1 is in progress'),
        ('gossip', act(100, 'crash', '@all'), 'no running node has it'),
        ('lease-lock', act(30, 'isolate', 'storage'),
         'w2 does not finish its critical section. '),
        ('paxos', act(1, 'isolate', 'C'), 'but C has not learned it'),
        ('last-writer-wins', act(1, 'isolate', 'A', lasts='20s'), 'x = “1” was discarded'),
        ('chandy-lamport', act(1, 'isolate', 'B'), 'cannot finish it'),
        ('saga', act(1, 'loss', amount=0.5), '1 saga, which agency began'),
    ):
        answer = vary(name, action)['answer']
        contains(f'{answer["text"]}. {answer["recovery"]["text"]}', phrase)
    for name in 'saga', 'three-phase-commit':
        contains(vary(name, settings=['until=78ms'])['answer']['text'],
                 'but the system is still settling')


def results_after_the_end_are_not_counted():
    for until, is_marked in ('250ms', True), ('5s', False):
        answer = vary('chain-replication', act(1, 'crash', 'B'),
                      settings=[f'until={until}'])['answer']
        same('1 is in progress' in answer['availability']['text'], is_marked)
    # The read of the Raft starter begins at 200 ms.
    for until, ending in (('210ms', '1 of 2 operations succeeded; 1 is in progress'),
                          ('600ms', '2 of 2 operations succeeded')):
        text = vary('raft', act(180, 'crash', 'C'), settings=[f'until={until}'])['answer']['text']
        assert text.endswith(ending), text


def a_short_wait_is_not_blamed_for_later_harm():
    saga, election = generator.saved(5900365, 5901087)
    begins_with(saga.path, 'Anomaly found', 'Saga 1, more than 5 s')
    begins_with(election.path, 'Stuck', 'run continues, leader')


def probes_do_not_deny_what_clients_saw():
    for name, phrase in (('expiring-fallback', 'would succeed any longer while A is down'),
                         ('short-log-leader', 'new reads agree with each other')):
        report = cli('run', APP / 'grades' / f'{name}.quorate.json', '-fjson', status=ANY).json
        contains(report['answer']['recovery']['text'], phrase)


def the_named_invariant_leads():
    file = DATA / 'bug-examples' / 'raft-forget-vote.quorate.json'
    headline = cli('run', file, status=3).out.splitlines()[0]
    transcript.check('raft-forget-vote', 'headline', headline, 'Failed, A and C, leader, term 1')


def figures_have_the_sentence_of_the_answer():
    vary('two-phase-commit', act(1, 'pause', 'P1', lasts='20s'))
    for file in 'starter.json', *sample(sorted(DATA.glob('bug-examples/*.json')), 5):
        report = cli('run', file, '-fjson', status=ANY).json
        if report['answer']['result'] == 'passed' or report['findings'][0]['kind'] == 'invariant':
            cli('export', file, '-o', 'figure.svg')
            svg = Path('figure.svg').read_text(encoding='utf-8')
            figure = flat(html.unescape(re.sub('<[^>]*>', ' ', svg)))
            # After a violated invariant, the cause takes the place of the other clauses.
            is_failed = report['answer']['result'] == 'failed'
            contains(figure, *(each['text'] for each in report['answer']['clauses']
                               if each['role'] == 'problem' or not is_failed))
            assert '” is violated' not in figure, file


def a_discarded_write_leads_although_a_model_holds():
    file = write_variant('last-writer-wins.json', starter('last-writer-wins'),
                         expect=[{'model': 'causal'}])
    begins_with(file, 'Passed', '25 ms, 30 ms, B, 121.3 ms', 'alice, x = “1”, discard')


def an_endless_run_passes_up_to_its_end():
    scenario = json.loads(Path(starter('raft')).read_bytes())
    del scenario['until']
    Path('endless.json').write_text(json.dumps(scenario), encoding='utf-8')
    headline = first_lines('endless.json')[0]
    assert headline.startswith('Passed up to'), headline


def an_injected_bug_is_named():
    for options in [], ['--verbose']:
        contains(cli('run', starter('raft', fault=['commit-earlier-term']), *options).out,
                 'Injected bug: commit-earlier-term')


def a_large_run_is_rerun_only_on_request():
    file = write_variant('large.json', APP / 'grades' / 'majority-down.quorate.json',
                         until='1200s')
    unasked, asked = cli('run', file).out, cli('run', file, '--find-cause').out
    assert '--find-cause' in unasked and 'crashed' not in unasked, unasked
    assert '--find-cause' not in asked, asked
    contains(asked, '\nCause', 'A crashed at 400 ms', 'B crashed at 400 ms')


sys.exit(run_claims('/app/sentences', [
    generated_answers_are_plain_and_true, bundled_answers_are_plain_and_true,
    a_discarded_write_leads_although_a_model_holds, an_endless_run_passes_up_to_its_end,
    two_leaders_have_not_settled, a_run_settles_after_its_last_holder_or_learner,
    reads_see_an_update_that_every_running_node_lacks, a_suspected_node_does_not_fail_unnoticed,
    an_impatient_client_is_not_a_missing_majority, an_undecided_model_does_not_hide_a_remedy,
    sentences_claim_only_what_was_tested, results_after_the_end_are_not_counted,
    a_short_wait_is_not_blamed_for_later_harm, probes_do_not_deny_what_clients_saw,
    the_named_invariant_leads, figures_have_the_sentence_of_the_answer,
    an_injected_bug_is_named, a_large_run_is_rerun_only_on_request,
    (graded_case_begins_with, 'standby-down', 'Anomaly found', '2 of 5', 'B, crash',
     'Consistency, Linearizability holds, expected', 'Availability, 3 of 5', 'Recovery, write, B',
     '61.8 ms, B, restart'),
    (graded_case_begins_with, 'flapping', 'Anomaly found', '56 of 93'),
    (graded_case_begins_with, 'follower-isolated', 'Passed', 'leader', 'C, isolat'),
    (graded_case_begins_with, 'still-spreading', 'Passed', 'x = “1”, 12 of 30, 12 s, settling'),
    (graded_case_begins_with, 'read-index-fix', None, 'A, isolat', 'alice, no result, read x'),
    (begins_with, 'read-after-newer-read.json', 'Failed', 'bob read 0, x, carol, read 1',
     'Consistency, Linearizability is violated, stale read'),
    (begins_with, 'experiments/postgresql-lost-update', 'Anomaly reproduced',
     'alice, bob, read 10, seats'),
]))
