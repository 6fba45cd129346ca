# SPDX-License-Identifier: LGPL-2.1-or-later
protocol_sources += files (
  'coordinator.c',
  'execute.c',
  'listings.c',
  'mechanisms.c',
  'monitor.c',
  'participant.c',
  'remedies.c',
  'rules.c',
  'state.c',
  'two-phase-commit.c',
)
trace_reading_sources += files ('commentary.c')
