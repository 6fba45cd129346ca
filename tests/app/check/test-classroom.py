#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Histories in classroom notation."""

import json
import random
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import tap
from command import cli, contains, run_claims, verdicts

# Each operation is its letter, its variable and its value.
Program = list[tuple[str, str, int]]

ONE_ORDER = 'P1: R(k)8 W(k)7\nP2: W(k)8 R(k)7\n'
DISAGREEMENT = 'P1: W(k)7 W(m)9\nP2: W(k)8\nP3: R(k)7 R(k)8\nP4: R(k)8 R(k)7\n'
DISAGREEING = 'P3 read 7 before 8, so W(k)7 comes first', 'P4 read 8 before 7, so W(k)8 comes first'
LOST_UPDATE = 'T1: R(k)0 W(k)1\nT2: R(k)0 W(k)2\n'


def write(text: str, name: str = 'exercise.txt') -> str:
    Path(name).write_bytes(text.encode())
    return name


def judge(text: str, *options: str) -> dict[str, str]:
    return verdicts(cli('check', write(text), '-fjson', *options, status=(0, 3, 4)).json)


def said(text: str, *options: str) -> str:
    return ' '.join(cli('check', write(text), *options, status=(0, 3)).out.split())


def assumptions(verdict: dict) -> dict[str, str]:
    return {each['id']: each['text'] for each in verdict['assumptions']}


def drawn(name: str) -> str:
    return ' '.join(' '.join(ElementTree.parse(name).getroot().itertext()).split())


def read(text: str) -> list[str]:
    """Returns the operations of the exported history, process by process."""
    cli('check', write(text), '-o', 'out.jsonl', status=(0, 3, 4))
    events = [json.loads(line) for line in Path('out.jsonl').read_bytes().splitlines()]
    return ['{process} {f} {key} {value}'.format(**event)
            for event in sorted(events, key=lambda event: event['process'])
            if event['type'] == 'ok']


def every_spelling_gives_the_same_operations() -> None:
    expected = ['P1 write k 12', 'P1 read m -3', 'P2 write m -3']
    for form in ('{}({}){}', '{}({},{})', '{}( {}, {} )', '{}({}={})', '{}({})={}', '{}({}) = {}',
                 '{}({})→{}', '{}({}) -> {}', '{}({}):{}', '{}({}) {}', '{}{}{}', '{}{}={}',
                 '{}{}({})', '{}[{}]{}', '{}({}:={})', "{}('{}', '{}')"):
        tap.same(read(f'P1: {form} {form}\nP2: {form}'.format(*'Wk', 12, *'rm', -3, *'wm', -3)),
                 expected)
    for text in ('P1: W(k)12, R(m)-3; P2: W(m)-3.',
                 'P1: W(k)12; P2: W(m)-3; p1: R(m)-3',
                 'P1:\n W(k)12\n R(m)-3\n\nP2:\n W(m)-3',
                 '\ufeff# Task 1\r\nP1:\tW(k)12\u00a0R(m)-3 // W(k)5\r\nP2 : W(m)-3\r\n',
                 '```text\nP1: W(k)12 R(m)-3\nP2: W(m)-3\n```',
                 'P1: --W(k)12---R(m)-3-->\n────────\nP2: ── W(m)-3 ──▶',
                 '| P1 | W(k)12 | R(m)-3 |\n|--|--|--|\n| P2 | | W(m)-3 |',
                 'P₁： W₁(k)12 R_1(m)−3\n𝑃2: 𝑊2(𝑚)-3',
                 '1. P1: W(k)12 R(m)-3\n2. P2: W(m)-3',
                 '1) P1: W(k)12\n2) P2: W(m)-3\n3) P1: R(m)-3',
                 '(a) P1: W(k)12 R(m)-3\n(b) P2: W(m)-3',
                 'i. P1: W(k)12 R(m)-3\nii. P2: W(m)-3',
                 '\uf0b7\tP1: W(k)12 R(m)-3\no\tP2: W(m)-3',
                 '▪ P 1 : W(k)12 R(m)-3\n+ P 2 : W(m)-3',
                 'P1: W(k)12\n R(m)-3\n\nP2: W(m)-3\nP3:',
                 'P0:\nP1: W(k)12 R(m)-3\nP2:\nW(m)-3',
                 'Example:\nP1:\n\nW(k)12 R(m)-3\n\nP2:\n\nW(m)-3',
                 'P1:W(k)12R(m)-3\nP2:   W(m)-3\nTime ---->',
                 '**P1**: W(k)12 R(m)\u20113\n**P2:** W(m)\u20103',
                 'P1: put(k,12) get(m)->-3\nP2: Put(m, -3)',
                 'P1: write(k, 12) → Read(m) => -3\nP2: WRITE(m, -3)'):
        tap.same(read(text), expected)
    tap.same(read('Client Zoë: W(door)open'), ['Client Zoë write door open'])
    tap.same(read("A: put('a') write(7)\nB: get() -> 'a' read() = 7"),
             ['A write x a', 'A write x 7', 'B read x a', 'B read x 7'])


def malformed_text_gets_its_position() -> None:
    example = 'P1: W(x)a R(x)b'
    for text, *parts in (('P1: W(k)1\nP2: R(k)→1 R(k)', ':2:12:', example),
                         ('P1: R(k) W(k)1', ':1:5:', example),
                         ('P1: R(k) -> Wk1', ':1:5:', example),
                         ('P1: R(k) 2: W(k)1', ':1:5:', example),
                         ('P1: W(k)1,5', ':1:11:', example),
                         ('P1: W(k)1 S P2: R(k)1', ':1:11:', '“S”'),
                         ('P1: X(k)1', ':1:5:', example),
                         ('Let k be 4\nP1: R(k)4', ':1:1:', example),
                         ('Initially k = 4, m\nP1: R(k)4', ':1:18:', 'initial value'),
                         ('Initially k = 4, k = 5\nP1: R(k)4', ':1:18:', 'contradicts'),
                         ('Initially K = 4\nP1: R(k)4', ':2:5:', 'only in case'),
                         ('P1: R(k)0\nk = 4', ':2:1:', example),
                         ('P1:\nk = 4\nP2: R(k)4', ':2:1:', example),
                         ('r1(k); w2(k)', ':1:1:', 'schedule', 'T1: R(x)0 W(x)1'),
                         ('S1: r1(k) w2(k) c1', ':1:5:', 'schedule'),
                         ('H = r1[k] w2[k] c1 c2', ':1:1:', 'schedule'),
                         ('a) P1: W(k)1\nb) P1: R(k)0', ':2:4:', 'one history at a time'),
                         ('1. P1: W(k)1\n   P2: R(k)1\n2. P1: R(k)0', ':3:4:', 'one history'),
                         ('P1: W(k)1\nP2: R(k)1\n(2)\nP1: R(k)0', ':4:1:', 'one history'),
                         ('W(k)1 R(k)1', ':1:1:', 'name of its process'),
                         ('P1: W2(k)1', ':1:5:', 'name of its process'),
                         ('P1:    P2:\nW(k)1  R(k)0', ':2:1:', 'name of its process'),
                         ('P1: W(k)1 R(K)0', ':1:11:', 'only in case'),
                         ('P1: W(k)1\n\nP1: R(k)0', ':3:1:', 'one history at a time'),
                         ('put(k,1) get(m)->0', ':1:1:', 'name of its process'),
                         ('P1: put(1) get(m)->0', ':1:12:', 'only some operations'),
                         ('P1: put(m,1) get()->0', ':1:14:', 'only some operations'),
                         ('P1: put(k)', ':1:5:', example),
                         ('P1: get(1)', ':1:5:', example),
                         ('P1: (--W(k)1--)', ':1:5:', example),
                         ('Dear Bob,', ':1:1:', example, 'a scenario'),
                         ('P1: W(k)1\ntimeline', ':2:1:', example),
                         ('P1: W(k)1 # {"a":1}\nP2: R(k)', ':2:5:', example),
                         ('P1:\nP2:\n', example),
                         ('P1: W(k)1\n' * 7000, '64 KiB')):
        contains(cli('check', write(text), status=1).err, *parts)


def text_in_columns_is_refused() -> None:
    for text, place in (('P1: W(k)1\nP2:\n\nR(m)0\nW(m)1\n\nR(k)0', ':4:1:'),
                        ('P1:\nP2:\nP3:\n\nW(k)1\nR(k)1', ':5:1:'),
                        ('P1:\nP2:\nW(k)1\nR(k)1', ':3:1:'),
                        ('Ann:\n\nBob:\n\nW(k)1\n\nR(k)1', ':5:1:'),
                        ('P1: W(k)1\nP2: W(k)2\n\nR(k)1', ':4:1:'),
                        ('P1:\n\nW(k)1\n\nP2:\n\nR(k)1\nR(k)0', ':8:1:'),
                        ('P1: P2: W(k)1', ':1:9:')):
        contains(cli('check', write(text), status=1).err, place, 'each process on one line')
    contains(said('P1: W(k)1\nP2:\nR(k)1'), 'such as line 3, continues the process above it')


def every_write_of_a_misread_value_is_ruled_out() -> None:
    reason = said('T1: R(k)1\nT2: W(k)1 W(k)4\nT3: W(k)1 W(k)2', '-mserializable')
    tap.same(set(re.findall(r'T\d(?= wrote to| writes 1 too)', reason)), {'T2', 'T3'})
    reason = said('T1: R(k)4 W(k)4\nT2: W(k)4 W(k)3', '-mserializable')
    assert 'T2 writes 4 too' in reason or 'T1 writes 4 itself' in reason, reason


def a_worksheet_has_its_initial_values() -> None:
    cli('export', write('Initially k = 4\nP1: R(k)4'), '--hide', 'verdict', '-o', 'figure.svg')
    contains(drawn('figure.svg'), 'Initial values: k = 4')


def a_line_gives_initial_values() -> None:
    for line in ('Initial: k = 4, m = 4', 'Initially, k = m = 4.', 'init k=4; m=4', 'k = 4, m = 4',
                 'Assume that k and m are initially 4', 'Initial values: {k := 4, m := 4}',
                 'Initially all variables are 4', 'Initially k = 4 and m = 4', '- k, m = 4'):
        for program, verdict in ('R(k)4 R(m)4 R(m)NIL', 'holds'), ('R(m)0', 'violated'):
            tap.same((line, judge(f'{line}\nP1: {program}')['sequential']), (line, verdict))
    tap.same(judge('P1: R(k)a R(m)b R(n)0\nInitially k = a, m = b')['sequential'], 'holds')
    tap.same(judge('Initially k = 4\nP1: R(k)5 R(k)NIL', '--initial=5')['sequential'], 'holds')
    tap.same(read('Init: Wk=0\nP1: R(k)0'), ['Init write k 0', 'P1 read k 0'])


def an_isolation_level_takes_lines_as_transactions() -> None:
    for text in (LOST_UPDATE, LOST_UPDATE.replace('T', 'P'),
                 'T1: R(k)0\n W(k)1\nT2: R(k)0\n W(k)1',
                 'T1: R(k)0\nT2: R(k)0\nT1: W(k)1\nT2: W(k)2'):
        tap.same(judge(text, '-mserializable', '-msequential', '-mread-committed'),
                 {'serializable': 'violated', 'sequential': 'holds', 'read-committed': 'holds'})
        contains(said(text, '-msequential', '-mserializable'), 'one transaction')
    tap.same(judge('A: R(k)0\nB: R(k)0 W(k)2\nA: W(k)1', '-mserializable'),
             {'serializable': 'holds'})
    skew = 'T7: R(k)0 R(m)0 W(k)1\nT3: R(k)0 R(m)0 W(m)1'
    tap.same(judge(skew, '-mserializable', '-msnapshot-isolation'),
             {'serializable': 'violated', 'snapshot-isolation': 'holds'})
    cli('export', write(skew), '-mserializable', '-o', 'figure.svg')
    for text in said(skew, '-mserializable'), drawn('figure.svg'):
        contains(text, 'T7 read 0 from m', 'T3 read 0 from k')
        assert 'T1' not in text and 'T2' not in text, text


def lines_named_t_get_both_answers() -> None:
    found = verdicts(cli('check', write(LOST_UPDATE), '-fjson').json)
    tap.same((found['sequential'], found['serializable']), ('holds', 'violated'))
    contains(said(LOST_UPDATE), 'each line is one transaction', 'T1 → T2 rw', 'T2 → T1 rw')
    tap.same(judge('T1: R(k)0 W(k)1\nT2: R(k)1 W(k)2')['serializable'], 'holds')
    assert 'serializable' not in judge(LOST_UPDATE.replace('T', 'P'))


def bars_give_real_time() -> None:
    late = 'A: |-Wk1-|\nB:         |--Rk0--|'
    for text, status in ((late, 3), (late.replace('     ', ''), 0),
                         (late.replace('  |--R', ' |--R'), 3),
                         (late.replace('   |--R', ' |--R'), 0),
                         ('|-Wk1-|\n        |- R(k)0 -|', 3), ('A: ├─Wk1─┤\nB:        ├─Rk0─┤', 3),
                         ('A: \u200b\u200b\u200b|-Wk1-|\nB:        |-Rk0-|', 3),
                         ('A: |-Wk1-|-Wk2-|\nB:        |-Rk0-|', 3),
                         ('A: --|Wk1|--------->\nB: --------|Rk0|--->', 3),
                         ('A: [--Wk1--]\nB:          [--Rk0--]', 3),
                         ('A: [--Wk1--]\nB:         [--Rk0--]', 0),
                         ('A: <--Wk1-->\nB:          <--Rk0-->', 3),
                         ('A: <--Wk1-->\nB:         <--Rk0-->', 0),
                         ('A: |<--Wk1-->|\nB:           |<--Rk0-->|', 0),
                         ('A: |\u2011Wk1\u2011|\nB:        |\u2011Rk0\u2011|', 3),
                         ("A: |-put('1')-|\nB:             |- get() -> '0' -|", 3),
                         ('A: |Wk1|---------\nB: --|Rk0|', 0),
                         ('A: |-Wk1-|-Wk2-|\nB:       |-Rk0-|', 0)):
        report = cli('check', write(text), '-fjson', '-o', 'out.jsonl', status=status).json
        tap.same((report['models'][0]['model'], verdicts(report)['sequential']),
                 ('linearizable', 'holds'))
        tap.same(verdicts(cli('check', 'out.jsonl', '-fjson', status=status).json),
                 verdicts(report))
        assert 'ignored-bars' not in assumptions(report['models'][0]), text
    contains(said(late), 'columns give real time')
    contains(said(late + '\n   |---|'), 'Warning: An interval in line 3 is ignored', '✗ Lineariz')
    assert '--initial' not in said('|-Wk1-| |----Wk2----|\n  |---Rk2---|\n              |-Rk1-|')
    tap.same(judge('T1: |-Wk1-|\nT2:         |-Rk0-|', '-mserializable', '-mstrict-serializable'),
             {'serializable': 'holds', 'strict-serializable': 'violated'})


def tables_and_stray_bars_give_no_time() -> None:
    for text, is_warned in (('| P1 |W(k)1|     |\n|----|-----|-----|\n| P2 |     |R(k)0|', False),
                            ('| P1 | W(k)1 | - |\n| P2 | - | R(k)0 |', False),
                            ('|P1|W(k)1|--|--|\n|P2|--|--|R(k)0|', False),
                            ('P1 | W(k)1 |\n|--|--|\nP2 | R(k)0 |', False),
                            ('P1: |W(k)1| # |---|\nP2: --R(k)0-->\n|------>', False),
                            ('P1: |-Wk1-|\nP2:          Rk0', True),
                            ('A:   W(k)1\n   |-------|\nB:            R(k)0\n', True),
                            ('A:  W(k)1\n   [-----]\nB: R(k)0', True),
                            ('A:  W(k)1\n   <----->\nB: R(k)0', True),
                            ('A:  W(k)1\n   └─────┘\nB: R(k)0', True),
                            ('A: |__W(k)1__|\nB:             |__R(k)0__|', True),
                            ('A: |---| W(k)1\nB:       R(k)0 |---|', True),
                            ('P1: |-Wk1 Wk2-|\nP2:              |-Rk0-|', True)):
        tap.same(judge(text)['linearizable'], 'undecided')
        tap.same((text, 'The bars are ignored' in said(text)), (text, is_warned))


def ambiguous_bars_are_refused() -> None:
    for text, *parts in (('A: |-Wk1-|\nB:\t\t|-Rk0-|', ':2:3:', 'tab'),
                         ('A: |—Wk1—|\nB: |-Rk0-|', ':1:5:', 'long dash'),
                         ('客户: |-Wk1-|\nB: |-Rk0-|', ':1:1:', 'wide character'),
                         ('A: |-Wk1-| B: |-Rk0-|', ':1:15:', 'share a line'),
                         ('A: |-Wk1-|\n     |-Rk0-|', ':2:6:', 'has ended'),
                         ('A: |-Wk1-|-Wk2-|\nB: |-Rk0-|-Rk0-|', ':2:10:', 'its own bars')):
        contains(cli('check', write(text), status=1).err, *parts)


def events_may_quote_an_exercise() -> None:
    tap.same(read('; P1: W(k)1\n{:process 4, :type :ok, :f :write, :key :m, :value 2}'),
             ['4 write m 2'])


def an_exercise_may_quote_other_formats() -> None:
    for comment in '# :ok', '# {"a":1}', '// {:process 1}', '# a :invoke', '#_ sequenceDiagram':
        for text in f'{comment}\nP1: W(k)1', f'P1: W(k)1 {comment}':
            tap.same((text, read(text)), (text, ['P1 write k 1']))
    tap.same(judge('a = 1\nb = 2\nc = 3\nd = 4\nP1: R(a)1 R(d)4')['sequential'], 'holds')
    for name in 'notes.md', 'table.csv', 'history.edn', 'diagram.mmd':
        cli('check', write(ONE_ORDER, name))
        contains(cli('check', write('Task 1\n' + ONE_ORDER, name), status=1).err, ':1:1:', '“Task”')


def other_formats_keep_files_that_look_like_exercises() -> None:
    tap.same(read('P1: W(k)1\n# 4 :invoke :write 2\n# 4 :ok :write 2\n')[0][:8], '4 write ')
    cli('check', write('put(k,1)\nann :ok :write 2\n', 'history.edn'), '-msequential', status=4)
    cli('export', write('P1: W(k)1\nP1 {"P1":1}\n'), '--view', 'space-time', '-o', 'figure.svg')


def an_unwritten_zero_or_nil_is_the_initial_value() -> None:
    for text, options, verdict in (('P1: R(k)0 R(k)NIL R(k)0 R(m)⊥ W(k)1', (), 'holds'),
                                   ('P1: W(k)1 R(k)0', (), 'violated'),
                                   ('P1: W(k)1 R(k)nil', (), 'violated'),
                                   ('P1: W(k)1 W(k)NIL R(k)NIL', (), 'holds'),
                                   ('P1: R(k)0 W(k)0', ('--initial=nil',), 'violated'),
                                   ('P1: R(k)None R(m)0 W(k)1', (), 'holds'),
                                   ('P1: W(k)1 R(k)None', (), 'violated'),
                                   ('P1: R(k)0 W(k)0', ('--initial=0',), 'holds'),
                                   ('P1: R(k)4 R(k)NIL', ('--initial=4',), 'holds'),
                                   ('P1: R(k)0', ('--initial=4',), 'violated')):
        tap.same((text, judge(text, *options)['sequential']), (text, verdict))
    assert '--initial' not in cli('check', write(DISAGREEMENT), status=3).out


def spacing_carries_no_time() -> None:
    late = 'P1: W(k)1\nP2:           R(k)0'
    found = judge(late)
    for model in 'linearizable', 'bounded-staleness', 'bounded-versions', 'eventual':
        tap.same(found[model], 'undecided')
    contains(' '.join(cli('check', write(late), '-o', 'out.jsonl').out.split()),
             'Spacing carries no time')
    tap.same(verdicts(cli('check', 'out.jsonl', '-fjson').json), found)
    tap.same(judge(DISAGREEMENT, '--model=linearizable'), {'linearizable': 'violated'})


def the_report_gives_an_order_or_a_cycle() -> None:
    out = cli('check', '-', input=ONE_ORDER.encode()).out
    tap.same(re.findall(r'[WR]\(.\)\d$', out, re.M), 'W(k)8 R(k)8 W(k)7 R(k)7'.split())
    contains(said(DISAGREEMENT), 'Cycle: W(k)7 → W(k)8 → W(k)7', *DISAGREEING)


def the_figure_gives_an_order_or_a_cycle() -> None:
    for text, *parts in ((ONE_ORDER, 'position in an order'),
                         (DISAGREEMENT, 'W(m)9', *DISAGREEING)):
        assert 'warning' not in cli('export', write(text), '-o', 'figure.svg').err
        contains(drawn('figure.svg'), 'equential', 'W(k)7', 'spacing carries no time', *parts)
        assert 'ineariz' not in drawn('figure.svg')
    cli('export', write(DISAGREEMENT), '-mfifo', '-o', 'figure.svg')
    contains(drawn('figure.svg'), 'P4 sees W(k)8 → R(k)8 → W(k)7 → R(k)7')
    cli('export', write(DISAGREEMENT), '--hide', 'verdict', '-o', 'figure.svg')
    for spoiler in 'violated', 'comes first', 'before', '✗':
        assert spoiler not in drawn('figure.svg')


def list_places(name: str) -> dict[str, float]:
    """Returns the x of each operation's label."""
    return {text: float(each.get('x')) for each in ElementTree.parse(name).iter()
            for text in [''.join(each.itertext())]
            if each.tag.endswith('text') and re.fullmatch(r'[WR]\(.\)\d', text)}


def a_worksheet_has_plain_columns() -> None:
    programs = 'R(x)2 W(y)3', 'R(x)5 R(y)3 R(x)1', 'R(y)7 W(x)2', 'R(y)9 W(x)1', 'W(y)9'
    text = 'x = 5, y = 7\n' + ''.join(f'P{i}: {each}\n' for i, each in enumerate(programs))
    cli('export', write(text), '--hide', 'verdict', '-o', 'figure.svg')
    places = list_places('figure.svg')
    columns = [[places[each] for program in programs for each in program.split()[nth:nth + 1]]
               for nth in range(3)]
    for column, following in zip(columns, columns[1:]):
        assert max(column) - min(column) < 10 and max(column) < min(following), columns
    cli('export', write(text), '-o', 'figure.svg')
    assert list_places('figure.svg')['W(x)2'] < list_places('figure.svg')['R(x)2']
    cli('export', write('P1: R(k)0 W(k)1 W(k)0\nP2: R(k)1'), '-o', 'figure.svg')
    assert list_places('figure.svg')['W(k)1'] < list_places('figure.svg')['R(k)1']


def chain(n: int) -> str:
    """Returns an exercise whose only cycle goes through n processes."""
    return ''.join(f'P{i}: W(k{i})1 R(k{(i + 1) % n})0\n' for i in range(n))


def a_long_cycle_is_a_list_of_sentences() -> None:
    for n, has_arrows in (8, True), (9, False):
        cli('export', write(chain(n)), '-o', 'figure.svg')
        sentence = f'P{n - 1} issued W(k{n - 1})1 before R(k0)0'
        texts = [''.join(each.itertext()) for each in ElementTree.parse('figure.svg').iter()
                 if each.tag.endswith('text')]
        assert any(sentence in each for each in texts), texts
        # A number stands beside its sentence, and on its arrow.
        tap.same(texts.count(str(2 * n)), 2 if has_arrows else 1)
        tap.same('P0' in texts, has_arrows)
        tap.same(any('→ R(k0)0: ' in each for each in texts), not has_arrows)


def a_forced_cycle_needs_no_search() -> None:
    chance, store = random.Random(1), dict.fromkeys('xyz', 0)
    programs: list[list[str]] = [[] for _ in range(6)]
    for _ in range(180):
        key, letter = chance.choice('xyz'), chance.choice('WR')
        store[key] = chance.randint(1, 3) if letter == 'W' else store[key]
        chance.choice(programs).append(f'{letter}({key}){store[key]}')
    programs[0].append('W(u)1 R(v)0')
    programs[1].append('W(v)1 R(u)0')
    text = '\n'.join(f'P{i}: ' + ' '.join(each) for i, each in enumerate(programs))
    contains(said(text, '-msequential', '--time-limit=20s'), 'Cycle: W(', 'W(u)1 → R(v)0')


def has_order(programs: list[Program], store: dict[str, int]) -> bool:
    for i, program in enumerate(programs):
        for letter, key, value in program[:1]:
            if (letter == 'W' or store.get(key, 0) == value) and has_order(
                    [*programs[:i], program[1:], *programs[i + 1:]], {**store, key: value}):
                return True
    return not any(programs)


def verdicts_agree_with_all_interleavings() -> None:
    chance = random.Random(1)
    answers = set()
    for _ in range(tap.sample_size(40, 1000)):
        programs = [[(letter, chance.choice('kkm'), chance.randint(0, 2))
                     for letter in chance.choices('WR', k=3)] for _ in range(3)]
        text = '\n'.join(f'P{i}: ' + ' '.join('{}({}){}'.format(*each) for each in program)
                         for i, program in enumerate(programs))
        found = judge(text)
        expected = ('holds', 'undecided') if has_order(programs, {}) else ('violated', 'violated')
        assert (found['sequential'], found['linearizable']) == expected, (text, found)
        answers.add(expected)
    tap.same(len(answers), 2)


def only_causally_related_writes_need_one_order() -> None:
    for text, verdict in ((DISAGREEMENT, 'holds'),
                          (DISAGREEMENT.replace('P2:', 'P2: R(m)9'), 'violated')):
        found = judge(text)
        tap.same((found['causal'], found['causal-memory']), (verdict, verdict))


sys.exit(run_claims('/app/classroom', [
    every_spelling_gives_the_same_operations, malformed_text_gets_its_position,
    events_may_quote_an_exercise, an_unwritten_zero_or_nil_is_the_initial_value,
    spacing_carries_no_time, the_report_gives_an_order_or_a_cycle,
    the_figure_gives_an_order_or_a_cycle, verdicts_agree_with_all_interleavings,
    only_causally_related_writes_need_one_order, text_in_columns_is_refused,
    a_line_gives_initial_values, an_isolation_level_takes_lines_as_transactions,
    lines_named_t_get_both_answers, bars_give_real_time, tables_and_stray_bars_give_no_time,
    ambiguous_bars_are_refused,
    every_write_of_a_misread_value_is_ruled_out, a_worksheet_has_its_initial_values,
    an_exercise_may_quote_other_formats, other_formats_keep_files_that_look_like_exercises,
    a_worksheet_has_plain_columns, a_long_cycle_is_a_list_of_sentences,
    a_forced_cycle_needs_no_search,
]))
