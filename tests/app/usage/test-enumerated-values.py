#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The values that scripts branch on: `status-id`, `default` and `margin`."""

import shutil
import sys
from pathlib import Path

import tap
from command import cli, run_claims

COMPAT = Path(__file__).resolve().parents[2] / 'compat'
INPUTS = ['inputs/raft.quorate.json', '0a43d3d0/files/recording.quorate.json',
          '2ebdc53/files/trace.mmd']
ENDINGS = {
    'end': 'raft.quorate.json',
    'no-events': 'causal-broadcast-fifo',
    'default-end': 'endless.json',
    'event-limit': 'raft.quorate.json --set limits.events=20',
    'time-limit': 'raft.quorate.json --set limits.time=1s',
    'memory-limit': 'endless.json --set until=1d --set limits.memory=1MiB',
    'program-needed': 'recording.quorate.json --set clients.c1.workload.rate=50/s',
}


def report(command):
    for name in INPUTS:
        shutil.copy(COMPAT / name, '.')
    Path('endless.json').write_text('{"quorate": 1, "protocol": "raft", "nodes": 3}')
    return cli(*command.split(), '--format', 'json', status=(0, 3, 4)).json


def status_has_an_id(name):
    tap.same(report(f'run {ENDINGS[name]}')['status-id'], name)


def each_file_has_a_status_id():
    files = report('run raft.quorate.json endless.json trace.mmd')['files']
    tap.same([file['status-id'] for file in files], ['end', 'default-end', 'end'])


def default_of_a_setting_is_yes_or_no():
    rows = report('advise --settings')['settings']
    settings = {(row['database'], row['id']): row for row in rows}
    tap.same({row['default'] for row in settings.values()}, {'yes', 'no'})
    for key, default, detail in (
        (('mongodb', 'majority-write'), 'yes', 'yes since 5.0, except with arbiters'),
        (('postgresql', 'commit-on'), 'no', 'on: yes; synchronous_standby_names: no'),
        (('etcd', 'put'), 'yes', 'yes'),
    ):
        tap.same((settings[key]['default'], settings[key]['default-detail']), (default, detail))


def recipe_is_the_default_only_if_every_step_is():
    recipes = {row['database']: row for row in report('advise fresh one-by-one')['settings']}
    tap.same([recipes[name]['default'] for name in ('dynamodb', 'etcd', 'redis')],
             ['no', 'yes', 'no'])
    tap.same(recipes['dynamodb']['default-detail'], 'no; yes')
    for row in [*recipes.values(), *report('advise e-commerce')['data']]:
        steps = {row[step]['default'] for step in ('read', 'write', 'failover') if step in row}
        tap.same(row['default'], 'yes' if steps == {'yes'} else 'no')


def every_cost_of_two_seeds_has_a_margin():
    """The leader crashes under one of the seeds, and only that run measures node-down."""
    patterns = report('spectrum --seeds 2')['patterns']
    tap.same([(name, cost) for name, costs in patterns.items() for cost, value in costs.items()
              if isinstance(value, dict) and 'mean' in value and 'margin' not in value], [])
    share = patterns['sequential']['node-down']
    assert share['mean'] - share['margin'] <= 0 and share['mean'] + share['margin'] >= 1, share


sys.exit(run_claims('/app/enumerated-values', [
    *((status_has_an_id, name) for name in ENDINGS), each_file_has_a_status_id,
    default_of_a_setting_is_yes_or_no, recipe_is_the_default_only_if_every_step_is,
    every_cost_of_two_seeds_has_a_margin,
]))
