# SPDX-License-Identifier: LGPL-2.1-or-later
"""The installed command line gives what that of Linux does."""

import contextlib
import json
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

import tap
import wine
from wine import DOCUMENTS, cli, linux_cli

DIAGRAMS = {'start/two-phase-commit': 'sequence', 'start/raft': 'states',
            'start/vector-clocks': 'space-time', 'start/gossip': 'network'}
JAPANESE_FONT = Path('/usr/share/fonts/opentype/ipafont-gothic/ipagp.ttf')

# The root mean square of the difference between two blurred pictures, as a share of white.
DIFFERENCE_MAX = 0.02
# The exit status for all bundled scenarios, whose exercises start unsolved.
UNSOLVED = 3


def recorded_digests():
    lines = (wine.SOURCE / 'tests/data/scenario-digests.txt').read_text().splitlines()
    return dict(line.split() for line in lines)


def every_bundled_digest_is_the_recorded_one():
    expected = recorded_digests()
    output = cli('run', '--format=json', '--events=none', *expected, status=UNSOLVED)
    print(f'# {len(expected)} digests')
    assert expected
    tap.same([name for name, digest in expected.items() if digest not in output], [])


def export_on_both(suffix, *arguments):
    linux, windows = DOCUMENTS / f'linux.{suffix}', DOCUMENTS / f'Bild 図.{suffix}'
    linux_cli('export', *arguments, '-o', linux.name)
    cli('export', *arguments, '-o', windows.name)
    return linux, windows


def measure_difference(one, other):
    return float(tap.call('convert', one, other, '-blur', '0x1', '-metric', 'RMSE', '-compare',
                          '-format', '%[distortion]', 'info:'))


def vector_exports_equal_those_of_linux():
    for scenario, view in DIAGRAMS.items():
        for suffix, *options in (['svg'], ['svg', f'--view={view}'], ['svg', '--animate'], ['html'],
                                 ['svg', '--what-if']):
            linux, windows = export_on_both(suffix, scenario, *options)
            assert linux.read_bytes() == windows.read_bytes(), (scenario, suffix, options)


def pictures_look_like_those_of_linux():
    for scenario, view in DIAGRAMS.items():
        linux, windows = export_on_both('png', scenario, f'--view={view}')
        tap.same(*(tap.call('identify', '-format', '%G', each) for each in (linux, windows)))
        difference = measure_difference(linux, windows)
        # The limit notices a picture whose title has other letters.
        linux_cli('export', scenario, f'--view={view}', '--title', 'W' * 30, '-o', 'other.png')
        assert difference < DIFFERENCE_MAX < measure_difference(DOCUMENTS / 'other.png', windows), \
            (scenario, difference)
    linux, windows = export_on_both('gif', 'start/vector-clocks')
    tap.same(*(tap.call('identify', '-format', '%W %H %T\n', each) for each in (linux, windows)))
    tap.same({each.read_bytes()[:5] for each in export_on_both('pdf', 'start/raft')}, {b'%PDF-'})


def reports_equal_those_of_linux():
    (DOCUMENTS / 'Übung 演習.txt').write_bytes(b'P1: W(x)1 R(y)0\r\nP2: W(y)1 R(x)0\r\n')
    for status, *words in ((3, 'check', 'Übung 演習.txt'),
                           (0, 'run', 'start/primary-backup', '--what-if', '-fjson'),
                           (0, 'list')):
        tap.same(cli(*words, status=status), linux_cli(*words, status=status))
    # This command also writes to standard error, where lines end as is usual on each system.
    tap.same(*(run('sweep', 'raft-election', '--seeds=1..8', '--measure=sent').splitlines()
               for run in (cli, linux_cli)))


@contextlib.contextmanager
def japanese_font():
    """Fontconfig's cache is removed, so that it cannot go on naming the deleted file."""
    target = wine.DRIVE / 'windows/Fonts' / JAPANESE_FONT.name
    shutil.copy(JAPANESE_FONT, target)
    shutil.rmtree(wine.FONT_CACHE, ignore_errors=True)
    try:
        yield
    finally:
        target.unlink()
        shutil.rmtree(wine.FONT_CACHE, ignore_errors=True)


def other_scripts_come_from_the_fonts_of_windows():
    def draw(title):
        cli('export', 'start/raft', '--title', title, '-o', 'font.png')
        return (DOCUMENTS / 'font.png').read_bytes()

    before = {title: draw(title) for title in ('Raft', '合意')}
    with japanese_font():
        assert draw('Raft') == before['Raft']
        assert draw('合意') != before['合意']


def the_language_is_that_of_windows():
    german = linux_cli('--help', LANGUAGE='de', LC_ALL='en_US.UTF-8')
    assert german != linux_cli('--help')
    tap.same(cli('--help', LANG='de_DE.UTF-8'), german)
    # Wine derives the language of Windows from this variable, and then the program loses it.
    script = DOCUMENTS / 'help.bat'
    script.write_text('set LC_ALL=\r\nset LC_CTYPE=\r\n'
                      '"%LOCALAPPDATA%\\Programs\\Quorate\\quorate-cli" --help > help.txt\r\n')
    wine.run_in_console('cmd', '/c', script.name, LC_ALL='de_DE.UTF-8')
    tap.same((DOCUMENTS / 'help.txt').read_text(), german)


def a_closed_pipe_ends_the_program_quietly():
    with tempfile.TemporaryFile() as errors, subprocess.Popen(
            ['wine', wine.INSTALLED / 'quorate-cli.exe', 'run', 'raft-election', '--events=all',
             '-fjson'], stdout=subprocess.PIPE, stderr=errors, env=wine.environment()) as process:
        assert process.stdout.readline()
        process.stdout.close()
        assert process.wait() != 0
        errors.seek(0)
        tap.same(errors.read(), b'')


def paths_have_one_separator():
    for name in 'presets/etcd', 'start/raft':
        text = cli('run', name, '--set', 'nodes=0', status=None, QUORATE_DATA_DIR=r'C:\no data')
        text += cli('run', name, '--set', 'nodes=0', status=None)
        paths = re.findall(r'C:\\.*?\.json', text)
        assert all('/' not in path for path in paths), text
    assert paths, text


def run_in_cmd(lines):
    """Returns what the lines print as a batch file."""
    script = DOCUMENTS / 'pasted.bat'
    script.write_text(f'@echo off\nset PATH=%LOCALAPPDATA%\\Programs\\Quorate\n{lines}\n',
                      newline='\r\n')
    return wine.run('cmd', '/c', script.name)


def suggested_commands_work_in_cmd():
    (DOCUMENTS / 'sub').mkdir(exist_ok=True)
    for name in r'sub\plain.json', r'sub\this & that (1).json', "Bob's.json":
        cli('run', 'quorum-stale-read', '--save', name)
        command = cli('run', name, '--set', 'title="a \\"b\\" c\\\\"').split('Next: ')[1]
        tap.same(run_in_cmd(command).split(), ['run.png'])
    for command, result in ('script', '"do": "crash"'), ('sweep', r'0\.1 +elections'):
        output = run_in_cmd(cli(command, '--help').split('Examples:')[1])
        assert re.search(result, output), output


def programs_and_databases_need_linux_but_recordings_play():
    for words in ('try redis-failover', 'test -w echo --bin node.exe',
                  'run program-lost-broadcast --program node.exe'):
        assert 'only on Linux' in cli(*words.split(), status=1).splitlines()[0]
    assert 'only on Linux' in cli('run', 'programs/program-echo', status=4)
    tap.same(*(json.loads(run('run', 'program-lost-broadcast', '-fjson'))['digest']
               for run in (cli, linux_cli)))
    tap.same(cli('try', 'redis-failover', '--recorded'),
             linux_cli('try', 'redis-failover', '--recorded'))


CLAIMS = [every_bundled_digest_is_the_recorded_one, vector_exports_equal_those_of_linux,
          pictures_look_like_those_of_linux, reports_equal_those_of_linux,
          other_scripts_come_from_the_fonts_of_windows, the_language_is_that_of_windows,
          a_closed_pipe_ends_the_program_quietly, paths_have_one_separator,
          suggested_commands_work_in_cmd,
          programs_and_databases_need_linux_but_recordings_play]
