# SPDX-License-Identifier: LGPL-2.1-or-later
"""Uses the built site in Chromium, with real pointer, touch and key input."""

import base64
import contextlib
import functools
import http.server
import json
import os
import tempfile
import threading
import time
from pathlib import Path

import reference
from browser import Browser, find_chromium

SITE = Path(os.environ['QUORATE_SITE'])
PROBE = Path(__file__).with_name('probe.js').read_text()
TAB_CONTROL = Path(__file__).with_name('tab-control')
LAPTOP, TABLET, PHONE = (1366, 768), (820, 1180), (390, 720)
PATIENCE_S = 30
# Playback pauses at each moment that it tells, and a run may have a dozen.
PLAYBACK_S = 120
DOUBLE_CLICK_S = 0.5
DRAG_STEPS = 8
HOLD_S = 0.35

MODIFIERS = {'Alt': 1, 'Control': 2, 'Shift': 8}
KEY_CODES = {'Tab': 9, 'Enter': 13, 'Escape': 27, ' ': 32, 'End': 35, 'Home': 36, 'ArrowLeft': 37,
             'ArrowUp': 38, 'ArrowRight': 39, 'ArrowDown': 40, 'Delete': 46, 'F2': 113, 'F10': 121}


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *arguments):
        pass


@functools.cache
def served():
    """Returns the site's address in a subfolder of a plain server, which sets no special header."""
    handler = functools.partial(QuietHandler, directory=SITE.parent)
    server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f'http://127.0.0.1:{server.server_port}/{SITE.name}/'


def local():
    return (SITE / 'index.html').as_uri()


class Page(Browser):
    """With `touch`, a finger takes the place of the mouse."""

    def __init__(self, folder, base, size, touch, language, *flags):
        super().__init__(find_chromium(), folder / 'profile', f'--accept-lang={language}', *flags)
        self.base, self.touch, self.downloads = base, touch, folder / 'downloads'
        self.ask('Page.addScriptToEvaluateOnNewDocument', source=PROBE)
        self.ask('Emulation.setDeviceMetricsOverride', width=size[0], height=size[1],
                 deviceScaleFactor=1, mobile=touch)
        self.ask('Emulation.setTouchEmulationEnabled', enabled=touch, maxTouchPoints=2)
        self.ask('Emulation.setFocusEmulationEnabled', enabled=True)
        self.ask('Page.setDownloadBehavior', behavior='allow', downloadPath=str(self.downloads))

    def load(self, fragment='', motion='reduce', scheme='light', settles=True):
        self.open('about:blank')
        self.open(f'{self.base}#{fragment}', motion, scheme)
        self.until('document.body.dataset.screen')
        if settles:
            self.settle()

    def reload(self):
        n_loads = len(self.seen('Page.loadEventFired'))
        self.ask('Page.reload')
        while len(self.seen('Page.loadEventFired')) == n_loads:
            self.read()
        self.until('document.body.dataset.screen')
        self.settle()

    def until(self, expression, patience=PATIENCE_S):
        deadline = time.monotonic() + patience
        while not (value := self.value(expression)):
            assert time.monotonic() < deadline, f'{expression} stayed false; {self.problems()}'
            time.sleep(0.01)
        return value

    def settle(self):
        """A new size reaches the engine only after a frame."""
        for _ in range(2):
            self.paint()
            self.until('probe.isIdle()', PLAYBACK_S)

    def problems(self):
        """Lists what the page has logged, and its requests to other places."""
        logged = [entry['entry']['text'] for entry in self.seen('Log.entryAdded')]
        logged += [str(call['args'][0].get('value'))
                   for call in self.seen('Runtime.consoleAPICalled')]
        addresses = [each['request']['url'] for each in self.seen('Network.requestWillBeSent')]
        own = (self.base.removesuffix('index.html'), 'blob:', 'data:')
        return logged + [address for address in addresses if not address.startswith(own)]

    def screenshot(self, path):
        Path(path).write_bytes(base64.b64decode(self.ask('Page.captureScreenshot')['data']))

    # What is on screen

    def text(self, selector):
        return self.value(f'[...document.querySelectorAll({selector!r})]'
                          '.map((each) => each.textContent).join("")')

    def headline(self):
        """Returns the verdict's sentences as they are shown, without what an edit has changed."""
        parts = (self.text(f'#sentences {part}')
                 for part in (':is(.headline, .verdict)', '.verdict ~ .rest'))
        return ' '.join(parts).partition(' Before: ')[0].strip()

    def tells(self, headline):
        """The bar begins with the most important sentence, so their order may differ."""
        shown = self.headline()
        return all(sentence in shown for sentence in headline.split('. '))

    def notice(self):
        return self.text('#notice .text')

    def address(self):
        self.until('addressTimer === 0')
        return self.value('location.href')

    def scenario(self):
        """Reads the address without the page's help."""
        return json.loads(reference.decode(self.address()))

    def drawn(self, text, layer='picture-0'):
        return self.value(f'probe.findTexts({layer!r}, {json.dumps(text)})')

    def box(self, element):
        return self.value(f'{element}?.getBoundingClientRect().toJSON()')

    def control(self, label):
        return f'probe.findControl({json.dumps(label)})'

    def has(self, label):
        return self.value(f'{self.control(label)} !== undefined')

    def middle(self, element):
        self.value(f'{element}?.scrollIntoView({{block: "nearest"}})')
        box = self.box(element)
        assert box, f'{element} is missing'
        return box['x'] + box['width'] / 2, box['y'] + box['height'] / 2

    # Input

    def point(self, kind, at, button='left', **more):
        """`kind` is down, move or up."""
        if self.touch:
            self.ask('Input.dispatchTouchEvent',
                     type={'down': 'touchStart', 'move': 'touchMove', 'up': 'touchEnd'}[kind],
                     touchPoints=[] if kind == 'up' else [{'x': at[0], 'y': at[1]}], **more)
        else:
            event = {'down': 'mousePressed', 'move': 'mouseMoved', 'up': 'mouseReleased'}[kind]
            self.ask('Input.dispatchMouseEvent', type=event, x=at[0], y=at[1], button=button,
                     clickCount=1, **more)

    def hover(self, at):
        if not self.touch:
            self.point('move', at, 'none')

    def tap(self, at, button='left', settles=True):
        self.hover(at)
        self.point('down', at, button)
        self.point('up', at, button)
        if settles:
            self.settle()

    def tap_twice(self, at):
        time.sleep(DOUBLE_CLICK_S)
        self.tap(at, settles=False)
        self.tap(at)

    def open_menu(self, at):
        """A finger leaves as soon as the menu is there, which a browser may take for a tap."""
        if self.touch:
            self.point('down', at)
        else:
            self.tap(at, 'right', settles=False)
        self.until('document.querySelector("dialog[open] [role=menuitem]") !== null')
        if self.touch:
            self.point('up', at)
            self.settle()

    def drag(self, *path, rest=HOLD_S, **more):
        """A finger first rests for so many seconds. Without a rest, it swipes."""
        self.hover(path[0])
        self.point('down', path[0], **more)
        time.sleep(rest if self.touch else 0)
        for start, end in zip(path, path[1:]):
            for i in range(1, DRAG_STEPS + 1):
                at = [a + (b - a) * i / DRAG_STEPS for a, b in zip(start, end)]
                self.point('move', at, **more)
                self.paint()
                self.until('probe.nWaiting === 0')
        self.point('up', path[-1], **more)
        self.settle()

    def choose(self, *labels, settles=True):
        for label in labels:
            self.tap(self.middle(self.control(label)), settles=settles)

    def start_with(self, element):
        """Taps a link of the start screen. A busy browser follows it only some frames later."""
        self.tap(self.middle(element), settles=False)
        self.until('document.body.dataset.screen === "run"')
        self.settle()

    def command(self, label):
        """A small screen has the file commands in a menu."""
        self.choose(*[] if self.has(label) else ['Main Menu'], label)

    def show_options(self):
        if self.value(f'{self.control("Options")}?.ariaPressed') == 'false':
            self.choose('Options')

    def keys(self, *chords):
        for chord in chords:
            *held, key = chord.split('+') if chord != '+' else [chord]
            event = {'key': key, 'modifiers': sum(MODIFIERS[name] for name in held),
                     'windowsVirtualKeyCode': KEY_CODES.get(key, ord(key[0].upper()))}
            text = '\r' if key == 'Enter' else key if len(key) == 1 and not held else ''
            self.ask('Input.dispatchKeyEvent', type='keyDown' if text else 'rawKeyDown', text=text,
                     **event)
            self.ask('Input.dispatchKeyEvent', type='keyUp', **event)
            self.settle()

    def fill(self, label, text):
        self.tap(self.middle(f'{self.control(label)}.lastChild'))
        self.keys('Control+a')
        self.ask('Input.insertText', text=text)
        self.settle()

    def download(self, label):
        before = set(self.downloads.glob('*'))
        self.command(label)
        deadline = time.monotonic() + PATIENCE_S
        while not (new := {path for path in self.downloads.glob('*')
                           if path.suffix != '.crdownload' and path.name[0] != '.'} - before):
            assert time.monotonic() < deadline, 'nothing was downloaded'
            time.sleep(0.05)
        return new.pop()

    def upload(self, path):
        self.ask('Page.setInterceptFileChooserDialog', enabled=True)
        n_before, n_turns = len(self.seen('Page.fileChooserOpened')), self.count_turns('open-file')
        self.command('Open…')
        while len(self.seen('Page.fileChooserOpened')) == n_before:
            self.read()
        self.ask('DOM.setFileInputFiles', files=[str(path)],
                 backendNodeId=self.seen('Page.fileChooserOpened')[-1]['backendNodeId'])
        while self.count_turns('open-file') == n_turns:
            time.sleep(0.01)
        self.settle()

    def count_turns(self, command):
        return self.value('probe.turns.filter((turn) =>'
                          f'turn.commands.includes({command!r})).length')


@contextlib.contextmanager
def visit(base=None, size=LAPTOP, touch=False, language='en-US', allows_problems=False,
          controls_tabs=False):
    """Gives a page in a new profile."""
    flags = [f'--load-extension={TAB_CONTROL}'] if controls_tabs else []
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        page = Page(Path(folder), base or served(), size, touch, language, *flags)
        try:
            yield page
            assert allows_problems or not page.problems(), page.problems()
        finally:
            page.close()


DEVICES = {'mouse': (served, LAPTOP, False), 'finger': (local, TABLET, True)}


def visit_with(device, **more):
    """A laptop has a mouse and uses the server. A tablet has a finger and uses file://."""
    base, size, touch = DEVICES[device]
    return visit(base(), size, touch, **more)
