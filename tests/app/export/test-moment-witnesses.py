#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The moments of generated runs agree with the events of those runs, in any language.

The checks know no protocol and no wording.
"""

import collections
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import generator
from catalogs import SOURCE
from command import DATA, cli, run_claims
from tap import Skip, same

# Each of these is true, although its steps have no effect in common.
WITHOUT_EFFECT = {
    'best-effort: @ message from @ reaches @, overtaken by a later one from @',
    'causal-broadcast: @ has reported a gap, so @ resends @:#',
    'multi-paxos: @ becomes leader',
}
EVENTS_MAX = 20000
QUOTATION = re.compile('“.*?”|「.*?」')
SENTENCE_END = re.compile(r'[.?!](?: |$)|。')


def match_participants(report):
    names = sorted({event['at'] for event in report['events'] if 'at' in event}, key=len)
    # A single letter can also be an article or a value.
    names = [re.escape(name) for name in reversed(names) if name != 'a']
    return re.compile(r'(?<![\w“-])(?:%s)(?![\w”-])' % '|'.join(names or ['$^']))


def list_step(events, number):
    """Returns the events of one participant at one instant."""
    first = last = number
    while first > 0 and events[first - 1]['time'] == events[number]['time']:
        first -= 1
    while last + 1 < len(events) and events[last + 1]['time'] == events[number]['time']:
        last += 1
    return [each for each in events[first:last + 1] if each.get('at') == events[number].get('at')]


def list_effects(events, number):
    """Returns what an event leads to in its step, also through an instant disk write."""
    causes, effects = {number}, []
    for each in list_step(events, number):
        if each.get('cause') in causes and each['kind'] != 'deliver':
            causes.add(each['event'])
            effects.append(each)
    return effects


def doubt_moments(report):
    """Returns the moments that are told before one of their events."""
    return [moment['text'] for moment in report['moments']
            if any(report['events'][each]['time'] > moment['time'] for each in moment['events'])]


class Effects:
    """One sentence has one effect: all the steps that it tells send a message of one kind, or have
    a note of one kind, or do neither."""

    def __init__(self):
        self.seen = collections.defaultdict(set)

    def add(self, report):
        events, names = report['events'], match_participants(report)
        for moment in report['moments']:
            if events[moment['event']]['kind'] != 'deliver' or len(moment['events']) > 2:
                continue
            step = list_effects(events, moment['event'])
            effects = frozenset(each.get('note') or re.split(r' \(| to ', each['text'])[0]
                                for each in step if each['kind'] in ('send', 'note'))
            form = re.sub(r'\d+', '#', names.sub('@', moment['text'].rstrip('.').split('. ')[0]))
            if effects:
                self.seen[f"{report['protocol']}: {form}"].add(effects)

    def doubts(self):
        return [form for form, effects in self.seen.items()
                if not frozenset.intersection(*effects)]


def install_japanese():
    """Returns an environment with the Japanese catalog. Where a translator has made two sentences
    of one, they are joined again, so that sentences can be counted."""
    if shutil.which('msgcat') is None:
        raise Skip('msgcat is not installed')
    catalog = subprocess.run(['msgcat', '--no-wrap', SOURCE / 'po/ja.po'], capture_output=True,
                             encoding='utf-8', check=True).stdout
    entries = [entry if re.search(r'^msgid ".*[.?!] ', entry, re.MULTILINE)
               else re.sub('。(?!"$)', '、', entry, flags=re.MULTILINE)
               for entry in catalog.split('\n\n')]
    path = Path('locale/ja/LC_MESSAGES/quorate.mo').resolve()
    path.parent.mkdir(parents=True)
    subprocess.run(['msgfmt', '-o', path, '-'], input='\n\n'.join(entries), encoding='utf-8',
                   check=True)
    return {**os.environ, 'LANGUAGE': 'ja', 'QUORATE_LOCALE_DIR': str(path.parents[2])}


def outline(report):
    return [(moment['event'], moment['time'], moment['priority'], moment['events'],
             len(SENTENCE_END.findall(QUOTATION.sub('quotation', moment['text']))))
            for moment in report['moments']]


def moments_have_witnesses():
    effects, environment = Effects(), install_japanese()

    def audit(path):
        """Returns whether any moment is translated."""
        words = ('run', path, '-fjson')
        japanese = cli(*words, status=(0, 3, 4), env=environment).json
        is_short = sum(japanese['counts'].values()) <= EVENTS_MAX
        report = cli(*words, *['--events=all'] * is_short, status=(0, 3, 4)).json
        same(outline(japanese), outline(report))
        if is_short:
            effects.add(report)
            same(doubt_moments(report), [])
        return japanese['moments'] != report['moments']

    # Some C libraries translate nothing in the locale C.UTF-8.
    has_catalogs = cli('run', 'start/raft', '-fjson', env=environment).json['answer'] \
        != cli('run', 'start/raft', '-fjson').json['answer']
    same(any(generator.check(lambda case: audit(case.path))), has_catalogs)
    for path in sorted([*DATA.glob('scenarios/raft-*.quorate.json'),
                        *Path(__file__).resolve().parent.glob('moments/*.quorate.json')]):
        audit(path)
    same([form for form in effects.doubts() if form not in WITHOUT_EFFECT], [])


sys.exit(run_claims('/app/moment-witnesses', [moments_have_witnesses]))
