# SPDX-License-Identifier: LGPL-2.1-or-later
control_sources = files (
  'commits.c',
  'control.c',
  'elections.c',
  'failures.c',
  'leaders.c',
  'locks.c',
  'operators.c',
  'primaries.c',
  'sagas.c',
  'service.c',
)
