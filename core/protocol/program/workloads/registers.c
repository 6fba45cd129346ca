/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The workloads lin-kv, txn-list-append and txn-rw-register. Their answers become the
 * run's history, and the consistency models judge that. */

#include "protocol/program/program-private.h"

#include "base/gettext.h"
#include "contract/parts.h"

#include <string.h>

/* The writes of operation 7 are 700, 701, ... */
#define VALUES_AN_OPERATION 100

/* Most generated requests expect the value that any client saw last, so that some succeed even
 * with many clients. The others expect the value that their own client saw last. */
static gint64
choose_expected (Asking *self)
{
  const QuoOp *op = self->op;
  guint client = self->is_generated && quo_asking_draw (self, 4) > 0 ? ANY_CLIENT : op->client;
  gint64 value = op->expected != 0 && !self->is_generated
                 ? op->expected
                 : quo_map_get (&self->clients->latest, quo_map_pair (client, op->key));

  if (self->is_generated && value != 0)
    return value;

  return quo_asking_value (self, quo_cluster_text (self->cluster, value), 0);
}

static void
ask_register (Asking *self)
{
  QuoCluster *cluster = self->cluster;
  QuoOp *op = self->op;

  if (op->kind != QUO_OP_READ && op->kind != QUO_OP_CAS)
    op->kind = QUO_OP_WRITE;
  op->key = quo_asking_key (self, quo_cluster_text (cluster, op->key));
  quo_json_add_text (self->body, "type",
                     op->kind == QUO_OP_READ ? "read"
                     : op->kind == QUO_OP_CAS ? "cas"
                                              : "write");
  quo_asking_put (self, "key", op->key);
  if (op->kind == QUO_OP_READ)
    return;

  op->value = quo_asking_value (self, quo_cluster_text (cluster, op->value),
                                self->is_generated ? self->clients->next_value++ : self->number);
  if (op->kind == QUO_OP_CAS)
    {
      op->expected = choose_expected (self);
      quo_asking_put (self, "from", op->expected);
    }
  quo_asking_put (self, op->kind == QUO_OP_CAS ? "to" : "value", op->value);
}

static gboolean
hear_register (Hearing *self)
{
  const QuoOp *op = &self->answer->op;
  const QuoJson *value = quo_json_get (self->body, "value");
  gint64 latest;

  if (op->kind == QUO_OP_READ && value == NULL)
    return FALSE;
  if (op->kind == QUO_OP_READ)
    self->answer->value = quo_body_intern (self->cluster, value);
  latest = op->kind == QUO_OP_READ ? self->answer->value : op->value;
  quo_map_set (&self->clients->latest, quo_map_pair (op->client, op->key), latest);
  quo_map_set (&self->clients->latest, quo_map_pair (ANY_CLIENT, op->key), latest);

  return TRUE;
}

/* Adds a part to the request @txn, and to its @text for the history. */
static void
add_part (Asking        *self,
          const QuoPart *part,
          gint64         number,
          QuoJson       *txn,
          GString       *text)
{
  gboolean is_list = self->workload == WORKLOAD_LIST_APPEND;
  const char *key = quo_cluster_text (self->cluster, quo_asking_key (self, part->key));
  QuoJson *triple = quo_json_new_array ();
  const char *value = NULL;

  g_string_append (text, text->len > 0 ? ", " : "");
  g_string_append (text, !part->is_write ? "read " : is_list ? "append " : "write ");
  quo_parts_append_word (text, key);
  if (part->is_write)
    {
      value = quo_cluster_text (self->cluster, quo_asking_value (self, part->value, number));
      quo_parts_append_word (g_string_append_c (text, ' '), value);
    }
  quo_json_append (triple,
                   quo_json_new_string (value == NULL ? "r" : is_list ? "append" : "w"));
  quo_json_append (triple, quo_body_value (key));
  quo_json_append (triple, value != NULL ? quo_body_value (value) : quo_json_new_null ());
  quo_json_append (txn, triple);
}

static void
add_generated_parts (Asking  *self,
                     QuoJson *txn,
                     GString *text)
{
  const Options *options = quo_cluster_options (self->cluster);

  for (guint64 n = 1 + quo_asking_draw (self, (guint64) options->n_parts_max); n > 0; n--)
    {
      char key[32];
      QuoPart part = { .is_write = quo_asking_draw (self, 2) == 0, .key = key,
                       .value = (char *) "" };
      gint64 value = 0;

      g_snprintf (key, sizeof key, "%" G_GINT64_FORMAT,
                  quo_asking_draw_key (self, part.is_write ? &value : NULL));
      add_part (self, &part, value, txn, text);
    }
}

/* In recording format 1, quotation marks are ordinary characters of a key or a value. */
static GPtrArray *
parse_parts (QuoCluster *cluster,
             const char *text)
{
  if (!quo_cluster_is_format_1 (cluster) || strchr (text, '"') == NULL)
    return quo_parts_parse_lists (text);

  g_auto (GStrv) items = g_strsplit (text, ",", -1);
  g_autoptr (GString) quoted = g_string_new (NULL);

  for (guint i = 0; items[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_strsplit (g_strstrip (items[i]), " ", -1);

      for (guint k = 0; words[k] != NULL; k++)
        {
          g_string_append (quoted, k > 0 ? " " : i > 0 ? ", " : "");
          quo_parts_append_word (quoted, words[k]);
        }
    }

  return quo_parts_parse_lists (quoted->str);
}

/* A single read or write is a transaction of one part. */
static void
ask_transaction (Asking *self)
{
  QuoOp *op = self->op;
  QuoPart single = {
    .is_write = op->kind != QUO_OP_READ,
    .key = (char *) quo_cluster_text (self->cluster, op->key),
    .value = (char *) quo_cluster_text (self->cluster, op->value),
  };
  g_autoptr (GPtrArray) parts = parse_parts (self->cluster, single.value);
  g_autoptr (GString) text = g_string_new (NULL);
  QuoJson *txn = quo_json_new_array ();
  gint64 number = self->number * VALUES_AN_OPERATION;

  if (quo_asking_has_key_pool (self))
    add_generated_parts (self, txn, text);
  else if (parts == NULL)
    add_part (self, &single, number, txn, text);
  else
    for (guint i = 0; i < parts->len; i++)
      add_part (self, parts->pdata[i], number + i, txn, text);
  op->kind = QUO_OP_TRANSACTION;
  op->key = quo_cluster_intern (self->cluster, "txn");
  op->value = quo_cluster_intern (self->cluster, text->str);
  quo_json_add_text (self->body, "type", "txn");
  quo_json_add (self->body, "txn", txn);
}

/* Returns what a read found, as contract/parts.h writes it. NULL: it has the wrong type. */
static char *
result_text (Hearing       *self,
             const QuoJson *result)
{
  GString *text;

  if (self->workload != WORKLOAD_LIST_APPEND)
    return quo_body_is (result, QUO_JSON_ARRAY)
           ? NULL
           : g_strdup (quo_cluster_text (self->cluster, quo_body_intern (self->cluster, result)));
  if (!quo_body_is (result, QUO_JSON_ARRAY) && !quo_body_is (result, QUO_JSON_NULL))
    return NULL;

  text = g_string_new (NULL);
  for (guint i = 0; i < quo_json_length (result); i++)
    {
      gint64 element = quo_body_intern (self->cluster, quo_json_nth (result, i));

      quo_result_append (text, quo_cluster_text (self->cluster, element), " ");
    }
  g_string_prepend_c (text, '[');

  return g_string_free (g_string_append_c (text, ']'), FALSE);
}

/* Returns whether a part before the one at index @read writes to the same key. */
static gboolean
follows_own_write (const QuoJson *asked,
                   guint          read)
{
  const QuoJson *key = quo_json_nth (quo_json_nth (asked, read), 1);

  for (guint i = 0; i < read; i++)
    {
      const QuoJson *part = quo_json_nth (asked, i);

      if (quo_json_equal (quo_json_nth (part, 1), key)
          && !quo_body_is (quo_json_nth (part, 2), QUO_JSON_NULL))
        return TRUE;
    }

  return FALSE;
}

/* Elle's read committed and read uncommitted allow a transaction to miss its own write. A store
 * that keeps nothing would therefore satisfy them, although it must not pass. */
static void
finish_transactions (QuoCluster *cluster,
                     Clients    *clients)
{
  if (clients->workload == WORKLOAD_RW_REGISTER && clients->has_missed_own_write
      && !clients->has_read_a_write)
    quo_cluster_violate (cluster, INVARIANT_NOTHING_LOST, "%s",
                         _("every read returned null, even when a transaction read a key after "
                           "writing to it"));
}

static gboolean
hear_transaction (Hearing *self)
{
  const QuoJson *asked = quo_json_get (self->request, "txn");
  const QuoJson *done = quo_json_get (self->body, "txn");
  g_autoptr (GString) text = g_string_new (NULL);

  if (quo_json_length (done) != quo_json_length (asked))
    {
      quo_hearing_reject (self, INVARIANT_WELL_FORMED,
                          _("“txn” must list every operation of the request (expected %u, found "
                            "%u)"),
                          quo_json_length (asked), quo_json_length (done));
      return FALSE;
    }
  for (guint i = 0; i < quo_json_length (asked); i++)
    {
      const QuoJson *part = quo_json_nth (asked, i);
      const QuoJson *result = quo_json_nth (done, i);
      gint64 key = quo_body_intern (self->cluster, quo_json_nth (part, 1));
      g_autofree char *value = NULL;

      if (quo_json_length (result) != 3
          || !quo_json_equal (quo_json_nth (result, 0), quo_json_nth (part, 0))
          || quo_body_intern (self->cluster, quo_json_nth (result, 1)) != key)
        return FALSE;
      if (!quo_body_is (quo_json_nth (part, 2), QUO_JSON_NULL))
        continue;
      value = result_text (self, quo_json_nth (result, 2));
      if (value == NULL)
        return FALSE;
      if (!quo_body_is (quo_json_nth (result, 2), QUO_JSON_NULL))
        self->clients->has_read_a_write = TRUE;
      else if (follows_own_write (asked, i))
        self->clients->has_missed_own_write = TRUE;
      quo_parts_add_answer (text, quo_cluster_text (self->cluster, key), value);
    }
  self->answer->value = quo_cluster_intern (self->cluster, text->str);

  return TRUE;
}

const Workload quo_program_register = { ask_register, hear_register };
const Workload quo_program_transactions = { ask_transaction, hear_transaction,
                                            .finish = finish_transactions };
