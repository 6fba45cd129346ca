/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sidebar: the protocol's main options, or the settings of a database preset. */

#include "simulation/parts.h"

#include "presenter/field-units.h"
#include "presenter/form-choices.h"
#include "presenter/form-words.h"
#include "scenario/main-options.h"
#include "scenario/preset.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static QuoScenario *
get_scenario (QuoWebRun *self)
{
  return quo_document_scenario (self->document);
}

static const QuoDeclaration *
get_declaration (QuoWebRun *self)
{
  return &quo_scenario_protocol (get_scenario (self))->declaration;
}

/* Returns the value in effect, as a file would have it. */
static char *
read_option (QuoWebRun *self, const QuoOptionSpec *option)
{
  const QuoMainOption *declared = quo_main_option_find (get_declaration (self), option->id);
  g_autofree char *path = g_strconcat ("/options/", option->id, NULL);

  if (declared != NULL && option->type == QUO_OPTION_INT)
    return g_strdup_printf ("%" G_GINT64_FORMAT,
                            quo_scenario_option_in_effect (get_scenario (self), declared));

  char *stored = quo_scenario_value_text (get_scenario (self), path);

  return stored != NULL ? stored : g_strdup (option->initial != NULL ? option->initial : "");
}

/* Takes @next. An empty @value stands for the default. Unless a value is taken as it was typed, the
 * fields show the scenario's values again. */
static void
apply (QuoWebRun *self, QuoScenario *next, const char *title, const char *value)
{
  g_autoptr (QuoScenario) edited = next;
  gboolean is_changed = edited != NULL && !quo_scenario_equal (edited, get_scenario (self));
  gboolean is_empty = value[strspn (value, " ")] == '\0';
  g_autofree char *name = is_empty ? g_strdup_printf (_ ("Reset %s"), title)
                                   : g_strdup_printf (_ ("Change %s to %s"), title, value);

  if (is_changed)
    quo_document_edit (self->document, edited, name, TRUE);
  if (!is_changed || is_empty)
    self->n_refusals++;
}

/* @error may be NULL. */
static void
report (QuoWebRun *self, const char *title, const GError *error)
{
  if (error == NULL)
    return;

  g_autofree char *text = g_strdup_printf (_ ("%s: %s"), title, quo_scenario_error_words (error));

  quo_web_notify (self->stage, text, TRUE);
}

static void
on_option (gpointer screen, GVariant *id, const char *typed)
{
  QuoWebRun *self = screen;
  int nth = quo_declaration_find_option (get_declaration (self), g_variant_get_string (id, NULL));

  g_return_if_fail (nth >= 0);

  const QuoOptionSpec *option = &get_declaration (self)->options[nth];
  g_autofree char *title = quo_option_title (get_declaration (self), option);
  g_autofree char *stored = read_option (self, option);
  g_autofree char *text = option->type == QUO_OPTION_RANGE
                            ? quo_time_range_from_text (typed, stored)
                            : quo_quantity_from_text (typed, stored, quo_unit_of_option (option));
  g_autoptr (GError) error = NULL;
  QuoScenario *next
    = quo_scenario_with_option (get_scenario (self), option->id, g_strstrip (text), &error);
  g_autofree char *advice = error != NULL ? quo_option_advise (option, title, error) : NULL;

  apply (self, next, title, typed);
  if (advice != NULL)
    quo_web_notify (self->stage, advice, TRUE);
  else
    report (self, title, error);
}

static void
on_setting (gpointer screen, GVariant *target, const char *value)
{
  QuoWebRun *self = screen;
  const char *setting = g_variant_get_string (target, NULL);
  g_autoptr (GError) error = NULL;
  QuoScenario *next = quo_preset_set (get_scenario (self), setting, value, &error);

  apply (self, next, setting, value);
  report (self, setting, error);
}

static char *
find_offset_path (guint node)
{
  return g_strdup_printf ("/nodes/%u/clock/offset", node);
}

static void
on_clock_offset (gpointer screen, GVariant *node, const char *typed)
{
  QuoWebRun *self = screen;
  g_autofree char *path = find_offset_path (g_variant_get_uint32 (node));
  g_autofree char *text = quo_quantity_from_text (*typed != '\0' ? typed : "0", "", QUO_TIME_UNIT);
  g_autoptr (GError) error = NULL;
  QuoScenario *next = quo_scenario_with_value (get_scenario (self), path, text, &error);

  apply (self, next, _ ("Clock offset"), typed);
  report (self, _ ("Clock offset"), error);
}

gboolean
quo_web_options_are_shown (QuoWebRun *self)
{
  return quo_web_stage_is_wide (self->stage) || self->shows_options;
}

/* The suggestions depend on the sidebar, and on the device. */
void
quo_web_options_inform_bar (QuoWebRun *self)
{
  const QuoBarSurroundings around = { .folds_options = !quo_web_options_are_shown (self),
                                      .may_go_on = !self->is_play,
                                      .has_finger = self->stage->has_finger,
                                      .canvas = quo_web_run_canvas (self, 0) };

  quo_verdict_state_set_surroundings (self->verdict, around);
}

static void
on_fold (gpointer screen, GVariant *unused, const char *value)
{
  ((QuoWebRun *) screen)->shows_options ^= TRUE;
  quo_web_options_inform_bar (screen);
}

const QuoWebAction quo_web_option_actions[] = {
  { "options.fold", NULL, on_fold },
  { "options.set", "s", on_option },
  { "options.set-preset", "s", on_setting },
  { "options.set-clock", "u", on_clock_offset },
  { NULL },
};

static QuoJson *
add_field (QuoWebRun *self, const char *kind, const char *id, const char *title, const char *value)
{
  QuoJson *field = quo_web_add_control (self->stage->update, "options", kind, id, title);

  quo_json_add_text (field, "value", value);
  quo_json_add (field, "serial", quo_json_new_int (self->n_refusals));
  return field;
}

static void
mark_if_suggested (QuoWebRun *self, QuoJson *field, const char *path)
{
  const QuoSuggestion *marked = quo_verdict_state_content (self->verdict)->marked;

  if (marked != NULL && g_strcmp0 (marked->path, path) == 0)
    quo_json_add_text (field, "look", "suggested");
}

static void
write_option (QuoWebRun *self, const QuoOptionSpec *option)
{
  g_autofree char *id = g_strconcat ("options.set::", option->id, NULL);
  g_autofree char *path = g_strconcat ("/options/", option->id, NULL);
  g_autofree char *title = quo_option_title (get_declaration (self), option);
  g_autofree char *stored = read_option (self, option);
  g_autofree char *value = quo_quantity_to_text (stored, quo_unit_of_option (option));
  g_auto (GStrv) titles = quo_option_list_value_titles (option);
  const char *kind = option->type == QUO_OPTION_BOOL ? "check"
                     : titles[0] != NULL             ? "choice"
                                                     : "entry";
  QuoJson *field = add_field (self, kind, id, title, value);

  quo_json_add_text (field, "tip", _ (option->summary));
  mark_if_suggested (self, field, path);
  for (guint i = 0; titles[i] != NULL; i++)
    quo_web_control_offer (field, option->values[i], titles[i]);
}

static void
write_setting (QuoWebRun *self, const char *setting)
{
  g_autoptr (GVariant) target = g_variant_ref_sink (g_variant_new_string (setting));
  g_autofree char *id = g_action_print_detailed_name ("options.set-preset", target);
  g_autofree char *value = quo_preset_get (get_scenario (self), setting);
  g_auto (GStrv) values = quo_preset_values (get_scenario (self), setting);
  QuoJson *field = add_field (self, values[0] != NULL ? "choice" : "entry", id, setting,
                              value != NULL ? value : "");

  for (guint i = 0; values[i] != NULL; i++)
    quo_web_control_offer (field, values[i], NULL);
}

/* A starter suggests changing this. */
static void
write_selected_clock (QuoWebRun *self)
{
  guint64 thing = quo_document_selection (self->document);
  guint node = (guint) quo_thing_index (thing);

  if (quo_thing_kind (thing) != QUO_THING_PARTICIPANT
      || node >= quo_scenario_n_nodes (get_scenario (self)))
    return;

  g_autofree char *name = quo_scenario_participant (get_scenario (self), node);
  g_autofree char *id = g_strdup_printf ("options.set-clock(uint32 %u)", node);
  g_autofree char *path = find_offset_path (node);
  g_autofree char *stored = quo_scenario_value_text (get_scenario (self), path);
  g_autofree char *value = quo_quantity_to_text (stored != NULL ? stored : "0ms", QUO_TIME_UNIT);

  quo_web_add_text (self->stage->update, "options", "heading node", name);
  mark_if_suggested (self, add_field (self, "entry", id, _ ("Clock offset"), value), path);
}

/* A playground or an exercise has no options, but a phone keeps some controls of the timeline there. */
static void
write_toggle (QuoWebRun *self)
{
  const QuoSuggestion *marked = quo_verdict_state_content (self->verdict)->marked;
  gboolean is_needed = self->is_play ? self->stage->layout == QUO_WEB_LAYOUT_PHONE
                                     : !quo_web_stage_is_wide (self->stage);

  if (!is_needed)
    return;

  QuoJson *toggle
    = quo_web_add_button (self->stage->update, "tools", "options.fold", _ ("Options"));

  quo_web_control_set (toggle, "pressed", self->shows_options);
  if (marked != NULL && marked->path != NULL && !self->shows_options)
    quo_json_add_text (toggle, "look", "suggested");
}

void
quo_web_options_write (QuoWebRun *self)
{
  write_toggle (self);
  if (self->is_play || !quo_web_options_are_shown (self))
    return;

  g_autoptr (GPtrArray) options = quo_scenario_leading_options (get_scenario (self));
  g_auto (GStrv) settings = quo_preset_settings (get_scenario (self));

  quo_web_add_text (self->stage->update, "options", "heading", _ (get_declaration (self)->title));
  for (guint i = 0; i < QUO_MAIN_OPTIONS_MAX && settings[i] != NULL; i++)
    write_setting (self, settings[i]);
  for (guint i = 0; i < options->len; i++)
    write_option (self, options->pdata[i]);
  if (quo_web_views_offer_lamport (self))
    add_field (self, "check", "views.lamport", _ ("Lamport timestamps"),
               self->has_lamport ? "true" : "false");
  write_selected_clock (self);
}
