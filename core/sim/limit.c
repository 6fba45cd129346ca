/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a run may cost, and what is said of one that costs more. */

#include "sim/sim-private.h"

#include "base/gettext.h"
#include "extern/extern.h"
#include "sim/budget.h"

/* Texts that are left when a run stops: before the next look none may be missing. */
#define NAMES_SPARE 65536

/* With more nodes than this, notes of their steps are not compared. */
#define NODES_FEW 4096

/* An entry of a GHashTable, with an allocated key. */
#define HASH_ENTRY_BYTES 64

/* Clients are counted once in this many items per client. */
#define ITEMS_PER_CLIENT 64

/* One step can allocate this much for each node, as a vector clock or a monitor's row does. */
#define STEP_BYTES_PER_NODE 128

/* Between two regular looks, a run may exceed its limit by this much plus an eighth. */
#define OVERSHOOT_BYTES ((guint64) 4 << 20)

/* A waiting operation takes a task, a link of its list and the name of a value. */
#define WAITING_BYTES (sizeof (QuoClientTask) + sizeof (GList) + 56)

/**
 * quo_sim_status_text:
 * @status: how a run ended
 *
 * Returns: (transfer none): the same in words, untranslated but marked
 */
const char *
quo_sim_status_text (QuoSimStatus status)
{
  switch (status)
    {
    case QUO_SIM_QUIET:
      return N_("no events are pending");
    case QUO_SIM_DONE:
      return N_("the end of the scenario was reached");
    case QUO_SIM_EVENTS:
      return N_("stopped at the event limit");
    case QUO_SIM_BYTES:
      return N_("stopped at the memory limit");
    case QUO_SIM_NAMES:
      return N_("stopped at the limit on distinct keys and values");
    case QUO_SIM_PROGRAM:
      return N_("stopped because the run cannot continue without the external program");
    case QUO_SIM_RUNAWAY:
      return N_("stopped because of a runaway program");
    case QUO_SIM_CANCELLED:
      return N_("cancelled");
    case QUO_SIM_MORE:
    default:
      return N_("in progress");
    }
}

/**
 * quo_sim_status_is_limit:
 * @status: how a run ended
 *
 * Returns: whether it was cut short and can go on with higher limits only
 */
gboolean
quo_sim_status_is_limit (QuoSimStatus status)
{
  return status == QUO_SIM_EVENTS || status == QUO_SIM_BYTES
         || status == QUO_SIM_NAMES || status == QUO_SIM_PROGRAM || status == QUO_SIM_RUNAWAY;
}

static gsize
samples_bytes (const QuoSim *self)
{
  gsize n = quo_samples_get_n (self->response_times);

  for (guint i = 0; self->measures[i] != NULL; i++)
    n += quo_samples_get_n (self->measures[i]);
  for (guint i = 0; i < G_N_ELEMENTS (self->latencies); i++)
    n += quo_samples_get_n (self->latencies[i]);

  return n * sizeof (double);
}

/**
 * quo_sim_note_step:
 * @self: a simulation
 * @node: has just done something: what its protocol owns may have grown
 *
 * Each node is noted once between two looks; of very many nodes hardly one does two
 * steps meanwhile, and asking would cost more than it saves.
 */
void
quo_sim_note_step (QuoSim *self,
                   guint   node)
{
  if (self->behaviour->size == NULL && self->n_tables == 0)
    return;
  if (self->n_nodes <= NODES_FEW)
    {
      QuoNodeRecord *record = quo_sim_record (self, node);

      if (record->noted == self->n_looks + 1)
        return;
      record->noted = self->n_looks + 1;
    }
  g_array_append_val (self->stepped, node);
}

/* A table counts twice, because the replay of the run holds a copy of it. */
static gsize
node_bytes (const QuoSim *self,
            guint         node)
{
  QuoTable *const *tables = &self->tables[(gsize) node * self->n_tables];
  gsize bytes = self->behaviour->size != NULL
                ? self->behaviour->size (quo_sim_state (self, node)) : 0;

  for (guint i = 0; i < self->n_tables; i++)
    if (tables[i] != NULL)
      bytes += 2 * quo_table_bytes (tables[i]);

  return bytes;
}

/* Brings the count of what protocols own up to date. */
void
quo_sim_count_state (QuoSim *self)
{
  for (guint i = 0; i < self->stepped->len; i++)
    {
      guint node = g_array_index (self->stepped, guint32, i);
      QuoNodeRecord *record = quo_sim_record (self, node);
      gsize bytes = node_bytes (self, node);

      self->state_bytes += bytes - record->state_bytes;
      record->state_bytes = bytes;
    }
  g_array_set_size (self->stepped, 0);
  self->n_looks++;
}

/* What the engine itself keeps of each node. */
static gsize
nodes_bytes (const QuoSim *self)
{
  return self->n_nodes
         * (self->node_size + sizeof (QuoNodeRecord) + sizeof (QuoJournal *)
            + self->n_tables * sizeof (QuoTable *)
            + self->n_disk_scalars * sizeof (gint64));
}

static gsize
fault_bytes (const QuoSim *self)
{
  const QuoFaultSet *set = &self->faults;

  return set->all_bytes + set->splits->len * sizeof (guint32) * self->n_participants
         + quo_map_bytes (&set->crashes) + quo_map_bytes (&set->pauses) + quo_map_bytes (&set->cuts)
         + quo_map_bytes (&set->losses) + quo_map_bytes (&set->expiries);
}

/* What is yet to happen takes memory too, and need not be in the trace at all. */
static gsize
pending_bytes (const QuoSim *self)
{
  return quo_queue_bytes (self->queue)
         + self->n_waiting * WAITING_BYTES
         + self->n_deferred * sizeof (QuoQueueItem)
         + self->n_in_line * (sizeof (QuoQueueItem) + sizeof (GList))
         + self->traps->len * sizeof (QuoTrap)
         + fault_bytes (self)
         + (self->wakes.items->len + self->syncs.items->len) * sizeof (QuoPending);
}

static gsize
table_bytes (GHashTable *table,
             gsize       size)
{
  return table != NULL ? g_hash_table_size (table) * (HASH_ENTRY_BYTES + size) : 0;
}

static gsize
network_bytes (const QuoSim *self)
{
  return table_bytes (self->sparse_links, sizeof (QuoLink))
         + table_bytes (self->cuts, 0) + table_bytes (self->positions, 0)
         + table_bytes (self->tampered, sizeof (QuoTamper));
}

/* What clients remember of each key. */
static gsize
clients_bytes (const QuoSim *self)
{
  gsize bytes = quo_map_bytes (&self->known_keys) + quo_map_bytes (&self->key_names)
                + quo_array_bytes (self->used_keys);

  for (guint i = 0; i < self->config->n_clients; i++)
    {
      const QuoClientConfig *config = quo_sim_client (self, i);
      const QuoClient *client = self->clients != NULL ? &self->clients[i] : NULL;

      /* The table of Zipf's law counts before it is allocated. */
      if (config->skew > 0)
        bytes += config->n_keys * sizeof (double);
      if (client != NULL)
        bytes += quo_map_bytes (&client->contexts) + quo_map_bytes (&client->latest)
                 + quo_map_bytes (&client->added)
                 + quo_map_blocks_bytes (&client->seen, sizeof (QuoSeen));
    }

  return bytes;
}

static gsize
ghost_bytes (const QuoSim *self)
{
  return self->behaviour->ghost_bytes != NULL
         ? self->behaviour->ghost_bytes (self->ghost, self->n_nodes) : 0;
}

/**
 * quo_sim_bytes:
 * @self: a simulation
 *
 * Counts the nodes and what grows as a run goes on: the trace, the texts, the samples,
 * the disks, what protocols keep in their nodes and for their invariants, and what is yet
 * to happen. The count is of contents, not of what an allocator makes of them, so a run
 * stops at the same event on every machine.
 *
 * Returns: bytes that the limit on memory is held against
 */
gsize
quo_sim_bytes (QuoSim *self)
{
  return quo_trace_bytes (self->trace) + quo_names_bytes (self->config->names)
         + samples_bytes (self) + self->disk_bytes + self->state_bytes
         + nodes_bytes (self) + pending_bytes (self) + network_bytes (self)
         + self->clients_bytes + ghost_bytes (self);
}

static guint64
overshoot_limit (const QuoSim *self)
{
  guint64 limit = MIN (self->config->max_bytes, G_MAXINT64);

  return limit + limit / 8 + OVERSHOOT_BYTES;
}

/* @bytes is the current count, and below overshoot_limit(). */
static void
plan_overshoot_look (QuoSim *self,
                     gsize   bytes)
{
  guint64 step_bytes = (guint64) STEP_BYTES_PER_NODE * self->n_participants;

  self->overshoot_due = self->n_items + 1 + (overshoot_limit (self) - bytes) / step_bytes;
}

/* With many nodes, the steps between two regular looks can allocate several times the limit. */
gboolean
quo_sim_overshoots (QuoSim *self)
{
  quo_sim_count_state (self);

  gsize bytes = quo_sim_bytes (self);

  quo_budget_charge (bytes, self->config->max_bytes);
  self->is_out_of_memory = bytes >= overshoot_limit (self);
  if (!self->is_out_of_memory)
    plan_overshoot_look (self, bytes);

  return self->is_out_of_memory;
}

/* Brings the counts up to date. The next look is due early if the trace alone takes a
 * quarter of what is left. */
gboolean
quo_sim_exceeds_memory (QuoSim *self)
{
  quo_sim_count_state (self);
  if (self->n_items >= self->clients_due)
    {
      self->clients_bytes = clients_bytes (self);
      self->clients_due = self->n_items + (guint64) ITEMS_PER_CLIENT * self->config->n_clients;
    }

  gsize bytes = quo_sim_bytes (self);

  quo_budget_charge (bytes, self->config->max_bytes);
  self->is_out_of_memory = bytes >= self->config->max_bytes;
  if (self->is_out_of_memory)
    return TRUE;

  self->trace_due = quo_trace_bytes (self->trace) + (self->config->max_bytes - bytes) / 4;
  plan_overshoot_look (self, bytes);

  return FALSE;
}

/**
 * quo_sim_status_at_limit:
 * @self: a simulation
 * @is_cancelled: (nullable): stops it when it is not zero
 *
 * Returns: which limit it is past, or %QUO_SIM_MORE
 */
QuoSimStatus
quo_sim_status_at_limit (QuoSim              *self,
                         const volatile gint *is_cancelled)
{
  if (is_cancelled != NULL && g_atomic_int_get (is_cancelled))
    return QUO_SIM_CANCELLED;
  /* All nodes start even so, and can be shown. */
  if (self->lacks_program && self->n_started == self->n_nodes)
    return self->config->programs != NULL && quo_extern_is_aborted (self->config->programs)
             ? QUO_SIM_RUNAWAY : QUO_SIM_PROGRAM;
  if (quo_trace_length (self->trace)
      >= MIN (self->config->max_events, QUO_SIM_EVENTS_MAX))
    return QUO_SIM_EVENTS;
  if (quo_sim_exceeds_memory (self))
    return QUO_SIM_BYTES;
  if (quo_names_get_n_left (self->config->names) < NAMES_SPARE)
    return QUO_SIM_NAMES;

  return QUO_SIM_MORE;
}
