#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks what the author of a faulty program is told: test-program-diagnostics.py CLI NODE."""

import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
from tap import IS_FULL, Skip, call, full_only, run, same, sample  # noqa: E402

CLI, NODE = (str(Path(argument).resolve()) for argument in sys.argv[1:3])
PYTHON = [os.environ['QUORATE_TEST_PYTHON'], '-S']
# Programs inherit this variable, which would flush their output.
os.environ.pop('PYTHONUNBUFFERED', None)
VALUES = str(Path(NODE).with_name('values.py'))
# Two spellings, and whether they denote the same value.
SPELLINGS = {
    'members': ('[{"a":{"x":1,"y":2},"b":1}]', '[{"b":1,"a":{"y":2,"x":1}}]', True),
    'floats': ('1.50', '15e-1', True),
    'elements': ('[1,2]', '[2,1]', False),
    'types': ('7', '7.0', False),
}
HINTS = {
    'no-newline': 'without a trailing newline',
    'no-flush': 'flushes its output',
    'wrong-reply-id': '“in_reply_to” to 1001',
    'oversized': 'oversized message (the limit is 8 MiB)',
    'busy-loop': 'busy loop',
    'wrong-dest': 'from c1 set “dest” to n0',
    'slow': 'a response 1.5 s after the request',
    'path': 'working directory',
    'storm': 'message storm',
}
MALFORMED = {
    'blank-line': (['blank-line'], 'a blank line'),
    'extra-field': (['envelope', '{"ts": 1}'], 'no top-level field other than'),
    'textual-id': (['envelope', '{"id": "1"}'], '“id” must be an integer'),
    'empty-src': (['envelope', '{"src": ""}'], '“src” must not be empty'),
    'unknown-src': (['envelope', '{"src": "n9"}'], '“src” names no node'),
    'numeric-dest': (['envelope', '{"dest": 1}'], '“dest” must be a string'),
    'null-body': (['envelope', '{"body": null}'], '“body” must be an object'),
    'no-reply-id': (['envelope', '{"body": {}}'], 'without “in_reply_to”'),
    'textual-reply-id': (['envelope', '{"body": {"in_reply_to": "1"}}'], 'a positive integer'),
}
# The index of the line that states the reason, and the layout of each runtime's crash report.
CRASHES = {
    'go': (0, ['panic: the map is nil', '', 'main.handleError()', '\t/src/main.go:3 +0xa5']),
    'java': (0, ['Exception in thread "main" java.lang.NullPointerException',
                 '\tat Node.onError(Node.java:7)']),
    'node': (2, ['/src/node.js:1', '', 'TypeError: body is undefined', '    at main (node.js:1:9)',
                 '', 'Node.js v20.0.0']),
    'python': (2, ['Traceback (most recent call last):', '  File "node.py"', "KeyError: 'echo'"]),
}
# A node whose notes and message fields Sequence would omit for a built-in protocol.
ELECTION = """
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message['body']
    def send(dest, **fields):
        print(json.dumps({'src': message['dest'], 'dest': dest, 'body': fields}), flush=True)
    if body['type'] == 'init':
        send(message['src'], type='init_ok', in_reply_to=body['msg_id'])
        if body['node_id'] == 'n0':
            send('n1', type='elect', term=7, msg_id=1)
    elif body['type'] == 'elect':
        print('votes for n0', file=sys.stderr, flush=True)
        send('n0', type='elect_ok', index=41, in_reply_to=1)
    else:
        print('quorate: {"role":"leader","term":7}\\nbecomes leader', file=sys.stderr, flush=True)
"""


def scenario(workload, n_nodes, rate, until, latency):
    """Writes a scenario whose only client uses node n0, and returns its name."""
    Path('test.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'program', 'options': {'workload': workload}, 'until': until,
        'nodes': [{'id': f'n{i}'} for i in range(n_nodes)], 'network': {'latency': latency},
        'clients': [{'id': f'c{i + 1}', 'at': 'n0', 'timeout': '1s',
                     'workload': {'rate': f'{rate // 20}/s', 'mix': {'add': 1}}}
                    for i in range(20)] if rate else
                   [{'id': 'c1', 'at': 'n0', 'timeout': '1s', 'workload': {'rate': '5/s'}}],
    }))
    return 'test.json'


def echo(*arguments, status=3):
    return call(CLI, 'run', '-v', scenario('echo', 2, 0, '12s', '1ms'), *arguments, status=status)


def hints_in(report):
    return [name for name, text in HINTS.items() if text in report]


def has_virtual_time():
    return 'wall-clock time' not in echo('--set', 'until=1ms', '--program', 'false')


def only_the_fitting_hint_is_given(fault):
    same(hints_in(echo('--program', *PYTHON, NODE, fault)), [fault])


def program_that_ignores_requests_gets_no_hint():
    same(hints_in(echo('--program', *PYTHON, NODE, 'ignores')), [])


def unflushed_responses_get_a_hint():
    report = echo('--program', *PYTHON, NODE, 'late-flush')
    same(hints_in(report), ['no-flush'])
    assert 'after the handshake' in report, report


def malformed_line_is_explained(case):
    arguments, text = MALFORMED[case]
    result = echo('--set', 'until=1s', '--program', *PYTHON, NODE, *arguments).splitlines()[0]
    assert result.startswith('Failed: n0: ') and text in result, result


def message_may_have_an_id():
    echo('--set', 'until=1s', '--program', *PYTHON, NODE, 'envelope', '{"id": 1}', status=0)


def missed_availability_names_a_request():
    result = call(CLI, 'test', '-w', 'echo', '--node-count', '1', '--time-limit', '2', '--save',
                  'saved.json', '--bin', PYTHON[0], NODE, 'drops-third', status=3).splitlines()[0]
    events = json.loads(call(CLI, 'run', 'saved.json', '--events', 'all', '-f', 'json',
                             status=3))['events']
    third = [event['text'] for event in events if event['kind'] == 'invoke'][2]
    assert f'the first request that timed out was “{third}” from c1' in result, result
    same(hints_in(result), [])
    assert 'wrote a response' not in result, result


def missed_availability_mentions_a_late_response():
    result = call(CLI, 'test', '-w', 'echo', '--node-count', '1', '--time-limit', '2', '--bin',
                  PYTHON[0], NODE, 'slow-third', status=3).splitlines()[0]
    assert 'availability' in result and 'a response 6 s after the request' in result, result


def ids_are_compared_structurally(case):
    *ids, are_equal = SPELLINGS[case]
    report = call(CLI, 'test', '-w', 'unique-ids', '--node-count', '2', '--time-limit', '2',
                  '--rate', '10', '--bin', PYTHON[0], VALUES, 'ids', *ids,
                  status=3 if are_equal else 0)
    same('was already issued' in report, are_equal)


def services_compare_structurally(case):
    *values, are_equal = SPELLINGS[case]
    for service in ['lin-kv', 'seq-kv']:
        log = subprocess.run([CLI, 'test', '-w', 'echo', '--node-count', '1', '--time-limit', '1',
                              '--log-stderr', '--bin', PYTHON[0], VALUES, 'store', service,
                              *values], capture_output=True, text=True, check=True).stderr
        responses = 'write_ok read_ok cas_ok' if are_equal else 'write_ok error error'
        assert f'{"." * 300} {responses}\n' in log, log


def counter_marks_only_the_read():
    call(CLI, 'test', '-w', 'g-counter', '--node-count', '1', '--time-limit', '4', '--save',
         'saved.json', '--bin', PYTHON[0], VALUES, 'counter', '5', status=3)
    picture = call(CLI, 'export', 'saved.json', '--view', 'history', '-o', '-')
    same(set(re.findall(r'(\w+) counter [^<]* of the violation', picture)), {'read'})


def value_of_another_type_is_named():
    report = json.loads(call(CLI, 'test', '-w', 'broadcast', '--node-count', '3', '--time-limit',
                             '3', '--nemesis', 'partition', '--nemesis-interval', '1', '-f', 'json',
                             '--bin', PYTHON[0], NODE, 'floats', status=3))
    invented, lost = report['violations']
    assert '.0” was never added (the client added the integer' in invented['text'], invented
    assert report['counts']['lose'] > 0 and 'blame' not in lost, report


def history_view_shows_a_failed_echo_check():
    echo('--set', 'until=1s', '--save', 'saved.json', '--program', *PYTHON, NODE, 'blank-line')
    picture = call(CLI, 'export', 'saved.json', '--view', 'history', '-o', '-')
    assert '“well-formed” is violated' in picture, picture
    assert 'No client operations' not in picture, picture


def crash_names_its_reason(runtime):
    index, lines = CRASHES[runtime]
    report = echo('--program', *PYTHON, NODE, 'crash', '\n'.join(lines))
    assert report.splitlines()[0].endswith(f'exited with status 2: {lines[index]}'), report
    assert all(line.strip() in report for line in lines), report
    same(hints_in(report), [])


def crash_shows_the_last_32_lines():
    lines = [f'line {i}' for i in range(40)]
    command = ['--program', *PYTHON, NODE, 'crash', '\n'.join(lines)]
    report = echo('--save', 'saved.json', *command)
    assert '\n  '.join(['on n0', *lines[8:]]) + '\n\n' in report, report
    replay = json.loads(call(CLI, 'run', 'saved.json', '-f', 'json', status=3))
    same(replay['crash'], {'node': 'n0', 'stderr': lines[8:]})


def sequence_keeps_notes_and_message_texts():
    Path('test.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'program', 'options': {'workload': 'echo'}, 'until': '1s',
        'nodes': ['n0', 'n1'], 'network': {'latency': '20ms'}}))
    call(CLI, 'run', 'test.json', '--save', 'saved.json', '--program', *PYTHON, '-c', ELECTION)
    picture = call(CLI, 'export', 'saved.json', '--view', 'sequence', '-o', '-')
    # Tooltips repeat the texts, and do not count.
    visible = re.sub(r'<(title|desc|style|metadata)\b.*?</\1>|<[^>]*>', ' ', picture, flags=re.S)
    visible = ' '.join(visible.split())
    for text in ['votes for n0', 'becomes leader', r'elect\W+term\W+7', r'elect_ok\W+index\W+41']:
        assert re.search(text, visible), (text, visible)


def each_node_has_a_log_file():
    echo('--log-dir', 'new/logs', '--program', *PYTHON, NODE, 'crash', 'gone')
    same({path.name: path.read_text() for path in Path('new/logs').iterdir()},
         {'n0.log': 'n0 has started\ngone\n', 'n1.log': 'n1 has started\n'})
    call(CLI, 'test', '-w', 'echo', '--node-count', '1', '--time-limit', '1', '--log-dir', 'logs',
         '--bin', PYTHON[0], NODE, 'none')
    same(Path('logs/n0.log').read_text(), 'n0 has started\n')
    assert '--log-dir' in call(CLI, 'run', 'raft-election', '--log-dir', 'none', status=2)
    assert not Path('none').exists()


def relative_path_is_named(path):
    def failing(message, *arguments):
        return ['sh', '-c', f'echo "{message}" >&2; exit 1', 'sh', *arguments]

    command = {
        'module.py': [*PYTHON, '-m', 'module'],
        'peers.json': [*PYTHON, '-c', 'open("peers.json")'],
        'classes': failing('Error: Could not find or load main class Ids', '-cp', 'classes', 'Ids'),
        'go.mod': failing('go: go.mod file not found in current directory'),
    }[path]
    same(hints_in(echo('--program', *command)), [])
    Path(path).touch()
    report = echo('--program', *command)
    same(hints_in(report), ['path'])
    assert f'“{path}”' in report, report


def storm_is_stopped(latency):
    command = [CLI, 'run', '-v', scenario('broadcast', 12, 20, '60s', latency)]
    report = call(*command, '--save', 'saved.json', '--program', *PYTHON, NODE, 'storm', status=4)
    same(hints_in(report), ['storm'])
    assert 'keep sending “gossip” when they receive “gossip”' in report.splitlines()[0], report
    same(call(CLI, 'run', '-v', 'saved.json', status=4), report)


def timer_storm_is_stopped():
    result = echo('--program', *PYTHON, NODE, 'timer', '0.01', '1000', status=4).splitlines()[0]
    assert 'message storm: timers' in result and '“tick”' in result, result


def rebounding_gossip_is_stopped():
    report = call(CLI, 'test', '-w', 'broadcast', '--node-count', '5', '--rate', '100', '--latency',
                  '100', '--time-limit', '3', '--bin', PYTHON[0], NODE, 'rebound', '0.1', '1',
                  status=4)
    # A timer sends these messages too, so the report must not blame the handler alone.
    assert 'keep sending “tick”; check the timers that send it and the handler' in report, report


def retries_during_a_partition_are_no_storm():
    script = [{'at': '0s', 'do': 'partition', 'groups': [['n0'], ['n1']]}]
    report = json.loads(echo('--set', 'until=85ms', '--set', f'script={json.dumps(script)}', '-f',
                             'json', '--program', *PYTHON, NODE, 'timer', '0.01', '1000', status=0))
    assert report['counts']['lose'] > 10_000, report


def constant_reply_id_gets_a_hint(workload):
    result = call(CLI, 'test', '-w', workload, '--node-count', '1', '--time-limit', '8', '--bin',
                  PYTHON[0], NODE, 'constant-reply-id', status=3).splitlines()[0]
    assert 'set “in_reply_to” to 1, ' in result, result


def unusable_log_directory_keeps_the_verdict(command):
    def attempt(directory, *program):
        words = {'run': ['run', scenario('echo', 1, 0, '1s', '1ms'), '--program'],
                 'test': ['test', '-w', 'echo', '--node-count', '1', '--time-limit', '2', '--bin']}
        *options, last = words[command]
        return subprocess.run([CLI, *options, '--log-dir', directory, last, *program],
                              capture_output=True, text=True)

    Path('file').touch()
    for directory in ('file', 'file/logs'):
        result = attempt(directory, 'touch', os.path.abspath('started'))
        same((result.returncode, result.stdout, Path('started').exists()), (1, '', False))
        assert f'{directory}: cannot be written' in result.stderr, result.stderr

    Path('blocked/n0.log').mkdir(parents=True, exist_ok=True)
    for fault, status, verdict in (('none', 1, 'Passed'), ('blank-line', 3, 'Failed')):
        result = attempt('blocked', PYTHON[0], NODE, fault)
        same((result.returncode, result.stdout[:6]), (status, verdict))
        assert 'n0.log: cannot be written' in result.stderr, result.stderr


def flooding_25_nodes_is_no_storm():
    # The run ends before the duplicates arrive, which saves time.
    report = json.loads(call(CLI, 'run', scenario('broadcast', 25, 400, '290ms', '150ms'), '-f',
                             'json', '--program', *PYTHON, NODE, 'none'))
    assert report['counts']['send'] > 25_000 and report['status-id'] == 'end', report


def unavailable():
    raise Skip('ptrace is not allowed here, or this is not Linux on x86-64')


with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    sys.exit(run('/app/program-diagnostics', [unavailable] if not has_virtual_time() else [
        *[(only_the_fitting_hint_is_given, fault) for fault in list(HINTS)[:7]
          if IS_FULL or fault != 'busy-loop'],
        unflushed_responses_get_a_hint,
        *[(malformed_line_is_explained, case) for case in sample(MALFORMED, 3)],
        message_may_have_an_id,
        history_view_shows_a_failed_echo_check,
        missed_availability_names_a_request,
        missed_availability_mentions_a_late_response,
        *[(ids_are_compared_structurally, case) for case in SPELLINGS],
        *[(services_compare_structurally, case) for case in SPELLINGS],
        counter_marks_only_the_read,
        value_of_another_type_is_named,
        program_that_ignores_requests_gets_no_hint,
        *[(crash_names_its_reason, runtime) for runtime in CRASHES],
        crash_shows_the_last_32_lines,
        sequence_keeps_notes_and_message_texts,
        each_node_has_a_log_file,
        *[(relative_path_is_named, path)
          for path in ['module.py', 'peers.json', 'classes', 'go.mod']],
        (storm_is_stopped, '0ms'),
        timer_storm_is_stopped,
        retries_during_a_partition_are_no_storm,
        *full_only((storm_is_stopped, '100ms'), rebounding_gossip_is_stopped,
                   flooding_25_nodes_is_no_storm),
        *[(constant_reply_id_gets_a_hint, workload) for workload in ['echo', 'g-set']],
        *[(unusable_log_directory_keeps_the_verdict, command) for command in ['run', 'test']],
    ]))
