#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The lessons of the bundled course: their controls, predictions, exercises and wording.

Results are read from the event listing, so they do not depend on what a lesson says about itself.
"""

import functools
import html
import itertools
import json
import re
import sys
import tarfile
from pathlib import Path

import tap
from command import DATA, cli, run_claims, write_variant

COURSE = json.loads((DATA / 'scenarios/course.quorate-course.json').read_bytes())
NAMES = [entry.removeprefix('course/') for chapter in COURSE['chapters']
         for entry in chapter['lessons']]
MS = 1_000_000
COMPAT = Path(__file__).resolve().parents[2] / 'compat'
# Those with a course.
RELEASES = '6ac0d90a', '2fc7a0c6', '58222e79', 'b1b8bcc9', '9da9db8f', '87ed781f', 'fa7240f0'


def path_of(name):
    return DATA / f'scenarios/course/{name}.quorate.json'


def load(name):
    return json.loads(path_of(name).read_bytes())


def plain(text):
    return re.sub(r'\*\*|!!|[][]', '', text)


@functools.cache
def events_of(*arguments):
    return cli('run', *arguments, '--events', 'all', '-f', 'json', status=(0, 3, 4)).json['events']


def found(kind, pattern, at=None, start=0, end=float('inf')):
    """Returns an observer: the pattern's group in each matching event, or else the event's node."""
    def observe(events):
        matches = [(each, re.search(pattern, each['text'])) for each in events
                   if each['kind'] == kind and at in (None, each.get('at'))
                   and start * MS <= each['time'] < end * MS]
        return ' '.join(match[1] if match.groups() else each['at']
                        for each, match in matches if match)
    return observe


def results(client, start=0, end=float('inf')):
    return found('return', r'^(?:ok: )?([^:(]*[^:( ])', client, start, end)


def both(*observers):
    return lambda events: ' / '.join(observe(events) for observe in observers)


def delivered(node):
    return found('note', r'^delivers “(.*)”', node)


def uninformed(events):
    return 1000 - len({'n500', *found('deliver', 'hello')(events).split()})


def majority(events):
    """Lists the followers whose confirmations reach the leader before it commits the write."""
    before = itertools.takewhile(lambda each: 'commits door' not in each['text'], events)
    return sorted(set(found('deliver', r'index 2\) from (\w+)', 'S1')(before).split()))


def first_election(events):
    """Returns the leader of five servers, or else why there is none."""
    running = 5 - len(found('crash', '', end=500)(events).split())
    return found('note', 'becomes leader', end=500)(events) or (
        'split' if running >= 3 else 'too few')


def entry_for_a(events):
    return found('deliver', r'^\[(\d)', 'C')(events)


HEARD = found('deliver', 'hello')
COMMITTED = found('note', '^commits')
SIBLINGS = found('note', '^holds 2 values')
TICKETS = both(results('Alice'), results('Bob'))

# For each lesson, an observer and its result at both ends of a slider, on both sides of each
# boundary, and for every segment. A tuple holds the positions of two controls.
CONTROLS = {
    'changing-replicas': (both(results('Alice'), results('Bob')), {
        'Off': 'ok Saturday / Sunday Saturday', 'On': 'ok Sunday / Sunday Sunday'}),
    'isolation': (found('note', r'^commits (T\d)', 'A'), {
        'Read Committed': 'T1 T2 T3 T4', 'Snapshot': 'T1 T3 T4', 'Serializable': 'T1 T3'}),
    'retries': (results('Alice', 800), {'Off': 'tea,tea', 'On': 'tea'}),
    'who-may-lead': (found('note', 'truncates'), {'Off': 'S2', 'On': 'S3'}),
    'when-committed': (both(found('note', r'^commits.* (\d)', 'S1'), found('note', 'truncates')), {
        'Any Term': '2 / S2 S3', 'Own Term': ' / S2 S3', 'Own Term, New Write': '3 / '}),
    'lamport': (found('violation', '^(clock-condition)', end=250), {
        'Only Counts': 'clock-condition', 'Catches Up': ''}),
    'unfinished-write': (both(results('Bob'), results('Carol')), {
        'Off': 'Sunday / Saturday', 'On': 'Sunday / Sunday'}),
    'shop': (both(results('Alice'), results('Bob')), {
        '1, local': 'ok / paid', 'majority, local': 'unknown / paid',
        'majority, majority': 'unknown / unpaid', 'majority, linearizable': 'unknown / unknown'}),
    'one-server': (both(results('Bob', 250, 1000), results('Bob', 250, 800)), {
        '300ms': 'Saturday / Saturday', '540ms': 'Saturday / Saturday', '560ms': 'Sunday / Sunday',
        '680ms': 'Sunday / Sunday', '700ms': 'Sunday / ', '880ms': 'Sunday / '}),
    'stale-read': (results('Bob'), {
        '20ms': 'Sunday Sunday', '300ms': 'Sunday Sunday', '320ms': 'Saturday Sunday',
        '900ms': 'Saturday Sunday'}),
    'be-the-checker': (results('Bob'), {
        'Fast': 'Saturday Sunday ok', 'Slow': 'Saturday Saturday ok'}),
    'sequential': (results('Bob'), {
        'West': 'Saturday Saturday Sunday', 'East': 'Sunday Saturday Sunday'}),
    'causal': (both(results('Alice', 300, 600), results('Bob', 300, 600)), {
        '20ms': 'pie / cake', '300ms': 'pie / cake', '340ms': 'nothing / nothing',
        '900ms': 'nothing / nothing'}),
    'eventual': (results('Bob', 8000), {
        'Unlimited': 'Saturday Saturday', '10 s': 'Saturday Sunday', '2 s': 'Sunday Sunday'}),
    'cap': (both(results('Bob', 0, 2000), results('Bob', 2000)), {
        'Answer Anyway': 'Saturday ok / ', 'Wait': ' / Sunday ok'}),
    'all-or-nothing': (both(found('note', '^commits T2'), found('note', '^aborts T2')), {
        'Objects': ' / B Coordinator A C', 'Objects Too Late': 'Coordinator A B C / ',
        'Crashes': ' / Coordinator A C'}),
    'coordinator-crash': (both(COMMITTED, found('note', 'in doubt')), {
        '25ms': ' / ', '45ms': ' / ', '55ms': ' / A B C', '125ms': ' / A B C',
        '135ms': 'Coordinator A B C / ', '175ms': 'Coordinator A B C / '}),
    'election': (first_election, {
        ('1', 'Random'): 'S1', ('2', 'Random'): 'S1', ('3', 'Random'): 'too few',
        ('4', 'Random'): 'too few', ('1', 'Equal'): 'split', ('2', 'Equal'): 'split',
        ('3', 'Equal'): 'too few', ('4', 'Equal'): 'too few'}),
    'log-replication': (majority, {
        '30ms': ['S2', 'S3'], '100ms': ['S2', 'S3'], '110ms': ['S2', 'S4'],
        '200ms': ['S2', 'S4']}),
    'leader-crash': (both(results('Alice'), found('return', 'open', 'Bob')), {
        '285ms': 'unknown / ', '305ms': 'unknown / ', '315ms': 'unknown / Bob',
        '345ms': 'unknown / Bob', '355ms': 'open / Bob', '385ms': 'open / Bob'}),
    'two-leaders': (both(results('Alice'), results('Bob')), {
        'S1': 'open / failed', 'S3': 'unknown / locked'}),
    'deposed-leader': (both(results('Alice', 1600, 2000), results('Alice', 2000)), {
        'From Own Copy': 'open / ', 'Confirmed': ' / locked'}),
    'happened-before': (entry_for_a, {'60ms': '0', '180ms': '0', '200ms': '2', '400ms': '2'}),
    'concurrent-writes': (SIBLINGS, {'20ms': 'B', '220ms': 'B', '260ms': '', '380ms': ''}),
    'pass-it-on': (HEARD, {
        'None': 'N3 N4 N2', 'N1 → N3': '', 'N3 → N4': 'N3', 'N4 → N2': 'N3 N4'}),
    'rumor': (uninformed, {'Never': 39, 'Every 10 Rounds': 8, 'Every 5 Rounds': 0}),
    'last-writer-wins': (results('Bob', 5000), {
        '200ms': 'Monday', '1800ms': 'Monday', '2200ms': 'Sunday', '5s': 'Sunday'}),
    'keep-both': (results('Bob', 5000, 6000), {
        '1500ms': 'Monday', '2500ms': 'Monday', '3s': 'Monday | Sunday',
        '4500ms': 'Monday | Sunday'}),
    'counter': (lambda events: min(int(results('Bob', 6000)(events)), 6), {
        'Maximum': 5, 'Sum': 6}),
    'reply-first': (both(found('note', r'^delivers “(.*)” \(\w+:1\)', 'Carol'),
                         found('note', '^holds back Bob:1')), {
        ('On Arrival', '80ms'): 'Lunch? Yes! / ', ('On Arrival', '200ms'): 'Yes! Lunch? / ',
        ('Causal', '80ms'): 'Lunch? Yes! / ', ('Causal', '200ms'): 'Lunch? Yes! / Carol'}),
    'independent-messages': (both(delivered('Alice'), delivered('Bob')), {
        'Causal': 'Pizza Sushi / Sushi Pizza', 'Total': 'Pizza Sushi / Pizza Sushi'}),
    'last-ticket': (TICKETS, {'A CRDT': '1 0 / 1 0 -1', 'Raft': '1 0 / 1 failed 0'}),
    'quorums': (results('Bob', 0, 600), {
        (w, r): 'Sunday' if w + r > 5 else 'Saturday' for w in range(1, 6) for r in range(1, 6)}),
    # The first missed write is at 4 s, so the lag passes 5 s unless West has it by 9 s.
    'replication-lag': (found('deliver', 'score = 2', 'West', end=9000), {
        '1s': 'West', '5s': 'West', '6s': '', '10s': ''}),
    'degrade': (results('Bob', 800, 2800), {
        '200ms': '10', '1s': '10', '1200ms': '12', '1600ms': '12'}),
}

# The correct choice of each prediction, and the observation that makes it correct. Where the
# choice allows two results, CONTROLS has the other one.
PREDICTIONS = {
    'changing-replicas': ('Saturday', results('Carol'), 'Saturday'),
    'isolation': ('Both', CONTROLS['isolation'][0], 'T1 T3 T4'),
    'retries': ('Two teas', results('Alice', 800), 'tea,tea'),
    'who-may-lead': ('No', found('note', '^denies S3'), 'S2'),
    'when-committed': ('S2, S3 and S4', found('note', '^votes for S5 in term 5'), 'S2 S3 S4'),
    'unfinished-write': ('Either day', results('Carol'), 'Saturday'),
    'shop': ('unpaid', results('Bob'), 'unpaid'),
    'one-server': ('Either day', results('Bob', 480, 600), 'Saturday'),
    'stale-read': ('Saturday', results('Bob', 0, 1500), 'Saturday'),
    'causal': ('Neither', CONTROLS['causal'][0], 'nothing / nothing'),
    'eventual': ('Still Saturday', results('Bob', 8000, 9000), 'Saturday'),
    'cap': ('Answer Saturday, or not at all', results('Bob', 0, 900), 'Saturday'),
    'all-or-nothing': ('Commit nowhere', found('note', '^aborts T2'), 'B Coordinator A C'),
    'coordinator-crash': ('Keep the lock and wait', found('note', '^(?:commits|aborts)', end=1400),
                          ''),
    'election': ('Yes', found('note', 'becomes leader', end=500), 'S1'),
    'log-replication': ('After one more confirms', majority, ['S2', 'S3']),
    'leader-crash': ('It is committed', results('Bob'), 'open'),
    'two-leaders': ('It is removed', found('note', r'^commits door = (\w+)'), 'locked'),
    'deposed-leader': ('open', results('Alice', 1600), 'open'),
    'happened-before': ('Two events', entry_for_a, '2'),
    'concurrent-writes': ('Both', SIBLINGS, 'B'),
    'pass-it-on': ('Everyone', HEARD, 'N3 N4 N2'),
    'rumor': ('About 40', uninformed, 39),
    'last-writer-wins': ('Sunday', results('Bob', 5000), 'Sunday'),
    'keep-both': ('Both days', results('Bob', 5000, 6000), 'Monday | Sunday'),
    'counter': ('Five', results('Bob', 6000), '5'),
    'reply-first': ('Either message', delivered('Carol'), 'Yes! Lunch? Noon? Fine!'),
    'independent-messages': ('No', CONTROLS['independent-messages'][0],
                             'Pizza Sushi / Sushi Pizza'),
    'last-ticket': ('Minus one', results('Bob', 3000), '-1'),
    'quorums': ('No', results('Bob', 0, 600), 'Saturday'),
    'degrade': ('Only how old it is', found('return', r'(\d+ \(cache, up to \d+ ms old\))'),
                '10 (cache, up to 800 ms old)'),
}

# Predictions about a verdict or a field: the correct choice, and an expectation that decides it.
JUDGED = {
    'lamport': ('L5', {'node': 'C', 'field': 'lamport', 'is': 5}),
    'be-the-checker': ('Yes', {'model': 'linearizable'}),
    'sequential': ('Yes', {'model': 'sequential'}),
    'replication-lag': ('Zero', {'at': '8060ms', 'node': 'West', 'field': 'lag-time', 'is': '0s'}),
}

REMEDIES = {'eventual': '2 s', 'cap': 'Wait', 'deposed-leader': 'Confirmed',
            'rumor': 'Every 5 Rounds', 'independent-messages': 'Total', 'last-ticket': 'Raft',
            'changing-replicas': 'On', 'isolation': 'Serializable', 'retries': 'On',
            'who-may-lead': 'On', 'when-committed': 'Own Term, New Write', 'lamport': 'Catches Up',
            'unfinished-write': 'On', 'shop': 'majority, linearizable'}

# For each card, a lesson and a step's id, a line of its listing, and that line's values. The
# values follow from the lesson's script.
ALGORITHMS = {
    'two-phase-commit': ('all-or-nothing', 9, 'at the timeout', 'votes: 2, participants: 3'),
    'higher-term': ('election', 8, 'term is higher', 'S3: 2 > S1: 1'),
    'deduplication': ('retries', 6, 'repeat its result', 'request: 1 = saved: 1'),
    'log-comparison': ('who-may-lead', 6, 'behind mine', 'S3: 2 < S2: 3'),
    'commit-rule': ('when-committed', 5, 'entry of my term', 'entry 2: 2 < S1: 4'),
    'vector-clocks': ('happened-before', 3, 'maximum of the two vectors',
                      'B: [0,0,0], message: [2,0,0]'),
    'lamport-clocks': ('lamport', 3, '1 + the maximum', 'B: 0, message: 2'),
    'concurrency': ('concurrent-writes', 3, 'greater in some entry', 'B: [0,1], message: [2,0]'),
    'write-back': ('unfinished-write', 5, 'write it back', 'nodes: 1, W: 2'),
    'lease': ('shop', 9, 'back my lease', 'nodes: 1 < needed: 2'),
}


def delay(at, by, sender, receiver):
    return {'at': at, 'do': 'delay', 'message': {'from': sender, 'to': receiver}, 'by': by}


def split(at, *nodes, **more):
    return {'at': at, 'do': 'partition', 'groups': [nodes], **more}


# Faults other than the stored solution, and whether they reach the stated goal.
ATTEMPTS = {
    'stale-but-ordered': [
        (delay('210ms', '130ms', 'East', 'West'), False),
        (delay('210ms', '150ms', 'East', 'West'), True),
        (delay('210ms', '530ms', 'East', 'West'), True),
        (delay('210ms', '550ms', 'East', 'West'), False),
        (delay('150ms', '250ms', 'Alice', 'East'), False)],
    'make-siblings': [
        (delay('190ms', '70ms', 'A', 'B'), False),
        (delay('190ms', '90ms', 'A', 'B'), True),
        (delay('190ms', '400ms', 'A', 'B'), True),
        (delay('100ms', '450ms', 'A', 'C'), False)],
    'miss-a-rumor': [
        (split('120ms', 'N4', lasts='1030ms'), True),
        ({'at': '120ms', 'do': 'crash', 'node': 'N4', 'lasts': '1200ms'}, True),
        (split('120ms', 'N4'), False),
        (split('120ms', 'N3', 'N4', lasts='1030ms'), False),
        ({'at': '120ms', 'do': 'drop', 'message': {'to': 'N4'}}, False)],
    'earlier-write-wins': [
        (split('560ms', 'East', lasts='1s'), True),
        (split('560ms', 'East'), False),
        ({'at': '1450ms', 'do': 'drop', 'message': {'from': 'Bob'}}, False),
        ({'at': '1560ms', 'do': 'crash', 'node': 'West', 'lasts': '1s'}, False),
        ({'at': '1900ms', 'do': 'drop', 'message': {'from': 'West'}}, False)],
    'hold-two-back': [
        (split('55ms', 'Carol'), False),
        (split('40ms', 'Alice'), False),
        (delay('30ms', '190ms', 'Alice', 'Carol'), False),
        (delay('30ms', '210ms', 'Alice', 'Carol'), True),
        (delay('30ms', '300ms', 'Alice', 'Bob'), False),
        (delay('130ms', '300ms', 'Bob', 'Carol'), False)],
    'split-the-quorums': [
        (split('140ms', 'D', 'E'), True),
        (split('115ms', 'B', 'E'), True),
        (split('115ms', 'E'), False),
        (split('115ms', 'A', 'B'), False),
        (split('400ms', 'D', 'E'), False)],
    'leave-one-behind': [
        ({'at': '100ms', 'do': 'crash', 'node': 'C'}, True),
        ({'at': '145ms', 'do': 'pause', 'node': 'C'}, True),
        ({'at': '125ms', 'do': 'cut', 'from': 'Coordinator', 'to': 'C'}, True),
        ({'at': '145ms', 'do': 'drop', 'message': {'kind': 'COMMIT', 'to': 'C'}}, False),
        ({'at': '60ms', 'do': 'crash', 'node': 'C'}, False),
        ({'at': '125ms', 'do': 'crash', 'node': 'Coordinator'}, False),
        ({'at': '1900ms', 'do': 'crash', 'node': 'C'}, False)],
    'lose-a-write': [
        ({'at': '550ms', 'do': 'partition', 'groups': [['S1'], ['S2', 'S3', 'S4', 'S5']]}, True),
        ({'at': '615ms', 'do': 'isolate', 'node': 'S1'}, True),
        ({'at': '615ms', 'do': 'crash', 'node': 'S1'}, False),
        ({'at': '635ms', 'do': 'crash', 'node': 'S1'}, False),
        ({'at': '615ms', 'do': 'drop', 'message': {'from': 'Alice'}}, False),
        ({'at': '615ms', 'do': 'crash', 'node': ['S2', 'S3', 'S4']}, False),
        ({'at': '690ms', 'do': 'isolate', 'node': 'S1'}, False)],
}


def milliseconds(text):
    return int(text[:-2]) if text.endswith('ms') else 1000 * int(text[:-1])


def positions(control):
    """Maps the name of each position to its choice. A slider's names are milliseconds."""
    if 'choices' in control:
        return {choice['label']: choice for choice in control['choices']}
    if 'values' in control:
        return {value: {'set': {control['set']: value}} for value in control['values']}
    start, end, step = (milliseconds(control[key]) for key in ('from', 'to', 'step'))
    return {value: {'set': {control['set']: f'{value}ms'}} for value in range(start, end + 1, step)}


def arguments_for(name, choices):
    path = path_of(name)
    settings = []
    for choice in choices:
        path = path.with_name(choice.get('scenario', path.name))
        for key, value in choice.get('set', {}).items():
            settings += ['--set', f'{key}={value if isinstance(value, str) else json.dumps(value)}']
    return str(path), *settings


def control_gives_the_pinned_results(name):
    controls = load(name)['lesson']['controls']
    observe, table = CONTROLS[name]
    is_slider = 'step' in controls[0]
    pinned = {key if isinstance(key, tuple) else (milliseconds(key) if is_slider else key,): result
              for key, result in table.items()}
    available = [positions(control) for control in controls]
    settings = list(itertools.product(*available))
    for setting, result in pinned.items():
        choices = [each[position] for each, position in zip(available, setting)]
        tap.same((setting, observe(events_of(*arguments_for(name, choices)))), (setting, result))
    if is_slider:
        assert settings[0] in pinned and settings[-1] in pinned
    else:
        tap.same(set(pinned), set(settings))

    # The lesson's outcome changes exactly where the result does.
    stated = dict(zip(settings, outcomes_of(name), strict=True))
    tap.same(set(stated.values()), set(range(len(load(name)['lesson']['outcomes']))))
    for one, other in itertools.combinations(pinned, 2):
        assert (stated[one] == stated[other]) == (pinned[one] == pinned[other]), (one, other)
    for one, other in zip(settings, settings[1:]):
        assert stated[one] == stated[other] or (one in pinned and other in pinned), (one, other)


def outcomes_of(name):
    report = cli('run', path_of(name), '--controls', '-f', 'json').json
    return [setting['outcome'] for setting in report['settings']]


def meets(name, expectations, *settings, **changes):
    write_variant('variant.json', path_of(name), expect=expectations, **changes)
    return cli('run', 'variant.json', '--no-fail-on-anomaly', *settings, status=(0, 3)).status == 0


def prediction_agrees_with_the_run(name):
    (step,) = [step for step in load(name)['story'] if 'ask' in step]
    controls = {each['label']: positions(each) for each in load(name)['lesson']['controls']}
    path, *settings = arguments_for(name, [controls[label][position]
                                           for label, position in step.get('set', {}).items()])
    if name in JUDGED:
        answer, expectation = JUDGED[name]
        assert meets(name, [expectation], *settings)
    else:
        answer, observe, result = PREDICTIONS[name]
        tap.same(observe(events_of(path, *settings)), result)
    tap.same(plain(step['ask']['answer']), answer)


def exercise_judges_other_attempts(name):
    scenario = load(name)
    for fault, is_solution in ATTEMPTS[name]:
        is_met = meets(name, scenario['task']['solved'], script=[*scenario['script'], fault])
        tap.same((fault, is_met), (fault, is_solution))


def larger_read_quorum_gives_no_answer():
    scenario = load('split-the-quorums')
    write_variant('larger.json', path_of('split-the-quorums'), expect=[],
                  script=[*scenario['script'], *scenario['task']['solution']])
    tap.same([results('Bob')(events_of('larger.json', f'--set=options.read-quorum={size}'))
              for size in (2, 3)], ['Saturday', 'unknown'])


def vanished_write_was_never_confirmed():
    scenario = load('lose-a-write')
    others = [fault for fault, is_solution in ATTEMPTS['lose-a-write'] if is_solution]
    for fault in *scenario['task']['solution'], *others:
        assert meets('lose-a-write', [{'client': 'Alice', 'status': 'unknown'},
                                      {'node': 'S1', 'field': 'commit-index', 'is': 2}],
                     script=[*scenario['script'], fault])


def chapters_end_with_an_exercise_and_a_starter():
    for chapter in COURSE['chapters']:
        *lessons, last = [load(name.removeprefix('course/')) for name in chapter['lessons']]
        assert 'task' in last['tags'] and last['task']['because'], chapter['title']
        (starter,) = [link['starter'] for link in last['lesson']['links'] if 'starter' in link]
        assert cli('new', starter).json['protocol'] in [each['protocol'] for each in lessons]


def remedies_are_narrated():
    """A remedy has its own steps and expectations, and is still selected at the takeaway."""
    for name in LESSONS:
        lesson, story = load(name)['lesson'], load(name)['story']
        for step in story:
            assert 'set' not in step or {'expect', 'controls'} & set(step), (name, step['text'])
        if name in REMEDIES:
            setting = {lesson['controls'][0]['label']: REMEDIES[name]}
            assert any(step.get('set') == setting and 'controls' not in step for step in story)
            tap.same([step.get('set') for step in story if 'controls' in step], [setting])


def steps_by_id(story):
    """Steps without an id take the lowest unused numbers."""
    taken = {step['id'] for step in story if 'id' in step}
    unused = (number for number in itertools.count(1) if number not in taken)
    return {step.get('id') or next(unused): step for step in story}


def released_lessons(release):
    with tarfile.open(release / 'bundled.tar.gz') as archive:
        course = json.load(archive.extractfile('scenarios/course.quorate-course.json'))
        return {entry.removeprefix('course/'):
                json.load(archive.extractfile(f'scenarios/{entry}.quorate.json'))
                for chapter in course['chapters'] for entry in chapter['lessons']}


def likeness(one, other):
    words = [set(re.findall(r'\w+', plain(step['text']).lower())) for step in (one, other)]
    return len(words[0] & words[1]) / len(words[0] | words[1])


def released_steps_keep_their_ids(release):
    """Saved progress and the site's addresses consist of a lesson's name and a step's id."""
    for name, released in released_lessons(COMPAT / release).items():
        assert name in NAMES, name
        steps = steps_by_id(load(name)['story'])
        for number, old in steps_by_id(released['story']).items():
            assert number in steps, (name, number)
            if release == RELEASES[-1]:
                closest = max(steps, key=lambda each: likeness(old, steps[each]))
                tap.same((name, closest), (name, number))


@functools.cache
def page_of(name):
    cli('export', path_of(name), '--steps', '-o', 'page.html')
    return Path('page.html').read_text('utf-8')


def lesson_shows_the_algorithm(pattern):
    name, step, rule, values = ALGORITHMS[pattern]
    beats = re.findall(rf'<div class="beat[^>]* data-link="step-{step}\D[^>]*>', page_of(name))
    lines = html.unescape('\n'.join(beats)).splitlines()
    assert any(rule in line and values in line for line in lines), lines


def site_keeps_released_addresses():
    lessons = released_lessons(COMPAT / RELEASES[-1])
    for name in tap.sample(sorted(lessons), 8):
        links = set(re.findall(r'data-link="step-(\d+)"', page_of(name)))
        assert links >= set(map(str, steps_by_id(lessons[name]['story']))), name


def participant_left_behind_keeps_its_lock_and_commits():
    scenario = load('leave-one-behind')
    script = [*scenario['script'], *scenario['task']['solution'], {'at': '1s', 'do': 'heal'}]
    assert meets('leave-one-behind', [
        {'at': '999ms', 'node': 'C', 'field': 'locks', 'key': 'seat', 'is': 1},
        {'node': 'C', 'field': 'store', 'key': 'seat', 'is': 'booked'}], script=script)


def captions_ask_for_no_gesture():
    """The site and the slides show the same captions as the window."""
    for path in *map(path_of, NAMES), *DATA.glob('scenarios/task-*'):
        text = path.read_text(encoding='utf-8')
        assert not re.search(r'\b(drag|click|hover|add one fault)', text, re.I), path


def lessons_run_without_warnings():
    tap.same(cli('run', *map(path_of, NAMES)).err, '')


def captions_fit_their_bar():
    for name in NAMES:
        for step in load(name)['story']:
            has_one_line = {'ask', 'controls', 'check'} & set(step)
            assert len(plain(step['text'])) <= (105 if has_one_line else 170), step['text']


def terms_are_introduced_before_use():
    """A step introduces a term by setting it in bold. Bold sentences are prompts, not terms."""
    earlier = ''
    for name in NAMES:
        for step in load(name)['story']:
            for text in step['text'], step.get('ask', {}).get('because', ''):
                for term in re.findall(r'\*\*(.+?)\*\*', text):
                    assert term[-1] in '.?:' or not re.search(rf'\b{term}\b', earlier, re.I), \
                        f'{name} introduces “{term}” after its first use'
                earlier += ' ' + re.sub(r'\[.*?\]', '', text)


LESSONS = [name for name in NAMES if 'task' not in load(name)]
sys.exit(run_claims('course-lessons', [
    lessons_run_without_warnings, captions_fit_their_bar, terms_are_introduced_before_use,
    captions_ask_for_no_gesture, participant_left_behind_keeps_its_lock_and_commits,
    larger_read_quorum_gives_no_answer, vanished_write_was_never_confirmed,
    chapters_end_with_an_exercise_and_a_starter, remedies_are_narrated,
    site_keeps_released_addresses, *[(released_steps_keep_their_ids, each) for each in RELEASES],
    *[(lesson_shows_the_algorithm, pattern) for pattern in tap.sample(ALGORITHMS, 4)],
    *[(control_gives_the_pinned_results, name) for name in tap.sample(LESSONS, 5)],
    *[(prediction_agrees_with_the_run, name) for name in tap.sample(LESSONS, 3)],
    *[(exercise_judges_other_attempts, name) for name in NAMES if name not in LESSONS]]))
