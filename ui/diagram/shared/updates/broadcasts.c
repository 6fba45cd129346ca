/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/updates/broadcasts.h"

#include "diagram/shared/updates/bodies.h"
#include "run/index.h"
#include "scenario/program.h"
#include "trace/text/contents.h"
#include "json/members.h"

#include <string.h>

/* A value spreads in at most this many rounds. */
#define ROUNDS_MAX 10

typedef struct
{
  QuoUpdates *updates;
  guint32 event;
  guint node;
  guint sender; /* which must have the value; G_MAXUINT if the node has shown it itself */
} Arrival;

/* Free the result with quo_updates_free(). */
QuoUpdates *
quo_broadcasts_new (QuoRun *run)
{
  QuoUpdates *self = g_new0 (QuoUpdates, 1);

  self->run = run;
  self->trace = quo_run_trace (run);
  self->is_inferred = TRUE;
  self->field = -1;
  self->all = g_ptr_array_new_with_free_func (quo_update_free);
  self->set = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

static void
inform (QuoUpdate *update, guint node, guint32 event)
{
  if (update->is_informed[node])
    return;
  update->is_informed[node] = TRUE;
  quo_update_add_change (update, event, TRUE);
}

static gboolean
add_arrival (const char *text, gpointer user_data)
{
  const Arrival *arrival = user_data;
  QuoUpdate *update = g_hash_table_lookup (arrival->updates->set, text);

  if (update != NULL && (arrival->sender == G_MAXUINT || update->is_informed[arrival->sender]))
    inform (update, arrival->node, arrival->event);
  return FALSE;
}

static void
add_origin (QuoUpdates *self, const QuoFlight *request)
{
  const char *text = quo_trace_name (self->trace, request->value);
  QuoUpdate *update = g_hash_table_lookup (self->set, text);

  if (update == NULL)
    {
      update = g_new0 (QuoUpdate, 1);
      update->event = request->end;
      update->key = request->value;
      update->changes = g_array_new (FALSE, FALSE, sizeof (QuoHolderChange));
      update->is_informed = g_new0 (guint8, quo_trace_n_nodes (self->trace));
      g_hash_table_insert (self->set, g_strdup (text), update);
      g_ptr_array_add (self->all, update);
    }
  inform (update, request->to, request->end);
}

/* @event takes place at a node. */
static void
read_event (QuoUpdates *self, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  QuoEvent message;
  QuoFlight flight;
  QuoTraceCall call;

  if (kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_SEND)
    return;
  quo_trace_read (self->trace, event, &message);

  gboolean is_delivery = kind == QUO_EVENT_DELIVER;
  Arrival arrival = { self, event, message.node, is_delivery ? message.to : G_MAXUINT };

  if (is_delivery && message.what == QUO_MESSAGE_REQUEST
      && quo_trace_flight (quo_run_index (self->run), event, &flight)
      && quo_trace_call (quo_run_index (self->run), flight.operation, &call)
      && call.kind == QUO_OP_ADD)
    add_origin (self, &flight);
  else if (is_delivery ? message.to < quo_trace_n_nodes (self->trace)
                       : message.what == QUO_MESSAGE_REPLY)
    quo_body_find_value (quo_message_body (self->trace, &message), add_arrival, &arrival);
}

/* Reads what has been added to the trace. */
void
quo_broadcasts_extend (QuoUpdates *self)
{
  for (; self->n_read < quo_trace_length (self->trace); self->n_read++)
    if (quo_trace_node (self->trace, self->n_read) < quo_trace_n_nodes (self->trace))
      read_event (self, self->n_read);
}

static gboolean
is_text (const char *text, gpointer wanted)
{
  return g_str_equal (text, wanted);
}

gboolean
quo_broadcasts_is_carried (const QuoUpdates *self, const QuoUpdate *update, const QuoEvent *message)
{
  const char *body = quo_message_body (self->trace, message);
  const char *value = quo_trace_name (self->trace, update->key);

  return strstr (body, value) != NULL && quo_body_find_value (body, is_text, (gpointer) value);
}

/* Returns how long @update took to reach its @nth node, or its last if there are fewer. */
static QuoTime
delay_of (const QuoUpdates *self, const QuoUpdate *update, guint nth)
{
  guint32 event
    = g_array_index (update->changes, QuoHolderChange, MIN (nth, update->changes->len - 1)).event;

  return quo_trace_time (self->trace, event) - quo_trace_time (self->trace, update->event);
}

/* Whether a violation blames the loss of @update. */
static gboolean
is_missed (const QuoUpdates *self, const QuoUpdate *update)
{
  QuoSim *sim = quo_run_sim (self->run);

  for (guint i = 0; i < quo_sim_n_violations (sim); i++)
    {
      guint32 missed = quo_sim_violation (sim, i)->missed;
      QuoTraceCall call;

      if (quo_trace_call (quo_run_index (self->run), missed, &call) && call.argument == update->key)
        return TRUE;
    }
  return FALSE;
}

/* Returns the index of the worst of the first @n_begun values: the one that a read has missed, or
 * else the slowest of those that reach the fewest nodes. */
guint
quo_broadcasts_find_worst (const QuoUpdates *self, guint n_begun)
{
  guint worst = 0;

  for (guint i = 0; i < n_begun; i++)
    {
      const QuoUpdate *update = self->all->pdata[i];
      const QuoUpdate *other = self->all->pdata[worst];

      if (is_missed (self, update))
        return i;
      if (update->changes->len != other->changes->len
            ? update->changes->len < other->changes->len
            : delay_of (self, update, G_MAXUINT) > delay_of (self, other, G_MAXUINT))
        worst = i;
    }
  return worst;
}

/* A program declares no rounds. Returns 1, 2 or 5 times a power of ten that is no shorter than the
 * first hop of @update. */
QuoTime
quo_broadcasts_round (const QuoUpdates *self, const QuoUpdate *update)
{
  QuoTime least = MAX (delay_of (self, update, 1), delay_of (self, update, G_MAXUINT) / ROUNDS_MAX);
  QuoTime round = 100 * QUO_MICROSECOND;

  for (guint i = 0; round < least; i++)
    round = i % 3 == 1 ? round / 2 * 5 : round * 2;
  return round;
}
