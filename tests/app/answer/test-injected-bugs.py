#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every report and figure of a run with an injected bug names it, even if it has no effect."""

import json
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

from command import DATA, cli, contains, run_claims, write_variant

BUG = 'count-duplicate-vote'
NOTICE = f'Injected bug: {BUG}'
EXAMPLE = DATA / 'bug-examples' / 'raft-vote-for-short-log.quorate.json'
REPORTS = [['run'], ['run', '--verbose'], ['check'], ['monitor'],
           ['sweep', '--seeds', '1..2', '--measure', 'sent'], ['search', '--runs', '2']]


def call(command, *options, fault=BUG):
    return cli(command, write_variant('case.json', EXAMPLE, fault=fault), *options)


def drawn(path):
    texts = ElementTree.parse(path).iter('{http://www.w3.org/2000/svg}text')
    return ' '.join(''.join(each.itertext()) for each in texts)


def text_reports_name_the_bug():
    for words in REPORTS:
        result, correct = call(*words), call(*words, fault=[])
        contains(result.out + result.err, BUG)
        assert 'injected bug' not in (correct.out + correct.err).lower(), words


def structured_reports_name_all_bugs():
    bugs = ['forget-vote', BUG]
    for words in REPORTS:
        assert json.loads(call(*words, '-f', 'json').out)['injected-bugs'] == [BUG], words
    for command in 'run', 'check':
        suite = ElementTree.fromstring(call(command, '-f', 'junit', fault=bugs).out)
        assert suite.find('.//property[@name="injected-bugs"]').get('value') == ','.join(bugs)
    contains(call('monitor', '-f', 'openmetrics').out, f'quorate_injected_bug{{id="{BUG}"}} 1')


def a_sweep_over_bugs_names_them_by_row():
    result = call('sweep', '--seeds', '1..2', '--measure', 'sent',
                  '--set', 'fault=forget-vote,ack-before-sync')
    contains(result.out, 'forget-vote', 'ack-before-sync')
    assert 'Injected' not in result.err


def every_view_names_the_bug():
    views = re.findall(r'^ *([a-z-]+)(?:  |\t|$)', call('views').out, re.M)
    assert {'sequence', 'algorithm', 'logs'} <= set(views), views
    for view in 'figure', *views:
        call('export', '--view', view, '-o', 'view.svg')
        contains(drawn('view.svg'), NOTICE)
    call('export', '-o', 'correct.svg', fault=[])
    assert 'Injected' not in drawn('correct.svg')


def states_credit_no_trigger_that_a_bug_bypasses():
    for protocol, bug, trigger in [
            ('raft', 'lead-without-majority', 'majority of votes'),
            ('two-phase-commit', 'commit-on-first-vote', 'all YES'),
            ('two-phase-commit', 'commit-on-timeout', 'COMMIT'),
            ('three-phase-commit', 'skip-precommit', 'COMMIT'),
            ('paxos', 'count-old-votes', 'quorum of votes'),
            ('paxos-commit', 'abort-on-timeout', 'any instance chooses Aborted'),
            ('primary-backup', 'promote-any', 'enough promises, newest log'),
            ('chandy-lamport', 'one-marker-ends', 'last marker')]:
        Path('new.json').write_text(cli('new', protocol).out, encoding='utf-8')
        cli('export', 'new.json', '--set', f'fault={bug}', '--view', 'states', '-o', 'states.svg')
        contains(drawn('states.svg'), f'{trigger} or injected bug')
    call('export', '--view', 'states', '-o', 'states.svg', fault='ack-before-sync')
    assert 'or injected bug' not in drawn('states.svg')


def every_kind_of_export_names_the_bug():
    for options in (['--hide', 'title', '--caption', 'Mine'], ['--at', '50ms,100ms'],
                    ['--view', 'network', '--size', 'slide'], ['--steps', '--to', '40ms'],
                    ['--animate', '--duration', '1s', '--rate', '2']):
        call('export', *options, '-o', 'kind.svg')
        contains(drawn('kind.svg'), NOTICE)
    for options in ['--steps', '--to', '40ms'], ['--duration', '1s', '--rate', '2']:
        call('export', *options, '-o', 'page.html')
        contains(Path('page.html').read_text(encoding='utf-8'), NOTICE)


def a_lesson_names_the_bug_only_in_the_setting_that_has_it():
    cli('export', 'course/counter', '--steps', '-o', 'lesson.html')
    outcomes = re.findall(r'<div class="outcome".*?</div>',
                          Path('lesson.html').read_text(encoding='utf-8'), re.S)
    assert {'This run has an injected bug.' in each for each in outcomes} == {False, True}


def conversions_name_the_bug():
    for notation in 'mermaid', 'mermaid-states', 'plantuml':
        contains(call('convert', '-f', notation).out, NOTICE)
    for notation in 'shiviz', 'otlp':
        contains(call('convert', '-f', notation).err, NOTICE)


if __name__ == '__main__':
    sys.exit(run_claims('injected-bugs', [
        text_reports_name_the_bug, structured_reports_name_all_bugs,
        a_sweep_over_bugs_names_them_by_row, every_view_names_the_bug,
        every_kind_of_export_names_the_bug, a_lesson_names_the_bug_only_in_the_setting_that_has_it,
        conversions_name_the_bug, states_credit_no_trigger_that_a_bug_bypasses]))
