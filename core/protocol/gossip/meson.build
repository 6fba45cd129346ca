# SPDX-License-Identifier: LGPL-2.1-or-later
protocol_sources += files (
  'anti-entropy.c',
  'cycle.c',
  'gossip.c',
  'measures.c',
  'merkle.c',
  'node.c',
  'rumor.c',
  'store.c',
  'write.c',
)
