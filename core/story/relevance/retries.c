/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/relevance/retries.h"

#include "base/random.h"
#include "run/random-load.h"
#include "story/relevance/relevance-private.h"
#include "trace/notes.h"
#include "trace/scan.h"

struct _QuoRetries
{
  QuoTrace *trace;
  guint32 role_fields;    /* a bit for the role and one for the epoch */
  gboolean is_simulated;  /* only then are the timers declared */
  gboolean is_one_series; /* all transactions count as one, because a workload makes them */
  QuoMap seen;
};

/* The trace of @run must outlive the result. */
QuoRetries *
quo_retries_new (QuoRun *run)
{
  QuoRetries *self = g_new0 (QuoRetries, 1);
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));

  self->trace = quo_run_trace (run);
  self->role_fields = quo_field_bit (quo_declaration_find_use (declaration, QUO_USE_ROLE))
                      | quo_field_bit (quo_declaration_find_use (declaration, QUO_USE_EPOCH));
  self->is_simulated = quo_run_sim (run) != NULL && quo_run_scenario (run) != NULL;
  self->is_one_series = self->is_simulated && quo_run_has_random_load (run);
  return self;
}

void
quo_retries_free (QuoRetries *self)
{
  quo_map_clear (&self->seen);
  g_free (self);
}

/* Returns the first send of the step @timeout, unless it has none or changes the node's role. */
static guint32
find_first_send (const QuoRetries *self, guint32 timeout)
{
  guint32 send = QUO_NO_EVENT;

  for (guint32 i = timeout;
       i < quo_trace_length (self->trace) && quo_trace_step (self->trace, i) == timeout; i++)
    {
      QuoChangeReader reader;
      QuoChange change;

      quo_trace_changes (self->trace, i, &reader);
      if (quo_change_reader_next_of (&reader, self->role_fields, &change))
        return QUO_NO_EVENT;
      if (quo_trace_kind (self->trace, i) == QUO_EVENT_SEND)
        send = MIN (send, i);
    }
  return send;
}

/**
 * quo_retries_add:
 * @timeout: the next event of QUO_EVENT_TIMEOUT
 * @operation: for a client, it tells its operations apart
 *
 * In a large cluster, all nodes count as one.
 *
 * Returns: whether the step of @timeout sends the first round of a retry
 */
gboolean
quo_retries_add (QuoRetries *self, guint32 timeout, guint32 operation)
{
  guint n_nodes = quo_trace_n_nodes (self->trace);
  QuoEvent timer, message;

  quo_trace_read (self->trace, timeout, &timer);
  g_assert (timer.kind == QUO_EVENT_TIMEOUT);

  gboolean is_client = timer.node >= n_nodes;

  if (!self->is_simulated
      || (!is_client && !quo_trace_declaration (self->trace)->timers[timer.what].is_waiting))
    return FALSE;

  guint32 send = find_first_send (self, timeout);

  if (send == QUO_NO_EVENT)
    return FALSE;
  quo_trace_read (self->trace, send, &message);

  guint64 key = quo_mix64 ((guint64) (is_client ? operation : timer.what) << 8 | message.what);

  if (!is_client && n_nodes <= QUO_SHORT_NODES)
    key = quo_mix64 (key + timer.node);
  if (!self->is_one_series)
    key = quo_mix64 (key + (guint64) quo_trace_transaction (self->trace, send));
  return quo_map_set (&self->seen, (gint64) (key >> 1), TRUE);
}
