#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""All commands read inputs, write outputs and take options in the same way."""

import gzip
import json
import os
import re
import shutil
import sys
from pathlib import Path

from command import DATA, cli, contains, run_claims, write_variant
from tap import same

REFUSAL = 'refusing to overwrite an input'
BREAKABLE = ['--set', 'fault=forget-vote', '--runs', '400']
WRITERS = {
    'check': ['-o'],
    'convert': ['-o'],
    'export': ['--view', 'history', '-f', 'svg', '-o'],
    'run': ['--save'],
    'script': ['-o'],
    'search': [*BREAKABLE, '-o'],
    'spectrum': ['--seeds', '1', '-f', 'svg', '-o'],
}
RUNNERS = {
    'check': ['-o', '-'],
    'convert': [],
    'export': ['--view', 'sequence', '-o', '-'],
    'monitor': [],
    'run': ['--verbose'],
    'script': [],
}
READERS = {
    **RUNNERS,
    'search': ['--runs', '2'],
    'spectrum': ['--seeds', '1'],
    'sweep': ['--seeds', '1..2', '--measure', 'sent'],
    'validate': [],
    'views': [],
}


def input_is_never_overwritten(command):
    original = Path('plain.json').read_bytes()
    path = Path(command + '.json')
    path.write_bytes(original)
    os.symlink(path, command + '.symlink')
    os.link(path, command + '.hardlink')
    names = [path, path.absolute(), command + '.symlink', command + '.hardlink']
    for source, target in [*((path, name) for name in names), (names[2], path), ('-', path),
                           ('/dev/stdin', path)]:
        with path.open('rb') as stdin:
            result = cli(command, source, *WRITERS[command], target, stdin=stdin, status=1)
        contains(result.err, REFUSAL)
        same(result.out, '')
    with path.open('ab') as stdout:
        contains(cli(command, path, *WRITERS[command], '-', stdout=stdout, status=1).err, REFUSAL)
    same(path.read_bytes(), original)


def bundled_scenario_is_an_input():
    os.makedirs('data/scenarios')
    path = shutil.copy('plain.json', 'data/scenarios/bundled.quorate.json')
    env = {**os.environ, 'QUORATE_DATA_DIR': 'data'}
    contains(cli('check', 'bundled', '-o', path, env=env, status=1).err, REFUSAL)


def program_and_its_files_are_inputs():
    Path('node').write_text('#!/bin/sh\n')
    Path('node').chmod(0o755)
    for program in (['./node'], ['sh', 'node'], ['true', '--script=node']):
        result = cli('run', 'program-echo', '--save', 'node', '--program', *program, status=1)
        contains(result.err, REFUSAL)


def parts_are_inputs():
    search = ['search', 'plain.json', '--runs', '2']
    Path('part').write_bytes(cli(*search, '--part', '1/1').bytes)
    contains(cli(*search, '--join', 'part', '-o', 'part', status=1).err, REFUSAL)


def numbered_files_are_checked_before_any_is_written():
    for stem, options in (('page', ['--pages', '--all']),
                          ('frame', ['--frames', '--duration', '1s', '--rate', '3'])):
        export = ['--view', 'sequence', *options, '-o']
        first, *_, last = cli('export', 'plain.json', *export, stem + '.svg').out.split()
        os.remove(first)
        shutil.copy('plain.json', last)
        contains(cli('export', last, *export, stem + '.svg', status=1).err, REFUSAL)
        assert not os.path.exists(first)
        same(cli('export', 'plain.json', *export, '-', status=1).out, '')


def shorter_export_names_the_files_that_it_leaves():
    def frames(rate, name):
        return cli('export', 'plain.json', '--view', 'network', '--frames', '--duration', '1s',
                   '--rate', str(rate), '-o', name)

    os.mkdir('left')
    for other in ('a+b-final.svg', 'a+b-1.png', 'aab-9.svg', 'a+b-12345.svg'):
        Path('left', other).write_text('mine')
    assert 'numbered' not in frames(6, 'left/a+b.svg').err
    assert 'numbered' not in frames(6, 'left/a+b.svg').err
    Path('left/a+b-7.svg').write_text('mine')
    contains(frames(5, 'left/a+b.svg').err, '1 numbered file is not part', ': a+b-7.svg\n')
    for number in range(100, 160):
        Path(f'left/a+b-{number}.svg').write_text('mine')
    contains(frames(2, 'left/a+b.svg').err, '61 numbered files', ': a+b-7.svg, a+b-100.svg, ', '…')
    one_page = cli('export', 'plain.json', '--view', 'network', '--pages', '-o', 'left/a+b.svg')
    contains(one_page.err, '63 numbered files')
    same(cli('export', 'plain.json', '--view', 'network', '--all', '-o', 'left/a+b.svg').err, '')
    same(Path('left/a+b-7.svg').read_text(), 'mine')


def a_single_page_has_both_names():
    words = 'export', 'plain.json', '--view', 'network', '--pages', '-o'
    for suffix in 'svg', 'png':
        cli('export', '--title=An earlier first page', *words[1:], f'one.{suffix}')
        result = cli(*words, f'one.{suffix}')
        same(result.out, f'one.{suffix}\n')
        assert 'numbered file' not in result.err, result.err
        same(Path(f'one-1.{suffix}').read_bytes(), Path(f'one.{suffix}').read_bytes())
    before = set(os.listdir())
    cli(*words, 'one.pdf')
    same(cli(*words, '-').out.count('</svg>'), 1)
    same(set(os.listdir()) - before, {'one.pdf'})
    shutil.copy('plain.json', 'own-1.svg')
    contains(cli('export', 'own-1.svg', *words[2:], 'own.svg', status=1).err, REFUSAL)
    assert not os.path.exists('own.svg')


def standard_output_has_only_the_file(command):
    words = [command, 'plain.json', '--set', 'title=Zürich', *WRITERS[command]]
    status = 3 if command == 'search' else 0
    cli(*words, 'written', status=status)
    result = cli(*words, '-', status=status)
    same(result.bytes, Path('written').read_bytes())
    assert not os.path.exists('-')
    if command in ('run', 'script', 'search'):
        same(result.json['saved-with']['version'], cli('--version').out.split()[1])
        same(result.json['saved-with']['run'], cli('run', 'written', '-fjson').json['digest'])


def binary_formats_go_to_standard_output():
    for words in (['export', 'plain.json', '--view', 'history'], ['advise', 'fresh']):
        cli(*words, '-o', 'image.png')
        for name in ('-', '/dev/stdout'):
            same(cli(*words, '-fpng', '-o', name).bytes, Path('image.png').read_bytes())
        assert re.fullmatch(b'%PDF.*%%EOF\n', cli(*words, '-fpdf', '-o-').bytes, re.DOTALL)


def output_may_be_a_pipe():
    reader, writer = os.pipe()
    cli('convert', 'bound.json', '-o', f'/dev/fd/{writer}', pass_fds=[writer])
    os.close(writer)
    with open(reader, 'rb') as pipe:
        same(pipe.read(), cli('convert', 'bound.json').bytes)


def pipe_is_read_like_a_file(command):
    # The name appears in some outputs.
    path = write_variant('stdin', 'plain.json', title='Piped')
    expected = cli(command, path, *READERS[command]).out
    data = Path(path).read_bytes()
    same(cli(command, '/dev/stdin', *READERS[command], input=data).out.replace('/dev/', ''),
         expected)
    same(cli(command, '-', *READERS[command], input=gzip.compress(data)).out.replace('-', ''),
         expected.replace('stdin', '').replace('-', ''))


def strategy_may_be_piped():
    data = next(DATA.glob('strategies/bank.*')).read_bytes()
    same(cli('advise', '-', input=data).out, cli('advise', 'bank').out)


def standard_input_is_read_once():
    contains(cli('check', '-', '-', input=b'', status=2).err, 'only once')


def seed_and_set_equal_an_edit(command):
    def output(*options, **changes):
        result = cli(command, write_variant('edit.json', 'plain.json', **changes),
                     *RUNNERS[command], *options)
        return result.json if command == 'script' else result.out

    edited = output(seed=7, until='1.5s')
    same(output('--seed', '7', '--set', 'until=1.5s'), edited)
    assert edited not in (output(seed=7), output(until='1.5s'))


def seed_is_the_first_of_a_spectrum():
    def latency(seed, count):
        report = cli('spectrum', '--seed', seed, '--seeds', count, '-fjson').json
        return report['patterns']['strong']['read']['mean']

    first, second = latency('1', '1'), latency('2', '1')
    assert first != second
    assert abs(latency('1', '2') - (first + second) / 2) < 1


def scenario_options_are_refused_for_other_input():
    for command in ('check', 'export', 'validate', 'views'):
        for option in (['--seed', '2'], ['--set', 'until=1s']):
            result = cli(command, 'stale-read.edn', *READERS[command], *option, status=1)
            contains(result.err, option[0], 'history', 'scenario')


def short_options_take_attached_values():
    expected = cli('check', 'bound.json', '-e', '-m', 'causal', '-f', 'json').out
    for words in (['-e', '-mcausal', '-fjson'], ['-emcausal', '--format=json']):
        same(cli('check', 'bound.json', *words).out, expected)
    contains(cli('check', 'bound.json', '-me', status=2).err, '“e”')
    sweep = ['sweep', 'plain.json', *READERS['sweep']]
    same(cli(*sweep, '-j1').out, cli(*sweep, '-j', '1').out)
    cli(*sweep, '-j0', status=2)


def values_and_operands_are_not_options():
    same(cli('run', 'bound.json', '--only', '-from:A', status=3).out,
         cli('run', 'bound.json', '--only=-from:A', status=3).out)
    shutil.copy('plain.json', '-fjson')
    same(cli('validate', '--', '-fjson').out, '-fjson: valid\n')


def format_has_a_short_option_everywhere():
    for line in cli('--complete', '').out.splitlines():
        text = cli(line.split()[0], '--help').out
        same('-f, --format' in text, '--format' in text)


def standard_output_keeps_line_endings():
    for newline in (b'\r\n', b'\r'):
        lines = json.dumps(json.loads(Path('plain.json').read_bytes()), indent=2).encode()
        Path('typed.json').write_bytes(lines.replace(b'\n', newline) + newline)
        cli('script', 'typed.json', '-o', 'written')
        same(cli('script', 'typed.json').bytes, Path('written').read_bytes())


def text_is_utf8_without_a_locale():
    words = ('run', 'raft-election', '--set', 'title=Zürich', '--verbose')
    contains(cli(*words, env={**os.environ, 'LC_ALL': 'C'}).out, '✓', 'Zürich')


sys.exit(run_claims('/app/files', [
    a_single_page_has_both_names, text_is_utf8_without_a_locale,
    *((input_is_never_overwritten, command) for command in WRITERS),
    bundled_scenario_is_an_input, program_and_its_files_are_inputs, parts_are_inputs,
    numbered_files_are_checked_before_any_is_written,
    shorter_export_names_the_files_that_it_leaves,
    *((standard_output_has_only_the_file, command) for command in WRITERS),
    binary_formats_go_to_standard_output, output_may_be_a_pipe,
    *((pipe_is_read_like_a_file, command) for command in READERS),
    strategy_may_be_piped, standard_input_is_read_once,
    *((seed_and_set_equal_an_edit, command) for command in RUNNERS),
    seed_is_the_first_of_a_spectrum, scenario_options_are_refused_for_other_input,
    short_options_take_attached_values, values_and_operands_are_not_options,
    format_has_a_short_option_everywhere, standard_output_keeps_line_endings,
], sample_step=2))
