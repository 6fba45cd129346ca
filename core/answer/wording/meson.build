# SPDX-License-Identifier: LGPL-2.1-or-later
wording_sources = files (
  'availability-text.c',
  'cause-text.c',
  'check-text.c',
  'consistency-text.c',
  'headline.c',
  'lasting-faults.c',
  'outcome-text.c',
  'recovery-text.c',
  'remedy-text.c',
  'setting-text.c',
  'trigger-text.c',
)
