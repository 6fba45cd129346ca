#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The key “rule” of a step, in reports, on slides and on an exported page."""

import contextlib
import copy
import json
import shutil
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

import tap
from browser import Browser, find_chromium
from command import cli, contains, run_claims

# A asks for votes at 10 ms, and its requests arrive at 20 ms. Only C's log is longer than A's.
LESSON = {
    'quorate': 1, 'protocol': 'raft', 'until': '45ms', 'network': {'latency': '10ms'},
    'nodes': [{'id': name} for name in 'ABC'],
    'initial': {'A': {'term': 3, 'log': [1, 3]}, 'B': {'term': 3, 'log': [1]},
                'C': {'term': 3, 'log': [1, 3, 3, 3, 3]}},
    'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}],
    'lesson': {
        'question': 'Who votes?',
        'controls': [{'label': 'Change', 'choices': [
            {'label': 'None'},
            {'label': 'Longer', 'set': {'initial.C.log': [1, 3, 3, 3, 3, 3, 3]}},
            {'label': 'Later', 'set': {'script.0.at': '40ms'}}]}],
        'outcomes': [{'text': 'Done', 'hold': '25ms'}],
    },
    'story': [
        {'at': '15ms', 'text': 'Will C vote?',
         'ask': {'choices': ['Yes', 'No'], 'answer': 'No', 'until': '25ms', 'because': 'See.',
                 'rule': 'log-behind'}},
        {'at': '25ms', 'text': 'And B?', 'rule': {'id': 'log-behind', 'answer': False}},
        {'at': '26ms', 'text': 'Wait.'},
        {'at': '27ms', 'text': 'Try.', 'controls': True,
         'rule': {'id': 'log-behind', 'node': 'C'}},
    ],
}
REFUSAL = 'C refuses its vote: both logs end in term 3, but A has 2 entries and C has 5.'
# The size on the screen of each text in the picture.
SIZES = """Object.fromEntries([...document.querySelectorAll('#reel text')].map(text =>
  [text.textContent.replace(/:$/, ''),
   parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a]))"""


def write(lesson=LESSON):
    Path('lesson.json').write_text(json.dumps(lesson, indent=1), encoding='utf-8')
    return 'lesson.json'


def with_rule(step, rule):
    lesson = copy.deepcopy(LESSON)
    lesson['story'][step]['rule'] = rule
    return lesson


def slides(lesson=LESSON):
    """The text of each slide, without spaces."""
    if shutil.which('pdftotext') is None:
        raise tap.Skip('pdftotext is not installed')
    cli('export', write(lesson), '--steps', '-o', 'slides.pdf')
    pages = tap.call('pdftotext', '-raw', 'slides.pdf', '-').split('\f')[:-1]
    return [''.join(page.split()) for page in pages]


def only_the_steps_with_a_rule_have_its_card():
    question, answer, granted, plain = slides()[:4]
    contains(answer, REFUSAL.replace(' ', ''), 'isitshorter?yesA2<C5')
    contains(granted, 'Bgrantsitsvote', 'Isitslasttermlower?noAt3>Bt1')
    assert 'behindmine' not in question + plain


def a_question_shows_no_later_decision():
    assert 'behindmine' not in slides(with_rule(0, 'log-behind'))[0]
    contains(slides(with_rule(0, 'stand'))[0], 'Astartsanelection')


def each_setting_shows_its_own_decision():
    unchanged, longer, later = slides()[4:]
    contains(unchanged, 'Change:None', 'A2<C5')
    contains(longer, 'Change:Longer', 'A2<C7')
    contains(later, 'Change:Later')
    assert 'behindmine' not in later


def an_outcome_may_name_another_rule():
    lesson = copy.deepcopy(LESSON)
    lesson['lesson']['outcomes'][0]['rule'] = 'stand'
    unchanged = slides(lesson)[4]
    contains(unchanged, 'Astartsanelection')
    assert 'behindmine' not in unchanged


def a_loop_describes_the_decision():
    cli('export', write(), '--steps', '-o', 'loop.svg')
    description = ElementTree.parse('loop.svg').find('{http://www.w3.org/2000/svg}desc').text
    contains(description, f'Will C vote? See. {REFUSAL} And B?')
    tap.same(description.count('Try.'), 1)


def a_page_shows_and_describes_the_card():
    cli('export', write(), '--steps', '-o', 'page.html')
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile, \
            contextlib.closing(Browser(find_chromium(), profile)) as browser:
        for width, height, least in (1366, 768, 14), (390, 664, 10):
            browser.resize(width, height)
            browser.open(Path('page.html').resolve())
            browser.wait_for('document.body.dataset.state')
            assert 'C refuses its vote' not in browser.value(SIZES)
            browser.value('show(1, false)')
            sizes = browser.value(SIZES)
            for text in 'C refuses its vote', '<', '5':
                assert sizes[text] >= least, (width, text, sizes)
            contains(browser.value('document.querySelector(".beat.on").dataset.seen'),
                     REFUSAL, 'yes (A: 2 < C: 5)')


def the_room_for_a_card_costs_no_label():
    """In this lesson, two messages share an arrow that the room makes short."""
    tap.same(cli('export', 'course/isolation', '--steps', '-o', 'slides.pdf').err, '')


def an_unmatched_rule_is_a_warning():
    tap.same(cli('run', write(), '-fjson').json['warnings'], [])
    for step, rule in (0, 'log-behind'), (2, {'id': 'log-behind', 'node': 'B', 'answer': True}):
        path = write(with_rule(step, rule))
        warnings = cli('run', path, '-fjson').json['warnings']
        tap.same([(each['id'], each['pointer']) for each in warnings],
                 [('unmatched-rule', f'/story/{step}/rule')])
        contains(cli('export', path, '--steps', '-o', 'slides.pdf').err,
                 'the rule “log-behind” matches no decision up to')


def an_invalid_rule_is_refused_with_its_place():
    for rule, place, message in (
            ('log-ahead', '/story/2/rule:', 'raft has no rule “log-ahead”'),
            ({'id': 'log-ahead'}, '/story/2/rule/id:', 'log-behind, older-log'),
            ({'id': 'vote', 'node': 'Z'}, '/story/2/rule/node:', '“Z”'),
            ({'id': 'vote', 'answer': True}, '/story/2/rule/answer:', 'is not a test'),
            (7, '/story/2/rule:', 'the id of a rule')):
        contains(cli('run', write(with_rule(2, rule)), status=1).err, place, message)
    bully = {'quorate': 1, 'protocol': 'bully', 'nodes': 3, 'until': '1s',
             'story': [{'at': '1s', 'text': 'Look.', 'rule': 'vote'}]}
    contains(cli('run', write(bully), status=1).err, 'bully has no listings')


def a_step_can_name_every_rule_that_describe_lists():
    described = cli('describe', 'raft', '--algorithm', '-fjson').json
    ids = sorted({line['id'] for listing in described['listings'] + described['client-listings']
                  for line in listing['lines']})
    assert 'log-behind' in ids and 'client-give-up' in ids
    contains(cli('describe', 'raft', '--algorithm').out, *[f' [{each}]\n' for each in ids])
    story = [{'at': '45ms', 'text': 'Look.', 'rule': each} for each in ids]
    cli('export', write({**LESSON, 'story': story}), '--steps', '-o', 'slides.pdf')


def a_rule_changes_neither_the_digest_nor_the_figure():
    plain = copy.deepcopy(LESSON)
    for step in plain['story']:
        step.get('ask', step).pop('rule', None)
    found = []
    for lesson in LESSON, plain:
        cli('export', write(lesson), '-o', 'figure.png')
        found.append((cli('run', 'lesson.json', '-fjson').json['digest'],
                      Path('figure.png').read_bytes()))
    assert found[0] == found[1]


sys.exit(run_claims('/app/rule-cards', [
    only_the_steps_with_a_rule_have_its_card, a_question_shows_no_later_decision,
    each_setting_shows_its_own_decision, an_outcome_may_name_another_rule,
    a_loop_describes_the_decision, a_page_shows_and_describes_the_card,
    an_unmatched_rule_is_a_warning, an_invalid_rule_is_refused_with_its_place,
    a_step_can_name_every_rule_that_describe_lists, the_room_for_a_card_costs_no_label,
    a_rule_changes_neither_the_digest_nor_the_figure,
]))
