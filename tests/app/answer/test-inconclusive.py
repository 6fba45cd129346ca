#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What is undecided, skipped or unverifiable is reported as such, and nothing else is."""

import json
import os
import shutil
import sys
from pathlib import Path
from xml.etree import ElementTree

from command import DATA, cli, contains, run_claims
from tap import same

RAFT = {'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': ['A', 'B', 'C']}
CLIENTS = [{'id': 'c', 'workload': {'rate': '10/s', 'start': '400ms'}}]
MODEL = {'model': 'linearizable'}
FALSE_FACT = {'measure': 'sent', 'is': 0, 'scope': 'seed'}


def write(name, value):
    Path(name).write_text(json.dumps(value), encoding='utf-8')
    return name


def scenario(**changes):
    return write('scenario.json', {**RAFT, **changes})


def signs(*words, status):
    lines = cli('run', '--verbose', *words, status=status).out.splitlines()
    return ''.join(line[2] for line in lines if line[:3] in ('  ✓', '  ✗', '  ?', '  –'))


def limit_leaves_expectations_undecided(limit, value):
    file = scenario(until='600s', limits={limit: value},
                    expect=[{'count': {'message': 'AppendEntries'}, 'at-least': 20000}])
    same(signs(file, status=4), '?')
    outcome, = cli('run', file, '-fjson', status=4).json['expectations']
    same([outcome[key] for key in ('met', 'undecided', 'reason')], [False, True, 'cut-short'])
    suites = ElementTree.fromstring(cli('run', file, '-fjunit', status=4).out)
    # Without snapshots, same-state is skipped. The run has no anomaly.
    same((suites.get('failures'), int(suites.get('errors'))), ('0', int(suites.get('tests')) - 2))


def only_final_results_survive_a_limit():
    term, leaders = {'node': 'A', 'field': 'term'}, {'note': 'leader'}
    for sign, expectation in (
        ('?', {'invariant': 'election-safety'}),
        ('?', {'invariant': 'election-safety', 'verdict': 'violated'}),
        ('?', MODEL),
        ('?', {**term, 'is': 1}),
        ('?', {**term, 'is': 1, 'at': '2500ms'}),
        ('✓', {**term, 'is': 0, 'at': '1ms'}),
        ('✗', {**term, 'is': 9, 'at': '2s'}),
        ('?', {'count': leaders, 'is': 1}),
        ('✓', {'count': leaders, 'at-least': 1}),
        ('✗', {'count': leaders, 'is': 0}),
        ('✗', {'count': {**leaders, 'before': '1ms'}, 'is': 1}),
        ('?', {'measure': 'sent', 'at-most': 100000}),
        ('✗', {'measure': 'sent', 'at-most': 1}),
        ('?', {'measure': 'write-latency', 'at-most': '1us'}),
        ('✗', {'measure': 'write-latency', 'statistic': 'max', 'at-most': '1us'}),
        ('✗', {'measure': 'write-latency', 'statistic': 'min', 'at-least': '1s'}),
        ('✗', {'client': 'c', 'nth': 1, 'value': 'never written'}),
        ('?', {'client': 'c', 'nth': 99, 'value': 'never written'}),
    ):
        file = scenario(until='3s', clients=CLIENTS, limits={'time': '2s'}, expect=[expectation])
        status = 3 if sign == '✗' else 4
        same((expectation, signs(file, status=status)), (expectation, sign))
        cli('sweep', file, '--failed', '--seed=1', status=status)


def empty_interval_is_undecided():
    count = {'note': 'leader', 'after': '900ms', 'before': '500ms'}
    same(signs(scenario(expect=[{'count': count, 'is': 0}]), status=4), '?')


def quoted_reads_are_literal():
    values = {'x="-", y=∅': '✓', '"x"="-" y=-': '✓', 'x=-, y=∅': '✓', 'x=∅, y=∅': '✗',
              'x="-", y="-"': '✗', 'x="-" y="-"': '✗', 'x="-", y="∅"': '✗', 'x="-"': '✗'}
    script = [{'at': at, 'do': 'transaction', 'client': 'c', 'key': at, 'value': value}
              for at, value in (('100ms', 'write x -'), ('600ms', 'read x, read y'))]
    file = scenario(protocol='two-phase-commit', options={'isolation': 'snapshot'},
                    clients=[{'id': 'c'}], script=script,
                    expect=[{'client': 'c', 'nth': 2, 'value': value} for value in values])
    same(signs(file, status=3), ''.join(values.values()))


def interleavings_list_untested_models():
    command = ('search', scenario(clients=CLIENTS, expect=[MODEL]), '--every-order', '--depth=2')
    result = cli(*command, '-fjson')
    same((result.json['tested']['expectations'], result.json['skipped']['undecided']),
         ([], ['linearizable']))
    contains(result.err, 'Not tested')
    assert 'runs' not in result.err
    scenario(clients=CLIENTS, expect=[MODEL, {**MODEL, 'key': 'zz'}])
    result = cli(*command, status=4)
    same(result.out, '')
    contains(result.err, 'No operation uses the key “zz”')


def facts_depend_on_effective_values():
    file = scenario(nodes=3, clients=CLIENTS, expect=[FALSE_FACT],
                    script=[{'at': '500ms', 'do': 'write', 'key': 'x', 'value': 'a'}])
    for setting in ('until=1000ms', 'network.loss=0', 'options.pre-vote=false', 'chaos=[]',
                    'network.latency=0.01s', 'network.topology=complete', 'script.0.at=0.5s',
                    'nodes=["n1","n2","n3"]', 'clients.0.timeout=1s', 'limits.events=99999'):
        same(signs(file, '--set', setting, status=3), '✗')
    for setting in ('until=1001ms', 'network.loss=1%', 'options.pre-vote=true', 'seed=2',
                    'network.latency=9ms', 'network.topology=ring', 'script.0.at=0.6s',
                    'script.0.value=b', 'nodes=["n2","n1","n3"]', 'clients.0.timeout=2s',
                    'clients.0.workload.rate=9/s', 'disk.sync=1ms', 'fault=forget-vote'):
        contains(cli('run', file, '-v', '--set', setting).out.split('\n\n')[0],
                 '1 skipped')
    # Saved files contain this hash: if it changes, their facts are no longer checked.
    same(list(cli('script', file).json['saved-with']['facts']), ['9b2a42797d0f62fb'])


def random_action_depends_on_its_spelling():
    file = scenario(expect=[FALSE_FACT], script=[{'at': '500ms', 'do': 'crash', 'node': '@random'}])
    same(signs(file, '--set=script.0.at=0.5s', status=0), '–')


def scripting_keeps_facts():
    for more in ({}, {'chaos': [{'do': 'crash', 'rate': '5/s', 'lasts': '50ms'}]}):
        file = scenario(expect=[FALSE_FACT], **more)
        cli('run', '-', input=cli('script', file).bytes, status=3)
        cli('run', '-', input=cli('script', file, '--seed=2').bytes)


def sweep_counts_missed_faults():
    file = scenario(script=[{'at': '215ms', 'do': 'crash', 'node': '@leader'}])
    missed = sum(cli('run', file, f'--seed={seed}', '-fjson', status=(0, 4))
                 .json['counts']['crash'] == 0 for seed in range(1, 13))
    result = cli('sweep', file, '--seeds=1..12', '--failed', '-fjson', status=4)
    contains(result.err, f'/script/0 did not take effect in {missed} of 12 runs')
    same([warning['runs'] for warning in result.json['warnings']], [missed])
    file = scenario(until='2s', clients=[{'id': 'c', 'workload': {'rate': '500/s', 'start': '1s'}}])
    contains(cli('sweep', file, '--seed=1', '--failed').err, 'workload caused a warning in 1 of 1')


def sweep_names_undecided_seeds():
    file = scenario(until='500ms', clients=CLIENTS, expect=[MODEL])
    outcomes = [cli('run', file, f'--seed={seed}', '-fjson', status=(0, 4)).json['expectations'][0]
                for seed in range(1, 11)]
    seeds = [seed for seed, each in enumerate(outcomes, 1) if each['undecided']]
    command = ('sweep', file, '--seeds=1..10', '--measure=sent')
    contains(cli(*command, status=4).err, f'the first undecided run has seed {seeds[0]}\n')
    report = cli(*command, '--failed', '-fjson', status=4).json
    same([run['seed'] for run in report['undecided-runs']], seeds)
    cli('sweep', file, f'--seed={seeds[0]}', '--measure=sent', status=4)


def unversioned_parts_join_as_unverified():
    def part(index, key):
        return write(f'{index}{key}.json', {'part': index, 'parts': 2, 'of': key * 32,
                                            'content': [[0, index, False, None, [546.0]]]})

    options = ('--seeds=1..2', '--measure=sent', '--join', part(1, 'a'), part(2, 'a'))
    path = DATA / 'scenarios' / 'raft-election.quorate.json'
    for name in ('raft-election', path, shutil.copyfile(path, 'own.json')):
        report = cli('sweep', name, *options, '-fjson').json
        same((report['measures'][0]['mean'], report['tested']['invariants']), (546, []))
        contains([warning['id'] for warning in report['warnings']], 'unverified-scenario')
    for words in ((path, *options[:-1], part(2, 'b')), (path, *options, '--measure=lost'),
                  *((path, *options, f'--seeds={seeds}') for seeds in ('1..1', '2..3', '1..3'))):
        contains(cli('sweep', *words, status=1).err, 'different scenario')
    old = write('old.json', {'part': 1, 'parts': 1, 'of': 'a' * 32, 'content': {'runs': 800}})
    for runs, status in ((400, 1), (800, 0), (1200, 4)):
        cli('search', path, f'--runs={runs}', '--join', old, status=status)


def parts_do_not_depend_on_prose():
    for words in (('sweep', '--failed', '--seed=1'), ('search', '--runs=1')):
        made = cli(*words, scenario(), '--part=1/1', env={**os.environ, 'LANGUAGE': 'de'})
        join = ('--join', write('part.json', made.json))
        cli(*words, scenario(title='New', story=[{'at': '1ms', 'text': 'New'}]), *join)
        for change in ({'until': '2s'}, {'expect': [MODEL]}, {'limits': {'events': 5}}):
            cli(*words, scenario(**change), *join, status=1)


def untested_invariant_is_named():
    for *words, status in (('search', '--runs=1', 0), ('sweep', '--seed=2', '--failed', 3)):
        contains(cli(*words, 'paxos-two-values', status=status).err,
                 'not guaranteed by this scenario): agreement')


def pass_without_a_read_is_reported():
    write_x = {'at': '600ms', 'do': 'write', 'client': 'c', 'key': 'x', 'value': 1}
    read_x = {'at': '800ms', 'do': 'read', 'client': 'c', 'key': 'x'}
    for script in ([write_x], [write_x, read_x]):
        file = scenario(clients=[{'id': 'c'}], script=script,
                        expect=[MODEL, {'invariant': 'election-safety'}])
        for words in (('sweep', file, '--seeds=1..3', '--failed'), ('search', file, '--runs=1')):
            same('could not reveal a consistency' in cli(*words).err, read_x not in script)
            part = write('part.json', cli(*words, '--part=1/1').json)
            for extra in ((), ('--join', part)):
                report = cli(*words, '-fjson', *extra).json
                same(report['writes-only'], 0 if read_x in script else report['runs'])


def disabled_invariant_is_undecided():
    for protocol, invariant, weak, strong in (
        ('quorum-store', 'quorum-overlap', {'read-quorum': 1}, {'read-quorum': 2}),
        ('quorum-store', 'quorum-overlap', {'sloppy-quorum': True}, {}),
        ('quorum-store', 'read-order', {}, {'write-back': True}),
        ('raft', 'read-latest', {'reads': 'local'}, {'reads': 'read-index'}),
        ('primary-backup', 'acknowledged-kept', {'fail-over-loss': 'accepted'}, {}),
        ('causal-broadcast', 'total-order', {}, {'order': 'total'}),
    ):
        def file(options):
            crash = {'at': '1s', 'do': 'crash', 'node': '@primary'}
            return scenario(protocol=protocol, options=options, expect=[{'invariant': invariant}],
                            clients=CLIENTS, until='3s',
                            script=[crash] if protocol == 'primary-backup' else [])

        same(signs(file(strong), status=0), '✓')
        same(signs(file(weak), status=4), '?')
        contains(cli('search', file(weak), '--for', invariant, status=2).err, 'is not checked')
        report = cli('search', file(weak), '--runs=1', '-fjson', status=4).json
        assert invariant not in report['tested']['invariants']
        contains(report['skipped']['disabled'][0], invariant)
        cli('sweep', file(weak), '--failed', '--seed=1', status=4)
        cli('search', file(weak), '--every-order', '--depth=1', status=4)


def search_does_not_waive_guarantees():
    file = scenario(protocol='primary-backup', clients=CLIENTS + [{**CLIENTS[0], 'id': 'd'}],
                    options={'replication': 'synchronous', 'reads': 'lease'}, expect=[MODEL])
    cli('search', file, '--runs=400', '--set=until=3s')


def overridden_setting_is_reported():
    for settings, count in ((['seed=1,2'], 1), (['until=1s', 'until=2s'], 1), (['until=2s'], 0)):
        options = [f'--set={setting}' for setting in settings]
        same(cli('sweep', scenario(), '--failed', '--seed=1', *options).err.count('no effect'),
             count)
    contains(cli('run', scenario(), '--within=1s', '--save=saved.json', status=2).err,
             'cannot store')
    assert not Path('saved.json').exists()


def decided_expectation_has_a_verdict():
    expect = [{'measure': 'sent', 'at-least': 1}, {'measure': 'sent', 'is': 0}]
    report = cli('run', scenario(expect=expect), '-fjson', status=3).json
    same([each['verdict'] for each in report['expectations']], ['holds', 'violated'])


def initial_command_of_another_form_warns():
    for protocol, entry in (('raft', lambda text: [1, text]), ('multi-paxos', lambda text: text)):
        for value, is_valid in (('a = b', False), ('a b', False), ('"a = b"', True)):
            file = scenario(protocol=protocol, clients=[{'id': 'c'}],
                            initial={'@all': {'log': [entry('x = ' + value)]}},
                            script=[{'at': '600ms', 'do': 'read', 'client': 'c', 'key': 'x'}],
                            expect=[{'client': 'c', 'nth': 1, 'value': 'a = b'}])
            same('double quotes' in cli('run', file, status=0 if is_valid else 3).err, not is_valid)


def undecided_invariant_is_not_said_to_hold():
    file = scenario(options={'reads': 'local'}, expect=[{'invariant': 'read-latest'}])
    result = cli('sweep', file, '--seeds=1..2', '--failed', status=4)
    contains(result.err, '2 of 2 runs undecided', '“read-latest” is not checked')


sys.exit(run_claims('/app/inconclusive', [
    (limit_leaves_expectations_undecided, 'events', 4),
    (limit_leaves_expectations_undecided, 'memory', '1MiB'),
    only_final_results_survive_a_limit, empty_interval_is_undecided, quoted_reads_are_literal,
    interleavings_list_untested_models, facts_depend_on_effective_values,
    random_action_depends_on_its_spelling, scripting_keeps_facts, sweep_counts_missed_faults,
    sweep_names_undecided_seeds, unversioned_parts_join_as_unverified,
    parts_do_not_depend_on_prose, untested_invariant_is_named, pass_without_a_read_is_reported,
    initial_command_of_another_form_warns, decided_expectation_has_a_verdict,
    disabled_invariant_is_undecided, undecided_invariant_is_not_said_to_hold,
    search_does_not_waive_guarantees, overridden_setting_is_reported,
], sample_step=2))
