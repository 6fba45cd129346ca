# SPDX-License-Identifier: LGPL-2.1-or-later
"""Drives a headless Chromium by its DevTools protocol, over a pipe."""

import json
import os
import shutil
import subprocess

import tap


def find_chromium():
    program = shutil.which('chromium') or shutil.which('chromium-browser')
    if program is None:
        assert not os.environ.get('QUORATE_REQUIRE_BROWSER'), 'Chromium is not installed'
        raise tap.Skip('Chromium is not installed')
    return program


class Browser:
    def __init__(self, program, profile, *flags):
        # Chromium refuses to start as root with its sandbox enabled.
        as_root = ['--no-sandbox'] if hasattr(os, 'geteuid') and os.geteuid() == 0 else []
        self.process = subprocess.Popen(
            ['sh', '-c', 'exec "$@" 3<&0 4>&1 > /dev/null 2>&1', 'sh', program, '--headless',
             *as_root, '--disable-gpu', '--disable-background-networking', '--disable-quic',
             '--no-first-run', '--disable-component-update', '--disable-sync',
             '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
             '--no-proxy-server',
             '--window-size=1100,1100', '--remote-debugging-pipe',
             f'--user-data-dir={profile}', *flags, 'about:blank'],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.session, self.events, self.unread = {}, [], b''
        target = self.ask('Target.createTarget', url='about:blank')
        self.session = self.ask('Target.attachToTarget', flatten=True, **target)
        for domain in 'Page', 'Runtime', 'Network', 'Log':
            self.ask(domain + '.enable')

    def close(self):
        self.process.communicate(b'{"id": 1, "method": "Browser.close"}\0')

    def read(self):
        while b'\0' not in self.unread:
            more = self.process.stdout.read1()
            assert more, 'the browser has ended'
            self.unread += more
        text, self.unread = self.unread.split(b'\0', 1)
        self.events.append(json.loads(text))
        return self.events[-1]

    def seen(self, method):
        """The events of this kind since the page was opened."""
        return [event['params'] for event in self.events if event.get('method') == method]

    def ask(self, method, **parameters):
        message = {'id': 1, 'method': method, 'params': parameters, **self.session}
        self.process.stdin.write(json.dumps(message).encode() + b'\0')
        self.process.stdin.flush()
        while 'id' not in (answer := self.read()):
            pass
        assert 'result' in answer, answer
        return answer['result']

    def open(self, page, motion='reduce', scheme='light'):
        """The page is a path or an address."""
        self.ask('Emulation.setEmulatedMedia',
                 features=[{'name': 'prefers-reduced-motion', 'value': motion},
                           {'name': 'prefers-color-scheme', 'value': scheme}])
        self.events = []
        self.ask('Page.navigate', url=page if isinstance(page, str) else page.as_uri())
        while not self.seen('Page.loadEventFired'):
            self.read()

    def follow(self, selector):
        """Clicks a link, and waits for its page."""
        n_pages = len(self.seen('Page.loadEventFired'))
        self.click(selector)
        while len(self.seen('Page.loadEventFired')) == n_pages:
            self.read()

    def resize(self, width, height):
        self.ask('Emulation.setDeviceMetricsOverride', width=width, height=height,
                 deviceScaleFactor=1, mobile=width < height)
        self.paint()

    def value(self, expression):
        answer = self.ask('Runtime.evaluate', expression=expression, returnByValue=True,
                          awaitPromise=True)
        assert 'exceptionDetails' not in answer, answer
        assert not self.seen('Runtime.exceptionThrown'), self.seen('Runtime.exceptionThrown')
        return answer['result'].get('value')

    def paint(self):
        self.value('new Promise(requestAnimationFrame)')

    def wait_for(self, expression):
        while not self.value(expression):
            self.paint()

    def press(self, key):
        for kind in 'keyDown', 'keyUp':
            self.ask('Input.dispatchKeyEvent', type=kind, key=key)

    def click(self, selector):
        """Clicks the middle of an element with the mouse."""
        element = f'document.querySelector({selector!r})'
        box = self.value(f'{element}.scrollIntoView(), {element}.getBoundingClientRect().toJSON()')
        for kind in 'mousePressed', 'mouseReleased':
            self.ask('Input.dispatchMouseEvent', type=kind, button='left', clickCount=1,
                     x=box['x'] + box['width'] / 2, y=box['y'] + box['height'] / 2)
