# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'cuts.c',
  'excerpt.c',
  'frames.c',
  'instant.c',
  'pages.c',
  'panels.c',
  'picture.c',
  'sheet.c',
  'shrink.c',
  'step.c',
  'wrapping.c',
)
