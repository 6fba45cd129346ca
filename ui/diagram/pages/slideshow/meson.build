# SPDX-License-Identifier: LGPL-2.1-or-later

diagram_sources += files (
  'frames.c',
  'layout.c',
  'page.c',
  'part.c',
  'rating.c',
  'reveal.c',
  'slideshow.c',
  'tellings.c',
)
