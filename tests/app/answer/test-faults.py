#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Faults are independent, and files of earlier versions keep their meaning or say otherwise.

In the folder faults, version 0.3.0 wrote the recording, and the digests of random_script() by seed.
"""

import json
import math
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import generator
import tap

CLI = os.environ['QUORATE_CLI']
CASES = Path(__file__).parents[1] / 'faults'
NODES = list('ABCD')
SLOT = 100  # ms; faults begin and end between slots
N_SLOTS = 12
FAMILIES = [['crash', 'crash', 'lose-disk', 'pause', 'pause', 'restart', 'resume'],
            ['partition', 'partition', 'isolate', 'isolate', 'cut', 'cut', 'restore', 'heal'],
            ['cut', 'cut', 'cut', 'restore'], ['loss']]


def call(command, scenario, *options):
    return subprocess.run([CLI, command, '-', *options], input=json.dumps(scenario),
                          capture_output=True, encoding='utf-8', check=False)


def run(scenario, *options):
    return json.loads(call('run', scenario, '-f', 'json', *options).stdout)


def read(name):
    return json.loads((CASES / f'{name}.quorate.json').read_text(encoding='utf-8'))


def warnings(report):
    return [warning['id'] for warning in report['warnings']]


def act(slot, verb, n_slots=None, **keys):
    lasts = {'lasts': f'{n_slots * SLOT}ms'} if n_slots else {}
    return {'at': f'{slot * SLOT}ms', 'do': verb, **keys, **lasts}


def probe(script):
    """Every running node sends heartbeats to all others in every slot."""
    return {'quorate': 1, 'protocol': 'phi-accrual', 'until': f'{N_SLOTS * SLOT - 1}ms',
            'nodes': NODES, 'network': {'latency': '1ms'},
            'options': {'heartbeat-interval': '47ms'}, 'script': script}


def random_script(seed):
    dice = random.Random(seed)
    verbs = sum(dice.sample(FAMILIES, dice.choice([1, 1, 2, 4])), [])
    targets = NODES[:dice.randint(2, 4)]
    script = []
    for slot in sorted(dice.randint(1, 9) for _ in range(dice.randint(2, 8))):
        verb = dice.choice(verbs)
        one, other = dice.sample(targets, 2)
        link = {'from': one, 'to': other, 'one-way': dice.random() < .4}
        keys = {'cut': link, 'restore': link, 'heal': {},
                'partition': {'groups': dice.choice([[[one]], [[one, other]], [[one], [other]]])},
                'loss': {'amount': dice.choice([0, 1, 1]), **dice.choice([{}, {'node': one}])},
                }.get(verb, {'node': one})
        is_timed = verb not in ('restart', 'resume', 'restore', 'heal') and dice.random() < .75
        script.append(act(slot, verb, dice.randint(1, 6) if is_timed else None, **keys))
    return script


def start(action):
    return int(action['at'][:-2]) // SLOT


def end(action):
    return start(action) + int(action['lasts'][:-2]) // SLOT if 'lasts' in action else math.inf


def holds(script, slot, begins, ends):
    """The interval model: whether a fault covers the slot, and no later action has ended it."""
    past = [action for action in script if start(action) <= slot]
    return any(begins(fault) and slot < end(fault)
               and not any(ends(fault, past[k], past[:k]) for k in range(i + 1, len(past)))
               for i, fault in enumerate(past))


def state(script, slot, node):
    def does(action, *verbs):
        return action['do'] in verbs and action['node'] == node

    def ends_pause(_fault, action, before):
        return does(action, 'resume') or (does(action, 'restart')
                                          and state(before, start(action), node) == 'down')

    if holds(script, slot, lambda fault: does(fault, 'crash', 'lose-disk'),
             lambda _fault, action, _before: does(action, 'restart')):
        return 'down'
    return 'paused' if holds(script, slot, lambda f: does(f, 'pause'), ends_pause) else 'up'


def is_blocked(script, slot, link, verbs=('partition', 'isolate', 'cut')):
    def names_link(action):
        ends = action['from'], action['to']
        return ends == link or (ends[::-1] == link and not action.get('one-way'))

    def separates(fault):
        groups = [[fault['node']]] if fault['do'] == 'isolate' else fault.get('groups', [])
        return (any((link[0] in group) != (link[1] in group) for group in groups)
                or (fault['do'] == 'cut' and names_link(fault)))

    def ends(fault, action, _before):
        if action['do'] == 'partition' and 'lasts' not in action and fault['do'] != 'cut':
            return fault['do'] == 'partition' or 'lasts' not in fault
        return action['do'] == 'heal' or ((fault['do'], action['do']) == ('cut', 'restore')
                                          and names_link(action))

    return holds(script, slot, lambda fault: fault['do'] in verbs and separates(fault), ends)


def fate(script, slot, link):
    if is_blocked(script, slot, link):
        return 'blocked' if is_blocked(script, slot, link, ('partition', 'isolate')) else 'link'
    latest = {fault.get('node'): fault['amount'] for fault in script
              if fault['do'] == 'loss' and start(fault) <= slot < end(fault)}
    if any(latest.get(target) for target in (None, *link)):
        return 'lost'
    return {'up': 'delivered', 'down': 'dropped', 'paused': 'waits'}[state(script, slot, link[1])]


def check_against_model(script):
    report = run(probe(script), '--events', 'all')
    arrivals = {e['cause']: e for e in report['events'] if e['kind'] in ('deliver', 'lose')}
    found = set()
    for send in report['events']:
        slot, offset = divmod(send['time'] // 10**6, SLOT)
        if send['kind'] != 'send' or not 0 < offset < SLOT - 2:
            continue
        arrival = arrivals.get(send['event'])
        if arrival is None or arrival['time'] > send['time'] + 10**6:
            result = 'waits'
        elif arrival['kind'] == 'deliver':
            result = 'delivered'
        else:
            result = re.search(r': (\w+)', arrival['text'])[1]
        found.add((slot, send['at'], send['text'][-1], result))
    expected = {(slot, one, other, fate(script, slot, (one, other)))
                for slot in range(N_SLOTS) for one in NODES for other in NODES
                if one != other and state(script, slot, one) == 'up'}
    assert found == expected, (json.dumps(probe(script)), sorted(found ^ expected))
    for event in report['events']:
        if match := re.fullmatch(r'restore link from (.) to (.)( \(a partition.*)?', event['text']):
            slot, link = event['time'] // 10**6 // SLOT, (match[1], match[2])
            is_new = any(action['do'] == 'cut' and start(action) == slot for action in script)
            assert is_new or is_blocked(script, slot - 1, link, ('cut',)), (script, event)
            assert not is_blocked(script, slot, link, ('cut',)), (script, event)
            assert bool(match[3]) == (fate(script, slot, link) == 'blocked'), (script, event)
    return report


A_B = {'from': 'A', 'to': 'B'}
# Each script, and its warnings.
OVERLAPS = {
    'isolation-in-cut': ([act(1, 'cut', 8, **A_B), act(2, 'isolate', 1, node='C')], []),
    'isolation-in-partition': ([act(1, 'partition', groups=[['A', 'B']]),
                                act(2, 'isolate', 1, node='C')], []),
    'two-isolations': ([act(1, 'isolate', 3, node='A'), act(2, 'isolate', node='B')], []),
    'longer-isolation': ([act(1, 'isolate', 3, node='A'), act(2, 'isolate', 5, node='A')], []),
    'burst-of-loss': ([act(1, 'loss', 8, amount=1), act(2, 'loss', 1, amount=1)], []),
    'crash-in-crash': ([act(1, 'crash', node='A'), act(2, 'crash', 1, node='A')], ['node-down']),
    'pause-in-pause': ([act(1, 'pause', node='A'), act(2, 'pause', 1, node='A')], ['node-paused']),
    'crash-in-pause': ([act(1, 'pause', 8, node='A'), act(2, 'crash', 1, node='A')], []),
    'longer-crash': ([act(1, 'crash', 2, node='A'), act(2, 'crash', 6, node='A')], []),
    'longer-cut': ([act(1, 'cut', 2, **A_B), act(2, 'cut', 6, **A_B)], []),
}


def each_fault_keeps_its_interval(name):
    script, expected = OVERLAPS[name]
    tap.same(warnings(check_against_model(script)), expected)


def random_scripts_match_the_interval_model():
    for seed in generator.seeds(10, 300):
        check_against_model(random_script(seed))


def verdicts_are_right():
    tap.same(run(read('cut-ends-early'))['exit-status'], 3)
    tap.same(run(read('rolling-isolation'))['exit-status'], 0)


def random_faults_leave_scripted_ones_alone():
    scenario = probe([act(1, 'cut', **A_B), act(1, 'isolate', node='D')])
    scenario['chaos'] = [{'do': verb, 'rate': '20/s', 'lasts': '50ms'}
                         for verb in ('partition', 'cut')]
    tap.same({frozenset(e['at'] + e['text'][-1]) for e in run(scenario, '--events', 'all')['events']
              if e['kind'] == 'deliver' and e['time'] > SLOT * 10**6},
             {frozenset('AC'), frozenset('BC')})


def scripted_chaos_runs_the_same():
    def events(scenario):
        return [(e['time'], e.get('at'), e['text'])
                for e in run(scenario, '--events', 'all')['events'] if e['kind'] != 'action']

    chaos = [{'do': verb, 'rate': '2/s', 'lasts': {'uniform': ['50ms', '400ms']}}
             for verb in ('loss', 'crash', 'pause', 'lose-disk', 'partition', 'cut')]
    chaos[0]['amount'] = .5
    for seed in generator.seeds(1, 50):
        scenario = {**probe(random_script(seed)), 'seed': seed, 'chaos': chaos}
        assert events(json.loads(call('script', scenario).stdout)) == events(scenario), scenario


def a_loss_is_blamed_on_its_own_fault():
    scenario = probe([act(1, 'isolate', 8, node='A'), act(2, 'cut', 1, **A_B),
                      act(4, 'isolate', 1, node='C')])
    loss = [e for e in run(scenario, '--events', 'all')['events'] if 'from A to B:' in e['text']]
    text = call('run', scenario, '--why', str(loss[-1]['event'])).stdout
    assert 'partition B, C, D | A' in text and 'cut link' not in text, text


def pictures_show_the_cut_that_remains():
    def texts(*options):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, 'view.svg')
            call('export', read('cut-ends-early'), '-o', path, *options)
            return ' '.join(re.findall(r'>([^<]+)</text>', path.read_text(encoding='utf-8')))

    whole = texts('--view', 'sequence')
    assert 'partition heals' in whole and 'network heals' not in whole, whole
    late = texts('--view', 'sequence', '--from', '3s', '--to', '5s')
    assert 'cut since 1' in late and 'since 2' not in late, late


def export_faults(faults, *options):
    script = [act(5, 'write', client='alice', value=1), act(42, 'write', client='alice', value=2),
              act(65, 'read', client='bob'), *faults]
    return call('export', {**probe(script), 'protocol': 'primary-backup', 'until': '10s',
                           'options': {'replication': 'asynchronous', 'reads': 'local',
                                       'fail-over': 'manual'},
                           'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B'}]},
                *options, '-o', '-').stdout


def figure_text(*faults, view='figure'):
    svg = export_faults(faults, '--view', view)
    return ' '.join(' '.join(re.findall(r'>([^<]+)</text>', svg)).split())


def lesson_text(*faults):
    page = export_faults(faults, '--steps', '--format=html')
    captions = ' '.join(re.findall(r'<p class="caption".*?</p>', page, re.S))
    return ' '.join(re.sub('<[^<>]*>', '', captions).split())


def lessons_name_only_repairs_that_take_effect():
    text = lesson_text(act(10, 'isolate', 10, node='B', every='1s', until='6s'))
    ending = 'The isolation of B ends'
    assert text.count(ending) == 1 and text.rindex('is isolated') < text.index(ending), text
    text = lesson_text(act(10, 'isolate', 5, node='B', every='1s', until='6s'))
    assert text.rindex('is isolated') < text.rindex(ending), text
    for repair in act(35, 'restore', **A_B), act(30, 'cut', 5, **A_B):
        text = lesson_text(act(10, 'isolate', node='B'), repair)
        assert 'is isolated' in text and 'restored' not in text, text


def count_listed(text, names):
    listed, n_more = re.fullmatch(r'(.*?)(?: and (\d+) more)?', text).groups('0')
    assert set(listed.split(', ')) <= set(names), text
    return len(listed.split(', ')) + int(n_more)


def a_partition_accounts_for_every_node():
    for n_nodes, length in (3, 64), (9, 24), (9, 40), (30, 3), (60, 3):
        nodes = [str(i).rjust(length, 'n') for i in range(n_nodes)]
        for split in 1, n_nodes // 2, n_nodes - 1:
            groups = [nodes[:split], nodes[split:]]
            scenario = {**probe([act(1, 'partition', groups=groups)]), 'protocol': 'gossip',
                        'nodes': nodes, 'options': {}, 'until': '150ms'}
            text, = (event['text'] for event in run(scenario, '--events', 'all')['events']
                     if event['kind'] == 'links')
            sides = sorted(text.removeprefix('partition ').split(' | '),
                           key=lambda side: not side.startswith(nodes[0]))
            tap.same(list(map(count_listed, sides, groups)), [split, n_nodes - split])
            assert 'more' not in text or len(', '.join(nodes)) >= 200, text


def overlapping_losses_are_distinguished():
    losses = act(10, 'loss', 70, amount=1), act(20, 'loss', 10, amount=.2)
    tap.same(re.findall(r'(\d+) % message loss', figure_text(*losses)), ['100', '20', '100'])
    assert 'The run had 3 faults' in figure_text(*losses)
    text = lesson_text(*losses)
    assert re.findall(r'now loses (\d+) %', text) == ['100', '20', '100'], text
    assert text.count('loss” ends') == 1, text


def history_names_two_way_cuts_and_loss():
    text = figure_text(act(4, 'cut', 30, **A_B), act(50, 'loss', 30, amount=.2), view='history')
    assert 'A ↔ B cut' in text and 'from B to A' not in text and '20 % message' in text, text


def sequence_ends_a_fault_before_the_next_begins():
    text = figure_text(act(10, 'cut', 10, **A_B), act(20, 'isolate', node='C'), view='sequence')
    assert text.index('restored') < text.index('isolate C'), text


def a_removed_server_is_not_said_to_be_in_the_chain():
    report = run({'quorate': 1, 'protocol': 'chain-replication', 'until': '4s', 'nodes': NODES,
                  'script': [act(10, 'pause', 10, node='B')]}, '--events', 'all')
    notes = [e['text'] for e in report['events'] if e['kind'] == 'note' and e['at'] == 'B']
    assert 'is in the chain in epoch 2' not in notes, notes
    assert any('not in the chain' in note for note in notes), notes


def only_a_changed_run_says_so():
    digests = (CASES / 'digests.txt').read_text(encoding='utf-8').split()
    changes = []
    for seed, digest in enumerate(digests[:tap.sample_size(8, len(digests))], start=1):
        report = run({**probe(random_script(seed)), 'saved-with': {'version': '0.3.0'}})
        changes.append(report['digest'] != digest)
        tap.same((seed, 'run-changed' in warnings(report)), (seed, changes[-1]))
    assert any(changes) and not all(changes)


def saving_ends_the_warning():
    old = {**read('cut-ends-early'), 'saved-with': {'version': '0.3.0'}}
    assert 'ran differently' in call('sweep', old, '--seeds', '2', '--failed').stderr
    tap.same(warnings(run(save(old))), [])
    tap.same(warnings(run(read('cut-ends-early'))), [])


def save(scenario):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, 'saved.quorate.json')
        call('run', scenario, '--save', path)
        return json.loads(path.read_text(encoding='utf-8'))


def recording_replays_by_its_own_rules():
    old = read('recording-3')
    for scenario in (old, save(old)):
        report = run(scenario)
        tap.same(report['digest'], old['saved-with']['run'])
        assert 'run-changed' not in warnings(report)
    old['saved-with']['recording-format'] = 4
    assert run(old)['digest'] != old['saved-with']['run']


def remove_at_a_cache_keeps_its_meaning():
    old = read('remove-at-cache')
    for scenario in (old, save(old)):
        report = run(scenario)
        tap.same((report['exit-status'], report['digest'], warnings(report)),
                 (0, old['saved-with']['run'], []))
    del old['saved-with']
    for stamp in ({}, {'saved-with': {'version': '0.3.0'}}, {'saved-with': {'version': '0.20.0'}}):
        assert 'evict x' in [e['text'] for e in run({**old, **stamp}, '--events', 'all')['events']]


if __name__ == '__main__':
    sys.exit(tap.run('/app/faults', [
        *((each_fault_keeps_its_interval, name) for name in OVERLAPS),
        random_scripts_match_the_interval_model, verdicts_are_right,
        random_faults_leave_scripted_ones_alone, scripted_chaos_runs_the_same,
        a_loss_is_blamed_on_its_own_fault, pictures_show_the_cut_that_remains,
        lessons_name_only_repairs_that_take_effect, overlapping_losses_are_distinguished,
        a_partition_accounts_for_every_node,
        history_names_two_way_cuts_and_loss, sequence_ends_a_fault_before_the_next_begins,
        a_removed_server_is_not_said_to_be_in_the_chain,
        only_a_changed_run_says_so, saving_ends_the_warning, recording_replays_by_its_own_rules,
        remove_at_a_cache_keeps_its_meaning,
    ]))
