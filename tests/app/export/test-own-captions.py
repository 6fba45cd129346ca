#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The user's captions reach every export after an edit, and outdated narration does not."""

import itertools
import json
import os
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

from command import cli, contains, run_claims

DATA = Path(os.environ['QUORATE_DATA_DIR'])
FOLDER = tempfile.TemporaryDirectory()
# A bundled scenario has the second text too.
STORY = [{'at': '0ms', 'text': 'Before <anything> & all.'}, {'at': '60ms', 'text': 'C joins.'},
         {'at': '61ms', 'text': 'Hardly anything has happened since then.'}]
TEXTS = [step['text'] for step in STORY]


def write(name, **changes):
    path = Path(FOLDER.name, 'mine.quorate.json')
    path.write_text(json.dumps({**read(name), **changes}))
    return path


def read(name):
    return json.loads((DATA / f'{name}.quorate.json').read_bytes())


def draw(path, *options):
    return ElementTree.fromstring(cli('export', path, '-f', 'svg', '-o', '-', *options).out)


def words(svg):
    """The visible text, without tooltips."""
    return ' '.join((text.text or '') + ''.join(child.tail or '' for child in text)
                    for text in svg.findall('.//{*}text'))


def every_default_figure_has_each_caption_once():
    names = ['vector-clocks', 'gossip', 'two-phase-commit']
    if os.environ.get('QUORATE_FULL') == '1':
        names = [path.name.split('.')[0] for path in sorted(DATA.glob('starters/*'))]
    for name in names:
        svg = draw(write(f'starters/{name}', story=STORY), '--seed=5')
        assert [words(svg).count(text) for text in TEXTS] == [1, 1, 1], (name, words(svg))
        assert read(f'starters/{name}')['summary'] not in ''.join(svg.itertext()), name


def a_written_caption_does_not_give_way_to_generated_ones():
    script = [{'at': f'{n}00ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': n}
              for n in range(1, 8)]
    changes = {'script': script, 'until': '1s', 'expect': []}
    moments = cli('run', write('starters/best-effort', **changes), '-f', 'json').json['moments']
    story = [{'at': f'{moment["time"]}ns', 'text': moment['text']}
             for moment in moments if moment['priority'] <= 2]
    assert len(story) > 5, story
    for at in '150ms', '450ms', '750ms':
        own = {'at': at, 'text': 'Look here. Nothing happens.'}
        text = words(draw(write('starters/best-effort', story=[*story, own], **changes)))
        assert text.count(own['text']) == 1, text
        assert not all(step['text'] in text.replace('\xa0', ' ') for step in story), text


def only_more_than_five_captions_are_abridged():
    script = [{'at': f'{n}00ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': n}
              for n in range(1, 8)]
    story = [{'at': f'{n}99ms', 'text': f'Opening{n}. Rest{n}.'} for n in range(1, 8)]
    for n, counts in (5, [5, 5, 0]), (7, [5, 0, 1]):
        text = words(draw(write('starters/best-effort', script=script[:n], story=story[:n],
                                until='1s', expect=[])))
        assert [text.count(part) for part in ('Opening', 'Rest', '2 captions')] == counts, text


def a_figure_places_captions_by_time_in_any_order():
    """Moving an action can carry its caption past the others."""
    story = [{'at': {'after': f'kind:Request from:{client}', 'nth': nth}, 'text': f'{client} {nth}'}
             for client, nth in [('alice', 1), ('bob', 1), ('alice', 2)]]
    figures = {ElementTree.tostring(draw(write('starters/multi-value-register', story=order)))
               for order in itertools.permutations(story)}
    assert len(figures) == 1, len(figures)
    contains(words(ElementTree.fromstring(figures.pop())), *(step['text'] for step in story))


def a_starters_summary_goes_with_an_edit_of_its_text():
    paths = sorted(DATA.glob('starters/*'))
    for path in paths if os.environ.get('QUORATE_FULL') == '1' else paths[::8]:
        name = 'starters/' + path.name.split('.')[0]
        starter = read(name)
        longer = [*starter['script'], {'at': '30ms', 'do': 'crash', 'node': '@random'}]
        for script, has_summary in (starter['script'], True), (longer, False):
            text = ''.join(draw(write(name, script=script), '--view=sequence').itertext())
            assert (starter['summary'] in text) == has_summary, (name, script)


def the_list_respects_the_options():
    path = write('starters/vector-clocks', story=STORY)
    svg = draw(path, '--size=1000x600')
    contains(words(svg), *TEXTS)
    assert (svg.get('width'), svg.get('height')) == ('1000', '600'), svg.attrib
    assert TEXTS[1] not in words(draw(path, '--hide=narration'))
    assert TEXTS[0] not in words(draw(path, '--from=10ms'))


def steps_have_the_captions_and_warn_of_a_lost_one():
    lost = {'at': {'after': 'kind:crash'}, 'text': 'Gone.'}
    path = write('starters/two-phase-commit', story=[*STORY, lost])
    for suffix in 'html', 'svg', 'pdf':
        output = path.with_name(f'steps.{suffix}')
        contains(cli('export', path, '--seed=5', '--steps', '-o', output).err, 'caption “Gone.”')
        assert suffix == 'pdf' or 'Hardly' in output.read_text(encoding='utf-8'), suffix


def an_edited_file_of_an_earlier_release_has_them():
    old = Path(__file__).parents[2] / 'compat' / 'inputs' / 'told.quorate.json'
    contains(words(draw(old)), 'A leader has been elected.')


def a_copy_hides_only_its_bundled_steps():
    for name in 'scenarios/quorum-overlap', 'scenarios/course/who-may-lead':
        bundled = read(name)
        path = write(name, story=[*bundled['story'], STORY[2]])
        contains(words(draw(path)), TEXTS[2], bundled['title'])
        changed = words(draw(path, '--seed=77'))
        contains(changed, TEXTS[2])
        for text in bundled['title'], *(step['text'] for step in bundled['story']):
            assert text not in changed, text


def the_narration_of_a_search_describes_only_its_run():
    found = Path(FOLDER.name, 'found.quorate.json')
    cli('search', write('starters/raft', fault=['forget-vote']), '-o', found, status=3)
    contains(cli('export', found, '--set=fault=[]', '-f', 'svg', '-o', '-').err,
             'narration was omitted')


with FOLDER:
    sys.exit(run_claims('/app/own-captions', [
        every_default_figure_has_each_caption_once, the_list_respects_the_options,
        steps_have_the_captions_and_warn_of_a_lost_one,
        an_edited_file_of_an_earlier_release_has_them, a_copy_hides_only_its_bundled_steps,
        the_narration_of_a_search_describes_only_its_run,
        a_starters_summary_goes_with_an_edit_of_its_text,
        a_figure_places_captions_by_time_in_any_order, only_more_than_five_captions_are_abridged,
        a_written_caption_does_not_give_way_to_generated_ones,
    ]))
