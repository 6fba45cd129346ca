/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/sameness.h"

#include "base/digest.h"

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
      /* The content is that of its cause. */
      if (event.kind == QUO_EVENT_DELIVER || event.kind == QUO_EVENT_LOSE)
        continue;

      g_autofree gint64 *rows = quo_event_rows (&event);

      quo_digest_add_u64 (&digest, (guint64) event.to << 32 | event.n_rows);
      for (guint k = 0; k < event.n_values; k++)
        quo_digest_add_u64 (&digest, (guint64) event.values[k]);
      for (gsize k = 0; k < (gsize) event.n_rows * event.row_width; k++)
        quo_digest_add_u64 (&digest, (guint64) rows[k]);
    }
  for (guint32 i = 0; i < quo_names_get_n (names); i++)
    quo_digest_add_string (&digest, quo_names_get (names, i));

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
