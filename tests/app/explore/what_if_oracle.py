# SPDX-License-Identifier: LGPL-2.1-or-later
"""Plain runs with one more fault confirm the marks of What If, and seek harm outside them."""

import random
import re
from collections import Counter
from typing import Any

from what_if import FURTHER_FAULTS, Json, examine, prose, rows, run, save

MS = 10**6
OMITTED = re.compile('crashed|down|paused|isolated|cut|dropped|delayed|held|duplicated|degraded'
                     '|partition|disk|clock|faults|succeeded|served')
PERMANENT = 'crash', 'drop', 'isolate'
RANDOM_FAULTS = 12
RANDOM_FURTHER_FAULTS = 12
RANDOM_INSTANTS = 12
# At most this share of the random instants inside marks may do no harm.
HARMLESS_SHARE = 0.02
# A fault gets this long to do its harm, instead of the duration that What If has chosen.
AFTERMATH = 30_000 * MS


def check_headline(text: str, row: str) -> None:
    """A row has the run's headline, without the sentences on faults and on successes."""
    before, found, after = text.partition(row)
    assert found, (text, row)
    for sentence in filter(None, f'{before}{after}'.split('. ')):
        assert OMITTED.search(sentence), (text, row)


def with_fault(scenario: Json, action: Json, until: int) -> Json:
    return run({**scenario, 'script': [*scenario.get('script', []), action], 'until': f'{until}ns'})


def node_fault(kind: str, node: str, time: int) -> Json:
    return {'at': f'{time}ns', 'do': kind, 'node': node,
            **({'in-flight': 'lost'} if kind == 'crash' else {})}


def is_harm(finding: Json) -> bool:
    return finding['standing'] in ('harm', 'violated') or finding['kind'] == 'two-primaries'


def harms(report: Json) -> set[str]:
    """Returns "wrong", and the reasons for being stuck."""
    is_split = any(each['kind'] == 'two-primaries' for each in report['findings'])
    found = {'wrong'} if report['answer']['grade'] == 'wrong' or is_split else set()
    recovery = report['answer']['recovery']
    if recovery['state'] == 'stuck':
        found |= {work['kind'] for work in recovery['work']
                  if work.get('closed') is None and not work['harmless']}
        found |= {'probes' for kind in ('reads', 'writes')
                  if recovery['probes'][kind] and not recovery['probes'][f'{kind}-served']}
    return found


def gives_finding(report: Json, mark: Json) -> bool:
    outcome = 'wrong' if 'wrong' in harms(report) else report['answer']['recovery']['state']
    # A verdict on an isolated member is harm only if it outlasts the isolation.
    if mark['fault'] == 'rejoin' and report['findings'][0]['kind'] == 'wrongly-declared-failed':
        outcome = report['answer']['recovery']['state']
    kinds = [each['kind'] for each in report['findings']
             if is_harm(each)]
    return outcome == mark['outcome'] and mark.get('finding') in [None, *kinds]


def check_lead(scenario: Json, mark: Json, is_harmful: bool) -> None:
    report = with_fault(scenario, mark['action'], mark['until'])
    check_headline(report['answer']['text'], mark['headline'])
    # Only such a mark says that the run would get stuck.
    if mark['outcome'] == 'stuck' and 'finding' in mark:
        assert report['answer']['result'] != 'passed', (mark, report['answer']['text'])
    # A run that is wrong by itself stays so when it also gets stuck.
    is_stuck_too = (is_harmful and report['answer']['recovery']['state'] == mark['outcome']
                    and gives_finding(report, {**mark, 'outcome': 'wrong'}))
    assert gives_finding(report, mark) or is_stuck_too, (mark, report['answer']['text'])


def check_ends(scenario: Json, mark: Json, until: int, tally: Counter[str]) -> None:
    """A permanent fault has the same effect throughout an interval."""
    actions = [mark['action']] if mark['fault'] == 'drop' else [
        node_fault(mark['fault'], mark['node'], time)
        for time in (mark['from'] + 1, (mark['from'] + mark['to']) // 2, mark['to'] - 1)]
    for action in actions:
        report = with_fault(scenario, action, until)
        assert gives_finding(report, mark), (action, mark, report['answer']['text'])
        tally['faults in marks'] += 1


def try_random_instants(scenario: Json, result: Json, dice: random.Random,
                        tally: Counter[str]) -> None:
    marks = [mark for mark in result['marks'] if 'node' in mark]
    own = set()
    if result['harmful'] and marks:
        own = bad_findings(run({**scenario, 'until': f'{marks[0]["until"]}ns'}))
    for mark in dice.sample(marks * 2, min(RANDOM_INSTANTS, 2 * len(marks))):
        time = dice.randint(mark['from'] + 1, mark['to'])
        shift = max(time - (mark['from'] + mark['to']) // 2, 0) if is_finite(scenario) else 0
        action = {**mark['action'], 'at': f'{time}ns'}
        report = with_fault(scenario, action, mark['until'] + shift)
        tally['random instants'] += 1
        if not bad_findings(report) - own:
            tally['harmless instants'] += 1
            print(f'# harmless: {action} in {mark["from"]}..{mark["to"]} of {scenario["protocol"]}')


def bad_findings(report: Json) -> set[Any]:
    if not harms(report):
        return set()
    return harms(report) | {(each['kind'], each.get('subject')) for each in report['findings']
                            if is_harm(each)}


def is_finite(scenario: Json) -> bool:
    return not any('workload' in client for client in scenario.get('clients', [])
                   if isinstance(client, dict))


def draw_unmarked_fault(report: Json, nodes: list[str], dice: random.Random) -> Json | None:
    result, trace = report['what-if'], report['events']
    kind = dice.choice([kind for kind in PERMANENT if result['tried'][kind]])
    marks = [mark for mark in result['marks'] if mark['fault'] == kind]
    if kind == 'drop':
        send = dice.choice([event for event in trace if event['kind'] == 'send'])
        ended = {event['cause'] for event in trace
                 if event['kind'] in ('deliver', 'lose') and event['time'] < send['time']}
        nth = sum(event['kind'] == 'send' and event['at'] == send['at']
                  and event['event'] not in ended for event in trace[:send['event'] + 1])
        action = {'at': f'{send["time"]}ns', 'do': 'drop',
                  'message': {'from': send['at'], 'nth': nth}}
        return None if any(mark['event'] == send['event'] for mark in marks) else action
    instant = draw_unmarked_instant(report, nodes, marks, dice)
    return node_fault(kind, *instant) if instant else None


def draw_unmarked_instant(report: Json, nodes: list[str], marks: list[Json],
                          dice: random.Random) -> tuple[str, int] | None:
    trace = report['events']
    # Half of the faults fall near an event, where the short intervals are.
    near = dice.choice(trace)['time'] + dice.randint(-2 * MS, 2 * MS)
    node, time = dice.choice(nodes), dice.choice([near, dice.randint(0, report['end'])])
    life = [event['kind'] for event in trace if event.get('at') == node and event['time'] < time
            and event['kind'] in ('crash', 'restart')]
    is_marked = any(mark['node'] == node and mark['from'] <= time <= mark['to'] for mark in marks)
    is_running = 0 < time < report['end'] and life[-1:] != ['crash']
    return (node, time) if is_running and not is_marked else None


def list_further_faults(scenario: Json, time: int) -> list[Json]:
    """Returns a lost disk and both jumps of a clock, with the sizes that the small print states.

    A protocol for which What If tries no jump must be unharmed by one of a second.
    """
    text = prose('run', save(scenario), '--what-if', f'--from={time - 1}ns', f'--to={time}ns',
                 '--verbose', status=(0, 3, 4))
    lasts, = re.findall(r'delays take (.*?s)\.', text)
    jump, = re.findall(r'A clock jumps (.*?) ahead', text) or ['1 s']
    return [{'do': 'lose-disk', 'lasts': lasts.replace(' ', '')},
            *({'do': 'skew', 'by': sign + jump.replace(' ', '')} for sign in ('', '-'))]


def seek_further_harm(scenario: Json, report: Json, nodes: list[str], dice: random.Random,
                      tally: Counter[str]) -> None:
    result = report['what-if']
    faults = list_further_faults(scenario, report['end'])
    for _ in range(RANDOM_FURTHER_FAULTS):
        fault = dice.choice(faults)
        # Without a disk, losing it is a restart.
        is_restart = fault['do'] == 'lose-disk' and not result['possible']['lose-disk']
        marks = [mark for mark in result['marks'] if mark['fault'] == fault['do']
                 and mark['action'].get('by', '').startswith('-')
                 == fault.get('by', '').startswith('-')]
        instant = draw_unmarked_instant(report, nodes, marks, dice)
        if instant is None or is_restart:
            continue
        action = {'at': f'{instant[1]}ns', 'node': instant[0], **fault}
        found = harms(with_fault(scenario, action, report['end'] + AFTERMATH))
        assert not found, (action, found)
        tally['further faults outside marks'] += 1


def check_scenario(scenario: Json, tally: Counter[str]) -> None:
    report = examine(scenario)
    result, until = report['what-if'], report['end'] + AFTERMATH
    dice = random.Random(report['seed'])
    assert 'refused' not in result, result
    tally.update(scenarios=1, rows=len(rows(result)), marks=len(result['marks']),
                 undecided=result['undecided'], workloads=not is_finite(scenario))
    tally['further rows'] += sum(row[0]['fault'] in FURTHER_FAULTS for row in rows(result))
    for row in rows(result):
        check_lead(scenario, row[0], result['harmful'])
        if row[-1].get('node') != row[0].get('node'):
            last = next(mark for mark in row if mark['node'] == row[-1]['node'])
            assert last['fault'] == row[0]['fault'], row
            check_lead(scenario, last, result['harmful'])
    try_random_instants(scenario, result, dice, tally)
    # The other claims are about a map that has tried everything, and has left out no harm.
    untried = {fault for fault, n in result['possible'].items() if result['tried'][fault] != n}
    if result['harmful'] or untried.difference(FURTHER_FAULTS) or not is_finite(scenario):
        return
    tally['complete'] += 1
    for mark in result['marks']:
        if mark['fault'] in PERMANENT:
            check_lead(scenario, mark, False)
            check_ends(scenario, mark, until, tally)
    nodes = [node['id'] if isinstance(node, dict) else node for node in scenario['nodes']]
    for _ in range(RANDOM_FAULTS):
        action = draw_unmarked_fault(report, nodes, dice)
        if action is None:
            continue
        found = harms(with_fault(scenario, action, until))
        if action['do'] == 'isolate':
            found &= {'wrong'}
        elif action.get('node') in result['needed']:
            assert found, action
            early = with_fault(scenario, node_fault('crash', action['node'], 1), until)
            found -= harms(early) - {'wrong'}
        assert not found, (action, found)
        tally['faults outside marks'] += 1
    if not untried:
        seek_further_harm(scenario, report, nodes, dice, tally)


def conclude(tally: Counter[str]) -> None:
    print(f'# {dict(tally)}')
    assert tally['harmless instants'] <= HARMLESS_SHARE * tally['random instants'], tally
