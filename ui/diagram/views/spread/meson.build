# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'branches.c',
  'charts.c',
  'faults.c',
  'field.c',
  'mean-field.c',
  'spread.c',
  'tree.c',
)
