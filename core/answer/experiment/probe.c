/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/probe.h"

#include "answer/observe/open-work.h"
#include "base/each.h"
#include "run/service.h"
#include "sim/continuation-clients.h"
#include "sim/pending-events.h"
#include "trace/scan.h"

/* A probe can fail by chance, or because of where its key is stored. Probing ends after this many
 * rounds that serve no further client. The higher number applies under random message loss. */
#define ROUNDS       3
#define LOSSY_ROUNDS 10

/* After reads have seen this many differences, the others are not tested. */
#define SEEN_MAX 32

/* A refusal that the scenario asks for, such as one NO vote, could hide that nothing succeeds. It
 * therefore counts as served only when it is repeated. */
typedef enum
{
  CLIENT_UNSERVED,
  CLIENT_REFUSED_ONCE,
  CLIENT_SERVED,
} ClientState;

typedef struct
{
  QuoRun *copy;
  QuoContinuation *continuation;
  QuoTrace *trace;
  const QuoSimConfig *config;
  QuoTime wait_max;
  guint n_keys; /* that were generated */
} Prober;

/* Returns 1 << level for each consistency level at which the scenario reads. */
static guint32
find_read_levels (const QuoSimConfig *config)
{
  guint32 levels = 0;

  for (guint i = 0; i < config->n_clients; i++)
    levels |= 1U << config->clients[i].read_level;
  quo_each (const QuoAction, action, config->actions)
    if (action->kind == QUO_ACTION_OP && action->op == QUO_OP_READ && action->level != 0)
      levels |= 1U << action->level;
  return levels;
}

static gboolean
has_random_loss (Prober *self, guint32 from)
{
  quo_each_event (loss, self->trace, QUO_EVENT_LOSE, from, QUO_NO_EVENT)
    if (loss.what == QUO_LOSS_LOST)
      return TRUE;
  return FALSE;
}

static QuoTraceCall
read_at (Prober *self, guint node, QuoOp read)
{
  QuoTraceCall call = { 0 };

  for (guint i = 0; i < ROUNDS; i++)
    {
      guint32 event = quo_continuation_read_at (self->continuation, node, read, self->wait_max);

      quo_trace_read_call (self->trace, event, &call);
      if (call.status == QUO_STATUS_OK || !has_random_loss (self, event))
        break;
    }
  return call;
}

/* A read may repair the difference, so the nodes that are behind come first. A node that lets a
 * read time out is added to @silent, and is not asked again. */
static gboolean
do_reads_differ (Prober *self, const QuoWork *work, guint level, QuoMap *silent)
{
  QuoOp read = { .kind = QUO_OP_READ,
                 .key = quo_names_intern (self->config->names, work->key),
                 .level = level };
  guint n_behind = work->nodes->len;
  gint64 result = -1;

  for (guint i = 0; i < n_behind + self->config->n_nodes; i++)
    {
      guint node = i < n_behind ? g_array_index (work->nodes, guint, i) : i - n_behind;

      if (quo_continuation_is_exhausted (self->continuation))
        break;
      if (!quo_sim_is_running (quo_run_sim (self->copy), node) || quo_map_contains (silent, node))
        continue;

      QuoTraceCall call = read_at (self, node, read);

      if (call.reply == QUO_NO_EVENT)
        quo_map_set (silent, node, TRUE);
      if (call.status != QUO_STATUS_OK)
        continue;
      if (result >= 0 && call.result != result)
        return TRUE;
      result = call.result;
    }
  return FALSE;
}

static void
mark_unseen_differences (Prober *self, GArray *all)
{
  guint32 levels = find_read_levels (self->config);
  guint n_seen = 0;

  quo_each (QuoWork, work, all)
    work->is_harmless = work->kind == QUO_WORK_REPLICAS && work->closed == QUO_TIME_NEVER
                        && work->key != NULL && quo_run_has_current_node (self->copy, work);
  for (int level = -1; (level = g_bit_nth_lsf (levels, level)) >= 0;)
    {
      g_auto (QuoMap) silent = { 0 };

      quo_each (QuoWork, work, all)
        if (work->is_harmless
            && (n_seen >= SEEN_MAX || do_reads_differ (self, work, (guint) level, &silent)))
          {
            work->is_harmless = FALSE;
            n_seen++;
          }
    }
}

static gint64
generate_unused_key (Prober *self)
{
  QuoNames *names = self->config->names;
  guint n_left = quo_names_get_n_left (names);
  gint64 key;

  do
    {
      char text[32];

      g_snprintf (text, sizeof text, "probe-%u", ++self->n_keys);
      key = quo_names_intern (names, text);
    }
  while (n_left > 0 && quo_names_get_n_left (names) == n_left);
  return key;
}

/* Reads ask for the run's first key. Returns 0 if there is none. */
static gint64
choose_read_key (Prober *self)
{
  char buffer[32];

  if (self->config->declaration->has_node_keys)
    return quo_names_intern (self->config->names, quo_trace_label (self->trace, 0, buffer));
  quo_each_call (call, self->trace, 0)
    if (call.kind != QUO_OP_TRANSACTION)
      return call.key;
  return 0;
}

/* Counters, sets and lists may not accept a plain write. */
static QuoOpKind
choose_write_kind (Prober *self)
{
  quo_each_call (call, self->trace, 0)
    if (call.status == QUO_STATUS_OK
        && (call.kind == QUO_OP_WRITE || call.kind == QUO_OP_ADD || call.kind == QUO_OP_APPEND))
      return call.kind;
  return QUO_OP_WRITE;
}

/* Each client that has not been served invokes @op, on an unused key if it has none. Returns how
 * many of them are served. */
static guint
probe_once (Prober *self, QuoOp op, ClientState *states)
{
  guint32 first = quo_trace_length (self->trace);
  gboolean has_key = op.key != 0;
  guint n_served = 0;

  for (guint i = 0; i < self->config->n_clients; i++)
    if (states[i] != CLIENT_SERVED)
      {
        op.key = has_key ? op.key : generate_unused_key (self);
        quo_continuation_invoke (self->continuation, i, op);
      }
  quo_continuation_await (self->continuation, self->wait_max);
  quo_each_call (call, self->trace, first)
    if (quo_run_classify_call (self->copy, &call) == QUO_CALL_SERVED)
      {
        ClientState *state = &states[call.client - self->config->n_nodes];
        gboolean is_served = call.status == QUO_STATUS_OK || *state == CLIENT_REFUSED_ONCE;

        *state = is_served ? CLIENT_SERVED : CLIENT_REFUSED_ONCE;
        n_served += *state == CLIENT_SERVED;
      }
  return n_served;
}

static guint
count_served_clients (Prober *self, QuoOp op)
{
  g_autofree ClientState *states = g_new0 (ClientState, self->config->n_clients);
  guint32 first = quo_trace_length (self->trace);
  guint n_served = 0, n_failed_rounds = 0;

  while (n_served < self->config->n_clients && !quo_continuation_is_exhausted (self->continuation))
    {
      guint n = probe_once (self, op, states);

      n_served += n;
      n_failed_rounds += n == 0;
      if (n_failed_rounds
          >= (n_served == 0 && has_random_loss (self, first) ? LOSSY_ROUNDS : ROUNDS))
        break;
    }
  return n_served;
}

/* Counts the clients that can read and write, and marks the differences among the work of @recovery
 * that no read sees. The results mean nothing if the continuation is exhausted afterwards. */
void
quo_recovery_probe (QuoRecovery *recovery,
                    QuoRun *copy,
                    QuoContinuation *continuation,
                    QuoTime wait_max)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (copy));
  Prober self = { copy, continuation, quo_run_trace (copy), config, wait_max };

  if (config->n_clients == 0)
    return;
  quo_continuation_prepare_probes (continuation);
  if ((config->declaration->ops & QUO_TAKES (QUO_OP_READ)) != 0)
    {
      QuoOp read = { .kind = QUO_OP_READ, .key = choose_read_key (&self) };

      mark_unseen_differences (&self, recovery->work);
      recovery->n_reads = config->n_clients;
      recovery->n_reads_served = count_served_clients (&self, read);
    }
  if ((config->declaration->ops & QUO_TAKES (QUO_OP_WRITE)) != 0)
    {
      QuoOp write
        = { .kind = choose_write_kind (&self), .value = quo_names_intern (config->names, "1") };

      recovery->n_writes = config->n_clients;
      recovery->n_writes_served = count_served_clients (&self, write);
    }
}
