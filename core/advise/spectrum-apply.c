/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns a scenario into one that runs the protocol of a pattern from patterns.json. */

#include "advise/spectrum-private.h"
#include "advise/databases.h"
#include "base/gettext.h"
#include "json/members.h"
#include "json/scan.h"
#include "scenario/actions.h"
#include "scenario/main-options.h"
#include "scenario/presentation.h"
#include "scenario/warnings.h"
#include "sim/results/misses.h"

#include <string.h>

/* The latency within a region. */
#define NEARBY "1ms"

/* Whether a selector depends on the protocol, as "@leader" does. */
gboolean
quo_spectrum_is_role (const char *text)
{
  return text != NULL && text[0] == '@' && strcmp (text, "@all") != 0
         && strcmp (text, "@random") != 0;
}

/* Returns a copy in which "@first", and any role such as "@leader", is the node that leads
 * at first. The copy has no locations, because its values come from different files. */
static QuoJson *
fill_in (const QuoJson *value,
         const char    *first)
{
  const char *text = quo_json_text (value);
  QuoJson *copy;

  switch (quo_json_kind (value))
    {
    case QUO_JSON_OBJECT:
      copy = quo_json_new_object ();
      for (guint i = 0; i < quo_json_length (value); i++)
        quo_json_add (copy, quo_json_key (value, i), fill_in (quo_json_nth (value, i), first));
      return copy;
    case QUO_JSON_ARRAY:
      copy = quo_json_new_array ();
      for (guint i = 0; i < quo_json_length (value); i++)
        quo_json_append (copy, fill_in (quo_json_nth (value, i), first));
      return copy;
    case QUO_JSON_STRING:
      return quo_json_new_string (quo_spectrum_is_role (text) ? first : text);
    case QUO_JSON_NUMBER:
      return quo_json_new_number (text);
    case QUO_JSON_BOOL:
      return quo_json_new_bool (quo_json_truth (value));
    case QUO_JSON_NULL:
    default:
      return quo_json_new_null ();
    }
}

/* Removes the members that belong to one protocol or one run. */
static void
forget_protocol (QuoJson **scenario)
{
  static const char * const keys[] = {
    QUO_PRESENTATION_KEYS, "options", "fault", "expect", "task", "initial", "saved-with",
    "lesson", "pinned", "automatic-until"
  };

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    quo_json_replace (scenario, keys[i], NULL);
}

/* Gives each workload the pattern's mix of operations. */
static void
set_mix (QuoJson       **scenario,
         const QuoJson  *mix)
{
  const QuoJson *old = quo_json_get (*scenario, "clients");
  QuoJson *clients = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (old); i++)
    {
      QuoJson *client = quo_json_ref (quo_json_nth (old, i));

      if (quo_json_get (client, "workload") != NULL)
        {
          QuoJson *workload = quo_json_without (quo_json_get (client, "workload"), "reads");

          quo_json_replace (&workload, "mix", quo_json_ref (mix));
          quo_json_replace (&client, "workload", workload);
        }
      quo_json_append (clients, client);
    }
  quo_json_replace (scenario, "clients", clients);
}

/* A node without a region gets a region of its own. */
static const char *
region_of (const QuoJson *nodes,
           guint          nth)
{
  const QuoJson *node = quo_json_nth (nodes, nth);

  return quo_json_get_text (node, quo_json_get (node, "region") != NULL ? "region" : "id");
}

/* Makes the latencies from one region to itself, and to those that are not in @regions
 * yet. */
static QuoJson *
make_distances (const QuoJson *nodes,
                guint          from,
                const QuoJson *regions,
                const QuoJson *latency)
{
  QuoJson *distances = quo_json_new_object ();

  for (guint i = from; i < quo_json_length (nodes); i++)
    if (quo_json_get (regions, region_of (nodes, i)) == NULL)
      quo_json_replace (&distances, region_of (nodes, i), quo_json_ref (latency));
  quo_json_replace (&distances, region_of (nodes, from), quo_json_new_string (NEARBY));

  return distances;
}

/* Adds regions if the network has none, because the patterns differ only between
 * regions. */
static void
add_regions (QuoJson **scenario)
{
  const QuoJson *nodes = quo_json_get (*scenario, "nodes");
  const QuoJson *network = quo_json_get (*scenario, "network");
  const QuoJson *latency = quo_json_get (network, "latency");
  QuoJson *placed, *regions, *topology;

  if (latency == NULL || quo_json_get (network, "topology") != NULL)
    return;

  placed = quo_json_new_array ();
  regions = quo_json_new_object ();
  for (guint i = 0; i < quo_json_length (nodes); i++)
    {
      const char *region = region_of (nodes, i);

      quo_json_append (placed, quo_json_with (quo_json_nth (nodes, i), "region",
                                              quo_json_new_string (region)));
      if (quo_json_get (regions, region) == NULL)
        quo_json_add (regions, region, make_distances (nodes, i, regions, latency));
    }
  topology = quo_json_new_object ();
  quo_json_add (topology, "complete", quo_json_new_object ());
  quo_json_add (topology, "regions", regions);
  quo_json_replace (scenario, "network", quo_json_with (network, "topology", topology));
  quo_json_replace (scenario, "nodes", placed);
}

/* The node rejects a failback if it has never lost its lead, which depends on the seed. */
static void
expect_rejection (QuoJson **scenario)
{
  QuoJson *id = quo_json_new_string (quo_miss_reason_id (QUO_MISS_REJECTED));

  quo_json_replace (scenario, "ignore-warnings",
                    quo_json_with_inserted (quo_json_get (*scenario, "ignore-warnings"), G_MAXUINT, id));
}

static void
add_script (QuoJson       **scenario,
            const QuoJson  *pattern)
{
  QuoJson *script = quo_json_new_array ();
  const QuoJson *parts[] = { pattern, *scenario };
  const QuoJson *failback = quo_json_get (pattern, "failback");
  gboolean has_failback = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      const QuoJson *part = quo_json_get (parts[i], "script");

      for (guint j = 0; j < quo_json_length (part); j++)
        {
          const QuoJson *action = quo_json_nth (part, j);

          if (parts[i] == pattern || quo_action_spec (quo_json_get_text (action, "do"))->is_general)
            quo_json_append (script, quo_json_ref (action));
          else if (failback != NULL
                   && g_str_equal (quo_json_get_text (action, "do"), QUO_SPECTRUM_FAILBACK))
            {
              quo_json_append (script, quo_json_with (action, "do", quo_json_ref (failback)));
              has_failback = TRUE;
            }
        }
    }
  quo_json_replace (scenario, "script", script);
  if (has_failback)
    expect_rejection (scenario);
}

/* Adds the pattern's timeouts to the options, scaled to the network. */
static void
add_timeouts (QuoJson       **scenario,
              const QuoJson  *timeouts)
{
  QuoTime round_trip = quo_spectrum_round_trip (*scenario);

  for (guint i = 0; i < quo_json_length (timeouts); i++)
    {
      const QuoJson *old = quo_json_get (*scenario, "options");
      QuoJson *options = old != NULL ? quo_json_ref (old) : quo_json_new_object ();

      quo_json_replace (&options, quo_json_key (timeouts, i),
                        quo_spectrum_scale_json (quo_json_nth (timeouts, i), round_trip));
      quo_json_replace (scenario, "options", options);
    }
}

/* Returns @scenario with the value that its run uses in place of that of @warning, or NULL if there
 * is no such value. */
static QuoScenario *
correct (QuoScenario *scenario, const QuoWarning *warning)
{
  gboolean is_action = g_str_has_prefix (warning->pointer, "/script/");

  /* Removing an action would renumber the others in the trace. */
  if (g_str_equal (warning->id, "unused-key") && !is_action)
    return quo_scenario_without_value (scenario, warning->pointer, NULL);
  if (!g_str_equal (warning->id, "too-few-nodes"))
    return NULL;

  const QuoMainOption *option = quo_main_option_find (&quo_scenario_protocol (scenario)->declaration,
                                                      strrchr (warning->pointer, '/') + 1);
  g_autofree char *text
    = g_strdup_printf ("%" G_GINT64_FORMAT, quo_scenario_option_in_effect (scenario, option));

  return quo_scenario_with_value (scenario, warning->pointer, text, NULL);
}

/* A pattern is written for any cluster and workload. Takes @scenario, and returns it without the
 * settings that do not apply to its own. The run stays the same. */
static QuoScenario *
fit_settings (QuoScenario *scenario)
{
  g_autoptr (GPtrArray) warnings = quo_scenario_warnings (scenario);

  for (guint i = 0; i < warnings->len; i++)
    {
      QuoScenario *corrected = correct (scenario, warnings->pdata[i]);

      if (corrected != NULL)
        {
          quo_scenario_unref (scenario);
          return fit_settings (corrected);
        }
    }
  return scenario;
}

/* Returns the scenario @base under the pattern's protocol. @first leads, if any node
 * does. */
QuoScenario *
quo_spectrum_apply (const QuoJson  *base,
                    const QuoJson  *pattern,
                    const char     *first,
                    GError        **error)
{
  static const char * const copied[] = { "protocol", "options" };
  g_autoptr (QuoJson) scenario = fill_in (base, first);
  g_autoptr (QuoJson) settings = fill_in (pattern, first);

  forget_protocol (&scenario);
  for (guint i = 0; i < G_N_ELEMENTS (copied); i++)
    {
      const QuoJson *value = quo_json_get (settings, copied[i]);

      quo_json_replace (&scenario, copied[i], value != NULL ? quo_json_ref (value) : NULL);
    }
  if (quo_json_get (settings, "mix") != NULL)
    set_mix (&scenario, quo_json_get (settings, "mix"));
  if (quo_json_get (settings, "sticky") != NULL)
    quo_spectrum_pin_clients (&scenario);
  add_timeouts (&scenario, quo_json_get (settings, "timeouts"));
  add_regions (&scenario);
  add_script (&scenario, settings);

  /* The name introduces error messages, and the scenario has no file. */
  g_autofree char *name = g_strdup_printf (_("%s reference scenario"),
                                           quo_json_get_text (settings, "protocol"));
  QuoScenario *applied = quo_scenario_new_from_tree (name, scenario, error);

  return applied != NULL ? fit_settings (applied) : NULL;
}

/* Returns a new reference to one object of the file of patterns. */
QuoJson *
quo_patterns_read (const char  *path,
                   const char  *section,
                   GError     **error)
{
  g_autoptr (QuoJson) root = quo_json_scan_file (path, error);
  const QuoJson *part = quo_json_get (root, section);

  if (root == NULL)
    return NULL;
  if (part != NULL && quo_json_kind (part) == QUO_JSON_OBJECT)
    return quo_json_ref (part);
  g_set_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
               _("%s: the object “%s” is missing"), path, section);

  return NULL;
}
