/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/links.h"

#include "sim/trace-annotations.h"

/* Whether @change puts all participants into one group. Only a heal also restores cut links. */
gboolean
quo_links_unites (const QuoEvent *change)
{
  if (change->what != QUO_LINKS_PARTITION)
    return change->what == QUO_LINKS_HEAL;

  g_autofree gint64 *groups = quo_event_rows (change);

  for (guint i = 1; i < change->n_rows; i++)
    if (groups[i] != groups[0])
      return FALSE;

  return TRUE;
}

/* Whether @change ends a partition, an isolation or a cut. Others may remain. */
gboolean
quo_links_is_repair (QuoTrace *trace, const QuoEvent *change)
{
  return change->what == QUO_LINKS_HEAL || change->what == QUO_LINKS_RESTORE
         || (change->what == QUO_LINKS_PARTITION && quo_trace_is_easing (trace, change->index));
}

/* Whether @change leaves nothing of the earlier partition or cut @onset. */
gboolean
quo_links_undoes (const QuoEvent *change, const QuoEvent *onset)
{
  if (onset->what == QUO_LINKS_PARTITION)
    return quo_links_unites (change);

  return change->what == QUO_LINKS_HEAL
         || (change->what == QUO_LINKS_RESTORE && change->values[0] == onset->values[0]
             && change->values[1] == onset->values[1]);
}
