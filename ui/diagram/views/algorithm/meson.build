# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'algorithm.c',
  'card.c',
  'choice.c',
  'flow.c',
  'lines.c',
  'rule-card.c',
  'switches.c',
)
