/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A run as a ShiViz log that has its parser expression as its first line. */

#include "evidence/evidence-private.h"

#include "base/each.h"
#include "trace/text/describe.h"

#define HEAD "(?<timestamp>\\d+) (?<host>\\S+) (?<clock>{.*})\\n(?<event>.*)\n\n"

/* A clock is an array of these, by host. It omits zeros, so it is no larger than its text. */
typedef struct
{
  guint   host;
  guint32 count;
} ClockEntry;

typedef struct
{
  QuoTrace   *trace;
  QuoHistory *history;
  GPtrArray  *hosts;   /* names */
  GPtrArray  *clocks;  /* one for each host */
  GHashTable *carried; /* a send to its clock, until its last delivery */
  guint32    *last;    /* by send: its last delivery, or 0 */
  GString    *out;
} Writer;

/* A host's name is one word, and needs no escape in JSON. */
static GPtrArray *
name_hosts (QuoTrace *trace,
            guint     n)
{
  GPtrArray *hosts = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GHashTable) taken = g_hash_table_new (g_str_hash, g_str_equal);
  char buffer[32];

  for (guint i = 0; i < n; i++)
    {
      GString *name = g_string_new (NULL);

      for (const char *p = quo_trace_label (trace, i, buffer); *p != '\0';
           p = g_utf8_next_char (p))
        {
          gunichar c = g_utf8_get_char (p);

          g_string_append_unichar (name, g_unichar_isgraph (c) && c != '"' && c != '\\'
                                         ? c : '_');
        }
      while (g_hash_table_contains (taken, name->str))
        g_string_append_printf (name, "_%u", i + 1);
      g_ptr_array_add (hosts, g_string_free (name, FALSE));
      g_hash_table_add (taken, hosts->pdata[i]);
    }

  return hosts;
}

static GArray *
merge_clocks (const GArray *one,
              const GArray *other)
{
  GArray *merged = g_array_new (FALSE, FALSE, sizeof (ClockEntry));
  const ClockEntry *a = (gpointer) one->data, *a_end = a + one->len;
  const ClockEntry *b = (gpointer) other->data, *b_end = b + other->len;

  while (a < a_end && b < b_end)
    {
      guint host = MIN (a->host, b->host);
      guint32 here = a->host == host ? (a++)->count : 0;
      guint32 there = b->host == host ? (b++)->count : 0;

      g_array_append_vals (merged, &(ClockEntry) { host, MAX (here, there) }, 1);
    }
  g_array_append_vals (merged, a, (guint) (a_end - a));
  g_array_append_vals (merged, b, (guint) (b_end - b));

  return merged;
}

static GArray *
tick (Writer         *self,
      const QuoEvent *event)
{
  GArray *clock = self->clocks->pdata[event->node];

  if (event->kind == QUO_EVENT_DELIVER)
    {
      gpointer send = GUINT_TO_POINTER (event->cause);
      g_autoptr (GArray) before = clock;

      clock = merge_clocks (before, g_hash_table_lookup (self->carried, send));
      self->clocks->pdata[event->node] = clock;
      if (self->last[event->cause] == event->index)
        g_hash_table_remove (self->carried, send);
    }
  quo_each (ClockEntry, entry, clock)
    if (entry->host == event->node)
      entry->count++;
  if (self->last[event->index] != 0)
    g_hash_table_insert (self->carried, GUINT_TO_POINTER (event->index), g_array_copy (clock));

  return clock;
}

/* The annotations of a chunk, or of a log without timestamps, were not read as operations.
 * Quotation marks keep them from becoming operations when the export is read. */
static void
write_text (Writer         *self,
            const QuoEvent *event)
{
  gsize start = self->out->len;
  g_auto (QuoSaid) said = { 0 };

  quo_describe_event (self->trace, event, self->out);
  if (quo_said_parse (&said, self->out->str + start + strspn (self->out->str + start, " ")))
    g_string_append (g_string_insert (self->out, (gssize) start, "“"), "”");
}

static void
write_event (Writer         *self,
             const QuoEvent *event)
{
  GArray *clock = tick (self, event);
  g_auto (QuoSaid) said = { 0 };
  const char *before = "{";
  gsize start;

  g_string_append_printf (self->out, "%" G_GINT64_FORMAT " %s ", event->time,
                          (char *) self->hosts->pdata[event->node]);
  quo_each (const ClockEntry, entry, clock)
    {
      g_string_append_printf (self->out, "%s\"%s\":%u", before,
                              (char *) self->hosts->pdata[entry->host], entry->count);
      before = ", ";
    }
  g_string_append (self->out, "}\n");
  start = self->out->len;
  if (event->kind == QUO_EVENT_INVOKE || event->kind == QUO_EVENT_RETURN)
    {
      quo_said_read (&said, self->trace, self->history, event->index);
      quo_said_write (&said, self->out);
    }
  else
    write_text (self, event);
  g_strdelimit (self->out->str + start, "\r\n", ' ');
  g_string_append_c (self->out, '\n');
}

/**
 * quo_evidence_write_shiviz:
 * @trace: what happened
 * @history: of @trace
 * @error: a %QUO_BASE_ERROR_RANGE when the run is too large
 *
 * Writes every event that a participant goes through, with its time in ns. No host sees
 * a loss or a partition, so they are left out.
 *
 * Returns: (transfer full) (nullable): the log
 */
char *
quo_evidence_write_shiviz (QuoTrace    *trace,
                           QuoHistory  *history,
                           GError     **error)
{
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  guint32 length = quo_trace_length (trace);
  g_autoptr (GPtrArray) hosts = name_hosts (trace, n);
  g_autoptr (GHashTable) carried = g_hash_table_new_full (NULL, NULL, NULL,
                                                          (GDestroyNotify) g_array_unref);
  g_autoptr (GPtrArray) clocks = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  g_autofree guint32 *last = g_new0 (guint32, length);
  Writer writer = { trace, history, hosts, clocks, carried, last, g_string_new (HEAD) };

  for (guint host = 0; host < n; host++)
    {
      g_ptr_array_add (clocks, g_array_new (FALSE, FALSE, sizeof (ClockEntry)));
      g_array_append_vals (clocks->pdata[host], &(ClockEntry) { host, 0 }, 1);
    }
  for (guint32 i = 0; i < length; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_DELIVER)
      last[quo_trace_cause (trace, i)] = i;
  for (guint32 i = 0; i < length && writer.out->len <= QUO_WRITTEN_BYTES_MAX; i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      if (event.node < n && event.kind != QUO_EVENT_LOSE)
        write_event (&writer, &event);
    }

  return quo_evidence_written (writer.out, error);
}
