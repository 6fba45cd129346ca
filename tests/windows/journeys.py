# SPDX-License-Identifier: LGPL-2.1-or-later
"""The installed window, used with the pointer and the keyboard.

The places are those of the maximized window. Its font is shipped, so they are the same everywhere.
"""

import json
import shutil
import subprocess
import time
from xml.etree import ElementTree

import tap
import wine
from commands import japanese_font
from desktop import (JOURNALS, act, brightness, click, drag, find, measure, press, shoot, wait_for,
                     window)
from wine import HOME

THEME = r'HKCU\Software\Microsoft\Windows\CurrentVersion\Themes\Personalize'
FORMAT_LIST, COPY_BUTTON, EXPORT_BUTTON = (300, 700), (1184, 50), (1268, 50)
FORMATS = {'png': (200, 458), 'svg': (200, 492), 'gif': (200, 558)}


def crash(node, item):
    click(*node, button=3)
    time.sleep(1)
    click(*item)


# Each starter's card and title, its suggested edit, and what the run then says.
JOURNEYS = {
    'sequence': ((400, 200), 'Two-phase commit', lambda: crash((447, 338), (486, 437)), 'in doubt'),
    'states': ((680, 200), 'Raft', lambda: crash((661, 270), (700, 290)), 'replaced A'),
    'space-time': ((950, 200), 'Vector clocks', lambda: drag((310, 525), (654, 525)),
                   'none are concurrent'),
    'network': ((1220, 200), 'Gossip', lambda: drag((454, 157), (454, 605)), 'only 8 of 12'),
}


def saved_files(suffix):
    return [path for name in ('Desktop', 'Documents') for path in (HOME / name).glob(f'*{suffix}')]


def accept_file_dialog(suffix):
    """Keeps the name and the folder that the dialog suggests, and returns the new file."""
    before = set(saved_files(suffix))
    time.sleep(3)
    press('Return')
    path, = wine.wait(lambda: set(saved_files(suffix)) - before)
    time.sleep(1)
    return path


def export(suffix, name=None):
    press('ctrl+e')
    time.sleep(3)
    click(*FORMAT_LIST)
    click(*FORMATS[suffix])
    time.sleep(2)
    if name is not None:
        shoot(name)
    click(*EXPORT_BUTTON)
    return accept_file_dialog(f'.{suffix}')


def look():
    return subprocess.check_output(['import', '-window', 'root', 'ppm:-'])


def is_still():
    first = look()
    time.sleep(1)
    return look() == first


def open_starter(card):
    wine.wait(is_still)
    click(*card)
    time.sleep(2)
    first = look()
    wine.wait(lambda: look() != first)
    press('End')
    time.sleep(1)


def a_starter_plays_and_is_edited_saved_and_exported(view):
    card, title, edit, outcome = JOURNEYS[view]
    with window():
        open_starter(card)
        wait_for(f'^{title}$')
        edit()
        time.sleep(2)
        press('End', 'ctrl+s')
        saved = accept_file_dialog('.quorate.json')
        shoot(f'{view}-edited')
        svg, png = export('svg'), export('png', f'{view}-export')
    headline = json.loads(wine.linux_cli('run', saved, '-fjson', status=None))['answer']['text']
    assert outcome in headline, headline
    assert title in ''.join(ElementTree.parse(svg).getroot().itertext())
    assert 0.7 < brightness(png) < 0.999
    shutil.move(png, shoot(f'{view}-picture'))
    for path in saved, svg:
        path.unlink()


def a_file_is_saved_again_and_becomes_a_gif():
    path = wine.DOCUMENTS / 'Uhren 時計.quorate.json'
    wine.cli('run', 'start/vector-clocks', '--save', path.name)
    before = path.read_bytes()
    with window(path.name, title='^Vector clocks$'):
        press('End')
        time.sleep(1)
        JOURNEYS['space-time'][2]()
        time.sleep(1)
        press('ctrl+s')
        wine.wait(lambda: path.read_bytes() != before)
        gif = export('gif')
    assert len(tap.call('identify', gif).splitlines()) > 10
    gif.unlink()


def read_clipboard(kind):
    return subprocess.run(['xclip', '-selection', 'clipboard', '-o', '-t', kind], check=False,
                          capture_output=True, timeout=20).stdout


def the_clipboard_works_in_both_directions():
    subprocess.run(['xclip', '-selection', 'clipboard'], stdout=subprocess.DEVNULL,
                   stderr=subprocess.DEVNULL, input='Zoë: W(x)1 R(x)2\n'.encode(), check=True)
    with window():
        press('ctrl+v')
        wait_for('Untitled exercise')
        click(200, 400)
        press('ctrl+End')
        act('type', '--delay', 80, 'Bob: W(x)2')
        press('ctrl+a', 'ctrl+c')
        wine.wait(lambda: read_clipboard('UTF8_STRING').decode().splitlines()
                  == ['Zoë: W(x)1 R(x)2', 'Bob: W(x)2'], 10)
    with window('start/raft', title='^Raft$'):
        press('ctrl+e')
        time.sleep(3)
        click(*COPY_BUTTON)
        wine.wait(lambda: read_clipboard('image/png').startswith(b'\x89PNG'), 10)


def f1_opens_the_manual():
    wine.set_value(r'HKCR\.html', '', 'Browser.Document')
    wine.set_value(r'HKCR\Browser.Document\shell\open\command', '',
                   r'C:\windows\system32\cmd.exe /c copy "%1" C:\page.html')
    page = wine.DRIVE / 'page.html'
    with window():
        press('F1')
        wine.wait(lambda: page.exists() and '<h1' in page.read_text(), 20)


def the_dark_setting_is_followed():
    def choose(is_light):
        wine.set_value(THEME, 'AppsUseLightTheme', str(int(is_light)), 'REG_DWORD')

    choose(False)
    try:
        with window():
            assert brightness(shoot('dark')) < 0.5
            for is_light in True, False:
                choose(is_light)
                wine.wait(lambda: (brightness(shoot('changed')) > 0.5) == is_light, 10)
    finally:
        choose(True)


def recovery_is_offered_once_in_the_middle_of_the_window():
    with window('start/vector-clocks', title='^Vector clocks$'):
        press('End')
        time.sleep(1)
        JOURNEYS['space-time'][2]()
        wine.wait(lambda: list(JOURNALS.glob('*')))
        time.sleep(2)
    with window(recovers=True):
        wine.wait(lambda: len(find('^Quorate$')) == 2)
        time.sleep(1)
        shoot('recovery')
        tap.same(find('Recover unsaved'), [])
        (x, y, width, height), _ = sorted(map(measure, find('^Quorate$')), key=lambda box: box[2])
        assert abs(x + width / 2 - 683) < 60 and abs(y + height / 2 - 384) < 60, (x, y)
        press('Return')
        wait_for('Vector clocks')


def the_window_is_translated():
    titles = set()
    with japanese_font():
        for view, (card, title, _, _) in JOURNEYS.items():
            with window(LANG='ja_JP.UTF-8'):
                shoot('japanese-start')
                open_starter(card)
                shoot(f'japanese-{view}')
                titles.add(tap.call('xdotool', 'getactivewindow', 'getwindowname').strip())
                if view == 'states':
                    shutil.move(export('png', 'japanese-export'), shoot('japanese-picture'))
    assert len(titles) == len(JOURNEYS) and not all(map(str.isascii, titles)), titles


CLAIMS = [*((a_starter_plays_and_is_edited_saved_and_exported, view) for view in JOURNEYS),
          a_file_is_saved_again_and_becomes_a_gif, the_clipboard_works_in_both_directions,
          f1_opens_the_manual, the_dark_setting_is_followed,
          recovery_is_offered_once_in_the_middle_of_the_window, the_window_is_translated]
