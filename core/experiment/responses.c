/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "experiment/responses-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "experiment/anomalies-private.h"
#include "experiment/summary.h"

static void
append_access (QuoHistory *history, guint8 kind, QuoValue key, QuoValue argument, GString *out)
{
  g_string_append_printf (out, "%s%s ", out->len > 0 ? "; " : "", quo_operation_ids[kind]);
  quo_history_describe_value (history, key, out);
  if (kind == QUO_OPERATION_READ)
    return;
  g_string_append (out, " := ");
  quo_history_describe_value (history, argument, out);
}

static char *
describe_request (QuoHistory *history, guint32 i)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *p = quo_history_parts (history);
  g_autoptr (GString) out = g_string_new (NULL);

  if (o->kind[i] != QUO_OPERATION_TRANSACTION)
    append_access (history, o->kind[i], o->key[i], o->argument[i], out);
  else
    for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
      append_access (history, p->kind[k], p->key[k], p->argument[k], out);

  return g_strdup (out->str);
}

static char *
describe_response (QuoHistory *history, guint32 i)
{
  if (i == QUO_NO_OPERATION)
    return g_strdup (_ ("not sent"));

  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *p = quo_history_parts (history);
  gboolean is_transaction = o->kind[i] == QUO_OPERATION_TRANSACTION;
  g_autoptr (GString) out = g_string_new (NULL);

  /* A read has no effect, so it makes no difference whether its failure is definite. */
  if (o->outcome[i] == QUO_OUTCOME_UNKNOWN && o->kind[i] != QUO_OPERATION_READ)
    return g_strdup (_ ("indeterminate"));
  if (o->outcome[i] != QUO_OUTCOME_OK)
    return g_strdup (o->return_event[i] == QUO_NO_EVENT ? _ ("no response") : _ ("failed"));

  if (o->kind[i] == QUO_OPERATION_READ)
    quo_history_describe_value (history, o->result[i], out);
  else
    g_string_append (out, is_transaction ? C_ ("transaction", "committed") : _ ("ok"));
  for (guint32 k = 0; is_transaction && k < o->n_parts[i]; k++)
    if (p->kind[o->first_part[i] + k] == QUO_OPERATION_READ)
      {
        g_string_append (out, ", ");
        quo_history_describe_value (history, p->key[o->first_part[i] + k], out);
        g_string_append (out, " → ");
        quo_history_describe_value (history, p->result[o->first_part[i] + k], out);
      }

  return g_strdup (out->str);
}

/* A recording has the error of an operation as a note that the operation's return causes. */
static const char *
find_error (QuoHistory *real, QuoTrace *trace, guint32 k)
{
  const QuoOperations *o = quo_history_operations (real);
  QuoEvent call;

  if (k == QUO_NO_OPERATION || o->outcome[k] == QUO_OUTCOME_OK)
    return "";
  quo_trace_read (trace, o->call_event[k], &call);
  for (guint32 i = call.peer; i < quo_trace_length (trace); i++)
    {
      QuoEvent note;

      quo_trace_read (trace, i, &note);
      if (note.kind == QUO_EVENT_NOTE && note.cause == call.peer)
        return quo_names_get (quo_trace_names (trace), (guint32) note.values[0]);
    }

  return "";
}

static char *
find_node (QuoHistory *real, QuoTrace *trace, guint32 k)
{
  if (k == QUO_NO_OPERATION)
    return g_strdup ("");

  guint32 call = quo_history_operations (real)->call_event[k];

  for (guint32 i = call; i < quo_trace_length (trace); i++)
    {
      QuoEvent request;
      char buffer[32];

      quo_trace_read (trace, i, &request);
      if (request.kind == QUO_EVENT_SEND && request.cause == call)
        return g_strdup (quo_trace_label (trace, request.to, buffer));
    }

  return g_strdup ("");
}

static const char *
client_of (QuoHistory *history, guint32 i)
{
  return quo_history_process_label (history, quo_history_operations (history)->process[i]);
}

static gboolean
is_short (QuoHistory *real, QuoHistory *simulated)
{
  return quo_history_operations (real)->n <= QUO_EXPERIMENT_RESPONSES_MAX
         && quo_history_operations (simulated)->n <= QUO_EXPERIMENT_RESPONSES_MAX;
}

/* Returns the first real operation with the client and the request of the simulated operation @i
 * that is not yet in the set @taken, and adds it to that set. */
static guint32
take_match (QuoHistory *real, QuoHistory *simulated, guint32 i, guint32 *taken)
{
  g_autofree char *wanted = describe_request (simulated, i);

  G_STATIC_ASSERT (QUO_EXPERIMENT_RESPONSES_MAX <= 32);
  for (guint32 k = 0; k < quo_history_operations (real)->n; k++)
    {
      g_autofree char *request = describe_request (real, k);

      if ((*taken & (1U << k)) == 0 && g_str_equal (request, wanted)
          && g_str_equal (client_of (real, k), client_of (simulated, i)))
        {
          *taken |= 1U << k;
          return k;
        }
    }

  return QUO_NO_OPERATION;
}

static void
response_free (gpointer data)
{
  QuoExperimentResponse *self = data;

  g_free (self->client);
  g_free (self->node);
  g_free (self->request);
  g_free (self->real);
  g_free (self->error);
  g_free (self->simulated);
  g_free (self);
}

static QuoExperimentResponse *
response_new (QuoHistory *real, QuoTrace *trace, guint32 k, QuoHistory *simulated, guint32 i)
{
  QuoExperimentResponse *self = g_new0 (QuoExperimentResponse, 1);
  gboolean is_simulated = i != QUO_NO_OPERATION;

  self->client = g_strdup (is_simulated ? client_of (simulated, i) : client_of (real, k));
  self->node = find_node (real, trace, k);
  self->request = is_simulated ? describe_request (simulated, i) : describe_request (real, k);
  self->real = describe_response (real, k);
  self->simulated = describe_response (simulated, i);
  self->error = g_strdup (find_error (real, trace, k));
  self->is_same = g_str_equal (self->real, self->simulated);

  return self;
}

/* Returns QuoExperimentResponse items in the order of the simulation; none for a long history. */
GPtrArray *
quo_experiment_responses_new (QuoHistory *real, QuoTrace *trace, QuoHistory *simulated)
{
  GPtrArray *responses = g_ptr_array_new_with_free_func (response_free);
  guint32 taken = 0;

  if (simulated == NULL || !is_short (real, simulated))
    return responses;
  for (guint32 i = 0; i < quo_history_operations (simulated)->n; i++)
    g_ptr_array_add (responses, response_new (real, trace, take_match (real, simulated, i, &taken),
                                              simulated, i));
  for (guint32 k = 0; k < quo_history_operations (real)->n; k++)
    if ((taken & (1U << k)) == 0)
      g_ptr_array_add (responses, response_new (real, trace, k, simulated, QUO_NO_OPERATION));

  return responses;
}

/* Returns the longest time by which an operation began later than in the simulation. Returns 0 for
 * a long history. */
QuoTime
quo_experiment_find_delay (QuoHistory *real, QuoHistory *simulated)
{
  const QuoOperations *o = quo_history_operations (simulated);
  QuoTime delay = 0;
  guint32 taken = 0;

  for (guint32 i = 0; is_short (real, simulated) && i < o->n; i++)
    {
      guint32 k = take_match (real, simulated, i, &taken);

      if (k != QUO_NO_OPERATION)
        delay = MAX (delay, quo_history_operations (real)->called_at[k] - o->called_at[i]);
    }

  return delay;
}

static gboolean
was_served (QuoHistory *history, guint32 i)
{
  return i != QUO_NO_OPERATION
         && (quo_history_operations (history)->outcome[i] == QUO_OUTCOME_OK
             || quo_experiment_lost_conflict (history, i));
}

static guint
count_served (QuoHistory *history, guint kind)
{
  const QuoOperations *o = quo_history_operations (history);
  guint n = 0;

  for (guint32 i = 0; i < o->n; i++)
    n += o->kind[i] == kind && was_served (history, i);

  return n;
}

/* Returns a sentence if the servers failed operations that they served in the simulation, and
 * otherwise NULL. A short script needs each of its operations. A long history needs half of those
 * of each kind, because the outcome of an operation near a fault depends on timing. */
char *
quo_experiment_find_shortfall (QuoHistory *real, QuoHistory *simulated)
{
  guint32 taken = 0;

  if (!is_short (real, simulated))
    {
      for (guint kind = 0; kind < QUO_N_OPERATION_KINDS; kind++)
        if (2 * count_served (real, kind) < count_served (simulated, kind))
          return g_strdup_printf (_ ("Too few operations of the type “%s” succeeded: %u, compared "
                                     "with %u in the simulation"),
                                  quo_operation_ids[kind], count_served (real, kind),
                                  count_served (simulated, kind));
      return NULL;
    }

  for (guint32 i = 0; i < quo_history_operations (simulated)->n; i++)
    if (!was_served (real, take_match (real, simulated, i, &taken)) && was_served (simulated, i))
      {
        g_autofree char *whole = describe_request (simulated, i);
        g_autofree char *request = quo_shorten_text (whole, QUO_SHOWN_VALUE);

        return g_strdup_printf (_ ("The operation “%s” of %s was served in the simulation, but "
                                   "did not succeed in this run"),
                                request, client_of (simulated, i));
      }

  return NULL;
}

/* Returns a sentence if most operations of one kind did not succeed, and otherwise NULL. */
char *
quo_experiment_describe_failures (QuoHistory *const *histories, guint n_histories)
{
  static const guint8 kinds[]
    = { QUO_OPERATION_WRITE, QUO_OPERATION_TRANSACTION, QUO_OPERATION_READ };

  for (guint k = 0; k < G_N_ELEMENTS (kinds); k++)
    {
      guint n = 0;
      guint n_served = 0;

      for (guint h = 0; h < n_histories; h++)
        {
          const QuoOperations *o = quo_history_operations (histories[h]);

          n_served += count_served (histories[h], kinds[k]);
          for (guint32 i = 0; i < o->n; i++)
            n += o->kind[i] == kinds[k];
        }
      if (2 * n_served >= n)
        continue;
      if (kinds[k] == QUO_OPERATION_WRITE)
        return g_strdup_printf (_ ("Most writes did not succeed (%u of %u)"), n - n_served, n);
      if (kinds[k] == QUO_OPERATION_READ)
        return g_strdup_printf (_ ("Most reads did not succeed (%u of %u)"), n - n_served, n);
      return g_strdup_printf (_ ("Most transactions did not succeed (%u of %u)"), n - n_served, n);
    }

  return NULL;
}
