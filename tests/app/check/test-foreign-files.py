#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Files that other tools wrote: long failing histories, other spellings, and refusals."""

import collections
import json
import random
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

import tap
from command import cli, contains, run_claims, verdicts
from tap import same

sys.path.append(str(Path(__file__).resolve().parents[2] / 'bench'))
import late  # noqa: E402

DIAGRAM = '```mermaid\nsequenceDiagram\nA->>B: {}\n```\n'
FLOWCHART = '```mermaid\ngraph LR\nA-->B\n```\n'

# File name: its content, and the name of its format.
UNSUPPORTED = {
    'plantuml': ("' a comment\n@startuml\nA -> B: {\"a\": 1}\n@enduml\n", 'a PlantUML diagram'),
    'fragment.puml': ('A -> B: hello\n', 'a PlantUML diagram'),
    'mscgen': ('#chart\nmsc {\n a,b;\n a->b;\n}\n', 'an MscGen chart'),
    'dot': ('strict digraph States {\n 1 -> 2;\n}\n', 'a Graphviz graph'),
    'flow.d2': ('a -> b: hello\n', 'a D2 diagram'),
    'drawio': ('<?xml version="1.0"?>\n<mxfile></mxfile>', 'a draw.io diagram'),
    'sketch': ('{"type": "excalidraw", "elements": []}', 'an Excalidraw drawing'),
    'junit': ('<?xml version="1.0"?>\n<testsuites/>', 'an XML document'),
    'chrome': ('{"traceEvents": []}', 'a Chrome trace'),
    'chrome-list': ('[{"name": "a", "ph": "X", "pid": 1, "ts": 2}]', 'a Chrome trace'),
    'har': ('{"log": {"version": "1.2", "entries": []}}', 'an HTTP archive'),
    'metrics': ('{"resource_metrics": []}', 'an export of OpenTelemetry logs or metrics'),
    'spans.pb': ('\n\x02\x01', 'a Protocol Buffers file'),
    'jepsen': ('JEPSEN\0\0\0\1', 'a binary Jepsen test file'),
    'test.fressian': ('\1\2', 'a Fressian file'),
    'results.edn': ('{:perf {:valid? true},\n :valid? false}', 'the result of a Jepsen test'),
    'net.jsonl': ('{"src": "c1", "dest": "n1", "body": {"type": "echo"}}', 'a log of Maelstrom'),
    'tla': ('---- MODULE Lock ----\nInit == x = 0\n====\n', 'a TLA+ specification'),
    'lock.qnt': ('module lock { var x: int }', 'a Quint specification'),
    'operations.csv': ('process,type,f,value\n0,invoke,read,\n', 'a CSV or TSV table'),
    'xlsx': ('PK\3\4\0xl/workbook.xml', 'a spreadsheet'),
    'sqlite': ('SQLite format 3\0', 'an SQLite database'),
    'scenario.yaml': ('quorate: 1\nprotocol: raft\n', 'a YAML or TOML file'),
    'notes.md': ('# Notes\n\nText.\n', 'a Markdown document without a Mermaid block'),
}


def write(name, text):
    Path(name).write_text(text, encoding='utf-8')
    return name


def as_mermaid(file, *words):
    return cli('convert', file, '-f', 'mermaid', *words).out


def a_late_violation_is_found_and_drawn(kind):
    lines = list(late.history(kind, 300))
    cli('check', write('late.edn', ''.join(lines[:-2])), '-m', late.model(kind))
    file = write('late.edn', ''.join(lines))
    found, = cli('check', file, '-m', late.model(kind), '-e', '-fjson', status=3).json['models']
    assert len(lines) in [each['line'] for each in found['operations']], found
    cli('export', file, '-o', 'late.svg')
    contains(' '.join(ElementTree.parse('late.svg').getroot().itertext()), 'violated')


def an_initial_value_is_suggested_only_if_it_helps(seed):
    """A slow read of 99 is right only with that initial value. The last read may be stale too."""
    rand = random.Random(seed)
    lines = list(late.history(rand.choice(['stale', 'cas', 'keys']), 80))[:None if seed % 2 else -2]
    begin = rand.choice([0, rand.randrange(100)]) if seed else 0
    lines.insert(rand.randrange(begin, 160), '{:process 9 :type :ok :f :read :key 0 :value 99}\n')
    lines.insert(begin, '{:process 9 :type :invoke :f :read :key 0 :value nil}\n')
    words = 'check', write('initial.edn', ''.join(lines)), '-m', 'linearizable'
    text = cli(*words, status=3).out
    same('--initial 99' in text and 'another violation remains' not in text,
         cli(*words, '--initial=99', status=(0, 3)).status == 0)


def unique_ids_are_counted(seed):
    rand, lines, returned = random.Random(seed), [], collections.Counter()
    shape = ('{}', '"n1-{}"', '["n1" {}]', '{{:node 1, :n {}}}', '900719925474099300{}')[seed % 5]
    for process in range(12):
        outcome = rand.choice(['ok', 'ok', 'fail', 'info']) if process > 1 else 'ok'
        value = shape.format(rand.randrange(5) if seed % 2 else process)
        returned[value] += outcome == 'ok'
        lines += [f'{{:process {process} :type :invoke :f :generate :value nil}}\n',
                  f'{{:process {process} :type :{outcome} :f :generate :value {value}}}\n']
    n_duplicated = sum(n > 1 for n in returned.values())
    for words in [write('ids.edn', ''.join(lines)), '-oids.jsonl'], ['ids.jsonl', '--checker=auto']:
        found = cli('check', *words, '-fjson', status=3 if n_duplicated else 0).json
        same([found['workload-check'][f'{each}-count']
              for each in ('attempted', 'acknowledged', 'duplicated')],
             [12, sum(returned.values()), n_duplicated])
    cli('export', 'ids.edn', '-o', 'ids.svg')
    same('was returned to both' in Path('ids.svg').read_text('utf-8'), n_duplicated > 0)
    cli('check', 'ids.edn', '-m', 'linearizable', status=4)
    cli('check', write('ids.edn', ''.join(lines[:2])), status=4)


def checker_auto_falls_back_to_the_strongest_model():
    for kind in 'stale', 'txn':
        lines = list(late.history(kind, 10))
        found = cli('check', write('bad.edn', ''.join(lines)), '--checker=auto', '-fjson', status=3)
        same(verdicts(found.json), {late.model(kind): 'violated'})
        counter = write('counter.edn', ''.join(list(late.history('counter', 20))[:-2]))
        cli('check', write('good.edn', ''.join(lines[:-2])), counter, '--checker=auto')
    contains(cli('check', 'good.edn', '--checker=set', status=1).err, 'does not apply')


def arrows_across_gaps_keep_the_causal_order(seed):
    """The arrows are the pairs of logged events with no logged event causally between them."""
    rand, events = random.Random(seed), []
    clocks = {host: collections.Counter() for host in 'abc'}
    for nth in range(24):
        host = 'abc'[nth % 3] if nth < 6 else rand.choice('abc')
        heard = rand.choice(events[-4:])[1] if events else collections.Counter()
        clocks[host] = (clocks[host] | heard) + collections.Counter(host)
        events.append((host, clocks[host], f'e{nth}'))
    kept = events[3:6] + [event for event in events[6:] if rand.random() < 0.6]
    file = write('gaps.log', ''.join(f'{host} {json.dumps(clock)}\n{text}\n'
                                     for host, clock, text in kept))
    contains(cli('run', file).err, 'Warning', 'missing from the log')
    drawn = as_mermaid(file, '--all')
    hosts = dict(re.findall(r'participant (\w+) as (\w+)', drawn))
    same(sorted((hosts[to], text) for to, text in re.findall(r'->>(\w+): (e\d+)', drawn)),
         sorted((to, text) for host, early, text in kept for to, later, _ in kept
                if host != to and early < later
                and not any(early < between < later for _, between, _ in kept)))


def a_gap_leaves_verdicts_undecided():
    log = ('10 a {"a":1}\ninvoke write key=x value=1\n20 a {"a":2}\nreturn ok\n'
           '30 b {"b":1}\ninvoke read key=x\n40 b {"b":2}\nreturn ok result=2\n')
    cli('check', write('whole.log', log), '-m', 'linearizable', status=3)
    for line in '50 a {"a":5}', '50 b {"a":4,"b":3}', '50 b {"c":2,"b":3}':
        file = write('gap.log', f'{log}{line}\nidle\n')
        contains(cli('check', file, '-m', 'linearizable', '-ogap.jsonl', status=4).err, 'line 9')
        cli('check', 'gap.jsonl', '-m', 'linearizable', status=4)


def otlp_may_have_the_field_names_of_protobuf():
    camel = cli('convert', 'raft-election', '-f', 'otlp').out
    snake = re.sub(r'"\w+" ?:', lambda key: re.sub('[A-Z]', r'_\g<0>', key[0]).lower(), camel)
    with_bytes = re.sub(r'(_id" ?: ?)"(\w+)"',
                        lambda found: found[1] + str(list(bytes.fromhex(found[2]))), snake)
    assert 'resource_spans' in snake != with_bytes
    expected = as_mermaid(write('spans.json', camel))
    contains(expected, '->>')
    for text in snake, with_bytes:
        same(as_mermaid(write('spans.json', text)), expected)


def a_tlc_simulation_is_no_counterexample():
    for comment in '', '\\* <Tick line 5, col 9 to line 6, col 20 of module Clock>\n':
        states = ''.join(f'{comment}STATE_{n} == \n/\\ hour = {n + 6}\n/\\ on = TRUE\n\n\n'
                         for n in (1, 2, 3))
        file = write('trace_0_0', f'------ MODULE trace_0_0 ------\n{states}======\n')
        cli('run', file)
        contains(as_mermaid(file), 'hour = 8', 'hour = 9', 'Tick' if comment else '')


def markdown_sections_have_the_names_of_their_headings():
    text = (f'# Design\n{FLOWCHART}## Commit\n```python\n# Example\n```\n{DIAGRAM.format("vote")}'
            f'{FLOWCHART}\nGossip\n------\n\nText.\n\n---\n{DIAGRAM.format("rumor")}')
    for newline in '\n', '\r\n':
        file = write('design.md', text.replace('\n', newline))
        same(re.findall(r'^[* ] +(\d) +(.*)', cli('run', file).err, re.M),
             [('2', 'Commit'), ('4', 'Gossip')])
    contains(as_mermaid(file, '--section=4'), 'rumor')
    contains(cli('run', file, '--section=3', status=1).err, 'only Mermaid sequence diagrams')
    contains(cli('check', file, status=4).err, 'no diagram has client operations')


def unsupported_formats_are_refused_by_name():
    own = cli('convert', 'raft-election', '-f', 'plantuml').out
    for file, (text, name) in {**UNSUPPORTED, 'own': (own, 'a PlantUML diagram')}.items():
        contains(cli('run', write(file, text), status=1).err, f'{file}: this is {name}')


sys.exit(run_claims('/app/foreign-files', [
    *[(a_late_violation_is_found_and_drawn, kind) for kind in tap.sample(late.KINDS, 5)],
    *[(an_initial_value_is_suggested_only_if_it_helps, seed)
      for seed in range(tap.sample_size(4, 60))],
    *[(unique_ids_are_counted, seed) for seed in range(tap.sample_size(4, 30))],
    *[(arrows_across_gaps_keep_the_causal_order, seed) for seed in range(tap.sample_size(4, 60))],
    checker_auto_falls_back_to_the_strongest_model, a_gap_leaves_verdicts_undecided,
    otlp_may_have_the_field_names_of_protobuf, a_tlc_simulation_is_no_counterexample,
    markdown_sections_have_the_names_of_their_headings, unsupported_formats_are_refused_by_name,
]))
