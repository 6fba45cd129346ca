# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'cells.c',
  'entries.c',
  'schema.c',
  'table.c',
  'writes.c',
)
