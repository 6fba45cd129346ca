# SPDX-License-Identifier: LGPL-2.1-or-later
"""A new Windows account under Wine, in build-aux/windows/chroot, and the Linux build beside it."""

import os
import re
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
BUILD = SOURCE / '_build-windows'
PREFIX = Path('/tmp/wine')
DRIVE = PREFIX / 'drive_c'

# Every path of the account has a space and letters of two scripts.
USER = 'Zoë 山田'
HOME = DRIVE / 'users' / USER
DOCUMENTS = HOME / 'Documents'
INSTALLED = HOME / 'AppData/Local/Programs/Quorate'
FONT_CACHE = HOME / 'AppData/Local/fontconfig'

# Without LANG or a console, GLib asks Wine for a code page, and aborts on its unusual error.
ENVIRONMENT = {'WINEPREFIX': str(PREFIX), 'WINEDEBUG': '-all', 'USER': USER, 'HOME': '/tmp/home',
               'WINEDLLOVERRIDES': 'mscoree,mshtml,winemenubuilder.exe=', 'LANG': 'C.UTF-8',
               'PATH': os.environ['PATH']}
LINUX = {'LC_ALL': 'C.UTF-8', 'QUORATE_DATA_DIR': str(SOURCE / 'data'),
         'QUORATE_CLI': str(SOURCE / '_build/app/quorate-cli'), 'PATH': os.environ['PATH'],
         'QUORATE_LOCALE_DIR': str(SOURCE / '_build/po'), 'PYTHONPATH': str(SOURCE / 'tests'),
         'PYTHONDONTWRITEBYTECODE': '1'}


def windows_path(path):
    if Path(path).is_relative_to(DRIVE):
        return 'C:\\' + '\\'.join(Path(path).relative_to(DRIVE).parts)
    return 'Z:' + str(path).replace('/', '\\')


def environment(**variables):
    display = {name: os.environ[name] for name in ('DISPLAY', 'XAUTHORITY') if name in os.environ}
    return {**ENVIRONMENT, **display, **variables}


def attempt(*command, cwd=DOCUMENTS, **variables):
    """Returns the exit status and both outputs. Wine's background processes would hold a pipe."""
    with tempfile.TemporaryFile() as log:
        status = subprocess.call(['wine', *command], stdout=log, stderr=log, cwd=cwd, timeout=300,
                                 stdin=subprocess.DEVNULL, env=environment(**variables))
        log.seek(0)
        return status, log.read().decode(errors='replace')


def run(*command, status=0, **options):
    code, text = attempt(*command, **options)
    # On a busy machine, Wine can lose the connection to its server while it ends a process.
    if 'wine client error' in text:
        print(f'# Wine has failed, so this is repeated: {command}')
        code, text = attempt(*command, **options)
    assert status is None or code == status, f'exit status {code}: {text[-2000:]}'
    return text


def cli(*arguments, folder=INSTALLED, **options):
    text = run(folder / 'quorate-cli.exe', *arguments, **options)
    assert not re.search('WARNING|CRITICAL|Fontconfig', text), text
    return text


def run_in_console(*command, status=0, **variables):
    """Runs a command without LANG, as Windows does, and discards its output."""
    controller, terminal = os.openpty()
    without_lang = environment(**variables)
    del without_lang['LANG']
    try:
        code = subprocess.call(['wine', *command], stdin=terminal, stdout=subprocess.DEVNULL,
                               stderr=subprocess.DEVNULL, cwd=DOCUMENTS, timeout=120,
                               env={'LC_CTYPE': 'C.UTF-8', **without_lang})
        assert code == status, f'exit status {code}'
    finally:
        os.close(terminal)
        os.close(controller)


def linux_cli(*arguments, status=0, **variables):
    done = subprocess.run([LINUX['QUORATE_CLI'], *arguments], stdout=subprocess.PIPE, check=False,
                          stderr=subprocess.STDOUT, cwd=DOCUMENTS, env=LINUX | variables)
    assert status is None or done.returncode == status, done.stdout[-2000:]
    return done.stdout.decode()


def set_value(key, name, value, kind='REG_SZ'):
    run('reg', 'add', key, *(['/v', name] if name else ['/ve']), '/t', kind, '/d', value, '/f')


def read_key(key):
    """Returns the key with all its subkeys, in the format of a .reg file; "" if there is none."""
    dump = Path('/tmp/key.reg')
    dump.unlink(missing_ok=True)
    run('reg', 'export', key, windows_path(dump), status=None)
    return dump.read_text('utf-16') if dump.exists() else ''


def wait(condition, seconds=30):
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < deadline, 'the condition never came true'
        time.sleep(0.1)
    return result


def download(pattern):
    path, = (BUILD / 'downloads').glob(pattern)
    return path


def install():
    run(download('*-setup.exe'), '/S')


def reset_account():
    """Removes the files and settings of earlier tests, and installs Quorate if it is missing."""
    for path in [*DOCUMENTS.iterdir(), *(HOME / 'Desktop').iterdir()]:
        (shutil.rmtree if path.is_dir() else os.unlink)(path)
    shutil.rmtree(HOME / 'AppData/Local/quorate', ignore_errors=True)
    run('reg', 'delete', r'HKCU\Software\GSettings', '/f', status=None)
    if not (INSTALLED / 'quorate-cli.exe').exists():
        install()


def create_account():
    shutil.rmtree(PREFIX, ignore_errors=True)
    PREFIX.mkdir()
    Path(ENVIRONMENT['HOME']).mkdir(exist_ok=True)
    subprocess.run(['wineserver', '--persistent'], env=environment(), check=True,
                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    run('wineboot', '--init', cwd=PREFIX)
    shutil.copy(BUILD / 'tests/windows/keyboard-layout.dll', DRIVE / 'windows/system32/kbdus.dll')
    for american_or_japanese in '00000409', '00000411':
        set_value(rf'HKLM\SYSTEM\CurrentControlSet\Control\Keyboard Layouts\{american_or_japanese}',
                  'Layout File', 'kbdus.dll')
    run('reg', 'add', r'HKCU\Keyboard Layout\Substitutes', '/f')
    # Unlike Windows, Wine confines the pointer to a window that covers the screen. It then sends
    # clicks to the desktop that last had input, which can be the closing one of an earlier program.
    set_value(r'HKCU\Software\Wine\X11 Driver', 'GrabPointer', 'N')
