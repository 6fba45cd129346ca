/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "run --controls": it runs every setting of a lesson's controls, and prints the outcomes. */

#include "cli/commands/run/controls.h"

#include "answer/warnings.h"
#include "story/change/lesson-outcome.h"

/* Consecutive positions of a slider that have the same outcome. */
typedef struct
{
  QuoControlSetting first;
  QuoControlSetting last;
  QuoLessonOutcome *outcome; /* of the first */
  QuoRun *run;               /* which the outcome refers to */
} Range;

static const char *
position_label (QuoControls *controls, QuoControlSetting setting, guint nth)
{
  return quo_controls_nth (controls, nth)->labels[setting.positions[nth]];
}

static gboolean
continues (const Range *range, const Range *next, QuoControls *controls)
{
  if (range->outcome == NULL || range->outcome->index != next->outcome->index
      || (next->outcome->index < 0
          && !g_str_equal (range->outcome->text->text, next->outcome->text->text)))
    return FALSE;
  for (guint i = 0; i < quo_controls_count (controls); i++)
    if (next->first.positions[i] != range->last.positions[i]
        && (!quo_controls_nth (controls, i)->is_slider
            || next->first.positions[i] < range->last.positions[i]))
      return FALSE;
  return TRUE;
}

static void
print_range (const Range *self, QuoControls *controls)
{
  static const char *const signs[] = { "", "✓ ", "✗ " };
  g_autoptr (GString) setting = g_string_new (NULL);
  g_autofree char *hold = quo_time_format_short (self->outcome->hold, 6);

  for (guint i = 0; i < quo_controls_count (controls); i++)
    {
      g_string_append_printf (setting, "%s%s = %s", i > 0 ? ", " : "",
                              quo_controls_nth (controls, i)->label,
                              position_label (controls, self->first, i));
      if (self->first.positions[i] != self->last.positions[i])
        g_string_append_printf (setting, " … %s", position_label (controls, self->last, i));
    }
  quo_cli_line ("%s", setting->str);
  if (self->outcome->index < 0)
    quo_cli_line (_ ("  No outcome matches. %s"), self->outcome->text->text);
  else
    quo_cli_line (_ ("  %s%s (holds at %s)"), signs[self->outcome->mark], self->outcome->text->text,
                  hold);
}

static void
write_setting (JsonBuilder *json, const Range *self, QuoControls *controls)
{
  static const char *const marks[] = { NULL, "good", "bad" };
  const char *labels[QUO_MAX_CONTROLS + 1] = { NULL };

  for (guint i = 0; i < quo_controls_count (controls); i++)
    labels[i] = position_label (controls, self->first, i);
  json_builder_begin_object (json);
  quo_cli_json_strings (json, "positions", labels);
  if (self->outcome->index >= 0)
    quo_cli_json_int (json, "outcome", self->outcome->index);
  quo_cli_json_text (json, "text", self->outcome->text->text);
  quo_cli_json_text (json, "mark", marks[self->outcome->mark]);
  quo_cli_json_int (json, "hold", self->outcome->hold);
  json_builder_end_object (json);
}

static void
range_clear (Range *self)
{
  g_clear_pointer (&self->outcome, quo_lesson_outcome_free);
  g_clear_pointer (&self->run, quo_run_unref);
}

static const QuoJson *
outcomes_of (QuoScenario *scenario)
{
  return quo_json_get (quo_json_get (quo_scenario_json (scenario), "lesson"), "outcomes");
}

/* Adds the outcomes of @lesson that @range has reached to the set @reached. */
static void
note_reached (GHashTable *reached, QuoScenario *lesson, const Range *range)
{
  const QuoJson *own = outcomes_of (lesson);

  for (guint i = 0; range->outcome->index >= 0 && i < quo_json_length (own); i++)
    if (quo_json_equal (quo_json_nth (own, i),
                        quo_json_nth (outcomes_of (quo_run_scenario (range->run)),
                                      (guint) range->outcome->index)))
      g_hash_table_add (reached, quo_json_nth (own, i));
}

static void
warn_unreached (GHashTable *reached, QuoScenario *lesson)
{
  const QuoJson *own = outcomes_of (lesson);
  g_autoptr (GPtrArray) warnings = quo_warnings_new ();

  /* Warning "unreached-outcome": `run --controls` found no setting that gives this outcome. */
  for (guint i = 0; i < quo_json_length (own); i++)
    if (!g_hash_table_contains (reached, quo_json_nth (own, i)))
      quo_warnings_add (warnings, lesson, "unreached-outcome", quo_json_nth (own, i),
                        _ ("no setting of the controls gives this outcome"));
  quo_cli_warnings (warnings);
}

/* Returns the number of settings without an outcome. Every setting must be valid. */
static guint
run_settings (QuoScenario *lesson, QuoControls *controls, JsonBuilder *json)
{
  g_autoptr (GHashTable) reached = g_hash_table_new (NULL, NULL);
  QuoControlSetting setting = { { 0 } };
  Range range = { .outcome = NULL };
  guint n_missing = 0;

  do
    {
      g_autoptr (QuoScenario) scenario = quo_controls_apply (controls, setting, NULL);
      Range next
        = { setting, setting, NULL, quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL) };

      next.outcome = quo_lesson_outcome_new (next.run, controls, setting);
      n_missing += next.outcome->index < 0;
      note_reached (reached, lesson, &next);
      if (json != NULL)
        write_setting (json, &next, controls);
      if (json != NULL || continues (&range, &next, controls))
        {
          range.last = setting;
          range_clear (&next);
          continue;
        }
      if (range.outcome != NULL)
        print_range (&range, controls);
      range_clear (&range);
      range = next;
    }
  while (quo_controls_next (controls, &setting));
  if (range.outcome != NULL)
    print_range (&range, controls);
  range_clear (&range);
  warn_unreached (reached, lesson);
  return n_missing;
}

/* Returns whether every step occurs in its run, and its expectations are met. */
static gboolean
check_steps (QuoScenario *lesson)
{
  static const char *const failures[] = { "unmet-step", "unmatched-anchor", NULL };
  g_autoptr (QuoRun) run = quo_run_new (lesson, QUO_TIME_NEVER, NULL, NULL, NULL);
  g_autoptr (GPtrArray) warnings = quo_warnings_new ();

  quo_run_add_focus_warnings (run, warnings);
  quo_cli_warnings (warnings);
  for (guint i = 0; i < warnings->len; i++)
    if (g_strv_contains (failures, ((QuoWarning *) warnings->pdata[i])->id))
      return FALSE;
  return TRUE;
}

QuoExit
quo_cli_run_controls (const char *file,
                      const QuoReport *report,
                      gconstpointer options G_GNUC_UNUSED,
                      GError **error)
{
  g_autoptr (QuoScenario) lesson = quo_cli_load (file, NULL, error);
  g_autoptr (QuoControls) controls = lesson != NULL && quo_controls_check (lesson, error)
                                       ? quo_controls_new (lesson, error)
                                       : NULL;
  const char *labels[QUO_MAX_CONTROLS + 1] = { NULL };

  if (controls == NULL)
    return QUO_EXIT_INPUT;
  if (quo_controls_count (controls) == 0)
    {
      g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_MISSING,
                   _ ("%s: the scenario has no controls"), file);
      return QUO_EXIT_INPUT;
    }
  for (guint i = 0; i < quo_controls_count (controls); i++)
    labels[i] = quo_controls_nth (controls, i)->label;
  if (report->json != NULL)
    {
      quo_cli_json_strings (report->json, "controls", labels);
      quo_cli_json_begin_array (report->json, "settings");
    }

  guint n_missing = run_settings (lesson, controls, report->json);

  if (report->json != NULL)
    json_builder_end_array (report->json);
  else if (n_missing > 0)
    quo_cli_line (_ ("Settings without an outcome: %u"), n_missing);
  return !check_steps (lesson) || n_missing > 0 ? QUO_EXIT_UNEXPECTED : QUO_EXIT_OK;
}
