#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Recordings of real databases open as runs, and the monitor invents nothing from their polls."""

import gzip
import json
import random
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

from command import cli, contains, run_claims, verdicts
from tap import same

MS = 10**6
NO_ANSWER = ('unknown', None, None)


class Cluster:
    """The true states of some nodes, which polls then observe. Times are in milliseconds."""

    def __init__(self, nodes='AB', database='postgresql'):
        self.nodes, self.database, self.events = nodes, database, []
        self.states = {node: [(0, 'backup' if node != 'A' else 'primary', 1, {})] for node in nodes}

    def state(self, node, time):
        return [each for each in self.states[node] if each[0] <= time][-1][1:]

    def change(self, node, time, role=None, epoch=None, **values):
        old = self.states[node][-1]
        merged = {key: value for key, value in {**old[3], **values}.items() if value is not None}
        self.states[node].append((time, role or old[1], epoch or old[2], merged))

    def add(self, kind, time, **members):
        self.events.append({'type': kind, 'time': round(time * MS), **members})

    def call(self, time, node, f, outcome='ok', result=None, client='alice', took=2, **members):
        self.add('invoke', time, process=client, node=node, f=f, **members)
        self.add(outcome, time + took, process=client,
                 **({'value': result} if outcome == 'ok' else {'error': 'timeout'}))

    def write(self, time, node, value, key='x', **options):
        self.call(time, node, 'write', key=key, value=value, **options)
        self.change(node, time + 1, **{key: value})

    def crash(self, node, time):
        self.add('fault', time, f='crash', node=node)
        self.change(node, time, role='silent')

    def pause(self, node, start, stop, hangs):
        """If the pause hangs a poll, that poll is answered 3 ms after the pause."""
        role = self.states[node][-1][1]
        self.add('fault', start, f='pause', node=node)
        self.change(node, start, role='hung' if hangs else 'silent')
        if stop is not None:
            self.add('fault', stop, f='resume', node=node)
            self.change(node, stop, role=role)

    def polls(self, node, end, rng):
        def sample(time, asked, state):
            return {'type': 'sample', 'time': round(time * MS), 'node': node,
                    'asked': round(asked * MS), 'role': state[0],
                    **({} if state == NO_ANSWER else {'epoch': state[1], 'values': state[2]})}

        asked, last, confirmed = 0, None, None
        while asked < end - 4:
            time = asked + rng.uniform(.1, 4)
            state = self.state(node, rng.uniform(asked, time))
            if state[0] == 'hung':
                time = 3 + min((each[0] for each in self.states[node] if each[0] > time),
                               default=end)
                if time > end:
                    break
                state = self.state(node, time)
            state = NO_ANSWER if state[0] == 'silent' else state
            if state != last:
                yield {**sample(time, asked, state),
                       **({} if last is None else {'unchanged': round(confirmed * MS)})}
            last, confirmed, asked = state, asked, max(time, asked + rng.uniform(15, 20))
        if last != NO_ANSWER:
            yield sample(end, confirmed, last)

    def lines(self, end, seed=1):
        rng = random.Random(seed)
        samples = [each for node in self.nodes for each in self.polls(node, end, rng)]
        return [*sorted(self.events + samples, key=lambda each: each['time']),
                {'type': 'end', 'time': end * MS}]


def text_of(*runs, nodes='AB', database='postgresql', **header):
    lines = [{'quorate-recording': 1, 'database': database, 'name': 'PostgreSQL',
              'version': '15.18', 'recorded': '2026-01-01T00:00:00Z', 'nodes': list(nodes),
              'clients': ['alice', 'bob'], 'scenario': {'title': 'Standby'}, **header}]
    for number, run in enumerate(runs, 1):
        lines += [{'type': 'run', 'run': number}, *run]
    return ''.join(json.dumps(each) + '\n' for each in lines)


def save(text):
    Path('r.jsonl').write_text(text, encoding='utf-8')
    return 'r.jsonl'


def record(cluster, end, seed=1):
    return save(text_of(cluster.lines(end, seed), nodes=cluster.nodes, database=cluster.database))


def monitor(cluster, end, *words, seed=1):
    return cli('monitor', record(cluster, end, seed), '-fjson', *words).json


def kinds(report):
    return [each['kind'] for each in report['safety-alerts']]


def is_about(measured, true):
    """Polling may shorten a duration by up to two polls, but must not lengthen it."""
    assert (true - 48) * MS <= measured <= true * MS, (measured / MS, true)


def standby_read(result):
    cluster = Cluster()
    cluster.write(100, 'A', '1')
    cluster.call(200, 'B', 'read', key='x', result=result)
    cluster.change('B', 150 if result else 401, x='1')
    return cluster


def failover(loses):
    cluster = Cluster()
    cluster.write(100, 'A', '1')
    cluster.change('B', 105, x='1')
    cluster.write(300, 'A', '2')
    if not loses:
        cluster.change('B', 499, x='2')
    cluster.crash('A', 500)
    cluster.change('B', 700, role='primary', epoch=2)
    return cluster


def history_and_title():
    file = record(standby_read(None), 600)
    same(verdicts(cli('check', file, '-mread-your-writes', '-fjson', status=3).json),
         {'read-your-writes': 'violated'})
    result = cli('run', file, '-fjson')
    same(result.json['title'], 'Recorded on PostgreSQL 15.18 · Standby')
    contains(result.err, 'every 20 ms')
    cli('check', record(standby_read('1'), 600))


def transactions():
    for read, status in ((None, 3), ('a, b', 0)):
        cluster = Cluster()
        for client, mine, other, seen in (('alice', 'x', 'y', None), ('bob', 'y', 'x', read)):
            cluster.call(100, 'A', 'txn', client=client,
                         value=[['r', other, None], ['w', mine, 'a, b']],
                         result=[['r', other, seen], ['w', mine, 'a, b']])
        cli('check', record(cluster, 200), '-mserializable', status=status)
        cli('check', 'r.jsonl', '-msnapshot-isolation')


def outcomes():
    for outcome, status in (('info', 0), ('fail', 3)):
        cluster = Cluster()
        cluster.write(100, 'A', '1', outcome=outcome)
        cluster.call(200, 'A', 'read', key='x', result='1')
        cli('check', record(cluster, 300), '-mlinearizable', status=status)
    cluster = Cluster()
    cluster.call(100, 'A', 'read', key='x', outcome='fail')
    cli('check', record(cluster, 300), status=4)


def every_run_is_checked():
    good, bad = standby_read('1').lines(600), standby_read(None).lines(600)
    file = save(text_of(good, bad, good))
    contains(cli('check', file, status=3).out, 'r.jsonl, run 3', '3 (violated 1, undecided 0)')
    piped = cli('check', '-', '-fjson', status=3, input=gzip.compress(Path(file).read_bytes()))
    same([each['exit-status'] for each in piped.json['runs']], [0, 3, 0])
    report = ElementTree.fromstring(cli('check', file, '-mlinearizable', '-fjunit', status=3).out)
    same([each.get('name') for each in report.iterfind('.//testcase[failure]')],
         ['run 2: linearizable'])
    cli('check', file, '--section=3')
    cli('check', file, '--section=2', status=3)
    contains(cli('check', file, '--section=4', status=1).err, 'the last is 3')
    contains(cli('check', file, '-oout.jsonl', status=2).err, '--section')
    contains(cli('convert', file).err, '--section')
    file = save(text_of(failover(False).lines(1000), failover(True).lines(1000)))
    contains(cli('monitor', file, '--fail-on-alert', status=3).out, 'run 2 of 2', 'Lost write')
    cli('monitor', file, '--fail-on-alert', '--section=1')


def incomplete_runs_do_not_pass():
    good = standby_read('1').lines(600)
    contains(cli('check', save(text_of(good[:-1], good)), status=4).err, 'Run 1 was interrupted')
    cli('monitor', 'r.jsonl', status=4)
    cli('check', 'r.jsonl', '--section=2')
    text = text_of(good, good)
    contains(cli('check', save(text[:-9]), status=4).err,
             f'The last line, {text.count(chr(10))}, is incomplete', 'Run 2 was interrupted')
    cli('check', save(text[:-1]))
    cli('check', save(text_of(standby_read(None).lines(600)[:-1])), status=3)


def errors_are_located():
    good = standby_read('1').lines(600)
    call = {'type': 'invoke', 'time': 5, 'process': 'bob', 'node': 'A', 'f': 'read', 'key': 'x'}
    txn = {**call, 'f': 'txn', 'value': [['r', 'x', None]]}
    done = {'type': 'ok', 'time': 6, 'process': 'bob'}
    sample = {'type': 'sample', 'time': 5, 'asked': 4, 'node': 'A', 'role': 'primary'}
    for lines, message in (
            ([{**call, 'node': 'alice'}], '“alice” is not among the “nodes”'),
            ([{**call, 'f': 'cas'}], 'expected one of read, write, txn'),
            ([{**call, 'time': -1}], 'expected an integer from 0 to'),
            ([call, call], 'before its previous operation has returned'),
            ([call, done], 'this line has no “value”'),
            ([call, {**done, 'value': 1}], 'expected a string or null'),
            ([call, {**done, 'time': 4}], 'earlier than that of the previous line'),
            ([done], 'no operation in progress'),
            ([txn, {**done, 'value': [['r', 'y', None]]}], 'differ from those of the invocation'),
            ([{**txn, 'value': [['r', 'x', None]] * 101}], '1 to 100 reads and writes'),
            ([{**sample, 'asked': 6}], 'expected an integer from 0 to 5'),
            ([{**sample, 'values': {f'k{i}': '1' for i in range(65)}}], 'at most 64 keys'),
            ([{'type': 'links', 'time': 5, 'cut': [['A', 'A']]}], 'two different nodes'),
            ([{'type': 'links', 'time': 5, 'cut': [], 'client-cut': [1]}], 'a client to a node'),
            ([call, {**done, 'type': 'fail', 'request': 'x'}], 'expected one of cut, unsent'),
            ([{'type': 'run', 'run': 4}], 'expected run 3'),
            ([{'type': 'end', 'time': 5}, call], 'outside any run'),
            ([[]], 'expected an object')):
        error = cli('validate', save(text_of(good, lines)), status=1).err.splitlines()[-1]
        contains(error, f'r.jsonl:{len(good) + 3 + len(lines)}:', message)
    for text, message in (
            (text_of(good, **{'quorate-recording': 2}), 'r.jsonl:1:1: this recording has format '
                                                        'version 2, which needs a newer version'),
            (text_of(good, nodes='AA'), 'the same name'),
            (text_of(good, nodes='ABCDEFGHI'), '1 to 8 names'),
            (text_of(), 'has no runs'),
            (f'[{",".join(text_of(good).splitlines())}]', 'r.jsonl:1:1: expected an object'),
            (text_of(good) * 2, f'r.jsonl:{len(good) + 3}:1: a second recording'),
            (text_of(good).replace('"run": 1}', '"run": 1'), 'r.jsonl:2:')):
        contains(cli('check', save(text), status=1).err, message)


def faults_and_roles():
    cluster = Cluster('ABC')
    for time, cut in ((100, ['AB', 'BA', 'AC', 'CA']), (200, ['AB']), (300, ['BC']), (400, [])):
        cluster.add('links', time, cut=[list(link) for link in cut])
    cluster.crash('A', 500)
    cluster.add('fault', 600, f='promote', node='B')
    cluster.change('B', 700, role='primary', epoch=2)
    file = record(cluster, 1000)
    notes = [line.split(': ')[1] for line in cli('convert', file).out.splitlines()
             if 'note over' in line]
    same(notes, ['primary, timeline 1', 'standby, timeline 1', 'standby, timeline 1',
                 'partition A | B, C', 'heal',
                 'cut link from A to B', 'restore link from A to B', 'cut link from B to C', 'heal',
                 'crash', 'promote', 'primary, timeline 2'])
    for view in cli('views', file).out.split():
        cli('export', file, '--view', view, '-o', f'{view}.svg')
        contains(Path(f'{view}.svg').read_text(encoding='utf-8'), 'Recorded on PostgreSQL 15.18')
    contains(Path('states.svg').read_text(encoding='utf-8'), 'standby, timeline 1',
             'primary, timeline 2')
    contains(Path('sequence.svg').read_text(encoding='utf-8'), 'partition A | B, C')


def only_a_response_is_drawn():
    lost, silent, answered = ['-x'], ['->>'], ['->>', '-->>']
    for outcome, members, arrows in (
            ('fail', {'request': 'cut'}, lost), ('fail', {'request': 'unsent'}, lost),
            ('fail', {'request': 'unanswered', 'error': '40001: x'}, silent),
            ('fail', {'request': 'answered'}, answered),
            ('info', {'request': 'answered'}, answered),
            ('fail', {'error': 'timeout (the link from the client to the node is cut)'}, lost),
            ('fail', {'error': 'timeout'}, silent), ('fail', {}, silent),
            ('fail', {'error': 'The server closed the connection'}, silent),
            ('fail', {'error': '40001: could not serialize access'}, answered),
            ('fail', {'error': 'READONLY You cannot write'}, answered)):
        cluster = Cluster()
        cluster.add('invoke', 100, process='alice', node='A', f='write', key='x', value='1')
        cluster.add(outcome, 110, process='alice', **members)
        cluster.call(200, 'A', 'read', key='x', result='1')
        file = record(cluster, 300)
        same(re.findall(r'^ *p\d+(-+(?:>>|x))p', cli('convert', file).out, re.M), arrows + answered)
        cli('check', file, '-mlinearizable', status=3 if outcome == 'fail' else 0)


def clients_are_cut_off():
    cluster = Cluster()
    for time, cut, alice, bob in ((100, [], 'AB', 'AB'), (200, ['AB', 'BA'], 'A', 'B'),
                                  (300, [], '', ''), (400, [], '', 'B')):
        links = [['alice', node] for node in alice] + [['bob', node] for node in bob]
        cluster.add('links', time, cut=[list(link) for link in cut], **{'client-cut': links})
    cluster.add('invoke', 450, process='bob', node='B', f='read', key='x')
    diagram = cli('convert', record(cluster, 500)).out
    same(re.findall(': (heal|partition.*|cut.*|restore.*)', diagram),
         [*(f'cut link from {client} to {node}' for client in ('alice', 'bob') for node in 'AB'),
          'partition A | B', 'restore link from alice to B', 'restore link from bob to A', 'heal',
          'cut link from bob to B'])
    contains(diagram, 'p4-xp2')


def a_cut_does_not_heal_a_partition():
    cluster = Cluster('ABC')
    partition = ['AB', 'BA', 'AC', 'CA']
    for time, cut in ((100, partition), (200, [*partition, 'BC']), (300, partition), (400, [])):
        cluster.add('links', time, cut=[list(link) for link in cut])
    diagram = cli('convert', record(cluster, 500)).out
    same(re.findall(': (heal|partition.*|cut.*|restore.*)', diagram),
         ['partition A | B, C', 'cut link from B to C', 'restore link from B to C', 'heal'])
    cli('export', 'r.jsonl', '--view=sequence', '-osequence.svg')
    contains(Path('sequence.svg').read_text(encoding='utf-8'), 'B → C cut', 'B → C restored')


def a_client_is_drawn_at_its_declared_node():
    def picture(**scenario):
        cluster = Cluster()
        cluster.call(100, 'A', 'read', key='x', result=None)
        cli('export', save(text_of(cluster.lines(500, 1), scenario=scenario)), '--view=network',
            '-onetwork.svg')
        return Path('network.svg').read_text(encoding='utf-8')

    at_a, at_b = (picture(clients=[{'id': name, 'at': node} for name in ('alice', 'bob')])
                  for node in 'AB')
    assert picture() == at_a != at_b
    # Only alice sends a request.
    assert picture(clients=[{'id': 'bob', 'at': 'B'}]) != at_a


def a_skipped_interval_keeps_its_leader():
    cluster = Cluster()
    cluster.write(100, 'A', '1')
    cluster.change('A', 1900, role='silent')
    cluster.change('B', 2000, role='primary', epoch=2)
    cli('export', record(cluster, 2100), '--view=sequence', '-osequence.svg')
    assert 'no leader' not in Path('sequence.svg').read_text(encoding='utf-8')


def a_group_of_clients_is_named():
    scenario = {'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B'], 'until': '1s',
                'clients': [{'id': name} for name in 'abc'],
                'script': [{'at': '1ms', 'do': 'partition', 'groups': [list('ABc'), list('ab')]}]}
    diagram = cli('convert', '-', input=json.dumps(scenario).encode()).out
    contains(diagram, 'partition A, B | a, b\n')


def an_answer_implies_a_restart():
    cluster = Cluster()
    cluster.crash('B', 100)
    cluster.change('B', 200, role='primary', epoch=2)
    cluster.add('fault', 300, f='restart', node='B')
    cluster.add('fault', 400, f='restart', node='A')
    counts = cli('run', record(cluster, 500), '-fjson').json['counts']
    same((counts['crash'], counts['restart']), (2, 2))
    cli('export', 'r.jsonl', '--view=states', '-ostates.svg')


def exports_keep_the_verdict():
    for result, status in ((None, 3), ('1', 0)):
        file = record(standby_read(result), 600)
        for notation in ('shiviz', 'otlp'):
            cli('check', '-', status=status, input=cli('convert', file, '-f', notation).bytes)
        cli('check', file, '-oout.jsonl', status=status)
        cli('check', 'out.jsonl', status=status)


def simultaneous_changes_raise_nothing():
    for seed in range(12):
        rng = random.Random(seed)
        cluster = Cluster('ABC', ('postgresql', 'etcd')[seed % 2])
        time, primary = 50, 'A'
        for step in range(2, 120):
            time += rng.choice((3, 3, 11, 50))
            if step % 20 == 0:
                cluster.change(primary, time, role='backup')
                primary = rng.choice('ABC'.replace(primary, ''))
                cluster.change(primary, time, role='primary', epoch=step)
                time += 60
                continue
            key, value = rng.choice('xy'), str(step if seed < 8 else step % 3)
            cluster.call(time, primary, 'write', key=key, value=value)
            for node in 'ABC':
                cluster.change(node, time + 1, **{key: value})
        report = monitor(cluster, time + 3, '--threshold=0s', seed=seed)
        same((seed, report['safety-alerts'], report['alerts'], report['leader-overlaps'],
              report['divergences']), (seed, [], [], [], []))


def lag_is_in_writes_and_time():
    cluster = Cluster()
    for i in range(1, 4):
        cluster.write(100 * i, 'A', str(i))
    cluster.change('B', 901, x='3')
    report = monitor(cluster, 1200, '--threshold=500ms')
    primary, standby = report['replicas']
    same((primary['lag-max'], standby['missing-versions-max'], standby['lag']), (0, 3, 0))
    is_about(standby['lag-max'], 800)
    is_about(report['divergence'], 800)
    same(([each['replica'] for each in report['alerts']], kinds(report)), (['B'], []))


def lag_under_load():
    cluster = Cluster()
    for i in range(200):
        cluster.write(50 + 5 * i, 'A', str(i))
        cluster.change('B', 351 + 5 * i, x=str(i))
    report = monitor(cluster, 1500)
    is_about(report['lag-max'], 300)
    is_about(report['divergence'], 1295)
    same(kinds(report), [])


def silence_is_not_lag():
    for is_down in (False, True):
        cluster = Cluster()
        if is_down:
            cluster.crash('B', 100)
        else:
            cluster.change('B', 100, role='silent')
        cluster.write(200, 'A', '1')
        report = monitor(cluster, 1201, '--threshold=100ms')
        standby = report['replicas'][1]
        same((standby['runs'], report['divergences'], kinds(report)), (False, [], []))
        is_about(standby['lag'], 1000 if is_down else 0)


def a_paused_replica_lags():
    for hangs in (False, True):
        for caught_up in (1101, 1110, None):
            cluster = Cluster()
            cluster.write(50, 'A', '1')
            cluster.change('B', 55, x='1')
            cluster.pause('B', 300, caught_up and 1100, hangs)
            cluster.write(400, 'A', '2')
            if caught_up:
                cluster.change('B', caught_up, x='2')
            report = monitor(cluster, 1500, '--threshold=300ms')
            standby = report['replicas'][1]
            is_about(standby['lag-max'], (caught_up or 1500) - 401)
            same(([each['replica'] for each in report['alerts']], standby['runs'],
                  standby['unobserved-max'], report['undecided-writes']),
                 (['B'], caught_up is not None, 0, 0))
            assert report['divergence'] <= 10 * MS, report['divergences']


def a_paused_primary_lags_and_does_not_lead():
    for hangs in (False, True):
        cluster = Cluster()
        cluster.pause('A', 100, 1000, hangs)
        cluster.change('B', 200, role='primary', epoch=2)
        cluster.write(300, 'B', '1')
        cluster.change('A', 1200, role='backup', epoch=2, x='1')
        report = monitor(cluster, 1500)
        overlap, = report['leader-overlaps']
        is_about(overlap['to'] - overlap['from'], 200)
        is_about(report['divergence'], 200)
        is_about(report['replicas'][0]['lag-max'], 899)


def a_write_may_arrive_just_before_a_pause():
    for seed in range(6):
        cluster = Cluster()
        cluster.write(280, 'A', '1')
        cluster.change('B', 299, x='1')
        cluster.pause('B', 300, 1100, seed % 2)
        is_about(monitor(cluster, 1500, seed=seed)['lag-max'], 18)


def a_gap_qualifies_the_label_of_a_lane():
    cluster = standby_read(None)
    cluster.change('B', 500, role='silent')
    cluster.change('B', 900, role='backup')
    cli('export', record(cluster, 1000), '--view=monitor', '-omonitor.svg')
    contains(Path('monitor.svg').read_text(encoding='utf-8'), 'up to date', 'at last poll')


def a_slow_poll_leaves_the_lag_unknown():
    for is_restarted in (False, True):
        cluster = Cluster()
        if is_restarted:
            cluster.crash('B', 100)
            cluster.add('fault', 600, f='restart', node='B')
        cluster.change('B', 600 if is_restarted else 100, role='hung')
        cluster.write(200, 'A', '1')
        cluster.change('B', 1100, role='backup', x='1')
        primary, standby = monitor(cluster, 1500)['replicas']
        is_about(standby['lag-max'], 399 if is_restarted else 0)
        is_about(standby['unobserved-max'], 510 if is_restarted else 1030)
        same(primary['unobserved-max'], 0)
        contains(cli('monitor', 'r.jsonl').out, 'Observed replication lag', 'No poll observed B')


def missing_samples_decide_nothing():
    for loses in (False, True):
        for keeps in (lambda sample: False, lambda sample: sample['asked'] == 0,
                      lambda sample: sample['time'] < 600 * MS,
                      lambda sample: sample['node'] == 'A'):
            file = save(text_of([line for line in failover(loses).lines(1000)
                                 if line['type'] != 'sample' or keeps(line)]))
            report = cli('monitor', file, '-fjson', '--fail-on-alert', status=4).json
            same((kinds(report), report['undecided-writes']), ([], 2))
            assert report['replicas'][1]['unobserved-max'] > 400 * MS, report
    cli('export', file, '--view=monitor', '-omonitor.svg')
    contains(Path('monitor.svg').read_text(encoding='utf-8'), 'the polls have gaps')
    cluster = Cluster()
    cluster.change('B', 100, role='primary', epoch=2)
    cluster.write(200, 'B', '1')
    file = save(text_of([line for line in cluster.lines(500)
                         if line['type'] != 'sample' or line['node'] == 'A']))
    cli('monitor', file, '--fail-on-alert', status=4)


def an_interrupted_run_keeps_its_last_states():
    cluster = failover(True)
    cluster.call(900, 'B', 'read', key='x', result='1')
    file = save(text_of([line for line in cluster.lines(1000) if line['time'] < 1000 * MS]))
    report = cli('monitor', file, '-fjson', status=3).json
    same((kinds(report), report['undecided-writes']), (['lost-write'], 0))
    cluster = Cluster()
    cluster.call(100, 'A', 'write', key='x', value='1')
    cluster.add('fault', 130, f='settle')
    file = save(text_of([line for line in cluster.lines(500) if line['time'] < 500 * MS]))
    report = cli('monitor', file, '-fjson', status=4).json
    same((kinds(report), report['undecided-writes']), ([], 1))


def lost_writes():
    for seed in range(4):
        same(kinds(monitor(failover(False), 1000, seed=seed)), [])
        cluster = failover(True)
        cluster.write(900, 'B', '3')
        report = monitor(cluster, 1000, seed=seed)
        alert, = report['safety-alerts']
        contains(alert['message'], 'Lost write: the write of “2” to x by alice', '“3” on B')
        same((report['leader-overlaps'], report['replicas'][1]['lag']), ([], 0))
    cluster = failover(True)
    cluster.write(700, 'B', '3')
    contains(cli('monitor', record(cluster, 1000), '--fail-on-alert', status=4).err, 'undecided')
    cluster = failover(True)
    cluster.write(1400, 'B', '2')
    report = monitor(cluster, 1500)
    same(report['undecided-writes'], 1)
    is_about(report['replicas'][1]['lag-max'], 425)
    cluster = Cluster('A')
    cluster.write(100, 'A', '1')
    cluster.crash('A', 105)
    same(kinds(monitor(cluster, 500)), [])
    cluster.add('fault', 200, f='restart', node='A')
    cluster.change('A', 300, role='primary', x=None)
    report = monitor(cluster, 500)
    same((kinds(report), report['lag-max']), (['lost-write'], 0))


def a_new_leader_may_apply_late():
    cluster = failover(True)
    cluster.database = 'etcd'
    cluster.write(900, 'B', '3')
    same(kinds(monitor(cluster, 3000)), [])
    cluster = failover(True)
    cluster.database = 'etcd'
    same(kinds(monitor(cluster, 3000)), ['lost-write'])


def split_brain():
    cluster = Cluster()
    cluster.change('B', 200, role='primary', epoch=2)
    report = monitor(cluster, 1000)
    overlap, = report['leader-overlaps']
    same((overlap['deposed'], overlap['to'], kinds(report)), ('A', None, []))
    cluster.write(400, 'B', '1')
    cluster.write(500, 'A', '2')
    report = monitor(cluster, 1000, '--threshold=300ms')
    same(kinds(report), ['split-brain', 'lost-write', 'no-convergence'])
    same([each['missing-versions'] for each in report['replicas']], [1, 0])


def a_write_may_outlive_the_new_primary():
    cluster = Cluster()
    cluster.write(100, 'A', '1')
    cluster.change('B', 200, role='primary', epoch=2)
    same(kinds(monitor(cluster, 1000)), ['lost-write'])
    cluster.crash('B', 400)
    report = monitor(cluster, 1000)
    same((kinds(report), report['undecided-writes']), ([], 1))


def periods_with_two_leaders_do_not_nest():
    cluster = Cluster()
    cluster.change('B', 200, role='primary', epoch=2)
    cluster.change('A', 400, epoch=3)
    cluster.write(600, 'B', '1')
    first, second = monitor(cluster, 1000)['leader-overlaps']
    same((first['deposed'], second['deposed'], first['to'] <= second['from']), ('A', 'B', True))


def one_poll_can_show_two_primaries():
    def poll(time, node, role, epoch):
        return {'type': 'sample', 'time': time * MS, 'asked': time * MS - 1, 'node': node,
                'role': role, 'epoch': epoch, 'position': 0, 'values': {}}

    run = [poll(1, 'B', 'primary', 2), poll(100, 'A', 'primary', 1), poll(120, 'A', 'backup', 2),
           poll(200, 'B', 'primary', 2), {'type': 'end', 'time': 200 * MS}]
    overlap, = cli('monitor', save(text_of(run)), '-fjson').json['leader-overlaps']
    same((overlap['deposed'], overlap['from']), ('A', 100 * MS))


def a_returning_primary_does_not_date_the_failover():
    cluster = Cluster()
    cluster.change('A', 100, role='silent')
    cluster.change('B', 200, role='primary', epoch=2)
    cluster.change('A', 700, role='primary')
    cluster.write(800, 'A', '2')
    alert = 'A served a client as primary at 802 ms, after the failover to B'
    assert alert in cli('monitor', record(cluster, 1000)).out


def a_paused_primary_serves_a_waiting_request():
    for hangs in (False, True):
        for f, invoked, steps_down, n_alerts, n_periods in (
                ('write', 500, 1002, 1, 1), ('write', 500, 1200, 1, 1), ('read', 500, 1200, 1, 1),
                ('read', 500, 1002, 0, 0), ('write', 150, 1200, 0, 1), ('read', 150, 1200, 0, 1)):
            cluster = Cluster()
            cluster.pause('A', 100, 1000, hangs)
            cluster.change('B', 200, role='primary', epoch=2)
            cluster.call(invoked, 'A', f, took=1001 - invoked, key='x',
                         **({'value': '1'} if f == 'write' else {}))
            cluster.change('A', steps_down, role='backup', epoch=2)
            report = monitor(cluster, 1500)
            same((f, invoked, kinds(report).count('split-brain'), len(report['leader-overlaps'])),
                 (f, invoked, n_alerts, n_periods))
            if n_alerts:
                overlap, = report['leader-overlaps']
                same((overlap['deposed'], overlap['from']), ('A', 1000 * MS))
                assert 1001 * MS <= overlap['to'] <= steps_down * MS, overlap
                contains(cli('monitor', 'r.jsonl').out, 'A served a client as primary at 1.001 s')


def a_primary_that_is_promoted_again_is_not_deposed():
    cluster = Cluster()
    cluster.change('A', 100, role='silent')
    cluster.change('B', 200, role='primary', epoch=2)
    cluster.call(500, 'A', 'write', key='x', value='1')
    cluster.change('A', 600, role='primary', epoch=3, x='1')
    same(kinds(monitor(cluster, 1000)), [])


def a_rewritten_value_still_diverges():
    for rewritten, repaired in ((700, 1100), (320, 1100), (1200, 360)):
        cluster = Cluster()
        cluster.write(50, 'A', '1')
        cluster.change('B', 51, x='1')
        cluster.write(300, 'A', '2')
        cluster.call(rewritten, 'B', 'write', key='x', value='1')
        cluster.change('A', repaired, x='1')
        divergence, = monitor(cluster, 1500)['divergences']
        is_about(divergence['to'] - divergence['from'], repaired - 301)


def the_scenario_sets_the_threshold():
    file = save(text_of(standby_read(None).lines(600), scenario={'monitor': {'threshold': '0.1s'}}))
    cli('monitor', file, '--fail-on-alert', status=3)
    cli('monitor', file, '--fail-on-alert', '--threshold=1s')


sys.exit(run_claims('/recorded-runs', [
    history_and_title, transactions, outcomes, every_run_is_checked, incomplete_runs_do_not_pass,
    errors_are_located, faults_and_roles, an_answer_implies_a_restart, exports_keep_the_verdict,
    a_cut_does_not_heal_a_partition, a_group_of_clients_is_named,
    a_client_is_drawn_at_its_declared_node, a_skipped_interval_keeps_its_leader,
    only_a_response_is_drawn, clients_are_cut_off, a_gap_qualifies_the_label_of_a_lane,
    simultaneous_changes_raise_nothing, lag_is_in_writes_and_time, lag_under_load,
    a_paused_replica_lags, a_paused_primary_lags_and_does_not_lead,
    a_write_may_arrive_just_before_a_pause, a_slow_poll_leaves_the_lag_unknown,
    missing_samples_decide_nothing, an_interrupted_run_keeps_its_last_states,
    silence_is_not_lag, lost_writes, a_new_leader_may_apply_late, split_brain,
    a_returning_primary_does_not_date_the_failover, one_poll_can_show_two_primaries,
    a_write_may_outlive_the_new_primary, periods_with_two_leaders_do_not_nest,
    a_paused_primary_serves_a_waiting_request, a_primary_that_is_promoted_again_is_not_deposed,
    a_rewritten_value_still_diverges, the_scenario_sets_the_threshold,
], sample_step=2))
