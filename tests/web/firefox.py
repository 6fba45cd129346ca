# SPDX-License-Identifier: LGPL-2.1-or-later
"""One journey in Firefox, which is driven by its Marionette protocol."""

import contextlib
import json
import socket
import subprocess
import tempfile
import time
from pathlib import Path

import reference
import tap
from chains import MARKS
from documents import STUCK
from page import LAPTOP, PATIENCE_S, local, served

PREFERENCES = {'marionette.port': 0, 'network.dns.disabled': True, 'network.proxy.type': 0,
               'intl.accept_languages': 'en', 'ui.prefersReducedMotion': 1}
PLACES = {'server': served, 'file': local}
RIGHT_BUTTON = 2
REST_S = 1


def wait_for(condition, what):
    deadline = time.monotonic() + PATIENCE_S
    while not (value := condition()):
        assert time.monotonic() < deadline, f'{what} did not come'
        time.sleep(0.05)
    return value


class Firefox:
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

    def find_at_rest(self, element):
        """A diagram is laid out again when the engine learns its size."""
        expression = f'{element}?.getBoundingClientRect().toJSON()'
        box = self.value(expression)
        time.sleep(REST_S)
        return box if box == self.value(expression) else None

    def click(self, element, button=0):
        box = wait_for(lambda: self.find_at_rest(element), element)
        move = {'type': 'pointerMove', 'x': round(box['x'] + box['width'] / 2),
                'y': round(box['y'] + box['height'] / 2)}
        press = [{'type': kind, 'button': button} for kind in ('pointerDown', 'pointerUp')]
        self.ask('PerformActions',
                 actions=[{'type': 'pointer', 'id': 'mouse', 'actions': [move, *press]}])

    def choose(self, label):
        self.click('[...document.querySelectorAll("a, button")].findLast((each) =>'
                   f'(each.querySelector(".label") ?? each).textContent === {label!r})')

    def await_sentence(self, words):
        sentences = 'document.getElementById("sentences").textContent'
        wait_for(lambda: words in self.value(sentences), words)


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
        browser.ask('Navigate', url=PLACES[place]())
        browser.choose('Sequence diagram')
        browser.await_sentence('choose Crash')
        wait_for(lambda: browser.value('document.getElementById("marks-0").shadowRoot !== null'),
                 'the suggestion’s ring')
        browser.click(MARKS % 'rect' + '.at(-1)', RIGHT_BUTTON)
        browser.choose('Crash')
        browser.await_sentence(STUCK)
        wait_for(lambda: 'scenario1=' in browser.value('location.hash'), 'the link')
        address = browser.value('location.href')
        run = reference.report_on_text(reference.decode(address))
        browser.choose('Show Me')
        browser.await_sentence('T1 aborted')
        browser.choose('Undo')
        browser.await_sentence(STUCK)
        browser.ask('Navigate', url='about:blank')
        browser.ask('Navigate', url=address)
        browser.await_sentence(reference.headline(run))
        tap.same(browser.value('document.getElementById("notice").textContent'), '')


CLAIMS = [(a_crash_is_made_and_linked, place) for place in PLACES]
