# SPDX-License-Identifier: LGPL-2.1-or-later
programs = [
  'changes',
  'election',
  'faults',
  'majority',
  'membership',
  'promises',
  'reads',
  'replication',
  'sessions',
  'snapshots',
  'stale-replies',
  'transfer',
]
with_schedules = ['changes', 'faults', 'promises']
helpers = files ('cluster.c', 'schedule.c')
