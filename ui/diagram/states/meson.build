# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'arcs.c',
  'bars.c',
  'detours.c',
  'layers.c',
  'layout.c',
  'machine.c',
  'narrated.c',
  'nodes.c',
  'panes.c',
  'row.c',
  'shape.c',
  'states.c',
  'strip.c',
  'timeline.c',
  'travel.c',
  'triggers.c',
)
