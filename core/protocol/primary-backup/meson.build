# SPDX-License-Identifier: LGPL-2.1-or-later
protocol_sources += files (
  'backup.c',
  'flush.c',
  'in-sync.c',
  'initial.c',
  'listings.c',
  'mechanisms.c',
  'monitor.c',
  'primary-backup.c',
  'primary.c',
  'reads.c',
  'remedies.c',
  'rules.c',
  'state.c',
  'take-over.c',
)
trace_reading_sources += files ('commentary.c')
