/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lists the concurrent events of a short run. It follows the messages, because an injected bug can
 * make the clocks wrong. */

#include "answer/concurrency.h"

#include "trace/event-names.h"

/* Nobody reads a longer list. */
#define LISTED_MAX  60
#define SCANNED_MAX 5000 /* events of the trace */

/* An event that a process counts. Sets of them have a bit for each. */
typedef struct
{
  guint32 event; /* the first of the trace that belongs to it */
  guint node;
  gint64 number;
  guint64 past; /* includes itself */
} CountedEvent;

G_STATIC_ASSERT (LISTED_MAX <= 64);

/* Returns the latest of the first @n events on @node, or NULL. */
static CountedEvent *
find_latest (CountedEvent *events, guint n, guint node)
{
  while (n-- > 0)
    if (events[n].node == node)
      return &events[n];
  return NULL;
}

/* Returns the number of events, in the order of the trace; 0 if there are too many. */
static guint
collect (QuoTrace *trace, CountedEvent events[LISTED_MAX])
{
  g_autofree guint64 *carried = g_new0 (guint64, quo_trace_length (trace));
  guint n = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      guint node = quo_trace_node (trace, i);
      gint64 number = quo_event_number (trace, i);
      CountedEvent *latest = find_latest (events, n, node);

      if (number == 0)
        continue;
      if (latest == NULL || latest->number != number)
        {
          if (n == LISTED_MAX)
            return 0;
          events[n] = (CountedEvent){ i, node, number, latest != NULL ? latest->past : 0 };
          latest = &events[n];
          latest->past |= G_GUINT64_CONSTANT (1) << n++;
        }
      if (quo_trace_kind (trace, i) == QUO_EVENT_DELIVER)
        latest->past |= carried[quo_trace_cause (trace, i)];
      carried[i] = latest->past;
    }
  return n;
}

static gboolean
are_concurrent (const CountedEvent *events, guint one, guint other)
{
  return ((events[one].past >> other | events[other].past >> one) & 1) == 0;
}

/* Appends a line for @nth, unless it is concurrent with no event. Returns with how many it is. */
static guint
append_line (QuoTrace *trace, const CountedEvent *events, guint n, guint nth, GString *list)
{
  g_autofree char *own = quo_event_name (trace, events[nth].event);
  guint n_others = 0;

  for (guint i = 0; i < n; i++)
    {
      if (!are_concurrent (events, nth, i))
        continue;

      g_autofree char *other = quo_event_name (trace, events[i].event);

      if (n_others++ == 0)
        g_string_append_printf (list, "%s%s ∥ %s", list->len > 0 ? "\n" : "", own, other);
      else
        g_string_append_printf (list, ", %s", other);
    }
  return n_others;
}

/**
 * quo_list_concurrent_events:
 * @finding: (nullable): the run's finding of the kind %quo_kind_concurrent
 *
 * Returns: (transfer full) (nullable): a line such as "a1 ∥ b1, c1" for each event that is
 *   concurrent with any; %NULL if there are none or too many, or not as many as @finding counts
 */
char *
quo_list_concurrent_events (QuoRun *run, const QuoFinding *finding)
{
  if (finding == NULL || finding->count <= 0 || quo_run_n_events (run) > SCANNED_MAX)
    return NULL;

  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (GString) list = g_string_new (NULL);
  CountedEvent events[LISTED_MAX];
  guint n = collect (trace, events);
  gint64 n_listed = 0;

  for (guint i = 0; i < n; i++)
    n_listed += append_line (trace, events, n, i, list);
  return n_listed == 2 * finding->count ? g_string_free (g_steal_pointer (&list), FALSE) : NULL;
}
