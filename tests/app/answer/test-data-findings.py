#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Findings about data agree with the listed events, the replayed stores and a longer run."""

import itertools
import json
import re
import sys
from pathlib import Path

import generator
import tap
from command import DATA, cli, contains

CASES = Path(__file__).resolve().parents[1] / 'data-findings'
STORES = ['replicated-register', 'gossip', 'best-effort', 'quorum-store', 'causal-store',
          'causal-broadcast', 'primary-backup', 'raft', 'chain-replication', 'multi-paxos']
FULL_COPIES = ['replicated-register', 'gossip', 'causal-broadcast', 'multi-paxos']
DIVERGENT = ['no-convergence', 'not-yet-converged']


def ask(scenario, *words):
    return cli(*words, '-', '-f', 'json', input=json.dumps(scenario).encode(),
               status=(0, 3, 4)).json


def by_kind(report):
    return {finding['kind']: finding for finding in report['findings']
            if 'event' in finding or finding['standing'] != 'harm'}


class Run:
    def __init__(self, scenario):
        self.scenario, self.protocol = scenario, scenario['protocol']
        self.report = ask(scenario, 'run', '--events', 'all')
        self.events, self.end = self.report['events'], self.report['end']
        self.findings = by_kind(self.report)
        self.nodes = [event['at'] for event in self.select('start')]
        life = {event['at']: event['kind'] for event in self.events
                if event['kind'] in ('crash', 'restart', 'pause', 'resume')}
        self.live = [node for node in self.nodes if life.get(node) not in ('crash', 'pause')]

    def select(self, kind, pattern=''):
        return [e for e in self.events if e['kind'] == kind and re.match(pattern, e['text'])]

    def is_overtaken(self, index):
        """Whether its node takes another step at that instant, which hides its state."""
        event = self.events[index]
        return any((e['time'], e.get('at')) == (event['time'], event['at'])
                   and e['kind'] in ('deliver', 'command', 'sync', 'crash', 'disk-lost')
                   for e in self.events[index + 1:])

    def stores(self, keys, times):
        """Maps a key and a time to the nodes' values, which failing expectations reveal."""
        field = 'data' if self.protocol == 'gossip' else 'store'
        probes = list(itertools.product(keys, times, self.nodes))
        expect = [{'node': node, 'field': field, 'key': key, 'at': f'{time}ns', 'absent': True}
                  for key, time, node in probes]
        report = ask({**self.scenario, 'expect': expect, 'until': f'{max(*times, self.end)}ns'},
                     'run')
        found = {(key, time): {} for key, time, _ in probes}
        for (key, time, node), outcome in zip(probes, report['expectations'], strict=True):
            if not outcome['met']:
                found[key, time][node] = outcome['finding'].partition('] is ')[2]
        return found


def values_of(finding):
    return {each['node']: each['value'] for each in finding['values']}


def n_distinct(run, values):
    kind = run.scenario.get('options', {}).get('type', '').rpartition('-')[2]
    return len({value or {'set': '{}', 'counter': '0'}.get(kind, '') for value in values})


def confirm_copies(run, finding):
    key, time, claimed = finding['key'], finding['time'], values_of(finding)
    # The probes show only the first 100 characters.
    claimed = {node: re.sub('^(.{99})..+', r'\1…', value) for node, value in claimed.items()}
    stores = run.stores([key], [max(time - 1, 0), time, run.end])
    before, then, final = ({node: stores[key, at].get(node, '') for node in claimed}
                           for at in (max(time - 1, 0), time, run.end))
    if finding['kind'] == 'siblings':
        assert claimed == then or run.is_overtaken(finding['event'])
        assert re.search(r'[|+]', *claimed.values())
        return
    tap.same(claimed, final)
    assert set(claimed) <= set(run.live)
    if run.protocol in FULL_COPIES and len(run.live) <= 16:
        tap.same(list(claimed), run.live)
    if finding['kind'] in DIVERGENT:
        assert n_distinct(run, final.values()) > 1
        assert n_distinct(run, (stores[key, time].get(node, '') for node in run.nodes)) > 1
        return
    tap.same(n_distinct(run, final.values()), 1)
    if run.protocol != 'best-effort':
        tap.same(then, final)
        # A node that catches up can leave a value and return to it within one step.
        n_updates = len(run.select('invoke', f'(?!read).*{re.escape(max(final.values()))}'))
        assert before != final or n_updates > 1 or max(final.values()).endswith('…') \
            or time in (e['time'] for e in run.select('restart'))


def confirm_lost_write(run, finding):
    written, *winner = finding['values']
    events = [run.events[i] for i in (*finding['evidence'], finding['event'])]
    call = events[0]
    end = next(e for e in run.select('return')
               if e['event'] > call['event'] and e['at'] == call['at'])
    tap.same((call['kind'], call['at'], end['text'][:2]), ('invoke', written['node'], 'ok'))
    contains(call['text'], finding['key'], written['value'])
    for other in winner:
        assert other['timestamp'] >= written['timestamp']
        times = [event['time'] for event in events]
        stores = run.stores([finding['key']], times)
        holders = [(time, node) for (_, time), held in stores.items() for node in held
                   if held[node] == other['value']]
        assert min(holders)[0] <= call['time']
        assert any(time >= call['time'] and node == other['node'] for time, node in holders) \
            or any(e['at'] == other['node'] and run.is_overtaken(e['event']) for e in events)


def confirm_wrong_value(run, finding):
    final, = run.stores([finding['key']], [run.end]).values()
    tap.same(values_of(finding), {node: final.get(node, '') for node in finding['nodes']})
    if finding['standing'] == 'harm':
        assert run.select('lose') or run.select('crash') or run.select('pause') \
            or 'fault' in run.scenario


def confirm_spread(run, finding):
    notes = run.select('note', '(writes|deletes) ')
    (origin, value), = values_of(finding).items()
    first = min((*finding['evidence'], finding['event']))
    note = next(each for each in notes if each['event'] >= first and each['at'] == origin)
    # Only a partition can make an earlier update matter more than the last one.
    assert note == notes[-1] or run.select('links'), finding
    tap.same(note['at'], origin)
    contains(note['text'], finding['key'], value)
    if finding['count'] > 16:
        return
    arrivals = {run.events[i]['at']: run.events[i]['time']
                for i in (*finding['evidence'], finding['event'])}
    tap.same((len(arrivals), max(arrivals.values())), (finding['count'], finding['time']))
    stores = run.stores([finding['key']], [*arrivals.values(), run.end])
    for i in (*finding['evidence'], finding['event']):
        held = stores[finding['key'], run.events[i]['time']]
        assert held.get(run.events[i]['at']) == value or run.is_overtaken(i)
    is_unique = len(run.select('note', f'writes .* = {re.escape(value)},')) == 1
    if value and is_unique and 'until' not in finding:
        assert all(node in arrivals for node, held in stores[finding['key'], run.end].items()
                   if held == value)


def confirm_last_update(run):
    """A finding says so exactly if the running nodes agree on another value."""
    for note in run.select('note', '(writes|deletes) ')[-1:]:
        written = re.match('writes (.*?) = (.*), ', note['text'])
        if written and len(run.nodes) > 1:
            final, = run.stores([written[1]], [run.end]).values()
            values = {final.get(node, '') for node in run.live}
            tap.same(run.findings.get('spread', {}).get('title') == 'Update discarded',
                     len(values) == 1 and written[2] not in values)


def confirm_cause(run, finding):
    text, fault = finding['cause']['text'], finding['cause'].get('event')
    fault = run.events[fault] if fault is not None else None
    if text == run.report['answer'].get('cause', {}).get('text'):
        return
    if erased := re.match('(.*) lost its copy (with its disk)?', text):
        tap.same((fault['at'], fault['kind']), (erased[1], 'disk-lost' if erased[2] else 'crash'))
    elif 'different orders' in text:
        contains(run.findings['delivered']['text'], 'different orders')


def confirm_monitor(run):
    """Every alert is reported. A divergence that is called harm outlasts the run."""
    report = ask(run.scenario, 'monitor')
    alerts = [alert['kind'] for alert in report['safety-alerts']]
    tap.same(run.findings.get('lost-write', {}).get('count', 0), alerts.count('lost-write'))
    if any(spell['to'] is None for spell in report['divergences']):
        assert set(DIVERGENT) & set(run.findings) and 'converged' not in run.findings
    if (harm := run.findings.get('no-convergence')) and is_scripted(run.scenario):
        later, = run.stores([harm['key']], [run.end + 30 * 10**9]).values()
        assert len({later.get(node, '') for node in harm['nodes']}) > 1


def is_scripted(scenario):
    return 'chaos' not in scenario and not any('workload' in c for c in scenario.get('clients', []))


def confirm_converse(run):
    """Replicas of every key differ at the end exactly if a finding says so."""
    keys = {'x', 'y', 'z', *(a['key'] for a in run.scenario.get('script', []) if 'key' in a)}
    n_divergent = sum(n_distinct(run, (held.get(node, '') for node in run.live)) > 1
                      for held in run.stores(keys, [run.end]).values())
    tap.same(sum(run.findings.get(kind, {}).get('count', 0) for kind in DIVERGENT), n_divergent)


def confirm_broadcasts(run):
    logs, pasts = {node: [] for node in run.nodes}, {}
    seen, inversions = {node: set() for node in run.nodes}, []
    for note in run.select('note', '(broadcasts|delivers) '):
        name, node = note['text'].rpartition('(')[2][:-1], note['at']
        pasts.setdefault(name, set(seen[node]))
        seen[node].add(name)
        if note['text'].startswith('delivers'):
            inversions += [note['event']] * bool(pasts[name] - set(logs[node]))
            logs[node].append(name)
    if missing := run.findings.get('undelivered'):
        name = run.events[missing['event']]['text'].rpartition('(')[2][:-1]
        assert not any(name in logs[node] for node in missing['nodes'])
    # A restarted process restores its log without notes.
    if run.select('crash') or 'fault' in run.scenario:
        return
    tap.same(run.findings.get('out-of-order', {}).get('event'), min(inversions, default=None))
    if done := run.findings.get('delivered'):
        orders = {tuple(logs[node]) for node in done['nodes']}
        tap.same({len(order) for order in orders}, {done['count']})
        tap.same(len(orders) > 1, 'different orders' in done['text'])
    assert missing or len({frozenset(logs[node]) for node in run.live}) <= 1


def confirm_hold(run, finding):
    hold = run.events[finding['event']]
    subject, awaited = re.match('holds back (.*), waits for (.*)', hold['text']).groups()
    contains(re.sub('[“”]', '', finding['text']), hold['at'], subject, awaited)
    for end in (run.events[i] for i in finding['evidence']):
        tap.same((end['at'], end['time']), (hold['at'], finding['until']))
        contains(end['text'], subject)


def confirm_clocks(run):
    pasts, latest, stopped = {}, {}, set()
    for event in run.events:
        node, kind = event.get('at'), event['kind']
        if event['text'] == 'has lost its clock':
            stopped.add(node)
        if kind in ('send', 'deliver', 'note') and node not in stopped \
                and not re.match('holds |rejects ', event['text']):
            received = pasts[event['cause']] if kind == 'deliver' else set()
            latest[node] = {event['event'], *latest.get(node, ()), *received}
            pasts[event['event']] = latest[node]
    pairs = {(a, b) for a, b in itertools.combinations(pasts, 2) if a not in pasts[b]}
    finding = run.findings.get('concurrent', {'count': 0, 'evidence': []})
    writes = {event['event'] for event in run.select('note', 'writes ')}
    has_only_siblings = 'siblings' in run.findings and not finding['evidence']
    tap.same(finding['count'], 0 if has_only_siblings else len(pairs))
    if pairs and not finding['evidence']:
        # In a run with writes, the only examples are two writes or two local events.
        assert writes and not any(set(pair) <= writes for pair in pairs)
        tap.same(finding.get('text'), None if has_only_siblings else 'No two writes are concurrent')
    elif pairs:
        assert (*finding['evidence'], finding['event']) in pairs
        of_writes = {*finding['evidence'], finding['event']} <= writes
        n = sum(not of_writes or set(pair) <= writes for pair in pairs)
        tap.same(re.findall(r'one of (\d+) such pairs of (\w+)', finding['text']),
                 [(str(n), 'writes' if of_writes else 'events')] if n > 1 else [])
    notes = run.select('note', r'holds \d+ values')
    tap.same(run.findings.get('siblings', {}).get('event'), notes[0]['event'] if notes else None)


def confirm_snapshots(run):
    if run.select('restart'):
        return
    cuts, parts = ({node: [e for e in run.select('note', pattern) if e['at'] == node]
                    for node in run.nodes} for pattern in ('records a balance', 'has recorded'))
    n = min(map(len, parts.values()))
    tap.same(run.findings.get('snapshot', {}).get('count', 0), n)
    tap.same('unfinished-snapshot' in run.findings, max(map(len, cuts.values())) > n)
    if unfinished := run.findings.get('unfinished-snapshot'):
        tap.same(unfinished['nodes'], [node for node in run.nodes if len(parts[node]) == n])
        if unfinished['standing'] == 'harm' and 'cause' not in unfinished:
            assert run.select('lose') or run.select('action') or 'chaos' in run.scenario
    if n == 0:
        return
    amounts = [int(x) for each in parts.values() for x in re.findall(r'\d+', each[n - 1]['text'])]
    text = run.findings['snapshot']['text']
    contains(text, f'adds up to {sum(amounts)}, with {sum(amounts[1::2])} in transit')
    # With keep-order, a transfer that has arrived early waits in its channel.
    if run.scenario.get('options', {}).get('keep-order') is False and 'consistent' in text:
        for receipt in run.select('deliver', 'Transfer'):
            send = run.events[receipt['cause']]
            assert (receipt['event'] > cuts[receipt['at']][n - 1]['event']
                    or send['event'] < cuts[send['at']][n - 1]['event'])


CLAIMS = {**dict.fromkeys(['converged', 'siblings', *DIVERGENT], confirm_copies),
          'wrong-value': confirm_wrong_value,
          'lost-write': confirm_lost_write, 'spread': confirm_spread, 'held-back': confirm_hold}
ORDERS = {'causal-broadcast': confirm_broadcasts, 'vector-clocks': confirm_clocks,
          'chandy-lamport': confirm_snapshots, 'gossip': confirm_last_update}


def confirm(scenario):
    run = Run(scenario)
    for kind, finding in run.findings.items():
        if kind in CLAIMS and run.protocol in STORES:
            CLAIMS[kind](run, finding)
        if kind in (*CLAIMS, 'undelivered', 'unfinished-snapshot') and 'cause' in finding:
            confirm_cause(run, finding)
    if run.protocol in STORES:
        confirm_monitor(run)
    if run.protocol in FULL_COPIES:
        confirm_converse(run)
    if run.protocol in ORDERS:
        ORDERS[run.protocol](run)
    return run


def claims_are_confirmed():
    generator.check(lambda case: bool(confirm(case.scenario)), 24, 180,
                    [*STORES, 'vector-clocks', 'chandy-lamport'])


def eventual_consistency_agrees_with_a_longer_run():
    def holds(case):
        scenario = {**case.scenario, 'expect': [{'model': 'eventual'}], 'chaos': []}
        scenario.pop('ending', None)
        report = ask(scenario, 'run')
        outcome, = report['expectations']
        if outcome['undecided']:
            assert outcome['unexercised'] or re.search('“ending”|does not apply|checked only if',
                                                       outcome['finding']), outcome
        elif 'replica-states' in json.dumps(outcome['assumptions']):
            longer = ask({**scenario, 'ending': {'at': f'{report["end"] + 1}ns', 'wait': '20s'},
                          'until': f'{report["end"] // 10 ** 9 + 50}s'}, 'run')
            later, = longer['expectations']
            tap.same(later['verdict'], outcome['verdict'])
            tap.same('no-convergence' in by_kind(longer), outcome['verdict'] == 'violated')
    generator.check(holds, 20, 140, STORES)


# The result, and parts of the findings and their causes.
EXAMPLES = {
    'slow-clock': ('passed', 'converged on position = “220”'),
    'slow-clock-raw': ('failed', 'timestamp, 3 min', 'whose timestamp is 6 min'),
    'slow-clock-offline': ('anomaly-found', '“220” by listener', 'timestamp, 3 min'),
    'healthy-crdt': ('passed', 'converged on x'),
    'healthy-causal': ('passed', 'converged on x'),
    'index-catches-up': ('passed', 'converged on title = “v2”'),
    'index-crash': ('passed', 'converged on title = “v2”'),
    'index-misses-write': ('failed', '“v2” on postgres; “v1” on index', 'isolated'),
    'split-brain': ('failed', '“cancelled” by app1',
                    'pg1 accepted the lost write during a split brain'),
    'lww': ('anomaly-found', 'timestamp, 550.5 ms', 'whose timestamp is 2.501 s'),
    'busy-writer': ('passed', 'still differ when the run ends'),
    'siblings': ('passed', '“headphones | keyboard”', 'cart = “headphones+keyboard”'),
    'causal': (None, 'feed-singapore held back comment', 'an earlier write to post'),
    'gossip': ('passed', 'reached all 5 nodes'),
    'clocks': ('passed', 'warehouse.2 (the send of “reserved”) and '
                         'payment-service.2 (the send of “charged”)'),
    'best-effort-time-to-live': (None, 'A has the only live copy'),
    'causal-broadcast-fifo': ('passed', 'before its causal predecessor “lunch?”'),
    'causal-broadcast-lost-for-good': ('anomaly-reproduced', 'undelivered at C'),
    'causal-broadcast-concurrent-writes': ('anomaly-reproduced', 'writes in different orders'),
    'chandy-lamport-overtaken-marker': ('anomaly-reproduced', 'Snapshot 1 adds up to 330'),
    'gossip-direct-mail': ('anomaly-reproduced', 'never reaches D',
                           'reached only 4 of 5 nodes'),
    'quorum-overlap': ('passed', '“old” on C'),
    'replicated-add-wins': ('passed', 'cart = “{milk}”'),
    'replicated-last-by-lamport': ('anomaly-reproduced', 'timestamp, 1', 'timestamp is 2'),
}


def load(name):
    paths = [folder / f'{name}.quorate.json' for folder in (CASES, DATA / 'scenarios')]
    scenario = json.loads(next(filter(Path.exists, paths)).read_bytes())
    return {key: value for key, value in scenario.items() if key != 'lesson'}


def example(name):
    result, *parts = EXAMPLES[name]
    run = confirm(load(name))
    contains(json.dumps(run.report['findings'], ensure_ascii=False), *parts)
    if result is None:
        assert all(finding['standing'] != 'harm' for finding in run.report['findings'])
    else:
        tap.same(run.report['answer']['result'], result)


def states_decide_only_what_they_prove():
    def verdict(name, **changes):
        return ask({**load(name), **changes}, 'run')['expectations'][0]['verdict']

    eventual = [{'model': 'eventual'}]
    tap.same(verdict('healthy-crdt'), 'holds')
    tap.same(verdict('healthy-crdt', until='3s'), 'undecided')
    tap.same(verdict('healthy-crdt', script=[{'at': '2s', 'do': 'crash', 'node': 'B'}]),
             'undecided')
    models = ask({**load('healthy-crdt'), 'until': '3s'}, 'check')['models']
    tap.same([m['reason'] for m in models if m['model'] == 'eventual'], ['never-quiet'])
    tap.same(verdict('index-misses-write'), 'violated')
    tap.same(verdict('index-misses-write', options={'time-to-live': '60s'}), 'undecided')
    tap.same(verdict('gossip', expect=eventual), 'holds')
    tap.same(verdict('gossip', expect=[{'model': 'eventual', 'within': '1s'}]), 'undecided')
    tap.same(verdict('gossip-direct-mail', expect=eventual), 'violated')
    tap.same(verdict('replicated-add-wins', expect=eventual), 'holds')
    # An increment that is still reading will write.
    for action, expected in ('read', 'holds'), ('increment', 'undecided'):
        script = [{'at': '1s', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1},
                  {'at': '3999999us', 'do': action, 'client': 'ann', 'key': 'x'}]
        tap.same(verdict('healthy-crdt', until='4s', clients=[{'id': 'ann', 'at': 'A'}],
                         script=script), expected)
    # A removed member may still answer local reads.
    script = [{'at': '1s', 'do': 'change-members', 'node': '@leader', 'members': 'A,B'},
              {'at': '2s', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1}]
    for actions, expected in (script[1:], 'holds'), (script, 'undecided'):
        tap.same(verdict('healthy-crdt', protocol='raft', options={'reads': 'local'}, until='4s',
                         clients=[{'id': 'ann', 'at': 'A'}], script=actions), expected)
    # The replicas agree, but on a wrong sum.
    tap.same(verdict('replicated-click-counts-twice', expect=eventual), 'undecided')


def logical_clocks_may_order_writes_under_an_expected_model():
    causal = {**load('healthy-causal'), 'network': {'latency': '1s'}}
    assert 'lost-write' not in confirm({**causal, 'expect': []}).findings
    scenario = {**causal, 'protocol': 'replicated-register', 'options': {'clock': 'lamport'},
                'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'C'}],
                'script': [{'at': at, 'do': 'write', 'client': client, 'key': 'x', 'value': at}
                           for at, client in (('100ms', 'bob'), ('300ms', 'alice'))]}
    scenario['network'] = {'latency': '1s', 'client-latency': '1ms'}
    tap.same(confirm(scenario).findings['lost-write']['standing'], 'outcome')
    tap.same(confirm({**scenario, 'expect': []}).findings['lost-write']['standing'], 'harm')


def sets_and_counters_account_for_their_updates():
    def outcome(kind, amounts, *faults):
        adds = [{'at': '200ms', 'do': 'add', 'client': client, 'key': 'x', 'value': amount}
                for client, amount in zip('ab', amounts, strict=False)]
        run = confirm({'quorate': 1, 'protocol': 'replicated-register', 'nodes': ['A', 'B'],
                       'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}], 'until': '4s',
                       'options': {'type': kind}, 'script': [*adds, *faults]})
        return run.report['answer']['result'], run.report['findings'][0]['kind']

    cut = {'at': '100ms', 'do': 'isolate', 'node': 'A', 'lasts': '1s'}
    wipe = {'at': '500ms', 'do': 'lose-disk', 'node': 'A', 'lasts': '100ms'}
    for kind, amounts in tap.sample(list(itertools.product(
            ['g-counter', 'pn-counter', 'or-set', 'rw-set'], [[5], [5, 7]])), 3):
        tap.same(outcome(kind, amounts, cut, wipe), ('anomaly-found', 'wrong-value'))
        tap.same(outcome(kind, amounts, cut, {**wipe, 'do': 'crash'}), ('passed', 'converged'))
        tap.same(outcome(kind, amounts, cut, {**wipe, 'at': '2500ms'}), ('passed', 'converged'))
    tap.same(outcome('g-counter', [5, 5], {**cut, 'lasts': '5s'}), ('passed', 'wrong-value'))


def an_empty_set_or_a_zero_equals_a_missing_key():
    for kind in 'or-set', 'pn-counter':
        add = {'at': '200ms', 'do': 'add', 'client': 'a', 'key': 'x', 'value': 5}
        run = confirm({'quorate': 1, 'protocol': 'replicated-register', 'nodes': ['A', 'B'],
                       'clients': [{'id': 'a', 'at': 'A'}], 'until': '9s',
                       'options': {'type': kind},
                       'script': [{'at': '100ms', 'do': 'isolate', 'node': 'B'}, add,
                                  {**add, 'at': '300ms', 'do': 'remove'}]})
        tap.same(run.report['answer']['result'], 'passed')


def a_neighbour_may_relay_across_a_partition():
    for groups, result in (([['A'], ['B', 'C']], 'passed'), ([['A', 'B'], ['C']], 'anomaly-found')):
        run = confirm({
            'quorate': 1, 'protocol': 'causal-broadcast', 'nodes': ['A', 'B', 'C'], 'until': '60ms',
            'options': {'recovery': 'status'}, 'network': {'latency': '5ms'},
            'script': [{'at': '10ms', 'do': 'isolate', 'node': 'C', 'lasts': '30ms'},
                       {'at': '20ms', 'do': 'broadcast', 'node': 'A', 'key': 'x', 'value': '1'},
                       {'at': '50ms', 'do': 'partition', 'groups': groups}]})
        tap.same(run.report['answer']['result'], result)


def a_discarded_update_is_reported():
    script = [{'at': at, 'do': 'update', 'node': node, 'key': 'x', 'value': value}
              for at, node, value in (('10ms', 'C', 'early'), ('11ms', 'A', 'late'))]
    run = confirm({'quorate': 1, 'protocol': 'gossip', 'nodes': ['A', 'B', 'C'], 'until': '9s',
                   'script': script})
    contains(run.report['answer']['text'], '“late”', 'no running node has it')


def cache_differs_from_an_empty_origin():
    scenario = load('index-crash')
    scenario['script'][1:] = [{'at': '2s', 'do': 'lose-disk', 'node': 'postgres'},
                              {'at': '3s', 'do': 'restart', 'node': 'postgres'}]
    finding = confirm(scenario).findings['no-convergence']
    tap.same(values_of(finding), {'postgres': '', 'index': 'v1'})


def commands_write_in_the_history():
    def check(protocol, script, model='linearizable'):
        scenario = {'quorate': 1, 'protocol': protocol, 'nodes': ['A', 'B', 'C'], 'until': '40s',
                    'clients': [{'id': 'c', 'at': 'A'}], 'script': script,
                    'expect': [{'model': model}]}
        tap.same(ask(scenario, 'run')['expectations'][0]['verdict'], 'holds')
        for form in ('otlp', 'shiviz'):
            text = cli('convert', '-', '-f', form, input=json.dumps(scenario).encode()).out
            cli('check', '-', '--model', model, input=text.encode(), status=0)

    reads = [{'at': f'{at}s', 'do': 'read', 'client': 'c', 'key': 'x'} for at in (9, 19, 39)]
    write = {'at': '10s', 'node': 'A', 'key': 'x', 'value': 'v'}
    for protocol, command in (('gossip', 'update'), ('causal-broadcast', 'broadcast'),
                              ('two-phase-commit', 'begin')):
        for model in ('linearizable', 'eventual'):
            check(protocol, [{**write, 'do': command}, *reads], model)
    deletion = {'at': '20s', 'do': 'delete', 'node': 'A', 'key': 'x'}
    check('gossip', [{**write, 'do': 'update'}, deletion, *reads])
    # The earlier update wins, which must not contradict an order between the commands.
    rivals = [{**write, 'do': 'update', 'node': 'C'},
              {**write, 'do': 'update', 'at': '10001ms', 'value': 'w'},
              {**reads[0], 'at': '10020ms'}]
    for model in ('causal', 'monotonic-writes', 'sequential'):
        check('gossip', [*rivals, *reads], model)


sys.exit(tap.run('/app/data-findings', [
    claims_are_confirmed,
    eventual_consistency_agrees_with_a_longer_run,
    states_decide_only_what_they_prove,
    logical_clocks_may_order_writes_under_an_expected_model,
    sets_and_counters_account_for_their_updates,
    an_empty_set_or_a_zero_equals_a_missing_key,
    a_neighbour_may_relay_across_a_partition,
    a_discarded_update_is_reported,
    cache_differs_from_an_empty_origin,
    commands_write_in_the_history,
    *((example, name) for name in EXAMPLES),
]))
