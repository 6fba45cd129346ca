#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The conventions of Jepsen's histories, and the checkers of its workloads."""

import itertools
import random
import sys
from pathlib import Path
from xml.etree import ElementTree

import tap
from command import cli, contains, run_claims, verdicts
from tap import same

SAMPLES = Path(__file__).resolve().parents[1] / 'histories'
STATUSES = {'holds': 0, 'violated': 3, 'undecided': 4}
SEED = 7


def edn(operations, name='history.edn'):
    """Writes operations in sequence: "[PROCESS] [TYPE] :f ARGUMENT [=> RESULT]; ..."."""
    lines = []
    for operation in operations.split('; '):
        head, call = operation.split(':', 1)
        process = next((word for word in head.split() if word.isdigit()), 0)
        kind = next((word for word in head.split() if word.isalpha()), 'ok')
        call, _, result = call.partition(' => ')
        f, value = call.split(' ', 1)
        lines += [f'{{:process {process} :type :invoke :f :{f} :value {value}}}',
                  f'{{:process {process} :type :{kind} :f :{f} :value {result or value}}}']
    Path(name).write_text('\n'.join(lines) + '\n', encoding='utf-8')
    return name


def write_events(name, events):
    """Each event is (process, type, f, value as EDN)."""
    Path(name).write_text(''.join('{{:process {} :type :{} :f :{} :value {}}}\n'.format(*event)
                                  for event in events), encoding='utf-8')
    return name


def model(verdict, file, *words, name='linearizable'):
    """The export must have the verdict too."""
    status = STATUSES[verdict]
    result = cli('check', file, '-m', name, '-fjson', '-oout.jsonl', *words, status=status).json
    cli('check', 'out.jsonl', '-m', name, status=status)
    return {each['id']: each['text'] for each in result['models'][0]['assumptions']}


def workload(verdict, file, *words, checker='auto'):
    status = STATUSES[verdict]
    found = cli('check', file, '--checker', checker, '-fjson', '-oout.jsonl', *words,
                status=status).json
    again = cli('check', 'out.jsonl', '--checker', checker, '-fjson', status=status).json
    same(found['models'], [])
    same(again['workload-check'].get('anomaly'), found['workload-check'].get('anomaly'))
    return {**found['workload-check'], 'text': '\n'.join(found['workload-check']['sentences'])}


def a_completion_fills_in_its_invocation():
    for name in 'versioned-register', 'element-in-completion':
        assert 'completed-arguments' in model('holds', SAMPLES / f'{name}.edn')
    for good, bad, update in (
            ('[1 3]', '[2 3]', ':write [nil 3] => [1 3]'),
            ('{:v 1 :n 2}', '{:v 1 :n 3}', ':write {:v 1 :n nil} => {:v 1 :n 2}'),
            ('{:v 1 :n 2}', '{:v 1}', ':write {:v 1} => {:v 1 :n 2}'),
            ('2', '1', ':write 1; :cas [nil nil] => [1 2]'),
            ('#{[1 2]}', '#{}', ':add [nil 2] => [1 2]'),
            ('#{}', '#{1}', ':add 1; :remove nil => 1'),
            ('[4]', '[]', ':append nil => 4'),
            ('7', '1', ':add nil => 7')):
        model('holds', edn(f'{update}; :read nil => {good}'))
        model('violated', edn(f'{update}; :read nil => {bad}'))
    model('holds', edn(':enqueue [nil 1] => [5 1]; :dequeue nil => [5 1]'))
    model('holds', edn(':write [nil 3] => [1 3]; :read [nil nil] => [1 3]'))
    model('holds', edn(':read nil => [5 5]; :transfer {:from 0 :to 1 :amount nil} => '
                       '{:from 0 :to 1 :amount 2}; :read nil => [3 7]'))


def an_indeterminate_update_may_have_any_value_that_fits():
    start = ':write [nil 3] => [1 3]; 1 info :write [nil 4]; :read nil => '
    model('holds', edn(start + '[2 4]'))
    model('violated', edn(start + '[2 5]'))
    model('violated', edn(start + '[2 4]; :read nil => [3 4]'))
    model('violated', edn(':write [nil 3] => [1 3]; :read nil => [2 4]; info :write [nil 4]'))
    model('holds', edn(':add nil => 1; 1 info :add nil; :read nil => #{1 2}'))
    model('violated', edn(':add nil => 1; 1 info :add nil; :read nil => #{1 2 3}'))


def a_guessed_value_causes_no_violation():
    for operations in (
            'info :write [nil 4]; 1 :read nil => [2 4]',
            ':write nil => 1; :write nil => 2; 1 info :write nil; :read nil => 1',
            ':write [nil 3] => [1 3]; 1 info :write [nil nil]; 2 info :write [nil 4]; '
            ':read nil => [2 4]; :read nil => [3 5]',
            ':add 1; :remove nil => 1; :add 2; 1 info :remove nil; :read nil => #{}',
            ':enqueue nil => 1; 1 info :enqueue nil; :dequeue nil => 1; :dequeue nil => 1',
            ':append nil => 1; 1 info :append nil; :read nil => [1 1]',
            ':txn [[:w 1 nil]] => [[:w 1 5]]; 1 info :txn [[:w 1 nil]]; '
            ':txn [[:r 1 nil]] => [[:r 1 6]]'):
        assert 'unknown-arguments' in model('undecided', edn(operations))
        assert 'violated' not in cli('check', 'history.edn', status=4).out.lower()
    model('violated', edn(':write 1; 1 info :write nil; :read nil => 9'))
    model('violated', edn(':txn [[:w 1 5]]; 1 info :txn [[:r 1 nil] [:w 1 7]]; '
                          ':txn [[:r 1 nil]] => [[:r 1 6]]'))


def an_initial_element_is_not_an_attempt():
    contains(workload('holds', edn(':add 1; :read nil => #{1 5}'), '--initial', '[5]')['text'],
             '1 attempted, 1 of them in the final read')


def versions_of_compare_and_sets_are_ignored_with_a_warning():
    start = (':write [0 [nil 3]] => [0 [1 3]]; :cas [0 [nil [3 4]]] => [0 [2 [3 4]]]; '
             ':read [0 [nil nil]] => ')
    assert 'ignored-versions' in model('holds', edn(start + '[0 [2 4]]'))
    model('violated', edn(start + '[0 [1 3]]'))


def a_key_may_be_only_in_the_completion():
    file = SAMPLES / 'keyed-nil-invocation.edn'
    contains(cli('check', file, status=1).err, ':6:1:', '--independent-keys yes')
    model('holds', file, '--independent-keys', 'yes')
    model('violated', file, '--independent-keys', 'no')
    for start, good, bad in ((':add [0 1]; :add [1 2]', '[0 #{1}]', '[0 #{}]'),
                             (':write [0 3]; :cas [0 [3 4]]; :write [1 5]', '[0 4]', '[0 3]'),
                             (':write nil => [0 3]; :read [1 nil]', '[0 3]', '[0 4]')):
        model('holds', edn(f'{start}; fail :read nil; :read nil => {good}'))
        model('violated', edn(f'{start}; :read nil => {bad}'))


def lists_must_agree_about_own_appends():
    def history(last):
        return edn(':txn [[:append 1 1] [:r 1 nil]] => [[:append 1 1] [:r 1 [1]]]; '
                   f'1 :txn [[:append 1 2]]; 2 :txn [[:r 1 nil]] => [[:r 1 {last}]]')

    for level in 'read-committed', 'read-atomic', 'snapshot-isolation', 'serializable':
        model('holds', history('[1 2]'), name=level)
        model('violated', history('[2]'), name=level)
    model('holds', history('[2]'), name='read-uncommitted')
    contains(cli('check', history('[2]'), '-m', 'read-committed', status=3).out,
             'neither is a prefix of the other')


def counter_staleness_follows_its_definition():
    rand = random.Random(SEED)
    for _ in range(40):
        amounts = [rand.choice([-3, 1, 2, 4, 8, 16]) for _ in range(rand.randint(2, 5))]
        value = sum(amount for amount in amounts if rand.random() < 0.6)
        fewest = min(len(amounts) - n for n in range(len(amounts) + 1)
                     if value in map(sum, itertools.combinations(amounts, n)))
        file = edn('; '.join([*(f':add {amount}' for amount in amounts),
                              f'1 :read nil => {value}']))
        bound = rand.randint(0, 2)
        cli('check', file, '-m', 'bounded-versions', f'--versions={bound}',
            status=STATUSES['holds' if fewest <= bound else 'violated'])


def a_stale_counter_names_the_update_that_closes_the_gap():
    file = edn(':add 2; :add 8; 1 :read nil => 8')
    contains(cli('check', file, '-m', 'linearizable', status=3).out, 'increment 2” had completed')
    file = edn(':add 1; :add 2; :add 8; 1 :read nil => 8')
    contains(cli('check', file, '-m', 'linearizable', status=3).out,
             'read 8, which lacks some of the updates', 'at least 11')


def a_nil_balance_goes_before_its_wrong_total():
    file = edn(':read nil => {0 50, 1 50}; :transfer {:from 0, :to 1, :amount 10}; '
               ':read nil => {0 40, 1 nil}')
    contains(workload('violated', file)['text'], 'Missing balance')


def every_spelling_of_a_number_is_read():
    model('holds', SAMPLES / 'hexadecimal.edn')
    for spelling, value in (('0X1f', 31), ('-0x1FN', -31), ('+0x0', 0), ('017', 15), ('-017N', -15),
                            ('2r1011', 11), ('36rZn', 35 * 36 + 23), ('6/3', 2), ('-3/8', -0.375),
                            ('2/6', '1/3'), ('0x' + 'f' * 20, 16**20 - 1), ('1.5e1M', 15),
                            ('0.5', '1/2'), ('12N', 12), ('0e0', 0), ('09', 9)):
        model('holds', edn(f':write {spelling}; :read nil => {value}'))
        model('violated', edn(f':write {spelling}; :read nil => 17'))
    for word in '0x', '0x1G', '2r2', '1/0', '99r1':
        model('violated', edn(f':write {word}; :read nil => 0'))


def a_marked_final_read_needs_no_pause():
    model('violated', SAMPLES / 'final-read.edn', name='eventual')
    start = ':add 1; :add 2; 1 info :add 3; :read nil => #{1}; :read nil => #{1 2 3} :final? true; '
    model('holds', edn(start + ':read nil => #{1 2 3} :final? true'), name='eventual')
    model('undecided', edn(start + ':read nil => #{1 2} :final? true'), name='eventual')
    model('violated', edn(start + ':read nil => #{1} :final? true'), name='eventual')
    model('undecided', edn(':add 1; :read nil => #{} :final? false'), name='eventual')


def a_repeated_element_is_a_warning_unless_it_is_forbidden():
    file = SAMPLES / 'repeated-element.edn'
    for name in 'eventual', 'linearizable', 'causal', 'read-your-writes', 'monotonic-reads':
        contains(model('holds', file, name=name)['repeated-elements'], ':index 5', 'element 2')
        model('violated', file, '--repeated-elements', 'violation', name=name)
    contains(cli('check', file).out, '\nWarning: 1 read')
    workload('holds', file)
    same(workload('violated', file, '--repeated-elements=violation')['anomaly'], 'duplicated')
    model('violated', edn(':add 1; :read nil => [1 1] :final? true'),
          '--repeated-elements=violation', name='eventual')


def the_workload_comes_first_and_leaves_the_exit_status():
    stale = edn(':add 1; :read nil => #{}; :read nil => #{1}')
    lines = cli('check', stale, status=3).out.splitlines()
    contains(lines[1], 'set-full: valid')
    report = cli('check', stale, '-fjson', status=3).json
    same(report['workload-check']['verdict'], 'holds')
    same(verdicts(report)['linearizable'], 'violated')
    cli('check', stale, '--checker=auto', '-m', 'linearizable', status=3)
    for words, status, cases in (((), 3, ['linearizable']), (('--checker=auto',), 0, ['workload'])):
        suite = ElementTree.fromstring(cli('check', stale, '-fjunit', *words, status=status).out)[0]
        same([case.get('name') for case in suite.iter('testcase')], cases)
        same({each.get('name'): each.get('value') for each in suite.iter('property')}
             ['workload.verdict'], 'holds')
    contains(cli('check', stale, '--checker=bank', status=1).err, 'does not apply')
    contains(cli('check', stale, '--checker=sets', status=2).err, 'set-full')
    assert 'workload-check' not in cli('check', edn(':write 1'), '-fjson', status=4).json


def a_set_is_judged_by_its_last_read():
    result = workload('violated', SAMPLES / 'final-read.edn')
    same((result['checker'], result['sentences'][0]), ('set', 'Lost elements (1): 2'))
    same(workload('violated', edn(':add 1; :read nil => #{1 5}'))['anomaly'], 'unexpected')
    workload('holds', edn(':add 1; 1 info :add 2; 2 info :add 3; :read nil => #{1 2}'))
    workload('undecided', edn(':add 1; fail :read nil'))
    contains(workload('violated', edn(':add [0 1]; :add [1 2]; :read [0 nil] => [0 #{1}]; '
                                      ':read [1 nil] => [1 #{}]'))['text'], '2 (key 1)')
    many = workload('violated', edn('; '.join(f':add {i}' for i in range(500)) + '; :read nil'))
    assert many['lost-count'] == 500 and len(many['text']) < 200


def interleave(rand, n_processes, n_operations, invoke, apply, timeouts=0.0):
    """Returns events. An operation takes effect between them, unless it times out first."""
    events, pending, names = [], {}, list(range(n_processes))
    while n_operations > 0 or pending:
        i = rand.randrange(n_processes)
        if i not in pending and n_operations > 0:
            n_operations -= 1
            pending[i] = [*invoke(), None]
            events.append((names[i], 'invoke', *pending[i][:2]))
        elif i in pending and rand.random() < timeouts / 2:
            events.append((names[i], 'info', *pending.pop(i)[:2]))
            names[i] += n_processes
        elif i in pending and pending[i][2] is None:
            pending[i][2] = apply(*pending[i][:2])
        elif i in pending:
            f, _, (kind, value) = pending.pop(i)
            events.append((names[i], kind, f, value))
    return events


def paired(events):
    """Yields (f, argument, type, result, call, end)."""
    calls = {}
    for position, (process, kind, f, value) in enumerate(events):
        if kind == 'invoke':
            calls[process] = value, position
        else:
            yield f, calls[process][0], kind, value, calls[process][1], position


def compare_with_definition(checker, generate, judge):
    rand = random.Random(SEED)
    histories = {f'{i}.edn': generate(rand) for i in range(tap.sample_size(150, 1000))}
    for name, events in histories.items():
        write_events(name, events)
    reports = cli('check', *histories, '--checker', checker, '--workload', checker, '-fjson',
                  status=(3, 4)).json['files']
    assert {'holds', 'violated'} <= {report['workload-check']['verdict'] for report in reports}
    for report in reports:
        events = histories[report['path']]
        for key, expected in judge(list(paired(events))).items():
            same((events, key, report['workload-check'][key]), (events, key, expected))


def set_full_follows_its_definition():
    def generate(rand):
        elements, stored = itertools.count(), []

        def apply(f, value):
            if f == 'add':
                stored.append(value)
                return rand.choice(['ok', 'ok', 'ok', 'fail']), value
            return 'ok', [each for each in stored if rand.random() < 0.8]
        return interleave(rand, 3, 9,
                          lambda: rand.choice([('read', 'nil'), ('add', next(elements))]),
                          apply, 0.2)

    def judge(operations):
        counts = {'stable-count': 0, 'lost-count': 0, 'never-read-count': 0}
        for _, element, kind, _, added, acknowledged in (o for o in operations if o[0] == 'add'):
            reads = [(element in result, call, end)
                     for f, _, outcome, result, call, end in operations
                     if f == 'read' and outcome == 'ok' and end > added]
            known = min([end for has, _, end in reads if has]
                        + [acknowledged if kind == 'ok' else 99])
            has, call, _ = max(reads, key=lambda read: read[1], default=(False, -1, -1))
            counts['stable-count' if has else 'lost-count' if known < call
                   else 'never-read-count'] += 1
        return {**counts, 'verdict': 'violated' if counts['lost-count'] else
                'holds' if counts['stable-count'] else 'undecided'}

    compare_with_definition('set-full', generate, judge)


def counters_follow_their_definitions():
    def generate(rand, amounts):
        total = [0]

        def apply(f, value):
            if f == 'read':
                return 'ok', total[0] + rand.choice([0, 0, 0, 0, -1, 2])
            kind = rand.choice(['ok', 'ok', 'fail'])
            total[0] += value if kind == 'ok' else 0
            return kind, value
        events = interleave(rand, 3, 8, lambda: rand.choice([('read', 'nil'),
                                                             ('add', rand.choice(amounts))]),
                            apply, 0.4)
        return events + [(99, 'invoke', 'read', 'nil :final? true'),
                         (99, 'ok', 'read', apply('read', None)[1])]

    def judge_bounds(operations):
        adds = [o for o in operations if o[0] == 'add' and o[2] != 'fail']
        return {'error-count': sum(
            not sum(a[1] for a in adds if a[2] == 'ok' and a[5] < call) <= value
            <= sum(a[1] for a in adds if a[4] < end)
            for f, _, kind, value, call, end in operations if f == 'read' and kind == 'ok')}

    def judge_final(operations):
        sums = map(sum, itertools.product(*({'ok': [o[1]], 'info': [0, o[1]], 'fail': [0]}[o[2]]
                                            for o in operations if o[0] == 'add')))
        return {'verdict': 'holds' if operations[-1][3] in sums else 'violated'}

    compare_with_definition('counter', lambda rand: generate(rand, [0, 1, 3]), judge_bounds)
    compare_with_definition('pn-counter', lambda rand: generate(rand, [-4, 1, 2, 5]), judge_final)


def a_counter_names_its_final_reads_and_acceptable_sums():
    contains(workload('violated', SAMPLES / 'counter-lost-increment.edn')['text'],
             'Final reads: 60, 58. Acceptable sums: 60', ':index 83')
    contains(workload('holds', edn(':add 2; 1 info :add 1; 2 info :add 5; '
                                   ':read nil => 17 :final? true'), '--initial=10')['text'],
             'Acceptable sums: 12 to 13, 17 to 18')
    stale = edn(':add 2; :read nil => 0; :read nil => 2')
    contains(workload('violated', stale)['text'], 'the counter was 2', '--checker pn-counter')
    workload('holds', stale, checker='pn-counter')
    Path('history.txt').write_text('0 :invoke :add 2\n0 :ok :add 2\n' + ''.join(
        f'0 :invoke :read nil\n0 :ok :read {value}\n' for value in (0, 2)), encoding='utf-8')
    workload('undecided', 'history.txt')


def every_key_of_a_counter_needs_a_final_read():
    start = ':add [:a 1]; :add [:b 1]; :read [:b nil] => [:b 1]; '
    good, bad = (f':read [:a nil] => [:a {value}] :final? true; ' for value in (1, 2))
    failed = 'fail :read [:b nil] :final? true'
    contains(workload('undecided', edn(start + good + failed))['text'],
             'No final read succeeded (b)')
    workload('violated', edn(start + bad + failed))
    workload('holds', edn(start + good + ':read [:b nil] => [:b 1] :final? true'))


def a_total_queue_may_reorder_and_redeliver():
    file = SAMPLES / 'unordered-queue.edn'
    same(workload('holds', file)['duplicated-count'], 1)
    cli('check', file, status=3)
    start = ':enqueue 1; :enqueue 2; 1 info :enqueue 3; :dequeue nil => 2; '
    contains(workload('violated', edn(start + ':drain nil => [3]'))['text'], 'Lost elements (1): 1')
    same(workload('violated', edn(start + ':drain nil => [1 4]'))['anomaly'], 'unexpected')
    workload('undecided', edn(start + 'fail :dequeue nil'))
    workload('violated', edn(start + 'fail :dequeue nil'), checker='total-queue')
    workload('violated', edn(':enqueue 1; :enqueue 1; :drain nil => [1]'))


def kafka_anomalies_are_found():
    contains(cli('check', SAMPLES / 'kafka.edn').out, 'kafka: valid')
    same(workload('holds', SAMPLES / 'kafka.edn')['acknowledged-count'], 1)

    def send(offset, message, process=0):
        return f'{process} :send [[:send "a" {message}]] => [[:send "a" [{offset} {message}]]]'

    def poll(pairs, process=5):
        return f'{process} :poll [[:poll]] => [[:poll {{"a" {pairs}}}]]'

    start = [send(0, 1), send(4, 2), send(5, 3), '5 :assign ["a"]']
    rewind = '6 :assign ["a"] :seek-to-beginning? true'
    everything = poll('[[0 1] [4 2] [5 3]]', 6)
    for anomaly, rest in (
            (None, [poll('[[4 2]]'), poll('[]'), poll('[[5 3]]'), 'info :crash nil', everything]),
            (None, [poll('[[4 2]]'), '5 :assign ["b"]', '5 :assign ["a"]', poll('[[0 1]]'),
                    everything]),
            (None, ['5 :subscribe ["a"]', poll('[[0 1]]'), poll('[[5 3]]'), everything]),
            (None, ['1 info :send [[:send "a" 4]]', everything, poll('[[9 4]]', 6)]),
            ('nonmonotonic', [poll('[[4 2]]'), '5 :assign ["a" "b"]', poll('[[4 2]]'), everything]),
            ('nonmonotonic', [send(2, 4), poll('[[0 1] [2 4] [4 2] [5 3]]')]),
            ('poll-skip', [poll('[[0 1]]'), poll('[[5 3]]'), everything]),
            ('poll-skip', [everything, send(2, 4, 1), poll('[[2 4]]')]),
            ('inconsistent-offsets', [send(5, 4, 1), everything]),
            ('inconsistent-offsets', [everything, poll('[[6 3]]', 6)]),
            ('aborted-read', ['fail :send [[:send "a" 4]]', everything, poll('[[6 4]]', 6)]),
            ('aborted-read', [everything, poll('[[6 9]]', 6)]),
            (None, [poll('[[0 1] [4 2]]'), rewind, '6 :poll [[:poll]]']),
            ('lost', [rewind, poll('[[0 1] [4 2]]', 6)]),
            ('lost', [poll('[[4 2] [5 3]]')])):
        result = workload('violated' if anomaly else 'holds', edn('; '.join(start + rest)))
        same((rest, result.get('anomaly')), (rest, anomaly))
    for second, verdict in ('4 2', 'holds'), ('0 1', 'undecided'), ('5 3', 'undecided'):
        workload(verdict, edn('; '.join(start + [
            '5 :subscribe ["a"]', '5 :poll [[:poll] [:poll]] => '
            f'[[:poll {{"a" [[0 1]]}}] [:poll {{"a" [[{second}]]}}]]', everything])))
    contains(workload('violated', edn('; '.join(start + [poll('[[0 1] [5 3] [4 2]]')])))['text'],
             'Wrong responses: 1')
    for end in [], [rewind, '6 info :poll [[:poll]]']:
        result = workload('undecided', edn('; '.join(start + [poll('[[0 1] [4 2]]')] + end)))
        contains(result['sentences'][0], 'never polled')
    contains(cli('check', edn(poll('[[-1 1]]')), status=1).err, ':2:1: invalid value for “poll”')


def kafka_transactions_poll_only_committed_messages():
    def run(verdict, *polled):
        """Concurrent transactions. The i-th sends to the key i, and polls the key polled[i]."""
        calls = [(i, 'invoke', 'txn', f'[[:send {i} 7] [:poll]]') for i in range(len(polled))]
        ends = [(i, 'ok', 'txn', f'[[:send {i} [0 7]] [:poll {{{key} [[0 7]]}}]]'
                 if key is not None else f'[[:send {i} [0 7]] [:poll {{}}]]')
                for i, key in enumerate(polled)]
        last = [(9, 'invoke', 'txn', '[[:poll]]'), (9, 'ok', 'txn', '[[:poll {0 [[0 7]]}]]')]
        return workload(verdict, write_events('k.edn', calls + ends + last)).get('anomaly')

    run('holds', 1, 2, None)
    same(run('violated', 1, 2, 0), 'G1c')
    same(run('violated', 0), 'precommitted-read')
    send = '1 :send [[:send 0 7]] => [[:send 0 [0 7]]]'
    poll = ':txn [[:poll]] => [[:poll {0 [[0 7]]}]]'
    same(workload('violated', edn(f'{poll}; {send}'))['anomaly'], 'G1c')
    other = ':txn [[:send 1 8]] => [[:send 1 [0 8]]]'
    for unread in f'info {poll}', f'fail {poll}', f'info {other}':
        contains(workload('undecided', edn(f'{send}; {poll}; 2 {unread}'))['text'], 'Jepsen also')
    workload('holds', edn(f'{send}; {poll}; 2 fail {other}'))
    workload('violated', edn(f'{poll}; {send}; 2 info {other}'))


def a_final_read_suggests_an_initial_value():
    file = edn(':add 1; :add 2; 1 :read nil :final? true => 103 :final? true')
    contains(model('violated', file, name='eventual')['sensitive'], '--initial 100')


def a_non_monotonic_read_is_shown_with_the_element_that_it_lacks():
    file = edn('; '.join([f':add {i}' for i in range(30)] + [
        f'1 :read nil => {result}' for result in ([*range(30)], [*range(5), *range(20, 30)])]))
    contains(cli('check', file, '-m', 'monotonic-reads', '--explain', status=3).out,
             'which lacks 5', ': add 5\n', '29] (30 elements)\n', '29] (15 elements)\n')


def an_inferred_total_is_an_assumption():
    file = edn(':transfer {:from 0 :to 1 :amount 1}; :read nil => {0 3 1 5}')
    contains(' '.join(cli('check', file, '--checker=auto').out.split()), 'total is inferred')
    contains(str(workload('holds', file)['assumptions']), 'total is inferred')
    assert 'inferred' not in str(workload('holds', file, '--initial=4')['assumptions'])


def kafka_polls_reveal_the_offsets_of_sends():
    for sends in (':send [[:send 0 7]]; info :send [[:send 0 8]]',
                  'info :txn [[:send 0 7] [:send 0 8]]', ':txn [[:send 0 7] [:send 0 8]]'):
        poll = sends + '; 1 :poll [[:poll]] => [[:poll {0 [[0 %d] [1 %d]]}]]'
        workload('holds', edn(poll % (7, 8)))
        same(workload('violated', edn(poll % (8, 7)))['anomaly'], 'nonmonotonic')


def kafka_subscriber_may_be_moved_within_a_poll():
    rest = (':poll [[:poll]] => [[:poll {0 [[0 7] [2 9]]}]]; '
            '2 :poll [[:poll]] => [[:poll {0 [[0 7] [1 8] [2 9]]}]]')
    sends = '1 :txn [[:send 0 7] [:send 0 8] [:send 0 9]]'
    contains(workload('undecided', edn(f'{sends}; :subscribe [0]; {rest}'))['text'], 'rebalance')
    workload('violated', edn(f'{sends}; :assign [0]; {rest}'))


def a_counter_is_recognized_without_a_successful_read():
    file = edn(':add 1; :add 1; 1 info :read nil')
    contains(workload('undecided', file, checker='counter')['text'], 'No read succeeded')
    contains(cli('check', file, '--checker', 'auto', status=4).out, 'Workload: counter')
    for operations in ':add 1; :add 2', ':add "a"; :add "a"', ':add [0 1]; :add [1 1]':
        contains(cli('check', edn(operations), '--checker', 'auto', status=4).out, 'Workload: set')
    contains(workload('violated', edn(':add 1; :add 1; :read nil'))['text'], 'Lost elements')


def a_counter_suggests_its_initial_value():
    file = edn(':add 1; :read nil => 11; 1 info :add 2; :read nil => 13')
    contains(workload('violated', file)['text'], 'but the counter was 1\n', '--initial 10')
    workload('holds', file, '--initial', '10')
    for operations in ':read nil => 0; :add 1; :read nil => 11', ':add 5; :read nil => 2':
        assert '--initial' not in workload('violated', edn(operations))['text']


def a_checker_suggests_an_initial_value_that_it_accepts():
    for operations, initial in ((':add 1; :add -2; :read nil => 9', '10'),
                                (':add 1; :read nil => #{1 9}', "'[9]'")):
        contains(workload('violated', edn(operations))['text'], f'“--initial {initial}”')
        workload('holds', edn(operations), '--initial', initial.strip("'"))
    for operations in (':read nil => 0; :add -2; :read nil => 9',
                       ':add 1; :add 2; :read nil => #{1 9}'):
        assert '--initial' not in workload('violated', edn(operations))['text']


def a_kind_of_operation_that_never_succeeds_is_named():
    failures = '; '.join(['fail :cas [7 8]'] * 5)
    contains(cli('check', edn(f':write 1; {failures}; :read nil => 1')).out,
             'None of the 5 “compare-and-set” operations succeeded')
    assert 'None of' not in cli('check', edn(f':write 1; {failures}; :cas [1 2]')).out


def long_incompatible_lists_show_their_difference():
    order = list(range(1, 41))
    swapped = [*order[:19], 21, 20, *order[21:]]
    appends = [f':txn [[:append 1 {n}]]' for n in order]
    reads = [f':txn [[:r 1 nil]] => [[:r 1 [{" ".join(map(str, each))}]]]'
             for each in (order, swapped)]
    contains(cli('check', edn('; '.join(appends + reads)), '-m', 'serializable', status=3).out,
             'element 20 is 21', 'with 20 there')


def names_are_mapped_in_every_kind_of_transaction():
    names = '--operation-names', 'st=w,ld=r,produce=send,consume=poll'
    for write, read, shape in ('write', 'read', '{}'), ('txn', 'txn', '[7 {}]'):
        for verdict, value in ('holds', 1), ('violated', 2):
            file = edn(f':{write} {shape}; :{read} {shape} => {shape}'.format(
                '[[:st 1 1]]', '[[:ld 1 nil]]', f'[[:ld 1 {value}]]'))
            model(verdict, file, *names, name='serializable')
    workload('holds', edn(':produce [[:produce "a" 1]] => [[:produce "a" [0 1]]]; '
                          ':consume [[:consume]] => [[:consume {"a" [[0 1]]}]]'), *names)


def the_acknowledgment_of_a_deletion_is_not_an_element():
    for result in 'true', '#{5}':
        model('holds', edn(f':add 5; :delete nil => {result}; :read nil => #{{}}'))
        model('violated', edn(f':add 5; :delete nil => {result}; :read nil => #{{5}}'))


def a_result_without_its_key_suggests_a_history_without_keys():
    file = edn(':add [0 0]; :read [0 nil] => [0 1 2]')
    contains(cli('check', file, status=1).err, ':4:1:', '--independent-keys no')
    workload('violated', file, '--independent-keys', 'no', checker='set-full')


def bank_history(rand, n_processes, n_operations, timeouts, lag):
    states = [[20] * 8]

    def invoke():
        source, target = rand.sample(range(8), 2)
        return rand.choice([('read', 'nil'), ('transfer', f'{{:from {source} :to {target} '
                                                          f':amount {rand.randint(1, 5)} }}')])

    def apply(f, value):
        if f == 'read':
            return 'ok', states[max(0, len(states) - 1 - rand.randint(0, lag))]
        source, target, amount = map(int, value.split()[1:6:2])
        if states[-1][source] < amount:
            return 'fail', value
        states.append(list(states[-1]))
        states[-1][source] -= amount
        states[-1][target] += amount
        return 'ok', value
    return write_events('bank.edn', interleave(rand, n_processes, n_operations, invoke, apply,
                                               timeouts))


def correct_bank_histories_are_decided():
    file = SAMPLES / 'bank-old-snapshot.edn'
    model('holds', file, name='snapshot-isolation')
    model('undecided', file, name='strict-serializable')
    contains(workload('holds', file)['text'], 'total of 100')
    same(workload('violated', SAMPLES / 'bank.edn')['anomaly'], 'wrong-total')
    drifting = edn('; '.join(f':read nil => {{0 5, 1 {n}}}' for n in (5, 6, 7, 8, 8)))
    contains(workload('violated', drifting)['text'], 'sum to 11', 'a total of 10')
    start = ':read nil => [5 5]; :transfer {:from 0 :to 1 :amount 2}; '
    model('undecided', edn(start + ':read nil => [3 7]; :read nil => [5 5]'),
          name='strong-session-serializable')
    model('undecided', edn(start + ':read nil => [4 6]'), name='read-uncommitted')
    sparse = ':read nil => {0 9}; :transfer {:from 0 :to 1 :amount 2}; :read nil => '
    model('holds', edn(sparse + '{0 7, 1 2}'), name='strict-serializable')
    model('undecided', edn(sparse + '{0 9}'), name='strict-serializable')
    aborted = edn(start.replace(':transfer', 'fail :transfer') + ':read nil => [3 7]')
    model('holds', aborted, name='read-uncommitted')
    model('undecided', aborted, name='read-committed')
    rand = random.Random(SEED)
    for n_processes, timeouts, lag, name in ((20, 0, 0, 'strict-serializable'),
                                             (5, 0.05, 0, 'strict-serializable'),
                                             (5, 0, 5, 'serializable')):
        cli('check', bank_history(rand, n_processes, 2000, timeouts, lag), '-m', name)


if __name__ == '__main__':
    sys.exit(run_claims('jepsen', [
        a_completion_fills_in_its_invocation,
        an_indeterminate_update_may_have_any_value_that_fits,
        a_guessed_value_causes_no_violation,
        an_initial_element_is_not_an_attempt,
        versions_of_compare_and_sets_are_ignored_with_a_warning,
        a_key_may_be_only_in_the_completion,
        lists_must_agree_about_own_appends,
        a_nil_balance_goes_before_its_wrong_total,
        counter_staleness_follows_its_definition,
        a_stale_counter_names_the_update_that_closes_the_gap,
        every_spelling_of_a_number_is_read,
        a_marked_final_read_needs_no_pause,
        a_repeated_element_is_a_warning_unless_it_is_forbidden,
        the_workload_comes_first_and_leaves_the_exit_status,
        a_set_is_judged_by_its_last_read,
        set_full_follows_its_definition,
        counters_follow_their_definitions,
        a_counter_names_its_final_reads_and_acceptable_sums,
        every_key_of_a_counter_needs_a_final_read,
        a_total_queue_may_reorder_and_redeliver,
        kafka_anomalies_are_found,
        kafka_subscriber_may_be_moved_within_a_poll,
        kafka_polls_reveal_the_offsets_of_sends,
        kafka_transactions_poll_only_committed_messages,
        a_final_read_suggests_an_initial_value,
        a_non_monotonic_read_is_shown_with_the_element_that_it_lacks,
        an_inferred_total_is_an_assumption,
        a_counter_is_recognized_without_a_successful_read,
        a_counter_suggests_its_initial_value,
        a_checker_suggests_an_initial_value_that_it_accepts,
        a_kind_of_operation_that_never_succeeds_is_named,
        long_incompatible_lists_show_their_difference,
        names_are_mapped_in_every_kind_of_transaction,
        the_acknowledgment_of_a_deletion_is_not_an_element,
        a_result_without_its_key_suggests_a_history_without_keys,
        correct_bank_histories_are_decided,
    ]))
