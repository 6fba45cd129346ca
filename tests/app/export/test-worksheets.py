#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Exercises that share a worksheet, or its key."""

import random
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import tap
from command import cli, contains, run_claims
from tap import same

EXERCISES = {
    'events': '# Stamp each event.\nP1: a b c\nP2: d e\nb -> e\ncut: a e\n',
    'logs': '# Who can win?\nS1 (down): 1 1 2 2 4\nS2: 1 1 2 2\nS3: 1 1 2\nS4: 1 1\nS5: 1 1 3\n',
    'history': '# Is <this> sequential & causal?\nP1: W(x)a\nP2: W(x)b\nP3: R(x)a R(x)b\n'
               'P4: R(x)b R(x)a\n',
    'repair': 'S1 (leader): 1 2\nS2: 1 1 1\nS3: 1\n',
    'impossible': 'S1: 1 2 4\nS2: 1 3 4\n',
}
ANSWERS = r'can win the|wins|loses|refuse|safe|reach|term \d|Matching|concurrent|nconsistent|' \
          r'violated|holds|Cycle'


def write_all():
    for name, text in EXERCISES.items():
        Path(f'{name}.txt').write_text(text, encoding='utf-8')
    return [f'{name}.txt' for name in EXERCISES]


def export(*words):
    """Returns the root of each page."""
    result = cli('export', *words, '-o', 'sheet.svg')
    assert 'warning' not in result.err, result.err
    return [ElementTree.parse(name).getroot() for name in result.out.split()]


def labels(page):
    return [(''.join(each.itertext()), each) for each in page.iter() if each.tag.endswith('text')]


def words_of(page):
    return ' '.join(text for text, _ in labels(page))


def exercises_are_numbered_under_their_questions():
    for size, sides in ('a4', ('794', '1123')), ('letter', ('816', '1056')):
        pages = export(*write_all(), '--size', size, '--hide', 'verdict', '--title', 'Week 7')
        same({(page.get('width'), page.get('height')) for page in pages}, {sides})
        same(len(pages), 2)
        same([text for page in pages for text, _ in labels(page)
              if re.match(r'\d\. |Exercise|Week', text)],
             ['Week 7', '1. Stamp each event.', '2. Who can win?',
              '3. Is <this> sequential & causal?', 'Exercise 4', 'Exercise 5'])


def hidden_answers_are_absent_from_the_file():
    hidden = ['--hide', 'verdict']
    pages = export(*write_all(), '--size', 'a4', *hidden)
    for name in 'logs', 'repair', 'impossible':
        Path('given.txt').write_text(EXERCISES[name], encoding='utf-8')
        pages += export('given.txt', *hidden)
    for page in pages:
        same(re.findall(ANSWERS, ElementTree.tostring(page, encoding='unicode')), [])


def the_key_has_every_sentence():
    text = ' '.join(map(words_of, export(*write_all(), '--size', 'a4')))
    for name in 'events', 'logs', 'repair', 'impossible':
        printed = cli('check', f'{name}.txt', status=(0, 3)).out
        for answer in cli('check', f'{name}.txt', '-f', 'json',
                          status=(0, 3)).json['exercise']['answers']:
            if answer['headline'] in printed:
                contains(text, answer['headline'], *answer['sentences'])
    contains(text, 'Sequential consistency is violated', 'Cycle: W(x)a → W(x)b → W(x)a',
             'P4 sees W(x)b → R(x)b → W(x)a → R(x)a')
    assert 'No leader is marked' not in text


def generate_logs(rng, number):
    return ''.join(f'N{number}x{i}:' + ' 1' * rng.choice([1, 5, 5, 60]) + '\n'
                   for i in range(rng.choice([2, 3, 5, 9])))


def generate_history(rng):
    values = iter(range(10, 100))
    return [[f'{rng.choice("WR")}({rng.choice("xy")}){next(values)}'
             for _ in range(rng.randint(1, 12))] for _ in range(rng.randint(2, 4))]


def no_exercise_is_split(seed):
    rng = random.Random(seed)
    files = [f'{number}.txt' for number in range(1, 7)]
    for number, name in enumerate(files, 1):
        Path(name).write_text(generate_logs(rng, number), encoding='utf-8')
    numbers = []
    for page in export(*files, '--size', 'letter', *(['--hide=verdict'] if seed % 2 else [])):
        own = re.findall(r'Exercise (\d)', words_of(page))
        same(set(re.findall(r'N(\d)x', words_of(page))), set(own))
        numbers += own
    same(numbers, list('123456'))


def a_history_has_plain_columns(seed):
    """Each read returns the value of a write further right, which an answer would put first."""
    programs = generate_history(random.Random(seed))
    for own, other in zip(programs, programs[1:]):
        own[0], other[-1] = f'R(z){len(own)}{own[-1][4:]}', f'W(z){len(own)}{own[-1][4:]}'
    Path('history.txt').write_text(''.join(f'P{i}: {" ".join(program)}\n'
                                           for i, program in enumerate(programs)), encoding='utf-8')
    Path('logs.txt').write_text(EXERCISES['logs'], encoding='utf-8')
    [page] = export('history.txt', 'logs.txt', '--size', 'a4', '--hide', 'verdict')
    places = {text: float(each.get('x')) for text, each in labels(page)}
    columns = [[places[each] for program in programs for each in program[nth:nth + 1]]
               for nth in range(max(map(len, programs)))]
    for column, following in zip(columns, columns[1:]):
        assert max(column) < min(following), programs


def a_wide_picture_shrinks_without_its_text():
    def sizes(text):
        Path('events.txt').write_text('# Stamp each event.\n' + text, encoding='utf-8')
        [page] = export('events.txt', '--size', 'a4')
        return {text: ElementTree.tostring(each, encoding='unicode') for text, each in labels(page)}

    def font(label):
        return re.findall(r'(?:class|font-size|style)="[^"]*"', label)

    narrow, wide = sizes('A: s1\nB: r1'), sizes('A: s1 b c d e f g h i j k l m n o\nB: r1')
    assert font(narrow['s1']) != font(wide['s1'])
    for text in '1. Stamp each event.', 'Ties go to the earlier process.':
        same(font(wide[text]), font(narrow[text]))


def one_exercise_on_paper_is_a_worksheet():
    write_all()
    contains(words_of(export('logs.txt', '--size', 'a4')[0]), '1. Who can win?')
    for size in 'a4', 'letter':
        sheet, key = (words_of(export('history.txt', '--size', size, *words)[0])
                      for words in (['--hide', 'verdict'], []))
        for text in sheet, key:
            contains(text, '1. Is <this> sequential & causal?')
        assert not re.search(ANSWERS, sheet), sheet
        contains(key, 'violated')
    piped = cli('export', '-', '--size', 'a4', '-o', '-', input=EXERCISES['history'].encode())
    contains(piped.out, 'sequential &amp; causal?')


def every_picture_of_a_history_has_its_question():
    short = 'Is this sequential?'
    for question in short, 'Say whether this history is sequentially consistent. ' * 2 + short:
        Path('asked.txt').write_text(f'# {question}\nP1: W(x)a R(y)0\nP2: W(y)b R(x)0\n')
        for words in ([], ['--hide', 'verdict'], ['--title', 'Week 7'], ['--title', short],
                      ['--size', 'a4', '--model', 'sequential'], ['--model', 'serializable'],
                      ['--size', 'a4', '--pages'], ['--size', 'slide', '--view', 'history']):
            text = words_of(export('asked.txt', *words)[0])
            same((words, text.count(question)), (words, 1))


def a_narrow_history_has_the_whole_texts_of_its_axis_and_legend():
    Path('narrow.txt').write_text('P1: W(x)1 R(y)0\nP2: R(x)1 R(z)0\n', encoding='utf-8')
    for width in 320, 390, 500:
        page, = export('narrow.txt', '--size', f'{width}x600', '--hide', 'cards')
        contains(words_of(page), 'in the order of each process; spacing carries no time',
                 'Initial values: y = 0, z = 0.', 'position in an order that explains all results')


def other_uses_of_several_files_are_refused():
    files = write_all()[:2]
    Path('wrong.txt').write_text('S1: 1 0\nS2: 1\n', encoding='utf-8')
    for words, status, message in [
            ([], 2, 'exactly one file'),
            (['start/raft', '--size', 'a4'], 2, 'start/raft is not one'),
            (['--size', 'a4', '--at', '1s'], 2, 'cannot be combined with --at'),
            (['wrong.txt', '--size', 'a4'], 1, 'wrong.txt:1:7:')]:
        contains(' '.join(cli('export', *files, *words, '-o', 'no.pdf', status=status).err.split()),
                 message)
    assert not Path('no.pdf').exists()


sys.exit(run_claims('/app/worksheets', [
    exercises_are_numbered_under_their_questions,
    hidden_answers_are_absent_from_the_file,
    the_key_has_every_sentence,
    *[(no_exercise_is_split, seed) for seed in range(tap.sample_size(4, 30))],
    *[(a_history_has_plain_columns, seed) for seed in range(tap.sample_size(6, 60))],
    a_wide_picture_shrinks_without_its_text,
    one_exercise_on_paper_is_a_worksheet,
    every_picture_of_a_history_has_its_question,
    a_narrow_history_has_the_whole_texts_of_its_axis_and_legend,
    other_uses_of_several_files_are_refused,
]))
