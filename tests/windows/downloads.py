# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the zip file and the installer contain, and what the installer changes."""

import re
import shutil
import tempfile
import zipfile
from pathlib import Path

import desktop
import tap
import wine
from assemble import HOST, write_installer
from wine import DOCUMENTS, HOME, INSTALLED

# Every edition of Windows 10 has these, and the API sets of the Universal C Runtime.
SYSTEM_DLLS = '''
    advapi32 bcrypt comctl32 comdlg32 crypt32 d2d1 d3d11 d3d12 dcomp dnsapi dwmapi dwrite dxgi gdi32
    hid imm32 iphlpapi kernel32 msimg32 ole32 opengl32 rpcrt4 setupapi shell32 shlwapi user32 usp10
    winmm winspool ws2_32'''.split()
SHORTCUT = HOME / 'AppData/Roaming/Microsoft/Windows/Start Menu/Programs/Quorate.lnk'
CLASSES = r'HKCU\Software\Classes'


def headers(path):
    return tap.call(f'{HOST}-objdump', '-p', path)


def contents(folder):
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob('*')
            if path.is_file() and path.name != 'uninstall.exe'}


def the_zip_file_runs_and_equals_the_installation():
    target = DOCUMENTS / 'Übung 演習'
    with zipfile.ZipFile(wine.download('*.zip')) as archive:
        archive.extractall(target)
    folder, = target.iterdir()
    assert contents(folder) == contents(INSTALLED)
    assert 'Passed' in wine.cli('run', 'start/raft', folder=folder)
    with desktop.window('start/raft', program=[folder / 'quorate.exe'], title='^Raft$'):
        pass
    shutil.rmtree(target)


def every_imported_dll_is_shipped_or_part_of_windows():
    binaries = [*INSTALLED.glob('*.dll'), *INSTALLED.glob('*.exe'), wine.download('*.exe')]
    shipped = {path.name.lower() for path in binaries}
    for path in binaries:
        names = {name.lower() for name in re.findall(r'DLL Name: (\S+)', headers(path))}
        assert 'kernel32.dll' in names, path
        tap.same((path.name, {name for name in names - shipped if name[:-4] not in SYSTEM_DLLS
                              and not name.startswith('api-ms-win-crt-')}), (path.name, set()))


def every_library_has_its_source_and_licence():
    entries = (INSTALLED / 'SOURCES.txt').read_text().split('\n\n')[2:]
    named = {name for entry in entries for name in re.findall(r'[\w.+-]+\.(?:dll|ttf)', entry)}
    tap.same(named, {path.name for path in INSTALLED.rglob('*') if path.suffix in ('.dll', '.ttf')})
    for entry in entries:
        assert re.search(r'^ +[0-9a-f]{64}  \S+\.tar\.', entry, re.MULTILINE), entry
        package = re.sub(r'^gcc-\d+$', 'gcc-mingw-w64', entry.split()[0])
        notice = (INSTALLED / f'licenses/{package}.txt').read_text()
        for name in re.findall(r'/usr/share/(common-licenses/[\w.-]*\w)', notice):
            assert (INSTALLED / 'licenses' / name).exists(), (package, name)


def the_programs_have_an_icon_and_a_version():
    version = wine.cli('--version').split()[1]
    icon = (wine.SOURCE / 'app/windows.ico').read_bytes()[-200:]
    for name, subsystem in ('quorate.exe', 'Windows GUI'), ('quorate-cli.exe', 'Windows CUI'):
        assert f'({subsystem})' in headers(INSTALLED / name)
        program = (INSTALLED / name).read_bytes()
        assert icon in program and version.encode('utf-16-le') in program, name


def uninstall():
    wine.run(INSTALLED / 'uninstall.exe', '/S')
    wine.wait(lambda: not wine.read_key(CLASSES + r'\Applications\quorate.exe')
              and not (INSTALLED / 'uninstall.exe').exists())


def the_installer_needs_no_administrator():
    assert b'level="asInvoker"' in wine.download('*.exe').read_bytes()
    assert 'quorate' not in wine.read_key(r'HKLM\Software').lower()
    tap.same([path for path in wine.DRIVE.rglob('[Qq]uorate*') if HOME not in path.parents], [])
    assert 'quorate.exe'.encode('utf-16-le') in SHORTCUT.read_bytes()


def open_with_leaves_json_to_its_program():
    uninstall()
    wine.set_value(CLASSES + r'\.json', '', 'Editor.Document')
    wine.set_value(CLASSES + r'\.json\OpenWithProgids', 'Editor.Document', '')
    before = wine.read_key(CLASSES)
    wine.install()
    offered = wine.read_key(CLASSES + r'\.json')
    assert '@="Editor.Document"' in offered and '"Quorate.Document"=' in offered, offered

    command = wine.read_key(CLASSES + r'\Quorate.Document\shell\open\command')
    program = re.search(r'^@="\\"(.*)\\" \\"%1\\""$', command, re.MULTILINE)[1]
    wine.cli('run', 'start/gossip', '--save', 'Gerücht 噂.quorate.json')
    with desktop.window(wine.windows_path(DOCUMENTS / 'Gerücht 噂.quorate.json'), title='^Gossip$',
                        program=[program.replace('\\\\', '\\')]):
        # A running program is not replaced.
        wine.run(wine.download('*.exe'), '/S', status=2)
        assert (INSTALLED / 'share/quorate/scenarios').exists()
    uninstall()
    tap.same(wine.read_key(CLASSES), before)
    wine.install()


def upgrading_and_uninstalling_keep_what_is_the_users():
    current = contents(INSTALLED)
    uninstall()
    with tempfile.TemporaryDirectory() as scratch:
        older = Path(scratch, 'older')
        (older / 'share/old').mkdir(parents=True)
        for name in 'quorate.exe', 'libold.dll', 'share/old/data':
            (older / name).write_text('old')
        write_installer(older, Path(scratch, 'old-setup.exe'), '0.0.1', 'Quorate')
        wine.run(Path(scratch, 'old-setup.exe'), '/S')
    assert (INSTALLED / 'libold.dll').exists()

    own = {Path('mine.quorate.json'): b'mine', Path('share/mine.png'): b'mine too'}
    journal = HOME / 'AppData/Local/quorate/recovery/kept'
    journal.parent.mkdir(parents=True, exist_ok=True)
    for path, data in [*own.items(), (journal, b'unsaved')]:
        (INSTALLED / path).write_bytes(data)
    wine.set_value(r'HKCU\Software\GSettings\quorate', 'motion', 'full')
    settings = wine.read_key(r'HKCU\Software\GSettings')

    wine.install()
    assert contents(INSTALLED) == current | own
    uninstall()
    tap.same([contents(INSTALLED), SHORTCUT.exists()], [own, False])
    tap.same([journal.read_bytes(), wine.read_key(r'HKCU\Software\GSettings')],
             [b'unsaved', settings])
    journal.unlink()
    shutil.rmtree(INSTALLED)
    wine.install()


CLAIMS = [the_zip_file_runs_and_equals_the_installation,
          every_imported_dll_is_shipped_or_part_of_windows,
          every_library_has_its_source_and_licence, the_programs_have_an_icon_and_a_version,
          the_installer_needs_no_administrator, open_with_leaves_json_to_its_program,
          upgrading_and_uninstalling_keep_what_is_the_users]
