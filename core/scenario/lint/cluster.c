/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks "options", "fault", "network", "disk", "capacity" and "monitor". */

#include "base/each.h"
#include "base/gettext.h"
#include "contract/conditions.h"
#include "contract/meaning.h"
#include "monitor/monitor.h"
#include "scenario/lint/lint-private.h"
#include "scenario/main-options.h"

static void
lint_options (QuoReader *reader)
{
  const QuoOptionSpec *specs = reader->protocol->declaration.options;
  const QuoJson *options = quo_json_get (reader->scenario->root, "options");
  const QuoJson *script = quo_json_get (reader->scenario->root, "script");

  for (guint i = 0; specs != NULL && specs[i].id != NULL; i++)
    {
      g_autofree char *reason = quo_option_unmet_condition (reader->config, i);

      if (reason == NULL)
        continue;
      quo_reader_warn (reader, "unused-key", quo_json_get (options, specs[i].id), "%s", reason);
      quo_each (const QuoAction, action, reader->config->actions)
        if (action->kind == QUO_ACTION_SET_OPTION && action->what == i && !action->is_off)
          quo_reader_warn (reader, "unused-key", quo_json_nth (script, action->script_index), "%s",
                           reason);
    }
}

static void
lint_node_counts (QuoReader *reader)
{
  const QuoJson *options = quo_json_get (reader->scenario->root, "options");

  for (guint i = 0; i < quo_json_length (options); i++)
    {
      const char *id = quo_json_key (options, i);
      const QuoMainOption *option = quo_main_option_find (&reader->protocol->declaration, id);
      guint n_missing
        = option != NULL ? quo_scenario_n_missing_nodes (reader->scenario, option) : 0;

      if (n_missing == 0)
        continue;

      int wanted = (int) quo_scenario_integer_option (reader->scenario, id);
      int used = (int) quo_scenario_option_in_effect (reader->scenario, option);

      /* Warning "too-few-nodes": `replicas` is set to more than the number of nodes that store
       * data. */
      if (used < wanted)
        quo_reader_warn (reader, "too-few-nodes", quo_json_nth (options, i),
                         _ ("“%s” is %d, but there are too few nodes, so the run uses %d"), id,
                         wanted, used);
    }
}

/* A TTL of 0 disables caching in some systems, and expiry in others. */
static void
lint_expiry (QuoReader *reader)
{
  const QuoJson *options = quo_json_get (reader->scenario->root, "options");
  const QuoJson *ttl = quo_json_get (options, "time-to-live");

  /* Warning "no-expiry": `time-to-live` is set to 0, which disables expiry, and no update replaces
   * the entries. */
  if (ttl != NULL && quo_declaration_is_about (&reader->protocol->declaration, QUO_ABOUT_CACHES)
      && quo_condition_holds (reader->config, "time-to-live=0s writers=origin propagation!=update"))
    quo_reader_warn (reader, "no-expiry", ttl, "%s",
                     _ ("a “time-to-live” of 0 disables expiry, not caching"));
}

/* @json is the name of a deliberate bug, an array of such names, or NULL. */
static void
lint_bugs (QuoReader *reader, const QuoJson *json)
{
  for (guint i = 0; i < quo_json_length (json); i++)
    lint_bugs (reader, quo_json_nth (json, i));
  if (quo_json_text (json) == NULL)
    return;

  int fault = quo_declaration_find_fault (&reader->protocol->declaration, quo_json_text (json));
  g_autofree char *reason = quo_fault_unmet_condition (reader->config, (guint) fault);

  if (reason != NULL)
    quo_reader_warn (reader, "unused-key", json, "%s", reason);
}

static void
lint_topology (QuoReader *reader, const QuoJson *network)
{
  const QuoJson *topology = quo_json_get (network, "topology");
  const char *reason = _ ("this protocol ignores the topology, which affects only the diagram");

  if (reader->protocol->declaration.uses_topology)
    return;
  if (quo_json_text (topology) != NULL && !g_str_equal (quo_json_text (topology), "complete"))
    quo_lint_unused (reader, network, "topology", reason);
  for (guint i = 0; i < quo_json_length (topology); i++)
    {
      const char *key = quo_json_key (topology, i);

      if (!g_str_equal (key, "complete") && !g_str_equal (key, "regions"))
        quo_lint_unused (reader, topology, key, reason);
    }
}

static gboolean
has_latency (const QuoJson *row, const QuoJson *latency)
{
  for (guint i = 0; latency != NULL && i < quo_json_length (row); i++)
    if (quo_json_equal (quo_json_nth (row, i), latency))
      return TRUE;

  return FALSE;
}

/* A default latency that a region repeats is in effect there. */
static void
lint_regions (QuoReader *reader, const QuoJson *network)
{
  const QuoNetworkConfig *config = &reader->config->network;
  const QuoJson *regions = quo_json_get (quo_json_get (network, "topology"), "regions");
  gboolean uses_default = FALSE;

  if (config->n_regions == 0)
    return;

  g_autofree gboolean *has_node = g_new0 (gboolean, config->n_regions);

  for (guint i = 0; i < reader->scenario->n_nodes; i++)
    has_node[config->region_of[i]] = TRUE;
  for (guint i = 0; i < config->n_regions; i++)
    if (!has_node[i])
      quo_lint_unused (reader, regions, quo_json_key (regions, i), _ ("no node is in this region"));
  for (guint i = 0; i < config->n_regions * config->n_regions; i++)
    uses_default |= config->region_latency[i] == config->base.latency;
  for (guint i = 0; i < config->n_regions; i++)
    uses_default |= has_latency (quo_json_nth (regions, i), quo_json_get (network, "latency"));
  if (!uses_default)
    quo_lint_unused (reader, network, "latency",
                     _ ("“regions” already sets the latency of "
                        "every link"));
}

static void
lint_link (QuoReader *reader, const QuoJson *link)
{
  static const char *const properties[]
    = { "latency", "loss", "duplicate", "fifo", "reorder", "bandwidth", "extra" };

  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    if (quo_json_get (link, properties[i]) != NULL)
      return;
  quo_reader_warn (reader, "unused-key", link,
                   _ ("this link sets no property, such as “latency” or “loss”"));
}

static void
lint_links (QuoReader *reader, const QuoJson *links)
{
  const QuoJson *script = quo_json_get (reader->scenario->root, "script");

  for (guint i = 0; i < quo_json_length (links); i++)
    lint_link (reader, quo_json_nth (links, i));
  quo_each (const QuoAction, action, reader->config->actions)
    if (action->kind == QUO_ACTION_SET_LINK && !action->is_off)
      lint_link (reader, quo_json_nth (script, action->script_index));
}

static void
lint_disk (QuoReader *reader, const QuoJson *disk)
{
  g_autoptr (GPtrArray) writes = QUO_TABLE_IDS (reader->protocol->declaration.writes);

  for (guint i = 0; i < writes->len; i++)
    if (quo_json_get (quo_json_get (disk, "writes"), writes->pdata[i]) == NULL)
      return;
  quo_lint_unused (reader, disk, "sync",
                   writes->len == 0 ? _ ("this protocol never writes to disk")
                                    : _ ("“writes” already sets the latency of every write"));
}

void
quo_lint_cluster (QuoReader *reader)
{
  const QuoJson *root = reader->scenario->root;
  const QuoJson *network = quo_json_get (root, "network");

  lint_options (reader);
  lint_node_counts (reader);
  lint_expiry (reader);
  lint_bugs (reader, quo_json_get (root, "fault"));
  lint_topology (reader, network);
  lint_regions (reader, network);
  lint_links (reader, quo_json_get (network, "links"));
  lint_disk (reader, quo_json_get (root, "disk"));
  if (reader->config->n_clients == 0)
    {
      quo_lint_unused (reader, root, "capacity", _ ("the scenario has no clients"));
      quo_lint_unused (reader, network, "client-latency", _ ("the scenario has no clients"));
    }
  if (!quo_monitor_is_for (&reader->protocol->declaration))
    quo_lint_unused (reader, root, "monitor", _ ("this protocol has no replicas to monitor"));
}
