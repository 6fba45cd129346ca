/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports whose majority decides, in a cluster where not all servers are voting members. */

#include "protocol/raft/raft-private.h"

G_BEGIN_DECLS

gboolean quo_raft_members_elect (QuoNode *node, QuoRaft *self);
void quo_raft_report_members_behind (QuoNode *node, const QuoRaft *self, gint64 index);

G_END_DECLS
