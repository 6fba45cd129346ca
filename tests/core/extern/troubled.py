# SPDX-License-Identifier: LGPL-2.1-or-later
"""A node for the echo and broadcast workloads with the fault that its first argument names."""

import json
import os
import sys
import threading
import time

FAULT = sys.argv[1]
me = None
peers = []
values = set()


def send(dest, **body):
    message = {'src': me, 'dest': dest, 'body': body}
    is_echo = body['type'] == 'echo_ok'
    if is_echo and FAULT == 'envelope':
        message.update(json.loads(sys.argv[2]))
    if is_echo and FAULT == 'wrong-dest':
        message['dest'] = me
    if FAULT == 'constant-reply-id' and 'in_reply_to' in body:
        body['in_reply_to'] = 1
    if is_echo and FAULT == 'blank-line':
        print()
    print(json.dumps(message), end='' if FAULT == 'no-newline' else '\n',
          flush=FAULT != 'no-flush' and not (is_echo and FAULT == 'late-flush'))


def echo(body):
    if FAULT == 'crash':
        # The reason and the exit are in different steps.
        print(sys.argv[2], file=sys.stderr, flush=True)
        time.sleep(0.01)
        sys.exit(2)
    if FAULT == 'oversized':
        return {'echo': 'x' * 9_000_000}
    if FAULT == 'wrong-reply-id':
        return {'echo': body['echo'], 'in_reply_to': body['msg_id'] + 1000}
    while FAULT == 'busy-loop':
        # The tracer stops at getpid(), as it does at the calls of a garbage collector.
        sum(range(100_000))
        os.getpid()
    if FAULT == 'slow' or FAULT == 'slow-third' and body['msg_id'] == 3:
        time.sleep(1.5 if FAULT == 'slow' else 6)
    if FAULT == 'ignores':
        send(peers[0], type='gossip', message=0)
        return None
    return None if FAULT == 'drops-third' and body['msg_id'] == 3 else {'echo': body['echo']}


def gossip(value):
    if FAULT == 'storm' or value not in values:
        values.add(value)
        for peer in peers:
            send(peer, type='gossip', message=value)


def repeat(interval, n_copies):
    while True:
        time.sleep(interval)
        for peer in peers * n_copies:
            send(peer, type='tick')


for request in map(json.loads, sys.stdin):
    body = request['body']
    kind = body['type']
    result = {}
    if kind == 'tick' and FAULT == 'rebound':
        send(request['src'], **body)
    if 'in_reply_to' in body or kind == 'tick':
        continue
    if kind == 'init':
        me = body['node_id']
        peers = [node for node in body['node_ids'] if node != me]
        print(f'{me} has started', file=sys.stderr, flush=True)
        if FAULT in ('timer', 'rebound'):
            threading.Thread(target=repeat, args=map(json.loads, sys.argv[2:]), daemon=True).start()
    elif kind == 'echo':
        result = echo(body)
    elif kind == 'read' and FAULT == 'constant-reply-id':
        result = {'value': sorted(values)}
    elif kind == 'read':
        result = {'messages': sorted(map(float, values) if FAULT == 'floats' else values)}
    elif kind != 'topology':
        gossip(body.get('message', body.get('element')))
    if result is not None and 'msg_id' in body:
        send(request['src'], **{'type': kind + '_ok', 'in_reply_to': body['msg_id'], **result})
