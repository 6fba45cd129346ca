/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a declaration says about a cluster that elects a leader for a replicated log. */

#include "sim/replay.h"

G_BEGIN_DECLS

gboolean quo_declaration_elects_for_log (const QuoDeclaration *self);
gboolean quo_trace_names_member (QuoTrace *self, gint64 members, guint node);
gboolean quo_trace_names_voter (QuoTrace *self, gint64 members, guint node);
gboolean quo_trace_is_joint (QuoTrace *self, gint64 members);
gint64 quo_replay_members (QuoReplay *self, guint node);
const char *quo_replay_name_nonvoter (QuoReplay *self, guint node);

G_END_DECLS
