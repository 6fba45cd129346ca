# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'conflict.c',
  'cuts.c',
  'excerpt.c',
  'figure-pages.c',
  'instant.c',
  'pages.c',
  'panels.c',
  'picture.c',
  'sheet.c',
  'shrink.c',
  'step.c',
  'view-choice.c',
  'wrapping.c',
)
