#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A search reports the anomalies that "run" would, and fails on them unless it is lenient."""

import json
import sys
from pathlib import Path

from command import cli, contains, run_claims
from tap import same
from what_if import load, run, save, starter

LENIENT = '--no-fail-on-anomaly'
# Its guarantees are only invariants, but a backup can answer a read before the write arrives.
STALE = {**starter('primary-backup'), 'expect': []}


def a_lenient_search_only_reports_an_anomaly() -> None:
    found = cli('search', save(STALE), '--runs=60', LENIENT, '-fjson')
    anomalies = found.json['anomalies']
    same([found.json['result'], found.json['failed'], anomalies['examined']], ['not-found', 0, 60])
    same(anomalies['count'], len(anomalies['runs']))
    contains(found.err, 'anomaly found, but no violation found', '--fail-on-anomaly',
             f'Anomaly found in {anomalies["count"]} of 60 examined runs')
    failing = cli('search', save(STALE), '--runs=60', '-fjson', status=3).json
    same([failing['result'], failing['failing-run']], ['found', anomalies['runs'][0]['run']])


def the_counterexample_of_an_anomaly_shows_it() -> None:
    found = cli('search', save(STALE), '--fail-on-anomaly', '-fjson', status=3)
    contains(found.err, 'anomaly found in run')
    first = found.json['anomalies']['runs'][0]['findings'][0]
    report = run(found.json['scenario'])
    same(report['answer']['grade'], 'wrong')
    assert first['title'] in [finding['title'] for finding in report['findings']], report
    same(found.json['faults'], 1)


def a_correct_protocol_has_no_anomaly() -> None:
    found = cli('search', 'start/raft', '--runs=100', '--fail-on-anomaly', '-fjson')
    same([found.json['anomalies']['count'], found.json['anomalies']['examined']], [0, 100])
    assert 'nomaly found' not in found.err, found.err
    contains(found.err, 'Only wrong results count')


def an_expected_anomaly_does_not_count() -> None:
    scenario = load('scenarios/raft-stale-read')
    found = cli('search', save(scenario), '--runs=3', '--fail-on-anomaly', '-fjson')
    same(found.json['anomalies']['count'], 0)
    del scenario['expect']
    same(cli('search', save(scenario), '--runs=3', '-fjson', status=3).json['failing-run'], 1)


def a_lenient_search_examines_only_its_first_runs() -> None:
    anomalies = cli('search', save(STALE), '--runs=2400', LENIENT, '-fjson').json['anomalies']
    same(anomalies['examined'], 2000)
    assert 1600 < anomalies['runs'][-1]['run'] <= 2000, anomalies['runs'][-1]


def write_parts(*words: str) -> list[str]:
    for part in 1, 2:
        Path(f'{part}.json').write_text(cli(*words, f'--part={part}/2').out, encoding='utf-8')
    return ['1.json', '2.json']


def threads_and_parts_change_nothing() -> None:
    for option, status in (LENIENT, 0), ('--fail-on-anomaly', 3):
        words = 'search', save(STALE), '--runs=900', option
        alone = cli(*words, '-j1', '-fjson', status=status)
        for other in '-j8', '--join':
            parts = write_parts(*words) if other == '--join' else []
            again = cli(*words, other, *parts, '-fjson', status=status)
            same([again.out, again.err], [alone.out, alone.err])


def the_anomalies_of_lenient_parts_fail_the_join() -> None:
    words = 'search', save(STALE), '--runs=500'
    joined = cli(*words, '--join', *write_parts(*words, LENIENT), status=3)
    contains(joined.err, 'Anomaly found in', '--fail-on-anomaly to get a counterexample')


def damaged_anomalies_of_a_part_are_refused() -> None:
    words = 'search', save(STALE), '--runs=500'
    parts = write_parts(*words)
    text = json.dumps(json.loads(Path(parts[0]).read_bytes()))
    assert '"run": ' in text, text
    Path(parts[0]).write_text(text.replace('"run": ', '"run": -', 1), encoding='utf-8')
    contains(cli(*words, '--join', *parts, status=1).err, parts[0])


sys.exit(run_claims('/app/search-anomalies', [
    a_lenient_search_only_reports_an_anomaly, the_counterexample_of_an_anomaly_shows_it,
    a_correct_protocol_has_no_anomaly, an_expected_anomaly_does_not_count,
    a_lenient_search_examines_only_its_first_runs, threads_and_parts_change_nothing,
    the_anomalies_of_lenient_parts_fail_the_join, damaged_anomalies_of_a_part_are_refused]))
