# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nodes that rely on what Maelstrom allows. The first argument selects the behaviour."""

import json
import signal
import sys
import threading
import time

mode = sys.argv[1]
me, peers, init = None, [], None
slot = count = 0
elements, store = set(), {}


def send(dest, body):
    line = json.dumps({"src": me, "dest": dest, "body": body})
    if mode == "repeated-key":
        line = line[:-2] + ', "type": "%s"}}' % body["type"]
    print(line, flush=True)


def reply(request, **fields):
    body = request["body"]
    send(request["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields})


def gossip(*_):
    for peer in peers:
        send(peer, {"type": "merge", "elements": list(elements)})


def handle(request):
    global me, peers, init, slot, count
    body = request["body"]
    kind = body.get("type")
    if kind == "init":
        me, init = body["node_id"], request
        peers = [node for node in body["node_ids"] if node != me]
        if mode == "relay":
            slot = me
        if mode == "slow-start":
            time.sleep(float(sys.argv[2]))
        if mode == "alarm":
            signal.signal(signal.SIGALRM, gossip)
            signal.setitimer(signal.ITIMER_REAL, 0.5, 0.5)
        if mode == "join" and me != "n0":
            send("n0", {"type": "join"})
        else:
            reply(request)
        if mode == "relay" and me == "n0":
            print('{"src":"n0","dest":"n1","body":' + sys.argv[2], flush=True)
    elif kind == "join":
        send(request["src"], {"type": "welcome", "slot": peers.index(request["src"]) + 1})
    elif kind == "welcome":
        slot = body["slot"]
        reply(init)
    elif kind == "generate":
        count += 1
        if mode == "exception":
            raise KeyError("the cause of the failure")
        if mode == "noisy":
            print(f"\x1b[2J{count}", "." * 1000, file=sys.stderr, flush=True)
        if mode == "deep":
            send(me, {"type": "list", "cells": json.loads("[" * 70 + "]" * 70)})
        reply(request, id=f"{chr(0) if mode == 'nul' else slot}-{count}")
    elif kind == "add":
        elements.add(body["element"])
        if mode == "deaf":
            gossip()
        reply(request)
    elif kind == "merge":
        elements.update(body["elements"])
    elif kind == "read" and "key" not in body:
        reply(request, value=[] if mode == "deaf" and me == sys.argv[2] else list(elements))
    elif kind == "write":
        store[body["key"]] = body["value"]
        count += 1
        if mode == "refused-write" and count == 1:
            reply(request, type="error", code=11)
        else:
            reply(request)
    elif kind in ("read", "cas") and body["key"] not in store:
        reply(request, type="error", code=20)
    elif kind == "read":
        reply(request, value=store[body["key"]])
    elif kind == "cas" and store[body["key"]] != body["from"]:
        reply(request, type="error", code=22)
    elif kind == "cas":
        store[body["key"]] = body["to"]
        reply(request)


sys.setrecursionlimit(5000)
for text in sys.stdin:
    if mode == "relay" and '"src":"n0"' in text:
        print(text, end="", file=sys.stderr, flush=True)
    if mode == "exception":
        threading.Thread(target=handle, args=[json.loads(text)]).start()
    else:
        handle(json.loads(text))
