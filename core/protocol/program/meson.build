# SPDX-License-Identifier: LGPL-2.1-or-later
protocol_sources += files (
  'body.c',
  'client.c',
  'kafka.c',
  'node.c',
  'program.c',
  'registers.c',
  'requests.c',
  'service.c',
  'totals.c',
)
