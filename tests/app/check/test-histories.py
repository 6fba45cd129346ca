#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The formats, workloads and conventions of history files, as "check" reads them."""

import json
import shutil
import sys
from pathlib import Path

import tap
from command import cli, contains, run_claims
from tap import same

SAMPLES = Path(__file__).resolve().parents[1] / 'histories'
LOG = '2024-01-01 10:00:{:02},000{{GMT}}\t{}\t[jepsen worker 0] {}: {}\n'


def text(events, name='history.txt'):
    """Writes events such as "0 :invoke :read nil; 0 :ok :read 1" as history.txt."""
    Path(name).write_text(events.replace('; ', '\n') + '\n', encoding='utf-8')
    return name


def edn(events):
    """Writes the same events as maps."""
    lines = ('{{:process {} :type {} :f {} :value {}}}'.format(*event.split(' ', 3))
             for event in events.split('; '))
    return text('; '.join(lines), 'history.edn')


def serial(operations):
    """Turns operations such as ":write 1; :read nil => 1" into events."""
    events = []
    for operation in operations.split('; '):
        call, _, result = operation.partition(' => ')
        name, value = call.split(' ', 1)
        events += [f'0 :invoke {call}', f'0 :ok {name} {result or value}']
    return '; '.join(events)


def check(file, *words, model='linearizable'):
    return cli('check', file, '-m', model, '-fjson', *words, status=(0, 3, 4)).json['models'][0]


def assumptions(result):
    return {each['id']: each['text'] for each in result['assumptions']}


def expect(verdict, file, *words, model='linearizable'):
    """The export must have the verdict too."""
    result = check(file, '-o', 'out.jsonl', *words, model=model)
    same((file, words, result['verdict']), (file, words, verdict))
    same((file, 'export', check('out.jsonl', model=model)['verdict']), (file, 'export', verdict))
    return result


def pasted_forms(text):
    """Yields the text with other spaces, and with a mark before, after and within its words."""
    for space in '\xa0', '\u202f', '\u3000':
        yield text.replace(' ', space)
    for mark in '\xa0', '\u200b', '\u200d', '\u2060', '\ufeff', '\u200e', '\xad', '\ufe0f':
        yield text.replace('17', f'17{mark}', 1)
        yield text.replace('17', f'{mark}17', 2)
        yield mark + text.replace('\n', f'{mark}\n{mark}')
    yield text.replace('17', '1\xad7', 1)


def invisible_characters_change_no_verdict():
    for verdict, result in ('holds', 17), ('violated', 18):
        events = serial(f':write 17; :read nil => {result}')
        lines = (json.dumps({'process': 0, 'type': kind, 'f': f, 'value': value})
                 for kind, f, value in (('invoke', 'write', 17), ('ok', 'write', 17),
                                        ('invoke', 'read', None), ('ok', 'read', result)))
        for file, model in ((edn(events), 'linearizable'), (text(events), 'linearizable'),
                            (text('; '.join(lines), 'events'), 'linearizable'),
                            (text(f'w x 17; -----; r x {result}', 'awdit'), 'serializable'),
                            (text(f'P1: W(x)17; P2: R(x){result}', 'exercise'), 'sequential')):
            for pasted in pasted_forms(Path(file).read_text(encoding='utf-8')):
                Path(file).write_text(pasted, encoding='utf-8')
                same((pasted, check(file, model=model)['verdict']), (pasted, verdict))
    same(check(edn(serial(':read nil => 17')), '--initial', '17\xa0')['verdict'], 'holds')
    for written, read in (('"a\xa0b"', '"a b"'), ('"\\"\u200b"', '"\\""'),
                          (':\u0645\u200c\u062e', ':\u0645\u062e')):
        expect('violated', edn(serial(f':write {written}; :read nil => {read}')))


def appends_are_text_if_reads_return_strings():
    for read in ':get', ':read':
        for verdict, value in (('holds', '"ab"'), ('violated', '"ba"'), ('holds', '["a" "b"]'),
                               ('violated', '["ab"]')):
            expect(verdict, edn(serial(f':append "a"; :append "b"; {read} nil => {value}')))


def counter_sessions_hold_only_with_a_witness():
    def history(updates, reads, reader):
        events = [f'{process} :{phase} :add {amount}' for process, amount in enumerate(updates)
                  for phase in ('invoke', 'ok')]
        # The last reader sees only the last update, so no stronger model decides the verdict.
        events += [f'{process} :invoke :read nil; {process} :ok :read {value}'
                   for process, value in [(reader, each) for each in reads] + [(8, updates[-1])]]
        return text('; '.join(events))

    for model, updates, reader, bad, good in (
            ('monotonic-reads', (5, -2), 9, (3, 5), (5, 3)),
            ('monotonic-reads', (5, 2), 9, (2, 5), (5, 7)),
            ('monotonic-reads', (1, -1), 9, (1, 0, 1), (1, 0, 0)),
            ('read-your-writes', (2, 5), 0, (5,), (2, 7))):
        same((model, bad, check(history(updates, bad, reader), model=model)['verdict'] == 'holds'),
             (model, bad, False))
        expect('holds', history(updates, good, reader), model=model)


def an_operation_at_time_zero_has_its_interval():
    file = edn('0 :invoke :write 1 :time 0; 0 :ok :write 1 :time 10000000; '
               '1 :invoke :read nil :time 20000000; 1 :ok :read 0 :time 30000000')
    result = cli('check', file, '-m', 'linearizable', '--initial', '0', '--explain', status=3)
    contains(result.out, '(0 s – 10 ms)')


def samples_have_the_verdicts_of_their_definitions():
    for verdict, model, names in (
            ('holds', 'linearizable',
             'refused-cas.txt keyed-counter.edn keyed-lock.edn lock-after-timeout.edn '
             'map-value.edn vector-value.edn long-fork-good.edn jepsen.log bracket-in-error.txt '
             'queue-drain.edn'),
            ('violated', 'linearizable', 'lost-write.txt dash-in-error.txt failover.jsonl'),
            ('undecided', 'linearizable', 'all-failed.edn'),
            ('violated', 'read-your-writes', 'lost-list.edn'),
            ('undecided', 'bounded-staleness', 'ancient-read.txt'),
            ('holds', 'serializable', 'vector-key.edn short-read.edn'),
            ('violated', 'serializable',
             'vector-key-write-skew.edn completions-only.edn bank.edn'),
            ('violated', 'read-committed', 'dirty-after-own-write.edn'),
            ('holds', 'read-uncommitted', 'dirty-after-own-write.edn'),
            ('violated', 'read-atomic', 'fractured-list.edn'),
            ('holds', 'PL-2', 'fractured-list.edn'),
            ('violated', 'strong-session-serializable', 'session-stale.edn'),
            ('violated', 'strong-session-snapshot-isolation', 'session-stale.edn'),
            ('holds', 'strong-session-read-committed', 'session-stale.edn'),
            ('holds', 'serializable', 'session-stale.edn')):
        for name in names.split():
            expect(verdict, SAMPLES / name, model=model)


def a_verdict_that_depends_on_a_default_names_its_flag():
    out = cli('check', SAMPLES / 'lost-write.edn', status=4).out
    contains(out, 'Workload: register.', '“--nil-reads empty”', '(:index 3)')
    assert 'Warning' not in out
    contains(cli('check', SAMPLES / 'lost-write.txt', status=3).out,
             '\nWarning: With “--nil-reads unknown”', '(line 4)')
    for name in ('lost-write.edn', 'lost-write.txt'):
        for choice, verdict in (('empty', 'violated'), ('unknown', 'holds')):
            result = expect(verdict, SAMPLES / name, '--nil-reads', choice)
            assert 'sensitive' not in assumptions(result)

    refused = serial(':write 1') + '; 1 :invoke :cas [1 2]; 1 :fail :cas [1 2]'
    contains(assumptions(expect('violated', text(refused)))['sensitive'],
             '--failed-cas ignored', 'process 1 (line 4)')
    expect('holds', text(refused), '--failed-cas', 'ignored')
    expect('holds', edn(refused))
    expect('violated', edn(refused), '--failed-cas', 'mismatch')
    expect('holds', edn(refused + ' :error :timeout'), '--failed-cas', 'mismatch')


def a_verdict_that_does_not_depend_on_a_default_has_no_warning():
    for events in (serial(':read nil; :write 1; :read nil => 1'),
                   serial(':write 1; :write nil; :read nil'),
                   serial(':write 1; :read nil; :read nil => 2')):
        for file in (edn(events), text(events)):
            assert 'sensitive' not in assumptions(check(file)), events


def flags_override_what_is_detected():
    expect('violated', SAMPLES / 'lock-after-timeout.edn', '--lock-owners', 'yes')
    zero = edn(serial(':read nil => 0'))
    same(check(zero)['verdict'], 'undecided')
    expect('violated', zero, '--initial', 'nil')
    same(assumptions(expect('holds', zero, '--workload', 'g-counter'))['workload'],
         'Workload: counter.')
    pairs = edn(serial(':write [1 1]; :write [2 2]; :read [1 1]'))
    expect('holds', pairs)
    expect('violated', pairs, '--independent-keys', 'no')
    expect('holds', edn(serial(':write 1; :write 2; :read nil => #{1 2}')), '--workload', 'set')
    contains(cli('check', pairs, '--nil-reads', 'zero', status=2).err, 'unknown, empty')
    contains(cli('check', 'raft-stale-read', '--nil-reads', 'empty', status=1).err,
             '--nil-reads', 'a history is needed')


def an_explanation_keeps_a_release_by_another_process():
    events = '; '.join(f'{process} :{kind} :{f} nil'
                       for process, f in enumerate(('acquire', 'release', 'acquire', 'acquire'))
                       for kind in ('invoke', 'ok'))
    contains([each['text'] for each in check(edn(events), '--explain')['operations']],
             '2: acquire', '3: acquire')


def quoted_timestamps_are_read():
    events = serial(':write 1; :write 2; :read nil => 1').split('; ')
    timed = edn('; '.join(f'{event} :time "{i * 10**10}"' for i, event in enumerate(events)))
    expect('violated', timed, model='bounded-staleness')


def unknown_shapes_are_refused_by_name():
    for events, message in (
            (serial(':shuffle nil => 7'), ':1:30: unknown operation “shuffle”'),
            (serial(':write 1; :read nil => #{1}'), ':4:1: the value of “read” is a set'),
            (serial(':write 1; :read nil => {:v 1}'), ':4:1: the value of “read” is a map'),
            (serial(':append 1; :read nil => 1'), 'is invalid for the data type “list”'),
            (serial(':add 1; :enqueue 2'), 'the data type “queue” has no operation “add”'),
            (serial(':add [0 1]; :read [0 nil] => [1 2 3]'), ':4:1: expected a [key value] pair'),
            (serial(':add [0 1]; :read [0 nil] => [1 2]'), 'same key as the invocation'),
            (serial(':write 1; :read [0 nil] => [0 1]'), ':1:1: expected a [key value] pair'),
            (serial(':txn [[:cas :x [1 2]]]'), '“cas” is not supported inside a transaction'),
            (serial(':txn {:x 1}'), 'a transaction requires a list'),
            (serial(':transfer [0 1 5]'), 'a transfer requires a map'),
            ('0 :invoke :drain nil; 0 :info :drain nil', 'an indeterminate drain')):
        contains(cli('check', edn(events), status=1).err, message)
    contains(cli('check', text('0 :invoke :read nil; 0 :done :read 1'), status=1).err,
             ':2:1: unknown type “done”')


def a_log_has_times_and_other_messages():
    lines = [(0, 'INFO', 'jepsen.core', 'Running test:\n{:gen {:type :invoke, :f :read},\n'
              ' :clock {"n1" 1}}' + '\n padding' * 20000),
             (1, 'INFO', 'jepsen.util', '0\t:invoke\t:write\t1'),
             (2, 'INFO', 'jepsen.util', '0\t:ok\t:write\t1'),
             (3, 'INFO', 'jepsen.util', ':nemesis\t:info\t:start\t#<Future@1f [pending>'),
             (3, 'INFO', 'jepsen.print', '0\t:invoke\t:write\t2'),
             (4, 'INFO', 'my.client', 'got 0 :ok :write 2'),
             (4, 'INFO', 'jepsen.print', '0\t:ok\t:write\t2'),
             (5, 'INFO', 'jepsen.util', '2\t:invoke\t:write\t3'),
             (5, 'WARN', 'jepsen.core', 'Process 2 crashed\njava.io.IOException: ]\n\tat a.b(c)'),
             (14, 'INFO', 'jepsen.util', '1\t:invoke\t:read\tnil'),
             (15, 'INFO', 'jepsen.util', '1\t:ok\t:read\t1'),
             (16, 'INFO', 'jepsen.core', '{:op\n {:process 1,\n  :type :ok, :f :read}}')]
    log = text(''.join(LOG.format(*line) for line in lines), 'jepsen.log')
    same(cli('check', log, '-fjson', status=3).json['n-operations'], 4)
    expect('violated', log, '--within', '9s', model='bounded-staleness')
    contains(assumptions(expect('holds', log, '--within', '12s', model='bounded-staleness'))
             ['other-lines'], '20010 lines')


def a_store_directory_opens_its_best_history():
    run = Path('store/etcd/20240101T100000.000Z')
    run.mkdir(parents=True)
    contains(cli('check', 'store', status=1).err, 'is a directory without', 'history.edn')
    Path('store/latest').symlink_to(run.resolve())
    (run / 'history.edn').touch()
    for name, sample, n in (('jepsen.log', 'jepsen.log', 2), ('history.txt', 'refused-cas.txt', 3),
                            ('history.edn', 'keyed-lock.edn', 4)):
        shutil.copyfile(SAMPLES / sample, run / name)
        for path in (run, 'store'):
            same(cli('check', path, '-fjson').json['n-operations'], n)


def a_history_without_invocations_has_no_real_time_order():
    stale = edn('0 :ok :txn [[:append :x 1]]; 1 :ok :txn [[:r :x nil]]; 2 :ok :txn [[:r :x [1]]]')
    expect('holds', stale, model='serializable')
    same(expect('undecided', stale, model='strict-serializable')['reason'], 'no-timestamps')


def bank_histories_keep_their_total():
    start = ':read nil => {0 5, 1 5}; :transfer {:from 0 :to 1 :amount 7}; :read nil => '
    result = check(SAMPLES / 'bank.edn', model='snapshot-isolation')
    contains(result['sentence'], 'Wrong total', ':index 5', ' 8', ' 10')
    expect('undecided', SAMPLES / 'bank.edn', model='read-committed')
    overdrawn = edn(serial(start + '{0 -2, 1 12}'))
    same(expect('violated', overdrawn, model='serializable')['anomaly'], 'negative-value')
    expect('holds', overdrawn, '--negative-balances', 'yes', model='strict-serializable')
    expect('holds', edn(serial(start + '[-2 12]')), '--negative-balances', 'yes')
    expect('violated', edn(serial(start + '{0 nil, 1 10}')), model='serializable')
    # The total is right, but the transfer is not visible.
    expect('undecided', edn(serial(start + '{0 5, 1 5}')), model='strict-serializable')


def a_long_fork_violates_snapshot_isolation():
    reads = ':read [[:r 0 nil] [:r 1 nil]]'
    fork = edn(serial(f':write [[:w 0 1]]; :write [[:w 1 1]]; {reads} => [[:r 0 1] [:r 1 nil]]; '
                      f'{reads} => [[:r 0 nil] [:r 1 1]]'))
    expect('violated', fork, model='snapshot-isolation')
    expect('holds', fork, model='read-atomic')
    expect('holds', edn(serial(':txn [1 [[:w :x 1]]]; :txn [2 [[:r :x nil]]]')),
           model='strict-serializable')


def a_drain_empties_the_queue():
    filled = serial(':enqueue 1; :enqueue 2; :enqueue 3')
    for verdict, elements in (('holds', '[1 2 3]'), ('violated', '[1 2]'), ('violated', '[1 3 2]'),
                              ('violated', 'nil')):
        expect(verdict, edn(f'{filled}; {serial(":drain nil => " + elements)}'))
    for verdict, other in (('holds', '[2]'), ('violated', '[]'), ('violated', '[2 3]')):
        expect(verdict, edn(f'{filled}; 1 :invoke :drain nil; 2 :invoke :drain nil; '
                            f'1 :ok :drain [1 3]; 2 :ok :drain {other}'))


def clojure_literals_are_read():
    for value in ('##Inf', '##-Inf', r'\]', '#inst "2024"', '[1 #_2]', '#object[a.B 0x1f "b"]',
                  '#:a{:b 1}', '1/3'):
        expect('holds', edn(serial(f':write {value}; :read nil => {value}')))
        expect('violated', edn(serial(f':write {value}; :write 0; :read nil => {value}')))


def an_export_keeps_nodes_and_nemesis_events():
    def facts(path):
        return [(event['process'], event['time'], event.get('node'),
                 event['process'] == 'nemesis' and (event['f'], event['value']))
                for event in map(json.loads, path.read_text(encoding='utf-8').splitlines())]

    source = SAMPLES / 'failover.jsonl'
    for name in ('first.jsonl', 'second.jsonl'):
        cli('check', source, '-o', name, status=3)
        source = Path(name)
        same(facts(source), facts(SAMPLES / 'failover.jsonl'))


def the_picture_has_nodes_and_faults():
    cli('export', SAMPLES / 'failover.jsonl', '--view', 'history', '--all', '-o', 'out.svg')
    contains(Path('out.svg').read_text(encoding='utf-8'), 'start-partition: n0', '@n0', 'node n1')
    file = edn(':nemesis :info :start-partition {:n1 #{[:a] :b}}; ' + serial(':write 1'))
    cli('export', file, '--view', 'history', '--all', '-o', 'out.svg')
    contains(Path('out.svg').read_text(encoding='utf-8'), '{n1:{[a],b}}')


def events_may_span_lines_and_chunks():
    event = '{{:process 0\n :type :{}\n :f :write\n :value\n ["é"\n {} 0]}}\n'
    body = ''.join(event.format(kind, i) for i in range(5000) for kind in ('invoke', 'ok'))
    Path('long.edn').write_text(f'[{body}]', encoding='utf-8')
    same(cli('check', 'long.edn', '-mlinearizable', '-fjson', status=4).json['n-operations'], 5000)
    Path('long.edn').write_text(f'[{body}{{:é é', encoding='utf-8')
    contains(cli('check', 'long.edn', status=1).err, 'long.edn:60001:6: unexpected end of file')


def a_file_beyond_the_limit_is_refused():
    with open(edn(serial('; '.join([':write 1'] * 3000))), 'a', encoding='utf-8') as file:
        file.truncate(2**30 + 1)
    contains(cli('check', 'history.edn', status=1).err, 'larger than 1024 MiB')


def files_read_from_a_directory_are_not_overwritten():
    Path('kept/latest').mkdir(parents=True)
    Path('logs').mkdir()
    history = text(serial(':write 1'), 'kept/latest/history.txt')
    first = text('a {"a":1}; starts', 'logs/a-Log.txt')
    second = text('b {"a":1, "b":1}; receives', 'logs/b-Log.txt')
    for command, source, target in (('check', 'kept', history), ('export', 'kept', history),
                                    ('export', 'logs', second), ('export', second, first)):
        before = Path(target).read_bytes()
        contains(cli(command, source, '-o', target, status=1).err, 'refusing to overwrite')
        same(Path(target).read_bytes(), before)
    cli('check', 'kept', '-o', 'kept/new.jsonl', status=4)


def a_truncated_line_is_no_violation():
    start = serial(':write 12').replace('; ', '\n') + '\n1 :invoke :read nil\n'
    for last in ('1 :o', '1 :ok', '1 :ok :', '1 :ok :re', '1 :ok :read', '1 :ok :read ni',
                 '2 :invoke :wri', '2 :invoke :write '):
        Path('cut.txt').write_text(start + last, encoding='utf-8')
        contains(cli('check', 'cut.txt', '-m', 'linearizable', status=4).out,
                 'Warning: Line 4 is truncated')
    Path('cut.txt').write_text(start + '1 :ok :read [1', encoding='utf-8')
    contains(cli('check', 'cut.txt', status=1).err, 'cut.txt:4:')


def unterminated(events):
    Path('cut.txt').write_text(events.replace('; ', '\n'), encoding='utf-8')
    return 'cut.txt'


def no_cut_of_a_correct_history_is_a_violation():
    for events in (serial(':write 2; :write 255; :read nil => 255'),
                   serial(':write 1; :cas [1 13]; :read nil => 13'),
                   serial(':write true; :read nil => true'),
                   serial(':add 6; :add 6; :read nil => 12'),
                   serial(':enqueue 31; :enqueue 3; :dequeue nil => 31'),
                   serial(':write 1; :write 255'),
                   serial(':write 1') + '; 1 :invoke :cas [1 2]; 1 :fail :cas [1 2] :timeout'):
        for n_cut in tap.sample(range(10), 4):
            file = unterminated(events[:len(events) - n_cut])
            kept = Path(file).read_text(encoding='utf-8')
            if kept.count('[') > kept.count(']'):
                continue  # An open bracket is a syntax error.
            verdict = check(file, '-o', 'out.jsonl')['verdict']
            assert verdict != 'violated', (events, n_cut)
            same(check('out.jsonl')['verdict'], verdict)


def a_missing_newline_changes_only_what_it_makes_uncertain():
    result = expect('undecided', unterminated(serial(':write 2; :write 25; :read nil => 2')))
    same(result['reason'], 'cut-short')
    contains(result['sentence'], 'may be truncated', 'Stale read')
    expect('holds', unterminated(serial(':write 25; :write 2; :read nil => 2')))
    expect('violated', unterminated(serial(':write 1; :write 25; :read nil => 1')))
    expect('violated', unterminated(serial(':write "a"; :write "ab"; :read nil => "a"')))
    earlier = serial(':write 1; :write 25; :read nil => 1; :read nil => 2')
    contains(expect('violated', unterminated(earlier))['sentence'], 'read 1')


def check_and_validate_warn_about_the_last_line():
    for last in ('1', '1 ', '1 :', 'INFO  jepsen.util - 1', '1 :ok', '1 :ok :read 1'):
        file = unterminated(serial(':write 12') + '; 1 :invoke :read nil; ' + last)
        contains(cli('check', file, '-m', 'linearizable', status=(0, 4)).out, 'Warning: Line 4')
        contains(cli('validate', file).err, 'cut.txt: Line 4', 'truncated')
        same([each['id'] for each in cli('validate', file, '-fjson').json['files'][0]['warnings']],
             ['truncated'])
    same(cli('validate', text(serial(':write 12'))).err, '')
    contains(cli('validate', text(serial(':write foo bar'))).err, 'line 1', 'must be quoted')


def an_export_keeps_the_warnings_and_flags_of_its_source():
    refused = serial(':write 1') + '; 1 :invoke :cas [1 2]; 1 :fail :cas [1 2]'
    for write, events, flag, choices in (
            (edn, serial(':write 1; :read nil'), '--nil-reads', ('empty', 'unknown')),
            (text, serial(':write 1; :read nil'), '--nil-reads', ('empty', 'unknown')),
            (text, refused, '--failed-cas', ('ignored', 'mismatch')),
            (edn, refused, '--failed-cas', ('ignored', 'mismatch')),
            (edn, refused + ' :error :timeout', '--failed-cas', ('mismatch',))):
        file = write(events)
        source = check(file, '-o', 'out.jsonl')
        check('out.jsonl', '-o', 'again.jsonl')
        for export in ('out.jsonl', 'again.jsonl'):
            same(assumptions(check(export)), assumptions(source))
            for choice in choices:
                result = check(export, flag, choice)
                same((events, choice, result['verdict']),
                     (events, choice, check(file, flag, choice)['verdict']))
                assert 'sensitive' not in assumptions(result)


def wrong_results_are_named():
    failed = '1 :invoke {0} 1; 1 :fail {0} 1; '
    for events, sentence in (
            (serial(':read nil => 0; :write 0; :write 0'), 'Future read: process 0 read 0 before'),
            (serial(':read nil => 5; :write 1'), 'that value was never written'),
            (failed.format(':write') + serial(':read nil => 1'), 'write of that value failed'),
            (failed.format(':add') + serial(':read nil => #{1}'), 'attempt to add 1 failed'),
            (serial(':add 0; :read nil => #{0 7}'), '7 was never added'),
            (serial(':append 1; :read nil => [1 1]'), 'contains 1 more often than it was added'),
            (serial(':enqueue 1; :dequeue nil => 1; :dequeue nil => 1'), 'already been dequeued'),
            (serial(':enqueue 1; :enqueue 2; :dequeue nil => 2'), 'not at the head'),
            (serial(':enqueue 1; :dequeue nil'), 'the queue was not empty'),
            (serial(':acquire nil; :acquire nil'), 'the lock was already held'),
            (serial(':append "a"; :append "b"; :get nil => "ba"; :get nil => "ab"'),
             'read → ba” is the first operation that cannot be linearized'),
            (serial(':txn [[:w :x 1]]; :txn [[:w :x 2]]; :txn [[:r :x nil]] => [[:r :x 1]]; '
                    ':txn [[:r :x nil]] => [[:r :x 2]]'),
             'read x → 1” is the first operation that cannot be linearized')):
        result = check(edn(events), '--explain')
        contains(result['sentence'], sentence)
        contains([each['text'] for each in result['operations']], result['first-failure']['text'])
    result = check(edn(serial(':read nil => 0; :write 1')), '--initial=nil')
    contains(assumptions(result)['sensitive'], '--initial 0')


def an_explanation_is_about_one_operation():
    """The listed operations include the first failure and the writes of its possible values."""
    file = edn(serial(':write 1; :write 2; :write 3; :read nil => 1; :read nil => 2'))
    out = cli('check', file, '-m', 'linearizable', '--explain', status=3).out
    contains(out, 'process 0 read 1 after', 'line 6: write 3', 'line 8: read → 1',
             '“read → 1” (process 0, line 8); the only possible value was 3.')
    assert 'line 10' not in out

    # Only the first read, which the violation does not need, rules out the initial value.
    file = edn('1 :invoke :write 2; ' + serial(':read nil => 2; :read nil => 7'))
    contains(cli('check', file, '-m', 'linearizable', '--explain', status=3).out,
             'given the operations that are not shown, the only possible value was 2')


def a_read_without_a_value_has_an_unknown_result():
    for update in (':add 1', ':write 1'):
        result = expect('undecided', text(serial(update) + '; 1 :invoke :read nil; 1 :ok :read'))
        contains(assumptions(result)['missing-results'], 'line 4')


def a_completion_must_match_its_invocation():
    for events in ('0 :invoke :write 1; 0 :ok :read 1', serial(':write 1 => 2'),
                   serial(':cas [1 2] => [1 3]'), serial(':write [1 1] => [2 1]'),
                   serial(':read nil :key 1 => 1 :key 2')):
        contains(cli('check', edn(events), status=1).err, 'history.edn:2:1:', 'on line 1')
    expect('holds', edn(serial(':write 1 => 1.0; :write {:a 1 :b 2} => {:b 2 :a 1}')))
    result = expect('holds', edn(serial(':add 1; :add 1 => 2; :read nil => 2')))
    contains(assumptions(result)['changed-arguments'], 'line 4')
    result = check(edn(serial(':txn [[:append :x 1]] => [[:append :x 2]]')), model='serializable')
    contains(assumptions(result)['changed-transactions'], 'line 2')


def initial_balances_are_checked_or_inferred():
    bank = edn(serial(':transfer {:from 0 :to 1 :amount 2}; :read nil => {0 3, 1 7}'))
    contains(assumptions(expect('holds', bank))['initial'], 'inferred')
    expect('holds', bank, '--initial', '5')
    contains(expect('violated', bank, '--initial', '100')['sentence'], 'sum to 10,', 'sum to 200')
    expect('undecided', edn(serial(':read nil => {0 3, 1 7}')), '--workload=bank', '--initial=5')


def messages_name_their_cause():
    contains(check(text(serial(':write 1; :read nil => 1')), model='bounded-staleness')['sentence'],
             'timestamps')
    contains(check(text('{:type :invoke :f :read}; {:type :ok :f :read :value 1}'))['sentence'],
             'client read 1')
    for amount in ('0.5', str(2**63 - 1)):
        counter = edn(serial(f':add {amount}; :add {amount}; :read nil => 1'))
        contains(check(counter)['sentence'], 'integers')
    late = edn(serial(':write 1 :time 100 => 1 :time 110; :read nil :time 20 => 1 :time 30'))
    contains(expect('undecided', late)['sentence'], 'The timestamps', 'line 3')
    colored = serial(':write 1; :cas [1 2]; :read nil => 1').replace(':ok', '\033[32m:ok\033[0m')
    expect('violated', text(colored))


if __name__ == '__main__':
    sys.exit(run_claims('histories', [
        samples_have_the_verdicts_of_their_definitions,
        a_verdict_that_depends_on_a_default_names_its_flag,
        a_verdict_that_does_not_depend_on_a_default_has_no_warning,
        flags_override_what_is_detected,
        an_explanation_keeps_a_release_by_another_process,
        quoted_timestamps_are_read,
        unknown_shapes_are_refused_by_name,
        a_log_has_times_and_other_messages,
        a_store_directory_opens_its_best_history,
        a_history_without_invocations_has_no_real_time_order,
        bank_histories_keep_their_total,
        a_long_fork_violates_snapshot_isolation,
        a_drain_empties_the_queue,
        clojure_literals_are_read,
        an_export_keeps_nodes_and_nemesis_events,
        the_picture_has_nodes_and_faults,
        events_may_span_lines_and_chunks,
        a_file_beyond_the_limit_is_refused,
        files_read_from_a_directory_are_not_overwritten,
        a_truncated_line_is_no_violation,
        no_cut_of_a_correct_history_is_a_violation,
        a_missing_newline_changes_only_what_it_makes_uncertain,
        check_and_validate_warn_about_the_last_line,
        an_export_keeps_the_warnings_and_flags_of_its_source,
        appends_are_text_if_reads_return_strings,
        counter_sessions_hold_only_with_a_witness,
        an_operation_at_time_zero_has_its_interval,
        wrong_results_are_named,
        an_explanation_is_about_one_operation,
        a_read_without_a_value_has_an_unknown_result,
        a_completion_must_match_its_invocation,
        initial_balances_are_checked_or_inferred,
        messages_name_their_cause,
        invisible_characters_change_no_verdict,
    ], sample_step=2))
