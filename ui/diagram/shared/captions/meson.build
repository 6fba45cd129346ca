# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'cause.c',
  'headings.c',
  'summary.c',
)
