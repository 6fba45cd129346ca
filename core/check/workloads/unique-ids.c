/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The checker unique-ids of jepsen.checker: no two successful operations return the same ID. */

#include "base/each.h"
#include "base/gettext.h"
#include "check/workloads/workload-private.h"

static void
report_duplicate (QuoHistory *history, guint32 first, guint32 second, QuoWorkloadVerdict *verdict)
{
  g_autofree char *one = quo_workload_name_operation (history, first);
  g_autofree char *other = quo_workload_name_operation (history, second);
  g_autoptr (GString) id = g_string_new (NULL);

  quo_history_describe_value (history, quo_history_operations (history)->result[first], id);
  quo_workload_say (verdict, QUO_VERDICT_VIOLATED, "duplicated",
                    _ ("The ID %s was returned to both %s and %s"), id->str, one, other);
  quo_workload_show (verdict, second, NULL);
  quo_workload_show (verdict, first, NULL);
}

/* Returns the number of IDs that were returned. */
static guint
check_key (const QuoKeyOperations *key, QuoSample *duplicated, QuoWorkloadVerdict *verdict)
{
  g_autofree guint32 *firsts = g_new (guint32, key->n);
  g_autofree guint *counts = g_new0 (guint, key->n);
  g_auto (QuoIndex) ids = { 0 };
  guint n_returned = 0;

  quo_index_init (&ids, key->n);
  for (guint32 i = 0; i < key->n; i++)
    {
      guint32 operation = key->operations[i];
      QuoValue id = key->o->result[operation];

      if (key->o->outcome[operation] != QUO_OUTCOME_OK || id == QUO_VALUE_UNKNOWN)
        continue;

      guint32 nth = quo_index_add (&ids, id);

      n_returned++;
      if (++counts[nth] == 1)
        firsts[nth] = operation;
      if (counts[nth] != 2)
        continue;
      if (duplicated->n == 0)
        report_duplicate (key->history, firsts[nth], operation, verdict);
      quo_sample_add (duplicated, key, id);
    }

  return n_returned;
}

void
quo_check_unique_ids (const GArray *keys, QuoWorkloadVerdict *verdict)
{
  g_auto (QuoSample) duplicated = { 0 };
  guint n_attempted = 0, n_acknowledged = 0;

  quo_each (const QuoKeyOperations, key, keys)
    {
      n_attempted += key->n;
      n_acknowledged += check_key (key, &duplicated, verdict);
    }
  if (duplicated.n > 1)
    quo_workload_list (verdict, "duplicated", _ ("Duplicated IDs"), &duplicated);
  if (n_acknowledged < 2)
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("Fewer than two IDs were returned"));
  quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL,
                    _ ("IDs: %u attempted, %u acknowledged, %u duplicated"), n_attempted,
                    n_acknowledged, duplicated.n);
  quo_workload_count (verdict, "attempted-count", n_attempted);
  quo_workload_count (verdict, "acknowledged-count", n_acknowledged);
  quo_workload_count (verdict, "duplicated-count", duplicated.n);
}
