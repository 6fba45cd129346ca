#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The pace and the sentences of animations, read from their frames and compared with the trace."""

import bisect
import html
import itertools
import json
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import generator
import reel
import tap
import transcript
from command import DATA, cli, contains, run_claims

DIAGRAMS = 'sequence', 'states', 'space-time', 'network'
COMMIT = 'start/two-phase-commit'
GLANCE = 0.4  # s: the least pause at a sentence if a message is in flight
PLAYHEAD = re.compile(r'class="(time-line|background) |<clipPath')


class Film:
    def __init__(self, source, *options):
        self.text = cli('export', source, '--animate', '-o', '-', *options).out
        self.rate, self.frames = reel.read(self.text)
        self.seconds = (len(self.frames) - 1) / self.rate
        self.sentences = [html.unescape(text) for text in
                          re.findall(r'<option value="\d+" data-text="(.*?)"', self.text)]

    def clocks(self):
        """Returns the time of each frame in ns, and how far the clock may have rounded it."""
        texts = [reel.texts(frame[-2:])[-1].removesuffix(' s') for frame in self.frames]
        return ([round(float(text) * 1e9) for text in texts],
                10 ** (9 - len(texts[0].partition('.')[2])) // 2)

    def longest_standstill(self):
        """Only the clock and the playhead, with its label and its veil, may change in one."""
        def content(frame):
            return [piece for before, piece in zip([('',), *frame], frame[:-2])
                    if not PLAYHEAD.search(piece[0]) and 'class="time-line' not in before[0]]

        return max(len(list(same)) for _, same in
                   itertools.groupby(map(content, self.frames))) / self.rate


def subject_flights(path):
    """Returns the periods of the messages that lead from a client's last attempt to its result.
    ui/export/test-timetable.c checks the rest of the subject."""
    every = cli('run', path, '--events=all', '-f', 'json', status=(0, 3, 4)).json['events']
    subject = set()
    for event in every:
        step = event if event['kind'] == 'return' else {}
        while 'cause' in step and step['kind'] != 'timeout' and not (
                step['kind'] == 'send' and step['at'] == event['at']):
            subject.add(step['event'])
            step = every[step['cause']]
    return {(every[event['cause']]['time'], event['time']) for event in every
            if event['kind'] == 'deliver' and event['event'] in subject}


def is_short(scenario):
    return 'chaos' not in scenario and 'workload' not in json.dumps(scenario.get('clients'))


def generated_runs_keep_moving_and_show_their_messages():
    def holds(case):
        if not is_short(case.scenario):
            return 0
        flights = [(sent, ended) for sent, ended in subject_flights(case.path) if sent < ended]
        for view in sorted(set(DIAGRAMS) & set(cli('views', case.path).out.split())):
            film = Film(case.path, '--view', view)
            times, rounding = film.clocks()
            assert times == sorted(times) and film.longest_standstill() <= 3, view
            # States draws no messages, so it does not wait for them.
            for sent, ended in flights if view != 'states' else []:
                n_frames = (bisect.bisect_left(times, ended - rounding)
                            - bisect.bisect_right(times, sent + rounding))
                # The clock cannot tell whether a frame lies within a shorter flight.
                assert n_frames >= 0.3 * film.rate or ended - sent < 8 * rounding, (view, sent)
        return len(flights)

    assert sum(generator.check(holds, 10, 147)) > 0


def commit_is_told_and_ends_with_its_finding():
    """Nothing happens after 105 ms, however long the run is."""
    short, long = (Film(COMMIT, '--view=sequence', f'--set=until={until}')
                   for until in ('120ms', '10m'))
    transcript.check_list(
        'two-phase-commit', 'sentences', short.sentences,
        '20 ms, alice, write x = 1', '25 ms, C, vote, T1, 2', '45 ms, P1, YES, P2',
        '65 ms, C commits, T1, 2 of 2', '70 ms, alice, write x = 1, 50 ms',
        '85 ms, P1 commits, T1, from C, P2', 'T1, commit, C, P1, P2')
    tap.same((long.sentences, long.seconds), (short.sentences, short.seconds))
    times, _ = short.clocks()
    said = [short.sentences[3] in reel.texts(frame) for frame in short.frames]
    tap.same(times[said.index(True)], 65_000_000)
    # The decision stands still briefly, and is read while its messages travel.
    assert times.count(65_000_000) >= GLANCE * short.rate and sum(said) >= 2 * short.rate
    assert sum(time > 105_000_000 for time in times) <= 3.1 * short.rate


def idle_heartbeats_do_not_delay_the_end():
    short, long = (Film('start/raft', '--view=states', '--rate=10', f'--set=until={until}')
                   for until in ('600ms', '30m'))
    assert long.seconds < short.seconds + 2, long.seconds


def duration_scales_the_pace():
    slow, fast = (Film(COMMIT, *options).clocks()[0] for options in
                  (['--duration=20s', '--rate=5'], ['--duration=5s', '--rate=20']))
    tap.same((len(slow), len(fast)), (101, 101))
    assert all(abs(one - other) <= 1_000_000 for one, other in zip(slow, fast))
    assert slow.count(65_000_000) > 100 * GLANCE / Film(COMMIT).seconds


def frames_keep_their_count_and_size_and_have_the_title():
    paths = cli('export', COMMIT, '--frames', '--title=Mine <1>', '--caption=Below',
                '-o', 'f.svg').out.split()
    tap.same(paths, [f'f-{number:03}.svg' for number in range(1, 302)])
    texts = [Path(path).read_text(encoding='utf-8') for path in paths]
    for text in texts:
        contains(text, 'width="960" height="600"', '>Mine &lt;1&gt;</text>', '>Below</text>')
    assert sum('>0.065 s<' in text for text in texts) > 300 * GLANCE / Film(COMMIT).seconds
    assert 'Two-phase commit' not in reel.texts(Film(COMMIT, '--hide=title').frames[0])


def hidden_sentences_take_no_time():
    for option in '--hide=narration', '--hide=verdict', '--only=kind:PREPARE':
        film = Film(COMMIT, '--view=sequence', option)
        tap.same(film.sentences, [])
        assert film.longest_standstill() < 1.5, option


def exercise_keeps_its_answer_hidden():
    sources = tap.sample(sorted(DATA.glob('scenarios/**/task-*.quorate.json')), 4)
    assert sources
    for source in sources:
        steps = json.loads(source.read_bytes()).get('story', [])
        tap.same(len(Film(source, '--rate=1').sentences), len(steps))


def narration_stays_long_enough_to_read():
    """Readers manage about 20 letters a second at the most."""
    film = Film('raft-election', '--rate=10')
    starts = [*map(int, re.findall(r'<option value="(\d+)" data-text', film.text)),
              len(film.frames)]
    assert len(film.sentences) > 2
    for text, start, end in zip(film.sentences, starts, starts[1:]):
        assert (end - start) / film.rate >= len(text) / 20, text


def range_without_a_subject_shows_its_routine():
    """A heartbeat and its reply take 20 ms each."""
    film = Film('start/raft', '--set=until=2s', '--from=1s', '--to=1.2s')
    assert film.seconds > 4 * 0.3 + 1 and film.longest_standstill() <= 3, film.seconds


def long_runs_are_condensed():
    Path('load.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'quorum-store', 'until': '30s', 'nodes': 3,
        'clients': [{'id': 'app', 'workload': {'rate': '8/s'}}],
        'script': [{'at': '15s', 'do': 'crash', 'node': 'n1', 'lasts': '2s'}]}))
    Path('long.mmd').write_text('sequenceDiagram\n' + 'A->>B: m\n' * 1000)
    for source in 'load.json', 'long.mmd':
        assert 20 < Film(source, '--rate=1').seconds <= 95, source
    for options in [], ['--from=25s']:
        assert 20 < Film('load.json', '--rate=1', '--view=sequence', *options).seconds <= 95


def delivered_messages_leave_the_graph():
    for source, name in (COMMIT, '>PREPARE<'), ('start/gossip', '>Push'):
        paths = cli('export', source, '--view=network', '--frames', '--rate=4', '-o',
                    'f.svg').out.split()
        counts = [Path(path).read_text(encoding='utf-8').count(name) for path in paths]
        assert max(counts) > 0 and counts[-1] == 0, counts


def every_lane_is_in_sight():
    names = {f'N{number}' for number in range(1, 13)}
    Path('many.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'until': '700ms', 'nodes': sorted(names),
        'clients': [{'id': 'alice'}],
        'script': [{'at': '10ms', 'do': 'fire', 'node': 'N1', 'timer': 'election'},
                   {'at': '400ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1}]}))
    for view, options in itertools.product(('space-time', 'sequence', 'monitor'),
                                           ([], ['--size=640x400'], ['--all'])):
        for path in cli('export', 'many.json', '--view', view, *options, '--frames', '--rate=1',
                        '--duration=2s', '-o', 'lanes.svg').out.split():
            root = ElementTree.parse(path).getroot()
            _, _, width, height = map(float, root.get('viewBox').split())
            seen = {words for text in root.iter('{http://www.w3.org/2000/svg}text')
                    if 0 < float(text.get('x')) < width and 0 < float(text.get('y')) < height
                    for words in text.itertext()}
            assert names <= seen, (view, options, names - seen)


def excerpt_tells_only_what_it_draws():
    """The figure has the crash and a few of the writes after it."""
    Path('writes.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'raft', 'until': '6s', 'nodes': ['A', 'B', 'C'],
        'clients': [{'id': 'alice'}],
        'script': [{'at': '20ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},
                   {'at': '1500ms', 'do': 'crash', 'node': 'A', 'lasts': '1500ms'},
                   *({'at': f'{200 + 250 * value}ms', 'do': 'write', 'client': 'alice',
                      'key': 'x', 'value': value} for value in range(20))]}))
    film = Film('writes.json', '--rate=2')
    drawn = {value for frame in film.frames for text in reel.texts(frame)
             for value in re.findall(r'^write x = (\d+)', text)}
    told = set(re.findall(r'x = (\d+)', ' '.join(film.sentences[:-1])))
    assert told and told <= drawn and len(drawn) < 10, (told, drawn)
    tap.same(film.sentences[0], '1.5 s · A crashes.')
    contains(' '.join(film.sentences), 'starts an election', 'becomes leader', 'A restarts')
    contains(film.sentences[-1], 'A was down for 1.5 s')
    assert film.clocks()[0][0] > 1e9 and film.longest_standstill() <= 3


def high_rate_shortens_instead_of_failing():
    Path('long.mmd').write_text('sequenceDiagram\n' + 'A->>B: m\n' * 130)
    contains(cli('export', 'long.mmd', '--animate', '--rate=120', '--size=200x200', '-o', '-').out,
             'max="9998"')


sys.exit(run_claims('/app/animation-pace', [
    generated_runs_keep_moving_and_show_their_messages,
    commit_is_told_and_ends_with_its_finding,
    idle_heartbeats_do_not_delay_the_end,
    duration_scales_the_pace,
    frames_keep_their_count_and_size_and_have_the_title,
    hidden_sentences_take_no_time,
    exercise_keeps_its_answer_hidden,
    narration_stays_long_enough_to_read,
    range_without_a_subject_shows_its_routine,
    long_runs_are_condensed,
    delivered_messages_leave_the_graph,
    every_lane_is_in_sight,
    excerpt_tells_only_what_it_draws,
    *tap.full_only(high_rate_shortens_instead_of_failing),
]))
