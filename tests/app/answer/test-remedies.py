#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Pasting an offered remedy gives the result and the price that were printed."""

import json
import math
import random
import re
import shlex
import sys
from pathlib import Path

import generator
import protocol_table
from answer_cases import count_served_in_time
from command import DATA, cli, contains, run_claims
from remedy_cases import OF_CLIENTS, OF_PROTOCOLS, SLOW_LINK, act, clients, cluster, read, write
from tap import same, sample_size

ANY_RESULT = (0, 3, 4)
UNITS = {'ns': 1, 'µs': 1e3, 'us': 1e3, 'ms': 1e6, 's': 1e9, 'min': 60e9, 'h': 3600e9}
CASES = [(protocol, *case) for protocol, cases in {None: OF_CLIENTS, **OF_PROTOCOLS}.items()
         for case in cases.items()]
STALE_READ = cluster({'read-quorum': 1, 'write-quorum': 1}, write('1s'), read('1050ms'),
                     protocol='quorum-store', network=SLOW_LINK, expect=[{'model': 'linearizable'}])


def run(*words):
    return cli('run', *words, '-f', 'json', status=ANY_RESULT).json


def stored_case(name):
    return str(Path(__file__).parents[1] / 'cases' / f'{name}.quorate.json')


def save(scenario, **changes):
    Path('case.quorate.json').write_text(json.dumps({**scenario, **changes}), encoding='utf-8')
    return 'case.quorate.json'


def command_of(protocol, case):
    return case.split() if isinstance(case, str) else [save({'protocol': protocol, **case})]


def harms(report):
    return [(each['kind'], each.get('subject')) for each in report['findings']
            if each['standing'] in ('violated', 'harm')]


def unserved(report):
    answer = report['answer']
    return answer['availability']['operations'] - count_served_in_time(answer)


def unsuccessful(report):
    """Also counts the requests that are served with a refusal."""
    refusals = re.search(r'(\d+) with a refusal', report['answer']['availability'].get('text', ''))
    return unserved(report) + (int(refusals[1]) if refusals else 0)


def nanoseconds(text):
    return sum(float(number) * UNITS[unit] for number, unit in re.findall(r'([\d.]+)\s(\w+)', text))


def check_numbers(remedy, before, after):
    old, new = before['answer']['availability'], after['answer']['availability']
    same(remedy['result'], after['answer']['result'])
    same(remedy['availability'], {key: new[key] for key in remedy['availability']})
    same(remedy['messages'], after['counts']['send'])
    contains(remedy['text'], remedy['effect'], remedy['price'])
    n_old, n_new = unsuccessful(before), unsuccessful(after)
    if n_new > n_old > 0:
        contains(remedy['price'], f'grow from {n_old} to {n_new}')
    elif n_new > n_old:
        contains(remedy['price'], f'{n_new} of {new["operations"]} operations do')
    assert 'served' not in remedy['effect'] or remedy['effect'] == 'Clients are served', remedy
    if match := re.match(r'(?:All|(\d+) of) (\d+) operations', remedy['effect']):
        same((int(match[1] or match[2]), int(match[2])),
             (new['operations'] - n_new, new['operations']))
    if 'number of messages' in remedy['price']:
        contains(remedy['price'], f'from {before["counts"]["send"]} to {after["counts"]["send"]}')
    if old['pending'] or new['pending']:
        return  # The price compares waits that end after the run.
    if match := re.search('longest wait grows from (.*?) to (.*?);', remedy['price']):
        for text, service in zip(match.groups(), (old, new)):
            assert math.isclose(nanoseconds(text), service['longest-wait'], rel_tol=0.06), text
    elif not old['waiting'] and not new['waiting']:
        assert new['longest-wait'] <= 1.1 * old['longest-wait'], remedy


def check_remedies(*words, n_other_seeds=0):
    """Pastes each remedy after the command, and returns the remedies."""
    before = run(*words)
    allowed = {*harms(before), ('expectation', None)}
    if before['answer']['recovery'].get('probes', {}).get('writes-served') == 0:
        allowed |= {('no-service', None), ('was-without-service', None)}
    for remedy in before['answer']['remedies']:
        command = (*words, *shlex.split(remedy['arguments']))
        after = run(*command)
        check_numbers(remedy, before, after)
        same(set(harms(after)) - allowed, set())
        others = [run(*command, '--seed', str(before['seed'] + 1 + i))
                  for i in range(n_other_seeds)]
        for each in (after, *others):
            if remedy['id'] == 'reconnection':
                same(each['answer']['recovery']['state'], 'settled')
            elif harms(before):
                assert harms(before)[0] not in harms(each)
            else:
                same(unserved(each), 0)
    return before['answer']['remedies']


def generated_remedies_do_what_they_say():
    offered = generator.check(lambda case: check_remedies(case.path, n_other_seeds=1),
                              n_sample=13, n_full=33)
    print(f'# {sum(map(bool, offered))} of {len(offered)} scenarios have a remedy')


def varied_remedies_do_what_they_say():
    """Few generated scenarios have a remedy, so this adds random faults to those that do."""
    offered = []
    for seed in generator.seeds(8, 30):
        dice = random.Random(seed)
        protocol, _, case = dice.choice(CASES)
        chaos = {'do': dice.choice(['crash', 'pause', 'partition', 'cut']), 'rate': '0.3/s',
                 'lasts': f'{dice.randint(10, 900)}ms'}
        words = (*command_of(protocol, case), '--seed', str(seed),
                 '--set', f'chaos={json.dumps([chaos])}')
        try:
            offered.append(check_remedies(*words, n_other_seeds=1))
        except AssertionError as error:
            raise AssertionError(f'QUORATE_SEEDS={seed} fails: {shlex.join(words)}') from error
    print(f'# {sum(map(bool, offered))} of {len(offered)} scenarios have a remedy')
    assert any(offered) or len(offered) < 8


def every_declared_remedy_has_a_case():
    for protocol in generator.protocol_ids():
        declared = {each['id'] for each in generator.describe(protocol)['remedies']}
        needed, listed = declared - set(OF_CLIENTS), set(OF_PROTOCOLS[protocol])
        assert listed == needed, (f'{protocol_table.describe_key(protocol, "remedies")} needs '
                                  f'cases for {sorted(needed)}, but has {sorted(listed)}')
    contains(cli('describe', 'raft').out, 'Remedies', 'read-index')


def every_remedy_helps_its_case():
    missing = []
    for protocol, name, case in CASES[::sample_size(5, 1)]:
        if name not in [each['id'] for each in check_remedies(*command_of(protocol, case))]:
            missing.append((protocol, name))
    same(missing, [])


def the_report_prints_options_and_a_price():
    remedy, = check_remedies(save(STALE_READ), n_other_seeds=5)
    same((remedy['label'], remedy['effect']), ('R = 2, W = 2', 'bob reads 1'))
    contains(cli('run', save(STALE_READ), status=3).out,
             ' --set options.read-quorum=2 --set options.write-quorum=2\n',
             'bob reads 1, but the longest wait grows')


def a_remedy_wins_over_every_override():
    weak = {'read-level': 'one', 'write-level': 'one'}
    name = "o'b.=$x"
    for changes in (
        {'clients': clients(**weak)},
        {'script': [{**each, 'level': 'one'} for each in STALE_READ['script']]},
        {'script': [act('1ms', 'set-option', option='read-quorum', value=1),
                    *STALE_READ['script']]},
        {'clients': [clients()[0], {'id': name, 'at': 'C', **weak}],
         'script': [write('1s'), read('1050ms', name)]},
    ):
        same(check_remedies(save(STALE_READ, options={}, **changes))[0]['result'], 'passed')
    remedy, = check_remedies(save(STALE_READ, options={}), '--set', 'options.read-quorum=1')
    same(remedy['settings'], ['options.read-quorum=2'])


def a_preset_uses_the_settings_of_its_database():
    lost_record = json.dumps([act('2s', 'isolate', node='A', lasts='1500ms')])
    for words, settings in (
        (['cassandra'], ['CONSISTENCY=QUORUM']),
        (['postgresql'],
         ['synchronous_standby_names=FIRST 2 (b, c)', 'synchronous_commit=remote_apply']),
        (['etcd', '--set', '--consistency=s'], ['--consistency=l']),
        (['mongodb', '--set', 'w=1'], ['w=majority']),
        (['kafka', '--set', 'acks=1', '--set', f'script={lost_record}'],
         ['acks=all', 'unclean.leader.election.enable=false']),
        (['redis', '--set', 'clients.*.write-to=@primary', '--set', 'clients.*.read-from=@primary'],
         ['WAIT=2 0', 'appendfsync=always']),
    ):
        offered = [each['settings'] for each in check_remedies(*words)]
        assert settings in offered, (words, offered)
        assert not re.search(r'options\.|clients\.', str(offered)), offered


def exercises_and_bugs_get_none():
    task = {'text': 'Make the read fresh.', 'solved': [{'model': 'linearizable'}],
            'solution': [act('1040ms', 'pause', node='C', lasts='1s')]}
    for changes in ({'task': task}, {'fault': 'ack-before-sync'}):
        report = run(save(STALE_READ, **changes))
        assert harms(report)
        same(report['answer']['remedies'], [])
        assert 'quorum=2' not in cli('run', 'case.quorate.json', '-v', status=3).out


def a_change_that_only_hides_the_finding_is_not_offered():
    # With siblings, the read returns two values, and linearizability is no longer checked.
    same(run('incident-clock-ahead')['answer']['remedies'], [])
    # With majorities, no operation succeeds.
    apart = act('0s', 'partition', groups=[['A'], ['B'], ['C']])
    report = run(save(STALE_READ, script=[apart, *STALE_READ['script']]))
    same((report['answer']['result'], report['answer']['remedies']), ('failed', []))
    # A single node that waits for a backup never completes a write, even without a fault.
    report = run(save(cluster({}, write('1s'), act('2s', 'lose-disk', node='A', lasts='1s'),
                              read('4s', 'alice'), protocol='primary-backup', nodes=['A'],
                              clients=clients()[:1])))
    contains([kind for kind, _ in harms(report)], 'lost-write')
    same(report['answer']['remedies'], [])


def a_change_that_postpones_the_finding_is_not_offered():
    """The primary has crashed, so a read sent to it waits for a backup that lacks the write."""
    scenario = cluster(
        {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual',
         'fail-over-loss': 'accepted'},
        act('60ms', 'isolate', node='A'), write('70ms'), act('120ms', 'crash', node='A'),
        read('130ms'), act('400ms', 'promote', node='C'),
        protocol='primary-backup', until='730ms', expect=[{'model': 'linearizable'}])
    stale = ('model', 'linearizable')
    postponing = (save(scenario), '--set', 'options.reads=primary')
    assert stale in harms(run(postponing[0])) and stale not in harms(run(*postponing))
    assert stale in harms(run(*postponing, '--set', 'until=5s'))
    assert ['options.reads=primary'] not in [each['settings']
                                             for each in check_remedies(postponing[0])]


def a_refusal_is_no_cure():
    """The retry meets the locks of the first attempt, and aborts."""
    retried = run(stored_case('retry'), '--set', 'clients.alice.tries=5')
    same([unserved(retried), unsuccessful(retried)], [1, 1])
    same(run(stored_case('retry'))['answer']['remedies'], [])
    # An abort that prevents an anomaly is a part of the price.
    contains(check_remedies('two-phase-commit-write-skew')[0]['price'],
             '1 of 3 operations does not succeed')


def a_split_group_can_reunite():
    remedy, = check_remedies(stored_case('split-group'), n_other_seeds=2)
    same([remedy['settings'], remedy['effect']],
         [['options.reconnect-periods=5'], 'The group reunites'])
    contains(remedy['text'], 'wrongly declared')
    # Nothing reunites the sides of a partition that stays.
    forever = json.dumps([act('5s', 'partition', groups=[['s1', 's2'], ['s3', 's4']])])
    same(run(stored_case('split-group'), '--set', 'nodes=["s1", "s2", "s3", "s4"]',
             '--set', f'script={forever}')['answer']['remedies'], [])


def a_time_to_live_ends_a_missed_update():
    scenario = json.loads((DATA / 'start' / 'best-effort.quorate.json').read_bytes())
    scenario['script'].append(act('76ms', 'drop', message={'to': 'cache'}))
    for options, name in ({}, 'expiry'), ({'time-to-live': '500ms'}, 'shorter-expiry'):
        remedy, = check_remedies(save(scenario, options=options), n_other_seeds=1)
        same([remedy['id'], remedy['effect'], remedy['result']], [name, 'bob reads 2', 'passed'])


def set_edits_every_client_and_removes_keys():
    cli('run', save(STALE_READ, clients=clients(hedge='1s')), '--set', 'clients.*.tries=2',
        '--set', 'clients.bob.hedge=null', '--save', 'saved.json', status=3)
    saved = json.loads(Path('saved.json').read_bytes())['clients']
    same([(each['tries'], each.get('hedge')) for each in saved], [(2, '1s'), (2, None)])
    for wrong in ('clients.*.trys=null', 'clients.*.tries=many', 'clients.eve.hedge=null'):
        cli('run', 'saved.json', '--set', wrong, status=(1, 2))


sys.exit(run_claims('/app/remedies', [
    generated_remedies_do_what_they_say, varied_remedies_do_what_they_say,
    every_declared_remedy_has_a_case,
    every_remedy_helps_its_case, the_report_prints_options_and_a_price,
    a_remedy_wins_over_every_override, a_preset_uses_the_settings_of_its_database,
    exercises_and_bugs_get_none, a_change_that_only_hides_the_finding_is_not_offered,
    a_refusal_is_no_cure, a_split_group_can_reunite, a_time_to_live_ends_a_missed_update,
    a_change_that_postpones_the_finding_is_not_offered, set_edits_every_client_and_removes_keys]))
