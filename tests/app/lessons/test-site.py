#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The files that the export of a course writes, and those that it leaves alone."""

import base64
import json
import os
import re
import shutil
import sys
import zlib
from pathlib import Path

import tap
from command import cli, contains, run_claims

LESSON = {'quorate': 1, 'protocol': 'raft', 'until': '50ms', 'nodes': [{'id': 'A'}],
          'story': [{'at': '1ms', 'text': 'One step.'}]}


def write(name, content):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(json.dumps(content, indent=1), encoding='utf-8')
    return name


def lesson(name, **changes):
    return write(name, {**LESSON, 'title': name, **changes})


def export(folder, *lessons, status=0):
    course = {'quorate-course': 1, 'title': 't', 'chapters': [{'title': 'c', 'lessons': lessons}]}
    return cli('export', write('c.quorate-course.json', course), '-o', folder, status=status)


def files(folder):
    return {path.name: path.read_bytes() for path in Path(folder).iterdir() if path.is_file()}


def links(path):
    return re.findall(r'href="([^"#]*\.html)"', Path(path).read_text(encoding='utf-8'))


def the_same_course_gives_the_same_bytes():
    export('a/b', lesson('one.json'), 'course/pass-it-on')
    first = files('a/b')
    tap.same(export('a/b', 'one.json', 'course/pass-it-on').out.split(),
             ['a/b/one.html', 'a/b/pass-it-on.html', 'a/b/index.html'])
    export('c', 'one.json', 'course/pass-it-on')
    assert first == files('a/b') == files('c')


def its_own_pages_are_replaced_and_nothing_is_deleted():
    export('own', lesson('one.json'), lesson('two.json'))
    Path('own/notes.txt').write_text('mine')
    os.link('own/one.html', 'backup.html')
    before = files('own')
    export('own', lesson('one.json', title='Changed'))
    after = files('own')
    tap.same({name for name in before if before[name] != after[name]}, {'one.html', 'index.html'})
    tap.same(Path('backup.html').read_bytes(), before['one.html'])


def another_file_stops_the_export(kind):
    export(kind, lesson('one.json'), lesson('two.json'))
    page = Path(kind, 'two.html')
    html = page.read_bytes()
    page.rename(f'{kind}.html')
    {
        'foreign': lambda: page.write_text('mine'),
        'edited': lambda: page.write_bytes(html.replace(b'One step', b'One stop')),
        'copied': lambda: shutil.copy(Path(kind, 'one.html'), page),
        'link': lambda: page.symlink_to(f'../{kind}.html'),
        'dangling': lambda: page.symlink_to('../nothing.html'),
        'folder': page.mkdir,
    }[kind]()
    before = files(kind)
    contains(export(kind, lesson('one.json', title='Changed'), 'two.json', status=1).err,
             str(page), 'did not write')
    assert files(kind) == before and not Path('nothing.html').exists()


def colliding_names_get_numbers():
    names = ['x/a.json', 'y/A.quorate.json', 'a-2.json', 'index.json', '%.json']
    export('names', *map(lesson, names))
    pages = ['a.html', 'a-2.html', 'a-2-2.html', 'index-2.html', 'lesson.html']
    tap.same(links('names/index.html')[1:], pages)
    for name, page in zip(names, pages):
        contains(Path('names', page).read_text(encoding='utf-8'), f'<title>{name}</title>')


def an_invalid_lesson_is_located_and_left_out():
    controls = {'controls': [{'label': 'x', 'set': 'until', 'values': ['50ms', 'soon']}]}
    error = export('some', lesson('one.json'), 'missing.json', lesson('bad.json', until=[]),
                   lesson('late.json', lesson=controls,
                          story=[{'at': '1ms', 'text': 'x', 'controls': True}]),
                   lesson('short.json', limits={'events': 1}, until='9s'),
                   lesson('two.json'), status=1).err
    tap.same(re.findall(r'course.json:\d+:\d+: /chapters/0/lessons/(\d)', error), list('1234'))
    tap.same(sorted(files('some')), ['index.html', 'one.html', 'two.html'])
    tap.same(links('some/one.html'), ['index.html', 'two.html'])
    export('none', 'missing.json', status=1)
    assert not Path('none').exists()


def change_links(path):
    return re.findall(r'<a id="change" href="([^"]*)"[^>]*>Change This Run</a>',
                      Path(path).read_text('utf-8'))


def only_web_page_adds_change_this_run():
    export('plain', lesson('one.json'), 'course/pass-it-on')
    cli('export', 'c.quorate-course.json', '-o', 'linked', '--web-page', 'https://example.org/?a&b')
    tap.same([name for name, page in files('plain').items() if b'id="change"' in page], [])
    tap.same(change_links('linked/pass-it-on.html'),
             ['https://example.org/?a&amp;b#course/pass-it-on'])
    digits = change_links('linked/one.html')[0].partition('#scenario1=')[2]
    linked = json.loads(zlib.decompressobj().decompress(base64.urlsafe_b64decode(digits + '==')))
    tap.same((linked['title'], linked['story']), ('one.json', LESSON['story']))
    for address in 'javascript:alert(1)', 'page.html#run', 'two words':
        cli('export', 'c.quorate-course.json', '-o', 'x', '--web-page', address, status=2)
    cli('export', 'one.json', '-o', 'x.svg', '--web-page', 'index.html', status=2)


def what_is_no_site_is_refused():
    export('course', lesson('one.json'))
    Path('file').write_text('mine')
    for words in (['-o', '-'], ['-o', 'x', '--view=network'], ['-o', 'x', '--to=1s'],
                  ['-o', 'x', '--theme=pink'], ['-o', 'x.pdf'], ['-o', 'x', '--size=slide']):
        cli('export', 'c.quorate-course.json', *words, status=2)
    contains(cli('export', 'course', '-o', 'file', status=1).err, '“file” could not be written')
    assert not list(Path().glob('x*.*')) and not Path('x/index.html').exists()


sys.exit(run_claims('/app/site', [
    the_same_course_gives_the_same_bytes,
    its_own_pages_are_replaced_and_nothing_is_deleted,
    *((another_file_stops_the_export, kind)
      for kind in ('foreign', 'edited', 'copied', 'link', 'dangling', 'folder')),
    colliding_names_get_numbers,
    an_invalid_lesson_is_located_and_left_out,
    only_web_page_adds_change_this_run,
    what_is_no_site_is_refused,
]))
