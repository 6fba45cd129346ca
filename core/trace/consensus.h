/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Who votes in a cluster. Sentences and views take their voters, their majority and the size of
 * each side from here. In a protocol without a configuration of members, every node is a voter. */

#include "trace/index.h"

G_BEGIN_DECLS

/* The configuration that a node knows from an event on. */
typedef struct
{
  guint32 event;
  gint64 members;
} QuoMembership;

/* The voters after the first @n_events. @n and @majority are 0 while a change of members leaves the
 * cluster without a single majority. */
typedef struct
{
  QuoTraceIndex *index;
  guint32 n_events;
  gint64 members; /* private */
  guint n;
  guint majority;
} QuoVoters;

gboolean quo_declaration_elects_for_log (const QuoDeclaration *self);
gboolean quo_trace_names_member (QuoTrace *self, gint64 members, guint node);
const char *quo_replay_name_nonvoter (QuoReplay *self, QuoTraceIndex *index, guint node);

const QuoMembership *quo_trace_index_memberships (QuoTraceIndex *self, guint node, guint *ret_n);
gboolean quo_trace_has_fixed_voters (QuoTraceIndex *index);
gboolean quo_trace_step_changes_members (QuoTraceIndex *index, guint32 step);
gboolean
quo_trace_is_majority_for (QuoTraceIndex *index, guint32 n_events, guint node, const guint8 *nodes);
gboolean quo_trace_is_voter_for (QuoTraceIndex *index, guint32 n_events, guint node, guint other);

QuoVoters quo_voters_at (QuoTraceIndex *index, guint32 n_events);
gboolean quo_voters_contain (const QuoVoters *self, guint node);
GArray *quo_voters_list_new (const QuoVoters *self, const QuoVoters *before);
GArray *quo_voters_list_new_learners (const QuoVoters *self, const QuoVoters *before);
guint32 quo_voters_find_origin (const QuoVoters *self);
guint quo_voters_count (const QuoVoters *self, const guint8 *nodes);
guint quo_voters_count_running (const QuoVoters *self);
guint quo_voters_count_largest_side (const QuoVoters *self);
void quo_voters_mark_side (const QuoVoters *self, guint node, guint8 *ret_side);
gboolean quo_voters_side_has_majority (const QuoVoters *self, guint node);

G_END_DECLS
