#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A lucky pass names what it depended on, and a run without that luck confirms it."""

import json
import re
import sys
from pathlib import Path

import generator
from answer_cases import MS, harms, load, path_of, run
from command import DATA, cli, contains, run_claims
from tap import same


def luck_of(report):
    texts = [each['text'] for each in report['caveats'] if each['kind'] == 'luck']
    assert len(texts) <= 1 and (not texts or report['answer']['result'] == 'passed'), texts
    return texts[0] if texts else None


def follow_advice(name):
    """Runs the command that the report suggests."""
    words = re.search('^Next: quorate-cli (.*)', cli('run', path_of(name)).out, re.MULTILINE)[1]
    return cli(*words.split(), '-fjson', status=(0, 3)).json


def a_message_in_flight():
    contains(luck_of(run(load('lucky-crash'))), 'in flight when pg1 crashed', 'in-flight=lost')
    contains(harms(follow_advice('lucky-crash')), 'lost-write')


def the_clock_that_stamps_a_write():
    """A's clock is ahead. The client sits beside A, and sends its second write to B."""
    path = str(Path(__file__).parents[1] / 'cases' / 'server-clock.quorate.json')
    scenario = json.loads(Path(path).read_bytes())
    caveat, = run(scenario)['caveats']
    contains(caveat['text'], 'fault=trust-clock', 'Lost write')
    contains(' '.join(cli('run', path).out.split()), "stamped by its client's node")
    contains(harms(run({**scenario, 'fault': 'trust-clock'})), 'lost-write')
    # A client beside each coordinator has the same effect.
    beside = {**scenario, 'clients': [{'id': f'app-{node}', 'at': node} for node in 'ABC'],
              'script': [{**each, 'client': f'app-{each["node"]}'} for each in scenario['script']]}
    contains(harms(run(beside)), 'lost-write')
    assert 'trust-clock' not in str(run({**scenario, 'nodes': list('ABC')})['caveats'])


def a_stated_default_is_no_luck():
    scenario = load('lucky-crash')
    scenario['script'][2]['in-flight'] = 'delivered'
    same(luck_of(run(scenario)), None)


def a_small_margin_before_a_read():
    """The write reaches the replica at 572 ms, and the read at 590 ms."""
    scenario = load('slow-replica')
    contains(luck_of(run(scenario)), 'reached replica only 18 ms before the read', 'stale read')
    scenario['network']['messages'] = {'REPLICATE': '89ms'}
    same(harms(run(scenario)), ['model'])
    scenario = load('slow-replica')
    scenario['script'][1]['at'] = '600ms'
    same(luck_of(run(scenario)), None)


def a_small_margin_before_a_fault():
    """The write reaches the backups at 1,021 ms."""
    for fault in {'do': 'crash'}, {'do': 'isolate'}:
        scenario = load('lucky-crash', nodes=['pg1', 'pg2'])
        scenario['script'][2] = {'at': '1024ms', 'node': 'pg1', 'lasts': '2s', **fault}
        contains(luck_of(run(scenario)), 'reached pg2 only 3 ms before the fault', 'Lost write')


def a_disrupted_leader_is_no_luck():
    report = run(load('rejoin'))
    same(luck_of(report), None)
    contains(report['answer']['text'], 'C deposed A')
    remedy = report['answer']['remedies'][0]['arguments']
    contains(remedy, 'pre-vote=true')
    cured = run(load('rejoin'), *remedy.split())
    assert cured['answer']['availability']['longest-wait'] < 100 * MS


def confirm_seeds(scenario):
    """Returns whether the run has a caveat about its seed."""
    match = re.search(r'(\d+) of (\d+) random reruns went wrong; with seed (\d+)',
                      luck_of(run(scenario)) or '')
    if match:
        n_harmful, n_tried, first = map(int, match.groups())
        seeds = [scenario['seed'] + 1 + i for i in range(n_tried)]
        harmful = [seed for seed in seeds
                   if set(harms(run({**scenario, 'seed': seed}))) - {'expectation'}]
        # The caveat tests recovery only in a run that ends unsettled.
        assert first in harmful and n_harmful <= len(harmful), (harmful, match[0])
    return bool(match)


def only_wrong_data_depends_on_the_seed():
    rumour = json.loads((DATA / 'start' / 'gossip.quorate.json').read_bytes())
    rumour['options']['stop'] = 'counter'
    assert not confirm_seeds(rumour)
    # The read is stale if the network happens to lose the write on its way to C.
    store = {'protocol': 'quorum-store', 'nodes': list('ABC'), 'until': '4s',
             'options': {'read-quorum': 1, 'write-quorum': 1}, 'network': {'loss': 0.3},
             'clients': [{'id': 'w', 'at': 'A'}, {'id': 'r', 'at': 'C'}],
             'script': [{'at': '10ms', 'do': 'write', 'client': 'w', 'value': 1},
                        {'at': '3s', 'do': 'read', 'client': 'r'}]}
    assert any(confirm_seeds({**store, 'seed': seed}) for seed in range(1, 6))


def an_accepted_failure_is_no_harm_of_other_seeds():
    same(luck_of(cli('run', 'incident-late-hand-over-prevented', '-fjson').json), None)


def generated_caveats_are_confirmed():
    generator.check(lambda case: confirm_seeds(case.scenario), 21, 210)


sys.exit(run_claims('/app/luck', [
    a_message_in_flight, a_stated_default_is_no_luck, a_small_margin_before_a_read,
    a_small_margin_before_a_fault, a_disrupted_leader_is_no_luck,
    only_wrong_data_depends_on_the_seed,
    the_clock_that_stamps_a_write,
    an_accepted_failure_is_no_harm_of_other_seeds, generated_caveats_are_confirmed,
]))
