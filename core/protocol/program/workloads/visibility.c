/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Tracks when the elements of a set become visible, as Jepsen's set-full checker does. An element
 * is known from its acknowledgement or its first read, whichever comes first. It is stable if a
 * read that returned it was invoked after all reads that did not. */

#include "protocol/program/program-private.h"

#include "base/gettext.h"

/* Records a successful read that returned the interned elements in @present. */
void
quo_visibility_add_read (Hearing *hearing, const QuoMap *present)
{
  const QuoResult *read = hearing->answer;
  GArray *additions = hearing->clients->additions;

  for (guint i = 0; i < additions->len; i++)
    {
      Addition *addition = &g_array_index (additions, Addition, i);

      if (quo_map_contains (present, addition->value))
        {
          addition->observed = MIN (addition->observed, quo_cluster_now (hearing->cluster));
          addition->last_present = MAX (addition->last_present, read->call);
          continue;
        }
      if (read->call > addition->last_absent)
        {
          addition->last_absent = read->call;
          addition->absent_at = read->began;
        }
      if (read->is_final && addition->observed < read->began)
        quo_hearing_reject (hearing, INVARIANT_NOTHING_LOST,
                            _ ("the value %s is missing, although an earlier read returned it"),
                            quo_cluster_text (hearing->cluster, addition->value));
    }
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  QuoTime first = *(const QuoTime *) a;
  QuoTime second = *(const QuoTime *) b;

  return (first > second) - (first < second);
}

/* Measures the stable latencies. Jepsen truncates them to milliseconds, and takes the quantile q
 * of n values at the index floor (n q). */
void
quo_visibility_finish (QuoCluster *cluster, Clients *clients)
{
  static const guint percentiles[] = { 50, 95, 99, 100 };
  g_autoptr (GArray) latencies = g_array_new (FALSE, FALSE, sizeof (QuoTime));

  for (guint i = 0; i < clients->additions->len; i++)
    {
      const Addition *addition = &g_array_index (clients->additions, Addition, i);
      QuoTime latency = 0;

      if (addition->last_present <= addition->last_absent)
        continue;
      if (addition->last_absent >= 0)
        latency = addition->absent_at + 1 - MIN (addition->acknowledged, addition->observed);
      latency = MAX (latency, 0) / QUO_MILLISECOND * QUO_MILLISECOND;
      g_array_append_val (latencies, latency);
    }
  g_array_sort (latencies, compare_times);
  for (guint i = 0; i < G_N_ELEMENTS (percentiles) && latencies->len > 0; i++)
    {
      guint64 index = MIN ((guint64) latencies->len * percentiles[i] / 100, latencies->len - 1);

      quo_cluster_sample (cluster, MEASURE_STABLE_MEDIAN + i,
                          (double) g_array_index (latencies, QuoTime, index));
    }
}
