# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'lanes.c',
  'moments.c',
  'tags.c',
)
