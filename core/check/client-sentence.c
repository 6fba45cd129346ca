/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/client-sentence.h"

#include "base/gettext.h"
#include "check/explain/explanation-private.h"
#include "history/origin.h"

/* A write may be in progress during two reads, of which only the first sees it. Returns that read
 * if this is the whole violation, or else QUO_NO_OPERATION. */
guint32
quo_find_newer_read (QuoHistory *history, const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 read = verdict->culprit, newer = QUO_NO_OPERATION;

  if (g_strcmp0 (verdict->anomaly, "impossible-result") != 0 || read >= o->n
      || o->kind[read] != QUO_OPERATION_READ)
    return QUO_NO_OPERATION;
  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      guint32 other = verdict->operations[i];

      if (other == read || o->kind[other] == QUO_OPERATION_WRITE)
        continue;

      gboolean is_earlier_read = o->kind[other] == QUO_OPERATION_READ
                                 && o->key[other] == o->key[read] && o->end[other] < o->call[read];

      if (newer != QUO_NO_OPERATION || !is_earlier_read || o->result[other] == o->result[read])
        return QUO_NO_OPERATION;
      newer = other;
    }
  return newer;
}

static char *
describe_inversion (QuoHistory *history, guint32 read, guint32 newer)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *stale = quo_name_read (history, read);
  g_autofree char *client = quo_history_process_text (history, o->process[newer]);
  g_autofree char *value = quo_name_value (history, o->result[newer]);

  /* Translators: as in “bob read 0 from x after carol had already read 1”. */
  return g_strdup_printf (_ ("%s after %s had already read %s"), stale, client, value);
}

/* Returns a sentence without the name of the model or the anomaly. */
char *
quo_describe_violation_by_clients (QuoHistory *history, const QuoVerdict *verdict)
{
  guint32 newer = quo_find_newer_read (history, verdict);

  if (newer != QUO_NO_OPERATION)
    return describe_inversion (history, verdict->culprit, newer);

  char *cycle = verdict->n_edges > 1 && quo_has_dependencies (history, verdict)
                  ? quo_describe_cycle_by_clients (history, verdict)
                  : NULL;

  return cycle != NULL ? cycle : g_strdup (quo_violation_reason (verdict));
}
