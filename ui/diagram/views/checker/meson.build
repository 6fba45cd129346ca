# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'board.c',
  'draw.c',
  'layout.c',
  'words.c',
)
