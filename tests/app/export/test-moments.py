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
from command import cli, run_claims

CASES = Path(__file__).resolve().parent / 'moments'


def case(name):
    return CASES / f'{name}.quorate.json'


def report(source, *options):
    return cli('run', source, '-f', 'json', *options, status=(0, 3)).json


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


def split_vote_is_told():
    tap.same(texts(case('tie')), [
        'A starts election for term 1. Likewise D.',
        'D refuses its vote: its one vote in term 1 went to D.',
        'A has 2 votes, but needs 3. Likewise D.',
        'B starts an election: its election timer has run out, so it votes for itself in term 2.',
        'B becomes leader in term 2. 3 of 4 votes are a majority.'])


def gossip_is_told_by_its_rounds():
    tap.same(texts(case('racks')), [
        'a1 writes config = v2, version 1.',
        'In round 1, “v2” has reached a1 and a3. '
        'a1 chooses partners at random, without knowing what they have.',
        'In round 5, “v2” has reached 6 of 12 nodes. There it stalls.',
        'In round 9, “v2” moves on again, and reaches b1.',
        'In round 17, “v2” has reached all 12 nodes.'])


def idle_rounds_of_gossip_are_told():
    """Two nodes can only choose each other, and B is cut off for the first two rounds."""
    Path('idle.quorate.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'gossip', 'until': '600ms', 'nodes': ['A', 'B'],
        'options': {'interval': '100ms', 'stop': 'never'}, 'network': {'latency': '20ms'},
        'script': [{'at': '10ms', 'do': 'isolate', 'node': 'B'},
                   {'at': '20ms', 'do': 'update', 'node': 'A', 'key': 'x', 'value': 'v'},
                   {'at': '250ms', 'do': 'heal'}]}))
    tap.same([text for text in texts('idle.quorate.json') if text.startswith('In round')], [
        'In round 1, “v” reaches no new node.',
        'In round 2, “v” reaches no new node.',
        'In round 3, “v” has reached A and B.'])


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
    for told in animation(case('raft-chain')), [slides(case('raft-chain'))]:
        assert_in_order(told, 'A crashes.', 'C becomes leader in term 2.',
                        'A restarts as follower.',
                        'C is isolated.',
                        'A becomes leader in term 3, while C still acts as leader.',
                        'The isolation of C ends.', 'C starts election for term 4.',
                        'C becomes leader in term 4.')


def routine_fills_a_short_list():
    tap.same([moment['text'] for moment in report('start/raft')['moments']
              if moment['priority'] == 4], ['B applies x = 7. Likewise C.'])
    assert_in_order([slides('start/raft')], 'A starts an election', 'B applies x = 7.')


def isolation_leads_to_two_leaders():
    assert_in_order(texts(case('raft-3')), 'C is isolated.', 'A starts an election',
                    'A becomes leader in term 3, while C still acts as leader.')


def split_decision_says_both_outcomes():
    assert_in_order(animation(case('three-phase')), 'C crashes.', 'P1 is isolated.',
                    'P1 commits T1.', 'P2 aborts T1.',
                    'P3 receives the decision from P2, and aborts T1.',
                    'T1 committed at P1 but aborted at P2 and P3.')


def overtaken_message_is_named_without_lamport_times():
    told = animation(case('overtaken'))
    tap.same([text.partition(' · ')[0] for text in told if 'overtaken' in text], ['142.5 ms'])
    assert_in_order(told, 'A message from A reaches D, overtaken by a later one from C.')
    assert 'Lamport' not in ' '.join(told), told


def refused_candidate_and_catching_up_are_told():
    assert_in_order(texts(case('behind')), 'S5 crashes.',
                    'S1 crashes.', 'S5 restarts as follower.', 'S5 starts election for term 2.',
                    'S2 refuses its vote', 'S2 becomes leader in term 3.', 'S5 applies x = 2.')
    assert 'is lost' not in ' '.join(texts(case('behind')))


def reason_belongs_to_its_own_write():
    told = [text for text in texts(case('release')) if 'Tokyo makes' in text]
    tap.same(told, ['Tokyo makes reply = found visible. '
                    "The last missing dependency, Oslo's version 1 of post, is now here."])


def reason_does_not_repeat_its_statement():
    told = [text for text in texts('deposed-leader') if 'own copy' in text]
    tap.same(told[0], 'S1 answers from its own copy, without asking a majority.')


def first_round_and_restart_have_their_reasons():
    assert_in_order(texts('start/gossip'), 'A and D. A chooses partners at random')
    assert_in_order(texts(case('behind')),
                    'S5 restarts as follower. S5 reads only its term, vote and log from disk.')


def each_rule_of_a_script_is_given_once():
    told = ' '.join(texts('start/causal-store'))
    for rule in 'A local write waits for no other', 'answers from its own copy':
        tap.same(told.count(rule), 1)


def rightful_primary_is_not_doubted():
    told = texts(case('failover'))
    assert_in_order(told, 'Rome begins to take over', 'Rome becomes primary in epoch 3.',
                    'ben reads x = 1.')
    for text in 'but needs', 'still the primary', 'without asking the primary':
        assert text not in ' '.join(told), told


def deposed_primary_is_doubted():
    assert_in_order(texts(case('deposed')),
                    'ana reads x = 1. Oslo answers without checking that it is still the primary.')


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
    assert_in_order(texts(case('rejoin')), 'B applies x = 1.', 'The isolation of C ends.',
                    'A starts an election', 'itself in term 8.', 'A becomes leader in term 8.',
                    "C's log does not match, so A retries from entry 2.")


def commands_to_a_leader_are_told():
    assert_in_order(texts(case('transfer')), 'A is asked to transfer leadership to C.',
                    'C starts election for term 2.', 'C becomes leader in term 2.')
    tap.same(texts(case('remove-leader'))[2:5], [
        'A is asked to remove member A.', 'A commits the configuration [B C D].',
        'A is no longer leader. A steps down: no longer a voter.'])


def three_phases_and_takeover_are_told():
    told = ['C begins T1: x = 1.', 'C asks for votes on T1.',
            'C sends PRE-COMMIT to announce that it intends to commit T1.', 'C crashes.',
            'C is silent, so P1 presumes that it has failed.',
            'P1 takes over T1 as the backup coordinator.',
            "P1 has collected the participants' states, and commits T1.",
            'P2 receives the decision from P1, and commits T1. Likewise P3.']
    tap.same(texts(case('termination')), told)
    assert_in_order([slides(case('termination'))], *told)


def recovered_node_says_how_it_learns_the_decision():
    assert_in_order(texts(case('ask-peer')), 'P2 is still in doubt about T1.',
                    'P2 commits T1. P2 has received the decision from P1.')
    assert_in_order(texts(case('two-phase-restart')), 'C asks for votes on T1.', 'P2 restarts.',
                    'P2 commits T1. P2 has received the decision from C.')
    assert_in_order(texts(case('three-phase-restart')), 'P2 restarts.',
                    'P2 receives the decision from C, and commits T1.')


def clocks_tell_names_and_concurrency():
    assert_in_order(texts(case('named-events')), 'Event “a3”: A stamps a local event with [3,0].',
                    'Event “b1”: B stamps', 'Events “a3” and “b1” are concurrent')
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
    tap.same(texts(write_clocks(3, '3s'))[0], 'The local event “N2.1” occurs at N2.')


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
    tap.same(reads[:2], ['bob reads x = 1.',
                         'bob reads x = 1. R + W ≤ N (1 + 1 ≤ 3), so the read can miss a write.'])
    majorities = report(case('stale-quorum'), '--set=options.read-quorum=2',
                        '--set=options.write-quorum=2')
    assert_in_order([moment['text'] for moment in majorities['moments']],
                    'bob reads x = 1. R + W > N (2 + 2 > 3), so the quorums overlap.')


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
        assert_in_order(told, 'A becomes leader in term 1.', 'A crashes.',
                        'becomes leader in term 2.', 'A restarts')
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
