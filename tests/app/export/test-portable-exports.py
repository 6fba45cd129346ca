#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Exports outside Quorate: in office programs, without fonts, on small pages and as a site."""

import gzip
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

import generator
import tap
from command import DATA, PROGRAM, cli, contains, run_claims

SVG = '{http://www.w3.org/2000/svg}'
VIEWS = ('algorithm', 'figure', 'history', 'logs', 'models', 'monitor', 'network', 'sequence',
         'space-time', 'spread', 'states', 'stores')
SCENARIO = {'quorate': 1, 'protocol': 'raft', 'until': '50ms', 'nodes': [{'id': 'A'}],
            'story': [{'at': '1ms', 'text': 'One step.'}]}
# An unassigned code point, which no font has.
NO_GLYPH = '\U00050000'


def write(name, **changes):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(json.dumps({**SCENARIO, 'title': name, **changes}), encoding='utf-8')
    return name


def svg(*words, **options):
    return cli('export', *words, '-o', '-', **options)


def visible_texts(result):
    """The texts whose anchor is on the page and within their clip."""
    root = ElementTree.fromstring(result.bytes)
    clips = {f'url(#{clip.get("id")})': [clip[0].get(key) for key in ('x', 'y', 'width', 'height')]
             for clip in root.iter(SVG + 'clipPath')}

    def walk(element, box):
        x, y, width, height = map(float, box)
        if element.tag != SVG + 'text':
            for child in element:
                yield from walk(child, clips.get(child.get('clip-path'), box))
        elif 0 <= float(element.get('x')) - x <= width and \
                0 <= float(element.get('y')) - y <= height:
            yield element[0].tail if len(element) else element.text
    return list(walk(root, root.get('viewBox').split()))


def still_svg_needs_no_browser():
    def holds(case):
        for view in 'sequence', VIEWS[case.seed % len(VIEWS)]:
            out = svg(case.path, '--view', view, status=0 if view == 'sequence' else (0, 2)).out
            assert not re.search('@media|paint-order|color-scheme', out), view
            assert not re.search('stroke:[^}]*font-size', out), view
            looks = set(re.findall(r'class="[\w-]+ (\w+)"', out))
            assert looks <= set(re.findall(r'\.(\w+){', out)), view
    generator.check(holds, 11, 88)


def only_auto_and_animations_follow_the_viewer():
    plain = write('plain.json')
    auto = write('auto.json', figures=[{'name': 'default', 'view': 'network', 'theme': 'auto'}])
    dark = write('dark.json', figures=[{'name': 'default', 'view': 'network', 'theme': 'dark'}])
    tap.same(svg(plain).out, svg(plain, '--theme=light').out)
    for words in ([plain, '--theme=auto'], [plain, '--theme=auto', '--transparent'], [auto],
                  [dark, '--theme=auto'], [plain, '--steps'],
                  [plain, '--animate', '--duration=100ms']):
        contains(svg(*words).out, 'prefers-color-scheme:dark')
    cli('export', plain, '--frames', '--duration=1s', '--rate=1', '-o', 'frame.svg')
    for out in (svg(auto, '--theme=dark').out, cli('advise', '-o', '-').out,
                Path('frame-1.svg').read_text(encoding='utf-8')):
        assert '@media' not in out


def text_keeps_its_spaces_and_direction():
    Path('text.mmd').write_text('sequenceDiagram\nA->>B: a   b', encoding='utf-8')
    out = svg('text.mmd', '--caption=שלום S1 עולם').out
    contains(out, 'xml:space="preserve"', 'a   b')
    look, = re.findall(r'(q\w{7})"[^>]* direction="rtl"', out)
    assert re.search(look + '{[^}]*text-anchor:middle', out)


def a_missing_glyph_gives_one_warning(options):
    for name, suffix, n in (NO_GLYPH, 'png', 1), (NO_GLYPH, 'pdf', 1), (NO_GLYPH, 'svg', 0), \
                           ('é', 'pdf', 0):
        error = cli('export', write('glyph.json', nodes=[{'id': name}]),
                    *options.split(), '--size=640x360', '-o', f'glyph.{suffix}').err
        tap.same(error.count('drawn as boxes'), n)


def a_small_page_keeps_its_content():
    for view, at, size, *texts in (
            ('models', '2s', '760x560', 'Linearizable', 'Eventual', 'totally available'),
            ('models', '1s,2s', '1100x560', 'Eventual', 'totally available'),
            ('history', '2.5s', '760x270', 'Linearizability violated: stale read'),
            ('history', '2.5s', '760x190', 'Linearizability violated: stale read'),
            ('logs', '1.3s', '760x220', 'no-op', 'x = 2', 'S5'),
            ('states', '2s', '760x360', 'Roles over time'),
            ('monitor', '1.6s', '760x260', 'S5', '2 leaders')):
        result = svg('raft-stale-read', '--view', view, '--at', at, '--size', size)
        contains(visible_texts(result), *texts)
        contains(result.err, 'scaled to')


def a_page_has_the_rows_and_boxes_of_the_natural_size():
    def holds(case):
        n = 0
        for view in 'models', 'monitor', 'logs', 'states', 'stores':
            words = case.path, '--view', view, '--at=1s', '--hide=narration,title', '--caption='
            whole = svg(*words, status=(0, 2))
            if whole.status == 0:
                page = svg(*words, f'--size=760x{360 + case.seed % 5 * 40}')
                names = {'Roles over time'} if view == 'states' else \
                    {'totally available', *sum(generator.NODE_NAMES, [])}
                contains(visible_texts(page), *names.intersection(visible_texts(whole)))
                assert not re.search('cut off|not fit', page.err), page.err
                n += 1
        return n
    assert sum(generator.check(holds, 6, 63)) > 0
    assert all(holds(case) > 0 for case in generator.saved(24000044, 931035))


def nodes_stay_within_their_states():
    """Text of a given size does not shrink, so long names must be shortened."""
    def edges(group):
        rect = group.find(SVG + 'rect')
        x, y, width, height = (float(rect.get(key)) for key in ('x', 'y', 'width', 'height'))
        return x, y, x + width, y + height

    case, = generator.saved(24000044)
    for width in 850, 1000, 1200:
        page = svg(case.path, '--view=states', '--at=1s', f'--size={width}x780', '--text-size=9')
        groups = list(ElementTree.fromstring(page.bytes).iter(SVG + 'g'))
        states, nodes = ([edges(group) for group in groups if group.get('class') == name]
                         for name in ('state', 'node'))
        tap.same(len(nodes), len(case.scenario['nodes']))
        for left, top, right, bottom in nodes:
            assert any(box[0] <= left and box[1] <= top and right <= box[2] and bottom <= box[3]
                       for box in states), (width, left, top)


def screenshots_fail_if_something_is_cut_off():
    for folder in 'tree/build-aux', 'tree/data/help/diagrams':
        os.makedirs(folder)
    for name in 'build-aux/screenshots', 'build-aux/common.sh', 'data/identity.conf':
        shutil.copy(DATA.parent / name, Path('tree', name))
    for name in 'scenarios', 'help/examples', 'help/guides', 'help/start':
        Path('tree/data', name).symlink_to(DATA / name)

    def run():
        return subprocess.run(['tree/build-aux/screenshots', '--svg', Path(PROGRAM).parents[1]],
                              capture_output=True, encoding='utf-8', check=False)
    for page in DATA.glob('help/diagrams/view-*.md'):
        shutil.copy(page, 'tree/data/help/diagrams')
    done = run()
    assert done.returncode == 0, done.stderr
    Path('tree/data/help/diagrams/view-a.md').write_text(
        'quorate-cli export raft-stale-read --view models --at 2s --size 300x150 -o models.svg\n')
    picture = Path('tree/data/screenshots/view-models.svg')
    picture.unlink()
    done = run()
    contains(done.stderr, 'cut off')
    assert done.returncode != 0 and not picture.exists()


def pixels_do_not_count_against_the_memory_limit():
    cli('export', write('limit.json', limits={'memory': '1MiB'}), '--scale=4', '-o', 'limit.png')


def png_ignores_the_subpixel_order():
    images = set()
    for target, order in ('pattern', 'none'), ('pattern', 'rgb'), ('font', 'bgr'), ('font', 'vrgb'):
        fonts = Path('fonts.conf').resolve()
        fonts.write_text(
            f'<fontconfig><include>{os.environ["FONTCONFIG_FILE"]}</include>'
            f'<match target="{target}"><edit name="rgba" mode="assign"><const>{order}</const>'
            '</edit></match></fontconfig>')
        images.add(cli('export', write('fringes.json'), '-f', 'png', '-o', '-',
                       env={**os.environ, 'FONTCONFIG_FILE': str(fonts)}).bytes)
    tap.same(len(images), 1)


def export_site(folder, *lessons, name='c.quorate-course.json', encode=bytes):
    course = {'quorate-course': 1, 'title': 't', 'chapters': [{'title': 'c', 'lessons': lessons}]}
    Path(name).write_bytes(encode(json.dumps(course).encode()))
    return cli('export', name, '-o', folder)


def addresses(folder, *lessons):
    return [Path(line).stem for line in export_site(folder, *lessons).out.split()[:-1]]


def a_lesson_keeps_its_address():
    one, two, new = (write(f'week{n}/a.json', title='Same') for n in (9, 10, 1))
    tap.same(addresses('first', one, two), ['a', 'a-2'])
    tap.same(addresses('fresh', two, one), ['a-2', 'a'])
    tap.same(addresses('first', new, two, one), ['a-3', 'a-2', 'a'])
    tap.same(addresses('fresh', write(two), write(new)), ['a-2', 'a-3'])
    tap.same(addresses('fresh', write('moved/a.json', title=two)), ['a-2'])


def pages_without_a_mark_keep_their_addresses():
    for folder in 'reordered', 'retitled':
        os.mkdir(folder)
        for name, title in ('a', 'Z &amp; z'), ('a-2', 'Y'):
            html = f'<title>{title}</title>\n'
            seal = hashlib.sha256(f'{name}\0{html}'.encode()).hexdigest()
            Path(folder, name + '.html').write_text(f'{html}<!-- Quorate {seal} -->\n')
    tap.same(addresses('retitled', write('z/a.json'), write('y/a.json')), ['a', 'a-2'])
    tap.same(addresses('reordered', write('y/a.json', title='Y'), write('z/a.json', title='Z & z')),
             ['a-2', 'a'])


def a_checked_out_site_is_replaced_with_its_permissions():
    export_site('git', write('one.json'))
    before = {page: page.read_bytes() for page in Path('git').iterdir()}
    os.link('git/index.html', 'snapshot.html')
    for page, html in before.items():
        page.write_bytes(html.replace(b'\n', b'\r\n'))
        page.chmod(0o640)
    export_site('git', 'one.json')
    assert {page: page.read_bytes() for page in Path('git').iterdir()} == before
    tap.same({page.stat().st_mode & 0o777 for page in before}, {0o640})


def copies_of_pages_are_kept():
    export_site('left', write('one.json'))
    for suffix in 'K7QZD2', 'BACKUP', '240101':
        shutil.copy('left/one.html', f'left/one.html.{suffix}')
    Path('left/one.html.DRAFT1').write_text('mine')
    tap.same(export_site('left', 'one.json').err, '')
    tap.same({path.suffix for path in Path('left').iterdir()},
             {'.html', '.K7QZD2', '.BACKUP', '.240101', '.DRAFT1'})


def a_course_is_recognized_as_by_validate():
    for name, encode in (('c.quorate-course.JSON', bytes), ('lectures', bytes),
                         ('c.quorate-course.json.gz', gzip.compress)):
        contains(export_site('any', write('one.json'), name=name, encode=encode).out, 'index.html')
        cli('validate', name)


sys.exit(run_claims('/app/portable-exports', [
    still_svg_needs_no_browser,
    only_auto_and_animations_follow_the_viewer,
    text_keeps_its_spaces_and_direction,
    *((a_missing_glyph_gives_one_warning, options)
      for options in ('--hide=legend', '--view=network', '--pages', '--steps',
                      '--frames --duration=1s --rate=1')),
    a_small_page_keeps_its_content,
    a_page_has_the_rows_and_boxes_of_the_natural_size,
    nodes_stay_within_their_states,
    screenshots_fail_if_something_is_cut_off,
    pixels_do_not_count_against_the_memory_limit,
    png_ignores_the_subpixel_order,
    a_lesson_keeps_its_address,
    pages_without_a_mark_keep_their_addresses,
    a_checked_out_site_is_replaced_with_its_permissions,
    copies_of_pages_are_kept,
    a_course_is_recognized_as_by_validate,
]))
