#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What If's options, and a plain run with one more fault that confirms each of its marks."""

import json
import re
import sys
from collections import Counter
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import generator
from command import DATA, cli, contains, run_claims
from tap import IS_FULL, same, sample
from what_if import Json, events, examine, load, prose, rows, run, save, starter, stretches
from what_if_oracle import MS, check_headline, check_scenario, conclude

STARTERS = sorted(f'{path.parent.name}/{path.name.split(".")[0]}'
                  for path in DATA.glob('start*/*.quorate.json'))


def a_range_inside_a_mark_keeps_it() -> None:
    limits = '--from=50ms', '--to=70ms'
    report = examine(starter('two-phase-commit'), *limits)
    same(stretches(report['what-if']), [('crash', 'C', 50 * MS, 70 * MS, 'in-doubt')])
    same(report['what-if']['tried']['drop'],
         sum(event['kind'] == 'send' and 50 * MS <= event['time'] <= 70 * MS
             for event in report['events']))
    contains(prose('run', 'start/two-phase-commit', '--what-if', *limits),
             'occurred between 50 ms and 70 ms?')
    contains(prose('run', 'start/two-phase-commit', '--what-if', '--from=1h'), 'no fault was tried')


def a_repair_makes_the_time_of_a_send_matter() -> None:
    scenario = starter('two-phase-commit')
    scenario['script'].append({'at': '30ms', 'do': 'heal'})
    sent = events(scenario, 'send', 'prepare')[0]['time']
    result = examine(scenario, f'--from={sent - MS}ns', f'--to={sent + MS}ns')['what-if']
    same(result['tried']['isolate'], 2 * len(scenario['nodes']))


def a_refusal_has_a_reason_and_keeps_the_status() -> None:
    Path('talk.mmd').write_text('sequenceDiagram\nA->>B: hello\n', encoding='utf-8')
    large = save({**starter('raft'), 'until': '3000s', 'automatic-until': False})
    exercise = str(min(DATA.glob('scenarios/task-*.json')))
    for name, reason in [('talk.mmd', 'imported'), (exercise, 'exercise'),
                         ('program-lost-broadcast', 'program'), (large, 'too-costly')]:
        plain = cli('run', name, status=(0, 3))
        assert '--what-if' not in plain.out, plain.out
        result = cli('run', name, '--what-if', '-fjson', status=plain.status).json['what-if']
        same([result['refused'], 'marks' in result], [reason, False])
        contains(cli('export', name, '--what-if', '-o', 'no.svg', status=2).err, result['reason'])


def the_small_print_is_folded() -> None:
    small_print = 'Tried one', 'A permanent isolation is marked only if the run would go wrong.'
    short = prose('run', 'start/primary-backup', '--what-if')
    assert not any(line in short for line in small_print), short
    contains(prose('run', 'start/primary-backup', '--what-if', '--verbose'), *small_print)


def a_printed_action_can_be_pasted() -> None:
    scenario = starter('primary-backup', fail_over='timeout', fail_over_loss='accepted')
    text = cli('run', save(scenario), '--what-if').out
    printed = re.findall(r'to the script(?:, and set “until” to (\S+))?:\n +(.*)', text)
    result = examine(scenario)['what-if']
    leads = [row[0] for row in rows(result)]
    same(len(printed), len(leads))
    assert len(leads) > 1, text
    for (until, action), lead in zip(printed, leads):
        faulty = {**scenario, 'script': [*scenario['script'], json.loads(action)],
                  'until': until or scenario['until']}
        check_headline(run(faulty)['answer']['text'], lead['headline'])


def a_run_that_never_settles_keeps_its_duration() -> None:
    """Its workers take the lock again and again, until a crash of the server stops them."""
    scenario = {'quorate': 1, 'protocol': 'lease-lock', 'until': '3s',
                'nodes': ['lock', 'store', 'w1', 'w2'], 'options': {'fencing': False}}
    result = examine(scenario, '--from=850ms', '--to=900ms')['what-if']
    same({mark['until'] for mark in result['marks'] if mark['fault'] != 'crash'}, {3000 * MS})
    assert 'lock' in result['needed'], result


def a_sentence_says_when_the_script_ends_the_fault() -> None:
    scenario = starter('primary-backup')
    contains(prose('run', save(scenario), '--what-if', '--verbose'), 'If A were isolated from')
    scenario['script'].append({'at': '180ms', 'do': 'heal'})
    text = prose('run', save(scenario), '--what-if', '--verbose')
    spans = re.findall(r'isolated at ([\d.]+) ms for ([\d.]+) ms', text)
    same({float(begin) + float(length) for begin, length in spans}, {180})


def contradictory_options_are_refused() -> None:
    for words in ('run --from=1s', 'run --what-if -fjunit', 'run --what-if --controls',
                  'export --what-if -o a.html', 'export --what-if --view=logs -o a.svg',
                  'export --what-if --steps -o a.pdf'):
        contains(cli(*words.split(), 'start/raft', status=2).err, '--what-if')
    contains(cli('run', 'start/raft', '--what-if', '--from=2s', '--to=1s', status=2).err, 'later')


def a_short_pass_suggests_the_option() -> None:
    for name in STARTERS:
        contains(cli('run', str(DATA / f'{name}.quorate.json')).out, ' --what-if')


def drawn_texts(*options: str) -> Counter[tuple[Any, ...]]:
    cli('export', 'start/two-phase-commit', *options, '-o', 'figure.svg')
    return Counter((''.join(text.itertext()), text.get('x'), text.get('y'))
                   for text in ElementTree.parse('figure.svg').iterfind('.//{*}text'))


def the_export_adds_marks_and_moves_nothing() -> None:
    plain, marked = drawn_texts('--view=figure', '--hide=narration'), drawn_texts('--what-if')
    same(plain - marked, Counter())
    added = [text for text, _, _ in marked - plain]
    same([added.count('1'), added.count('Commit blocked')], [2, 1])


def plain_runs_confirm_the_starters() -> None:
    tally: Counter[str] = Counter()
    for name in sample(STARTERS, 12):
        check_scenario(load(name), tally)
    conclude(tally)
    same(tally['complete'], len(sample(STARTERS, 12)))


def shorten(scenario: Json) -> Json:
    """Compresses a generated script into half a second, without random faults."""
    factor = 500 / generator.milliseconds(scenario['until'])
    script = [{key: f'{int(factor * generator.milliseconds(value)) + 1}ms'
               if key in ('at', 'lasts') else value for key, value in action.items()}
              for action in scenario.get('script', [])]
    return {**{key: value for key, value in scenario.items() if key not in ('chaos', 'ending')},
            'until': '600ms', 'script': script}


def plain_runs_confirm_generated_scenarios() -> None:
    tally: Counter[str] = Counter()
    protocols = None if IS_FULL else ['two-phase-commit', 'primary-backup', 'saga']
    generator.check(lambda case: check_scenario(shorten(case.scenario), tally), 3, 21, protocols)
    conclude(tally)
    assert tally['scenarios'] > 0


if __name__ == '__main__':
    sys.exit(run_claims('/app/what-if', [
        a_range_inside_a_mark_keeps_it, a_repair_makes_the_time_of_a_send_matter,
        a_refusal_has_a_reason_and_keeps_the_status, contradictory_options_are_refused,
        the_small_print_is_folded, a_printed_action_can_be_pasted,
        a_sentence_says_when_the_script_ends_the_fault, a_run_that_never_settles_keeps_its_duration,
        a_short_pass_suggests_the_option, the_export_adds_marks_and_moves_nothing,
        plain_runs_confirm_the_starters, plain_runs_confirm_generated_scenarios]))
