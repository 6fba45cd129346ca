#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The command "test", the Gossip Glomers stages, and searches and pictures of programs."""

import json
import os
import re
import shlex
import shutil
import sys
from pathlib import Path

import protocol_table
import tap
from command import DATA, cli, contains, run_claims, write_variant
from tap import same

NODE = str(Path(os.environ['G_TEST_BUILDDIR'], 'core', 'extern', 'node'))
PYTHON_NODE = str(Path(__file__).resolve().parents[2] / 'core' / 'extern' / 'node.py')
ECHO = '-w echo --node-count 1 --time-limit 1 --rate 20'
BROADCAST = '-w broadcast --node-count 3 --time-limit 1 --rate 20'
PARTITIONS = BROADCAST + ' --nemesis partition --nemesis-interval 0.3'
WORKLOADS = ['echo', 'unique-ids', 'broadcast', 'g-set', 'g-counter', 'pn-counter', 'lin-kv',
             'kafka', 'txn-list-append', 'txn-rw-register']

# The command lines of the challenges, without --bin.
KAFKA = '-w kafka --concurrency 2n --time-limit 20 --rate 1000'
TXN = '-w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --availability total'
EFFICIENT = '-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100'
STAGES = {
    '1': '-w echo --node-count 1 --time-limit 10',
    '2': '-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total '
         '--nemesis partition',
    '3a': '-w broadcast --node-count 1 --time-limit 20 --rate 10',
    '3b': '-w broadcast --node-count 5 --time-limit 20 --rate 10',
    '3c': '-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition',
    '3d': EFFICIENT,
    '3e': EFFICIENT,
    '4': '-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition',
    '5a': KAFKA + ' --node-count 1',
    '5b': KAFKA + ' --node-count 2',
    '5c': KAFKA + ' --node-count 2',
    '6a': TXN + ' --node-count 1 --consistency-models read-uncommitted',
    '6b': TXN + ' --node-count 2 --consistency-models read-uncommitted --nemesis partition',
    '6c': TXN + ' --node-count 2 --consistency-models read-committed --nemesis partition',
}


def test(options, *more, status=0):
    result = cli('test', '--bin', NODE, *options.split(), *more, status=(0, 1, 2, 3, 4))
    if 'not reproducible' in result.err:
        raise tap.Skip('ptrace is not allowed here')
    assert result.status in (status if isinstance(status, tuple) else (status,)), \
        result.out + result.err
    return result


def load(path):
    return json.loads(Path(path).read_bytes())


def scenario_of(options):
    """The program exits at once, which keeps the run short."""
    cli('test', '--bin', 'true', '--save', 'made.json', *options.split(), status=(3, 4))
    return load('made.json')


def rate_of(scenario):
    return round(sum(float(each['workload']['rate'][:-2]) for each in scenario['clients']), -1)


def has_the_defaults_of_maelstrom():
    made = scenario_of('')
    same(made['options'], {'workload': 'lin-kv'})
    same([node['id'] for node in made['nodes']], ['n1', 'n2', 'n3', 'n4', 'n5'])
    same([(each['at'], each['timeout'], each['workload']['rate'], each['workload']['stop'])
          for each in made['clients']], [(f'n{i}', '1s', '1/s', '1m') for i in range(1, 6)])
    assert 'script' not in made
    contains([each.get('model') for each in made['expect']], 'linearizable')


def options_reach_the_scenario():
    made = scenario_of('-w txn-list-append --nodes a,b -n c --concurrency 4 --time-limit 1 '
                       '--latency 7 --latency-dist uniform --key-count 3 --max-txn-length 2 '
                       '--max-writes-per-key 5 --availability 0.5 --seed 9 '
                       '--consistency-models serializable,strong-session-snapshot-isolation')
    same([each['at'] for each in made['clients']], ['a', 'b', 'c', 'a'])
    same(made['network']['latency'], {'uniform': ['0s', '14ms']})
    same(made['options'], {'workload': 'txn-list-append', 'key-count': 3, 'max-txn-length': 2,
                           'max-writes-per-key': 5})
    same([each.get('model', each.get('at-least')) for each in made['expect'][3:]],
         ['serializable', 'strong-session-snapshot-isolation', 0.5])
    same(made['seed'], 9)


def refuses_by_name():
    for option in ('--nodes-file x', '--no-ssh', '--username=x', '--leave-db-running', '--bogus',
                   '--nemesis kill', '--workload queue', '--node-count 0', '--node-count 101',
                   '--concurrency n', '--concurrency 0n', '--rate nan', '--rate -1', '--latency 1s',
                   '--time-limit 0', '--availability 2', '--topology ring', '--latency-dist normal',
                   '--test-count 0', '--consistency-models cursor-stability', '--key-count 0'):
        contains(test('-w txn-rw-register ' + option, status=2).err, re.split('[ =]', option)[0])
    contains(cli('test', '-w', 'echo', status=2).err, '--bin')
    contains(cli('test', '--bin', './missing', status=1).err, 'missing')
    contains(test(ECHO, '--topology', 'line').err, 'no effect', '--topology')
    contains(test(ECHO, '–-nemesis').err, 'passed to the program')


def examples_of_the_help_pass():
    # The file must take precedence over any "node" in PATH.
    shutil.copy(NODE, 'node')
    test(ECHO, '--bin', 'node')
    contains(test(ECHO, '--bin', 'node', '--save', 'node', status=1).err, 'refusing to overwrite')
    for line in cli('test', '--help').out.replace('\\\n', '').split('\n\n')[-1].splitlines()[1:]:
        assert cli(*shlex.split(line)[1:]).out.startswith('Passed')


def a_failure_is_saved_and_replays():
    shutil.rmtree('store', ignore_errors=True)
    report = test(PARTITIONS, '--test-count', '2', '--format', 'json').json
    same((report['tests'], report['seed'], report.get('saved')), (2, 2, None))
    assert not Path('store').exists()

    result = test(PARTITIONS, '--test-count', '3', 'once', status=3)
    saved, = Path('store').iterdir()
    assert result.out.startswith('Failed: invalid response from'), result.out
    contains(result.out, f'quorate {saved}', 'test 1 of 3')
    contains(result.out, cli('run', str(saved), '--format', 'json', status=3).json['digest'])


def negligent(workload, options, status):
    """The program acknowledges every request and stores nothing."""
    return test(f'-w {workload} --node-count 1 {options}', '--bin',
                str(Path(NODE).with_name('negligent')), workload, 'forget', status=status)


def a_test_without_requests_is_undecided(workload):
    for rate in ('0', '0.00001'):
        result = negligent(workload, f'--time-limit 1 --rate {rate}', 4)
        assert re.match(r'Inconclusive\. .+\nConsistency .+ is undecided', result.out,
                        re.DOTALL), result.out
        assert not re.search(r'answers +holds', result.out), result.out


def a_check_without_evidence_is_undecided():
    contains(test(ECHO, '--rate', '1e-9', status=2).err, '--rate must be 0 or at least 0.000001')
    test(BROADCAST, '--save', 'whole.json')
    clients = [{'id': 'c1', 'at': 'n0'}]
    add = {'at': '10ms', 'do': 'add', 'client': 'c1', 'key': 'messages', 'value': '1'}
    read = {'at': '20ms', 'do': 'read', 'client': 'c1', 'key': 'messages'}
    for script, reason in (([read], 'no write was acknowledged'), ([add], 'no read succeeded'),
                           ([add, read], 'no final read succeeded')):
        write_variant('part.json', 'whole.json', clients=clients, script=script, until='2s')
        contains(cli('run', '-v', 'part.json', '--program', NODE, status=4).out,
                 f'An invariant is undecided: {reason}')


def periodic_gossip_is_no_storm(period):
    """If the period divides the latency, timers expire just as messages arrive."""
    for latency in (50, 100, 101):
        test(f'-w broadcast --node-count 5 --time-limit 1 --rate 2 --latency {latency}',
             f'every={period}')


def reports_traffic_and_latency():
    # Each broadcast goes straight to the other two nodes, and takes 100 ms to reach them.
    result = test(BROADCAST, '--rate', '200', '--latency', '100', '--log-stderr', '-f', 'json',
                  'once')
    measures = {name: each['max'] for name, each in result.json['measures'].items()}
    n_broadcasts = len(re.findall(r' n\d: .*got \d+', result.err))
    same(round(measures['messages-per-operation'] * result.json['counts']['invoke']),
         2 * n_broadcasts)
    assert 80e6 < measures['stable-latency-max'] <= 100e6, measures


def messages_are_counted_until_the_final_reads():
    """The final reads follow 1 s of load and 10 s of recovery, so three nodes gossip five times."""
    result = test(BROADCAST, '--log-stderr', '-f', 'json', 'every=2000')
    n_broadcasts = len(re.findall(r' n\d: .*got \d+', result.err))
    same(round(result.json['measures']['messages-per-operation']['max']
               * result.json['counts']['invoke']), 2 * n_broadcasts + 3 * 2 * 5)


def partitions_have_the_shapes_of_jepsen():
    script = scenario_of('-w echo --node-count 7 --rate 0 --time-limit 60 --nemesis partition '
                         '--nemesis-interval 1')['script']
    same(script[0]['at'], '0s')
    same({len(each['groups'][0]) for each in script if 'groups' in each}, {1, 2, 3})
    cuts = [each for each in script if each['do'] == 'cut']
    ring = [(each['from'], each['to']) for each in cuts if each['at'] == cuts[0]['at']]
    views = {frozenset(other for link in ring if node in link for other in link if other != node)
             for node in (f'n{i}' for i in range(7))}
    assert len(views) == 7 and all(0 < len(unreachable) <= 3 for unreachable in views), views


def too_many_partitions_are_refused():
    contains(test('-w echo --node-count 100 --time-limit 3600 --nemesis partition '
                  '--nemesis-interval 0.5', status=2).err, '/script', 'at most 100000')


def stage_matches_its_command_line(stage):
    def outline(scenario):
        return (scenario['options']['workload'], len(scenario['clients']), rate_of(scenario),
                [node['id'] for node in scenario['nodes'] if re.fullmatch(r'n\d+', node['id'])],
                scenario['network']['latency'] == '100ms', 'script' in scenario,
                scenario.get('ending') or scenario['clients'][0]['workload']['stop'],
                {each.get('invariant') or each.get('model') or 'total availability'
                 for each in scenario['expect'] if 'scope' in each})

    manual = Path(DATA, 'help/your-system/maelstrom.md').read_text(encoding='utf-8')
    name = re.search(rf'^\| {stage} \| `(\S+)`', manual, re.M)[1]
    bundled = load(Path(DATA, 'scenarios', 'programs', name + '.quorate.json'))
    contains(bundled['summary'], f'challenge {stage} of')
    same(outline(bundled), outline(scenario_of(STAGES[stage])))


def search(path, *words, status):
    return cli('search', path, '--runs', '30', '-j', '1', *words, status=status)


def search_spares_clients_unless_asked():
    test(ECHO, '--save', 'echo.json')
    contains(search('echo.json', '--program', NODE, status=0).err, 'varied only the seed')
    search('echo.json', '--faults', 'loss', '--program', NODE, status=3)


def search_skips_performance_targets():
    test(BROADCAST, '--save', 'whole.json')
    target = {'measure': 'stable-latency-max', 'at-most': '5ms'}
    write_variant('target.json', 'whole.json', expect=[target], until='2.5s',
                  ending={'at': '1s', 'wait': '1s'})
    cli('run', 'target.json', '--program', NODE)
    contains(search('target.json', '--program', NODE, status=0).err, 'stable-latency-max')


def shrinking_keeps_the_workload():
    test(BROADCAST, '--topology', 'line', '--save', 'whole.json', 'once')
    search('whole.json', '-o', 'found.json', '--program', NODE, 'once', status=3)
    found = load('found.json')
    same(found['options'], {'workload': 'broadcast', 'topology': 'line'})
    same(len([each for each in found['script'] if each['do'] != 'add']), 1)
    contains(found['summary'], 'acknowledged values are missing')


def shrinking_keeps_an_option_that_selects_the_failure():
    """With the default of "reads", this bug causes a stale read at another node."""
    rows = protocol_table.load('chain-replication')['searches']
    scenario = next(row['scenario'] for row in rows if row['faults'][0] == 'ack-at-head')
    Path('chain.json').write_text(json.dumps(
        {'quorate': 1, 'fault': 'ack-at-head', 'protocol': 'chain-replication', **scenario}))
    same(search('chain.json', status=3).json['options'], {'reads': 'any'})


def many_runs_warn_if_they_may_not_repeat():
    test(ECHO, '--time-limit', '0.1', '--rate', '50', '--save', 'echo.json')
    write_variant('short.json', 'echo.json', until='200ms')
    for command in (['sweep', '--seeds', '1..2', '--failed'], ['search', '--runs', '2']):
        result = cli(*command, 'short.json', '--program', NODE, status=(0, 3, 4),
                     env={**os.environ, 'QUORATE_WALL_CLOCK': '1'})
        same(result.err.count('is not reproducible'), 1)
    contains(cli('sweep', 'echo.json', '--seeds', '1..2', '--failed', '--program', NODE).err,
             'Passed: 2 of 2 runs')


def pictures_explain_the_failed_check():
    """In this recording, a partition keeps the value 2 from n2."""
    def picture(view, name='program-lost-broadcast'):
        return cli('export', name, '--view', view, '-o', '-').out

    contains(picture('spread'), '2 of 3 nodes updated', 'value 2,', 'n0 informed n1')
    contains(picture('history'), '“nothing-lost” is violated', 'add 2 to messages', 'read messages')
    test(PARTITIONS, '--save', 'passed.json')
    contains(picture('spread', 'passed.json'), '3 of 3 nodes updated')
    contains(picture('history', 'passed.json'), 'invariants hold')
    for name in ('program-lost-broadcast', 'passed.json'):
        for view in ('history', 'sequence', 'space-time'):
            assert 'inearizab' not in picture(view, name), (name, view)
    test(ECHO, '--save', 'echo.json')
    assert not {'spread', 'models'} & set(cli('views', 'echo.json').out.split())
    contains(picture('history', 'echo.json'), 'invariants hold', 'c1: echo Please echo')
    assert 'transaction' not in cli('run', 'echo.json', '--events', 'all').out


def marked_requests(path):
    assert 'models' not in cli('views', path).out
    picture = cli('export', path, '--view', 'history', '-o', '-').out.replace('&quot;', '"')
    return sorted(set(re.findall(r'c1: ([^<]*?), [^<]*operation (\d) of the violation', picture)),
                  key=lambda mark: mark[1])


def picture_marks_both_requests_for_an_id():
    negligent('unique-ids', '--time-limit 1 --rate 30 --save ids.json', 3)
    (first, _), (second, _) = marked_requests('ids.json')
    assert first == second and first.startswith('generate → '), (first, second)


def kafka_violation_names_its_key_and_requests():
    report = test('-w kafka --node-count 1 --time-limit 1 --rate 30 --save log.json', '--bin',
                  os.environ['QUORATE_TEST_PYTHON'], PYTHON_NODE, 'kafka', 'skip', status=3).out
    key, message = re.search(r'key “(\d+)”: the poll .* skipped message (\d+)', report).groups()
    (send, _), (poll, _) = marked_requests('log.json')
    assert send.startswith(f'send {message} (key {key}) → '), send
    assert re.match(rf'poll {{.*"{key}":\d+.*}} → ', poll), poll


def search_warns_of_an_oversized_recording():
    """To save time, the program writes incompressible noise only in the run that is recorded."""
    code = """if True:
        import base64, random, sys, time
        with open(sys.argv[1], 'ab') as starts:
            starts.write(b'.')
            size = 3_300_000 if starts.tell() == int(sys.argv[2]) else 0
        for i in range(12):
            print('quorate:', base64.b64encode(random.randbytes(size)), file=sys.stderr)
            time.sleep(0.001)"""
    starts = Path('starts').resolve()

    def attempt(noisy_start):
        starts.write_bytes(b'')
        result = cli('search', 'noise.json', '--runs', '1', '-j', '1', '--program',
                     os.environ['QUORATE_TEST_PYTHON'], '-S', '-c', code, str(starts),
                     str(noisy_start), status=3)
        return 'too large to keep' in result.err, 'recording' in result.json['saved-with']

    test(ECHO)
    Path('noise.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'program', 'until': '50ms', 'options': {'stderr': False},
        'nodes': [{'id': 'n0'}]}))
    same(attempt(0), (False, True))
    same(attempt(starts.stat().st_size), (True, False))


sys.exit(run_claims('/app/maelstrom', [
    has_the_defaults_of_maelstrom, options_reach_the_scenario, refuses_by_name,
    examples_of_the_help_pass, a_failure_is_saved_and_replays, reports_traffic_and_latency,
    messages_are_counted_until_the_final_reads, partitions_have_the_shapes_of_jepsen,
    *[(a_test_without_requests_is_undecided, workload) for workload in WORKLOADS],
    a_check_without_evidence_is_undecided,
    *[(stage_matches_its_command_line, stage) for stage in STAGES],
    search_spares_clients_unless_asked, search_skips_performance_targets,
    shrinking_keeps_the_workload, shrinking_keeps_an_option_that_selects_the_failure,
    many_runs_warn_if_they_may_not_repeat, pictures_explain_the_failed_check,
    picture_marks_both_requests_for_an_id, kafka_violation_names_its_key_and_requests,
    *tap.full_only(too_many_partitions_are_refused, search_warns_of_an_oversized_recording,
                   *[(periodic_gossip_is_no_storm, period) for period in (10, 25, 30)]),
], sample_step=2))
