# SPDX-License-Identifier: LGPL-2.1-or-later
"""Chooses the scenarios of bench-waits.py from a seed."""

import json
import random
import shutil
from pathlib import Path
from typing import NamedTuple

import generator

DATA = Path(__file__).resolve().parents[2] / 'data'
MAIN_STARTERS = ('two-phase-commit', 'raft', 'vector-clocks', 'gossip')
FACTOR = 10

# The generator's seeds for the benchmark's seed N are among the N-th so many numbers.
SEEDS_PER_SAMPLE = 1000


class Input(NamedTuple):
    name: str
    path: Path
    origin: str | None = None  # the name of the input that this one is ten times as large as


def multiply_nodes(scenario):
    """Where the scenario lists its links, each added node gets one to an earlier node."""
    nodes, network = scenario['nodes'], scenario.get('network', {})
    added = [f'extra-{i}' for i in range(len(nodes), FACTOR * len(nodes))]
    topology = network.get('topology')
    if isinstance(topology, dict) and 'links' in topology:
        names = [node['id'] for node in nodes] + added
        links = [*topology['links'], *zip(names, added)]
        network = {**network, 'topology': {'links': links}}
    return {'nodes': nodes + added, 'network': network}


def multiply_duration(scenario):
    return {'until': f'{FACTOR * generator.milliseconds(scenario["until"])}ms'}


def multiply_actions(scenario):
    period = generator.milliseconds(scenario['until'])
    script = [{**action, 'at': f'{generator.milliseconds(action["at"]) + i * period}ms'}
              for i in range(FACTOR) for action in scenario.get('script', [])]
    return {**multiply_duration(scenario), 'script': script}


GROWTHS = {'nodes': multiply_nodes, 'actions': multiply_actions, 'duration': multiply_duration}


def write(folder, name, scenario, origin=None):
    path = folder / f'{name}.quorate.json'
    path.write_text(json.dumps(scenario, ensure_ascii=False), encoding='utf-8')
    return Input(name, path, origin)


def read_starter(name):
    return json.loads((DATA / 'start' / f'{name}.quorate.json').read_bytes())


def grow(folder, small, growths):
    """Returns the larger forms of the input that its protocol accepts."""
    scenario = json.loads(small.path.read_bytes())
    grown = [write(folder, f'{small.name}-{growth}-x{FACTOR}',
                   {**scenario, **GROWTHS[growth](scenario)}, small.name) for growth in growths]
    files = generator.ask('validate', *(each.path for each in grown))['files']
    return [each for each, file in zip(grown, files) if file['valid']]


def write_sends(folder, n_sends):
    """Three processes with vector clocks send one message every 30 ms."""
    rand = random.Random(1)
    pairs = (rand.sample('ABC', 2) for _ in range(n_sends))
    script = [{'at': f'{20 + 30 * i}ms', 'do': 'send', 'node': sender, 'to': receiver}
              for i, (sender, receiver) in enumerate(pairs)]
    return write(folder, f'sends-{n_sends}', {**read_starter('vector-clocks'), 'script': script,
                                              'until': f'{30 * n_sends + 60}ms'})


def choose(folder, seed, n_bundled, n_generated):
    """Writes the inputs to the folder. Each generated one grows in one way, and each main starter
    in all ways."""
    rand = random.Random(seed)
    bundled = rand.sample(sorted(DATA.glob('scenarios/*.quorate.json')), n_bundled)
    inputs = [Input(path.name.split('.')[0], Path(shutil.copy(path, folder))) for path in bundled]
    for name in MAIN_STARTERS:
        starter = write(folder, name, read_starter(name))
        inputs += [starter, *grow(folder, starter, GROWTHS)]
    seeds = rand.sample(range(seed * SEEDS_PER_SAMPLE, (seed + 1) * SEEDS_PER_SAMPLE), n_generated)
    for case in generator.generate(folder, seeds):
        small = write(folder, f'{case.scenario["protocol"]}-{case.seed}', case.scenario)
        inputs += [small, *grow(folder, small, [rand.choice(list(GROWTHS))])]
    return inputs
