#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""GIF files, as ImageMagick decodes them."""

import shutil
import subprocess
import sys
from pathlib import Path

import generator
import pixels
import tap
from command import cli, contains, run_claims

COMMIT = 'start/two-phase-commit'
# Other programs are named convert too, so mogrify shows that ImageMagick 6 is installed.
MAGICK = shutil.which('magick') or (shutil.which('mogrify') and shutil.which('convert'))


def magick(*words):
    if MAGICK is None:
        raise tap.Skip('ImageMagick is not installed')
    return subprocess.run([MAGICK, *words], stdout=subprocess.PIPE, check=True).stdout


def delays(path):
    """In hundredths of a second."""
    return [*map(int, magick('-ping', path, '-format', '%T ', 'info:').split())]


def assert_has_the_frames(source, *options, size=(480, 320)):
    options = *options, '--size=%dx%d' % size, '--duration=2s', '--rate=10'
    cli('export', source, *options, '-o', 'run.gif')
    paths = cli('export', source, *options, '--frames', '-o', 'frame.png').out.split()
    tap.same(delays('run.gif'), [10] * 21)
    tap.same(magick('run.gif[0]', '-format', '%w %h', 'info:'), b'%d %d' % size)
    magick('run.gif', '-coalesce', '+adjoin', 'decoded-%d.ppm')
    for number, path in enumerate(paths):
        worst, mean = map(float, magick(
            f'decoded-{number}.ppm', path, '-compose', 'difference', '-composite',
            '-format', '%[max] %[mean]', 'info:').split())
        # Of 65535. A shift by a pixel or a missing letter differs by ten times as much.
        assert worst <= 16 * 257 and mean <= 0.5 * 257, (path, worst, mean)


def starter_has_the_pictures_of_its_frames(case):
    assert_has_the_frames(*case.split(), size=(720, 480))


def generated_runs_have_the_pictures_of_their_frames():
    def holds(case):
        views = cli('views', case.path).out.split()
        assert_has_the_frames(case.path, '--view', views[case.seed % len(views)],
                              '--theme', ('light', 'dark')[case.seed % 2])

    generator.check(holds, 1, 21)


def moving_shapes_leave_no_trail():
    options = COMMIT, '--view=network', '--size=480x320', '--duration=3s', '--rate=10'
    cli('export', *options, '-o', 'run.gif')
    last = cli('export', *options, '--frames', '-o', 'trail.png').out.split()[-1]
    found = magick('run.gif', '-coalesce', '-delete', '0--2', '-depth', '8', 'rgb:')
    expected = magick(last, '-depth', '8', 'rgb:')
    area = expected[:3] * 15
    middles = [at + 21 for at in range(0, len(expected), 3) if expected.startswith(area, at)]
    assert len(middles) > 10_000
    tap.same({found[at:at + 3] for at in middles}, {expected[:3]})


def pause_is_one_frame_and_the_loop_is_endless():
    data = cli('export', COMMIT, '--view=sequence', '-f', 'gif', '-o', '-').bytes
    cli('export', COMMIT, '--view=sequence', '--animate', '-o', 'RUN.GIF')
    assert data == Path('RUN.GIF').read_bytes() and data.startswith(b'GIF89a')
    assert b'NETSCAPE2.0\x03\x01\x00\x00' in data
    times = sorted(delays('RUN.GIF'))
    assert times[0] == 5 and 40 <= times[-2] and 200 <= times[-1] <= 300, times


def delays_add_up_to_the_duration():
    cli('export', COMMIT, '--duration=2s', '--rate=30', '--scale=0.1', '-o', 'run.gif')
    times = delays('run.gif')
    tap.same((len(times), sum(times[:-1]), set(times)), (61, 200, {3, 4}))
    tap.same(magick('run.gif[0]', '-format', '%w %h', 'info:'), b'96 60')


def frames_have_the_requested_size():
    sizes = {'slide': (1600, 900), '1920x1080': (1920, 1080), '1280x720': (1280, 720),
             '1366x768': (1366, 768), '1001x563': (1001, 563)}
    for size, expected in sizes.items():
        options = 'start/raft', '--size', size, '--duration=1s', '--rate=1'
        frames = cli('export', *options, '--frames', '-o', 'sized.png').out.split()
        tap.same({pixels.size(frame) for frame in frames}, {expected})
        cli('export', *options, '-o', 'sized.gif')
        tap.same(magick('sized.gif[0]', '-format', '%w %h', 'info:'), b'%d %d' % expected)


def what_a_gif_cannot_hold_is_refused():
    Path('old.gif').write_bytes(b'old')
    for status, word, *options in [
            (2, '--frames', '--frames'), (2, '--rate', '--steps', '--rate=5'),
            (2, '--what-if', '--what-if'),
            (2, '--at', '--at=1ms'), (2, '--pages', '--pages'), (2, 'at most 50', '--rate=51'),
            (1, 'nothing to play', '--from=1s'), (1, 'too large', '--scale=100'),
            (1, 'limit is 9999', '--duration=600s')]:
        contains(cli('export', COMMIT, *options, '-o', 'old.gif', status=status).err, word)
    contains(cli('export', 'course', '-o', 'old.gif', status=2).err, 'must name a folder')
    tap.same(Path('old.gif').read_bytes(), b'old')
    contains(cli('export', COMMIT, '--transparent', '--duration=1s', '-o', 'new.gif').err,
             '--transparent has no effect')


sys.exit(run_claims('/app/gif', [
    (starter_has_the_pictures_of_its_frames, 'start/gossip --view=network'),
    *tap.full_only(*[(starter_has_the_pictures_of_its_frames, case) for case in (
        'start/raft --view=states --theme=dark', COMMIT + ' --view=sequence --title=Mine',
        'start/vector-clocks --view=space-time')]),
    generated_runs_have_the_pictures_of_their_frames,
    moving_shapes_leave_no_trail,
    pause_is_one_frame_and_the_loop_is_endless,
    delays_add_up_to_the_duration,
    frames_have_the_requested_size,
    what_a_gif_cannot_hold_is_refused,
]))
