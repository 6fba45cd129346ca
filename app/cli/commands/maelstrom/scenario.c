/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The scenario of a Maelstrom test: its clients, its network and its expectations. */

#include "cli/commands/maelstrom/maelstrom.h"

#include "json/members.h"
#include "json/print.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define TIMEOUT       (5 * QUO_SECOND)
#define RECOVERY_TIME (10 * QUO_SECOND)
#define POLL_TIME     (10 * QUO_SECOND)
/* Maelstrom adds none, but a request and its response should not coincide in a diagram. */
#define CLIENT_LATENCY (50 * QUO_MICROSECOND)

#define READ_ADD     "{\"read\": 1, \"add\": 1}"
#define READ_WRITE   "{\"read\": 1, \"write\": 1}"
#define TRANSACTIONS "{\"transaction\": 1}"

const QuoMaelstromWorkload quo_maelstrom_workloads[]
  = { { "echo", .invariants = { "same-payload" } },
      { "unique-ids", .invariants = { "unique-ids" } },
      { "broadcast", READ_ADD, .final_time = TIMEOUT,
        .invariants = { "nothing-lost", "nothing-invented" } },
      { "g-set", READ_ADD, .final_time = TIMEOUT,
        .invariants = { "nothing-lost", "nothing-invented" } },
      { "g-counter", "{\"read\": 2, \"add\": 1}", .final_time = TIMEOUT,
        .invariants = { "possible-total" } },
      { "pn-counter", READ_ADD, .final_time = TIMEOUT, .invariants = { "possible-total" } },
      { "lin-kv", .mix = "{\"read\": 3, \"write\": 1, \"compare-and-set\": 2}" },
      { "kafka", READ_WRITE, .has_pool = TRUE, .final_time = POLL_TIME + TIMEOUT,
        .invariants = { "unique-offsets", "rising-offsets", "nothing-lost", "nothing-invented" } },
      { "txn-list-append", TRANSACTIONS, .has_pool = TRUE, .is_txn = TRUE },
      { "txn-rw-register", TRANSACTIONS, .has_pool = TRUE, .is_txn = TRUE,
        .invariants = { "nothing-lost" } },
      { NULL } };

static gboolean
is_workload (const QuoMaelstromTest *self, const char *id)
{
  return g_str_equal (self->workload->id, id);
}

static QuoTime
client_timeout (const QuoMaelstromTest *self)
{
  return is_workload (self, "lin-kv") ? MAX (10 * self->latency, QUO_SECOND) : TIMEOUT;
}

/* Takes @value. */
static QuoJson *
object_with (const char *key, QuoJson *value)
{
  QuoJson *object = quo_json_new_object ();

  quo_json_add (object, key, value);

  return object;
}

static QuoJson *
make_options (const QuoMaelstromTest *self)
{
  QuoJson *options = object_with ("workload", quo_json_new_string (self->workload->id));

  if (is_workload (self, "broadcast"))
    quo_json_add_text (options, "topology", self->topology);
  if (self->workload->has_pool)
    {
      quo_json_add (options, "key-count", quo_json_new_int (self->key_count));
      quo_json_add (options, "max-writes-per-key", quo_json_new_int (self->max_writes_per_key));
    }
  if (self->workload->is_txn)
    quo_json_add (options, "max-txn-length", quo_json_new_int (self->max_txn_length));

  return options;
}

static QuoJson *
make_nodes (const QuoMaelstromTest *self)
{
  QuoJson *nodes = quo_json_new_array ();

  for (guint i = 0; i < self->nodes->len; i++)
    quo_json_append (nodes, object_with ("id", quo_json_new_string (self->nodes->pdata[i])));

  return nodes;
}

static QuoJson *
make_uniform (QuoTime low, QuoTime high)
{
  QuoJson *range = quo_json_new_array ();

  quo_json_append (range, quo_json_new_time (low));
  quo_json_append (range, quo_json_new_time (high));

  return object_with ("uniform", range);
}

/* Programs compute in no virtual time. Without any latency, operations would never overlap, and a
 * race could not occur. */
static QuoJson *
make_latency (const QuoMaelstromTest *self)
{
  if (self->latency == 0)
    return make_uniform (100 * QUO_MICROSECOND, 400 * QUO_MICROSECOND);
  if (g_str_equal (self->latency_dist, "uniform"))
    return make_uniform (0, 2 * self->latency);
  if (g_str_equal (self->latency_dist, "exponential"))
    return object_with ("exponential", object_with ("mean", quo_json_new_time (self->latency)));

  return quo_json_new_time (self->latency);
}

static QuoJson *
make_network (const QuoMaelstromTest *self)
{
  QuoJson *network = object_with ("latency", make_latency (self));
  gboolean is_constant = self->latency == 0 || g_str_equal (self->latency_dist, "constant");

  quo_json_add (network, "fifo", quo_json_new_bool (is_constant));
  quo_json_add (network, "client-latency", quo_json_new_time (CLIENT_LATENCY));

  return network;
}

static QuoJson *
make_workload (const QuoMaelstromTest *self)
{
  char number[G_ASCII_DTOSTR_BUF_SIZE];
  g_autofree char *rate = NULL;

  /* A rate in a scenario cannot have an exponent. */
  g_ascii_formatd (number, sizeof number, "%.6g", self->rate / self->concurrency);
  if (strchr (number, 'e') != NULL)
    g_ascii_formatd (number, sizeof number, "%.12f", self->rate / self->concurrency);
  rate = g_strconcat (number, "/s", NULL);

  QuoJson *workload = object_with ("rate", quo_json_new_string (rate));

  if (self->workload->mix != NULL)
    quo_json_add (workload, "mix", quo_json_from_line (self->workload->mix));
  /* Maelstrom gives each register two clients per node. */
  if (is_workload (self, "lin-kv"))
    quo_json_add (workload, "keys",
                  quo_json_new_int (MAX (self->concurrency / (2 * self->nodes->len), 1)));
  if (self->workload->final_time == 0)
    quo_json_add (workload, "stop", quo_json_new_time (self->time_limit));

  return workload;
}

static QuoJson *
make_clients (const QuoMaelstromTest *self)
{
  QuoJson *clients = quo_json_new_array ();

  for (guint i = 0; i < self->concurrency; i++)
    {
      g_autofree char *id = g_strdup_printf ("c%u", i + 1);
      QuoJson *client = object_with ("id", quo_json_new_string (id));

      quo_json_add_text (client, "at", self->nodes->pdata[i % self->nodes->len]);
      quo_json_add (client, "timeout", quo_json_new_time (client_timeout (self)));
      if (self->rate > 0)
        quo_json_add (client, "workload", make_workload (self));
      quo_json_append (clients, client);
    }

  return clients;
}

static QuoJson *
add_guarantee (QuoJson *expect, const char *kind, const char *id)
{
  QuoJson *expectation = object_with (kind, quo_json_new_string (id));

  quo_json_add_text (expectation, "scope", "guarantee");
  quo_json_append (expect, expectation);

  return expectation;
}

static QuoJson *
make_expectations (const QuoMaelstromTest *self)
{
  QuoJson *expect = quo_json_new_array ();
  double availability = is_workload (self, "echo") ? 1 : self->availability;

  add_guarantee (expect, "invariant", "well-formed");
  add_guarantee (expect, "invariant", "keeps-running");
  add_guarantee (expect, "invariant", "answers");
  for (guint i = 0; self->workload->invariants[i] != NULL; i++)
    add_guarantee (expect, "invariant", self->workload->invariants[i]);
  if (is_workload (self, "lin-kv"))
    add_guarantee (expect, "model", "linearizable");
  for (guint i = 0; i < self->models->len; i++)
    add_guarantee (expect, "model", self->models->pdata[i]);
  if (availability > 0)
    quo_json_add (add_guarantee (expect, "measure", "availability"), "at-least",
                  quo_json_new_double (availability));

  return expect;
}

static QuoJson *
make_root (const QuoMaelstromTest *self, guint64 seed)
{
  QuoJson *root = object_with ("quorate", quo_json_new_int (1));
  g_autofree char *title = g_strdup_printf (_ ("Test of the %s workload"), self->workload->id);
  g_autoptr (QuoJson) script = quo_maelstrom_partitions (self, seed);
  QuoTime final_time = self->workload->final_time;
  QuoTime tail = final_time > 0 ? RECOVERY_TIME + final_time : client_timeout (self);

  quo_json_add_text (root, "title", title);
  quo_json_add (root, "seed", quo_json_new_int ((gint64) seed));
  quo_json_add (root, "until", quo_json_new_time (self->time_limit + tail + QUO_SECOND));
  quo_json_add_text (root, "protocol", "program");
  quo_json_add (root, "options", make_options (self));
  quo_json_add (root, "nodes", make_nodes (self));
  quo_json_add (root, "network", make_network (self));
  quo_json_add (root, "clients", make_clients (self));
  if (quo_json_length (script) > 0)
    quo_json_add (root, "script", g_steal_pointer (&script));
  if (final_time > 0)
    {
      QuoJson *ending = object_with ("at", quo_json_new_time (self->time_limit));

      quo_json_add (ending, "wait", quo_json_new_time (RECOVERY_TIME));
      quo_json_add (root, "ending", ending);
    }
  quo_json_add (root, "expect", make_expectations (self));

  return root;
}

/* Returns the scenario without a program. Fails in G_OPTION_ERROR if the options exceed a limit
 * of scenarios. */
QuoScenario *
quo_maelstrom_scenario (const QuoMaelstromTest *self, guint64 seed, GError **error)
{
  g_autoptr (QuoJson) root = make_root (self, seed);
  g_autofree char *line = quo_json_to_line (root);
  g_autoptr (GError) cause = NULL;
  g_autoptr (QuoScenario) compact = quo_scenario_new_from_data ("", line, strlen (line), &cause);

  if (compact == NULL)
    {
      g_set_error (error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE,
                   _ ("the options do not describe a valid scenario: %s: %s"),
                   quo_scenario_error_pointer (cause), quo_scenario_error_words (cause));
      return NULL;
    }

  /* A saved scenario keeps the layout of the text that it was read from. */
  g_autofree char *text = quo_scenario_to_tidy_json (compact);

  return quo_scenario_new_from_data (self->workload->id, text, strlen (text), error);
}
