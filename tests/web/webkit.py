# SPDX-License-Identifier: LGPL-2.1-or-later
"""One journey in WebKitGTK, which has Safari's engine. Its browser needs a display."""

import contextlib
import http.client
import json
import os
import signal
import socket
import subprocess
import tempfile
from pathlib import Path

from journey import PLACES, Driven, make_and_link_a_crash, wait_for
from page import LAPTOP, PATIENCE_S

HOST = '127.0.0.1'


class WebKit(Driven):
    def __init__(self, port):
        self.port, self.path = port, '/session'
        self.path += '/' + self.ask('', capabilities={})['sessionId']
        self.ask('/window/rect', width=LAPTOP[0], height=LAPTOP[1])

    def ask(self, command, **parameters):
        with contextlib.closing(
                http.client.HTTPConnection(HOST, self.port, timeout=2 * PATIENCE_S)) as connection:
            connection.request('POST', self.path + command, json.dumps(parameters))
            response = connection.getresponse()
            answer = json.load(response)['value']
        assert response.status == 200, answer
        return answer

    def navigate(self, address):
        self.ask('/url', url=address)

    def value(self, expression):
        return self.ask('/execute/sync', script=f'return {expression}', args=[])

    def perform(self, actions):
        self.ask('/actions', actions=actions)


def find_free_port():
    with socket.create_server((HOST, 0)) as server:
        return server.getsockname()[1]


def is_listening(port):
    with socket.socket() as connection:
        return connection.connect_ex((HOST, port)) == 0


@contextlib.contextmanager
def start():
    port = find_free_port()
    command = ['xvfb-run', '--auto-servernum', '--server-args=-screen 0 1400x900x24',
               'WebKitWebDriver', f'--host={HOST}', f'--port={port}']
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as home:
        environment = {'PATH': os.environ['PATH'], 'HOME': home, 'TMPDIR': home, 'LANG': 'C.UTF-8'}
        # WebKit takes its preference for reduced motion from GTK.
        settings = Path(home, '.config/gtk-3.0/settings.ini')
        settings.parent.mkdir(parents=True)
        settings.write_text('[Settings]\ngtk-enable-animations=false\n')
        with subprocess.Popen(command, env=environment, start_new_session=True,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            try:
                wait_for(lambda: is_listening(port), 'WebKitWebDriver')
                yield WebKit(port)
            finally:
                os.killpg(process.pid, signal.SIGTERM)


def a_crash_is_made_and_linked(place):
    with start() as browser:
        make_and_link_a_crash(browser, place)


CLAIMS = [(a_crash_is_made_and_linked, place) for place in PLACES]
