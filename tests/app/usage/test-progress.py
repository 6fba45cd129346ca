#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A long wait shows its progress on a terminal, and Ctrl+C ends it without damage to a file."""

import contextlib
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from command import DATA, PROGRAM, cli, contains, run_claims, write_variant
from tap import same

GOSSIP = DATA / 'starters' / 'gossip.quorate.json'
DECK = 'start/two-phase-commit', '--steps', '--scale', '0.1'
ERASED = r'\r +\r'


class Terminal:
    """Runs a command whose standard error, and optionally its output, is a terminal."""

    def __init__(self, *words, shows_output=False):
        self.screen, device = os.openpty()
        self.shown = ''
        self.process = subprocess.Popen([PROGRAM, *words], stderr=device, start_new_session=True,
                                        stdout=device if shows_output else subprocess.PIPE)
        os.close(device)

    def __enter__(self):
        return self

    def __exit__(self, *unused):
        self.process.kill()
        self.process.communicate()
        os.close(self.screen)

    def read(self):
        """Returns whether the command has written more."""
        with contextlib.suppress(OSError):  # A terminal reports its end as an error.
            chunk = os.read(self.screen, 4096)
            self.shown += chunk.decode(errors='replace')
            return bool(chunk)
        return False

    def wait_for(self, pattern):
        while not re.search(pattern, self.shown):
            assert self.read(), f'{pattern!r} is not in {self.shown!r}'

    def press_ctrl_c(self):
        os.killpg(self.process.pid, signal.SIGINT)

    def finish(self):
        """Returns the exit status."""
        while self.read():
            pass
        return self.process.wait()

    def interrupt(self):
        self.press_ctrl_c()
        same(self.finish(), -signal.SIGINT)
        assert re.search(ERASED + r'\Z', self.shown), self.shown


def new_folder():
    return Path(tempfile.mkdtemp(dir='.'))


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir() if path.is_file()}


def a_simulation_shows_progress():
    write_variant('long.json', GOSSIP, until='1000h')
    with Terminal('run', *['long.json'] * 100, '--format=json') as terminal:
        terminal.wait_for(r'\rSimulating +\d+ %  \d+:\d\d')
        terminal.interrupt()


def what_if_shows_progress():
    with Terminal('run', *[GOSSIP] * 100, '--what-if', '--format=json') as terminal:
        terminal.wait_for(r'\rTrying faults +[1-9]\d* %')
        terminal.interrupt()


def work_that_reports_nothing_shows_a_clock():
    """Nothing can be written to a named pipe until it has a reader."""
    for name, *options in (['a.svg'], ['a.png'], ['a.pdf'], ['a.pdf', '--steps'],
                           ['a.html', '--steps'], ['a.svg', '--animate', '--duration=1s']):
        pipe = new_folder() / name
        os.mkfifo(pipe)
        with Terminal('export', 'start/two-phase-commit', *options, '-o', pipe) as terminal:
            terminal.wait_for(r'\rDrawing[ \d%]+\d+:\d\d')
            terminal.interrupt()


def output_begins_on_an_empty_line():
    pipe = new_folder() / 'a.svg'
    os.mkfifo(pipe)
    with Terminal('export', 'start/two-phase-commit', '-o', pipe, shows_output=True) as terminal:
        terminal.wait_for(r'\rDrawing  \d+:\d\d')
        contains(pipe.read_text(encoding='utf-8'), '</svg>')
        same(terminal.finish(), 0)
        assert re.search(ERASED + re.escape(f'{pipe}\r\n') + r'\Z', terminal.shown), terminal.shown


def an_interrupted_drawing_keeps_the_old_file():
    folder = new_folder()
    (folder / 'a.svg').write_bytes(b'old')
    with Terminal('export', 'raft-leader-crash', '--view=sequence', '--animate', '--duration=300s',
                  '--rate=30', '-o', folder / 'a.svg') as terminal:
        terminal.wait_for(r'\rDrawing +\d+ %')
        terminal.interrupt()
    same(contents(folder), {'a.svg': b'old'})


def a_missing_folder_is_reported_before_the_work():
    """The input is a pipe that never ends, so a command that began its work would time out."""
    Path('file').touch()
    for command, option in (('export', '-o'), ('search', '-o'), ('convert', '-o'),
                            ('run', '--save')):
        for path, reason in ('none/a.svg', 'No such file'), ('file/a.svg', 'Not a directory'):
            with subprocess.Popen([PROGRAM, command, '-', option, path], stdin=subprocess.PIPE,
                                  stderr=subprocess.PIPE, text=True) as process:
                same(process.wait(timeout=60), 1)
                contains(process.stderr.read(), f'{path}: cannot be written: {reason}')


def interrupt_after_first_file(words, first, second):
    """Returns the files that remain. The second one is a pipe, at which the export has to wait."""
    folder = new_folder()
    os.mkfifo(folder / second)
    with Terminal('export', *words, '-o', folder / 's.png') as terminal:
        while not (folder / first).exists():
            same(terminal.process.poll(), None)
            time.sleep(0.01)
        terminal.press_ctrl_c()
        reader = os.open(folder / second, os.O_RDONLY | os.O_NONBLOCK)
        same(terminal.finish(), -signal.SIGINT)
        os.close(reader)
        contains(terminal.shown, 'each file that was written is complete')
    return contents(folder)


def export_whole(*words):
    folder = new_folder()
    cli('export', *words, '-o', folder / 's.png')
    return contents(folder)


def a_deck_that_is_being_written_is_completed():
    whole = export_whole(*DECK)
    del whole['s-02.png']
    assert len(whole) > 1
    same(interrupt_after_first_file(DECK, 's-01.png', 's-02.png'), whole)


def frames_stop_after_a_whole_one():
    words = 'start/two-phase-commit', '--frames', '--duration=1s', '--rate=5', '--scale', '0.1'
    whole = export_whole(*words)
    same(interrupt_after_first_file(words, 's-1.png', 's-2.png'), {'s-1.png': whole['s-1.png']})


if __name__ == '__main__':
    sys.exit(run_claims('progress', [
        a_simulation_shows_progress, what_if_shows_progress,
        work_that_reports_nothing_shows_a_clock, output_begins_on_an_empty_line,
        an_interrupted_drawing_keeps_the_old_file, a_deck_that_is_being_written_is_completed,
        frames_stop_after_a_whole_one, a_missing_folder_is_reported_before_the_work,
    ]))
