/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes whose clock reading does not exceed that of a write which their node already knew. No
 * event holds such a reading. The list counts towards neither the digest nor the limits. */

#include "contract/behaviour.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 step;
  gint64 key;
  gint64 value; /* 0 for a deletion */
  QuoTime reading;
  gint64 rival_value; /* of the earlier write */
  QuoTime rival_reading;
  gboolean is_saved; /* by a timestamp above the reading; otherwise the node discarded it */
} QuoLateWrite;

void quo_cluster_add_late_write (QuoCluster *self, QuoLateWrite write);

G_END_DECLS
