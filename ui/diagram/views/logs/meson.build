# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'initial.c',
  'layout.c',
  'logs.c',
  'notes.c',
)
