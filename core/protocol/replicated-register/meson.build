# SPDX-License-Identifier: LGPL-2.1-or-later
protocol_sources += files (
  'cell.c',
  'history.c',
  'initial.c',
  'listings.c',
  'measures.c',
  'mechanisms.c',
  'model.c',
  'monitor.c',
  'node.c',
  'remedies.c',
  'replicated-register.c',
  'report.c',
  'rows.c',
  'rules.c',
  'show.c',
  'sync.c',
  'timestamps.c',
  'update.c',
)
trace_reading_sources += files ('commentary.c')
