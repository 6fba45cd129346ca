/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/style/writers.h"

#include "cards/writers.h"
#include "diagram/shared/style/origin.h"
#include "diagram/shared/style/version-tints.h"

#include <string.h>

struct _QuoWriters
{
  QuoRun *run;
  QuoTrace *trace;           /* NULL: the run is only a history */
  QuoCards *cards;           /* NULL until a message needs them */
  GHashTable *tints;         /* a key to its KeyTints */
  QuoVersionTints *versions; /* NULL unless the protocol spreads versions */
  gboolean has_tinted_nodes;
};

typedef struct
{
  GByteArray *taken; /* in the order of quo_run_assigned_values() */
  /* The tints of the recent values, oldest first, and those of their writers. */
  guint8 recent[QUO_N_TINTS], writers[QUO_N_TINTS];
  guint n_recent;
} KeyTints;

static guint find_own_tint (gpointer data, const QuoCardItem *item);

static void
key_tints_free (gpointer data)
{
  KeyTints *self = data;

  g_byte_array_unref (self->taken);
  g_free (self);
}

/**
 * quo_writers_new:
 * @run: must outlive the result
 *
 * Returns: (transfer full): the writers of @run, for use by one thread at a time
 */
QuoWriters *
quo_writers_new (QuoRun *run)
{
  g_return_val_if_fail (run != NULL, NULL);

  QuoWriters *self = g_new0 (QuoWriters, 1);

  self->run = run;
  self->tints = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, key_tints_free);
  self->trace = quo_run_trace (run);
  if (self->trace == NULL)
    return self;

  QuoPalette palette;

  self->versions = quo_version_tints_new (run, find_own_tint, self);
  quo_field_uses_init (&palette, quo_trace_declaration (self->trace));
  self->has_tinted_nodes = palette.epoch >= 0 || palette.knows >= 0;
  for (int role = 0; role < palette.n_roles; role++)
    self->has_tinted_nodes |= quo_palette_node_tint (&palette, role, 0) != QUO_TINT_NEUTRAL;
  return self;
}

/**
 * quo_writers_free:
 * @self: (nullable): the writers
 */
void
quo_writers_free (QuoWriters *self)
{
  if (self == NULL)
    return;
  g_hash_table_unref (self->tints);
  g_clear_pointer (&self->versions, quo_version_tints_free);
  quo_cards_free (self->cards);
  g_free (self);
}

/* Returns the tints that writers take in turn. */
static const guint8 *
list_tints (const QuoWriters *self, guint *ret_n)
{
  static const guint8 reserved[] = { 6, 7, 8, 9, 10 };
  static const guint8 all[QUO_N_TINTS] = { 2, 1, 4, 7, 8, 9, 3, 6, 10, 5 };

  *ret_n = self->has_tinted_nodes ? G_N_ELEMENTS (reserved) : G_N_ELEMENTS (all);
  return self->has_tinted_nodes ? reserved : all;
}

/**
 * quo_writers_client_tint:
 * @client: its index among the clients, which is also its process in the history
 *
 * Returns: the tint of @client; neutral if it never writes and there are too few tints for all
 */
guint
quo_writers_client_tint (QuoWriters *self, guint client)
{
  g_return_val_if_fail (self != NULL, QUO_TINT_NEUTRAL);

  guint n_tints, rank = quo_run_writer_rank (self->run, client);
  const guint8 *tints = list_tints (self, &n_tints);

  /* If there is a tint for every client, it does not depend on which others write. */
  if (client < quo_run_n_declared_clients (self->run)
      && quo_trace_n_clients (self->trace) <= n_tints)
    return tints[client];
  return rank == 0 ? QUO_TINT_NEUTRAL : tints[(rank - 1) % n_tints];
}

static guint
writer_tint (QuoWriters *self, const char *key, const char *value)
{
  int writer = quo_run_writer (self->run, key, value);

  return writer >= 0 ? quo_writers_client_tint (self, (guint) writer) : QUO_TINT_NEUTRAL;
}

/* Frees the oldest tint of the writer that has the most. A slow client's value thus stays recent,
 * because it may be stored after many later writes of other clients. */
static void
release_tint (KeyTints *self)
{
  guint oldest = 0, most = 0;

  for (guint i = 0; i < self->n_recent; i++)
    {
      guint n = 0;

      for (guint k = i; k < self->n_recent; k++)
        n += self->writers[k] == self->writers[i] ? 1 : 0;
      oldest = n > most ? i : oldest;
      most = MAX (most, n);
    }
  self->n_recent--;
  memmove (self->recent + oldest, self->recent + oldest + 1, self->n_recent - oldest);
  memmove (self->writers + oldest, self->writers + oldest + 1, self->n_recent - oldest);
}

/* Gives the next value of @key the tint of its @writer. If a recent value has that, the next free
 * tint replaces it, beginning with those that no client has. */
static void
take_tint (QuoWriters *self, KeyTints *key, guint writer)
{
  guint n_tints, next = quo_run_n_declared_clients (self->run);
  const guint8 *tints = list_tints (self, &n_tints);
  guint8 tint = (guint8) writer;

  g_assert (key->n_recent < n_tints);
  while (tint == QUO_TINT_NEUTRAL || memchr (key->recent, tint, key->n_recent) != NULL)
    tint = tints[next++ % n_tints];
  g_byte_array_append (key->taken, &tint, 1);
  key->recent[key->n_recent] = tint;
  key->writers[key->n_recent++] = (guint8) writer;
  if (key->n_recent == n_tints)
    release_tint (key);
}

static guint
find_client_tint (QuoWriters *self, const char *key, const char *value)
{
  guint place = 0;
  const GPtrArray *values = quo_run_assigned_values (self->run, key, value, &place);
  KeyTints *tints = g_hash_table_lookup (self->tints, key);

  if (values == NULL)
    return writer_tint (self, key, value);
  if (tints == NULL)
    {
      tints = g_new0 (KeyTints, 1);
      tints->taken = g_byte_array_new ();
      g_hash_table_insert (self->tints, g_strdup (key), tints);
    }
  while (tints->taken->len <= place)
    take_tint (self, tints, writer_tint (self, key, values->pdata[tints->taken->len]));
  return tints->taken->data[place];
}

/* Returns the tint of the client that wrote @item, or in a run without clients that of the node. */
static guint
find_own_tint (gpointer data, const QuoCardItem *item)
{
  QuoWriters *self = data;

  if (item->origin != QUO_NO_NODE)
    return quo_origin_tint (self->trace, (guint) item->origin);
  return find_client_tint (self, item->key, item->value);
}

/**
 * quo_writers_text_tint:
 * @value: of a register, or one element of a set, list or queue
 *
 * Returns: the tint of the client that wrote @value to @key, unless a recent value of that register
 *   has it; neutral if the value is initial, or if no client wrote it
 */
guint
quo_writers_text_tint (QuoWriters *self, const char *key, const char *value)
{
  g_return_val_if_fail (self != NULL && key != NULL && value != NULL, QUO_TINT_NEUTRAL);

  return quo_writers_item_tint (self, &(QuoCardItem){
                                        .key = key, .value = value, .origin = QUO_NO_NODE });
}

/**
 * quo_writers_trace_tint:
 * @key: a name of the run's trace
 * @value: a name of the run's trace
 *
 * Returns: as quo_writers_text_tint()
 */
guint
quo_writers_trace_tint (QuoWriters *self, gint64 key, gint64 value)
{
  g_return_val_if_fail (self != NULL && self->trace != NULL, QUO_TINT_NEUTRAL);

  return quo_writers_text_tint (self, quo_trace_name (self->trace, key),
                                quo_trace_name (self->trace, value));
}

/**
 * quo_writers_history_tint:
 * @key: of the run's history
 * @value: of the run's history; a list or %QUO_VALUE_UNKNOWN is neutral
 *
 * Returns: as quo_writers_text_tint()
 */
guint
quo_writers_history_tint (QuoWriters *self, QuoValue key, QuoValue value)
{
  g_return_val_if_fail (self != NULL, QUO_TINT_NEUTRAL);

  QuoHistory *history = quo_run_history (self->run);

  if (value == quo_history_initial (history, key))
    return QUO_TINT_NEUTRAL;
  return quo_writers_text_tint (self, quo_history_text (history, key),
                                quo_history_text (history, value));
}

/* Returns the tint of the version that @item shows, or else that of its writer. */
guint
quo_writers_item_tint (QuoWriters *self, const QuoCardItem *item)
{
  guint tint
    = self->versions != NULL ? quo_version_tints_of_item (self->versions, item) : QUO_TINT_NEUTRAL;

  return tint != QUO_TINT_NEUTRAL ? tint : find_own_tint (self, item);
}

/* Returns the tint that the items of @update have. The protocol must have a store. */
guint
quo_writers_update_tint (QuoWriters *self, const QuoUpdate *update)
{
  g_return_val_if_fail (self->versions != NULL, QUO_TINT_NEUTRAL);

  return quo_version_tints_of_update (self->versions, update);
}

/* Returns the tint of the value that is read or written. Another update has that of its client. */
guint
quo_writers_call_tint (QuoWriters *self, const QuoTraceCall *call)
{
  if (call->kind == QUO_OP_READ)
    return quo_writers_trace_tint (self, call->key,
                                   call->status == QUO_STATUS_OK ? call->result : 0);

  guint tint = call->kind != QUO_OP_REMOVE
                 ? quo_writers_trace_tint (self, call->key, call->argument)
                 : QUO_TINT_NEUTRAL;

  return tint != QUO_TINT_NEUTRAL
           ? tint
           : quo_writers_client_tint (self, call->client - quo_trace_n_nodes (self->trace));
}

/* Returns the tint of the message's term, or else that of the one writer whose data it delivers. */
guint
quo_writers_flight_tint (QuoWriters *self, const QuoFlight *flight)
{
  QuoTraceIndex *index = quo_run_index (self->run);
  QuoTraceCall call;
  QuoEvent send;
  QuoCargo cargo;

  if (flight->is_request || flight->message == QUO_MESSAGE_REPLY)
    {
      if (flight->is_refusal || !quo_trace_call (index, flight->operation, &call))
        return QUO_TINT_NEUTRAL;
      if (call.kind == QUO_OP_READ)
        return quo_writers_trace_tint (self, flight->key, flight->value);
      return flight->is_request ? quo_writers_call_tint (self, &call) : QUO_TINT_NEUTRAL;
    }
  quo_trace_read (self->trace, flight->send, &send);

  guint tint = quo_palette_message_tint (quo_trace_index_uses (index), &send);

  if (tint != QUO_TINT_NEUTRAL || quo_trace_declaration (self->trace)->has_free_text)
    return tint;
  if (self->cards == NULL)
    self->cards = quo_cards_new (self->run);
  quo_cards_cargo (self->cards, flight->send, &cargo);
  for (guint i = 0; i < (cargo.n_changing > 0 ? cargo.n_changing : cargo.items.n); i++)
    if (i == 0)
      tint = quo_writers_item_tint (self, cargo.items.at);
    else if (tint != quo_writers_item_tint (self, &cargo.items.at[i]))
      return QUO_TINT_NEUTRAL;
  return tint;
}
