# SPDX-License-Identifier: LGPL-2.1-or-later
"""One journey in Firefox, which is driven by its Marionette protocol."""

import contextlib
import json
import socket
import subprocess
import tempfile
from pathlib import Path

from journey import PLACES, Driven, make_and_link_a_crash, wait_for
from page import LAPTOP

PREFERENCES = {'marionette.port': 0, 'network.dns.disabled': True, 'network.proxy.type': 0,
               'intl.accept_languages': 'en', 'ui.prefersReducedMotion': 1}


class Firefox(Driven):
    def __init__(self, stream):
        self.stream = stream
        self.read()
        self.ask('NewSession')
        self.ask('SetWindowRect', width=LAPTOP[0], height=LAPTOP[1])

    def read(self):
        length = b''.join(iter(lambda: self.stream.read(1) or b':', b':'))
        return json.loads(self.stream.read(int(length)))

    def ask(self, command, **parameters):
        message = json.dumps([0, 1, f'WebDriver:{command}', parameters]).encode()
        self.stream.write(b'%d:%s' % (len(message), message))
        self.stream.flush()
        _, _, error, result = self.read()
        assert error is None, error
        return result

    def value(self, expression):
        return self.ask('ExecuteScript', script=f'return {expression}', args=[])['value']

    def navigate(self, address):
        self.ask('Navigate', url=address)

    def perform(self, actions):
        self.ask('PerformActions', actions=actions)


@contextlib.contextmanager
def start():
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:
        Path(profile, 'user.js').write_text(''.join(
            f'user_pref("{name}", {json.dumps(value)});\n' for name, value in PREFERENCES.items()))
        port = Path(profile, 'MarionetteActivePort')
        with subprocess.Popen(['firefox-esr', '--headless', '--marionette', '--profile', profile],
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            try:
                number = wait_for(lambda: port.exists() and port.read_text(), 'Firefox')
                with socket.create_connection(('127.0.0.1', int(number))) as connection:
                    yield Firefox(connection.makefile('rwb'))
            finally:
                process.terminate()


def a_crash_is_made_and_linked(place):
    with start() as browser:
        make_and_link_a_crash(browser, place)


CLAIMS = [(a_crash_is_made_and_linked, place) for place in PLACES]
