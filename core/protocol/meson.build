# SPDX-License-Identifier: LGPL-2.1-or-later

# The registry: one line for each protocol, from strong to weak. The file
# two-words/two-words.c defines the QuoProtocol quo_two_words. The tests find a
# protocol by this list too.
protocol_names = [
  'raft',
  'paxos',
  'multi-paxos',
  'two-phase-commit',
  'three-phase-commit',
  'paxos-commit',
  'primary-backup',
  'chain-replication',
  'causal-broadcast',
  'causal-store',
  'vector-clocks',
  'chandy-lamport',
  'quorum-store',
  'replicated-register',
  'gossip',
  'saga',
  'best-effort',
  'swim',
  'phi-accrual',
  'bully',
  'lease-lock',
  'program',
]

protocol_sources = files ('commentary.c', 'placement.c', 'registry.c')

# Commentaries whose conditions search the trace. No other file of a protocol can see it.
trace_reading_sources = []
subdir ('atomic-commit')

symbols = []
foreach name : protocol_names
  symbols += 'quo_' + name.underscorify ()
  subdir (name)
endforeach

protocol_sources += configure_file (
  input: 'registry-list.c.in',
  output: 'registry-list.c',
  configuration: {
    'SYMBOLS': ', '.join (symbols),
    'ADDRESSES': '&' + ', &'.join (symbols),
  },
)

trace_reading_lib = static_library (
  'quo-commentaries',
  trace_reading_sources,
  c_args: include_args['protocol'],
  dependencies: [crdt_dep, trace_dep, pch['glib']],
  implicit_include_directories: false,
)

protocol_lib = static_library (
  'quo-protocol',
  protocol_sources,
  objects: trace_reading_lib.extract_all_objects (recursive: false),
  c_args: include_args['protocol'],
  dependencies: [contract_dep, crdt_dep, pch['glib']],
  implicit_include_directories: false,
)

protocol_dep = declare_dependency (
  link_with: protocol_lib,
  compile_args: include_args['protocol'],
  dependencies: [contract_dep, crdt_dep],
)
