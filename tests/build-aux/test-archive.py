# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tests the Linux archive as an ordinary user in a chroot. Run by build-aux/check-bundle.

Arguments: the archive and the root of a minimal Debian.
"""

import contextlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from xml.etree import ElementTree

import tap

TESTS = Path(__file__).resolve().parents[1]
ARCHIVE, ROOT = map(Path, sys.argv[1:])
PREFIX = 'My Programs'
SAVED = 'my run.quorate.json'
NOBODY = '65534:65534'
ENVIRONMENT = {'HOME': '/home', 'LANG': 'C.UTF-8', 'PATH': '/usr/bin:/bin',
               'XDG_RUNTIME_DIR': '/home/run', 'G_DEBUG': 'fatal-criticals'}
# The mounts and processes end with the command, and leave the chroot unchanged.
ENTER = f'''
    root=$1 home=$2
    shift 2
    mount -t proc proc "$root/proc"
    mount --rbind /dev "$root/dev"
    mount -t tmpfs tmpfs "$root/tmp"
    mkdir "$root/tmp/.X11-unix"
    mount --bind /tmp/.X11-unix "$root/tmp/.X11-unix"
    mount --bind "$home" "$root/home"
    mount --bind "$home/system" "$root/usr/local/share"
    chroot --userspec={NOBODY} "$root" env -i -C /home "$@"
    exit $?
'''
FILES = {
    'node': r'''#!/bin/sh
env > /home/node.env
exec sed -uE 's/"src"/"SRC"/; s/"dest"/"src"/; s/"SRC"/"dest"/; s/"msg_id"/"in_reply_to"/
              s/("type": ?"[a-z]+)/\1_ok/'
''',
    'browser': '#!/bin/sh\nenv > /home/browser.env\ncp "$1" /home/page.html\n',
    '.local/share/applications/browser.desktop':
        '[Desktop Entry]\nType=Application\nName=Browser\nExec=/home/browser %f\n',
    '.config/mimeapps.list': '[Default Applications]\nx-scheme-handler/file=browser.desktop\n'
                             'application/octet-stream=browser.desktop\n',
}


def inside(*command, **variables):
    return ['unshare', '--mount', '--pid', '--fork', '--kill-child', 'sh', '-ec', ENTER, 'sh', ROOT,
            home, *(f'{name}={value}' for name, value in (ENVIRONMENT | variables).items()),
            *command]


def cli(*arguments, status=0, **variables):
    output = tap.call(*inside(f'{PREFIX}/bin/quorate-cli', *arguments, **variables), status=status)
    assert not re.search('WARNING|Fontconfig', output), output
    return output


def read(name):
    return (home / name).read_text() if (home / name).exists() else ''


def unpack():
    for name in PREFIX, 'run', 'system':
        (home / name).mkdir(0o700)
    for name, text in FILES.items():
        (home / name).parent.mkdir(parents=True, exist_ok=True)
        (home / name).write_text(text)
        (home / name).chmod(0o755)
    shutil.copy(ARCHIVE, home)
    shutil.copy(os.environ['XAUTHORITY'], home / '.Xauthority')
    shutil.copy(TESTS / 'compat/inputs/echo.quorate.json', home)
    tap.call('chown', '-R', NOBODY, home)
    tap.call(*inside('tar', '-xf', ARCHIVE.name, '-C', PREFIX, '--strip-components=1'))
    cli('run', 'raft-leader-crash', '--save', SAVED)


@contextlib.contextmanager
def running(command, log, **options):
    """Yields a function that waits for a condition while the command runs."""
    def wait(condition):
        deadline = time.monotonic() + 180
        while not (result := condition()):
            assert process.poll() is None and time.monotonic() < deadline, read(log)[-2000:]
            time.sleep(0.2)
        return result

    with (home / log).open('w') as file, \
            subprocess.Popen(command, stdout=file, stderr=file, **options) as process:
        try:
            yield wait
        finally:
            process.kill()


@contextlib.contextmanager
def window(**variables):
    with running(inside(f'{PREFIX}/bin/quorate', SAVED, **variables), 'window.log') as wait:
        yield wait
    # The chroot has no session bus, which GTK reports.
    tap.same([line for line in read('window.log').splitlines()
              if re.search('WARNING|CRITICAL|ERROR|Fontconfig', line)
              and 'session bus' not in line], [])


def title():
    return json.loads(read(SAVED))['title']


def assert_clean_environment(name):
    assert 'HOME=' in read(name)
    tap.same([line for line in read(name).splitlines() if not line.startswith('QUORATE_')
              and (PREFIX in line or line.startswith('LD_'))], [])


def system_is_minimal():
    tap.same(tap.call(*inside('id', '-un')), 'nobody\n')
    tap.same([path for path in ROOT.glob('usr/**/*')
              if re.search(r'^lib(gtk|glib|cairo|X11)|^cc$|\.ttf$', path.name)], [])


def lists_licences_and_sources():
    entries = {entry.split()[0]: entry for entry in read(f'{PREFIX}/PACKAGES.txt').split('\n\n')}
    assert {'gtk4', 'libglib', 'cairo', 'json-glib'} <= set(entries)
    for name, entry in entries.items():
        assert 'Source: ' in entry, entry
        assert set(os.listdir(home / PREFIX / 'share/licenses' / name)) > {'recipe'}, name


def gives_the_recorded_digests():
    lines = (TESTS / 'data/scenario-digests.txt').read_text().splitlines()
    expected = dict(line.split() for line in lines)
    # The exercises start unsolved.
    output = cli('run', '--format', 'json', '--events', 'none', *expected, status=3)
    assert expected
    tap.same([name for name, digest in expected.items() if digest not in output], [])


def exports_png_and_svg():
    for name in 'figure.png', 'figure.svg':
        cli('export', SAVED, '-o', name)
    tap.same((home / 'figure.png').read_bytes()[:4], b'\x89PNG')
    assert 'RequestVote' in ''.join(ElementTree.parse(home / 'figure.svg').getroot().itertext())


def uses_its_own_fonts_and_the_systems():
    def picture(text):
        cli('export', SAVED, '--title', text, '-o', 'font.png')
        return (home / 'font.png').read_bytes()

    # Cantarell has this character, and DejaVu does not.
    rare = '\N{MANAT SIGN}'
    before = {text: picture(text) for text in ('Raft', rare)}
    (home / 'system/fonts').mkdir()
    shutil.copy(tap.call('fc-match', '--format=%{file}', 'Cantarell'), home / 'system/fonts')
    assert picture('Raft') == before['Raft']
    assert picture(rare) != before[rare]


def is_translated():
    assert cli('--help', LANGUAGE='de') != cli('--help')


def runs_a_program_as_a_node():
    assert 'echo_ok' in cli('run', 'echo.quorate.json', '--events', 'all', '--program', './node')
    assert_clean_environment('node.env')


def says_that_it_has_no_database_client():
    assert 'has no Redis client' in ' '.join(cli('try', 'redis-failover', status=1).split())
    cli('try', 'redis-failover', '--recorded')


def adds_and_removes_its_launcher():
    def files(directory):
        return {path.relative_to(directory) for name in ('applications', 'icons', 'mime')
                for path in (directory / name).rglob('*') if path.is_file()}

    data = home / '.local/share'
    before = files(data)
    tap.call(*inside(f'{PREFIX}/bin/quorate-desktop', 'install'))
    tap.same(files(data) - before, files(home / PREFIX / 'share'))
    launcher, = (data / path for path in files(data) - before if path.suffix == '.desktop')
    command = shlex.split(re.search('^Exec=(.*) %U$', launcher.read_text(), re.MULTILINE)[1])
    assert 'quorate' in tap.call(*inside(*command, '--version')).lower()
    tap.call(*inside(f'{PREFIX}/bin/quorate-desktop', 'remove'))
    tap.same(files(data), before)


def opens_a_scenario_and_the_manual_on_x11():
    search = ['xdotool', 'search', '--onlyvisible', '--name', title()]
    with window(DISPLAY=os.environ['DISPLAY']) as wait:
        found = wait(lambda: subprocess.run(search, capture_output=True).stdout.split())
        tap.call('xdotool', 'windowfocus', '--sync', found[0], 'key', 'F1')
        wait(lambda: '<h1' in read('page.html'))
        wait(lambda: '[quorate]' in read('.config/glib-2.0/settings/keyfile'))
    assert_clean_environment('browser.env')


def opens_a_scenario_on_wayland():
    socket = home / 'run/wayland-test'
    weston = ['weston', '--backend=headless-backend.so', '--shell=kiosk-shell.so', '--no-config',
              '--width=1366', '--height=768', f'--socket={socket.name}']
    with running(weston, 'weston.log', env=os.environ | {'XDG_RUNTIME_DIR': socket.parent}) as wait:
        wait(socket.exists)
        tap.call('chown', NOBODY, socket)
        with window(WAYLAND_DISPLAY=socket.name, WAYLAND_DEBUG='client') as wait:
            # The protocol log shows the title, and then a frame.
            pattern = rf'set_title\("{re.escape(title())}.*\.attach\(wl_buffer'
            wait(lambda: re.search(pattern, read('window.log'), re.DOTALL))


with tempfile.TemporaryDirectory() as scratch:
    home = Path(scratch)
    unpack()
    sys.exit(tap.run('/build-aux/archive', [
        system_is_minimal, lists_licences_and_sources, gives_the_recorded_digests,
        exports_png_and_svg, uses_its_own_fonts_and_the_systems, is_translated,
        runs_a_program_as_a_node, says_that_it_has_no_database_client,
        adds_and_removes_its_launcher,
        opens_a_scenario_and_the_manual_on_x11, opens_a_scenario_on_wayland,
    ]))
