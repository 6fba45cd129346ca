#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The generator covers what users write, and every command accepts its scenarios."""

import itertools
import json
import os
import sys
import xml.etree.ElementTree as tree
from pathlib import Path
from unittest import mock

import generator
from command import cli, contains, run_claims
from tap import same


def has_overlapping_faults(scenario):
    spans = [(int(action['at'][:-2]), int(action['lasts'][:-2]))
             for action in scenario.get('script', []) if 'lasts' in action]
    return any(later < at + lasts for (at, lasts), (later, _) in itertools.pairwise(sorted(spans)))


def covers_what_users_write():
    scenarios = [case.scenario for case in generator.generate('.', range(1, 211))]
    scripts = [each.get('script', []) for each in scenarios]
    clients = [client for each in scenarios for client in each.get('clients', [])]
    built_in = {each['id'] for each in cli('describe', '-f', 'json').json['protocols']}
    same({each['protocol'] for each in scenarios[:len(built_in) - 1]}, built_in - {'program'})
    same({len(each['nodes']) for each in scenarios}, set(range(1, 10)))
    same(max(len(node) for each in scenarios for node in each['nodes']), 24)
    same(max(len(str(action['value'])) for script in scripts for action in script
             if action['do'] == 'write'), 24)
    same(max(len({action['key'] for action in script if 'key' in action}) for script in scripts), 3)
    assert max(map(len, scripts)) <= 20
    assert sum('workload' in client for client in clients) >= 30
    assert sum(map(has_overlapping_faults, scenarios)) >= 30
    assert sum(generator.milliseconds(action.get('lasts', '0ms')) >= 120000
               for script in scripts for action in script) >= 10
    assert not any(each.keys() & {'title', 'story', 'figures'} for each in scenarios)


def a_failure_can_be_repeated_from_its_message():
    def fails_once(case):
        assert case.seed != 5003

    message = ''
    with mock.patch.dict(os.environ, QUORATE_SEEDS='5001..5004'):
        try:
            generator.check(fails_once)
        except AssertionError as error:
            message = str(error)
    contains(message, 'QUORATE_SEEDS=5003 ')
    same(json.loads(message[message.index('{'):]), generator.generate('.', [5003])[0].scenario)


def a_saved_scenario_repeats_its_run():
    def holds(case):
        first = cli('run', case.path, '-f', 'json', '--save', 'saved.json', '--fail-on-anomaly',
                    status=(0, 3, 4))
        again = cli('run', 'saved.json', '-f', 'json', status=first.status)
        same(again.json['digest'], first.json['digest'])
        Path('saved.json').unlink()

    generator.check(holds, n_sample=21)


def the_default_figure_is_not_blank():
    def holds(case):
        cli('export', case.path, '-o', 'figure.svg', status=(0, 4))
        texts = list(tree.parse('figure.svg').iterfind('.//{*}text'))
        words = ' '.join(word for text in texts for word in text.itertext())
        assert any(node[:6] in words for node in case.scenario['nodes']), words

    generator.check(holds, n_sample=21)


sys.exit(run_claims('/app/generated', [
    covers_what_users_write, a_failure_can_be_repeated_from_its_message,
    a_saved_scenario_repeats_its_run, the_default_figure_is_not_blank]))
