/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Durable fields. A change is seen at once by the node itself and is on disk when
 * a write that began after it has ended; a crash before that takes it back. The
 * journal holds what taking back needs.
 */

#include "sim/results/decision-log.h"
#include "sim/sim-private.h"

#include <string.h>

static inline QuoJournal *
journal_of (QuoNode *node)
{
  QuoJournal **journal = &node->sim->journals[node->index];

  if (*journal == NULL)
    *journal = g_new0 (QuoJournal, 1);

  return *journal;
}

/* Changes that are not on disk yet. */
static guint
n_open (const QuoJournal *journal)
{
  return journal->n_entries - journal->n_dead;
}

/* The oldest open changes need no taking back any more. They go from the array
 * when they are half of it: then that costs no more than they did, however many
 * writes are on their way. */
static void
settle (QuoSim     *sim,
        QuoJournal *journal,
        guint       n)
{
  g_assert (journal->n_dead + n <= journal->n_entries);
  g_assert (sim->disk_bytes >= n * sizeof (QuoUndo));

  sim->disk_bytes -= n * sizeof (QuoUndo);
  journal->base += n;
  journal->n_dead += n;
  if (journal->n_dead < n_open (journal))
    return;
  if (n_open (journal) > 0)
    memmove (journal->entries, journal->entries + journal->n_dead,
             n_open (journal) * sizeof (QuoUndo));
  journal->n_entries = n_open (journal);
  journal->n_dead = 0;
}

static void
note (QuoNode       *node,
      const QuoUndo *undo)
{
  QuoJournal *journal = journal_of (node);

  if (journal->n_entries == journal->capacity)
    {
      journal->capacity = MAX (1, 2 * journal->capacity);
      journal->entries = g_renew (QuoUndo, journal->entries, journal->capacity);
    }
  journal->entries[journal->n_entries++] = *undo;
  node->sim->disk_bytes += sizeof (QuoUndo);
}

/**
 * quo_disk_note_scalar:
 * @node: a node
 * @field: index of a durable scalar that is about to change
 * @old: its value so far
 */
void
quo_disk_note_scalar (QuoNode *node,
                      guint    field,
                      gint64   old)
{
  QuoUndo undo = { (guint8) field, TRUE, 0, { old } };

  g_assert (node->sim->disk_fields >> field & 1);

  note (node, &undo);
}

/**
 * quo_disk_note_row:
 * @node: a node
 * @field: index of a table; nothing is noted of a volatile one
 * @key: of a row that is about to change
 * @old: (nullable): the row so far, %NULL when it is new
 */
void
quo_disk_note_row (QuoNode      *node,
                   guint         field,
                   gint64        key,
                   const gint64 *old)
{
  QuoUndo undo = { (guint8) field, old != NULL, key, { 0 } };

  if (!(node->sim->disk_fields >> field & 1))
    return;
  for (guint i = 0; old != NULL && i < node->sim->trace->fields[field].n_columns; i++)
    undo.old[i] = old[i];
  note (node, &undo);
}

static void
begin_write (QuoNode  *self,
             guint     write,
             gint64    arg,
             gboolean  has_item)
{
  QuoSim *sim = self->sim;
  const QuoDiskConfig *disk = &sim->config->disk;
  QuoDistribution *cost = disk->sync;
  QuoJournal *journal = journal_of (self);
  QuoNodeRecord *record = quo_sim_record (sim, self->index);
  QuoPending sync = {
    self->index, record->incarnation, write, sim->step, arg,
    journal->base + n_open (journal), has_item
  };
  guint64 key;
  QuoTime delay;

  g_assert (self->life == QUO_LIFE_UP);

  if (QUO_IS_RECORDING (sim))
    quo_decision_log_suspend (sim->decisions, &(QuoWriteKey) {
      self->index, write, has_item ? QUO_NO_EVENT : sim->step, arg
    });
  if (disk->writes != NULL && disk->writes[write] != NULL)
    cost = disk->writes[write];
  sim->n_syncs[write]++;
  if (sim->declaration->writes[write].is_forced)
    sim->figures[QUO_FIGURE_SYNCS]++;
  if (cost == NULL)
    {
      g_array_append_val (sim->instant, sync);
      return;
    }

  key = quo_stream_key (sim->config->seed, QUO_STREAM_DISK, self->index, 0);
  delay = quo_distribution_sample (cost, quo_random_at (key, record->n_synced++));
  quo_queue_push (sim->queue, sim->now + delay, quo_pool_put (&sim->syncs, &sync),
                  QUO_DUE (QUO_DUE_SYNC, 0));
}

/**
 * quo_node_sync:
 * @self: a node
 * @write: index of a declared kind of durable write
 * @id: what the write is about; synced() gets its address as the item
 *
 * Writes every durable change made so far to disk. When this very write is done,
 * synced() is called; with disks that cost nothing right after the present callback.
 * A crash before that takes the changes back, and synced() is not called.
 */
void
quo_node_sync (QuoNode *self,
               guint    write,
               gint64   id)
{
  begin_write (self, write, id, FALSE);
}

/**
 * quo_node_sync_item:
 * @self: a node
 * @write: index of a declared kind of durable write
 * @item: (nullable): what waits for the write; it is copied and must own nothing
 * @size: of @item, in bytes
 *
 * Writes as quo_node_sync() does, and gives the item back to synced(). A finished
 * write covers all earlier ones, so items come back in the order in which they were
 * given, even if a later write ends first. A crash drops the items that wait.
 */
void
quo_node_sync_item (QuoNode       *self,
                    guint          write,
                    gconstpointer  item,
                    gsize          size)
{
  QuoJournal *journal = journal_of (self);
  QuoHeld *held = g_steal_pointer (&self->sim->spare_held);

  if (held == NULL || held->size < size)
    held = g_realloc (held, sizeof *held + size);
  *held = (QuoHeld) { { held }, ++journal->n_held, write, (guint) size };
  if (size > 0)
    memcpy (held->item, item, size);
  g_queue_push_tail_link (&journal->held, &held->link);
  self->sim->disk_bytes += size;
  begin_write (self, write, held->number, TRUE);
}

/* Takes the oldest item, unless its number is above @last. */
static QuoHeld *
take_item (QuoSim     *sim,
           QuoJournal *journal,
           gint64      last)
{
  QuoHeld *held = journal->held.head != NULL ? journal->held.head->data : NULL;

  if (held == NULL || held->number > last)
    return NULL;
  /* Items are numbered consecutively, and leave in that order. */
  g_assert (held->number + journal->held.length - 1 == journal->n_held);
  g_assert (sim->disk_bytes >= held->size);
  g_queue_pop_head_link (&journal->held);
  sim->disk_bytes -= held->size;

  return held;
}

void
quo_disk_drop_items (QuoSim     *sim,
                     QuoJournal *journal)
{
  while (journal->held.length > 0)
    g_free (take_item (sim, journal, G_MAXINT64));
}

static void
hand_over (QuoNode       *node,
           guint          write,
           gconstpointer  item)
{
  QuoSim *sim = node->sim;

  if (sim->behaviour->synced != NULL)
    sim->behaviour->synced (node, quo_sim_state (sim, node->index), write, item);
}

/**
 * quo_node_set_up:
 * @self: a node in its start(), or one whose disk is not simulated
 *
 * What it has set so far was on its disk before it first went up: whoever set the
 * machine up put it there. No crash takes it back, however early.
 */
void
quo_node_set_up (QuoNode *self)
{
  QuoJournal *journal = journal_of (self);

  settle (self->sim, journal, n_open (journal));
}

/**
 * quo_node_has_first_disk:
 * @self: a node
 *
 * Models the marker that provisioning writes to a disk and a replacement disk lacks.
 * It distinguishes a node that has not written anything from one that lost its data.
 *
 * Returns: whether the node has never lost its disk
 */
gboolean
quo_node_has_first_disk (QuoNode *self)
{
  return quo_sim_record (self->sim, self->index)->n_lost_disks == 0;
}

/**
 * quo_disk_synced:
 * @sim: a simulation
 * @pending: a write that is on disk now
 */
void
quo_disk_synced (QuoSim           *sim,
                 const QuoPending *pending)
{
  QuoNode *node = quo_sim_node (sim, pending->node);
  QuoJournal *journal = journal_of (node);
  QuoHeld *held;
  guint64 n_durable;

  /* A pause defers the completion of a write, and a crash cancels it. */
  g_assert (node->life == QUO_LIFE_UP);
  g_assert (pending->incarnation == quo_sim_record (sim, pending->node)->incarnation);
  g_assert (pending->mark <= journal->base + n_open (journal));

  /* Another write may have reached beyond this one's mark already. */
  n_durable = pending->mark > journal->base ? pending->mark - journal->base : 0;
  settle (sim, journal, (guint) n_durable);

  sim->step = quo_sim_append (sim, QUO_EVENT_SYNC, pending->node, pending->cause);
  quo_trace_put (sim->trace, pending->what);
  if (!pending->has_item)
    {
      if (QUO_IS_RECORDING (sim))
        quo_decision_log_resume (sim->decisions, &(QuoWriteKey) {
          node->index, pending->what, pending->cause, pending->arg
        });
      hand_over (node, pending->what, &pending->arg);
      return;
    }
  while ((held = take_item (sim, journal, pending->arg)) != NULL)
    {
      if (QUO_IS_RECORDING (sim))
        quo_decision_log_resume (sim->decisions, &(QuoWriteKey) {
          node->index, held->write, QUO_NO_EVENT, held->number
        });
      hand_over (node, held->write, held->item);
      g_clear_pointer (&sim->spare_held, g_free);
      sim->spare_held = held;
    }
}

static void
undo (QuoNode       *node,
      const QuoUndo *entry)
{
  QuoSim *sim = node->sim;
  QuoChange change = { QUO_CHANGE_SET, entry->field, entry->key, 0, { 0 } };
  QuoTable *table;

  if (sim->declaration->fields[entry->field].shape == QUO_SHAPE_SCALAR)
    {
      change.value = entry->old[0];
      *quo_node_scalar (node, entry->field) = change.value;
      quo_trace_put_change (sim->trace, &change);
      return;
    }

  table = sim->tables[(gsize) node->index * sim->n_tables
                      + sim->table_slot[entry->field]];
  change.kind = entry->was_there ? QUO_CHANGE_ROW : QUO_CHANGE_REMOVE;
  if (entry->was_there)
    {
      memcpy (change.columns, entry->old, sizeof change.columns);
      quo_table_set (table, entry->key, entry->old);
    }
  else
    {
      /* Later changes have been undone, so the row that this change added is there. */
      gboolean was_added = quo_table_remove (table, entry->key);

      g_assert (was_added);
    }
  quo_trace_put_change (sim->trace, &change);
}

/**
 * quo_disk_crash:
 * @node: a node whose crash is the latest event
 *
 * Takes back what was not synced and puts volatile fields back to their initial
 * values, as a replay does by itself.
 */
void
quo_disk_crash (QuoNode *node)
{
  QuoSim *sim = node->sim;
  const QuoFieldSpec *fields = sim->declaration->fields;
  QuoJournal *journal = sim->journals[node->index];

  /* The trace attributes the undone changes to its latest event. */
  g_assert (quo_trace_kind (sim->trace, quo_trace_length (sim->trace) - 1) == QUO_EVENT_CRASH);
  /* Nodes crash only between steps, when no instant write is pending. */
  g_assert (node->life == QUO_LIFE_DOWN && sim->instant->len == 0);

  for (guint i = 0; i < sim->n_fields; i++)
    {
      if (fields[i].storage != QUO_STORAGE_VOLATILE)
        continue;
      if (fields[i].shape == QUO_SHAPE_SCALAR)
        *quo_node_scalar (node, i) = fields[i].initial;
      else
        quo_node_forget_rows (node, i);
    }

  if (journal == NULL)
    return;
  quo_disk_drop_items (sim, journal);
  for (guint i = journal->n_entries; i > journal->n_dead; i--)
    undo (node, &journal->entries[i - 1]);
  settle (sim, journal, n_open (journal));
}

/* Empties a volatile table without a word in the trace. */
void
quo_node_forget_rows (QuoNode *self,
                      guint    field)
{
  QuoTable *table = quo_node_kept_table (self, field);

  if (table == NULL)
    return;
  quo_table_clear (table);
}

/* The table of a field, made when it is needed; NULL if the field is only shown. */
QuoTable *
quo_node_kept_table (QuoNode *self,
                     guint    field)
{
  QuoSim *sim = self->sim;
  QuoTable **table;

  if (!(sim->kept_tables >> field & 1))
    return NULL;

  table = &sim->tables[(gsize) self->index * sim->n_tables
                       + sim->table_slot[field]];
  if (*table == NULL)
    *table = quo_table_new (sim->trace->fields[field].n_columns);

  return *table;
}
