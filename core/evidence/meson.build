# SPDX-License-Identifier: LGPL-2.1-or-later
evidence_lib = static_library (
  'quo-evidence',
  'declarations.c',
  'evidence.c',
  'input-json.c',
  'input.c',
  'mermaid-statements.c',
  'mermaid.c',
  'operations.c',
  'otlp-writer.c',
  'play.c',
  'reader.c',
  'shiviz-events.c',
  'shiviz-writer.c',
  'shiviz.c',
  'sieve.c',
  'skew.c',
  'spans-reader.c',
  'spans.c',
  'tlc-lanes.c',
  'tlc.c',
  c_args: include_args['evidence'],
  dependencies: [history_dep, protocol_dep, json_glib_dep],
  implicit_include_directories: false,
)

evidence_dep = declare_dependency (
  link_with: evidence_lib,
  compile_args: include_args['evidence'],
  dependencies: [history_dep, protocol_dep, json_glib_dep],
)
