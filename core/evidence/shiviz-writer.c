/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A run as a ShiViz log that has its parser expression as its first line. */

#include "evidence/evidence-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "sim/describe.h"

#define HEAD "(?<timestamp>\\d+) (?<host>\\S+) (?<clock>{.*})\\n(?<event>.*)\n\n"
/* Every host has a clock with an entry for every host. */
#define HOSTS_MAX 1000

typedef struct
{
  QuoTrace   *trace;
  QuoHistory *history;
  GPtrArray  *hosts;   /* names */
  guint32    *clocks;  /* a row for each host */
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
      while (g_ptr_array_find_with_equal_func (hosts, name->str, g_str_equal, NULL))
        g_string_append_printf (name, "_%u", i + 1);
      g_ptr_array_add (hosts, g_string_free (name, FALSE));
    }

  return hosts;
}

static const guint32 *
tick (Writer         *self,
      const QuoEvent *event)
{
  guint n = self->hosts->len;
  guint32 *clock = self->clocks + event->node * n;

  if (event->kind == QUO_EVENT_DELIVER)
    {
      gpointer send = GUINT_TO_POINTER (event->cause);
      const guint32 *carried = g_hash_table_lookup (self->carried, send);

      for (guint i = 0; i < n; i++)
        clock[i] = MAX (clock[i], carried[i]);
      if (self->last[event->cause] == event->index)
        g_hash_table_remove (self->carried, send);
    }
  clock[event->node]++;
  if (self->last[event->index] != 0)
    g_hash_table_insert (self->carried, GUINT_TO_POINTER (event->index),
                         g_memdup2 (clock, n * sizeof *clock));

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
  const guint32 *clock = tick (self, event);
  g_auto (QuoSaid) said = { 0 };
  const char *before = "{";
  gsize start;

  g_string_append_printf (self->out, "%" G_GINT64_FORMAT " %s ", event->time,
                          (char *) self->hosts->pdata[event->node]);
  for (guint i = 0; i < self->hosts->len; i++)
    if (clock[i] > 0)
      {
        g_string_append_printf (self->out, "%s\"%s\":%u", before,
                                (char *) self->hosts->pdata[i], clock[i]);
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

  if (n > HOSTS_MAX)
    {
      g_set_error (error, QUO_BASE_ERROR, QUO_BASE_ERROR_RANGE,
                   _("ShiViz export supports at most %u hosts"), HOSTS_MAX);
      return NULL;
    }

  g_autoptr (GPtrArray) hosts = name_hosts (trace, n);
  g_autoptr (GHashTable) carried = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_autofree guint32 *clocks = g_new0 (guint32, n * n);
  g_autofree guint32 *last = g_new0 (guint32, length);
  Writer writer = { trace, history, hosts, clocks, carried, last, g_string_new (HEAD) };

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
