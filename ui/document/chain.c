/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/chain.h"

#include "base/each.h"
#include "base/gettext.h"
#include "document/preview.h"
#include "document/script.h"
#include "run/index.h"
#include "json/members.h"
#include "json/scan.h"

#include <string.h>

struct _QuoStarterProgress
{
  const QuoStarter *starter;
  QuoDocument *document; /* not owned */
  QuoScenario *unedited;
  QuoRun *unedited_run; /* NULL until it has been shown */
  QuoRun *run;          /* that @position is about, or NULL */
  QuoChainPosition position;
  guint n_reached; /* experiments, when the scenario last had any */
};

/* @document has the unedited @starter, and outlives the chain. */
QuoStarterProgress *
quo_chain_new (const QuoStarter *starter, QuoDocument *document)
{
  QuoStarterProgress *self = g_new0 (QuoStarterProgress, 1);

  self->starter = starter;
  self->document = document;
  self->unedited = quo_scenario_ref (quo_document_scenario (document));
  return self;
}

void
quo_chain_free (QuoStarterProgress *self)
{
  quo_scenario_unref (self->unedited);
  g_clear_pointer (&self->unedited_run, quo_run_unref);
  g_clear_pointer (&self->run, quo_run_unref);
  g_free (self);
}

/* @text is an action of a suggestion. */
QuoJson *
quo_suggestion_read_action (const char *text)
{
  QuoJson *action = quo_json_scan ("suggestion", text, strlen (text), NULL);

  g_assert (action != NULL);
  return action;
}

gboolean
quo_suggestion_sets_option (const QuoSuggestion *self)
{
  return self->path != NULL && g_str_has_prefix (self->path, "/options/");
}

/* Returns the time that the first new action of @self names, or else QUO_TIME_NEVER. */
QuoTime
quo_suggestion_time (const QuoSuggestion *self)
{
  g_autoptr (QuoJson) action
    = self->actions[0] != NULL ? quo_suggestion_read_action (self->actions[0]) : NULL;

  return action != NULL ? quo_json_get_time (action, "at", QUO_TIME_NEVER) : QUO_TIME_NEVER;
}

/* Actions */

static const QuoJson *
get_action (QuoScenario *scenario, guint nth)
{
  return quo_json_nth (quo_json_get (quo_scenario_json (scenario), "script"), nth);
}

/* Returns the index of the group that has @node, or -1. */
static int
find_group (const QuoJson *groups, QuoScenario *scenario, guint node)
{
  g_autofree char *name = quo_scenario_participant (scenario, node);

  for (guint i = 0; i < quo_json_length (groups); i++)
    for (guint k = 0; k < quo_json_length (quo_json_nth (groups, i)); k++)
      if (g_strcmp0 (quo_json_text (quo_json_nth (quo_json_nth (groups, i), k)), name) == 0)
        return (int) i;
  return -1;
}

/* Returns what @action does and to whom, without its time, its value or its way of being written. */
static char *
summarize (const QuoJson *action, QuoScenario *scenario)
{
  const char *id = quo_json_get_text (action, "do");
  const char *client = quo_json_get_text (action, "client");
  const QuoJson *message = quo_json_get (action, "message");
  const QuoJson *groups = quo_json_get (action, "groups");
  const char *const parts[] = { g_str_equal (id, "deliver") ? "delay" : id,
                                client != NULL ? client : quo_json_get_text (action, "node"),
                                quo_json_get_text (message != NULL ? message : action, "to") };
  GString *summary = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    g_string_append_printf (summary, "%s ", parts[i] != NULL ? parts[i] : "");
  for (guint node = 1; groups != NULL && node < quo_scenario_n_nodes (scenario); node++)
    g_string_append_c (summary,
                       find_group (groups, scenario, node) == find_group (groups, scenario, 0)
                         ? '='
                         : '|');
  return g_string_free (summary, FALSE);
}

static char *
summarize_text (const char *text, QuoScenario *scenario)
{
  g_autoptr (QuoJson) action = quo_suggestion_read_action (text);

  return summarize (action, scenario);
}

static GPtrArray *
summarize_script (QuoScenario *scenario)
{
  GPtrArray *summaries = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    if (!quo_scenario_action_is_off (scenario, i))
      g_ptr_array_add (summaries, summarize (get_action (scenario, i), scenario));
  return summaries;
}

/* Returns the index of the action that @self moves, or -1. */
int
quo_suggestion_find_moved (const QuoSuggestion *self, QuoScenario *scenario)
{
  g_autofree char *wanted = self->moved != NULL ? summarize_text (self->moved, scenario) : NULL;

  for (guint i = 0; wanted != NULL && i < quo_scenario_n_actions (scenario); i++)
    {
      g_autofree char *summary = summarize (get_action (scenario, i), scenario);

      if (g_str_equal (summary, wanted) && !quo_scenario_action_is_off (scenario, i))
        return (int) i;
    }
  return -1;
}

static QuoTime
find_destination (const QuoSuggestion *suggestion)
{
  g_autoptr (QuoJson) action = quo_suggestion_read_action (suggestion->moved);

  return quo_json_get_time (action, "at", 0);
}

static gboolean
is_moved (const QuoSuggestion *suggestion, QuoScenario *scenario)
{
  int nth = quo_suggestion_find_moved (suggestion, scenario);

  return nth >= 0
         && (quo_scenario_action_time (scenario, (guint) nth) > suggestion->past)
              == (find_destination (suggestion) > suggestion->past);
}

/* The position */

/* Whether the experiment @nth is part of the scenario after @n_done of them. */
static gboolean
is_in_effect (const QuoStarter *starter, guint nth, guint n_done)
{
  for (guint i = nth + 1; i < n_done; i++)
    if (starter->suggestions[i].is_fresh)
      return FALSE;
  return nth < n_done;
}

static gboolean
has_value (const QuoStarterProgress *self, const QuoSuggestion *suggestion, QuoScenario *scenario)
{
  g_autoptr (QuoScenario) edited
    = quo_scenario_with_value (self->unedited, suggestion->path, suggestion->value, NULL);
  g_autofree char *wanted = quo_scenario_value_text (edited, suggestion->path);
  g_autofree char *own = quo_scenario_value_text (scenario, suggestion->path);
  QuoTime times[2] = { 0 };

  /* A time keeps the spelling in which it was typed. */
  if (own != NULL && quo_time_parse (own, &times[0], NULL)
      && quo_time_parse (wanted, &times[1], NULL))
    return times[0] == times[1];
  return g_strcmp0 (own, wanted) == 0;
}

/* Returns the actions that @scenario lacks for the state after @n_done experiments; or -1 if it has
 * others, or other values. Drawing a message may also delay it, so a further delay does not count. */
static int
count_missing (const QuoStarterProgress *self, QuoScenario *scenario, guint n_done)
{
  g_autoptr (GPtrArray) missing = summarize_script (self->unedited);
  g_autoptr (GPtrArray) present = summarize_script (scenario);
  guint index = 0;

  for (guint i = 0; self->starter->suggestions[i].text != NULL; i++)
    {
      const QuoSuggestion *suggestion = &self->starter->suggestions[i];
      gboolean is_made = is_in_effect (self->starter, i, n_done);

      if ((suggestion->path != NULL && has_value (self, suggestion, scenario) != is_made)
          || (suggestion->moved != NULL && is_made && !is_moved (suggestion, scenario)))
        return -1;
      for (const char *const *text = suggestion->actions; is_made && *text != NULL; text++)
        g_ptr_array_add (missing, summarize_text (*text, scenario));
    }
  quo_each_pointer (const char, summary, present)
    {
      if (g_ptr_array_find_with_equal_func (missing, summary, g_str_equal, &index))
        g_ptr_array_remove_index (missing, index);
      else if (!g_str_has_prefix (summary, "delay ") || n_done == 0)
        return -1;
    }
  return (int) missing->len;
}

/* Returns the JSON at @path, without the values that the experiments change. */
static char *
read_setting (const QuoStarterProgress *self, QuoScenario *scenario, const char *path)
{
  g_autoptr (QuoScenario) plain = quo_scenario_ref (scenario);

  for (const QuoSuggestion *each = self->starter->suggestions; each->text != NULL; each++)
    {
      g_autoptr (QuoScenario) without = each->path != NULL && g_str_has_prefix (each->path, path)
                                          ? quo_scenario_without_value (plain, each->path, NULL)
                                          : NULL;

      if (without == NULL)
        continue;
      quo_scenario_unref (plain);
      plain = g_steal_pointer (&without);
    }

  char *json = quo_scenario_value_json (plain, path);

  return json != NULL ? json : g_strdup ("{}");
}

/* In another cluster, the experiments might have other outcomes. */
static gboolean
has_same_cluster (const QuoStarterProgress *self, QuoScenario *scenario)
{
  static const char *const paths[] = { "/protocol", "/seed", "/options", "/network", "/clients" };

  if (quo_scenario_n_nodes (scenario) != quo_scenario_n_nodes (self->unedited))
    return FALSE;
  for (guint node = 0; node < quo_scenario_n_nodes (scenario); node++)
    {
      g_autofree char *name = quo_scenario_participant (self->unedited, node);

      if (quo_scenario_find (scenario, name) != (int) node)
        return FALSE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      g_autofree char *own = read_setting (self, scenario, paths[i]);
      g_autofree char *wanted = read_setting (self, self->unedited, paths[i]);

      if (!g_str_equal (own, wanted))
        return FALSE;
    }
  return TRUE;
}

static gboolean
has_expected_role (const QuoSuggestion *suggestion, QuoRun *run)
{
  if (suggestion->node == NULL)
    return TRUE;

  int node = quo_scenario_find (quo_run_scenario (run), suggestion->node);

  g_assert (node >= 0);

  QuoRoleSpan span
    = quo_trace_index_span_at (quo_run_index (run), (guint) node, quo_run_n_events (run));

  if (suggestion->role == NULL || span.life == QUO_LIFE_DOWN)
    return suggestion->role == NULL && span.life == QUO_LIFE_DOWN;
  return g_str_equal (quo_trace_declaration (quo_run_trace (run))->roles[span.role].id,
                      suggestion->role);
}

static QuoChainPosition
find_position (QuoStarterProgress *self, QuoScenario *scenario)
{
  const QuoSuggestion *suggestions = self->starter->suggestions;
  const QuoSuggestion *pending = &suggestions[self->n_reached];
  guint n = 0;

  if (!has_same_cluster (self, scenario))
    return (QuoChainPosition){ NULL };
  while (suggestions[n].text != NULL)
    n++;
  while (n > 0 && count_missing (self, scenario, n) != 0)
    n--;
  if (n > 0)
    {
      self->n_reached = n;
      return suggestions[n].text != NULL
               ? (QuoChainPosition){ &suggestions[n], .needs_undo = suggestions[n].is_fresh }
               : (QuoChainPosition){ .is_finished = TRUE };
    }
  /* The user may have undone an experiment because the next one asks for that. */
  if (count_missing (self, scenario, 0) == 0)
    return (QuoChainPosition){ pending->is_fresh ? pending : suggestions };
  if (pending->is_fresh && pending->actions[1] != NULL
      && count_missing (self, scenario, self->n_reached + 1) == 1)
    return (QuoChainPosition){ pending, .is_begun = TRUE };
  return (QuoChainPosition){ NULL };
}

/* Returns the position for the run that is shown, or NULL while an edit is made or simulated. */
const QuoChainPosition *
quo_chain_position (QuoStarterProgress *self)
{
  QuoRun *run = quo_document_run (self->document);

  if (run == NULL || quo_run_scenario (run) == NULL || quo_document_is_running (self->document)
      || quo_document_is_previewing (self->document))
    return NULL;
  if (run == self->run)
    return &self->position;
  g_clear_pointer (&self->run, quo_run_unref);
  self->run = quo_run_ref (run);
  if (self->unedited_run == NULL && quo_run_scenario (run) == self->unedited)
    self->unedited_run = quo_run_ref (run);
  self->position = find_position (self, quo_run_scenario (run));
  if (self->position.next != NULL && !has_expected_role (self->position.next, run))
    self->position = (QuoChainPosition){ NULL };
  return &self->position;
}

/* Show Me */

/* @ret_name gets the text of the first action. */
static QuoScenario *
add_actions (const QuoSuggestion *suggestion, QuoScenario *scenario, char **ret_name)
{
  g_autoptr (QuoScenario) edited = quo_scenario_ref (scenario);
  g_autofree char *end = quo_time_format (quo_scenario_until (scenario));

  for (const char *const *text = suggestion->actions; *text != NULL; text++)
    {
      g_autoptr (QuoScenario) before = edited;
      g_autoptr (JsonNode) node = json_from_string (*text, NULL);
      JsonObject *action = json_node_get_object (node);
      guint nth = 0;

      if (!json_object_has_member (action, "at"))
        json_object_set_string_member (action, "at", end);
      edited = quo_script_with_action (before, action, &nth, NULL);
      if (edited == NULL)
        return NULL;
      if (*ret_name == NULL)
        *ret_name = quo_scenario_action_text (edited, nth);
    }
  return g_steal_pointer (&edited);
}

static QuoScenario *
apply_suggestion (const QuoSuggestion *suggestion, QuoScenario *scenario, char **ret_name)
{
  if (suggestion->moved == NULL)
    {
      *ret_name = suggestion->name != NULL ? g_strdup (_ (suggestion->name)) : NULL;
      return suggestion->path != NULL
               ? quo_scenario_with_value (scenario, suggestion->path, suggestion->value, NULL)
               : add_actions (suggestion, scenario, ret_name);
    }

  int nth = quo_suggestion_find_moved (suggestion, scenario);

  g_assert (nth >= 0);

  g_autofree char *path = g_strdup_printf ("/script/%d/at", nth);
  g_autofree char *time = quo_time_format (find_destination (suggestion));

  *ret_name = quo_script_name_move (scenario, (guint) nth, find_destination (suggestion));
  return quo_scenario_with_value (scenario, path, time, NULL);
}

/* Makes the next experiment as one undo step. One that starts from the unedited starter is also
 * compared with that. */
void
quo_chain_perform (QuoStarterProgress *self, QuoEditReview *review)
{
  const QuoChainPosition *position = quo_chain_position (self);

  g_return_if_fail (position != NULL && position->next != NULL);

  gboolean starts_over = position->needs_undo || position->is_begun;
  g_autofree char *name = NULL;
  g_autoptr (QuoScenario) edited
    = apply_suggestion (position->next,
                        starts_over ? self->unedited : quo_document_scenario (self->document),
                        &name);

  g_return_if_fail (edited != NULL);
  quo_edit_review_invite (review, starts_over && self->unedited_run != NULL ? self->unedited_run
                                                                            : self->run);
  quo_document_edit (self->document, edited, name, TRUE);
  quo_draft_excuse_edit (QUO_DRAFT (self->document));
}
