#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares the findings on commits, leaders, detectors, locks and service with the event list."""

import collections
import itertools
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import generator
import tap
from tap import same

CASES = Path(__file__).parents[1] / 'cases'
SECOND = 10**9
LEADERS = {'raft': ['leader'], 'multi-paxos': ['leader'], 'bully': ['leader'],
           'primary-backup': ['primary'], 'chain-replication': ['head', 'single']}


def report(*words):
    done = subprocess.run([os.environ['QUORATE_CLI'], 'run', '-fjson', *map(str, words)],
                          capture_output=True, encoding='utf-8', check=False)
    assert done.returncode in (0, 1, 3, 4), done.stderr
    return json.loads(done.stdout)


def is_forecast(finding):
    """Only the continuation of the run shows such harm."""
    return finding['standing'] == 'harm' and 'event' not in finding


class Run:
    def __init__(self, path):
        self.path, self.report = path, report(path, '--events=all')
        self.events, self.end = self.report['events'], self.report['end']
        self.lives = self.of('crash', 'restart', 'pause', 'resume')

    def of(self, *kinds):
        return [e for e in self.events if e['kind'] in kinds]

    def notes(self, *notes):
        return [e for e in self.events if e.get('note') in notes]

    def only(self, words):
        return report(self.path, '--only', words).get('events', [])

    def found(self, *kinds):
        """Returns the findings of these kinds, after checking their causes."""
        findings = [f for f in self.report['findings'] if f['kind'] in kinds and not is_forecast(f)]
        for finding in findings:
            if 'cause' in finding:
                check_cause(self, finding, finding['cause'])
        return findings

    def harms(self, *kinds):
        return [f for f in self.found(*kinds) if f['standing'] == 'harm']

    def settles(self):
        return self.report['answer']['recovery']['state'] == 'settled'

    def life(self, node, event=float('inf')):
        kinds = [e['kind'] for e in self.lives if e['at'] == node and e['event'] <= event]
        return kinds[-1] if kinds and kinds[-1] in ('crash', 'pause') else 'up'

    def has_crashed(self, node, first=0, last=float('inf')):
        return any(e['kind'] == 'crash' and e['at'] == node and first <= e['event'] <= last
                   for e in self.lives)

    def roles(self, *names):
        """Yields each change of role or life, with the role of each node that has a named one."""
        changes = {e['event']: None for e in self.only('role:*') + self.of('crash')}
        changes |= {e['event']: name for name in names for e in self.only('role:' + name)}
        roles = {}
        for number in sorted({*changes, *(e['event'] for e in self.lives)}):
            event = self.events[number]
            roles[event['at']] = changes.get(number, roles.get(event['at']))
            yield event, {node: role for node, role in roles.items() if role}


def number_in(text, prefix='T'):
    return int(re.search(rf'\b{prefix}(\d+)', text)[1])


def check_cause(run, finding, cause):
    text, shown = cause['text'], [finding['event'], *finding['evidence']]
    sends = [run.events[n] for n in shown if run.events[n]['kind'] == 'send']
    fault = run.events[cause['event']] if 'event' in cause else {}
    if match := re.fullmatch(r'([^.]+) (crash|was pause)e?d at [\d.]+\s\w+', text):
        same((fault['at'], fault['kind']), (match[1], match[2].split()[-1]))
    elif match := re.search(r'A round trip .* at most ([\d.]+)\s(m?s)', text):
        limit = float(match[1]) * (SECOND if match[2] == 's' else SECOND / 1000)
        assert max(e['time'] for e in run.of('deliver')
                   if e['cause'] == sends[-1]['event']) - sends[-2]['time'] > limit
    elif finding['kind'] == 'aborted':
        assert text in [f'{e["at"]} {e["text"]}' for e in run.notes('refuse', 'deadlock')], text


def doubt_began(run, prepared, decisions, until):
    """A node that crashes before its decision is on disk is in doubt again from that crash."""
    node, number = prepared['at'], number_in(prepared['text'])
    earlier = [e['event'] for e in decisions if (e['at'], number_in(e['text'])) == (node, number)
               and prepared['event'] < e['event'] and e['time'] < until]
    if not earlier:
        return prepared['time']
    return next(e['time'] for e in run.of('crash') if e['at'] == node and e['event'] > earlier[-1])


def check_doubt(run, decisions):
    prepared = {(e['at'], number_in(e['text'])): e for e in run.only('record:prepared')}
    decided = {(e['at'], number_in(e['text'])): e for e in decisions}
    for finding in run.found('in-doubt', 'was-in-doubt'):
        parts = [(node, number_in(finding['text'], 'about T')) for node in finding['nodes']]
        until = finding.get('until', float('inf'))
        same(finding['time'],
             max(doubt_began(run, prepared[part], decisions, until) for part in parts))
        if 'until' in finding:
            same(finding['until'], min(decided[part]['time'] for part in parts))
            assert finding['until'] > finding['time']
            headline = run.report['answer']['text']
            if re.search(r'in doubt for \d|after [\d.]+\s\w+ in doubt', headline):
                same({decided[part]['time'] for part in parts}, {finding['until']})
            continue
        assert all(part not in decided or run.has_crashed(part[0], decided[part]['event'])
                   for part in parts)
    for part in prepared.keys() - decided.keys():
        if not any(e['at'] == part[0] for e in run.lives):
            assert run.found('in-doubt'), part
            asks = [e for e in run.of('lose') if e['text'].startswith(
                f'decision request (T{part[1]}) from {part[0]} to')]
            if len({e['time'] for e in asks}) > 2 and run.end - prepared[part]['time'] > 2 * SECOND:
                assert run.harms('in-doubt') or run.settles(), part


def check_commits(run):
    decisions = run.notes('commit', 'abort', 'refuse')
    nodes = collections.defaultdict(set)
    for event in decisions:
        nodes[number_in(event['text']), event['note'] == 'commit'].add(event['at'])
    for finding in run.found('committed', 'aborted', 'mixed-decisions', 'read-only', 'no-decision'):
        yes, no = (nodes[number_in(finding['text']), is_commit] for is_commit in (True, False))
        said = {'committed': yes, 'aborted': no}.get(finding['kind'], yes | no)
        assert set(finding['nodes']) <= said
        assert all(run.has_crashed(node) for node in (yes | no) - set(finding['nodes']))
        assert yes - no <= set(finding['nodes'])
        assert finding['kind'] != 'mixed-decisions' or (yes and no)
        assert finding['kind'] != 'no-decision' or not yes
    if not run.of('crash'):
        split = [t for t, is_commit in list(nodes) if nodes[t, True] and nodes[t, False]]
        same(bool(run.harms('mixed-decisions')), bool(split))
        for finding in run.found('transactions'):
            same(finding['count'], len(run.notes('begin', 'execute')))
            for word, is_commit in ('committed', True), ('aborted', False):
                same(tally(finding, word), sum(1 for (t, how), who in nodes.items()
                                               if who and how == is_commit and t not in split))
    if run.found('forgotten-lock'):
        assert 'locks' in [violation['invariant'] for violation in run.report['violations']]
    check_doubt(run, run.notes('commit', 'abort'))


def tally(finding, word):
    if named := re.search(rf'(T\d+(, | and ))*T\d+ {word}', finding['text']):
        return named[0].count('T')
    match = re.search(rf'(\d+|The) (\w+ )*?{word}', finding['text'])
    return int(match[1].replace('The', '1')) if match else 0


def check_sagas(run):
    [finding] = run.found('sagas')
    for word in 'completed', 'compensated':
        same(tally(finding, word), len(run.notes(word)))
    for stuck in run.found('saga-stuck'):
        saga = number_in(stuck['text'], '[Ss]aga ')
        assert run.of('disk-lost') or not [e for e in run.notes('completed', 'compensated')
                                           if number_in(e['text'], 'saga ') == saga]
        assert tally(finding, 'unfinished') > 0
    for stuck in run.found('saga-was-stuck'):
        saga = number_in(stuck['text'], 'Saga ')
        assert not [e for e in run.notes('completed', 'compensated')
                    if number_in(e['text'], 'saga ') == saga and e['time'] < stuck['until']]


def check_wait(run, kind, waits):
    """The longest of the waits that have ended is harm if it is long."""
    long_waits = sorted((w for w in waits if w[1] - w[0] > 5 * SECOND), key=lambda w: w[0] - w[1])
    same([(f['time'], f['until']) for f in run.harms(kind)], long_waits[:1])


def check_leaders(run):
    history = {0: set()}
    for event, roles in run.roles(*LEADERS[run.report['protocol']]):
        history[event['time']] = {node for node in roles if run.life(node, event['event']) == 'up'}
    [main] = run.found('leader', 'no-leader')
    since = [nodes for time, nodes in history.items() if time >= main['time']]
    overlaps = any(len(nodes) > 1 for nodes in history.values())
    if main['kind'] == 'leader':
        assert all(main['nodes'][0] in nodes for nodes in since)
        assert set(main['nodes']) <= set().union(*history.values())
    elif not overlaps:
        assert not any(since)
    times = [*history, run.end]
    first = min([time for time in history if history[time]], default=run.end)
    vacant = sum(b - a for a, b in zip(times, times[1:], strict=False)
                 if a >= first and not history[a])
    if not overlaps and vacant > 0:
        same((run.found('time-without-leader') or [main])[0]['duration'], vacant)
    if not overlaps:
        turns = [next(same_state) for _, same_state
                 in itertools.groupby(history, lambda time: bool(history[time]))]
        check_wait(run, 'was-without-leader',
                   [(a, b) for a, b in itertools.pairwise(turns) if not history[a]])
        if main['kind'] == 'leader' and first < turns[-1] == main['time']:
            same(main['duration'], turns[-1] - turns[-2])
    for finding in run.found('two-leaders', 'deposed-leader'):
        assert run.of('pause') or any(len(nodes) > 1 and set(finding['nodes']) <= nodes
                                      for nodes in history.values())
    for finding in run.found('no-quorum'):
        *absent, leader = finding['nodes']
        same(leader, main['nodes'][0])
        assert not [e for e in run.of('deliver') if e['at'] == leader
                    and (reply := run.events[e['cause']])['at'] in absent
                    and (receipt := run.events[reply['cause']])['kind'] == 'deliver'
                    and receipt['cause'] > finding['event']
                    and run.events[receipt['cause']]['at'] == leader]
    if run.report['protocol'] == 'bully':
        same(bool(run.harms('two-leaders')), overlaps)
    elif run.report['protocol'] in ('raft', 'multi-paxos') and not run.report['violations']:
        assert run.of('disk-lost') or not run.harms('two-leaders')


def check_choice(run):
    [finding] = run.found('chosen', 'no-choice', 'two-choices')
    values = {e['text'].removeprefix('learns ') for e in run.notes('learned')}
    same(finding['kind'], ['no-choice', 'chosen', 'two-choices'][min(len(values), 2)])
    assert set(re.findall('“(.*?)”', finding['text'])) <= values
    if len(values) == 1:
        same(set(finding['nodes']), {e['at'] for e in run.notes('learned')})


def check_failures(run):
    def verdicts(node, *notes):
        return [e for e in run.notes(*notes)
                if e['text'] in (f'suspects {node}', f'declares {node} failed')]

    for finding in run.found('failure-detected'):
        node, detector = finding['nodes']
        assert run.events[finding['event']] in verdicts(node, 'confirms', 'suspected')
        same(run.events[finding['event']]['at'], detector)
        # The evidence of an isolation is the change of the links.
        stop = finding['cause']['event'] if 'cause' in finding else finding['evidence'][0]
        same(finding['duration'], finding['time'] - run.events[stop]['time'])
    for finding in run.found('failure-undetected'):
        [node] = finding['nodes']
        back = min([e['event'] for e in run.of('restart') if e['at'] == node
                    and e['event'] > finding['event']], default=len(run.events))
        assert not [e for e in verdicts(node, 'confirms', 'suspected')
                    if finding['event'] < e['event'] < back]
    for finding in run.found('wrongly-declared-failed', 'wrongly-suspected'):
        notes = ['confirms'] if 'declared' in finding['kind'] else ['suspects', 'suspected']
        for node in finding['nodes'][:-1]:
            assert [e for e in verdicts(node, *notes)
                    if e['at'] == finding['nodes'][-1] and run.life(node, e['event']) != 'crash']
    measures = run.report['measures']
    if not run.of('pause') and 'false-confirms' in measures:
        same(bool(run.harms('wrongly-declared-failed')), measures['false-confirms']['max'] > 0)
    if run.found('no-failure'):
        # A node that is leaving is no member, although the metric counts suspicions of it.
        leaving = {e['at'] for e in run.of('command') if 'leave' in e['text']}
        assert not run.of('crash')
        assert measures['false-suspicions']['max'] <= sum(
            len(verdicts(node, 'suspects')) for node in leaving)


def check_lock(run):
    grants, both, waits = [], [], {}
    for event, roles in run.roles('waiting', 'reading', 'working', 'writing'):
        waits = {n: waits.get(n, event['time']) for n, role in roles.items() if role == 'waiting'}
        if roles.get(event['at']) == 'reading' and event['kind'] == 'deliver':
            grants.append(event['at'])
        if len(roles) - len(waits) > 1:
            both.append((event['time'], roles.keys() - waits.keys()))
    same([(f['count'], set(f['nodes'])) for f in run.found('lock-granted')],
         [(len(grants), set(grants))])
    same([(f['time'], set(f['nodes'])) for f in run.found('two-holders')], both[:1])
    for finding in run.found('starved'):
        same(finding['time'], waits[finding['nodes'][0]])
    if any(run.life(n) == 'up' and run.end - t > max(SECOND, t) for n, t in waits.items()):
        assert run.found('starved') if grants or run.settles() else run.harms('starved')


def check_service(run):
    results, latest, ends = {}, {}, {}
    for event in run.of('invoke', 'return'):
        if event['kind'] == 'invoke':
            latest[event['at']] = event
        ends[latest[event['at']]['event']] = event['time']
        results[latest[event['at']]['event']] = event['text'] if event['kind'] == 'return' else ''
        if event['time'] - latest[event['at']]['time'] > 5 * SECOND:
            assert run.found('no-service', 'was-without-service', 'service-interrupted'), event
    for finding in run.found('was-without-service'):
        # Earlier operations may succeed while one is queued.
        if 'queued' in finding['text']:
            continue
        is_read = finding['text'].startswith('No read')
        assert not [e for e in run.of('invoke') if [e['at']] == finding['nodes']
                    and e['text'].startswith('read') == is_read and results[e['event']][:2] == 'ok'
                    and finding['time'] < ends[e['event']] < finding['until']]
    findings = run.found('no-service', 'service-interrupted')
    for finding in findings:
        call = run.events[finding['event']]
        if call['kind'] != 'invoke':
            assert CHECKS[run.report['protocol']] in (check_commits, check_sagas)
            continue
        result = results[call['event']]
        got = 'a refusal' if result.startswith('failed') and result != 'failed' else 'no result'
        fate = f'got {got}' if result else 'was still waiting at the end'
        assert finding['text'].startswith(f'{call["at"]} {fate} for “{call["text"]}”'), result
        unserved = [n for n, text in results.items() if not text.startswith('ok')]
        assert call['event'] in unserved
        service = run.report['answer']['availability']
        assert finding['count'] <= max(len(unserved), service['operations'] - service['served'])
    assert findings or not [e for e in run.of('return')
                            if run.events[e['cause']]['kind'] == 'timeout']
    assert findings or not [e for e in latest.values()
                            if not results[e['event']] and run.end - e['time'] > 5 * SECOND]


CHECKS = {
    **dict.fromkeys(['two-phase-commit', 'three-phase-commit', 'paxos-commit'], check_commits),
    **dict.fromkeys(LEADERS, check_leaders),
    'saga': check_sagas, 'paxos': check_choice, 'lease-lock': check_lock,
    'swim': check_failures, 'phi-accrual': check_failures,
}


def confirm(path):
    run = Run(path)
    check_service(run)
    CHECKS.get(run.report['protocol'], id)(run)
    return run


def the_trace_confirms_every_finding():
    generator.check(lambda case: confirm(case.path))


def the_trace_confirms_the_findings_on_long_faults():
    def holds(case):
        script = [{**action, 'lasts': '6s'} if 'lasts' in action else action
                  for action in case.scenario.get('script', [])]
        keys = {key: value for key, value in case.scenario.items() if key != 'ending'}
        confirm_script(**{**keys, 'script': script, 'until': '12s'})

    generator.check(holds, 6, 48, [*LEADERS, 'saga'])


def a_long_outage_is_harm_after_it_has_ended():
    begin = {'at': '1100ms', 'do': 'begin', 'node': 'A'}
    write = {'at': '1100ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1}
    for protocol, nodes, script, kind, keys in [
        ('raft', 'ABCD', [], 'was-without-leader', {}),
        ('saga', 'B', [begin], 'saga-was-stuck', {'options': {'sagas': 0}}),
        ('replicated-register', 'A', [write], 'was-without-service',
         {'clients': [{'id': 'ann', 'at': 'A', 'timeout': '20s'}]}),
    ]:
        for lasts in 2, 8:
            pauses = [{'at': '1s', 'do': 'pause', 'node': n, 'lasts': f'{lasts}s'} for n in nodes]
            run = confirm_script(protocol, pauses + script, until='12s', **keys)
            same(run.report['answer']['result'], 'passed' if lasts == 2 else 'anomaly-found')
            same([f['until'] // SECOND for f in run.harms(kind)], [] if lasts == 2 else [9])


def an_expected_failure_hides_no_earlier_outage():
    write = {'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1}
    for lasts in 2, 8:
        run = confirm_script(
            'replicated-register',
            [{'at': '1s', 'do': 'pause', 'node': 'A', 'lasts': f'{lasts}s'},
             {'at': '1100ms', **write},
             *[{'at': '12s', 'do': 'crash', 'node': node} for node in 'ABCD'],
             {'at': '13s', **write}],
            until='25s', clients=[{'id': 'ann', 'at': 'A', 'timeout': '10s'}],
            expect=[{'measure': 'operations-unanswered', 'is': 1}])
        same([f['time'] for f in run.found('service-interrupted')], [13 * SECOND])
        same([f['until'] // SECOND for f in run.found('was-without-service')],
             [] if lasts == 2 else [9])


# The kind and standing of a finding, its sentence, and a part of its cause.
KNOWN = {
    'in-doubt': ('in-doubt', 'harm', 'p2 has been in doubt about T1 since 1.011 s',
                 'coordinator crashed'),
    'slow-link': ('no-leader', 'harm', 'no primary since 904.2 ms', 'fail-over-timeout'),
    'two-primaries': ('two-leaders', 'harm', 'pg1 and pg2', 'partition pg1 | pg2'),
    'deaf-member': ('wrongly-declared-failed', 'harm', 'E wrongly declared D', 'D → E cut'),
    'pause-then-crash': ('failure-detected', 'outcome', 'A suspected B', 'B crashed'),
    'forgotten-lock': ('forgotten-lock', 'harm', 'db1 locked a for T2', 'db1 crashed'),
    'healthy-commit': ('transactions', 'outcome', '54 transactions committed, 8 aborted', ''),
    'never-heals': ('leader', 'outcome', 'D replaced A as leader', ''),
    'wrong-repair': ('committed', 'outcome', 'T1 committed at C, P1 and P2', ''),
    'wrong-fault': ('service-interrupted', 'outcome', 'write x = 1', '(100 % message loss)'),
}


def says_what_happened(name):
    kind, standing, text, cause = KNOWN[name]
    run = confirm(CASES / f'{name}.quorate.json')
    [finding] = run.found(kind)
    same(finding['standing'], standing)
    same(run.report['answer']['result'] == 'passed', standing == 'outcome')
    same('cause' in finding, cause != '')
    assert text in ' '.join(finding['text'].split()), finding
    assert cause in finding.get('cause', {'text': ''})['text'], finding


def an_early_end_is_no_harm(name, last):
    for until in tap.sample(range(15, last, 20), 3):
        findings = report(name, '--set', f'until={until}ms')['findings']
        same([f['text'] for f in findings if f['standing'] == 'harm'], [])


def a_crashed_coordinator_blocks_unless_it_restarts_soon():
    for name, until, nodes in [('two-phase-commit-coordinator-crash', '300ms', []),
                               (CASES / 'in-doubt.quorate.json', '1100ms', [['p2']])]:
        findings = report(name, '--set', f'until={until}')['findings']
        same([f['nodes'] for f in findings
              if (f['kind'], f['standing']) == ('in-doubt', 'harm')], nodes)


def confirm_script(protocol, script, **keys):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / 'case.quorate.json'
        path.write_text(json.dumps({'quorate': 1, 'protocol': protocol, 'nodes': list('ABCD'),
                                    'until': '4s', 'script': script, **keys}), encoding='utf-8')
        return confirm(path)


def a_leader_has_a_quorum_exactly_if_it_can_commit():
    clusters = [('raft', {}), ('raft', {'members': 'A B C'}), ('multi-paxos', {}),
                ('multi-paxos', {'accept-quorum': 2, 'prepare-quorum': 3})]
    cases = list(itertools.product(clusters, ['crash', 'pause', 'isolate'], ['D', 'CD', 'BCD']))
    for (protocol, options), fault, nodes in tap.sample(cases, 7):
        run = confirm_script(protocol, [
            {'at': '1ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
            *({'at': '500ms', 'do': fault, 'node': node} for node in nodes),
            {'at': '3800ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1},
        ], options=options, clients=[{'id': 'ann', 'at': 'A'}])
        same(bool(run.harms('no-quorum')), not run.of('return'))


def a_paused_node_is_wrongly_suspected():
    run = confirm_script('phi-accrual', [{'at': '1s', 'do': 'pause', 'node': 'B', 'lasts': '2s'}])
    [finding] = run.found('wrongly-suspected')
    same((finding['nodes'][0], finding['standing']), ('B', 'outcome'))


def a_lost_retry_does_not_explain_why_a_node_gave_up():
    operations = [{'do': 'read'}, {'do': 'write', 'value': 1}]
    for operation, fault in itertools.product(operations, ['crash', 'pause']):
        script = [{'at': '1ms', 'do': fault, 'node': 'B'},
                  {'at': '1s', 'client': 'ann', 'level': 'all', **operation}]
        for timeout in '700ms', '1s', '2s':
            run = confirm_script('quorum-store', script, nodes=list('ABC'),
                                 clients=[{'id': 'ann', 'at': 'A', 'timeout': timeout}])
            [finding] = run.found('no-service', 'service-interrupted')
            same(finding['cause']['event'], run.of(fault)[0]['event'])


def a_disk_can_be_lost_while_a_late_decision_is_written():
    """B learns the decision at 1.6 s, and needs 50 ms to store it."""
    for lost in range(1570, 1680, 30):
        run = confirm_script('two-phase-commit', [
            {'at': '0ms', 'do': 'begin', 'node': 'A', 'key': 'x', 'value': '1'},
            {'at': '30ms', 'do': 'pause', 'node': 'A', 'lasts': '1500ms'},
            {'at': f'{lost}ms', 'do': 'lose-disk', 'node': 'B'}],
            nodes=list('ABC'), network={'latency': '10ms'}, disk={'sync': '50ms'})
        [finding] = run.found('was-in-doubt')
        same(finding['nodes'], ['B', 'C'] if lost > 1650 else ['C'])


def a_decision_counts_although_a_crash_removes_its_record():
    """A commits at 80 ms, and needs 10 ms to store that. The others commit at 100 ms."""
    def run_with(fault, **more):
        return confirm_script('paxos-commit', [
            {'at': '0ms', 'do': 'begin', 'node': 'A', 'key': 'x', 'value': '1'},
            {'at': '81ms', 'node': 'A', **fault}],
            nodes=list('ABC'), network={'latency': '20ms'}, disk={'sync': '10ms'}, **more)

    def committers(run):
        same(run.notes('commit')[0]['time'], 80_000_000)
        [finding] = run.found('committed')
        return finding['nodes']

    same(committers(run_with({'do': 'lose-disk'})), list('ABC'))
    same(committers(run_with({'do': 'crash'}, until='90ms')), ['A'])
    same(committers(run_with({'do': 'crash'})), list('ABC'))
    [doubt] = run_with({'do': 'crash', 'lasts': '500ms'}).found('was-in-doubt')
    same((doubt['nodes'], doubt['time']), (['A'], 81_000_000))


def only_expectations_are_called_unexercised():
    assert 'did not exercise' not in json.dumps(confirm_script('raft', []).report)


sys.exit(tap.run('/app/control-findings', [
    the_trace_confirms_every_finding,
    the_trace_confirms_the_findings_on_long_faults,
    a_long_outage_is_harm_after_it_has_ended,
    an_expected_failure_hides_no_earlier_outage,
    *[(says_what_happened, name) for name in KNOWN],
    (an_early_end_is_no_harm, 'two-phase-commit', 200),
    (an_early_end_is_no_harm, 'paxos-commit', 200),
    (an_early_end_is_no_harm, 'raft-split-vote', 360),
    (an_early_end_is_no_harm, 'bully-election', 700),
    (an_early_end_is_no_harm, 'saga', 220),
    a_crashed_coordinator_blocks_unless_it_restarts_soon,
    a_leader_has_a_quorum_exactly_if_it_can_commit,
    a_paused_node_is_wrongly_suspected,
    a_lost_retry_does_not_explain_why_a_node_gave_up,
    a_disk_can_be_lost_while_a_late_decision_is_written,
    a_decision_counts_although_a_crash_removes_its_record,
    only_expectations_are_called_unexercised,
]))
