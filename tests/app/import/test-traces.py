#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Imported traces, as "check", "run" and "convert" read them."""

import itertools
import json
import random
import re
import sys
from pathlib import Path

from command import cli, contains, run_claims
from tap import same, sample_size

APP = Path(__file__).resolve().parents[1]
FOLDERS = APP / 'traces', APP.parent / 'core' / 'evidence' / 'samples'
SERVER, CLIENT = 2, 3
WRITE = 'A: invoke write key=x value=1 initial=0; A: return ok'
STALE = 'B: invoke read key=x; B: return ok result=0'


def sample(name):
    return next((str(folder / name) for folder in FOLDERS if (folder / name).exists()), name)


def write(name, text):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(text, encoding='utf-8')
    return name


def diagram(text):
    """Writes lines such as "par; A: invoke read key=x; end", with a note for each colon."""
    lines = (f'Note over {line}' if ': ' in line else line for line in text.split('; '))
    return write('d.mmd', 'sequenceDiagram\n' + '\n'.join(lines) + '\n')


def span(resource, number, start, end, kind=CLIENT, parent=0, **attributes):
    """One line of OTLP, with times in ms. Attributes get the prefix "quorate."."""
    def pairs(items, prefix=''):
        return [{'key': prefix + key, 'value': {'stringValue': str(value)}}
                for key, value in items.items()]
    resource = {'service.name': resource} if isinstance(resource, str) else resource
    return json.dumps({'resourceSpans': [{
        'resource': {'attributes': pairs(resource)},
        'scopeSpans': [{'spans': [{
            'traceId': '1', 'spanId': str(number), 'parentSpanId': str(parent), 'kind': kind,
            'name': f's{number}', 'attributes': pairs(attributes, 'quorate.'),
            'startTimeUnixNano': start * 10**6, 'endTimeUnixNano': end * 10**6}]}]}]}) + '\n'


def check(file, *words, model='linearizable'):
    report = cli('check', sample(file), '-m', model, '-fjson', *words, status=(0, 3, 4)).json
    result = report['models'][0]
    return result['reason'] if result['verdict'] == 'undecided' else result['verdict']


def run(file, *words, status=0):
    result = cli('run', sample(file), '--events', 'all', '--lanes', 'services', *words,
                 status=status)
    return re.sub(' +', ' ', result.out + result.err)


def refuses(file, *parts):
    contains(cli('check', sample(file), status=1).err, *parts)


def samples_have_the_right_verdict():
    for file, verdict in (('long-poll.otlp.json', 'holds'), ('late-callback.otlp.json', 'violated'),
                          ('sent-twice.otlp.json', 'holds'), ('cut-off.otlp.json', 'cut-short'),
                          ('par.mmd', 'holds'), ('alt.mmd', 'holds'), ('branches.mmd', 'holds')):
        same((file, check(file)), (file, verdict))
    same(check('two-sessions.otlp.json', model='read-your-writes'), 'holds')


def a_verdict_that_depends_on_skew_is_undecided():
    """The call shows that b's clock is 490 to 510 ms behind. The write ends at 1,005 ms."""
    common = (span('a', 1, 600, 630) + span('b', 2, 110, 120, SERVER, parent=1)
              + span('a', 3, 1000, 1005, operation='write', key='x', value=1, initial=0))
    for start, result, verdict, as_recorded in ((700, 0, 'clock-skew', 'holds'),
                                                (700, 1, 'clock-skew', 'violated'),
                                                (500, 0, 'clock-skew', 'holds'),
                                                (400, 0, 'holds', 'holds'),
                                                (2000, 0, 'violated', 'violated')):
        write('s.json', common + span('b', 4, start, start + 1, operation='read', key='x',
                                      result=result))
        same((start, check('s.json'), check('s.json', '--skew', 'off')),
             (start, verdict, as_recorded))
    contains(run('s.json', status=3), 'clock is behind; moved 490 ms later', '−500 ms ± 10 ms')
    assert 'behind' not in run('s.json', '--skew', 'off', status=3)


def a_server_may_end_slightly_after_its_client():
    text = run('late-server-end.otlp.json')
    contains(text, '30ms stock GET /stock from web', '40ms web 10.2 ms from stock')
    assert 'clock' not in text, text
    # The second server span is longer than its client's. The third ends too late.
    for start, end, moved in (130, 142, []), (100, 141, []), (130, 145, ['5']):
        text = run(write('s.json', span('a', 1, 100, 140) + span('b', 2, start, end, SERVER, 1)))
        same(re.findall(r'moved (\d+) ms earlier', text), moved)
        contains(text, f'40ms a {end - start} ms from b')


def clocks_are_moved_as_little_as_all_calls_allow():
    """Each call has a random latency in both directions, and some clocks are wrong."""
    rand = random.Random(1)
    for _ in range(sample_size(15, 200)):
        skews = [0, *(rand.choice((0, 0, 300, -200)) for _ in range(3))]
        pairs = [(0, 1), (1, 2), (2, 3), *(rand.sample(range(4), 2) for _ in range(3))]
        lines = []
        for i, (caller, callee) in enumerate(pairs):
            sent = 1000 * (i + 1)
            arrived = sent + rand.randint(1, 40)
            lines += [span(f'h{caller}', 2 * i + 1, sent + skews[caller],
                           arrived + 5 + rand.randint(1, 40) + skews[caller]),
                      span(f'h{callee}', 2 * i + 2, arrived + skews[callee],
                           arrived + 5 + skews[callee], SERVER, 2 * i + 1)]
        text = run(write('s.json', ''.join(lines)))
        same(sorted(re.findall(r'h(\d) clock is', text)), [str(i) for i in range(4) if skews[i]])
        assert 'causal order' not in text and 'No constant' not in text, text
        same(text.count(' ms from '), len(pairs))


def spans_without_timestamps_have_steps():
    zipkin = [{'traceId': '1', 'id': str(i), 'parentId': str(i - 1), 'name': name,
               'localEndpoint': {'serviceName': name}}
              for i, name in ((2, 'load'), (1, 'checkout'))]
    zeros = span('a', 2, 0, 0, parent=1) + span('b', 1, 0, 0)
    otlp = re.sub(r', "\w+UnixNano": 0', '', zeros)
    go = Path(sample('go-without-timestamps.json')).read_text(encoding='utf-8')
    for file in ('go-without-timestamps.json', write('g.json', go.replace('00Z', '00+00:00')),
                 write('z.json', json.dumps(zipkin)), write('o.json', otlp), write('0.json', zeros),
                 write('q.json', zeros.replace('Nano": 0', 'Nano": "0"'))):
        text = run(file, '--lanes', 'spans')
        assert re.search(r'no timestamps', text) and not re.search(r'\d ?ms', text), text
        assert re.search(r'(?s)step 1 .* from .*step 2 .* reply from .*step 3 .* ended', text), text
    contains(run(write('m.json', otlp + span('a', 3, 5, 9))), 'have no timestamp: 2', 'took 4 ms')
    assert 'no timestamp' not in run(write('e.json', span('a', 1, 0, 0, event='send')))
    read = re.sub(r', "\w+UnixNano": 0', '', span('a', 1, 0, 0, operation='read'))
    refuses(write('p.json', read), 'p.json:1:', 'the span has no timestamps')


def a_semicolon_in_a_text_is_named():
    for line in 'A->>B: one; two', 'Note over A: one;two', 'loop one; two':
        refuses(write('d.mmd', f'sequenceDiagram\n{line}\n'), 'd.mmd:2:', 'semicolon', '#59;')
    write('d.mmd', 'sequenceDiagram\nA->>B: one;\ntwo\n')
    assert 'semicolon' not in run('d.mmd', status=1)


def timestamps_that_contradict_vector_clocks_decide_nothing():
    same(check(write('l.log', '50 a {"a":1}\ninvoke write key=x value=1\n60 a {"a":2}\nreturn ok\n'
                     '10 b {"b":1}\ninvoke read key=x\n20 b {"a":1,"b":2}\nreturn ok result=1\n')),
         'clock-skew')


def a_verdict_that_depends_on_a_branch_is_undecided():
    fresh = STALE.replace('result=0', 'result=1')
    for text, verdict in (
            (f'{WRITE}; alt; {STALE}; else; {fresh}; end', 'branch'),
            (f'{WRITE}; alt; {STALE}; else; {STALE}; end', 'violated'),
            (f'{WRITE}; B: invoke read key=x; alt; B: return ok result=1; else; '
             'B: return ok result=0; end', 'branch'),
            (f'{WRITE}; opt; {STALE}; end', 'branch'),
            (f'opt; {WRITE}; {STALE}; end', 'branch'),
            (f'opt; {WRITE}; {fresh}; end', 'holds'),
            (f'{WRITE}; break; end; {STALE}', 'branch'),
            (f'{WRITE}; alt; A: waits; else; A: sleeps; end; {STALE}', 'violated'),
            (f'{WRITE}; loop; {STALE}; end', 'violated'),
            (f'par; {WRITE}; and; {STALE.replace("B", "A")}; end', 'holds'),
            (WRITE + f'; opt; {fresh}; end' * 10, 'branch')):
        same((text, check(diagram(text))), (text, verdict))
    diagram(f'alt; {fresh}; else; {WRITE}; {STALE}; end')
    contains(cli('check', 'd.mmd', '-m', 'linearizable', '-e', status=3).out, '#0  B: read')
    same(check('alt.mmd', '-o', 'out.jsonl'), 'holds')
    cli('convert', sample('alt.mmd'), '--format', 'otlp', '-o', 'out.json')
    same((check('out.jsonl'), check('out.json')), ('branch', 'branch'))
    same(check(diagram(f'{WRITE}; {STALE}'), '--within', '5ms', model='bounded-staleness'),
         'no-timestamps')


def exports_decide_nothing_that_their_original_does_not():
    def exports(file, *words):
        cli('check', file, '-o', 'e.jsonl', *words, status=(0, 3, 4))
        for name in 'e.json', 'e.log':
            cli('convert', file, '-o', name, *words)
        cli('convert', 'e.json', '-o', 'twice.log')
        return 'e.jsonl', 'e.json', 'e.log', 'twice.log'
    write('l.log', '50 a {"a":1}\ninvoke write key=x value=1\n60 a {"a":2}\nreturn ok\n'
          '10 b {"b":1}\ninvoke read key=x\n20 b {"a":1,"b":2}\nreturn ok result=1\n')
    for file, reason in ((sample('skew.otlp.json'), 'clock-skew'), ('l.log', 'clock-skew'),
                         (sample('cut-off.otlp.json'), 'cut-short'),
                         (diagram(f'{WRITE}; opt; {STALE}; end'), 'branch')):
        same([check(name) for name in (file, *exports(file))], [reason] * 5)
    same({check(name) for name in exports(sample('skew.otlp.json'), '--skew', 'off')}, {'holds'})
    for name in exports(diagram(f'{WRITE}; {STALE}')):
        same((name, check(name), check(name, '--within', '5ms', model='bounded-staleness')),
             (name, 'violated', 'no-timestamps'))
    write('l.log', 'a {"a":1}\ninvoke write key=x value=1\na {"a":2}\nreturn ok\n')
    cli('convert', 'l.log', '-o', 'e.log')
    refuses('e.log', 'no client operations')


def parallel_branches_agree_with_brute_force():
    def is_legal(order):
        value = 0
        for kind, operand in order:
            if kind == 'read' and operand != value:
                return False
            value = operand
        return True

    def notes(client, kind, value):
        if kind == 'read':
            return f'{client}: invoke read key=x initial=0; {client}: return ok result={value}'
        return f'{client}: invoke write key=x value={value} initial=0; {client}: return ok'

    rng = random.Random(1)
    found = set()
    for _ in range(sample_size(10, 40)):
        branches = [[(rng.choice(('read', 'write')), rng.randrange(3)) for _ in range(2)]
                    for _ in range(3)]
        holds = False
        for turns in set(itertools.permutations([0, 0, 1, 1, 2, 2])):
            each = [iter(branch) for branch in branches]
            holds |= is_legal(next(each[turn]) for turn in turns)
        text = '; and; '.join('; '.join(notes(f'C{i}{k}', *op) for k, op in enumerate(branch))
                              for i, branch in enumerate(branches))
        same((text, check(diagram(f'par; {text}; end'))), (text, 'holds' if holds else 'violated'))
        found.add(holds)
    same(found, {True, False})


def a_malformed_annotation_is_an_error():
    refuses('return-OK.mmd', ':3:1: malformed operation', 'OK')
    refuses('return-value.mmd', ':5:1: malformed operation', '“result”')
    refuses('comma.mmd', ':2:1: malformed operation')
    for text, line in (('Invoke read key=x', 4), ('invoke get key=x', 4), ('invoke read kye=x', 4),
                       ("invoke read key='x", 4), ('invoke write key=x,value=1', 4),
                       ('invoke read key=x key=y', 4), ('invoke read key=x result=1', 4),
                       ('invoke read x; B: return ok', 5), ('return ok result=1', 4),
                       ('invoke read key=x; B: return 1', 5),
                       ('invoke read key=x value=1; B: return ok', 5),
                       ('invoke read key=x; B: returns ok', 5)):
        refuses(diagram(f'{WRITE}; B: {text}'), f'd.mmd:{line}:1: ')
    refuses(write('l.log', '1 a {"a":1}\ninvoke read key=x\n2 a {"a":2}\nreturn OK\n'), 'l.log:3:')
    refuses(write('s.json', span('a', 1, 1, 2, operation='read', reslt=1)), 'quorate.reslt')
    refuses(write('s.json', span('a', 1, 1, 2, key='x')), 's.json:1:', 'quorate.operation')
    refuses(write('d.mmd', 'sequenceDiagram\nNote over A: invoke read key=x\n'
                  'B->>S: invoke write key=x value=2\n'), 'd.mmd:3:8: ', 'belongs in a note')
    contains(run(write('d.mmd', 'sequenceDiagram\nB->>S: invoke write key=x\n')), 'key=x to S')
    contains(run(diagram('B: invoke read key=x; B: return ok')), '(line 3) has no “result”')
    same(check(diagram(f'S: invoke the handler; {WRITE}; T: return ok; A: return home')), 'holds')


def spans_keep_their_identity():
    for file, n_lanes, n_messages in (
            ('replicas-one-host.otlp.json', 3, 16), ('batch-links.otlp.json', 3, 2),
            ('parent-and-link.otlp.json', 2, 1), ('upper-ids.otlp.json', 2, 2),
            ('database.otlp.json', 2, 2), ('call.zipkin.json', 2, 2), ('console.json', 1, 0)):
        text = run(file)
        same((file, f'lanes: {n_lanes},' in text, len(re.findall(r' from \S+\n', text))),
             (file, True, n_messages))
    contains(run('database.otlp.json'), 'SELECT to orders-db')
    contains(run('call.zipkin.json'), 'get to store', '5 ms to web')
    contains(run('console.json'), 'get took 10 ms')
    contains(run('sent-twice.otlp.json'), 'duplicate spans ignored: 1')
    contains(run(write('s.json', span('a', '', 1, 2) * 2)), 'events: 5,')
    failed = span('a', 1, 1, 2).replace('"kind"', '"status": {"code": 2.0}, "kind"')
    contains(run(write('s.json', failed)), 's1 failed')
    for key in 'service.namespace', 'process.pid':
        write('s.json', ''.join(span({'service.name': 'a', 'host.name': 'h', key: i}, i, 1, 2)
                                for i in (1, 2)))
        contains(run('s.json'), 'lanes: 2,')


def console_spans_of_go_are_read():
    contains(run('go-stdout.json'), 'lanes: 3,', 'lookup to store', '1.000001ms', '5 ms to web',
             'miss tries=2', 'audit from store', 'audit failed after 10 ms')
    same(check('go-stdout.json'), 'holds')
    same(check('go-stdout.json', '--initial', '8'), 'violated')


def only_the_last_line_may_be_truncated():
    first, second = span('a', 1, 1, 2), span('b', 2, 1, 2)
    for length in range(1, len(second) - 1, 23):
        contains(run(write('s.json', first + second[:length])), '(line 2) is truncated', 's1')
    refuses(write('s.json', first + second[:70] + '\n' + first), 's.json:')


def log_layouts_are_detected():
    for file in ('heading.log', 'govector-timestamps.log', 'host-port.log', 'jsonbody.log',
                 'decimal-time.log'):
        text = run(file)
        assert re.search(r'sends ping( {"n":1})? to b', text), text
        contains(text, 'lanes: 2,')
    contains(run('heading.log'), 'belong to no event: 1')
    contains(run('govector-timestamps.log'), ' 1ms a sends', ' 3ms b gets')
    contains(run('decimal-time.log'), ' 100ms a sends', ' 300ms b gets')
    events = ('a {"a":1}', 'sends', 'b {"a":1,"b":1}', 'receives')
    for order in (0, 1, 2, 3), (1, 0, 3, 2):
        log = '\n'.join(['Monday', *(events[i] for i in order), 'done\n'])
        contains(run(write('l.log', log)), 'sends to b', 'used this parser expression')
    contains(run(write('l.log', '10.0.0.1 5/27/2013 10:53:39 AM GET /\na {"a":1}\n')), ' a GET /')
    contains(run(write('l.log', '(?<timestamp>\\S+) (?<host>.) (?<clock>{.*})(?<event>)\n\n'
                       'noon a {"a":1}\n')), '“noon” on line 3')


def govector_files_open_together():
    write('logs/a-Log.txt', 'a {"a":1}\nstarts\na {"a":2}\nping\n')
    write('logs/b-Log.txt', 'b {"b":1}\nstarts\nb {"a":2, "b":2}\ngets it\n')
    for path in 'logs', 'logs/b-Log.txt':
        contains(run(path), 'ping to b', 'read together from this folder: 2')
    write('logs/c-Log.txt', 'c {"c":1}\nstarts\nc {"c":3}\nskips\n')
    write('logs/d-Log.txt', 'd {"d":1}\nstarts\n')
    contains(run('logs'), 'c-Log.txt: Warning: the vector clock on line 3')
    write('logs/c-Log.txt', 'c {"c":1}\nstarts\nc {"c":1}\nrepeats\n')
    refuses('logs', 'logs/c-Log.txt:3:3: ')


def mermaid_text_is_read_whole():
    contains(run('keyword.mmd'), 'found to Page', 'ack to Page')
    contains(run('entities.mmd'), 'R + W ≥ N → ok')
    write('p.html', '<html><pre class="mermaid">\nsequenceDiagram\nA->>B: ping\n</pre></html>')
    for file in 'quarto.md', 'azure.md', 'quote.md', 'p.html':
        contains(run(file), 'ping to B')


def behaviours_show_what_each_step_changed():
    contains(run('tlc-console.out', status=3), 'a 2: Enter → pc = in', 'b 3: Enter → pc = in',
             'global n = 2', 'Invariant AtMostOne is violated')
    contains(run('door.itf.json'), 'a 1: Next → pc = in', 'b 2: Next → pc = in')
    contains(run('set.tlc.json', status=3), 'global holders = ⟨3⟩')
    contains(run('relay.tlc.out', status=3), '2: Send(a, say "hi") → pc = sent', 'Ping from a',
             'seen.count = 0, seen.ids = {1}, seen.log = ⟨TRUE⟩', '1: Reset', 'returns to state 1')


def sets_stay_sets():
    write('t.out', 'State 1: <Init>\n/\\ pc = (a :> 0 @@ b :> 0)\n/\\ msgs = {}\n\n'
          'State 2: <Send(a)>\n/\\ pc = (a :> 1 @@ b :> 0)\n'
          '/\\ msgs = {[type |-> "req", from |-> a, to |-> b, r |-> 1..3]}\n')
    contains(run('t.out', status=(0, 3)), 'req r={1, 2, 3}')
    states = [{'n': n, 's': {'#set': s}} for n, s in enumerate(([1, 2], [2, 1], [10, 2]))]
    text = run(write('t.itf.json', json.dumps({'#meta': {'format': 'ITF'}, 'vars': ['n', 's'],
                                               'states': states})))
    same(re.findall(r's = \{.*?\}', text)[-1:], ['s = {2, 10}'])
    assert not re.search(r'n = 1.*s = ', text), text


def a_producer_span_has_its_duration():
    contains(run(write('t.json', span('queue', 1, 0, 36, kind=4))), 's1 took 36 ms')


def pasted_tlc_output_loses_no_state():
    text = Path(sample('relay.tlc.out')).read_text(encoding='utf-8')
    expected = run(write('t.out', text), status=3)
    first, rest = text.split('\n', 1)
    for pasted in rest.replace(' ', '\xa0'), re.sub('(.+)', '\033[1;31m\\1\033[0m', rest):
        same(run(write('t.out', f'{first}\n{pasted}'), status=3), expected)
    write('t.out', 'State 1: <Init>\nx = 1\n\nState 3: <Next>\nx = 3\n')
    contains(run('t.out', status=3), 'between state 1 and state 3 are missing')


def a_process_may_send_to_itself():
    write('t.json', json.dumps({'state': [
        [1, {'pc': {'a': 0, 'b': 0}, 'msgs': []}],
        [2, {'pc': {'a': 1, 'b': 0}, 'msgs': [{'type': 'Vote', 'to': 'a'}]}],
        [3, {'pc': {'a': 2, 'b': 0}, 'msgs': []}]]}))
    contains(run('t.json', status=3), 'step 1 a Vote to a', 'step 2 a Vote from a', 'msgs changed')


def traces_without_timestamps_show_no_times():
    for file in 'stale-read.mmd', 'ping.log', 'lock.tlc.json', 'door.itf.json':
        text = run(file, status=(0, 3))
        contains(text, ' step 1 ', ', steps: ')
        same(re.findall(r'.*\d ?m?s\b.*', text), [])
    text = cli('check', sample('stale-read.mmd'), '-m', 'linearizable', '-e', status=3).out
    same(re.findall(r'.*\d ms.*', text), [])


def tool_mode_has_a_section_for_each_counterexample():
    def message(code, text):
        return f'@!@!@STARTMSG {code} @!@!@\n{text}\n@!@!@ENDMSG {code[:4]} @!@!@\n'
    write('MC.out', ''.join(message('2110:1', f'Invariant {name} is violated.')
                            + message('2121:1', 'The behavior up to this point is:')
                            + message('2217:4', '1: <Initial predicate>\nx = 0\n')
                            + message('2217:4', f'2: <Step line 1, col 1>\nx = {name}\n')
                            for name in ('Low', 'High')) + message('2218:4', '3: Stuttering'))
    contains(run('MC.out', status=3), 'x = Low', 'Low is violated; the counterexample ends')
    contains(run('MC.out', '--section', '2', status=3), 'x = High', 'stutters in state 2')
    write('MC.out', message('2109:1', 'Successor state is not completely specified.')
          + message('2216:4', '1:\n/\\ x = 0\n') + message('2216:4', '2:\n/\\ x = 1\n'))
    contains(run('MC.out', status=3), 'x = 1',
             'well-formedness is violated at step 1 (event 2): Successor')
    refuses(write('MC.out', message('2193:0', 'No error has been found.')), 'no counterexample')
    refuses(write('MC.out', 'State 1: <Init>\n/\\ x = {1,\n   ?}\n'), 'MC.out:3:4: ')


def violation_of(file):
    """Returns the lane and the text of the violation, and the number of steps."""
    report = cli('run', sample(file), '-fjson', '--events=all', status=3).json
    kinds = [each['kind'] for each in report['events']]
    return (report['events'][kinds.index('violation')]['at'], report['violations'][0]['text'],
            kinds.count('note'))


def an_infinite_behaviour_is_no_fault_of_its_last_step():
    stutters = ('global', 'the behaviour stutters in state 3 forever', 2)
    loops = ('global', 'the behaviour returns to state 2 and loops forever', 3)
    pcs = [('idle', 'idle'), ('wait', 'idle'), ('wait', 'done')]
    door = Path(sample('Door_TTrace_1.tla')).read_text(encoding='utf-8')
    same(violation_of('Door_TTrace_1.tla'), stutters)
    for file in 'Door_TTrace_1.tla', 'lock.tlc.json':
        cli('export', sample(file), '-o', 'out.svg')
        text = run(file, status=3) + Path('out.svg').read_text(encoding='utf-8')
        contains(text, 'The property that was model-checked is violated')
        assert 'invariant' not in text.lower(), text
    lasso = door.replace('~<>[](', '~(([]<>(')
    for text, expected in (
            (lasso.replace('CONSTANTS', 'CONSTANTS\n\t_TTraceLassoStart = 2'), loops),
            (lasso.replace('----\n\n====', '----\n_next ==\n /\\ j = i + 1\n /\\ j = 2\n====', 1),
             loops),
            (lasso, ('global', 'the behaviour returns from state 3 to an earlier one and loops '
                     'forever', 2)),
            (door.replace('_prop', '_inv').replace('<>[]', ''),
             ('b', 'the counterexample ends in state 3', 2))):
        same(violation_of(write('Door_TTrace_2.tla', text)), expected)
    console = ''.join(f'State {i}: <Next>\npc = (a :> "{a}" @@ b :> "{b}")\n\n'
                      for i, (a, b) in enumerate(pcs, 1))
    states = [[i, {'pc': {'a': a, 'b': b}}] for i, (a, b) in enumerate(pcs, 1)]
    for end, last, expected in ('State 4: Stuttering', 2, stutters), ('Back to state 2', 1, loops):
        same(violation_of(write('t.out', f'{console}{end}\n')), expected)
        steps = [[states[i], {'name': 'Next'}, states[k]] for i, k in ((0, 1), (1, 2), (2, last))]
        same(violation_of(write('t.json', json.dumps({'action': steps, 'state': states}))),
             expected)


def invisible_characters_change_no_annotation():
    for mark in '\xa0', '\u200b', '\u202f', '\xad':
        same(check(diagram(f'A: {mark}invoke write key=x{mark} value=1{mark} initial=0; '
                           'A: return ok; B: invoke read key=x; B: return ok result=1')), 'holds')
    same(check(diagram(f'{WRITE}; ' + STALE.replace('invoke read ', 'invoke\xa0read\xa0'))),
         'violated')


def pictures_have_whole_labels_and_step_numbers():
    def texts(file, *words, view='sequence'):
        cli('export', file, '--view', view, '-o', 'out.svg', *words)
        return re.findall('>([^<>]+)</text>', Path('out.svg').read_text(encoding='utf-8'))
    host = 'payments.production.svc.cluster.local'
    sent = 'Sending Deliver(DataMessage(1,Message1)) to the other node'
    received = 'Got ' * 20 + 'it'
    write('l.log', f'a {{"a":1}}\n{sent}\n{host} {{"a":1,"{host}":1}}\n{received}\n')
    assert {host, sent[:32] + ' …', 'clock [1, 1]'} <= set(texts('l.log'))
    found = texts('l.log', '--all')
    assert {host, sent, 'step 1'} <= set(found), found
    contains(' '.join(found), received)
    assert not any(text.endswith(' s') for text in found), found
    name = 'client-testGetEveryNSeconds'
    write('l.log', ''.join(f'{host} {{"{host}":1}}\nstarts\n' for host in (name, *'abcdefg')))
    assert name in ''.join(texts('l.log', '--size', 'slide'))
    found = texts('l.log', view='space-time')
    assert {name, 'step 1'} <= set(found), found
    assert not any(text.endswith(' s') for text in found), found
    names = [f'{host} GET /api/v1/orders/by-customer/{i}' for i in range(14)]
    found = texts(write('s.json', ''.join(span(name, i + 1, i, i + 1)
                                          for i, name in enumerate(names))))
    contains(' '.join(found), *names)


def plantuml_keeps_text_and_frames():
    def convert(file):
        return cli('convert', sample(file), '--format', 'plantuml').out
    contains(convert('equals.mmd'), '"<U+003D>total"')
    label = 'word ' * 40 + 'end'
    write('d.mmd', f'sequenceDiagram\npar one\nA->>B: {label}\nand two\nB->>A: a\u2028b\nend\n')
    contains(convert('d.mmd'), f'par one\np1 -> p2: {label}\nelse two\np2 -> p1: a b\nend\n')


if __name__ == '__main__':
    sys.exit(run_claims('/app/traces', [
        samples_have_the_right_verdict,
        a_verdict_that_depends_on_skew_is_undecided,
        a_server_may_end_slightly_after_its_client,
        clocks_are_moved_as_little_as_all_calls_allow,
        spans_without_timestamps_have_steps,
        a_semicolon_in_a_text_is_named,
        timestamps_that_contradict_vector_clocks_decide_nothing,
        a_verdict_that_depends_on_a_branch_is_undecided,
        exports_decide_nothing_that_their_original_does_not,
        parallel_branches_agree_with_brute_force,
        a_malformed_annotation_is_an_error,
        spans_keep_their_identity,
        console_spans_of_go_are_read,
        only_the_last_line_may_be_truncated,
        log_layouts_are_detected,
        govector_files_open_together,
        mermaid_text_is_read_whole,
        behaviours_show_what_each_step_changed,
        sets_stay_sets,
        a_producer_span_has_its_duration,
        pasted_tlc_output_loses_no_state,
        a_process_may_send_to_itself,
        traces_without_timestamps_show_no_times,
        tool_mode_has_a_section_for_each_counterexample,
        an_infinite_behaviour_is_no_fault_of_its_last_step,
        invisible_characters_change_no_annotation,
        pictures_have_whole_labels_and_step_numbers,
        plantuml_keeps_text_and_frames,
    ], sample_step=2))
