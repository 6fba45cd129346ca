#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The moments in JSON, and the slides and animations that take their sentences from them."""

import html
import json
import re
import sys
from pathlib import Path

import generator
import tap
import transcript
from command import cli, run_claims

CASES = Path(__file__).resolve().parent / 'moments'


def case(name):
    return CASES / f'{name}.quorate.json'


def report(source, *options):
    return cli('run', source, '-f', 'json', *options, status=(0, 3, 4)).json


def texts(source):
    return [moment['text'] for moment in report(source)['moments']]


def slides(source, *options):
    """The description of a loop lists its captions."""
    svg = cli('export', source, '--steps', '-f', 'svg', '-o', '-', *options).out
    return html.unescape(re.search(r'<desc>(.*?)</desc>', svg, re.DOTALL)[1]).replace('\xa0', ' ')


def animation(source):
    page = cli('export', source, '--animate', '--rate=1', '-o', '-').out
    return [html.unescape(text) for text in
            re.findall(r'<option value="\d+" data-text="(.*?)"', page)]


def assert_in_order(told, *expected):
    rest = ' '.join(told)
    for text in expected:
        assert text in rest, (text, told)
        rest = rest.partition(text)[2]


def assert_told(name, *facts):
    """The moments of a case include sentences with these facts, in this order."""
    transcript.check_excerpt(name, 'excerpt', transcript.sentences(*texts(case(name))), *facts)


def animation_sentences(source):
    return transcript.sentences(*(text.rpartition(' · ')[2] for text in animation(source)))


def split_vote_is_told():
    transcript.check_list('tie', 'moments', texts(case('tie')),
                          'A, election, term 1, D', 'D refuses, term 1', 'A, 2 votes, 3, D',
                          'B, election, timer, term 2', 'B, leader, term 2, 3 of 4')


def gossip_is_told_by_its_rounds():
    transcript.check_list('racks', 'moments', texts(case('racks')),
                          'a1, config = v2, version 1', 'round 1, a1 and a3, random',
                          'round 5, 6 of 12, stall', 'round 9, b1', 'round 17, all 12')


def idle_rounds_of_gossip_are_told():
    """Two nodes can only choose each other, and B is cut off for the first two rounds."""
    Path('idle.quorate.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'gossip', 'until': '600ms', 'nodes': ['A', 'B'],
        'options': {'interval': '100ms', 'stop': 'never'}, 'network': {'latency': '20ms'},
        'script': [{'at': '10ms', 'do': 'isolate', 'node': 'B'},
                   {'at': '20ms', 'do': 'update', 'node': 'A', 'key': 'x', 'value': 'v'},
                   {'at': '250ms', 'do': 'heal'}]}))
    rounds = [text for text in texts('idle.quorate.json') if re.search(r'round \d', text)]
    transcript.check_list('idle', 'rounds', rounds,
                          'round 1, no new', 'round 2, no new', 'round 3, A and B')


def hidden_time_without_a_step_is_reported():
    result = cli('export', 'start/two-phase-commit', '--set', 'hidden-steps=["25ms", "26ms"]',
                 '--steps', '-f', 'svg', '-o', '-')
    assert 'asks for votes' not in result.out and 'C commits' in result.out
    tap.same(re.findall(r'/hidden-steps/\d+ hides nothing', result.err),
             ['/hidden-steps/1 hides nothing'])


def lasting_harm_is_told_only_at_the_end():
    *captions, headline = animation(case('fanout'))
    assert all(len(text.split()) <= 20 and 'never' not in text for text in captions), captions
    assert_in_order(captions, 'reached 4 of 30', 'reached 17 of 30', 'reached 27 of 30')
    assert 'never' in headline and 'never' in texts(case('fanout'))[-1]


def reopened_chain_names_its_faults():
    source = case('raft-chain')
    for told in animation_sentences(source), transcript.sentences(slides(source)):
        transcript.check_excerpt('raft-chain', 'excerpt', told,
                                 'A, crash', 'C, leader, term 2', 'A, restart, follower',
                                 'C, isolated', 'A, leader, term 3, C', 'isolation, C, end',
                                 'C, election, term 4', 'C, leader, term 4')


def routine_fills_a_short_list():
    routine = [each['text'] for each in report('start/raft')['moments'] if each['priority'] == 4]
    transcript.check_list('raft', 'routine', routine, 'A, write x = 7, B, C', 'B, x = 7, C')
    assert_in_order([slides('start/raft')], 'A starts an election',
                    transcript.sentences(*routine)[0])


def isolation_leads_to_two_leaders():
    assert_told('raft-3', 'C, isolated', 'A starts, election', 'A, leader, term 3, C')


def split_decision_says_both_outcomes():
    transcript.check_excerpt('three-phase', 'excerpt', animation_sentences(case('three-phase')),
                             'C, crash', 'P1, isolated', 'P1 commits, T1', 'P2 aborts, T1',
                             'P3, from P2, abort, T1', 'committed at P1, aborted at P2 and P3')


def overtaken_message_is_named_without_lamport_times():
    told = animation(case('overtaken'))
    tap.same([text.partition(' · ')[0] for text in told if 'overtaken' in text], ['142.5 ms'])
    transcript.check_excerpt('overtaken', 'excerpt', animation_sentences(case('overtaken')),
                             'from A, D, overtaken, from C')
    assert 'Lamport' not in ' '.join(told), told


def refused_candidate_and_catching_up_are_told():
    assert_told('behind', 'S5, crash', 'S1, crash', 'S5, restart, follower',
                'S5, election, term 2', 'S2 refuses, vote', 'S2, leader, term 3',
                'S5 applies, x = 2')
    assert 'is lost' not in ' '.join(texts(case('behind')))


def reason_belongs_to_its_own_write():
    told = [text for text in texts(case('release')) if 'Tokyo makes' in text]
    transcript.check_list('release', 'release', told, 'reply = found, Oslo, version 1, post')


def reason_does_not_repeat_its_statement():
    told = [text for text in texts('deposed-leader') if 'own copy' in text]
    tap.same((len(transcript.sentences(told[0])), told[0].count('own copy')), (1, 1))
    transcript.check('deposed-leader', 'local read', told[0], 'S1, majority')


def first_round_and_restart_have_their_reasons():
    assert_in_order(texts('start/gossip'), 'A and D. A chooses partners at random')
    transcript.check_excerpt('behind', 'restart', texts(case('behind')),
                             'S5, restart, follower, term, vote, log, disk')


def each_rule_of_a_script_is_given_once():
    told = ' '.join(texts('start/causal-store'))
    for rule in 'A local write waits for no other', 'answers from its own copy':
        tap.same(told.count(rule), 1)


def rightful_primary_is_not_doubted():
    told = texts(case('failover'))
    assert_told('failover', 'Rome, take over', 'Rome, primary, epoch 3', 'ben reads, x = 1')
    for text in 'but needs', 'still the primary', 'without asking the primary':
        assert text not in ' '.join(told), told


def deposed_primary_is_doubted():
    transcript.check_excerpt('deposed', 'read', texts(case('deposed')),
                             'ana reads, x = 1, Oslo, still the primary')


def band_names_an_earlier_transaction():
    """The restarted coordinator knows only T1, while the headings are about T2."""
    svg = cli('export', case('presumed-abort'), '-f', 'svg', '-o', '-').out.replace('\xa0', ' ')
    labels = re.findall(r'>(committed(?: T\d+)?)<', svg)
    assert 'voting on T2' in svg and 'committed' in labels, labels
    tap.same([label for label in labels if label != 'committed'], ['committed T1'])


def random_load_does_not_repeat_a_rule():
    tap.same(' '.join(texts(case('small-quorums'))).count('so the read can miss a write'), 1)


def snapshot_is_no_retry():
    for source in case('snapshot'), 'raft-snapshot-catch-up':
        assert_in_order(texts(source), 'has compacted its log, so it sends a snapshot',
                        "installs the leader's snapshot")
        figure = cli('export', source, '-f', 'svg', '-o', '-').out
        assert 'retries' not in ' '.join(texts(source)) + figure


def winning_election_is_told_with_its_term():
    assert_told('rejoin', 'B applies, x = 1', 'isolation, C, end', 'A starts, election, term 8',
                'A, leader, term 8', 'C, A retries, entry 2')


def commands_to_a_leader_are_told():
    assert_told('transfer', 'A, transfer, to C', 'C, election, term 2', 'C, leader, term 2')
    transcript.check_list('remove-leader', 'removal', texts(case('remove-leader'))[2:5],
                          'A, remove', 'A commits, [B C D]', 'A steps down, voter')


def three_phases_and_takeover_are_told():
    told = transcript.check_list(
        'termination', 'moments', texts(case('termination')),
        'C, T1, x = 1', 'C, vote, T1', 'C, PRE-COMMIT, T1', 'C, crash', 'C, P1 presumes',
        'P1, T1, backup', 'P1, commit, T1', 'P2, from P1, commit, T1, P3')
    assert_in_order([slides(case('termination'))], *told)


def recovered_node_says_how_it_learns_the_decision():
    for name, *facts in (
            ('ask-peer', 'P2, doubt, T1', 'P2 commits, T1, from P1'),
            ('two-phase-restart', 'C, vote, T1', 'P2, restart', 'P2 commits, T1, from C'),
            ('three-phase-restart', 'P2, restart', 'P2, from C, commit, T1')):
        transcript.check_excerpt(name, 'excerpt', texts(case(name)), *facts)


def clocks_tell_names_and_concurrency():
    assert_told('named-events', '“a3”, A, local, [3,0]', '“b1”, B', '“a3”, “b1”, concurrent')
    assert_in_order(texts('vector-clocks-siblings'), 'are concurrent', 'holds 2 values')


def write_clocks(n_nodes, until):
    Path('clocks.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'vector-clocks', 'until': until,
        'nodes': [f'N{i + 1}' for i in range(n_nodes)],
        'options': {'send-rate': 4, 'local-rate': 2}}), encoding='utf-8')
    return 'clocks.json'


def long_vectors_show_what_changes():
    told = ' '.join(texts(write_clocks(40, '300ms')))
    receipts = re.findall(r'(N\d+) advances from \[\1:(\d+)\S* to \[\1:(\d+),N', told)
    assert len(receipts) == told.count('advances') > 0, told
    assert all(int(after) == int(before) + 1 for _, before, after in receipts), told


def local_event_has_a_whole_sentence():
    text = texts(write_clocks(3, '3s'))[0]
    assert re.fullmatch(r'[A-Z].*\.', text), text
    transcript.check('random-clocks', 'first moment', text, 'local event, “N2.1”, N2')


def slides_say_that_they_end_early():
    def warnings(source):
        return ' '.join(cli('export', source, '--steps', '-o', 'steps.svg').err.split())

    source = write_clocks(3, '3s')
    end = report(source)['moments'][-1]['time'] / 10**6
    assert f'cover only the first {end:.4g} ms of the run, which lasts 3 s' in warnings(source)
    assert 'cover only' not in warnings(case('named-events'))


def overlap_explains_only_its_own_results():
    # Both reads are concurrent with the write, and the second misses it.
    assert 'R + W' not in ' '.join(texts(case('new-then-old'))) + slides(case('new-then-old'))
    reads = [text for text in texts(case('stale-quorum')) if text.startswith('bob reads')]
    assert 'R + W' not in reads[0], reads
    transcript.check_list('stale-quorum', 'reads', reads[:2], 'x = 1', 'x = 1, 1 + 1 ≤ 3')
    majorities = report(case('stale-quorum'), '--set=options.read-quorum=2',
                        '--set=options.write-quorum=2')
    transcript.check_excerpt('stale-quorum', 'read with majorities',
                             [moment['text'] for moment in majorities['moments']],
                             'bob reads, x = 1, 2 + 2 > 3, overlap')


def reason_is_about_its_own_result():
    assert_in_order(texts('two-phase-commit-lost-update-prevented'), 'commits T1. C counts',
                    'aborts T2. Another transaction has committed seats since T2 began.')
    for source, pattern in [('practice-degrade-cache', r'reads .* knows of no primary'),
                            ('incident-new-leader-reads', r'\. A majority has confirmed'),
                            ('chandy-lamport-balances-only', r'holds\. .* has a marker')]:
        tap.same([text for text in texts(source) if re.search(pattern, text)], [])


def conclusion_does_not_repeat_the_harm():
    tap.same(slides(case('lost-write')).count('was acknowledged at 80 ms but lost'), 1)


def write_load(until):
    Path('load.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'until': until, 'nodes': ['A', 'B', 'C'],
        'clients': [{'id': 'app', 'workload': {'rate': '5/s', 'reads': 0}}],
        'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
                   {'at': '1s', 'do': 'crash', 'node': 'A', 'lasts': '500ms'}]}))
    return 'load.json'


def large_runs_tell_only_their_turns():
    for until, n_events in ('150s', 20_000), ('700s', 100_000):
        result = report(write_load(until))
        assert sum(result['counts'].values()) > n_events
        tap.same({moment['priority'] for moment in result['moments']}, {1, 2})
        told = [moment['text'] for moment in result['moments']]
        transcript.check_excerpt('load', f'excerpt until {until}', transcript.sentences(*told),
                                 'A, leader, term 1', 'A, crash', 'leader, term 2', 'A, restart')
        assert len(told) < 15, told


def range_without_a_moment_still_has_slides():
    assert ' x = app.' in slides(write_load('3s'), '--from=2.2s')


def slides_keep_their_names():
    for source in case('tie'), case('raft-3'), case('three-phase'):
        paths = cli('export', source, '--steps', '--size=320x180', '-o', 's.png').out.split()
        tap.same(paths[0], 's-01.png')
        tap.same(paths[-1], f's-{len(paths):02}.png')


def exports_take_their_sentences_from_the_moments():
    def holds(generated):
        if 'workload' in json.dumps(generated.scenario) or 'chaos' in generated.scenario:
            return 0
        result = report(generated.path, '--events=all')
        if all(event['kind'] == 'start' for event in result['events']):
            tap.same(result['moments'], [])
            refusal = cli('export', generated.path, '--steps', '-o', 's.pdf', status=1)
            assert 'The run has no steps' in refusal.err
            return 0
        moments = sorted((moment['text'] for moment in result['moments']), key=len, reverse=True)
        for caption in animation(generated.path)[:-1]:
            rest = caption.partition(' · ')[2]
            for text in moments:
                rest = rest.replace(text, '')
            tap.same(rest.strip(), '')
        deck = slides(generated.path)
        for moment in result['moments']:
            assert moment['priority'] != 2 or moment['text'] in deck, moment
        return len(moments)

    assert sum(generator.check(holds, 4, 63)) > 0


sys.exit(run_claims('/app/moments', [
    split_vote_is_told,
    gossip_is_told_by_its_rounds,
    idle_rounds_of_gossip_are_told,
    hidden_time_without_a_step_is_reported,
    lasting_harm_is_told_only_at_the_end,
    reopened_chain_names_its_faults,
    routine_fills_a_short_list,
    isolation_leads_to_two_leaders,
    split_decision_says_both_outcomes,
    overtaken_message_is_named_without_lamport_times,
    refused_candidate_and_catching_up_are_told,
    reason_belongs_to_its_own_write,
    reason_does_not_repeat_its_statement,
    first_round_and_restart_have_their_reasons,
    each_rule_of_a_script_is_given_once,
    rightful_primary_is_not_doubted,
    deposed_primary_is_doubted,
    band_names_an_earlier_transaction,
    random_load_does_not_repeat_a_rule,
    snapshot_is_no_retry,
    winning_election_is_told_with_its_term,
    commands_to_a_leader_are_told,
    three_phases_and_takeover_are_told,
    recovered_node_says_how_it_learns_the_decision,
    clocks_tell_names_and_concurrency,
    long_vectors_show_what_changes,
    local_event_has_a_whole_sentence,
    slides_say_that_they_end_early,
    overlap_explains_only_its_own_results,
    reason_is_about_its_own_result,
    conclusion_does_not_repeat_the_harm,
    large_runs_tell_only_their_turns,
    range_without_a_moment_still_has_slides,
    slides_keep_their_names,
    exports_take_their_sentences_from_the_moments,
]))
