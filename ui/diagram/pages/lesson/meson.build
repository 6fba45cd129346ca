# SPDX-License-Identifier: LGPL-2.1-or-later
diagram_sources += files (
  'beats.c',
  'caption.c',
  'compose.c',
  'derive.c',
  'describe.c',
  'outcome.c',
  'pace.c',
  'prepare.c',
  'rule-band.c',
  'slide-fit.c',
  'slide-plan.c',
  'slide.c',
  'step-list.c',
  'still.c',
  'strip.c',
)
