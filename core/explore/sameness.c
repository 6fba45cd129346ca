/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/sameness.h"

#include "base/digest.h"

/* Returns the types of the event's values, or NULL if none is a name. */
static const QuoColumn *
find_columns (const QuoDeclaration *declaration, const QuoEvent *event)
{
  static const QuoColumn operation[QUO_MAX_MESSAGE_FIELDS] = {
    { "serial", QUO_TYPE_INT },
    { "key", QUO_TYPE_NAME },
    { "value", QUO_TYPE_NAME },
    { "expected", QUO_TYPE_NAME },
  };
  static const QuoColumn result[QUO_MAX_MESSAGE_FIELDS]
    = { { "serial", QUO_TYPE_INT }, { "value", QUO_TYPE_NAME } };

  if (event->kind == QUO_EVENT_SEND)
    return quo_declaration_message (declaration, event->what)->fields;
  if (event->kind == QUO_EVENT_NOTE)
    return declaration->notes[event->what].fields;
  if (event->kind == QUO_EVENT_COMMAND)
    return declaration->commands[event->what].fields;
  if (event->kind == QUO_EVENT_INVOKE)
    return operation;

  return event->kind == QUO_EVENT_RETURN ? result : NULL;
}

/* Nodes draw these identifiers at random, only to keep them unique across restarts. */
static gboolean
is_nonce (const QuoColumn *column)
{
  return g_strcmp0 (column->id, "request") == 0 || g_strcmp0 (column->id, "session") == 0;
}

/* A name counts by its text, because operations that never begin also take numbers. */
static void
add_values (QuoDigest *digest,
            QuoNames *names,
            const QuoColumn *columns,
            const gint64 *values,
            guint n)
{
  for (guint i = 0; i < n; i++)
    if (columns != NULL && columns[i].type == QUO_TYPE_NAME
        && (guint64) values[i] < quo_names_get_n (names))
      quo_digest_add_string (digest, quo_names_get (names, (guint32) values[i]));
    else if (columns == NULL || !is_nonce (&columns[i]))
      quo_digest_add_u64 (digest, (guint64) values[i]);
}

/**
 * quo_sameness_digest:
 *
 * Unlike quo_trace_digest(), this leaves out the nodes' state, where the seed can change what no
 * event shows, such as the deadline of a timer that never fires.
 *
 * Returns: (transfer full): a digest of the events, in hexadecimal
 */
char *
quo_sameness_digest (QuoTrace *trace)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  QuoNames *names = quo_trace_names (trace);
  QuoDigest digest;

  quo_digest_init (&digest);
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      quo_digest_add_u64 (&digest, (guint64) event.time);
      quo_digest_add_u64 (&digest, (guint64) event.node << 32 | event.cause);
      quo_digest_add_u64 (&digest, (guint64) event.kind << 32 | event.what);
      /* Their causes determine their content. */
      if (event.kind == QUO_EVENT_DELIVER || event.kind == QUO_EVENT_LOSE
          || event.kind == QUO_EVENT_TIMEOUT || event.kind == QUO_EVENT_SYNC)
        continue;

      g_autofree gint64 *rows = quo_event_rows (&event);
      const QuoColumn *row = event.kind == QUO_EVENT_SEND
                               ? quo_declaration_message (declaration, event.what)->row
                               : NULL;

      quo_digest_add_u64 (&digest, (guint64) event.to << 32 | event.n_rows);
      add_values (&digest, names, find_columns (declaration, &event), event.values, event.n_values);
      for (gsize k = 0; k < event.n_rows; k++)
        add_values (&digest, names, row, rows + k * event.row_width, event.row_width);
    }

  return quo_digest_finish_hex (&digest);
}

/**
 * quo_sameness_add:
 * @digest: (nullable): quo_sameness_digest() of another run; %NULL or empty if it is unknown
 */
void
quo_sameness_add (QuoSameness *self, const char *digest)
{
  if (self->n_runs++ == 0 && digest != NULL)
    g_strlcpy (self->digest, digest, sizeof self->digest);
  if (g_strcmp0 (self->digest, digest) != 0)
    self->digest[0] = '\0';
}

/**
 * quo_sameness_holds:
 *
 * Returns: whether there are several runs, and all are known to have the same events
 */
gboolean
quo_sameness_holds (const QuoSameness *self)
{
  return self->n_runs > 1 && self->digest[0] != '\0';
}
