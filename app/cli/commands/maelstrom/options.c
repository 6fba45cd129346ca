/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The options that describe a test, with the names, units and defaults of Maelstrom. */

#include "cli/commands/maelstrom/maelstrom.h"

#include "check/model.h"
#include "cli/options/models.h"
#include "cli/output/warnings.h"
#include "contract/parts.h"
#include "extern/extern.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define CLIENTS_MAX 1000
#define SECONDS_MAX 86400
#define WRITES_MAX  1000000000
#define KEYS_MAX    1000
#define COUNT_MAX   100000
#define RATE_MIN    0.000001

#define LATENCY_DISTS "constant|uniform|exponential"
#define TOPOLOGIES    "grid|line|total|tree|tree2|tree3|tree4"

/* As typed; NULL for an option that was not given. */
static struct
{
  char *workload, *node_count, *nodes, **node, *concurrency, *time_limit, *rate, *latency;
  char *latency_dist, *topology, *nemesis, *nemesis_interval, *availability, *models;
  char *key_count, *max_txn_length, *max_writes_per_key;
} given;

const GOptionEntry quo_maelstrom_options[]
  = { { "workload", 'w', 0, G_OPTION_ARG_STRING, &given.workload,
        N_ ("Workload to run, such as echo or broadcast (default: lin-kv)"), "NAME" },
      { "node-count", 0, 0, G_OPTION_ARG_STRING, &given.node_count,
        N_ ("Number of nodes, named n0, n1 and so on; overrides --nodes"), "N" },
      { "nodes", 0, 0, G_OPTION_ARG_STRING, &given.nodes,
        N_ ("Names of the nodes (default: n1,n2,n3,n4,n5)"), "NAME,NAME…" },
      { "node", 'n', 0, G_OPTION_ARG_STRING_ARRAY, &given.node,
        N_ ("Name of one node; may be repeated"), "NAME" },
      { "concurrency", 0, 0, G_OPTION_ARG_STRING, &given.concurrency,
        N_ ("Number of clients; 2n means two per node (default: 1n)"), "N" },
      { "time-limit", 0, 0, G_OPTION_ARG_STRING, &given.time_limit,
        N_ ("Duration of the workload in virtual time (default: 60)"), "SECONDS" },
      { "rate", 0, 0, G_OPTION_ARG_STRING, &given.rate,
        N_ ("Requests per second from all clients together (default: 5)"), "RATE" },
      { "latency", 0, 0, G_OPTION_ARG_STRING, &given.latency,
        N_ ("Mean network latency between nodes (default: 0)"), "MILLISECONDS" },
      { "latency-dist", 0, 0, G_OPTION_ARG_STRING, &given.latency_dist,
        N_ ("Latency distribution: constant (default), uniform or exponential"), "NAME" },
      { "topology", 0, 0, G_OPTION_ARG_STRING, &given.topology,
        N_ ("Topology suggested to the nodes in the broadcast workload, such as line or tree4 "
            "(default: grid)"),
        "NAME" },
      { "nemesis", 0, 0, G_OPTION_ARG_STRING, &given.nemesis,
        N_ ("Fault to inject; only “partition” is supported (default: none)"), "FAULT" },
      { "nemesis-interval", 0, 0, G_OPTION_ARG_STRING, &given.nemesis_interval,
        N_ ("Mean time until a partition begins or heals (default: 10)"), "SECONDS" },
      { "availability", 0, 0, G_OPTION_ARG_STRING, &given.availability,
        N_ ("Fraction of requests that must succeed (default: 0)"), "FRACTION|total" },
      { "consistency-models", 0, 0, G_OPTION_ARG_STRING, &given.models,
        N_ ("Isolation levels to check (default: strict-serializable)"), "MODEL,MODEL…" },
      { "key-count", 0, 0, G_OPTION_ARG_STRING, &given.key_count,
        N_ ("Number of keys in use at a time (default: 10)"), "N" },
      { "max-txn-length", 0, 0, G_OPTION_ARG_STRING, &given.max_txn_length,
        N_ ("Maximum operations per transaction (default: 4)"), "N" },
      { "max-writes-per-key", 0, 0, G_OPTION_ARG_STRING, &given.max_writes_per_key,
        N_ ("Maximum number of writes to a key before a new key is used (default: 16)"), "N" },
      { NULL } };

G_GNUC_PRINTF (2, 3)
static gboolean
refuse (GError **error, const char *format, ...)
{
  va_list args;

  va_start (args, format);
  g_propagate_error (error,
                     g_error_new_valist (G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE, format, args));
  va_end (args);

  return FALSE;
}

/* Maelstrom inherits these options from Jepsen, which uses them for remote machines. */
gboolean
quo_maelstrom_refuse_unsupported (char **argv, GError **error)
{
  static const char *const names[] = {
    "--leave-db-running",
    "--logging-json",
    "--no-ssh",
    "--nodes-file",
    "--password",
    "--ssh-private-key",
    "--username",
    "--strict-host-key-checking",
    NULL,
  };

  for (; *argv != NULL && !g_str_equal (*argv, "--"); argv++)
    {
      g_autofree char *name = g_strndup (*argv, strcspn (*argv, "="));

      if (g_strv_contains (names, name))
        return refuse (error, _ ("the Maelstrom option %s is not supported"), name);
    }

  return TRUE;
}

/* These parsers leave the default in place if @text is NULL. */
static gboolean
parse_count (const char *option, const char *text, guint max, guint *count, GError **error)
{
  guint64 number;

  if (text == NULL)
    return TRUE;
  if (!g_ascii_string_to_unsigned (text, 10, 1, max, &number, NULL))
    return refuse (error, _ ("%s must be an integer from 1 to %u, not “%s”"), option, max, text);
  *count = (guint) number;

  return TRUE;
}

static gboolean
parse_number (const char *option,
              const char *text,
              const double range[2],
              double *number,
              GError **error)
{
  char bounds[2][G_ASCII_DTOSTR_BUF_SIZE];
  char *end = NULL;

  if (text == NULL)
    return TRUE;
  *number = g_ascii_strtod (text, &end);
  if (end != text && *end == '\0' && *number >= range[0] && *number <= range[1])
    return TRUE;

  return refuse (error, _ ("%s must be a number from %s to %s, not “%s”"), option,
                 g_ascii_formatd (bounds[0], sizeof bounds[0], "%.10g", range[0]),
                 g_ascii_formatd (bounds[1], sizeof bounds[1], "%.10g", range[1]), text);
}

/* @choices are separated by "|", and the first is the default. */
static gboolean
parse_choice (const char *option,
              const char *text,
              const char *choices,
              const char **ret_choice,
              GError **error)
{
  g_auto (GStrv) names = g_strsplit (choices, "|", -1);
  g_autofree char *all = g_strjoinv (", ", names);

  if (text != NULL && !g_strv_contains ((const char *const *) names, text))
    return refuse (error, _ ("%s must be one of %s, not “%s”"), option, all, text);
  *ret_choice = g_intern_string (text != NULL ? text : names[0]);

  return TRUE;
}

static gboolean
parse_workload (QuoMaelstromTest *self, GError **error)
{
  const char *id = given.workload != NULL ? given.workload : "lin-kv";
  g_autoptr (GString) all = g_string_new (NULL);

  for (self->workload = quo_maelstrom_workloads; self->workload->id != NULL; self->workload++)
    {
      if (g_str_equal (self->workload->id, id))
        return TRUE;
      g_string_append_printf (all, "%s%s", all->len > 0 ? ", " : "", self->workload->id);
    }

  return refuse (error, _ ("%s must be one of %s, not “%s”"), "--workload", all->str, id);
}

static gboolean
add_nodes (QuoMaelstromTest *self, char **names, GError **error)
{
  for (; names != NULL && *names != NULL; names++)
    {
      if (*g_strstrip (*names) == '\0'
          || g_ptr_array_find_with_equal_func (self->nodes, *names, g_str_equal, NULL))
        return refuse (error, _ ("the node name “%s” is empty or repeated"), *names);
      g_ptr_array_add (self->nodes, g_strdup (*names));
    }

  return TRUE;
}

static gboolean
parse_nodes (QuoMaelstromTest *self, GError **error)
{
  const char *fallback = given.node == NULL ? "n1,n2,n3,n4,n5" : "";
  g_auto (GStrv) listed = g_strsplit (given.nodes != NULL ? given.nodes : fallback, ",", -1);
  guint count = 0;

  if (!parse_count ("--node-count", given.node_count, QUO_EXTERN_NODES_MAX, &count, error))
    return FALSE;
  for (guint i = 0; i < count; i++)
    g_ptr_array_add (self->nodes, g_strdup_printf ("n%u", i));
  if (count == 0 && (!add_nodes (self, listed, error) || !add_nodes (self, given.node, error)))
    return FALSE;
  if (self->nodes->len == 0 || self->nodes->len > QUO_EXTERN_NODES_MAX)
    return refuse (error, _ ("--nodes must name from 1 to %u nodes"), (guint) QUO_EXTERN_NODES_MAX);

  return TRUE;
}

static gboolean
parse_concurrency (QuoMaelstromTest *self, GError **error)
{
  const char *text = given.concurrency != NULL ? given.concurrency : "1n";
  gboolean is_per_node = g_str_has_suffix (text, "n");
  g_autofree char *digits = g_strndup (text, strlen (text) - (is_per_node ? 1 : 0));
  guint unit = is_per_node ? self->nodes->len : 1;

  if (!parse_count ("", digits, CLIENTS_MAX / unit, &self->concurrency, NULL))
    return refuse (error,
                   _ ("--concurrency must specify 1 to %u clients (such as “10” or “2n”), not "
                      "“%s”"),
                   (guint) CLIENTS_MAX, text);
  self->concurrency *= unit;

  return TRUE;
}

static QuoTime
time_of (double count, QuoTime unit)
{
  return (QuoTime) (count * (double) unit / QUO_MICROSECOND + .5) * QUO_MICROSECOND;
}

static gboolean
parse_times (QuoMaelstromTest *self, GError **error)
{
  static const double seconds[] = { .1, SECONDS_MAX };
  double limit = 60;
  double interval = 10;
  double latency = 0;

  if (!parse_number ("--time-limit", given.time_limit, seconds, &limit, error)
      || !parse_number ("--nemesis-interval", given.nemesis_interval, seconds, &interval, error)
      || !parse_number ("--latency", given.latency, (double[]){ 0, COUNT_MAX }, &latency, error)
      || !parse_number ("--rate", given.rate, (double[]){ 0, COUNT_MAX }, &self->rate, error))
    return FALSE;
  if (self->rate > 0 && self->rate < RATE_MIN)
    return refuse (error, _ ("--rate must be 0 or at least %s, not “%s”"), G_STRINGIFY (RATE_MIN),
                   given.rate);
  self->time_limit = time_of (limit, QUO_SECOND);
  self->nemesis_interval = time_of (interval, QUO_SECOND);
  self->latency = time_of (latency, QUO_MILLISECOND);

  return TRUE;
}

static gboolean
parse_nemesis (QuoMaelstromTest *self, GError **error)
{
  g_auto (GStrv) faults = g_strsplit (given.nemesis != NULL ? given.nemesis : "", ",", -1);

  for (guint i = 0; faults[i] != NULL; i++)
    if (!g_str_equal (g_strstrip (faults[i]), "partition"))
      return refuse (error, _ ("--nemesis must be “partition”, not “%s”"), faults[i]);
  self->has_partitions = faults[0] != NULL;

  return TRUE;
}

static gboolean
parse_availability (QuoMaelstromTest *self, GError **error)
{
  const char *text = g_strcmp0 (given.availability, "total") == 0 ? "1" : given.availability;

  if (!parse_number ("", text, (double[]){ 0, 1 }, &self->availability, NULL))
    return refuse (error, _ ("--availability must be “total” or a number from 0 to 1, not “%s”"),
                   text);

  return TRUE;
}

/* No run has as many events as WRITES_MAX, so a larger limit has the same effect. */
static gboolean
parse_writes (QuoMaelstromTest *self, GError **error)
{
  const char *text = given.max_writes_per_key;

  if (text != NULL && g_ascii_string_to_signed (text, 10, WRITES_MAX, G_MAXINT64, NULL, NULL))
    text = G_STRINGIFY (WRITES_MAX);

  return parse_count ("--max-writes-per-key", text, WRITES_MAX, &self->max_writes_per_key, error);
}

static gboolean
refuse_model (const char *name, GError **error)
{
  g_autoptr (GString) all = g_string_new (NULL);

  for (QuoModel i = 0; i < QUO_N_MODELS; i++)
    if (quo_model_spec (i)->scope == QUO_SCOPE_TRANSACTIONS)
      g_string_append_printf (all, "%s%s", all->len > 0 ? ", " : "", quo_model_spec (i)->id);

  return refuse (error, _ ("--consistency-models: “%s” is not supported; available models: %s"),
                 name, all->str);
}

static gboolean
parse_models (QuoMaelstromTest *self, GError **error)
{
  g_auto (GStrv) names
    = g_strsplit (given.models != NULL ? given.models : "strict-serializable", ",", -1);

  if (!self->workload->is_txn)
    return TRUE;
  for (guint i = 0; names[i] != NULL; i++)
    {
      int model = quo_cli_is_strong (g_strstrip (names[i]))
                    ? (int) quo_cli_model (names[i], QUO_MODEL_STRICT_SERIALIZABLE)
                    : quo_model_find (names[i]);

      if (model < 0 || quo_model_spec ((QuoModel) model)->scope != QUO_SCOPE_TRANSACTIONS)
        return refuse_model (names[i], error);
      g_ptr_array_add (self->models, g_strdup (quo_model_spec ((QuoModel) model)->id));
    }

  return names[0] != NULL || refuse_model ("", error);
}

/* Maelstrom accepts these options with any workload. */
static void
warn_of_unused (const QuoMaelstromTest *self)
{
  const struct
  {
    const char *option;
    gboolean is_unused;
  } options[] = {
    { "--topology", given.topology != NULL && !g_str_equal (self->workload->id, "broadcast") },
    { "--consistency-models", given.models != NULL && !self->workload->is_txn },
    { "--key-count", given.key_count != NULL && !self->workload->has_pool },
    { "--max-txn-length", given.max_txn_length != NULL && !self->workload->is_txn },
    { "--max-writes-per-key", given.max_writes_per_key != NULL && !self->workload->has_pool },
    { "--nemesis", self->has_partitions && self->nodes->len == 1 },
    { "--nemesis-interval", given.nemesis_interval != NULL && !self->has_partitions },
    { "--latency-dist", given.latency_dist != NULL && self->latency == 0 },
  };
  g_autoptr (GString) names = g_string_new (NULL);
  g_autofree char *message = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    if (options[i].is_unused)
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", options[i].option);
  if (names->len > 0)
    message = g_strdup_printf (_ ("warning: these options have no effect in this test: "
                                  "%s"),
                               names->str);
  quo_cli_file_warning ("unused-option", NULL, message);
}

/* Fills @self, which must be zeroed, from the parsed quo_maelstrom_options. */
gboolean
quo_maelstrom_test_init (QuoMaelstromTest *self, GError **error)
{
  self->nodes = g_ptr_array_new_with_free_func (g_free);
  self->models = g_ptr_array_new_with_free_func (g_free);
  self->rate = 5;
  self->key_count = 10;
  self->max_txn_length = 4;
  self->max_writes_per_key = 16;
  if (!parse_workload (self, error) || !parse_nodes (self, error)
      || !parse_concurrency (self, error) || !parse_times (self, error)
      || !parse_nemesis (self, error) || !parse_availability (self, error)
      || !parse_models (self, error)
      || !parse_choice ("--latency-dist", given.latency_dist, LATENCY_DISTS, &self->latency_dist,
                        error)
      || !parse_choice ("--topology", given.topology, TOPOLOGIES, &self->topology, error)
      || !parse_count ("--key-count", given.key_count, KEYS_MAX, &self->key_count, error)
      || !parse_count ("--max-txn-length", given.max_txn_length, QUO_PARTS_MAX,
                       &self->max_txn_length, error)
      || !parse_writes (self, error))
    return FALSE;
  warn_of_unused (self);

  return TRUE;
}

void
quo_maelstrom_test_clear (QuoMaelstromTest *self)
{
  g_clear_pointer (&self->nodes, g_ptr_array_unref);
  g_clear_pointer (&self->models, g_ptr_array_unref);
}
