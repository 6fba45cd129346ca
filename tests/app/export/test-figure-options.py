#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The options of "export" that control a figure: its frame, size, background, panels and name."""

import json
import re
import struct
import sys
import zlib
from pathlib import Path
from xml.etree import ElementTree

import tap
import transcript
from command import DATA, cli, contains, run_claims, write_variant

SVG = '{http://www.w3.org/2000/svg}'
PARTS = 'title, legend, axis, narration, cards, models, verdict, lamport, vectors, counts'
FIGURE_8 = DATA / 'scenarios' / 'raft-figure-8.quorate.json'
TIMES = '0ms,61ms,191ms,480ms'


class Picture:
    def __init__(self, *words, **options):
        result = cli('export', *words, '-o', '-', **options)
        self.source, self.err = result.out, result.err
        self.root = ElementTree.fromstring(result.bytes)
        self.size = tuple(round(float(self.root.get(side))) for side in ('width', 'height'))
        self.scale = float(self.root.get('width')) / float(self.root.get('viewBox').split()[2])
        self.elements = list(self.root.iter(SVG + 'text'))
        self.texts = [(text[0].tail if len(text) else text.text) or '' for text in self.elements]
        self.words = ' '.join(self.texts)
        self.smallest = self.scale * min(map(float, re.findall(r'font-size:([\d.]+)', self.source)))

    def place(self, text):
        element = self.elements[self.texts.index(text)]
        return float(element.get('x')) * self.scale, float(element.get('y')) * self.scale


def mermaid(name, n_messages, head=''):
    lines = [f'P{i % 5}->>P{(i + 1 + i // 5 % 4) % 5}: m{i}' for i in range(n_messages)]
    Path(name).write_text('\n'.join(['sequenceDiagram', head, *lines]), encoding='utf-8')
    return name


def a_moment_labels_its_narrated_subject():
    picture = Picture('raft-split-vote', '--view', 'network', '--at', '119ms')
    tap.same(picture.texts.count('vote refused'), 2)
    assert 'lost' not in picture.texts, picture.texts


def panels_leave_room_for_messages():
    picture = Picture('raft-stale-read', '--view', 'network', '--at', '310ms,780ms,1220ms')
    # One word names each broadcast.
    tap.same([picture.texts.count(word) for word in ('RequestVote', 'AppendEntries')], [1, 2])


def figure_says(source, text):
    words = Picture(source).words.replace('\xa0', ' ')
    assert text in words, words


def default_figure_is_a_slide(source):
    picture = Picture(source)
    tap.same(picture.size, (1280, 720))
    assert picture.smallest > 13.99, picture.smallest


def changed_run_loses_its_title_and_summary():
    stored = json.loads((DATA / 'scenarios' / 'raft-stale-read.quorate.json').read_bytes())
    changed = ('raft-stale-read', '--set', 'options.reads=read-index', '-o', '-')
    for command, *words in (('export', '--view=history'), ('export', '--view=logs', '--at=1s,2s'),
                            ('export', '--view=network', '--animate', '--duration=1s'),
                            ('export', '--steps', '--format=html', '--to=600ms'),
                            ('convert', '--format=mermaid')):
        out = cli(command, *changed, *words).out
        contains(out, 'Raft')
        assert stored['title'] not in out and stored['summary'][:30] not in out, words


def late_time_shows_the_end():
    Path('e.json').write_text('{"quorate": 1, "protocol": "raft", "nodes": 3, "until": "2s"}',
                              encoding='utf-8')
    for option, warning in ('--at=', 'the run ends at 2'), ('--at=1s,', 'end of the run at 2'):
        late, last = Picture('e.json', option + '9s'), Picture('e.json', option + '2s')
        tap.same(late.texts, last.texts)
        contains(late.err, warning)
        assert warning not in last.err, last.err


def space_time_labels_annotated_operations():
    name = mermaid('ops.mmd', 0, '\n'.join([
        'Note over A: invoke write key=x value=1', 'A->>P: put', 'P-->>A: done',
        'Note over A: return ok', 'Note over B: invoke read key=x initial=0', 'B->>R: get',
        'R-->>B: old', 'Note over B: return ok result=0']))
    words = (name, '--view=space-time', '--model=linearizable')
    for size in (), ('--size=slide',), ('--all',):
        contains(Picture(*words, *size).words, 'write x = 1', 'read x', 'ok: 0',
                 'Linearizability is violated')
    assert 'violated' not in Picture(*words, '--hide=verdict').words


def delays_keep_notes_and_labels_clear():
    picture = Picture(mermaid('d.mmd', 0, '\n'.join([
        'A->>A: timer', '%% quorate: arrives after 2', 'B->>A: ping', 'Note over A: waiting'])))
    assert picture.place('timer')[1] < picture.place('ping')[1] - 20
    notes = [box for box in picture.root.iter(SVG + 'rect') if 'waiting' in ''.join(box.itertext())]
    tap.same(['opacity' in str(box.attrib) for box in notes], [False])


def steps_are_numbered_slides():
    story = [{'at': '50ms', 'text': 'Who wins?',
              'ask': {'choices': ['A', 'B'], 'answer': 'A', 'until': '90ms', 'because': 'So.'}},
             {'at': '100ms', 'text': 'Done.', 'show': 'sequence'}]
    Path('s.quorate.json').write_text(json.dumps(
        {'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': [{'id': 'A'}, {'id': 'B'}],
         'story': story}), encoding='utf-8')
    seen = set()
    for words, size in (((), (1600, 900)), (('--theme=dark',), (1600, 900)),
                        (('--size=800x450',), (800, 450))):
        names = cli('export', 's.quorate.json', '--steps', '-o', 's.png', *words).out.split()
        tap.same(names, ['s-01.png', 's-02.png', 's-03.png'])
        for name in names:
            seen.add(Path(name).read_bytes())
            tap.same(struct.unpack('>II', Path(name).read_bytes()[16:24]), size)
    tap.same(len(seen), 9)
    for words, status, reason in ((('s.quorate.json', '--at=1ms'), 2, 'combined with --at'),
                                  (('s.quorate.json', '--rate=5'), 2, 'combined with --rate'),
                                  (('s.quorate.json', '--from=500ms'), 1, 'no step in that'),
                                  (('stale-read.edn',), 1, 'no steps')):
        contains(cli('export', *words, '--steps', '-o', 'no.png', status=status).err, reason)
    assert not list(Path().glob('no*.png'))


def text_follows_the_page_and_the_option():
    assert abs(Picture('two-phase-commit', '--size=1920x1080').smallest - 21) < 0.1
    assert abs(Picture('two-phase-commit', '--text-size=17').smallest - 17) < 0.1
    natural = Picture('two-phase-commit', '--view=sequence')
    doubled = Picture('two-phase-commit', '--view=sequence', '--text-size=28')
    assert all(abs(large - 2 * small) <= 1 for large, small in zip(doubled.size, natural.size))


def title_and_caption_can_be_replaced_and_hidden():
    title = 'Two-phase commit: all participants vote YES'
    assert title in Picture('two-phase-commit').texts
    assert title not in Picture('two-phase-commit', '--hide=title').texts
    own = Picture('two-phase-commit', '--title=Wait…', '--caption=All vote.')
    assert title not in own.texts and own.place('Wait…')[1] < own.place('All vote.')[1] < 100
    assert 'Wait' not in own.err, own.err
    titled = Picture('two-phase-commit', '--view=sequence')
    assert Picture('two-phase-commit', '--view=sequence', '--hide=title').size[1] < titled.size[1]


def long_caption_is_wrapped_or_reported():
    caption = ' '.join(f'word{i}' for i in range(30))
    contains(Picture('two-phase-commit', '--caption', caption).words, caption)
    contains(Picture('two-phase-commit', '--caption', caption * 9).err, 'warning', 'shortened')


def no_figure_names_its_file():
    for words in ((), ('--view=sequence',), ('--view=sequence', '--size=slide')):
        assert 'secret' not in Picture(mermaid('secret.mmd', 3), *words).words
    assert 'stale-read' not in Picture('stale-read.edn').words
    assert 'Checkout' in Picture(mermaid('titled.mmd', 3, 'title Checkout')).texts
    assert set(Picture(mermaid('untitled.mmd', 3), '--title=').texts) \
        == set(Picture('titled.mmd').texts) - {'Checkout'}
    Path('front.mmd').write_text('---\ntitle: Checkout\n---\nsequenceDiagram\nA->>B: m\n',
                                 encoding='utf-8')
    assert 'Checkout' in Picture('front.mmd').texts


def short_diagram_uses_its_page():
    picture = Picture(mermaid('short.mmd', 5), '--view=sequence', '--size=1280x720')
    assert picture.place('m4')[1] > 0.65 * 720, picture.place('m4')
    assert picture.smallest > 14


def fixed_text_shows_a_part_and_says_so():
    words = mermaid('long.mmd', 60), '--view=sequence', '--size=1280x720'
    part = Picture(*words, '--text-size=14')
    assert part.smallest > 13.99 and 'm0' in part.texts and 'm59' not in part.texts
    contains(part.words, 'Only the part from')
    contains(part.err, 'warning: Only the part from')
    stale = Picture('raft-stale-read', *words[1:], '--text-size=14')
    assert re.search(r'from 1\.\d+ s to', stale.words), stale.words


def moment_on_a_page_has_its_whole_narration():
    step = json.loads(FIGURE_8.read_bytes())['story'][2]
    for words in ((), ('--view=sequence', '--size=slide')):
        contains(Picture('raft-figure-8', '--at', step['at'], *words).words, step['text'])
    assert step['text'][:20] not in Picture('raft-figure-8', '--at', step['at'],
                                            '--hide=narration').words


def corner_of_png(*words):
    data = cli('export', 'two-phase-commit', *words, '-f', 'png', '-o', '-').bytes
    at, pixels = 8, b''
    while at < len(data):
        length, kind = struct.unpack_from('>I4s', data, at)
        pixels += data[at + 8:at + 8 + length] if kind == b'IDAT' else b''
        at += length + 12
    return tuple(zlib.decompress(pixels)[1:{2: 4, 6: 5}[data[25]]])


def background_is_white_or_absent():
    tap.same(corner_of_png(), (255, 255, 255))
    tap.same(corner_of_png('--transparent'), (0, 0, 0, 0))
    assert max(corner_of_png('--theme=dark')) < 64
    opaque = Picture('two-phase-commit', '--view=sequence').source
    clear = Picture('two-phase-commit', '--view=sequence', '--transparent').source
    for mark in ('class="background', 'class="plate'):
        assert mark in opaque and mark not in clear, mark


def panels_are_lettered_and_captioned(view):
    picture = Picture('raft-figure-8', '--at', TIMES, '--view', view)
    places = [picture.place(f'({letter})')[::-1] for letter in 'abcd']
    tap.same(places, sorted(set(places)))
    story = {step['at']: step['text'] for step in json.loads(FIGURE_8.read_bytes())['story']}
    for time in TIMES.split(','):
        assert time.replace('ms', ' ms') in picture.texts
        contains(picture.words, story[time])
    assert picture.smallest > 13.99


def panels_of_changing_logs_stand_in_one_row():
    picture = Picture('raft-figure-8', '--at', TIMES)
    tap.same((picture.size, picture.err), ((1280, 720), ''))
    tap.same(len({picture.place(f'({letter})')[1] for letter in 'abcd'}), 1)
    tap.same(picture.texts.count('S3'), 1)
    tap.same(picture.source, Picture('raft-figure-8', '--view=logs', '--at=0ms', '--at=61ms',
                                     '--at=191ms,480ms').source)
    bare = Picture('raft-figure-8', '--at', TIMES, '--hide=narration,axis')
    assert '61 ms' not in bare.texts and 'appends' not in bare.words


def panels_count_what_they_leave_out():
    words = 'raft-election', '--view=sequence', '--at=200ms,750ms'
    contains(Picture(*words).words, 'Not drawn in this period')
    bare = Picture(*words, '--hide=counts')
    assert 'Not drawn' not in bare.words
    contains(bare.err, ') Not drawn')


def an_excerpt_without_counts_is_reported():
    picture = Picture('practice-monitor', '--view=space-time', '--size=slide', '--hide=counts')
    assert 'Only the interval' not in picture.words
    contains(picture.err, 'Only the interval')
    contains(Picture('raft-stale-read', '--hide=counts').err, 'Excerpt (whole run')


def moments_report_what_is_cut_off():
    source = mermaid('scrolled.mmd', 30)
    for words in ('--at=2,30',), ('--at=30', '--size=900x400', '--text-size=14'):
        picture = Picture(source, *words)
        assert 'm10' not in picture.texts and 'm29' in picture.texts
        assert re.search(r'Only the part from step 2\d to step 30', picture.err), picture.err
    tap.same(Picture(source, '--at=2,3').err, '')
    contains(Picture('two-phase-commit-coordinator-crash', '--view=sequence', '--at=15ms,40ms,1s',
                     '--text-size=16', '--size=slide').err, 'The right side is cut off')


def panels_report_shapes_that_they_clip():
    warning = 'the diagram does not fit'
    cards = 'causal-store', '--view=network', '--at=50ms,100ms,400ms'
    contains(Picture(*cards, '--size=800x400', '--text-size=11').err, warning)
    assert warning not in Picture(*cards, '--size=800x400').err
    assert warning not in Picture(*cards).err
    # The top of the candidate's loop is above the panel.
    Path('seven.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'nodes': {'count': 7, 'prefix': 'S'}, 'until': '1s',
        'figures': [{'name': 'pair', 'view': 'states', 'at': ['100ms', '900ms'], 'title': 'Seven',
                     'captions': ['Before', 'After'], 'size': '800x280', 'text-size': 13}]}))
    contains(Picture('seven.json', '--figure=pair').err, warning)


def spread_panels_account_for_crashed_nodes():
    contains(Picture('gossip-64', '--view=spread', '--at=1s,12s').words, '61 of 64',
             '1 more was informed but is down')


def captions_of_one_moment_stay_separate_sentences():
    story = [{'at': '70ms', 'text': text} for text in ('One', 'Two?', 'Three')]
    starter = json.loads(cli('new', 'primary-backup').out)
    Path('captions.json').write_text(json.dumps({**starter, 'story': story}), encoding='utf-8')
    contains(Picture('captions.json').words, 'One. Two? Three')


def other_outputs_need_no_view():
    source = mermaid('many.mmd', 60)
    assert {f'm{i}' for i in range(60)} <= set(Picture(source, '--all').texts)
    pages = cli('export', source, '--pages', '-o', 'page.svg').out.split()
    assert len(pages) > 1 and '>m59<' in Path(pages[-1]).read_text(encoding='utf-8')
    for each in ('two-phase-commit', source, 'stale-read.edn'):
        cli('export', each, '--duration=1s', '--rate=2', '--title=Film', '-o', 'film.html')
        contains(Path('film.html').read_text(encoding='utf-8'), '>Film</h1>', 'id="reel"')
    assert 'Film' in Picture(source, '--animate', '--duration=1s', '--rate=2', '--title=Film').texts


def animation_without_times_counts_steps():
    picture = Picture(mermaid('steps.mmd', 9), '--animate', '--duration=1s', '--rate=2')
    assert re.fullmatch(r'step \d', picture.texts[-1]), picture.texts[-1]


def history_without_times_counts_steps():
    events = [(0, 'invoke', 'enqueue', 1), (0, 'ok', 'enqueue', 1), (1, 'invoke', 'enqueue', 2),
              (0, 'invoke', 'dequeue', 'nil'), (1, 'ok', 'enqueue', 2), (0, 'ok', 'dequeue', 2)]
    Path('queue.edn').write_text(
        ''.join('{:process %s, :type :%s, :f :%s, :value %s}\n' % event for event in events),
        encoding='utf-8')
    paths = cli('export', 'queue.edn', '--frames', '--duration=1s', '--rate=2', '-o', 'q.svg').out
    frames = [Path(path).read_text(encoding='utf-8') for path in paths.split()]
    tap.same([re.findall(r'>(step \d|[\d.]+ s)<', frame) for frame in frames],
             [['step 1'], ['step 4'], ['step 6']])
    tap.same(['violated:' in frame for frame in frames], [False, False, True])


def steps_select_a_part_of_a_run_without_times():
    source = mermaid('steps.mmd', 9)
    picture = Picture(source, '--at=2,4')
    tap.same([text for text in picture.texts if re.fullmatch(r'm\d|step \d', text)],
             ['step 2', 'm0', 'm1', 'step 4', 'm0', 'm1', 'm2', 'm3'])
    tap.same(Picture(source, '--from=3', '--to=5').source,
             Picture(source, '--from=30ms', '--to=59999999ns').source)


def counts_cover_the_drawn_period():
    source = write_variant('plain.quorate.json', DATA / 'scenarios' / 'raft-election.quorate.json',
                           story=[])

    def count(*options):
        words = Picture(source, '--view=sequence', *options).words
        return int(re.findall(r'Not drawn in this period: (\d+) periodic', words)[-1])

    for time in (300, 700):
        tap.same(count('--size=2400x1400', f'--at=1ms,{time}ms'), count(f'--to={time}ms'))
        # A page without a narration step goes on below the moment, up to its last row.
        page = ('--size=slide', f'--at={time}ms')
        words = Picture(source, '--view=sequence', *page).words
        last = round(max(map(float, re.findall(r'([\d.]+) ms', words))))
        assert count(f'--to={last}ms') <= count(*page) <= count(f'--to={last + 30}ms'), words


def lost_commit(writes):
    Path('lost-commit.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'two-phase-commit', 'until': '2s',
        'nodes': ['TM', 'Bank', 'Shop'], 'options': {'coordinator': 'TM'},
        'clients': [{'id': 'kim', 'at': 'TM'}],
        'script': [{'at': '0ms', 'do': 'drop', 'message': {'kind': 'COMMIT', 'to': 'Shop'}},
                   {'at': '20ms', 'do': 'transaction', 'client': 'kim', 'key': 'pay',
                    'value': writes}]}), encoding='utf-8')
    return 'lost-commit.json'


def single_query_is_not_periodic():
    for view in ('--view=figure', '--view=sequence'):
        words = Picture(lost_commit('write cash 60'), view, '--from=20ms', '--to=600ms').words
        assert 'decision request' in words and 'periodic' not in words, words


def states_show_all_data_or_none(writes, values):
    texts = Picture(lost_commit(writes), '--view=states', '--at=60ms,1900ms').texts
    tap.same([text for text in texts if re.fullmatch(r'(ca\w+ = )?(60|40|–)', text)], values)


def scripted(protocol, script, **keys):
    Path('scripted.json').write_text(json.dumps(
        {'quorate': 1, 'protocol': protocol, 'until': '1s', 'script': script, **keys}),
        encoding='utf-8')
    return 'scripted.json'


def range_shows_no_later_role():
    source = scripted('raft', [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}],
                      nodes=['A', 'B', 'C'], network={'latency': '12ms'})
    contains(Picture(source, '--from=5ms', '--to=40ms').words, 'leader')
    words = Picture(source, '--from=5ms', '--to=25ms').words
    assert 'candidate' in words and 'leader' not in words, words


def range_shows_an_operation_that_began_before_it():
    source = scripted('raft', [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
                               {'at': '200ms', 'do': 'write', 'client': 'ann', 'value': '2'}],
                      nodes=['A', 'B', 'C'], network={'latency': '12ms'},
                      clients=[{'id': 'ann', 'at': 'A'}])
    picture = Picture(source, '--from=205ms', '--to=300ms')
    assert 'write x = 2' in picture.texts and 'operation' not in picture.words, picture.texts


def commit_shows_every_key():
    source = scripted('two-phase-commit',
                      [{'at': at, 'do': 'transaction', 'client': 'uma', 'key': 't', 'value': steps}
                       for at, steps in (('20ms', 'write a 1, write b 2'), ('500ms', 'read a'))],
                      nodes=['C', 'P', 'Q'], options={'coordinator': 'C'},
                      clients=[{'id': 'uma', 'at': 'C'}])
    # Both participants show the values once, where they commit.
    tap.same(Picture(source).words.count('a = 1 b = 2'), 2)


def restart_shows_no_role_of_an_earlier_transaction():
    source = scripted('two-phase-commit',
                      [{'at': at, 'do': 'transaction', 'client': 'uma', 'key': 't', 'value': steps}
                       for at, steps in (('20ms', 'write a 1'), ('300ms', 'write a 2'))]
                      + [{'at': '290ms', 'do': 'crash', 'node': 'Q'},
                         {'at': '900ms', 'do': 'restart', 'node': 'Q'}],
                      nodes=['C', 'P', 'Q'], options={'coordinator': 'C'},
                      clients=[{'id': 'uma', 'at': 'C'}])
    texts = Picture(source, '--view=sequence', '--from=295ms', '--to=1s', '--size=a4',
                    '--hide=legend').texts
    assert 'aborted' in ' '.join(texts) and 'committed' not in texts, texts


def write_without_a_quorum_is_not_called_committed():
    source = scripted('quorum-store',
                      [{'at': '10ms', 'do': 'crash', 'node': node} for node in 'BC']
                      + [{'at': '20ms', 'do': 'write', 'client': 'uma', 'key': 'x', 'value': '1'}],
                      nodes=['A', 'B', 'C'], clients=[{'id': 'uma', 'at': 'A'}])
    texts = Picture(source, '--view=sequence').texts
    assert 'stored' in texts and 'committed' not in texts, texts


def coordinator_shows_no_value():
    picture = Picture('two-phase-commit-write-skew', '--view=sequence', '--at=221ms')
    lanes = {round(float(element.get('x')) * picture.scale)
             for element, text in zip(picture.elements, picture.texts) if text == 'cash = -40'}
    assert len(lanes) >= 2 and round(picture.place('C')[0]) not in lanes, lanes


def stale_counter_shows_the_missed_update():
    source = scripted('replicated-register',
                      [{'at': '50ms', 'do': 'isolate', 'node': 'A'},
                       {'at': '200ms', 'do': 'add', 'client': 'leo', 'key': 'n', 'value': 5},
                       {'at': '600ms', 'do': 'read', 'client': 'mia', 'key': 'n'}],
                      nodes=['A', 'B'], options={'type': 'pn-counter'},
                      clients=[{'id': 'mia', 'at': 'A'}, {'id': 'leo', 'at': 'B'}])
    assert 'add 5 to n' in Picture(source).texts


def range_concludes_with_its_own_violation():
    source = scripted('three-phase-commit',
                      [{'at': '20ms', 'do': 'write', 'client': 'u', 'value': 7},
                       {'at': '48ms', 'do': 'partition', 'groups': [['C', 'X', 'u'], ['Y', 'Z']]}],
                      nodes=['C', 'X', 'Y', 'Z'], until='2s', network={'latency': '10ms'},
                      clients=[{'id': 'u', 'at': 'C', 'tries': 1, 'timeout': '2s'}])
    texts = {each['invariant']: each['text']
             for each in cli('run', source, '-fjson', status=3).json['violations']}
    contains(Picture(source, '--to=600ms').words, f'is violated: {texts["nonblocking"]}')
    contains(Picture(source, '--from=600ms').words, '“atomicity” violated',
             'T1 committed at C and X but aborted at Y and Z')
    contains(Picture(source, '--to=100ms').words, 'at 1.431 s, outside the range shown')
    assert 'outside' not in Picture(source, '--to=600ms').words


def dropped_message_has_a_caption():
    source = scripted('two-phase-commit',
                      [{'at': '0ms', 'do': 'drop', 'message': {'from': 'P', 'to': 'C'}},
                       {'at': '20ms', 'do': 'begin', 'node': 'C'},
                       {'at': '800ms', 'do': 'begin', 'node': 'C'}], nodes=['C', 'P', 'Q'])
    trigger = cli('run', source, '-fjson').json['answer']['clauses'][0]['text']
    contains(Picture(source).words,
             transcript.check('dropped-vote', 'caption', f'{trigger}.', 'vote YES, P to C, drop'))


def names_that_look_like_labels_stay_whole():
    names = ['T1', 'partition', 'a (b: c)', 'a (a)', '(b)']
    source = scripted('vector-clocks', [
        {'at': f'{50 * i + 10}ms', 'do': 'send', 'node': 'A', 'to': 'B', 'name': name}
        for i, name in enumerate(names)], nodes=['A', 'B'])
    texts = Picture(source, '--view=space-time', '--hide=vectors').texts
    assert set(names) <= set(texts), texts


def interrupted_command_is_drawn():
    source = scripted('paxos', [{'at': '10ms', 'do': 'propose', 'node': 'A', 'value': 'tea'},
                                {'at': '35ms', 'do': 'crash', 'node': 'A'},
                                {'at': '60ms', 'do': 'propose', 'node': 'E', 'value': 'coffee'}],
                      nodes=list('ABCDE'), options={'proposers': 0}, network={'latency': '10ms'})
    contains(Picture(source).words, 'propose tea', 'Accepted', 'ballot 5, value tea')


def early_panel_shows_its_own_log():
    source = scripted('multi-paxos', [{'at': f'{500 + 100 * i}ms', 'do': 'write', 'client': 'ann',
                                       'value': f'value-{i}'} for i in range(16)],
                      nodes=['A', 'B', 'C'], clients=[{'id': 'ann', 'at': 'A'}], until='3s')
    picture = Picture(source, '--view=logs', '--at=790ms,3s')
    contains(picture.words, 'value-0', 'value-15')
    contains(picture.err, 'earlier log entries are not drawn')


def detection_has_all_its_faults():
    source = scripted('swim', [{'at': '2500ms', 'do': 'pause', 'node': 'B', 'lasts': '2s'},
                               {'at': '8s', 'do': 'crash', 'node': 'E'}],
                      nodes=list('ABCDEF'), until='20s')
    contains(Picture(source).words, 'paused', 'crashed', 'declares E failed')


def election_shows_its_requests():
    source = scripted('bully', [{'at': '400ms', 'do': 'crash', 'node': 'n5'},
                                {'at': '900ms', 'do': 'restart', 'node': 'n5'}], nodes=5)
    texts = Picture(source).texts
    assert {'Election', 'Answer', 'Coordinator'} <= set(texts), texts
    contains(' '.join(texts), 'crashed', 'n5 replaced n4 as leader')


def stale_read_leaves_other_keys_out():
    source = scripted(
        'quorum-store',
        [{'at': '1s', 'do': 'partition', 'groups': [['n1', 'n2', 'n3'], ['n4', 'n5']]}],
        nodes=5, until='4s', seed=9, network={'latency': {'uniform': ['5ms', '25ms']}},
        options={'replicas': 3, 'read-quorum': 1, 'write-quorum': 2, 'hinted-handoff': True},
        clients=[{'id': name, 'at': node, 'workload': {'rate': '6/s', 'reads': reads, 'keys': 2}}
                 for name, node, reads in (('web1', 'n1', 0.5), ('web2', 'n4', 0.8))])
    words = Picture(source).words
    assert 'read x → web2.1' in words and 'write y' not in words, words


def range_with_a_violation_is_drawn_from_its_start():
    source = scripted('bully', [{'at': '250ms', 'do': 'pause', 'node': 'n4', 'lasts': '450ms'}],
                      nodes=4, network={'latency': '10ms'})
    contains(Picture(source, '--from=300ms', '--to=420ms').words,
             'Election', 'Halt', 'candidate', 'violated')


def every_stale_read_is_marked():
    source = scripted(
        'quorum-store',
        [{'at': '50ms', 'do': 'write', 'client': 'una', 'key': 'p', 'value': '10'},
         {'at': '100ms', 'do': 'read', 'client': 'vic', 'key': 'p'},
         {'at': '200ms', 'do': 'cut', 'from': 'A', 'to': 'C'},
         {'at': '250ms', 'do': 'write', 'client': 'una', 'key': 'p', 'value': '20'},
         {'at': '400ms', 'do': 'read', 'client': 'vic', 'key': 'p'},
         {'at': '600ms', 'do': 'read', 'client': 'vic', 'key': 'p'}],
        nodes=['A', 'B', 'C'], network={'latency': '10ms'}, expect=[{'model': 'linearizable'}],
        options={'replicas': 3, 'read-quorum': 1, 'write-quorum': 2},
        clients=[{'id': 'una', 'at': 'A'}, {'id': 'vic', 'at': 'C'}])

    def styles(*options):
        picture = Picture(source, *options)
        return [(element.get('class'), element.get('fill'), element.get('style'))
                for element, text in zip(picture.elements, picture.texts, strict=True)
                if text.endswith('read p → 10')]

    [fresh] = styles('--to=150ms')
    first, second = styles('--from=240ms')
    # Only the read that the answer names is filled.
    assert fresh not in (first, second), (fresh, first, second)
    tap.same(Picture(source, '--from=240ms').words.count('✗ read p'), 2)
    [alone] = styles('--from=240ms', '--to=450ms')
    assert alone != fresh
    contains(Picture(source, '--view=history').words, '③ began')


def captions_do_not_outlive_their_times():
    words = Picture('raft-figure-8', '--figure=overwritten', '--at=10ms,100ms').words
    for stale in ('about to crash', 'It will crash', 'A leader counts replicas'):
        assert stale not in words, stale


def stored_default_is_for_the_plain_export():
    caption = 'S1 has replicated entry 2'
    picture = Picture('raft-figure-8', '--title=Mine')
    contains(picture.words, caption, 'Mine', '(d)', 'S1 must not commit it')
    for option in ('--seed=77', '--view=figure', '--from=100ms', '--only=kind:RequestVote'):
        assert '(d)' not in Picture('raft-figure-8', option).words, option


def derived_conclusion_tells_the_data(name, *words):
    source = write_variant('derived.json', DATA / 'scenarios' / f'{name}.quorate.json',
                           conclusion='', story=[], figures=[])
    contains(Picture(source, '--seed=257').words, *words)


def healed_cluster(**keys):
    script = [{'at': '100ms', 'do': 'partition', 'groups': [['A', 'B'], ['C']]},
              {'at': '200ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 'red'},
              {'at': '300ms', 'do': 'write', 'client': 'ben', 'key': 'x', 'value': 'blue'},
              {'at': '600ms', 'do': 'heal'}]
    Path('healed.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'replicated-register', 'until': '2s', 'nodes': ['A', 'B', 'C'],
        'clients': [{'id': 'ann', 'at': 'A'}, {'id': 'ben', 'at': 'C'}], 'script': script, **keys,
    }), encoding='utf-8')
    return 'healed.json'


def replicas_catch_up_after_a_heal():
    words = Picture(healed_cluster()).words
    contains(words, 'concurrent write of “blue” won', 'ms wins over 200.5')
    assert 'holds for' not in words, words


def spans_of_several_services_share_lanes():
    spans = [{'traceId': '1' * 32, 'id': f'{n:016x}', 'name': f'call{n}', 'duration': 900 - 20 * n,
              'timestamp': 10**15 + 10 * n, 'localEndpoint': {'serviceName': f'service{n // 3}'},
              **({'parentId': f'{n - 1:016x}'} if n > 1 else {})} for n in range(1, 9)]
    Path('spans.json').write_text(json.dumps(spans), encoding='utf-8')
    texts = Picture('spans.json').texts
    tap.same([text for text in texts if text.startswith('service')],
             ['service0', 'service1', 'service2'])
    contains(Picture('spans.json', '--view=sequence').words, 'service2: call8')


def a_leap_in_a_history_gets_the_tick():
    operations = (('write', 1, 100), ('write', 2, 600), ('read', 1, 900))
    Path('leap.edn').write_text(''.join(
        f'{{:process {n} :type :{kind} :f :{name} :value {value} :time {(at + late) * 10**6}}}\n'
        for n, (name, value, at) in enumerate(operations)
        for kind, late in (('invoke', 0), ('ok', 1))), encoding='utf-8')
    contains(Picture('leap.edn').words.replace('\u00a0', ' '), '600 ms', '900 ms',
             'Time is not to scale.')


def hidden_faults_keep_their_order_with_roles():
    picture = Picture('primary-backup-lost-write', '--at=1230ms')
    heights = [picture.place(text)[1] for text in ('crash', 'heal the network',
                                                   'primary, epoch 2')]
    assert heights[0] < heights[1] < heights[2] - 14, heights
    # The clock is slowed at 900 ms, before the period of this step.
    texts = Picture('incident-slow-clock', '--view=sequence', '--at=1401ms', '--size=1280x720',
                    '--text-size=14').texts
    assert not any(re.fullmatch(r'9\d\d\S* ms', text) for text in texts), texts


def a_pending_operation_has_an_open_bar():
    for name, time, is_open in (('incident-hub-partition', '5900ms', True),
                                ('primary-backup-lost-write', '1230ms', False)):
        picture = Picture(name, '--view=sequence', f'--at={time}', '--size=1280x720',
                          '--text-size=14')
        tap.same(any(re.match(r'\S+: write', outline.findtext(SVG + 'title', ''))
                     for outline in picture.root.iter(SVG + 'path')), is_open)


def roles_last_until_the_end_of_a_step():
    """D suspects A from 27.83 s until after 29.4 s, and the picture ends at 30 s."""
    picture = Picture('swim-slow-ears', '--view=sequence', '--at=30s', '--size=1280x720',
                      '--text-size=14')
    lane = picture.place('D')[0] / picture.scale
    row = picture.place('suspects A')[1] / picture.scale
    heights = [float(strip.get('height')) for strip in picture.root.iter(SVG + 'rect')
               if strip.findtext(SVG + 'title') == 'suspecting'
               and abs(float(strip.get('x')) - lane) < 20 and float(strip.get('y')) > row - 6]
    assert heights and max(heights) > 8, heights


def stored_captions_are_for_their_run():
    source = healed_cluster(figures=[{'name': 'default', 'caption': 'Blue wins.',
                                      'at': ['500ms', '2s'], 'captions': ['Split.', 'All blue.']}])
    contains(Picture(source).words, 'Blue wins.', 'All blue.')
    for options in ((), ('--figure=default',)):
        words = Picture(source, '--set=script.2.value=green', *options).words
        assert 'blue' not in words.lower(), words


def panels_leave_no_gaps():
    logs = Picture('raft-log-repair', '--view=logs', '--at=0ms,1300ms')
    assert logs.size[1] < 600, logs.size
    contains(logs.words, 'was term 6')
    grid = Picture('replicated-last-by-lamport', '--at=700ms,1100ms,3s')
    a, b, c = (grid.place(name)[0] for name in ('(a)', '(b)', '(c)'))
    assert abs(c - (a + b) / 2) < 2, (a, b, c)


def excerpt_names_the_steps_that_it_draws():
    for size in 14, 20, 32, 40:
        part = Picture(mermaid('steps.mmd', 40), f'--text-size={size}', '--size=1280x720',
                       '--hide=title,verdict')
        drawn = [int(text[1:]) + 1 for text in part.texts if re.fullmatch(r'm\d+', text)]
        last = int(re.search(r'from step 1 to step (\d+) fits', part.err)[1])
        tap.same('right side is cut off' in part.err, size > 20)
        assert last == max(drawn) or size > 20, (last, drawn)


def pending_operations_end_at_the_moment():
    events = [(0, 'invoke', 'enqueue', 7), (1, 'invoke', 'dequeue', 'nil'),
              (0, 'ok', 'enqueue', 7), (1, 'ok', 'dequeue', 7)]
    Path('queue.edn').write_text(''.join('{:process %s, :type :%s, :f :%s, :value %s}\n' % event
                                         for event in events), encoding='utf-8')
    picture = Picture('queue.edn', '--at=2,4')
    tap.same([text for text in picture.texts if 'queue' in text],
             ['enqueue 7', 'dequeue', 'enqueue 7', 'dequeue → 7'])
    # An open outline runs from its end to the call and back.
    ends = [float(end) for end in
            re.findall(r'd="M([\d.]+) (?:\S+ ){6}[\d.]+L\1 [\d.]+"', picture.source)]
    assert len(ends) == 2 and ends[0] == ends[1] < 0.7 * 1280 / picture.scale, ends


def small_pictures_keep_their_diagram():
    logs = Picture('raft-figure-8', '--figure=overwritten', '--size=700x370', '--text-size=16')
    assert 'S5' in logs.texts and 'leader' not in logs.texts, logs.texts
    contains(logs.err, 'no room for the legend')
    states = Picture('raft-leader-crash', '--view=states', '--size=600x300', '--text-size=16',
                     '--hide=title,legend,counts,cards,narration')
    contains(states.source, 'initial state')
    assert 'does not fit' not in states.err, states.err
    # This machine reaches beyond the page.
    contains(Picture('swim-same-identity', '--view=states', '--size=700x220', '--text-size=14').err,
             'no room for the start arrow', 'the diagram does not fit')


def figure_panels_start_with_the_run():
    picture = Picture('raft-stale-read', '--view=figure', '--at=400ms,600ms', '--hide=narration')
    tap.same(picture.texts.count('write x = 1'), 2)


def legend_of_panels_has_what_they_use():
    assert 'overwritten' not in Picture('raft-figure-8', '--view=logs', '--at=0ms,61ms').texts
    assert 'overwritten' in Picture('raft-figure-8', '--view=logs', '--at=0ms,480ms').texts


def only_a_held_broadcast_has_notes_of_delivery():
    for view in 'figure', 'sequence', 'space-time':
        plain = Picture('causal-broadcast-restart', '--view', view, '--hide=narration').words
        assert 'two' in plain and 'delivers “' not in plain, plain
        held = Picture('course/reply-first', '--view', view, '--hide=narration').words
        assert 'delivers “Noon?”' in held and 'delivers “Fine!”' in held, held


def commit_after_a_timeout_is_named():
    words = Picture('three-phase-commit-partition', '--view=states', '--at=300ms').words
    assert 'timeout ×1' in words and 'all ACK ×1' not in words, words


def excerpt_has_the_writes_that_it_reads():
    def pair(process, kind, value):
        return [f'{{:process {process}, :type :{end}, :f :{kind}, :value {value}}}'
                for end in ('invoke', 'ok')]

    read = pair(0, 'read', 777)
    lines = [read[0], *(line for i in range(60) for line in pair(1, 'write', i)),
             *pair(1, 'write', 777), read[1]]
    Path('long.edn').write_text('\n'.join(lines), encoding='utf-8')
    words = Picture('long.edn', '--model=linearizable').words
    assert 'write' in words and ('read → 777' not in words or 'write 777' in words), words
    assert 'explains all' in Picture('long.edn', '--model=sequential').words


def logs_are_compared_whole():
    def ending(*sends):
        script = [{'at': f'{at}ms', 'do': 'broadcast', 'node': node, 'value': value}
                  for at, node, value in sends]
        Path('logs.json').write_text(json.dumps({
            'quorate': 1, 'protocol': 'causal-broadcast', 'until': '4s', 'nodes': ['A', 'B'],
            'script': script}), encoding='utf-8')
        return Picture('logs.json').words

    contains(ending((50, 'A', 'p'), (50, 'B', 'q')), 'in different orders')
    assert 'every running node' not in ending((50, 'A', 'p'), (50, 'B', 'p'))
    tail = ((100 + 30 * i, 'A', 'z') for i in range(20))
    assert 'every running node' not in ending((50, 'A', 'p'), (50, 'B', 'q'), *tail)


def operation_keeps_its_remark_in_little_room():
    picture = Picture('primary-backup-idle-lag', '--view=network', '--size=1280x720',
                      '--text-size=14', '--at=1501ms')
    contains(picture.words, 'read x', 'stale by')
    assert 'no room' not in picture.err, picture.err


def lost_request_keeps_its_name_on_one_line():
    script = [{'at': '1ms', 'do': 'partition', 'groups': [['alice'], ['A', 'B']]},
              {'at': '10ms', 'do': 'read', 'client': 'alice', 'key': 'x'}]
    Path('lost.quorate.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'primary-backup', 'until': '50ms', 'script': script,
        'nodes': [{'id': 'A'}, {'id': 'B'}], 'clients': [{'id': 'alice', 'at': 'A'}],
    }), encoding='utf-8')
    for width in (340, 420, 600):
        texts = Picture('lost.quorate.json', '--view=sequence', f'--size={width}x400').texts
        assert any(text.startswith('read x') for text in texts), texts


def sloped_arrows_have_horizontal_labels():
    Path('race.mmd').write_text('\n'.join([
        'sequenceDiagram', 'A->>C: first write', '%% quorate: arrives after 4',
        'A->>C: second write', '%% quorate: arrives after 2', 'C->>A: crossing request',
        '%% quorate: arrives after 1', *['B->>C: ping'] * 7]), encoding='utf-8')
    picture = Picture('race.mmd')
    for text in ('first write', 'second write', 'crossing request'):
        assert 'rotate' not in picture.elements[picture.texts.index(text)].get('transform', '')


def only_the_wrong_operation_has_a_red_number():
    Path('notes.mmd').write_text('\n'.join([
        'sequenceDiagram', 'Note over Alice: invoke write key=x value=1', 'Alice->>A: set',
        'Note over Alice: return ok', 'Note over Bob: invoke read key=x initial=0', 'Bob->>B: get',
        'Note over Bob: return ok result=0']), encoding='utf-8')
    picture = Picture('notes.mmd', '-m', 'linearizable')
    last_note = picture.texts.index('return ok result=0')
    assert picture.texts.index('1') > last_note, picture.texts
    badges = [group[0].get('class') for group in picture.root.iter(SVG + 'g')
              if len(group) == 2 and group[1].text in ('1', '2')]
    assert len(set(badges)) == 2, badges


def figure_view_ends_at_the_time():
    words = 'raft-stale-read', '--view=figure'
    for times, n_reads in (('1.3s', 0), ('1.3s,1.7s', 1)):
        tap.same(Picture(*words, '--at', times).words.count('✗ read x → 1'), n_reads)
    # The last caption is about a later read.
    for end, read in ('1.7s', '>✗ read x → 1<'), ('2.5s', '>read x → 2<'):
        frames = cli('export', *words, '--frames', '--duration=1s', '--rate=1', '--to', end,
                     '-o', 'f.svg').out
        tap.same([Path(path).read_text(encoding='utf-8').count(read)
                  for path in frames.split()], [0, 1])


def svg_has_no_pixel_limit():
    source = mermaid('huge.mmd', 20000)
    for words in ((), ('--all',)):
        out = cli('export', source, '--view=sequence', *words, '-o', '-').out
        tap.same(len(set(re.findall(r'>(m\d+)</text>', out))), 20000)
    contains(cli('export', source, '--view=sequence', '--all', '-o', 'huge.png', status=1).err,
             'megapixels')


def stored(*figures):
    return write_variant('stored.json', FIGURE_8, figures=figures)


def stored_figure_equals_its_options(figure, words):
    source = stored({'name': 'other'}, {'name': 'own', **figure})
    tap.same(Picture(source, '--figure=own').source, Picture(source, *words.split()).source)


def options_override_a_stored_figure():
    picture = Picture('raft-figure-8', '--figure=overwritten')
    contains(picture.words, 'S1 has replicated entry 2, from term 2, only to S2.')
    changed = Picture('raft-figure-8', '--figure=overwritten', '--title=Mine', '--at=0ms,61ms')
    assert 'Mine' in changed.texts and '(c)' not in changed.texts
    assert 'from term 2, only' not in changed.words
    source = stored({'name': 'bare', 'title': 'Shown', 'hide': ['title']})
    assert 'Shown' not in Picture(source, '--figure=bare').texts
    assert 'Shown' in Picture(source, '--figure=bare', '--hide=').texts
    other = Picture('raft-figure-8', '--figure=overwritten', '--set=network.latency=3ms')
    assert 'only to S2' not in other.words and 'written for another run' in other.err


def bad_option_is_refused(words, message):
    contains(cli('export', *words.split(), '-o', 'no.png', status=2).err, message)
    assert not Path('no.png').exists()


def bad_figure_is_located(figure, pointer, message):
    result = cli('validate', stored({'name': 'good'}, {'name': 'bad', **figure}), status=1)
    assert re.search(rf'stored\.json:1:\d+: /figures/1/{pointer}', result.out + result.err), \
        result.out + result.err
    contains(result.out + result.err, message)


def every_view_and_theme_can_be_stored():
    for key in ('view', 'theme'):
        offered = re.findall(r'^\S+', cli('--complete', 'export', '--' + key, '').out, re.M)
        result = cli('validate', stored({'name': 'bad', key: 'zzzzzzzzzzzz'}), status=1)
        contains(result.out + result.err, *offered)


def figures_do_not_change_the_run():
    def digest(source):
        return cli('run', source, '--format=json').json['digest']
    tap.same(digest(stored({'name': 'a', 'only': 'key:unheard-of'})), digest(stored()))


def conclusion_stands_for_the_expected_run(name):
    point = 'This is the point.'
    original = DATA / 'scenarios' / f'{name}.quorate.json'
    source = write_variant('concluded.json', original, conclusion=point)
    assert point in Picture(source).texts
    tap.same(*(cli('run', each, '-fjson').json['digest'] for each in (source, original)))
    for option in ('--set=script=[]', '--hide=verdict'):
        assert point not in Picture(source, option).words, option
    source = write_variant('silent.json', original, conclusion=point, story=[])
    assert point in Picture(source).texts
    assert point not in Picture(source, '--set=script=[]').words


def conclusion_hides_no_unexpected_violation():
    source = write_variant('surprise.json', DATA / 'scenarios' / 'bully-partition.quorate.json',
                           conclusion='All is well.', expect=[])
    words = Picture(source).words
    assert 'All is well.' not in words and 'D and B both acted as leader' in words, words


def focus_recalls_earlier_matches():
    def words(*focus):
        story = [{'at': '400ms', 'text': 'One.'}, {'at': '900ms', 'text': 'Two.', 'focus': focus}]
        Path('f.json').write_text(json.dumps({
            'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': ['A', 'B', 'C'],
            'story': story, 'network': {'latency': '10ms'}, 'clients': [{'id': 'ann', 'at': 'A'}],
            'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}] + [
                {'at': f'{n}00ms', 'do': 'write', 'client': 'ann', 'key': key, 'value': '1'}
                for n, key in ((1, 'x'), (2, 'y'))]}), encoding='utf-8')
        return Picture('f.json', '--view=sequence', '--at=900ms', '--size=1280x720').words

    assert 'vote granted' not in words() and 'write y' not in words(), words()
    contains(words('kind:RequestVoteReply'), 'vote granted')
    contains(words('kind:write'), 'write y = 1')
    assert 'write x' not in words('kind:write'), words('kind:write')


def unmatched_focus_is_reported():
    story = [{'at': '12ms', 'text': 'One.', 'focus': ['kind:RequestVote', 'kind:AppendEntries']},
             {'at': '100ms', 'text': 'Two.', 'focus': ['kind:RequestVote', 'hartbeat']},
             {'at': '900ms', 'text': 'Three.', 'focus': ['kind:RequestVote', 'kind:AppendEntries']}]
    Path('f.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': ['A', 'B', 'C'], 'story': story,
        'network': {'latency': '10ms'},
        'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}]}),
        encoding='utf-8')
    tap.same([(each['id'], each['pointer'])
              for each in cli('run', 'f.json', '-fjson').json['warnings']],
             [('unmatched-focus', '/story/0/focus/1'), ('unmatched-focus', '/story/1/focus/1')])
    contains(Picture('f.json').err, 'f.json:1:', '“hartbeat” matches nothing')
    contains(cli('run', 'f.json', '--seed=9').err, '“hartbeat” matches nothing')


def command_has_a_label(protocol, command, label):
    Path('c.json').write_text(json.dumps({
        'quorate': 1, 'protocol': protocol, 'until': '1s', 'nodes': ['A', 'B', 'C'],
        'script': [{'at': '10ms', 'node': 'A', **command}]}), encoding='utf-8')
    for words in (label):
        contains(cli('convert', 'c.json', '-fmermaid', f'--only="{words}"').out, f': {label}\n')


def passing_history_shows_successes(n_failures):
    lines = [f'9 :invoke :write {i}\n9 :fail :write {i}' for i in range(100, 150)]
    for i in range(30):
        lines += [f'0 :invoke :write {i}\n1 :invoke :read nil\n0 :ok :write {i}\n1 :ok :read {i}',
                  *['9 :invoke :write 99\n9 :fail :write 99'] * n_failures]
    Path('h.txt').write_text('\n'.join(lines) + '\n', encoding='utf-8')
    words = Picture('h.txt').words
    contains(words, 'read → 0', 'read → 2')
    assert 'process 9' not in words, words
    tap.same('Failed operations are left out' in words, n_failures > 0)


def labels_tell_identities_apart():
    contains(cli('convert', 'replicated-new-id', '-fmermaid', '--all').out, 'A = 3, new A = 1')
    contains(cli('convert', 'incident-probes-blocked', '-fmermaid', '--all').out,
             'A failed (generation 2)')


def range_tells_only_what_is_known_in_it():
    for start, told in (('50ms', 'vote YES'), ('1ms', 'write x = 1 (pending)')):
        words = Picture('two-phase-commit-coordinator-crash', '--seed=5', '--from', start,
                        '--to=500ms').words.replace('\xa0', ' ')
        contains(words, 'crashed', told)
        assert 'does not learn' not in words and ('20.5 ms' not in words or start == '1ms'), words


def matches_are_the_subject():
    whole = Picture('bully-election', '--only=from:B')
    tap.same((whole.texts.count('Election'), whole.texts.count('Answer')), (2, 2))
    part = Picture('bully-election', '--only=from:B', '--from=300ms', '--to=340ms')
    contains(part.words, 'Not drawn in this period: 6 messages')
    assert 'sends' not in part.words and 'restarts' not in part.words, part.words
    lost = Picture('raft-stale-read', '--seed=77', '--only=lost', '--keep-captions')
    assert 'operations' not in lost.err and 'alice' not in lost.words, lost.err
    assert lost.size[1] > 720 and 'warning' not in lost.err, lost.err


def history_keeps_to_its_range():
    Path('long.txt').write_text(''.join(
        f'{i % 3} :invoke :write {1000 + i}\n{i % 3} :ok :write {1000 + i}\n' for i in range(90)),
        encoding='utf-8')
    for first, last in ((20, 24), (20, 37)):
        words = Picture('long.txt', f'--from={2 * first + 1}', f'--to={2 * last + 2}').words
        tap.same({int(value) - 1000 for value in re.findall(r'1\d{3}', words)},
                 set(range(first, last + 1)))


def takeover_follows_the_repair():
    Path('late.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'multi-paxos', 'seed': 137, 'until': '3s',
        'nodes': {'count': 4, 'prefix': 'N'}, 'clients': [{'id': 'ann', 'at': 'N1'},
                                                          {'id': 'ben', 'at': 'N3'}],
        'script': [{'at': '600ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': '1'},
                   {'at': '900ms', 'do': 'partition', 'groups': [['N1'], ['N2', 'N3', 'N4']]},
                   {'at': '1600ms', 'do': 'write', 'client': 'ben', 'key': 'x', 'value': '2'},
                   {'at': '2s', 'do': 'heal'}]}), encoding='utf-8')
    words = Picture('late.json').words
    contains(words, 'partition', 'leader, ballot 21')
    assert 'after a partition' not in words and 'holds for' not in words, words


def one_round_stands_for_all():
    Path('calm.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'phi-accrual', 'nodes': ['A', 'B', 'C'], 'until': '1s'}),
        encoding='utf-8')
    words = Picture('calm.json').words
    assert 1 <= words.count('heartbeat') <= 3 and 'Not drawn' in words, words


def picture_supports_its_sentence():
    both = Picture(DATA / 'scenarios' / 'course' / 'keep-both.quorate.json', '--seed=28408')
    contains(both.words, 'as siblings at 4.31 s: “Monday | Sunday”', 'picnic → Monday | Sunday')
    tap.same(both.texts.count('picnic = Friday'), 2)
    contains(Picture('two-phase-commit-write-skew', '--model=snapshot-isolation').words,
             'write cash', 'write card')
    Path('swim.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'swim', 'nodes': {'count': 14, 'prefix': 'n'}, 'until': '20s',
        'script': [{'at': '1s', 'do': 'crash', 'node': 'n5'}]}), encoding='utf-8')
    contains(Picture('swim.json').words, '13 of 14 nodes updated')


sys.exit(run_claims('/app/figure-options', [
    *((default_figure_is_a_slide, source) for source in ('two-phase-commit', 'stale-read.edn')),
    text_follows_the_page_and_the_option, title_and_caption_can_be_replaced_and_hidden,
    long_caption_is_wrapped_or_reported,
    no_figure_names_its_file, short_diagram_uses_its_page,
    fixed_text_shows_a_part_and_says_so, moment_on_a_page_has_its_whole_narration,
    background_is_white_or_absent,
    *((panels_are_lettered_and_captioned, view)
      for view in ('logs', 'network', 'sequence', 'space-time', 'states', 'history')),
    panels_of_changing_logs_stand_in_one_row, panels_count_what_they_leave_out,
    panels_report_shapes_that_they_clip, an_excerpt_without_counts_is_reported,
    moments_report_what_is_cut_off, spread_panels_account_for_crashed_nodes,
    captions_of_one_moment_stay_separate_sentences,
    other_outputs_need_no_view, animation_without_times_counts_steps, svg_has_no_pixel_limit,
    history_without_times_counts_steps, steps_select_a_part_of_a_run_without_times,
    counts_cover_the_drawn_period, captions_do_not_outlive_their_times,
    operation_keeps_its_remark_in_little_room, lost_request_keeps_its_name_on_one_line,
    sloped_arrows_have_horizontal_labels, only_the_wrong_operation_has_a_red_number,
    (bad_option_is_refused, 'raft-figure-8 --at=2', 'is not a time'),
    figure_view_ends_at_the_time, (stored_figure_equals_its_options, {}, ''),
    (stored_figure_equals_its_options,
     {'view': 'sequence', 'from': '100ms', 'to': '200ms', 'only': 'kind:RequestVote',
      'hide': ['axis', 'counts'], 'size': 'a4', 'text-size': 13, 'theme': 'dark',
      'transparent': True, 'title': 'T', 'caption': 'C', 'model': 'linearizable'},
     '--view=sequence --from=100ms --to=200ms --only=kind:RequestVote --hide=axis --hide=counts '
     '--size=a4 --text-size=13 --theme=dark --transparent --title=T --caption=C -m linearizable'),
    (stored_figure_equals_its_options, {'at': '61ms'}, '--at=61ms'),
    (stored_figure_equals_its_options, {'all': True, 'to-scale': True}, '--all --to-scale'),
    options_override_a_stored_figure,
    (bad_option_is_refused, 'raft-figure-8 --hide=title,legnd', '“legnd”; valid parts: ' + PARTS),
    (bad_option_is_refused, 'raft-figure-8 --figure=x', 'valid figures: overwritten'),
    (bad_option_is_refused, 'stale-read.edn --figure=x', 'stores no “figures”'),
    (bad_option_is_refused, 'raft-figure-8 --text-size=nan', 'from 6 to 96'),
    (bad_option_is_refused, 'raft-figure-8 --at=1ms,,2ms', '--at'),
    (bad_option_is_refused, 'raft-figure-8 --at=' + ','.join(['1ms'] * 13), '1 to 12 times'),
    (bad_figure_is_located, {'name': 'good'}, 'name', 'already named'),
    (bad_figure_is_located, {'view': 'spread'}, 'view', 'available views'),
    (bad_figure_is_located, {'hide': ['title', 'zzzzzz']}, 'hide/1', 'lamport'),
    (bad_figure_is_located, {'at': '1ms', 'to': '2ms'}, 'at', 'cannot be combined'),
    (bad_figure_is_located, {'from': '2ms', 'to': '2ms'}, 'to', 'later than'),
    (bad_figure_is_located, {'at': ['1ms', '2ms'], 'captions': ['a']}, 'captions', 'each time'),
    (bad_figure_is_located, {'size': '0x5'}, 'size', 'WIDTHxHEIGHT'),
    (bad_figure_is_located, {'only': 'kind:Nonsense'}, 'only', 'invalid filter'),
    (bad_figure_is_located, {'model': 'linearisable!'}, 'model', 'linearizable'),
    every_view_and_theme_can_be_stored, figures_do_not_change_the_run,
    *((conclusion_stands_for_the_expected_run, name)
      for name in ('two-phase-commit', 'bully-partition', 'best-effort-fill-race')),
    conclusion_hides_no_unexpected_violation, unmatched_focus_is_reported,
    focus_recalls_earlier_matches,
    (command_has_a_label, 'saga', {'do': 'begin'}, 'begin a saga'),
    (command_has_a_label, 'gossip', {'do': 'update', 'key': 'x', 'value': '1'}, 'write x = 1'),
    (command_has_a_label, 'gossip', {'do': 'tell', 'to': 'B'}, 'push updates to B'),
    (command_has_a_label, 'two-phase-commit', {'do': 'begin'}, 'begin transaction'),
    (command_has_a_label, 'raft', {'do': 'add-learner', 'server': 'C'}, 'add learner C'),
    (command_has_a_label, 'raft', {'do': 'skew', 'drift': -0.5}, 'clock drifts by -50 %'),
    a_moment_labels_its_narrated_subject, single_query_is_not_periodic,
    range_shows_no_later_role, range_with_a_violation_is_drawn_from_its_start,
    range_concludes_with_its_own_violation, dropped_message_has_a_caption,
    stale_read_leaves_other_keys_out,
    detection_has_all_its_faults, election_shows_its_requests,
    interrupted_command_is_drawn, early_panel_shows_its_own_log,
    commit_shows_every_key, stale_counter_shows_the_missed_update,
    restart_shows_no_role_of_an_earlier_transaction, coordinator_shows_no_value,
    every_stale_read_is_marked, range_shows_an_operation_that_began_before_it,
    (states_show_all_data_or_none, 'write cash 60, write card 40', []),
    (states_show_all_data_or_none, 'write cash 60', ['cash = –'] + ['cash = 60'] * 3),
    changed_run_loses_its_title_and_summary,
    late_time_shows_the_end,
    space_time_labels_annotated_operations,
    delays_keep_notes_and_labels_clear,
    steps_are_numbered_slides,
    (derived_conclusion_tells_the_data, 'causal-store-conflict', '= “summer-holiday” at'),
    (derived_conclusion_tells_the_data, 'gossip-direct-mail', '4 of 5', 'never reaches D'),
    (derived_conclusion_tells_the_data, 'causal-broadcast-fifo',
     'C delivered “yes” (B:1) at 140 ms, before its causal predecessor “lunch?” (A:1)'),
    (derived_conclusion_tells_the_data, 'vector-clocks-all-keys', 'one of 7 such pairs'),
    replicas_catch_up_after_a_heal, spans_of_several_services_share_lanes,
    a_pending_operation_has_an_open_bar,
    hidden_faults_keep_their_order_with_roles, roles_last_until_the_end_of_a_step,
    a_leap_in_a_history_gets_the_tick, stored_captions_are_for_their_run, logs_are_compared_whole,
    only_a_held_broadcast_has_notes_of_delivery, commit_after_a_timeout_is_named,
    excerpt_has_the_writes_that_it_reads,
    range_tells_only_what_is_known_in_it, matches_are_the_subject,
    history_keeps_to_its_range, takeover_follows_the_repair, one_round_stands_for_all,
    picture_supports_its_sentence, panels_leave_room_for_messages,
    (figure_says, 'replicated-remove-unseen', 'cart = {}'),
    (figure_says, 'raft-permission-withdrawn', 'stale for 89 ms'),
    (figure_says, 'causal-store-transaction', 'access, version 3'),
    panels_leave_no_gaps, excerpt_names_the_steps_that_it_draws,
    pending_operations_end_at_the_moment, small_pictures_keep_their_diagram,
    figure_panels_start_with_the_run, legend_of_panels_has_what_they_use,
    names_that_look_like_labels_stay_whole, write_without_a_quorum_is_not_called_committed,
    labels_tell_identities_apart, stored_default_is_for_the_plain_export,
    (passing_history_shows_successes, 0), (passing_history_shows_successes, 3),
]))
