#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Early verdicts, the shared step limit, short explanations, and suggested initial values."""

import json
import random
import re
import shlex
import sys
from pathlib import Path

from command import cli, contains, run_claims, verdicts
from tap import same, sample_size

SECOND = 10**9


def serial(*operations, final=(), last_newline='\n'):
    """An operation is (process, function, value). The final ones follow a pause of 10 s."""
    lines = (json.dumps({'process': process, 'type': kind, 'f': function, 'value': value,
                         'time': 1000 * i + (kind == 'ok') + 10 * SECOND * (i >= len(operations))})
             for i, (process, function, value) in enumerate([*operations, *final])
             for kind in ('invoke', 'ok'))
    Path('h.jsonl').write_text('\n'.join(lines) + last_newline, encoding='utf-8')
    return 'h.jsonl'


def explanation(file, model):
    return cli('check', file, '-m', model, '-e', status=3).out.split('\n\n')[1].splitlines()


def a_slow_check_reports_verdicts_first():
    """Few values and many clients leave very many orders to try."""
    result = cli('check', 'slow-default.edn', status=3)
    assert result.err.startswith('slow-default.edn: linearizable: violated. '), result.err
    assert result.out.startswith('slow-default.edn: 120 operations\n'), result.out
    models = re.findall(r'^slow-default\.edn: ([\w-]+): (?:holds|violated)', result.err, re.M)
    same(len(set(models)), len(result.err.splitlines()))
    contains(' '.join(result.out.split()), 'share a small step limit. Use --model')
    same(cli('check', 'slow-default.edn', '-m', 'linearizable', status=3).err, '')


def only_text_output_has_early_verdicts():
    file = serial((0, 'write', -1), *((0, 'write', i) for i in range(100)), (1, 'read', -1))
    contains(cli('check', file, status=3).err, 'h.jsonl: linearizable: violated. Stale read')
    for form in 'json', 'junit':
        same(cli('check', file, '-f', form, status=3).err, '')


def a_verdict_that_may_be_withdrawn_is_not_reported():
    """The last line may have been cut from "read 99"."""
    Path('h.log').write_text(''.join(f'0 :{kind} :write {i}\n' for i in range(100)
                                     for kind in ('invoke', 'ok'))
                             + '1 :invoke :read nil\n1 :ok :read 9', encoding='utf-8')
    assert 'violated' not in cli('check', 'h.log', status=4).err


def text_and_json_agree_on_small_histories():
    rand = random.Random(2)
    for _ in range(sample_size(8, 60)):
        file = serial(*((rand.randrange(3), rand.choice(('read', 'write')), rand.randrange(3))
                        for _ in range(8)))
        report = cli('check', file, '-fjson', status=(0, 3, 4))
        text = cli('check', file, '--verbose', status=report.status).out
        same(dict(re.findall(r'^  ([\w-]+) +(holds|violated|undecided)', text, re.M)),
             verdicts(report.json))


def a_counter_is_summed_up():
    updates = [(i % 3, 'add', 1 + i % 2) for i in range(40)]
    for results in (60, 58), (58, 58), (60, 62):
        lines = explanation(serial(*updates, final=[(i, 'read', result) for i, result
                                                    in enumerate(results)]), 'eventual')
        assert len(lines) <= 5, lines
        contains('\n'.join(lines), 'bring the counter to 60, but the final reads returned '
                 + ', '.join(map(str, dict.fromkeys(results))) + '.')
    lines = explanation(serial(*((0, 'add', 2) for _ in range(50)), (0, 'read', 98)),
                        'read-your-writes')
    assert len(lines) <= 5, lines
    contains('\n'.join(lines), 'The 50 updates that precede the stale read add 100.')


def every_explanation_is_short():
    """Reads lag behind the updates by a random amount."""
    for function in 'add', 'broadcast':
        rand, operations, updates = random.Random(3), [], []
        for i in range(100):
            updates.append(i if function == 'broadcast' else rand.randint(1, 4))
            seen = updates[:max(0, len(updates) - rand.randrange(4) * (i > 40))]
            operations += [(i % 3, function, updates[-1]),
                           (rand.randrange(3), 'read', sum(seen) if function == 'add' else seen)]
        parts = cli('check', serial(*operations), '-e', '--verbose', status=3).out.split('\n\n')[1:]
        assert len(parts) >= 4, parts
        for part in parts:
            assert len(part.splitlines()) <= 16, part


def a_long_counterexample_names_its_first_conflict():
    """Two clients see the increments 1 and 2 in opposite orders. All later reads are current."""
    later = [each for i in range(20) for each in ((0, 'add', 4), (2, 'read', 7 + 4 * i))]
    lines = explanation(serial((0, 'add', 1), (1, 'add', 2), (2, 'read', 1), (3, 'read', 2),
                               *later), 'sequential')
    same(re.findall(r'read → (\d+)', '\n'.join(lines)), ['1', '2'])


def suggestion(file, model, *words):
    """Returns the suggested initial value, after checking the verdict that it promises."""
    report = cli('check', file, '-m', model, '-fjson', *words, status=(3, 4)).json['models'][0]
    if report['verdict'] == 'undecided':
        same(report['reason'], 'initial-value')
        found = re.search(r'but not with “--initial (0)”', report['sentence'])
    else:
        found = re.search(r'With “--initial (.*?)”, (?!another violation)', str(report))
    if found is None:
        return None
    value = shlex.split(found[1])[0]
    cli('check', file, '-m', model, '--initial=' + value, status=0)
    return value


def an_initial_value_is_suggested_if_it_helps():
    for value, model, *operations in (
            ('0', 'serializable', (0, 'txn', [['r', 1, 0], ['w', 1, 5]]),
             (1, 'txn', [['r', 2, 0]])),
            ('0', 'linearizable', (0, 'cas', [0, 1]), (1, 'read', 1)),
            ('0', 'linearizable', (0, 'cas', [0, 1]), (1, 'write', 0)),
            ('5', 'linearizable', (1, 'read', 5), (0, 'write', 5)),
            ('a b', 'linearizable', (1, 'read', 'a b'), (0, 'write', 'c')),
            ('0', 'sequential', (0, 'write', 1), (1, 'read', 0)),
            ('10', 'linearizable', (0, 'add', 2), (1, 'read', 12), (0, 'add', 1), (1, 'read', 13)),
            ('[7 8]', 'linearizable', (0, 'add', 1), (1, 'read', [7, 8, 1])),
            (None, 'serializable', (0, 'txn', [['append', 1, 1]]), (1, 'txn', [['r', 1, [7, 1]]])),
            (None, 'linearizable', (0, 'write', 1), (1, 'read', 0)),
            (None, 'linearizable', (0, 'read', 0), (1, 'read', 7)),
            (None, 'linearizable', (0, 'add', 2), (0, 'add', 1), (1, 'read', 1)),
            (None, 'serializable', (0, 'txn', [['r', 1, 0], ['w', 1, 5]]),
             (1, 'txn', [['r', 2, None]]))):
        same((operations, suggestion(serial(*operations), model)), (operations, value))
    same(suggestion(serial((0, 'read', 0), (0, 'write', 2)), 'linearizable', '--initial=1'), '0')
    contains(cli('check', 'h.jsonl', '--initial=nil', status=3).out, 'Warning: With “--initial 0”')


def end_as(outcome, nth):
    """Changes the outcome of an operation in the file that serial() wrote."""
    lines = Path('h.jsonl').read_text(encoding='utf-8').splitlines(keepends=True)
    lines[2 * nth + 1] = lines[2 * nth + 1].replace('"ok"', f'"{outcome}"')
    Path('h.jsonl').write_text(''.join(lines), encoding='utf-8')


def a_suggestion_covers_every_violation_above_it():
    file = serial((0, 'write', 1), (1, 'write', 2), (2, 'read', 2))
    end_as('fail', 1)
    cli('check', file, '-m', 'linearizable', '--initial=2', status=3)
    assert '--initial' not in cli('check', file, status=3).out
    same(suggestion(file, 'sequential'), '2')


def single_operations_do_not_hold_trivially():
    updates = [(0, 'txn', [['append', 'x', i]]) for i in (1, 2)]
    cli('check', serial(*updates, (1, 'txn', [['r', 'x', [2, 1]]])), status=3)
    contains(cli('check', serial(*updates, (1, 'txn', [['r', 'x', [1, 2]]]))).out,
             'Holds: strict-serializable')


def an_explanation_has_the_relevant_updates():
    file = serial((0, 'write', 1), (1, 'cas', [5, 2]), (2, 'read', 2))
    end_as('info', 1)
    same(re.findall(r'#(\d)', str(explanation(file, 'bounded-staleness'))), ['1', '2'])
    file = serial((0, 'add', 1), (1, 'read', 11), (0, 'add', 2), (1, 'read', 13))
    same(re.findall(r'#(\d)', str(explanation(file, 'bounded-versions'))), ['0', '1'])


def an_indeterminate_dequeue_excuses_one_element():
    for elements, status in ((1,), 0), ((1, 2), (3, 4)):
        file = serial((1, 'dequeue', None), *((0, 'enqueue', i) for i in elements),
                      (0, 'dequeue', None))
        end_as('info', 0)
        cli('check', file, '-m', 'read-your-writes', status=status)


def differing_final_reads_name_their_excuse():
    events = [(0, 'invoke', 'add', 2), (0, 'info', 'add', 2), (1, 'invoke', 'read', 'nil'),
              (1, 'ok', 'read', '#{2}'), (2, 'invoke', 'read', 'nil'), (2, 'ok', 'read', '#{}')]
    Path('final.edn').write_text(''.join(
        f'{{:process {process} :type :{kind} :f :{function} :value {value}'
        f' :final? {str(function == "read").lower()}}}\n'
        for process, kind, function, value in events), encoding='utf-8')
    text = ' '.join(cli('check', 'final.edn', '-m', 'eventual', status=4).out.split())
    assert 'indeterminate update' in text and 'long enough' not in text, text


def one_trace_of_several_is_not_called_unannotated():
    Path('spans.json').write_text(json.dumps([
        {'traceId': f'{n:032x}', 'id': f'{n:016x}', 'name': 'put', 'timestamp': 1000 * n,
         'duration': 100, 'localEndpoint': {'serviceName': 'a'},
         'tags': {'quorate.operation': 'write', 'quorate.key': 'x', 'quorate.value': str(n)}}
        for n in (1, 2)]), encoding='utf-8')
    assert 'only without --section' in cli('check', 'spans.json', '--section=1', status=1).err
    assert '--section' not in cli('check', 'spans.json', status=4).err
    assert '--section' in cli('run', 'spans.json').err
    assert 'The part that was read' in cli('run', 'spans.json', '--section=1').out


def suggestions_agree_with_trying_every_value():
    rand = random.Random(4)
    for _ in range(sample_size(12, 150)):
        file = serial(*((rand.randrange(2), function,
                         rand.sample(range(3), 2) if function == 'cas' else rand.randrange(3))
                        for function in rand.choices(('read', 'write', 'cas'), k=4)))
        holds = [verdicts(cli('check', file, '-fjson', f'--initial={value}', status=(0, 3, 4)).json)
                 for value in range(3)]
        for each in cli('check', file, '-fjson', '--initial=nil', status=(0, 3, 4)).json['models']:
            case = Path(file).read_text(encoding='utf-8'), each['model']
            found = re.search(r'With “--initial \S+ \S+ holds', str(each))
            same((case, found is not None),
                 (case, each['verdict'] == 'violated'
                  and any(other[each['model']] == 'holds' for other in holds)))


sys.exit(run_claims('prompt-answers', [
    a_slow_check_reports_verdicts_first, only_text_output_has_early_verdicts,
    a_verdict_that_may_be_withdrawn_is_not_reported, text_and_json_agree_on_small_histories,
    a_counter_is_summed_up, every_explanation_is_short,
    a_long_counterexample_names_its_first_conflict, an_initial_value_is_suggested_if_it_helps,
    suggestions_agree_with_trying_every_value, a_suggestion_covers_every_violation_above_it,
    single_operations_do_not_hold_trivially, an_explanation_has_the_relevant_updates,
    an_indeterminate_dequeue_excuses_one_element, differing_final_reads_name_their_excuse,
    one_trace_of_several_is_not_called_unannotated,
]))
