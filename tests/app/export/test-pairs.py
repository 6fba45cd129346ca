#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Two views side by side, as pictures, panels, slides and animations."""

import json
import re
import sys
from pathlib import Path

import tap
from command import cli, contains, run_claims

RAFT = 'start/raft', '--view=states+network'
GOSSIP = 'start/gossip', '--view=network+spread'
# Each has a text that only its left view draws, and one that only its right view draws.
TEXTS = {RAFT: ('>candidate<', '>log<'), GOSSIP: ('>first contact<', '>Nodes reached<')}


def draw(*words):
    done = cli('export', *words, '-f', 'svg', '-o', '-')
    tap.same(done.err, '')
    return done.out


def slides(*words):
    done = cli('export', *words, '--steps', '--pages', '-o', 's.svg')
    tap.same(done.err, '')
    return [Path(path).read_text(encoding='utf-8') for path in done.out.split()]


def a_run_offers_the_pairs_of_its_views():
    for source, pairs in (('start/raft', ['states+network']),
                          ('start/gossip', ['states+network', 'network+spread'])):
        tap.same([view for view in cli('views', source).out.split() if '+' in view], pairs)
    refusal = cli('export', 'start/raft', '--view=network+spread', '-o', 'no.svg', status=2)
    contains(refusal.err, 'states+network, not “network+spread”')


def each_export_has_both_views():
    for pair, texts in TEXTS.items():
        contains(draw(*pair), 'width="1280" height="720"', *texts)
        contains(draw(*pair, '--at=200ms,400ms'), '>(b)<', *texts)
        contains(draw(*pair, '--animate', '--duration=1s'), *texts)
        for slide in slides(*pair):
            contains(slide, *texts)


def a_page_grows_instead_of_omitting_a_part():
    contains(draw('start/two-phase-commit', '--view=states+network'), 'Roles over time', '>log<')


def five_servers_fit_on_slides():
    slides(*RAFT, '--set=nodes=["A","B","C","D","E"]')


def a_figure_stores_a_pair():
    scenario = {'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], 'until': '1s',
                'figures': [{'name': 'both', 'view': 'states+network'}]}
    Path('stored.quorate.json').write_text(json.dumps(scenario), encoding='utf-8')
    contains(draw('stored.quorate.json', '--figure=both'), *TEXTS[RAFT])
    scenario['figures'][0]['view'] = 'network+spread'
    Path('stored.quorate.json').write_text(json.dumps(scenario), encoding='utf-8')
    contains(cli('validate', 'stored.quorate.json', status=1).err, '/figures/0/view: raft has no')


def commands_without_a_view_keep_theirs():
    for (source, _), texts in TEXTS.items():
        for drawn in draw(source), slides(source)[-1]:
            assert not all(text in drawn for text in texts), source


def a_slide_marks_the_transition_just_taken():
    script = [{'at': '250ms', 'do': 'crash', 'node': 'C'},
              {'at': '300ms', 'do': 'read', 'client': 'alice', 'key': 'x'}]
    for view in 'states', 'states+network':
        marked = [re.findall(r'<title>([^<:]*)[^<]*</title><path class="transition-lit', slide)
                  for slide in slides('start/raft', '--view', view,
                                      '--set=script=' + json.dumps(script))]
        tap.same(marked[:3], [['follower → candidate'], ['candidate → leader'], ['crash']])
        assert marked[3:] and not any(marked[3:]), marked


sys.exit(run_claims('/app/pairs', [
    a_run_offers_the_pairs_of_its_views,
    each_export_has_both_views,
    a_page_grows_instead_of_omitting_a_part,
    five_servers_fit_on_slides,
    a_figure_stores_a_pair,
    commands_without_a_view_keep_theirs,
    a_slide_marks_the_transition_just_taken,
]))
