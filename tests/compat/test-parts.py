#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A complete set of parts from one release joins, also after a bundled scenario has changed.

Argument: the build directory.
"""

import json
import sys
import tempfile
from pathlib import Path

import tap
from release import HERE, Workspace

SWEEP = 'sweep raft.quorate.json --seeds 1..6 --set nodes.count=3,5 --measure sent'
BUNDLED = 'sweep raft-leader-crash --seeds 1..1 --measure sent'
SEARCH = 'search raft-election --set until=400ms --faults crash --runs 1'
FIRST = HERE / '2ebdc53' / 'files'
LATER = HERE / '6ac0d90a' / 'files'


def call(command, status=0, data='.'):
    """Takes the bundled scenarios from a folder, by default from those of 0.2.0."""
    done = workspace.call(command, QUORATE_DATA_DIR=str(workspace.directory / data))
    assert done.returncode == status, f'{command}: exit status {done.returncode}: {done.stderr}'
    return done


def join(command, parts, data='.'):
    """Returns the ids of the warnings, and whether the report is marked as unverified."""
    report = json.loads(call(f'{command} --format json --join {parts}', data=data).stdout)
    # The shortened search has expectations after its end.
    return ([warning['id'] for warning in report['warnings'] if warning['id'] != 'after-end'],
            report['unverified'])


def refuses(command, parts, reason, data='.'):
    errors = call(f'{command} --join {parts}', status=1, data=data).stderr
    assert reason in errors, errors


def write(name, content):
    path = workspace.directory / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(content))
    return name


def change_bundled_scenarios():
    for name in ('raft-leader-crash', 'raft-election'):
        path = f'scenarios/{name}.quorate.json'
        scenario = json.loads((workspace.directory / path).read_bytes())
        write(f'changed/{path}', {**scenario, 'limits': {'events': 123456}})


def results_are_attributed_to_their_release():
    tap.same(join(SWEEP, 'sweep-1.json sweep-2.json'), (['parts-of-other-version'], False))


def releases_cannot_be_mixed():
    own = write('own.json', json.loads(call(f'{SWEEP} --part 2/2').stdout))
    refuses(SWEEP, f'sweep-1.json {own}', 'Quorate 0.2.0')
    refuses(SWEEP, f'sweep-1.json {FIRST}/sweep-2.json', 'different versions')


def other_options_are_refused():
    refuses(SWEEP.replace('sent', 'lost'), 'sweep-1.json sweep-2.json', 'different options')
    refuses(BUNDLED.replace('sent', 'lost'), LATER / 'sweep-bundled.json', 'different options')
    refuses(SEARCH.replace('400ms', '500ms'), LATER / 'search-bundled.json', 'different options')


def parts_without_a_request_are_unverified():
    tap.same(join(SEARCH.replace('400ms', '500ms'), 'search-bundled.json'),
             (['parts-of-other-version', 'unverified-scenario'], True))
    tap.same(join(SWEEP, f'{FIRST}/sweep-1.json {FIRST}/sweep-2.json'),
             (['unversioned-parts', 'unverified-scenario'], True))


def other_scenarios_are_refused():
    for path in sorted(workspace.directory.glob('scenarios/*.json'))[::16]:
        name = path.name.removesuffix('.quorate.json')
        if name != 'raft-leader-crash' and not name.startswith('program-'):
            refuses(BUNDLED.replace('raft-leader-crash', name), LATER / 'sweep-bundled.json',
                    'different scenario')


def changed_bundled_scenario_gives_a_warning():
    for command, part in ((BUNDLED, 'sweep-bundled.json'), (SEARCH, 'search-bundled.json')):
        tap.same(join(command, part), (['parts-of-other-version'], False))
        tap.same(join(command, part, 'changed'),
                 (['parts-of-other-version', 'unverified-scenario'], True))


def parts_of_this_build_will_outlast_a_change():
    """Another version number makes them the parts of an earlier release."""
    for command, right, wrong in ((BUNDLED, 'sent', 'lost'), (SEARCH, '400ms', '500ms'),
                                  (BUNDLED, 'leader-crash', 'election')):
        part = json.loads(call(f'{command} --part 1/1').stdout)
        refuses(command, write('own.json', part), 'different scenario', 'changed')
        earlier = write('earlier.json', {**part, 'version': '0.2.99'})
        tap.same(join(command, earlier, 'changed'),
                 (['parts-of-other-version', 'unverified-scenario'], True))
        refuses(command.replace(right, wrong), earlier, 'different options', 'changed')


with tempfile.TemporaryDirectory() as directory:
    workspace = Workspace(HERE / '0a43d3d0', HERE.parents[1], Path(sys.argv[1]).resolve(),
                          Path(directory))
    change_bundled_scenarios()
    tap.run('/compat/parts', [
        results_are_attributed_to_their_release, releases_cannot_be_mixed,
        other_options_are_refused, other_scenarios_are_refused,
        parts_without_a_request_are_unverified,
        changed_bundled_scenario_gives_a_warning, parts_of_this_build_will_outlast_a_change,
    ])
