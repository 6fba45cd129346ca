# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  '../../pages/slideshow/exercise-slides.c',
  'diagram.c',
  'events-cuts.c',
  'events-layout.c',
  'events.c',
  'exercise.c',
  'logs.c',
)
