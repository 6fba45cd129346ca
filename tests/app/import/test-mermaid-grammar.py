#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each spelling that Mermaid 13 accepts gives the picture of the plain spelling."""

import sys
from pathlib import Path

from command import cli, contains, run_claims
from tap import same, sample

X = 'A->>B: x\n'
BLOCKS = {'loop': '', 'opt': '', 'break': '', 'alt': 'else', 'par': 'and', 'critical': 'option'}
GLUED = '[ok]', '(every second)', '成功', '"a"', '[a->b: c]', '{x}', '*'
LABELS = [
    (r'a\nb\Nc<BR >d', 'a<br>b<br>c<br>d'), (r'a\n', 'a'), (r'$$a\neq b$$', '$$a#92;neq b$$'),
    ('<b>a</b> <I>b</I> <strong class="x">c</strong> <em><u>d</u></em>', 'a b c d'),
    ('<a href="x">link</a> List<T> <code>', 'link List#60;T> #60;code>'),
    ('a &lt b &amp c &#x41; &notx &gt;', 'a #60; b #38; c A #38;notx #62;'),
    ('a#10;b#9;c', 'a<br>b c'), ('a%%{init: {}}%%b', 'ab'),
    ('WRAP: a', 'WRAP#58; a'), ('*a* @{b', '#42;a* #64;{b'),
    (r'"`**à** _х_ c_d_e \* [f](g)`"', 'à х c_d_e * f'),
]
PLACES = ('title {0}\nparticipant A as {0}\nA->>B: {0}\nNote over A: {0}\n'
          'alt {0}\nA->>B: x\nelse {0}\nA->>B: x\nend')
STATEMENTS = [
    (f'autonumber 5 %% from five; on\n{X}{X}', f'autonumber 5 1\n{X}{X}'),
    (f'autonumber .5 .25\n{X}{X}', f'autonumber 0.5 0.25\n{X}{X}'),
    (f'autonumber 0 0\n{X}{X}', f'autonumber\n{X}{X}'),
    (f'autonumber\n{X}autonumber off %% no more\n{X}', f'autonumber\n{X}autonumber off\n{X}'),
    ('A ->> () B: x\nA () -->> () B: y', 'A->>()B: x\nA()-->>()B: y'),
    (f'{X}activate B %% a\n{X}deactivate B %% a', f'{X}activate B\n{X}deactivate B'),
    (f'activate B\n{X}', f'participant A; participant B; activate B\n{X}'),
    (f'{X}activate C', X), (f'link C: a @ b\n{X}', f'participant C\n{X}'),
    (f'actor A as Leader\nparticipant A\n{X}', f'actor A as Leader\n\n{X}'),
    (f'actor A; participant A as L; actor B; {X}', f'participant A as L; actor B; {X}'),
    (f'{X}actor A', X),
    (f'par_over a\n{X}and b\n{X}end', f'par a\n{X}and b\n{X}end'),
    (f'opt\nopt\n{X}end end {X}', f'opt\nopt\n{X}end; end; {X}'),
    (f'opt\n{X}end%% a; b', f'opt\n{X}end'),
    ('A->>B:nowrap: x', X),
    ('actor用户\nNote over用户: x', 'actor 用户\nNote over 用户: x'),
    (f'%%{{init: {{}}}}%% {X}', X), (f'ACCTITLE: a; b\n{X}', f'\n{X}'),
    (r'a\tb#35;->>B: x', r'participant A as a\tb#35;; A->>B: x'),
    ('participant A @{alias: "a\\", type: b", type: queue}\n' + X,
     'participant A@{type: queue} as a", type: b\n' + X),
    ("participant A@{\n  alias: 'it''s'\n}\n" + X, "participant A as it's\n\n\n" + X),
]
HASHES = [
    ('participant W#1 as A, b # c\nW#1->>B: x', f'participant A as A, b\n{X}'),
    ('participant W#1@{alias: A} # c\nW#1->>B: x', f'participant A\n{X}'),
    ('participant W#1 # role: leader\nW#1->>B: x', f'participant A as W#35;1\n{X}'),
    (f'title a # b; c\nautonumber # d; e\nalt f # g; h\n{X}else # i\n{X}end # j; k',
     f'title a\nautonumber\nalt f\n{X}else\n{X}end'),
    (f'opt\n{X}end W#1->>B: x', f'opt\n{X}end; W#35;1->>B: x'),
]
TITLES = [
    ("title: 'Commit: it''s'", "Commit: it's"), ('title: Commit --- path', 'Commit --- path'),
    (r'title: "a \"b\" \u00e9" # c', 'a "b" é'), ('title: say "a" # c', 'say "a"'),
    ('title: >-\n  a\n  ---\n  b\nother: c', 'a --- b'), ('title:\n  a\n  b', 'a b'),
    ('other:\n  title: a\n"title" : b', 'b'), ('  title: <b>a</b> &ge; b', 'a ≥ b'),
    ('{other: a, title: b}', 'b'),
]


def write(body, head=''):
    Path('d.mmd').write_text(f'{head}sequenceDiagram\n{body}\n', encoding='utf-8')
    return 'd.mmd'


def draw(body, head=''):
    return cli('export', write(body, head), '-o', '-').out


def look_alike(body, plain):
    assert draw(body) == draw(plain), body


def keywords_end_at_word_boundaries():
    for label in sample(GLUED, 2):
        look_alike(*(''.join(f'{word}{text}\n{X}{branch and branch + text}\n{X}end\n'
                             for word, branch in BLOCKS.items())
                     for text in (label, ' ' + label)))
    names = 'alternate', 'end_user', 'loop2', 'opt-in', 'par(1)', 'note.db', 'Link', 'title'
    body = ''.join(f'{name}->>B: x\n' for name in names)
    contains(cli('run', write(body), '--events=all').out, *(f'x from {name}\n' for name in names))


def markup_is_read_in_every_label():
    for label, plain in sample(LABELS, 2):
        look_alike(PLACES.format(label), PLACES.format(plain))
    look_alike('A->>B: a</br>b', 'A->>B: a<br>b')
    contains(cli('run', write('A->>B: 10<sup>3</sup>')).err, 'line 2', '“<sup>”')


def statements_have_several_spellings():
    for body, plain in sample(STATEMENTS, 2):
        look_alike(body, plain)
    contains(cli('run', write(f'autonumber 5 x\n{X}activate C')).err, 'line 2', 'line 4')


def a_name_may_contain_a_hash():
    body = ('create actor {0}\n{1} ->> {0}: x\nactivate {1}\n{0}-->>+{1}: y # z\n'
            'Note over {0},{1}: n\nNote left of {1}: m\ndeactivate {1}\ndestroy {0}\n{1}-x{0}: z')
    for names in ('Worker#0', 'Worker#1'), ('node #1', "'C#'"), ('a#b#', 'Participant#0'):
        look_alike(body.format(*names), body.format(*(n.replace('#', '#35;') for n in names)))
        contains(draw(body.format(*names)), *(f'>{name}<' for name in names if "'" not in name))
    for body, plain in HASHES:
        look_alike(body, plain)
    for body in 'A->>#B: x', 'participant #A', 'Note over A,#B: x', X + 'activate #A':
        contains(cli('validate', write(body), status=1).err, 'expected the name of a participant')


def front_matter_is_yaml():
    for yaml, title in TITLES:
        for before in '', '%% comment\n':
            text = cli('run', write(X, f'{before}---\n{yaml}\n---\n')).out
            assert title in text.splitlines(), (yaml, text)


def notes_that_are_no_history_are_drawn_but_not_checked():
    for note, validity in ('invoke read', 0), ('invoke read key=x', 1), ('Invoke write(x=1)', 1):
        file = write(f'Note over A: {note}\n{X}' * 2)
        result = cli('run', file, '--events=all')
        same(result.out.count(note), 2)
        contains(result.err, 'Warning: d.mmd:', 'no operations are checked')
        cli('export', file, '-o', '-')
        cli('validate', file, status=validity)
        contains(cli('check', file, status=1).err, 'd.mmd:')


def values_of_operations_have_no_tags():
    for result, status in ('<b>', 0), ('<i>', 3):
        notes = (r'invoke write key=x\nvalue=<b>', 'return ok', '<b>invoke read</b> key=x',
                 f'return ok result={result}')
        cli('check', write(''.join(f'Note over A: {note}\n' for note in notes)),
            '-m', 'linearizable', status=status)


if __name__ == '__main__':
    sys.exit(run_claims('/app/mermaid-grammar', [
        keywords_end_at_word_boundaries,
        markup_is_read_in_every_label,
        statements_have_several_spellings,
        a_name_may_contain_a_hash,
        front_matter_is_yaml,
        notes_that_are_no_history_are_drawn_but_not_checked,
        values_of_operations_have_no_tags,
    ]))
