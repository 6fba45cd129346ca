/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * An increment is a read-modify-write by a client: a read, and then a write or a compare-and-set
 * of the sum. The nodes see two ordinary operations. In the trace, the invocation of the read has
 * QUO_INCREMENT_ID as its expected value, and the write is invoked as soon as the read returns.
 */

#include "sim/results/results.h"

G_BEGIN_DECLS

#define QUO_INCREMENT_ID "increment"

char *quo_increment_base (const char *result);
guint32 quo_increment_find_write (QuoTrace *trace, const QuoEvent *read);

/* See quo_node_record_reads (). */
gint64 quo_sim_recorded_reads (QuoSim *self, guint client, gint64 serial);

G_END_DECLS
