/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/remedy-plan.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/conditions.h"
#include "contract/meaning.h"
#include "contract/option.h"
#include "run/index.h"
#include "scenario/preset.h"
#include "scenario/settings.h"
#include "scenario/slow-settings.h"
#include "trace/flights.h"
#include "trace/scan.h"
#include "json/members.h"

#include <string.h>

#define CLIENT_PREFIX "clients."

typedef enum
{
  RELATION_SET,
  RELATION_AT_LEAST,
  RELATION_AT_MOST,
  RELATION_REQUIRED,
} TermRelation;

/* A term of a variant, with its value computed. */
typedef struct
{
  const char *key;
  TermRelation relation;
  const char *value;
} RemedyTerm;

typedef struct
{
  QuoRun *run;
  const QuoSimConfig *config; /* of the run */
  QuoTime round_trip;
  QuoScenario *scenario; /* that the edits apply to */

  /* Objects of texts. */
  QuoJson *edits;   /* by path */
  QuoJson *wanted;  /* by option or client key: its value after the edits */
  QuoJson *changed; /* those of @wanted that need an edit outside the script */
} RemedyPlanner;

static void
planner_clear (RemedyPlanner *self)
{
  g_clear_pointer (&self->edits, quo_json_unref);
  g_clear_pointer (&self->wanted, quo_json_unref);
  g_clear_pointer (&self->changed, quo_json_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (RemedyPlanner, planner_clear)

/* Returns twice the time of the slowest message, including a wait at a paused node, and of a disk
 * write. */
QuoTime
quo_run_slowest_round_trip (QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  QuoTime slowest = quo_slow_time (config->network.base.latency);
  QuoFlight flight;

  quo_each_of (event, quo_run_trace (run), 1U << QUO_EVENT_DELIVER)
    if (quo_trace_flight (quo_run_index (run), event, &flight))
      slowest = MAX (slowest, flight.ended - flight.sent);
  return 2 * (slowest + quo_sim_config_slowest_write (config));
}

/* Returns a number, or the nanoseconds of a duration or of the lower end of a range. */
static double
parse_amount (const char *text)
{
  g_auto (GStrv) ends = g_strsplit (text, "..", 2);
  QuoTime time;

  return ends[0] != NULL && quo_time_parse (ends[0], &time, NULL) ? (double) time
                                                                  : g_ascii_strtod (text, NULL);
}

static gboolean
satisfies (const char *value, const RemedyTerm *term)
{
  QuoTime one, other;

  if (term->relation == RELATION_AT_LEAST)
    return parse_amount (value) >= parse_amount (term->value);
  if (term->relation == RELATION_AT_MOST)
    return parse_amount (value) <= parse_amount (term->value);
  return g_str_equal (value, term->value)
         || (quo_time_parse (value, &one, NULL) && quo_time_parse (term->value, &other, NULL)
             && one == other);
}

static const QuoOptionSpec *
find_option (const RemedyPlanner *self, const char *id)
{
  int nth = quo_declaration_find_option (self->config->declaration, id);

  g_assert (nth >= 0);
  return &self->config->declaration->options[nth];
}

/* Returns the value of an option after the edits so far. */
static char *
read_option (const RemedyPlanner *self, const char *id)
{
  const char *wanted = quo_json_get_text (self->wanted, id);
  const QuoJson *own
    = quo_json_get (quo_json_get (quo_scenario_json (self->scenario), "options"), id);
  g_autofree char *path = g_strconcat ("options.", id, NULL);

  if (wanted != NULL)
    return g_strdup (wanted);
  if (own != NULL && quo_json_kind (own) != QUO_JSON_ARRAY)
    return quo_scenario_value_text (self->scenario, path);
  return quo_option_get_text (find_option (self, id), self->config->options, self->config->names);
}

static double
read_amount (const RemedyPlanner *self, const char *name)
{
  if (g_str_equal (name, "round-trip"))
    return (double) self->round_trip;
  if (g_str_equal (name, "run-length"))
    return (double) quo_run_end (self->run);

  g_autofree char *text = read_option (self, name);

  return parse_amount (text);
}

/* Rounds up to two significant digits, of which the second is 0 or 5. */
static QuoTime
round_time (double amount)
{
  QuoTime time = (QuoTime) MIN (amount, (double) (1000 * QUO_DAY));
  QuoTime step = 5;

  while (time > 20 * step)
    step *= 10;
  return (time + step - 1) / step * step;
}

static char *
compute_value (const RemedyPlanner *self, const char *text)
{
  const char *times = strchr (text, '*');

  if (times != NULL)
    return quo_time_format (
      round_time (g_ascii_strtod (text, NULL) * read_amount (self, times + 1)));
  if (!g_str_has_prefix (text, "majority("))
    return g_strdup (text);
  text += strlen ("majority(");

  g_autofree char *option = g_strndup (text, strcspn (text, ")"));

  return g_strdup_printf ("%u",
                          MIN ((guint) read_amount (self, option), self->config->n_nodes) / 2 + 1);
}

static void
put (QuoJson **object, const char *key, const char *text)
{
  quo_json_replace (object, key, quo_json_new_string (text));
}

static const QuoJson *
get_list (const RemedyPlanner *self, const char *key)
{
  return quo_json_get (quo_scenario_json (self->scenario), key);
}

/* Names the client if its name can be a step of a path. */
static char *
client_path (const RemedyPlanner *self, guint client, const char *key)
{
  const char *id = quo_json_get_text (quo_json_nth (get_list (self, "clients"), client), "id");

  return id != NULL && g_regex_match_simple ("^[\\w-]+\\z", id, 0, 0)
           ? g_strdup_printf (CLIENT_PREFIX "%s.%s", id, key)
           : g_strdup_printf (CLIENT_PREFIX "%u.%s", client, key);
}

static gboolean
client_satisfies (const RemedyPlanner *self, guint nth, const RemedyTerm *term)
{
  const QuoClientConfig *client = &self->config->clients[nth];
  g_autofree char *path = client_path (self, nth, term->key);
  g_autofree char *value = quo_scenario_value_text (self->scenario, path);

  if (value == NULL && g_str_equal (term->key, "timeout"))
    value = quo_time_format (client->timeout);
  if (value == NULL && g_str_equal (term->key, "tries"))
    value = g_strdup_printf ("%u", client->n_tries_max);
  if (value != NULL)
    return satisfies (value, term);
  return satisfies ("null", term) || satisfies ("false", term);
}

/* With @is_override, it edits only the clients that have the key. */
static void
edit_clients (RemedyPlanner *self, const RemedyTerm *term, gboolean is_override)
{
  const QuoJson *clients = get_list (self, "clients");
  g_autoptr (GPtrArray) paths = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < quo_json_length (clients); i++)
    if ((!is_override || quo_json_get (quo_json_nth (clients, i), term->key) != NULL)
        && !client_satisfies (self, i, term))
      g_ptr_array_add (paths, client_path (self, i, term->key));
  if (paths->len > 1 && paths->len == quo_json_length (clients))
    {
      g_ptr_array_set_size (paths, 0);
      g_ptr_array_add (paths, g_strconcat (QUO_EVERY_CLIENT, term->key, NULL));
    }
  quo_each_pointer (const char, path, paths)
    {
      put (&self->edits, path, term->value);
      put (&self->wanted, term->key, term->value);
      put (&self->changed, term->key, term->value);
    }
}

static void
edit_action (RemedyPlanner *self, const QuoAction *action, const char *key, const char *value)
{
  g_autofree char *path = g_strdup_printf ("script.%u.%s", action->script_index, key);

  put (&self->edits, path, value);
}

/* Disables later changes of the option, and edits the levels of single operations. */
static void
edit_script_overrides (RemedyPlanner *self, const RemedyTerm *term)
{
  const QuoJson *script = get_list (self, "script");

  quo_each (const QuoAction, action, self->config->actions)
    {
      if (action->is_off || action->script_index >= quo_json_length (script))
        continue;

      const QuoJson *json = quo_json_nth (script, action->script_index);
      const char *level = quo_json_get_text (json, "level");

      if (action->kind == QUO_ACTION_SET_OPTION
          && g_strcmp0 (quo_json_get_text (json, "option"), term->key) == 0)
        {
          g_autofree char *value = quo_option_get_text (find_option (self, term->key),
                                                        action->options, self->config->names);

          if (!satisfies (value, term))
            edit_action (self, action, "off", "true");
        }
      else if (level != NULL && !satisfies (level, term)
               && g_str_equal (term->key, action->op == QUO_OP_READ ? "read-level" : "write-level"))
        edit_action (self, action, "level", term->value);
    }
}

static void
edit_option (RemedyPlanner *self, const RemedyTerm *term)
{
  g_autofree char *value = read_option (self, term->key);

  if (!satisfies (value, term))
    {
      g_autofree char *path = g_strconcat ("options.", term->key, NULL);
      g_autofree char *high = find_option (self, term->key)->type == QUO_OPTION_RANGE
                                ? quo_time_format (2 * (QuoTime) parse_amount (term->value))
                                : NULL;

      g_free (value);
      value = g_strjoin ("..", term->value, high, NULL);
      put (&self->edits, path, value);
      put (&self->changed, term->key, value);
    }
  put (&self->wanted, term->key, value);
  edit_clients (self, term, TRUE);
  edit_script_overrides (self, term);
}

static void
edit_increments (RemedyPlanner *self, const char *method)
{
  quo_each (const QuoAction, action, self->config->actions)
    if (action->increment == QUO_INCREMENT_WRITE && !action->is_off)
      edit_action (self, action, "using", method);
  for (guint i = 0; i < quo_json_length (get_list (self, "clients")); i++)
    {
      const QuoClientConfig *client = &self->config->clients[i];
      g_autofree char *path = client_path (self, i, "workload.using");

      if (client->increments > 0 && client->increment == QUO_INCREMENT_WRITE)
        put (&self->edits, path, method);
    }
  put (&self->changed, "using", method);
}

/* Returns FALSE if the term is a precondition that does not hold. */
static gboolean
add_term (RemedyPlanner *self, const char *text)
{
  static const char *const signs[] = { "=", ">=", "<=", "==" };
  g_autofree char *key = g_strndup (text, strcspn (text, "<>="));
  RemedyTerm term = { key, RELATION_REQUIRED };
  guint n_edits = quo_json_length (self->edits);

  text += strlen (key);
  while (term.relation != RELATION_SET && !g_str_has_prefix (text, signs[term.relation]))
    term.relation--;

  g_autofree char *value = compute_value (self, text + strlen (signs[term.relation]));

  term.value = value;
  if (g_str_has_prefix (key, CLIENT_PREFIX))
    {
      term.key += strlen (CLIENT_PREFIX);
      edit_clients (self, &term, FALSE);
    }
  else if (g_str_equal (key, "increments.using"))
    edit_increments (self, value);
  else if (strchr (key, '.') != NULL)
    put (&self->edits, key, value);
  else
    edit_option (self, &term);
  return term.relation != RELATION_REQUIRED || quo_json_length (self->edits) == n_edits;
}

/* Finds the edits that @scenario needs. Returns FALSE if a precondition does not hold. */
static gboolean
find_edits (RemedyPlanner *self, QuoScenario *scenario, const char *variant)
{
  g_auto (GStrv) terms = g_strsplit (variant, " ", -1);

  planner_clear (self);
  self->scenario = scenario;
  self->edits = quo_json_new_object ();
  self->wanted = quo_json_new_object ();
  self->changed = quo_json_new_object ();
  for (guint i = 0; terms[i] != NULL; i++)
    if (!add_term (self, terms[i]))
      return FALSE;
  return TRUE;
}

/* Replaces the edits outside the script with settings of the database, and names them in @label.
 * Returns FALSE if the database lacks one. */
static gboolean
use_database_settings (RemedyPlanner *self,
                       const char *variant,
                       GStrvBuilder *settings,
                       GString *label)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_ref (self->scenario);

  for (guint n_left = quo_json_length (self->changed); quo_json_length (self->changed) > 0;
       n_left--)
    {
      g_autofree char *name = NULL;
      g_autofree char *setting
        = quo_preset_express (scenario, self->wanted, quo_json_key (self->changed, 0), &name);
      g_autoptr (QuoScenario) previous = g_steal_pointer (&scenario);

      if (setting == NULL || n_left == 0)
        return FALSE;
      scenario = quo_scenario_with_setting (previous, setting, NULL);
      if (scenario == NULL || !find_edits (self, scenario, variant))
        return FALSE;
      g_strv_builder_add (settings, setting);
      g_string_append_printf (label, "%s%s", label->len > 0 ? ", " : "", name);
    }
  return TRUE;
}

/* Returns NULL if the formula would hide a change. */
static char *
fill_formula (const RemedyPlanner *self, const char *formula)
{
  g_autoptr (GString) text = g_string_new (formula);

  for (guint i = 0; i < quo_json_length (self->wanted); i++)
    {
      const char *key = quo_json_key (self->wanted, i);
      g_autofree char *slot = g_strdup_printf ("{%s}", key);

      if (g_string_replace (text, slot, quo_json_get_text (self->wanted, key), 0) == 0
          && quo_json_get (self->changed, key) != NULL)
        return NULL;
    }
  return g_strdup (text->str);
}

/* A protocol's most important option chooses its design, unless it is only a switch or a number. */
static gboolean
changes_design (const RemedyPlanner *self)
{
  const QuoGuideSpec *guide = quo_semantics_of (self->config->declaration)->guide;

  return guide != NULL && find_option (self, guide->option)->type == QUO_OPTION_ENUM
         && quo_json_get (self->changed, guide->option) != NULL;
}

/**
 * quo_remedy_plan_new:
 * @round_trip: the result of quo_run_slowest_round_trip()
 *
 * Returns: (transfer full) (nullable): the plan; %NULL if a precondition does not hold, if nothing
 *   would change, or if the scenario or its database does not allow the settings
 */
QuoRemedyPlan *
quo_remedy_plan_new (QuoRun *run, QuoTime round_trip, const QuoRemedySpec *spec, guint variant)
{
  QuoScenario *scenario = quo_run_scenario (run);
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  g_auto (RemedyPlanner) planner = { run, config, round_trip };

  if (!quo_condition_holds (config, spec->needs)
      || (spec->applies != NULL && !spec->applies (config))
      || !find_edits (&planner, scenario, spec->variants[variant])
      || quo_json_length (planner.edits) == 0)
    return NULL;

  g_auto (GStrv) database_settings = quo_preset_settings (scenario);
  g_autoptr (GStrvBuilder) settings = g_strv_builder_new ();
  g_autoptr (GString) names = g_string_new (NULL);
  g_autoptr (QuoRemedyPlan) self = g_new0 (QuoRemedyPlan, 1);

  self->keeps_design = !changes_design (&planner);
  if (database_settings[0] != NULL
      && !use_database_settings (&planner, spec->variants[variant], settings, names))
    return NULL;
  for (guint i = 0; i < quo_json_length (planner.edits); i++)
    {
      const char *path = quo_json_key (planner.edits, i);
      g_autofree char *setting
        = g_strconcat (path, "=", quo_json_get_text (planner.edits, path), NULL);

      g_strv_builder_add (settings, setting);
    }
  if (names->len > 0)
    self->label = g_strdup (names->str);
  else if (variant == 0 && spec->formula != NULL)
    self->label = fill_formula (&planner, spec->formula);
  if (self->label == NULL)
    self->label = g_strdup (_ (spec->title));
  self->settings = g_strv_builder_end (settings);
  self->scenario = quo_scenario_with_settings (scenario, self->settings, NULL);
  return self->scenario != NULL ? g_steal_pointer (&self) : NULL;
}

void
quo_remedy_plan_free (QuoRemedyPlan *self)
{
  g_strfreev (self->settings);
  g_free (self->label);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_free (self);
}
