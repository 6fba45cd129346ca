#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""All commands and the window's document agree on every verdict, also on the exported history.

Arguments: document-verdicts, and optionally the first seed and the number of generated scenarios.
"""

import json
import os
import random
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

from command import DATA, cli, run_claims, verdicts, write_variant
from tap import call, same, sample, sample_size

DOCUMENT = os.path.abspath(sys.argv[1])
FIRST_SEED, N_SEEDS = map(int, sys.argv[2:] or (1, sample_size(12, 36)))
ANY_VERDICT = (0, 3, 4)
MODELS = {each['title']: each['id'] for each in cli('describe', 'models', '-fjson').json['models']}
AWKWARD = [
    '{"qty":1}', '{a, b}', '{', '}', '{}', '[1, 2]', '[', '[]', '#{1}', '(1)', 'nil', 'null',
    'none', 'true', '∅', '?', '1', '01', '1.0', '-0', '1e3', ':ok', 'quorate', 'a, b', 'a b',
    ' a', 'x = 5', 'a=b', 'a|b', 'a;b', '"', '"a"', '\\', '<&>', '%s', '// a', 'é', '😀',
    'a\tb', 'a\nb', 'a ', ',',
]
NUMBERS = [0, -1, 1, 2**53 + 1]
# With their default options, these are linearizable whatever the values are.
LINEARIZABLE = ['raft', 'multi-paxos', 'chain-replication']
# A protocol, its options, and the updates that its clients make.
SYSTEMS = [
    *((protocol, {}, ['write']) for protocol in (*LINEARIZABLE, 'causal-store', 'quorum-store',
                                                 'two-phase-commit')),
    ('raft', {}, ['append']),
    ('raft', {}, ['write', 'compare-and-set']),
    ('best-effort', {}, ['write']),
    ('replicated-register', {'type': 'last-writer-wins'}, ['write']),
    ('replicated-register', {'type': 'multi-value'}, ['write']),
    ('replicated-register', {'type': 'or-set'}, ['add', 'add', 'remove']),
]


def basis(verdict):
    return {key: verdict[key] for key in ('model', 'verdict', 'coverage', 'bounds')}


def expectation(verdict, /, **members):
    bounds = {key: f'{value}ns' if key == 'within' else value
              for key, value in verdict['bounds'].items()}
    return {'model': verdict['model'], **bounds, **members}


def drawn(path):
    svg = cli('export', path, '--view', 'models', '-o-', status=(0, 4)).bytes
    titles = (re.match(r'(.*?): (holds|violated|undecided)\b', title.text or '')
              for title in ElementTree.fromstring(svg).findall('.//{*}title'))
    return {MODELS[title[1]]: title[2] for title in titles if title and title[1] in MODELS}


def same_verdicts(source, found, expected):
    differences = {model: (found.get(model), expected.get(model))
                   for model in {*found, *expected} if found.get(model) != expected.get(model)}
    assert not differences, f'({source}, check): {differences}'


def run_agrees(path, scenario, models):
    """Returns the report on the scenario's own expectations and on one for each model."""
    own = scenario.get('expect', [])
    variant = write_variant('run.json', path, expect=[*own, *map(expectation, models)])
    report = cli('run', variant, '-fjson', status=ANY_VERDICT).json
    for verdict, added in zip(models, report['expectations'][len(own):]):
        same(basis(added), basis(verdict))
        # The first expectation on a model decides its bounds.
        first = next(each for each in report['expectations']
                     if each.get('model') == verdict['model'])
        if not first.keys() & {'key', 'client'}:
            same(basis(first), basis(verdict))
    return report


def sweep_agrees(path, models, run):
    expect = [*(expectation(each, verdict=each['verdict'])
                for each in models if each['verdict'] != 'undecided'),
              *({'invariant': each['invariant'], 'verdict': 'violated'}
                for each in run['violations'])]
    undecided = [expectation(each) for each in models if each['verdict'] == 'undecided']
    variants = [expect, *([[*expect, undecided[0]]] if undecided else [])]
    report = cli('sweep', path, '--seed', str(run['seed']), '-j1', '--failed', '-fjson', '--set',
                 'expect=' + ','.join(map(json.dumps, variants)), '--no-fail-on-anomaly',
                 status=ANY_VERDICT).json
    # A model that holds trivially is not tested, and neither is a fault that does not happen.
    is_untested = re.search('^No scripted fault| not exercised', report.get('undecided-reason', ''))
    same(report['passed'] + bool(is_untested), 1)
    same(report['runs'], len(variants))


def search_agrees(path, model):
    """Search injects faults, so its verdict is on the scenario that it writes."""
    result = cli('search', path, '--for', model, '--runs', '1', '-j1', '-o', 'found.json',
                 status=ANY_VERDICT)
    if result.status == 3:
        cli('check', 'found.json', '-m', model, status=3)
    return result.status


def all_agree(path):
    """Returns the verdicts."""
    scenario = json.loads(Path(path).read_bytes())
    report = cli('check', path, '-fjson', '-o', 'history.jsonl', status=ANY_VERDICT).json
    expected = verdicts(report)
    run = run_agrees(path, scenario, report['models'])
    # A recording cannot be varied without its program.
    can_vary = scenario['protocol'] != 'program'
    if can_vary and (report['n-operations'] > 0 or run['violations']):
        sweep_agrees(path, report['models'], run)
    by_states = {each['model'] for each in report['models'] if 'replica-states' in json.dumps(each)}
    if report['n-operations'] == 0:
        same({expected[model] for model in expected.keys() - by_states}, {'undecided'})
        return expected

    reread = cli('check', 'history.jsonl', '-fjson', status=ANY_VERDICT).json
    # A history does not show the store of a replica that nobody read.
    unread = {each['model']: 'holds' for each in report['models']
              if 'The replicas still differ' in json.dumps(each)}
    for model in by_states:
        unread[model] = verdicts(reread)[model]
        assert (expected[model], unread[model]) in (
            ('holds', 'undecided'), ('violated', 'undecided'), ('violated', 'holds'))
    same_verdicts('history', verdicts(reread), {**expected, **unread})
    for found, original in zip(reread['models'], report['models']):
        if original['model'] not in unread:
            same(basis(found), basis(original))
    same_verdicts('export', drawn(path), expected)
    opened, reopened = call(DOCUMENT, path, 'history.jsonl').splitlines()
    for line, wanted in ((opened, expected), (reopened, {**expected, **unread})):
        same_verdicts('document', dict(word.split('=') for word in line.split()), wanted)
    if can_vary:
        search_agrees(path, report['models'][0]['model'])
    return expected


def bundled(name):
    path = DATA / 'scenarios' / (name + '.quorate.json')
    # These repeat one experiment thousands of times.
    if name.startswith('papers/quorum-'):
        seconds = int(json.loads(path.read_bytes())['until'].removesuffix('s'))
        path = write_variant('shortened.json', path, until=f'{seconds // 50}s', expect=[])
    all_agree(path)


def generate(seed):
    rng = random.Random(seed)
    protocol, options, updates = SYSTEMS[seed % len(SYSTEMS)]
    keys = rng.sample(AWKWARD, 2)
    values = rng.sample(AWKWARD + NUMBERS, 8)
    script = []
    for step, value in enumerate(values):
        # Pairs of writes are concurrent, so that some protocols return siblings.
        time = 800 + step // 2 * 300
        update = {'do': rng.choice(updates), 'key': rng.choice(keys), 'value': value}
        if update['do'] in ('compare-and-set', 'remove'):
            update['value' if update['do'] == 'remove' else 'expected'] = values[step - 2]
        script += [
            {'at': f'{time}ms', 'client': 'ab'[step % 2], **update},
            {'at': f'{time + rng.randrange(1, 250)}ms', 'do': 'read', 'client': rng.choice('ab'),
             'key': rng.choice(keys)},
        ]
    if protocol not in LINEARIZABLE and rng.random() < 0.5:
        script.append({'at': '1200ms', 'do': 'isolate', 'node': 'n2'})
    script += [{'at': '2600ms', 'do': 'read', 'client': client, 'key': key}
               for client in 'ab' for key in keys]
    return {
        'quorate': 1, 'protocol': protocol, 'options': options, 'seed': seed, 'until': '3s',
        'nodes': {'count': 3, 'prefix': 'n'}, 'network': {'latency': '5ms'},
        'clients': [{'id': 'a', 'at': 'n1'}, {'id': 'b', 'at': 'n2'}],
        'script': sorted(script, key=lambda action: int(action['at'][:-2])),
        'expect': [{'model': 'bounded-staleness', 'within': rng.choice(['1ms', '300ms'])},
                   {'model': 'bounded-versions', 'versions': rng.randint(1, 2)},
                   {'model': 'eventual', 'within': '400ms'}],
    }


def generated(seed):
    scenario = generate(seed)
    Path('generated.json').write_text(json.dumps(scenario))
    found = all_agree('generated.json')
    if scenario['protocol'] in LINEARIZABLE:
        same(found['linearizable'], 'holds')
        assert 'violated' not in found.values(), found
        assert search_agrees('generated.json', 'sequential') != 3


sys.exit(run_claims('/app/agreement', [
    *((bundled, each['name']) for each in sample(cli('list', '-fjson').json['scenarios'], 23)),
    *((generated, seed) for seed in range(FIRST_SEED, FIRST_SEED + N_SEEDS)),
]))
