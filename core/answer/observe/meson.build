# SPDX-License-Identifier: LGPL-2.1-or-later
subdir ('control')
subdir ('data')

observe_sources = files (
  'availability.c',
  'checks.c',
  'close-calls.c',
  'expected.c',
  'finders.c',
  'forecasts.c',
  'grades.c',
  'kinds.c',
  'open-work.c',
  'outage.c',
  'settled.c',
  'survey.c',
  'suspects.c',
  'waits.c',
  'work-status.c',
  'work.c',
)
