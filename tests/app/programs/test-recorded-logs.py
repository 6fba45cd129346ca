#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A saved run shows its program's logs as plain text, and still replays."""

import base64
import json
import os
import random
import sys
import zlib
from pathlib import Path

import tap
from command import DATA, cli, contains, run_claims
from tap import same

APP = Path(__file__).resolve().parents[1]
SEED = int(os.environ.get('QUORATE_SEED', '1'))
SECRET = 'abc123'
# An echo server with wrong answers. Its argument is a statement to run before each answer.
SERVER = """
import json, os, sys
for nth, line in enumerate(sys.stdin):
    message = json.loads(line)
    body = message['body']
    reply = {'type': body['type'] + '_ok', 'in_reply_to': body['msg_id']}
    if body['type'] == 'echo':
        reply['echo'] = 'wrong'
    exec(sys.argv[1])
    sys.stderr.flush()
    print(json.dumps({'src': message['dest'], 'dest': message['src'], 'body': reply}), flush=True)
"""
LOG_VARIABLE = 'print("setting", os.environ["DEMO_SETTING"], file=sys.stderr)'


def server(statement):
    return ['--program', os.environ['QUORATE_TEST_PYTHON'], '-S', '-c', SERVER, statement]


def write_scenario(**changes):
    Path('echo.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'program', 'until': '1s', 'nodes': ['n0', 'n1'],
        'clients': [{'id': f'c{i}', 'at': f'n{i}', 'workload': {'rate': '10/s'}} for i in (0, 1)],
        **changes}))
    return 'echo.json'


def run(file, *words):
    result = cli('run', file, '-fjson', *words, status=(0, 3))
    if 'not reproducible' in result.err:
        raise tap.Skip('programs have no virtual time here')
    return result


def read_record(file):
    return json.loads(Path(file).read_bytes())['saved-with']


def unpack(record):
    return zlib.decompress(base64.b64decode(''.join(record['recording'])))


def log_of(record, node):
    return ''.join(each.get('stderr', '') for each in record['logs'] if each['node'] == node)


def expect_in_sight(file):
    record = read_record(file)
    contains(Path(file).read_text(encoding='utf-8'), SECRET)
    assert SECRET.encode() not in unpack(record)
    replay = run(file)
    same(replay.json['digest'], record['run'])
    assert 'ran differently' not in replay.err, replay.err
    return record


def every_command_saves_the_logs_in_sight():
    Path('node').write_text(f'#!{os.environ["QUORATE_TEST_PYTHON"]} -S\n'
                            + SERVER.replace('exec(sys.argv[1])', LOG_VARIABLE))
    Path('node').chmod(0o755)
    run(write_scenario(), '--save', 'run.json', *server(LOG_VARIABLE))
    cli('search', 'echo.json', '--runs=1', '-o', 'found.json', *server(LOG_VARIABLE), status=3)
    cli('test', '-w', 'echo', '--bin', './node', '--node-count=1', '--time-limit=2', status=3)
    stored, = Path('store').iterdir()
    for file in 'run.json', 'found.json', stored:
        same(expect_in_sight(file)['recording-format'], 5)


def a_log_in_another_place_is_in_sight():
    secret = 'os.environ["DEMO_SETTING"]'
    for statement in (f'raise KeyError({secret})',
                      f'print({secret}, end="", file=sys.stderr, flush=True); os._exit(1)',
                      f'print("setting", {secret})',
                      f'print(json.dumps({{"level": "info", "setting": {secret}}}))',
                      f'nth and reply.update(type="error", code=13, text={secret})'):
        run(write_scenario(), '--save', 'run.json', *server(statement))
        expect_in_sight('run.json')


def any_bytes_are_stored_as_text():
    pieces = [b'\n', b'\r\n', b'\t', b'"', b'\\', b'\\u0000', b'\x1b[31m', b'\x7f', b'\0', b'\xff',
              b'//', b'x' * 2000, *(each.encode() for each in 'ä→😀\ufeff\u2028\u200b\xa0\uffff')]
    print(f'# random seed: {SEED}')
    rng = random.Random(SEED)
    for _ in range(tap.sample_size(4, 40)):
        lines = [b''.join(rng.choices(pieces, k=rng.randrange(12))) + b'\n' for _ in range(5)]
        statement = f'nth < 5 and sys.stderr.buffer.write({lines!r}[nth])'
        live = run(write_scenario(), '--save', 'run.json', *server(statement)).json['digest']
        record = read_record('run.json')
        expected = b''.join(lines).replace(b'\0', b'\xff').decode(errors='replace')
        same([log_of(record, node) for node in (0, 1)], [expected] * 2)
        same(set(unpack(record).split(b'\0')[2::3]), {b''})
        same(run('run.json').json['digest'], live)
        assert 'no longer matches' not in run('run.json', *server(statement)).err


def hide_secret(file):
    """Writes a copy of an older file whose first step has logged the secret."""
    scenario = json.loads(file.read_bytes())
    record = scenario['saved-with']
    texts = unpack(record).split(b'\0')
    texts[2] += f'setting {SECRET}\n'.encode()
    packed = base64.b64encode(zlib.compress(b'\0'.join(texts))).decode()
    record['recording'] = [packed[i:i + 88] for i in range(0, len(packed), 88)]
    record.pop('run', None)
    Path('old.json').write_text(json.dumps(scenario))
    return 'old.json'


def saving_an_older_recording_uncovers_its_logs():
    for number, file in enumerate((DATA / 'scenarios' / 'program-lost-broadcast.quorate.json',
                                   APP / 'program-recordings' / 'join.quorate.json',
                                   APP / 'faults' / 'recording-3.quorate.json',
                                   APP / 'program-recordings' / 'hidden-log.quorate.json'), 1):
        old = hide_secret(file) if number < 4 else file
        assert SECRET not in Path(old).read_text(encoding='utf-8')
        digest = run(old, '--save', 'new.json').json['digest']
        record = expect_in_sight('new.json')
        same((record['recording-format'], record['run']), (number, digest))
        run('new.json', '--save', 'again.json')
        same(read_record('again.json'), record)


def a_run_replays_without_its_logs():
    live = run(write_scenario(), '--save', 'run.json', *server(LOG_VARIABLE)).json
    scenario = json.loads(Path('run.json').read_bytes())
    del scenario['saved-with']['logs'], scenario['saved-with']['run']
    Path('run.json').write_text(json.dumps(scenario))
    replay = run('run.json', '--save', 'again.json').json
    same(replay['measures'], live['measures'])
    assert SECRET not in Path('again.json').read_text(encoding='utf-8')

    for entry, status, message in (({'node': 0, 'step': 999}, 4, 'step 999 of node 0'),
                                   ({'node': 100, 'step': 0}, 1, '/saved-with/logs/0/node')):
        scenario['saved-with']['logs'] = [{**entry, 'stderr': 'text\n'}]
        Path('run.json').write_text(json.dumps(scenario))
        contains(cli('run', 'run.json', status=status).err, message)


def a_huge_log_keeps_its_end_and_the_replay():
    """The script needs the role in the first line. Each escape character takes six bytes."""
    statement = r'''
if nth == 0 and body['node_id'] == 'n1':
    print('first line\nquorate: {"role": "leader"}', file=sys.stderr)
print(f'step {nth}', '\x1b' * 1_500_000 * (nth < 6 and message['dest'] == 'n1'), file=sys.stderr)'''
    write_scenario(script=[{'at': '900ms', 'do': 'crash', 'node': '@leader'}])
    live = run('echo.json', '--save', 'run.json', *server(statement))
    contains(live.err, 'Only the end of each log was saved')
    record = read_record('run.json')
    log = log_of(record, 1)
    contains(log, 'quorate: {"role": "leader"}\n', 'omitted the start of this log', 'step 5')
    assert 'first line' not in log
    assert log_of(record, 0).startswith('step 0')

    replay = run('run.json')
    same((replay.json['measures'], replay.json['counts']['crash']), (live.json['measures'], 1))
    assert 'ran differently' not in replay.err, replay.err
    assert 'no longer matches' not in run('run.json', *server(statement)).err


os.environ['DEMO_SETTING'] = SECRET
sys.exit(run_claims('/app/recorded-logs', [
    every_command_saves_the_logs_in_sight,
    a_log_in_another_place_is_in_sight,
    any_bytes_are_stored_as_text,
    saving_an_older_recording_uncovers_its_logs,
    a_run_replays_without_its_logs,
    a_huge_log_keeps_its_end_and_the_replay,
]))
