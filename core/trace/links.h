/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What an event of the kind QUO_EVENT_LINKS means. A partition event has the groups that all active
 * faults leave, so it can also be the end of one. */

#include "trace/trace.h"

G_BEGIN_DECLS

void quo_links_record (QuoTrace *trace, QuoLinksChange change);
gboolean quo_links_is_cut_only (QuoTrace *trace, const QuoEvent *loss);
gboolean quo_links_stay_partitioned (QuoTrace *trace, guint32 first, guint32 last);
gboolean quo_links_unites (const QuoEvent *change);
gboolean quo_links_is_superseded (QuoTrace *trace, const QuoEvent *change);
gboolean quo_links_is_two_way (QuoTrace *trace, guint32 event);
gboolean quo_links_is_repair (QuoTrace *trace, const QuoEvent *change);
void quo_links_refine (guint32 *groups, const guint32 *sides, guint n);
void quo_links_describe_groups (QuoTrace *trace, const gint64 *groups, GString *out);

G_END_DECLS
