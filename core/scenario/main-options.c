/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/main-options.h"

#include "base/gettext.h"
#include "contract/conditions.h"
#include "contract/meaning.h"
#include "json/members.h"

/* A protocol with a long guide, or without one, leads with this many options. */
#define N_FIRST_OPTIONS 3

/* A title must suit every protocol that has the option and the value. */
static const struct
{
  const char *option, *value, *title;
} value_titles[] = {
  { "clock", "hybrid", N_ ("Hybrid logical clock") },
  { "clock", "lamport", N_ ("Lamport clock") },
  { "clock", "raw-wall", N_ ("Wall clock") },
  { "clock", "wall", N_ ("Monotonic wall clock") },
  { "conflicts", "last-writer-wins", N_ ("Last-writer-wins") },
  { "fail-over", "timeout", N_ ("Automatic") },
  { "mode", "cops", "COPS" },
  { "mode", "cops-cd", "COPS-CD" },
  { "mode", "cops-gt", "COPS-GT" },
  { "mode", "push-pull", N_ ("Push-pull") },
  { "reads", "at-once", N_ ("Return at once") },
  { "reads", "block", N_ ("Wait") },
  { "reads", "lease", N_ ("With a lease") },
  { "reads", "log", N_ ("Through the log") },
  { "reads", "primary", N_ ("At the primary") },
  { "reads", "read-index", "ReadIndex" },
  { "replication", "in-sync", N_ ("In-sync replicas") },
  { "replication", "semi-synchronous", N_ ("Semi-synchronous") },
  { "stop", "coin", N_ ("At random") },
  { "stop", "counter", N_ ("By counter") },
  { "strategy", "anti-entropy", N_ ("Anti-entropy") },
  { "type", "g-counter", N_ ("Grow-only counter") },
  { "type", "last-writer-wins", N_ ("Last-writer-wins") },
  { "type", "multi-value", N_ ("Multi-value register") },
  { "type", "or-set", N_ ("Add-wins set") },
  { "type", "pn-counter", N_ ("Up-down counter") },
  { "type", "rw-set", N_ ("Remove-wins set") },
};

static const QuoOptionSpec *
get_spec (const QuoDeclaration *declaration, const char *option)
{
  int nth = quo_declaration_find_option (declaration, option);

  g_assert (nth >= 0);
  return &declaration->options[nth];
}

/* Returns NULL if the option has no declared title or limits. */
const QuoMainOption *
quo_main_option_find (const QuoDeclaration *declaration, const char *option)
{
  for (const QuoMainOption *each = quo_semantics_of (declaration)->main_options;
       each != NULL && each->option != NULL; each++)
    if (g_strcmp0 (each->option, option) == 0)
      return each;
  return NULL;
}

/* Returns a new string with the translated title. */
char *
quo_main_option_title (const QuoMainOption *self, const QuoDeclaration *declaration)
{
  if (self->title != NULL)
    return g_strdup (_ (self->title));

  const char *summary = get_spec (declaration, self->option)->summary;

  g_assert (summary[1] == ':');
  return g_strndup (summary, 1);
}

/* Returns the translated title, or NULL if the display name of @value is plain enough. */
const char *
quo_option_value_title (const QuoOptionSpec *option, const char *value)
{
  for (guint i = 0; i < G_N_ELEMENTS (value_titles); i++)
    if (g_str_equal (value_titles[i].option, option->id)
        && g_str_equal (value_titles[i].value, value))
      return _ (value_titles[i].title);
  return NULL;
}

static const char *
get_text (QuoScenario *scenario, const QuoOptionSpec *spec)
{
  const char *text
    = quo_json_get_text (quo_json_get (quo_scenario_json (scenario), "options"), spec->id);

  return text != NULL ? text : spec->initial;
}

static const char *
get_level (QuoScenario *scenario, const QuoMainOption *self)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;

  return self->level != NULL ? get_text (scenario, get_spec (declaration, self->level)) : "number";
}

/* Returns the option that the form shows for @self, or NULL if it has no effect. The size of a local
 * quorum depends on the key and the coordinator, so its level is shown instead. */
static const QuoOptionSpec *
choose_shown (const QuoMainOption *self, QuoScenario *scenario)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;

  if (g_str_equal (get_level (scenario, self), "local-quorum"))
    return get_spec (declaration, self->level);

  const QuoOptionSpec *spec = get_spec (declaration, self->option);

  if (self->level != NULL || spec->needs == NULL)
    return spec;

  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);

  return quo_condition_holds (config, spec->needs) ? spec : NULL;
}

static void
add_first_options (GPtrArray *specs, const QuoDeclaration *declaration)
{
  for (const QuoGuideSpec *row = quo_semantics_of (declaration)->guide;
       row != NULL && row->option != NULL; row++)
    if (!g_ptr_array_find (specs, get_spec (declaration, row->option), NULL))
      g_ptr_array_add (specs, (gpointer) get_spec (declaration, row->option));
  if (specs->len > QUO_MAIN_OPTIONS_MAX)
    g_ptr_array_set_size (specs, N_FIRST_OPTIONS);
  if (specs->len > 0 || declaration->options == NULL)
    return;
  for (guint i = 0; i < N_FIRST_OPTIONS && declaration->options[i].id != NULL; i++)
    g_ptr_array_add (specs, (gpointer) &declaration->options[i]);
}

/* Returns a new array of QuoOptionSpec. A protocol without declared main options leads with the
 * first ones of its guide. */
GPtrArray *
quo_scenario_main_options (QuoScenario *scenario)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  GPtrArray *specs = g_ptr_array_new ();
  const QuoMainOption *declared = quo_semantics_of (declaration)->main_options;

  for (const QuoMainOption *each = declared; each != NULL && each->option != NULL; each++)
    {
      const QuoOptionSpec *spec = choose_shown (each, scenario);

      if (spec != NULL)
        g_ptr_array_add (specs, (gpointer) spec);
    }
  if (declared == NULL)
    add_first_options (specs, declaration);
  g_assert (specs->len <= QUO_MAIN_OPTIONS_MAX);
  return specs;
}

/* Returns the value that a declared option has at the start of the run. */
gint64
quo_scenario_integer_option (QuoScenario *scenario, const char *option)
{
  const QuoOptionSpec *spec = get_spec (&quo_scenario_protocol (scenario)->declaration, option);

  g_assert (spec->type == QUO_OPTION_INT);
  return (gint64) g_ascii_strtod (get_text (scenario, spec), NULL);
}

/* Returns the value that the run uses for the integer @option at its start. Too few nodes, a limit
 * or a consistency level may make that differ from the file's. */
gint64
quo_scenario_option_in_effect (QuoScenario *scenario, const QuoMainOption *option)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  gint64 value = quo_scenario_integer_option (scenario, option->option);

  if (option->other_nodes != NULL)
    return MAX (value - quo_scenario_n_missing_nodes (scenario, option), 1);
  if (option->at_most == NULL)
    return value;

  const char *level = get_level (scenario, option);
  gint64 limit
    = quo_scenario_option_in_effect (scenario, quo_main_option_find (declaration, option->at_most));

  if (g_str_equal (level, "one") || g_str_equal (level, "local-one"))
    return 1;
  if (g_str_equal (level, "quorum"))
    return limit / 2 + 1;
  return g_str_equal (level, "all") ? limit : MIN (value, limit);
}

/* Returns how many more nodes the value of @option needs. */
guint
quo_scenario_n_missing_nodes (QuoScenario *scenario, const QuoMainOption *option)
{
  if (option->other_nodes == NULL)
    return 0;

  gint64 n = quo_scenario_integer_option (scenario, option->option)
             + quo_scenario_integer_option (scenario, option->other_nodes)
             - quo_scenario_n_nodes (scenario);

  return (guint) MAX (n, 0);
}
