/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/suspects.h"

#include "base/each.h"
#include "run/index.h"
#include "scenario/faults.h"
#include "scenario/slow-settings.h"
#include "sim/network/bindings.h"
#include "sim/network/link-rules.h"
#include "trace/scan.h"
#include "json/members.h"

static void
suspect_clear (gpointer data)
{
  g_free (((QuoSuspect *) data)->path);
  g_free (((QuoSuspect *) data)->text);
}

/* Takes @path. */
static void
add (GArray *suspects, QuoSuspectKind kind, guint nth, const QuoJson *json, char *path)
{
  QuoSuspect suspect = { kind, nth, .json = json, .repair = -1, .action = QUO_NO_EVENT };

  suspect.path = path;
  g_array_append_val (suspects, suspect);
}

static void
add_list (GArray *suspects, QuoSuspectKind kind, const QuoJson *list, const char *path)
{
  if (list != NULL && quo_json_kind (list) != QUO_JSON_ARRAY)
    add (suspects, kind, 0, list, g_strdup (path));
  else
    for (guint i = 0; i < quo_json_length (list); i++)
      add (suspects, kind, i, quo_json_nth (list, i), g_strdup_printf ("%s.%u", path, i));
}

/* A link that is only faster than the others describes the layout, and is no fault. */
static gboolean
is_shortcut (QuoRun *run, const QuoJson *link)
{
  const QuoJson *one_way = quo_json_get (link, "one-way");
  int from = quo_scenario_find (quo_run_scenario (run), quo_json_get_text (link, "from"));
  int to = quo_scenario_find (quo_run_scenario (run), quo_json_get_text (link, "to"));
  gboolean is_two_way = one_way == NULL || !quo_json_truth (one_way);

  for (guint i = 0; i < quo_json_length (link); i++)
    if (!g_strv_contains ((const char *[]){ "from", "to", "one-way", "latency", NULL },
                          quo_json_key (link, i)))
      return FALSE;
  return from >= 0 && to >= 0
         && quo_network_is_shortcut (quo_run_sim (run), (guint) from, (guint) to)
         && (!is_two_way || quo_network_is_shortcut (quo_run_sim (run), (guint) to, (guint) from));
}

static void
add_slow_settings (GArray *suspects, QuoScenario *scenario, const QuoSimConfig *config)
{
  g_autoptr (GArray) settings = quo_scenario_list_slow_settings (scenario, config);

  quo_each (const QuoSlowSetting, setting, settings)
    {
      add (suspects, QUO_SUSPECT_SLOWNESS, 0, NULL, g_strdup (setting->path));
      g_array_index (suspects, QuoSuspect, suspects->len - 1).text = g_strdup (setting->text);
    }
}

static void
add_settings (GArray *suspects, const QuoJson *root, QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  const QuoJson *network = quo_json_get (root, "network"), *links = quo_json_get (network, "links");

  add_list (suspects, QUO_SUSPECT_BUG, quo_json_get (root, "fault"), "fault");
  for (guint i = 0; config->nodes != NULL && i < config->n_nodes; i++)
    if (config->nodes[i].clock_offset != 0 || config->nodes[i].clock_drift != 0)
      add (suspects, QUO_SUSPECT_CLOCK, i,
           quo_json_get (quo_json_nth (quo_json_get (root, "nodes"), i), "clock"),
           g_strdup_printf ("nodes.%u.clock", i));
  for (guint i = 0; i < quo_json_length (links); i++)
    if (!is_shortcut (run, quo_json_nth (links, i)))
      add (suspects, QUO_SUSPECT_LINK, i, quo_json_nth (links, i),
           g_strdup_printf ("network.links.%u", i));
  if (config->network.base.loss > 0)
    add_list (suspects, QUO_SUSPECT_LOSS, quo_json_get (network, "loss"), "network.loss");
  if (config->network.base.duplicate > 0)
    add_list (suspects, QUO_SUSPECT_DUPLICATION, quo_json_get (network, "duplicate"),
              "network.duplicate");
  add_slow_settings (suspects, quo_run_scenario (run), config);
  add_list (suspects, QUO_SUSPECT_CHAOS, quo_json_get (root, "chaos"), "chaos");
}

/* Returns NULL unless @event is an action of the script. */
static QuoSuspect *
action_at (GArray *actions, QuoTrace *trace, guint32 event)
{
  QuoEvent action;

  if (event == QUO_NO_EVENT || quo_trace_kind (trace, event) != QUO_EVENT_ACTION)
    return NULL;
  quo_trace_read (trace, event, &action);
  return action.what < actions->len ? &g_array_index (actions, QuoSuspect, action.what) : NULL;
}

/* A restart or a heal does nothing without its fault, and may end several, so it always stays.
 * But "skew" and "set-link" are undone by another action of their kind. */
static QuoSuspect *
find_repair (GArray *actions, QuoTrace *trace, const QuoFaultSpan *span, const QuoSuspect *fault)
{
  if (!span->is_repaired
      || (span->kind & (QUO_FAULT_SKEW | QUO_FAULT_SLOW_LINK | QUO_FAULT_LOSS)) == 0)
    return NULL;

  QuoSuspect *repair = action_at (actions, trace, span->end);

  if (repair == NULL)
    repair = action_at (actions, trace, quo_trace_cause (trace, span->end));
  if (repair == NULL || repair == fault || repair->span != NULL)
    return NULL;
  return repair;
}

static void
find_effects (GArray *actions, QuoRun *run, guint8 *ret_is_repair)
{
  QuoTrace *trace = quo_run_trace (run);
  guint n_spans = 0;
  const QuoFaultSpan *const *spans = quo_trace_faults (quo_run_index (run), &n_spans);

  quo_each_of (event, trace, 1U << QUO_EVENT_ACTION)
    {
      QuoSuspect *action = action_at (actions, trace, event);

      if (action != NULL && action->n_times++ == 0)
        action->action = event;
    }
  quo_each_event (command, trace, QUO_EVENT_COMMAND, 0, QUO_NO_EVENT)
    {
      QuoSuspect *action = action_at (actions, trace, command.cause);

      if (action != NULL && action->action == command.cause)
        action->deed = quo_trace_declaration (trace)->commands[command.what].deed;
    }
  for (guint i = 0; i < n_spans; i++)
    {
      QuoSuspect *action = action_at (actions, trace, spans[i]->action);

      if (action == NULL)
        continue;
      if (action->span == NULL)
        action->span = spans[i];
      else if (action->span->kind == spans[i]->kind)
        action->n_spans++;
      action->n_spans = MAX (action->n_spans, 1);
    }
  quo_each (QuoSuspect, action, actions)
    {
      const QuoSuspect *repair
        = action->span != NULL ? find_repair (actions, trace, action->span, action) : NULL;

      if (repair == NULL || quo_scenario_fault_name (quo_run_scenario (run), repair->nth) == NULL)
        continue;
      action->repair = (int) repair->nth;
      ret_is_repair[repair->nth] = TRUE;
    }
}

/* Without its "hold", a "deliver" that is bound to the message would still make it wait. */
static void
find_releases (GArray *actions, QuoRun *run)
{
  quo_each (QuoSuspect, action, actions)
    if (action->span != NULL && action->span->kind == QUO_FAULT_DELAY)
      action->repair = quo_sim_find_release (quo_run_sim (run), action->span->send);
}

static int
compare_actions (gconstpointer one, gconstpointer other)
{
  const QuoSuspect *a = one, *b = other;

  return (a->action > b->action) - (a->action < b->action);
}

/* A timer that is fired once, before any timeout, only chooses who begins, for
 * example as the first leader. */
static gboolean
is_setup (const QuoSuspect *action, QuoRun *run)
{
  return g_str_equal (quo_scenario_action_id (quo_run_scenario (run), action->nth), "fire")
         && action->n_times == 1
         && action->action < quo_trace_next (quo_run_trace (run), QUO_EVENT_TIMEOUT, 0);
}

/**
 * quo_run_suspects:
 * @run: a run of a scenario, which must outlive the result
 *
 * Returns: (transfer full) (element-type QuoSuspect): the settings, and then the actions by time
 */
GArray *
quo_run_suspects (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);
  const QuoJson *root = quo_scenario_json (scenario);
  GArray *suspects = g_array_new (FALSE, FALSE, sizeof (QuoSuspect));
  g_autoptr (GArray) actions = g_array_new (FALSE, FALSE, sizeof (QuoSuspect));
  g_autofree guint8 *is_repair = g_new0 (guint8, quo_scenario_n_actions (scenario) + 1);

  g_array_set_clear_func (suspects, suspect_clear);
  g_array_set_clear_func (actions, suspect_clear);
  add_settings (suspects, root, run);
  add_list (actions, QUO_SUSPECT_ACTION, quo_json_get (root, "script"), "script");
  find_effects (actions, run, is_repair);
  find_releases (actions, run);
  g_array_sort (actions, compare_actions);
  quo_each (QuoSuspect, action, actions)
    if ((action->deed != NULL || quo_scenario_fault_name (scenario, action->nth) != NULL)
        && !is_repair[action->nth] && !is_setup (action, run))
      {
        g_array_append_val (suspects, *action);
        action->path = NULL;
      }
  return suspects;
}

/* Returns: (transfer full) (nullable): the path of the action that undoes it */
char *
quo_suspect_repair_path (const QuoSuspect *self)
{
  return self->repair >= 0 ? g_strdup_printf ("script.%d", self->repair) : NULL;
}

/* Returns the event at which a reader sees the fault take effect. */
guint32
quo_fault_span_event (const QuoFaultSpan *self)
{
  if (self->kind == QUO_FAULT_DROP && self->end != QUO_NO_EVENT)
    return self->end;
  return (self->kind & QUO_FAULTS_OF_MESSAGE) != 0 ? self->send : self->begin;
}

/* Returns the event at which the fault first takes effect, or QUO_NO_EVENT for a setting. */
guint32
quo_suspect_event (const QuoSuspect *self)
{
  return self->span != NULL ? quo_fault_span_event (self->span) : self->action;
}

/* Returns: (transfer full): @json without what the path of @steps leads to */
static QuoJson *
without (const QuoJson *json, char **steps)
{
  guint nth = (guint) g_ascii_strtoull (steps[0], NULL, 10);
  gboolean is_list = quo_json_kind (json) == QUO_JSON_ARRAY;

  if (steps[1] == NULL)
    return is_list ? quo_json_without_nth (json, nth) : quo_json_without (json, steps[0]);
  if (is_list)
    return quo_json_with_nth (json, nth, without (quo_json_nth (json, nth), steps + 1));
  return quo_json_with (json, steps[0], without (quo_json_get (json, steps[0]), steps + 1));
}

static void
remove_path (QuoJson **root, const char *path)
{
  g_autoptr (QuoJson) before = *root;
  g_auto (GStrv) steps = g_strsplit (path, ".", -1);

  *root = without (before, steps);
}

/* A repair of several faults stays as long as one of them does. */
static QuoJson *
edit_script (const QuoJson *script, const GArray *suspects, const guint8 *is_kept)
{
  enum
  {
    REMOVED = 1,
    KEPT = 2
  };
  g_autofree guint *fates = g_new0 (guint, quo_json_length (script) + 1);
  QuoJson *edited = quo_json_new_array ();

  for (guint i = 0; i < suspects->len; i++)
    {
      const QuoSuspect *suspect = &g_array_index (suspects, QuoSuspect, i);
      guint fate = is_kept[i] ? KEPT : REMOVED;

      if (suspect->kind == QUO_SUSPECT_ACTION)
        fates[suspect->nth] |= fate;
      if (suspect->repair >= 0)
        fates[suspect->repair] |= fate;
    }
  for (guint i = 0; i < quo_json_length (script); i++)
    quo_json_append (edited, fates[i] == REMOVED ? quo_json_with (quo_json_nth (script, i), "off",
                                                                  quo_json_new_bool (TRUE))
                                                 : quo_json_ref (quo_json_nth (script, i)));
  return edited;
}

/* An edit skips the facts about one run, so that any edit would seem to remove their findings. */
static QuoJson *
keep_facts (QuoScenario *scenario, const QuoJson *expect)
{
  QuoJson *edited = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (expect); i++)
    {
      gboolean is_fact = quo_scenario_expectation_scope (scenario, i) == QUO_EXPECT_SCOPE_SEED
                         && quo_scenario_expectation_applies (scenario, i);

      quo_json_append (edited, is_fact ? quo_json_without (quo_json_nth (expect, i), "scope")
                                       : quo_json_ref (quo_json_nth (expect, i)));
    }
  return edited;
}

/**
 * quo_scenario_with_suspects:
 * @is_kept: a flag for each suspect
 *
 * Removes the other suspects. A selector such as "@leader" stays, and may then select another node.
 *
 * Returns: (transfer full) (nullable): %NULL if the result is no valid scenario
 */
QuoScenario *
quo_scenario_with_suspects (QuoScenario *scenario, const GArray *suspects, const guint8 *is_kept)
{
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (scenario));

  /* Backwards, because a removal moves the later items of its list. */
  for (guint i = suspects->len; i-- > 0;)
    if (!is_kept[i] && g_array_index (suspects, QuoSuspect, i).kind != QUO_SUSPECT_ACTION)
      remove_path (&root, g_array_index (suspects, QuoSuspect, i).path);
  quo_json_replace (&root, "script",
                    edit_script (quo_json_get (root, "script"), suspects, is_kept));
  quo_json_replace (&root, "expect", keep_facts (scenario, quo_json_get (root, "expect")));
  return quo_scenario_with_json (scenario, root, NULL);
}
