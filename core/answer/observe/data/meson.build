# SPDX-License-Identifier: LGPL-2.1-or-later
data_sources = files (
  'broadcasts.c',
  'clocks.c',
  'data.c',
  'evidence.c',
  'increments.c',
  'losses.c',
  'lost-disks.c',
  'removals.c',
  'replicas.c',
  'snapshots.c',
  'spread.c',
  'truncations.c',
)
