# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'guide-path.c',
  'model-sketch.c',
  'strategy-map.c',
)
