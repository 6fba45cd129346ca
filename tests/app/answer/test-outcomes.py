#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Evidence, expected violations, wall clocks and seeds that change nothing."""

import json
import random
import re
import sys
from pathlib import Path

import generator
from command import DATA, cli, contains, run_claims, write_variant
from tap import same

ANY = (0, 3, 4)
SAME_EVENTS = 'All seeds gave the same events'


def read(path):
    return json.loads(Path(path).read_bytes())


def write(scenario, name='s.json'):
    Path(name).write_text(json.dumps({'quorate': 1, **scenario}))
    return name


def text(*words, **options):
    return ' '.join(cli(*words, **options).out.split())


def refused_read_tells_the_fix_from_the_bug():
    file = 'refused-read.json'
    cli('run', file, '--set=options.reads=local', status=3)
    contains(text('run', file), 'Linearizability holds, as expected', 'for “read x”')
    assert 'Caveat' not in text('run', file)
    cli('run', write_variant('s.json', file, expect=[{'invariant': 'read-latest'}]))
    # C is the leader under some seeds, and then leaves the read unanswered.
    for timeout in ('1s', '1min'):
        for seed in range(1, 7):
            cli('run', file, f'--seed={seed}', f'--set=clients.1.timeout={timeout}')
    report = cli('sweep', file, '--failed', '--seeds=1..6', '-fjson').json
    same((report['passed'], report['writes-only']), (6, 0))
    for protocol in ('multi-paxos', 'quorum-store'):
        cli('run', write_variant('s.json', file, protocol=protocol))


def read_that_tests_nothing_is_no_evidence():
    for settings in (['script.0.do=crash'], ['script.2.key=unwritten'], ['script.2.off=true'],
                     ['script.0.off=true', 'until=2000.7ms'], ['expect.0.model=monotonic-reads']):
        report = cli('run', 'refused-read.json', *(f'--set={each}' for each in settings), '-fjson',
                     status=4).json
        assert report['expectations'][0]['unexercised'], settings


def operation_of_another_data_type_is_no_evidence():
    cli('run', write({'protocol': 'replicated-register', 'nodes': ['A', 'B'], 'until': '2s',
                      'clients': ['alice'], 'expect': [{'invariant': 'no-resurfacing'}],
                      'script': [{'at': '1s', 'do': 'add', 'client': 'alice', 'value': 1}]}),
        status=4)


def unexercised_scenario_keeps_its_statuses():
    file = write({'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'], 'until': '1s',
                  'expect': [{'invariant': 'quorum-overlap'}]})
    cli('run', file, status=4)
    cli('sweep', file, '--failed', '--seeds=1..2', status=4)
    cli('sweep', file, '--measure=sent', '--seeds=1..2', status=4)


def bundled_bugs_pass_once_removed():
    files = []
    for path in sorted(DATA.glob('scenarios/*.quorate.json')):
        scenario = read(path)
        if 'fault' not in scenario:
            continue
        fixed = {key: value for key, value in scenario.items()
                 if key not in ('fault', 'story', 'lesson', 'figures', 'task')}
        for i, each in enumerate(scenario['expect']):
            if each.pop('verdict', None) == 'violated':
                each['scope'] = 'guarantee'
                files.append(write({**fixed, 'expect': [each]}, f'{i}-{path.name}'))
    assert len(files) >= 43
    for file in files:
        cli('run', file, '-fjson')
    contains(text('run', '0-raft-commit-earlier-term.quorate.json', '-v'), '1 expectation met')


def alerts(*words, status):
    report = cli('monitor', *words, '--fail-on-alert', '-fjson', status=status).json
    return {each['id']: each['expected'] for each in report['violation-alerts']}


def expected_violation_is_listed_without_failing():
    name = 'best-effort-time-to-live'
    assert alerts(name, status=0)['linearizable']
    alerts(name, '--model=linearizable', status=0)
    alerts(name, '--threshold=1ms', status=3)
    contains(text('monitor', name), 'As expected, linearizable is violated')


def expected_violation_hides_no_other():
    expected = {'model': 'linearizable', 'verdict': 'violated', 'key': 'x'}
    options = ['--set=options.reads=local']
    for expect in ([expected, {'model': 'linearizable'}], [{'model': 'linearizable'}, expected]):
        file = write_variant('s.json', 'refused-read.json', expect=expect)
        same(alerts(file, *options, status=3), {'linearizable': False})
    file = write_variant('s.json', 'refused-read.json', expect=[expected])
    same(alerts(file, *options, status=0), {'linearizable': True})
    same(alerts(file, *options, '--model=linearizable', status=3), {'linearizable': False})


def monitor_accepts_the_violations_that_run_accepts():
    def holds(case):
        found = cli('monitor', case.path, '--model=linearizable', '-fjson', status=ANY).json
        expect = [{each['kind']: each['id'], 'verdict': 'violated'}
                  for each in found['violation-alerts']]
        if expect:
            file = write({**case.scenario, 'expect': expect})
            cli('run', file, '-fjson')
            alerts(file, status=3 if found['alerts'] or found['safety-alerts']
                   else 4 if found['undecided-writes'] else 0)
            expect[0]['verdict'] = 'holds'
            alerts(write({**case.scenario, 'expect': expect}), status=3)
    generator.check(holds, 21)


def only_measures_with_samples_are_reported():
    def holds(case):
        measures = cli('run', case.path, '-fjson', status=ANY).json['measures']
        assert all(each['count'] > 0 for each in measures.values()), measures
    generator.check(holds, 21)
    # The reads of siblings have no known age.
    measures = cli('run', 'start/multi-value-register', '-fjson').json['measures']
    same(['read-latency' in measures, 'read-staleness' in measures], [True, False])
    for name in ('swim-crash', 'phi-accrual'):
        measures = cli('run', name, '-fjson').json['measures']
        same((measures['read-staleness']['count'], measures['read-staleness']['max']),
             (measures['read-latency']['count'], 0))


def slow_clock_loses_its_write_only_if_raw():
    file = 'slow-clock.json'
    for options in ([], ['--verbose']):
        contains(text('run', file, *options), 'timestamps never decrease, which saved 1 write.',
                 '“220” at watch (timestamp 3 min) would lose to “100” (timestamp 6 min)')
    for setting in ('nodes.1.clock.offset=-1min', 'options.clock=hybrid', 'options.interval=1h'):
        assert 'saved' not in text('run', file, f'--set={setting}'), setting
    cause = 'timestamp, 3 min, was too old: watch kept “100”, whose timestamp is 6 min'
    for setting in ('--set=options.clock=raw-wall', '--set=fault=clock-as-is'):
        contains(text('run', file, setting, status=3), cause)
        contains(text('check', file, setting, '-mlinearizable', '--explain', status=3), cause)
        contains(text('monitor', file, setting, status=3), cause)
    contains(text('describe', 'replicated-register'), 'timestamps never decrease', 'raw-wall')


def lost_write_is_drawn_although_the_model_holds():
    offline = {'at': '5min', 'do': 'isolate', 'node': 'watch', 'lasts': '210s'}
    file = write_variant('s.json', 'slow-clock.json',
                         script=[offline, *read('slow-clock.json')['script']])
    for clock in ('--set=options.clock=wall', '--set=options.clock=raw-wall'):
        contains(text('run', file, clock), 'timestamp, 3 min, was too old')
        contains(text('export', file, clock, '-fsvg', '-o', '-'), 'at 8 min but lost')


def wall_clocks_follow_their_definitions(seed):
    """Each write reaches every node before the next, unless the nodes are partitioned."""
    pick = random.Random(seed)
    offsets = {node: pick.choice([0, 0, 1, -1, -2, 3, -60])
               for node in pick.sample(['paris', 'berlin', 'n10', 'n9', 'Oslo'], 3)}
    tick, is_apart = pick.choice([1, 1, 4]), seed % 3 == 0
    writes = [(at, pick.choice(list(offsets))) for at in range(1, pick.randint(3, 7))]
    stamps = [((at + offsets[node]) // tick, node) for at, node in writes]
    n_lost = sum(any(other >= stamp and (not is_apart or other[1] == stamp[1])
                     for other in stamps[:i]) for i, stamp in enumerate(stamps))
    file = write({
        'protocol': 'replicated-register', 'until': '9s',
        'options': {'clock': 'raw-wall', 'resolution': f'{tick}s', 'fanout': 2,
                    'sync': pick.choice(['state', 'delta'])},
        'nodes': [{'id': node, 'clock': {'offset': f'{by}s'}} for node, by in offsets.items()],
        'clients': [{'id': f'at-{node}', 'at': node} for node in offsets],
        'script': [{'at': '0s', 'do': 'partition', 'groups': [[node] for node in offsets],
                    'lasts': '7s', 'off': not is_apart},
                   *({'at': f'{at}s', 'do': 'write', 'client': f'at-{node}', 'value': f'v{at}'}
                     for at, node in writes)],
        'expect': [{'node': '@all', 'field': 'store', 'key': 'x',
                    'is': f'v{stamps.index(max(stamps)) + 1}'},
                   {'invariant': 'no-lost-write', 'verdict': 'violated' if n_lost else 'holds'}]})
    # After a partition, the last write can also lose to one that its node did not know.
    same("The write's timestamp" in text('run', file), n_lost > 0 or max(stamps) != stamps[-1])
    same({each['missing-versions'] for each in cli('monitor', file, '-fjson').json['replicas']},
         {0})
    saved = re.search(r'saved (\d+) write', text('run', file, '--set=options.clock=wall',
                                                 status=ANY))
    same(int(saved[1]) if saved else 0, n_lost)


def raw_clocks_converge():
    def holds(case):
        scenario = {**case.scenario, 'expect': []}
        options = scenario.get('options', {})
        if 'fault' not in scenario and options.get('type') in (None, 'last-writer-wins'):
            scenario['options'] = {**options, 'clock': 'raw-wall', 'resolution': '1s'}
            assert set(alerts(write(scenario), status=ANY)) <= {'no-lost-write'}
    generator.check(holds, 10, 100, ['replicated-register'])


def identical_seeds_are_reported():
    sweep = ['sweep', 'identical-seeds.json', '--seeds=1..4']
    for options in (['--failed'], ['--measure=sent'], ['--measure=sent', '-ftsv']):
        contains(cli(*sweep, *options).err, SAME_EVENTS)
    assert SAME_EVENTS not in cli(*sweep[:2], '--seed=1', '--failed').err
    # The seed changes only the deadlines of timers that never fire.
    contains(cli('sweep', 'raft-figure-8', '--seeds=1..3', '--failed').err, SAME_EVENTS)
    # A restarted node numbers its requests at random.
    crash = '--set=script=[{"at":"1s","do":"crash","node":"A","lasts":"1s"}]'
    contains(cli(*sweep, crash, '--failed', status=ANY).err, SAME_EVENTS)
    # The random operations stay queued behind the scripted one.
    file = write({'protocol': 'quorum-store', 'nodes': ['A'], 'until': '900ms',
                  'clients': [{'id': 'c', 'at': 'A', 'workload': {'rate': '20/s'}}],
                  'script': [{'at': '0s', 'do': 'crash', 'node': 'A'},
                             {'at': '0s', 'do': 'read', 'client': 'c'}]})
    contains(cli('sweep', file, '--seeds=1..5', '--failed', status=3).err, SAME_EVENTS)


def each_setting_is_compared_also_across_parts():
    sweep = ['sweep', 'identical-seeds.json', '--seeds=1..3', '--failed', '-fjson',
             '--set=network.latency=1ms,{"uniform":["1ms","2ms"]},2ms']
    whole = cli(*sweep)
    same(whole.json['identical-seeds'],
         [{'set': {'network.latency': each}, 'runs': 3} for each in ('1ms', '2ms')])
    contains(whole.err, f'{SAME_EVENTS} for 2 of 3 settings', '  network.latency=2ms\n')
    for n in (2, 4):
        parts = [f'part-{k}.json' for k in range(n)]
        for k, part in enumerate(parts, start=1):
            Path(part).write_bytes(cli(*sweep, f'--part={k}/{n}').bytes)
        joined = cli(*sweep, '--join', *parts)
        same((joined.out, joined.err), (whole.out, whole.err))
    for damaged in (7, [], [1, 2, 3]):
        write_variant(parts[0], parts[0], **{'event-digests': damaged})
        contains(cli(*sweep, '--join', *parts, status=1).err, parts[0])


def sweep_agrees_with_the_listed_events():
    def holds(case):
        first, second = (cli('run', case.path, f'--seed={seed}', '--events=all', '-fjson',
                             status=ANY).json['events'] for seed in (1, 2))
        report = cli('sweep', case.path, '--seeds=1..2', '--failed', '-fjson', status=ANY).json
        same(bool(report['identical-seeds']), first == second)
    generator.check(holds, 10, 105)


sys.exit(run_claims('/app/outcomes', [
    refused_read_tells_the_fix_from_the_bug,
    read_that_tests_nothing_is_no_evidence,
    operation_of_another_data_type_is_no_evidence,
    unexercised_scenario_keeps_its_statuses,
    bundled_bugs_pass_once_removed,
    expected_violation_is_listed_without_failing,
    expected_violation_hides_no_other,
    monitor_accepts_the_violations_that_run_accepts,
    only_measures_with_samples_are_reported,
    slow_clock_loses_its_write_only_if_raw,
    *((wall_clocks_follow_their_definitions, seed) for seed in generator.seeds(9, 90)),
    lost_write_is_drawn_although_the_model_holds,
    raw_clocks_converge,
    identical_seeds_are_reported,
    each_setting_is_compared_also_across_parts,
    sweep_agrees_with_the_listed_events,
]))
