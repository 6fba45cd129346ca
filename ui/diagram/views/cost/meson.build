# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'charts.c',
  'cost.c',
)
