/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The controls of a lesson page, with the outcome of each setting that they offer. */

#include "base/gettext.h"
#include "export/export-private.h"
#include "export/lesson-private.h"
#include "export/settings.h"

/* With more settings than this, each has fewer frames, down to half. */
#define SMOOTH_SETTINGS_MAX 25

static void
put_control (GString *out, const QuoControl *control, guint nth, const QuoOffered *offered)
{
  if (control->is_slider)
    quo_markup_put (out,
                    "<label class=\"control\"><b>%s</b><input type=\"range\" name=\"control-%u\" "
                    "max=\"%u\" aria-label=\"%s\"><span class=\"values\">",
                    control->label, nth, offered->n - 1, control->label);
  else
    quo_markup_put (out,
                    "<div class=\"control\" role=\"radiogroup\" aria-label=\"%s\"><b>%s</b>"
                    "<span class=\"segments\">",
                    control->label, control->label);
  for (guint i = 0; i < offered->n; i++)
    if (control->is_slider)
      quo_markup_put (out, "<bdi>%s</bdi>", control->labels[offered->at[i]]);
    else
      quo_markup_put (out,
                      "<label><input type=\"radio\" name=\"control-%u\" value=\"%u\">"
                      "<span dir=\"auto\">%s</span></label>",
                      nth, i, control->labels[offered->at[i]]);
  g_string_append (out, control->is_slider ? "</span></label>\n" : "</span></div>\n");
}

/* Appends the indices among the offered positions, as the form has them. */
static void
put_setting (GString *out,
             QuoControls *controls,
             const QuoOffered *offered,
             QuoControlSetting setting)
{
  for (guint i = 0; i < quo_controls_count (controls); i++)
    for (guint k = 0; k < offered[i].n; k++)
      if (offered[i].at[k] == setting.positions[i])
        g_string_append_printf (out, "%s%u", i > 0 ? " " : "", k);
  g_string_append_c (out, '"');
}

/* Returns whether an earlier step has posed the puzzle of the step's own run. */
static gboolean
is_solved_before (QuoLessonPage *self, const QuoLessonBeat *step)
{
  for (guint i = 0; quo_lesson_beats_nth (self->beats, i) != step; i++)
    {
      const QuoLessonStep *told = quo_lesson_beats_nth (self->beats, i)->told;

      if (told->check == step->told->check
          && quo_lesson_beats_nth (self->beats, i)->run == step->run)
        return TRUE;
    }
  return FALSE;
}

/* On a checker's board, the outcome is a puzzle, and its solution is shown on request. */
static void
put_outcome (QuoLessonPage *self,
             QuoLessonBeat *step,
             QuoRun *run,
             QuoLessonOutcome *outcome,
             gboolean is_initial)
{
  g_autoptr (QuoLessonBeats) beats
    = quo_lesson_beats_new_for_outcome (self->beats, step->step, run, outcome);
  g_autoptr (QuoBoard) board = quo_lesson_page_new_board (self, run, step->told->check);
  QuoShot shot = { quo_lesson_beats_nth (beats, 0), board };

  quo_lesson_page_put_clip (self, self->form, &shot);
  g_string_append_c (self->form, '>');
  quo_lesson_put_sign (self->form, outcome->mark);
  g_string_append (self->form, "<span");
  quo_lesson_put_text (self->form, shot.beat, outcome->text);
  g_string_append (self->form, "</span>");
  if (board != NULL)
    {
      g_autofree char *solution = quo_board_reveal (board);

      shot.is_solved = TRUE;
      quo_markup_put (self->form, "<details class=\"remark\" data-model=\"%d\"%s",
                      step->told->check,
                      is_initial && is_solved_before (self, step) ? " open" : "");
      quo_lesson_page_put_clip (self, self->form, &shot);
      quo_markup_put (self->form, "><summary>%s</summary> %s %s</details>", _ ("Show Solution"),
                      solution, _ ("This step is interactive in Quorate’s desktop application."));
    }
  quo_lesson_put_bugs (self->form, run);
  g_string_append (self->form, "</div>\n");
}

static gboolean
write_form (QuoLessonPage *self, QuoLessonBeat *step, QuoControls *controls, GError **error)
{
  QuoOffered offered[QUO_MAX_CONTROLS];
  QuoControlSetting initial = quo_controls_of_step (controls, step->step);
  guint rate = self->rate;

  if (!quo_export_offer (controls, initial, self->options, offered, error))
    return FALSE;

  guint n = offered[0].n * offered[1].n;

  g_string_assign (self->form, "<form autocomplete=\"off\" data-initial=\"");
  put_setting (self->form, controls, offered, initial);
  g_string_append (self->form, ">\n");
  for (guint i = 0; i < quo_controls_count (controls); i++)
    put_control (self->form, quo_controls_nth (controls, i), i, &offered[i]);
  g_string_append (self->form, "<div class=\"outcomes\">\n");
  self->rate = CLAMP (rate * SMOOTH_SETTINGS_MAX / MAX (n, 1), rate / 2, rate);
  for (guint i = 0; i < n; i++)
    {
      QuoControlSetting setting
        = { { offered[0].at[i / offered[1].n], offered[1].at[i % offered[1].n] } };
      g_autoptr (QuoRun) run = quo_export_run_setting (controls, setting, self->options, error);

      if (run == NULL || quo_export_is_stopped (self->options, self->done, error))
        return FALSE;
      g_string_append (self->form, "<div class=\"outcome\" data-setting=\"");
      put_setting (self->form, controls, offered, setting);
      if (self->run_link != NULL)
        quo_lesson_put_positions (self->form, controls, setting);
      put_outcome (self, step, run, quo_lesson_outcome_new (run, controls, setting),
                   quo_control_setting_equal (setting, initial));
    }
  self->rate = rate;
  g_string_append (self->form, "</div>\n</form>");
  return TRUE;
}

static gboolean
have_same_names (const char *const *one, const char *const *other)
{
  return one == NULL || other == NULL ? one == other : g_strv_equal (one, other);
}

/* Both beats are about the same run. */
static gboolean
have_same_rule (const QuoLessonBeat *one, const QuoLessonBeat *other)
{
  QuoScenario *scenario = quo_run_scenario (one->run);
  const QuoJson *first = quo_json_get (quo_scenario_step_json (scenario, one->step), "rule");
  const QuoJson *second = quo_json_get (quo_scenario_step_json (scenario, other->step), "rule");

  return first == NULL || second == NULL ? first == second : quo_json_equal (first, second);
}

static gboolean
look_alike (const QuoLessonBeat *one, const QuoLessonBeat *other)
{
  return one->run == other->run && one->told->check < 0 && one->view == other->view
         && one->told->check == other->told->check && one->staging.parts == other->staging.parts
         && one->staging.has_strip == other->staging.has_strip && have_same_rule (one, other)
         && have_same_names (one->told->keys, other->told->keys)
         && have_same_names (one->told->absent, other->told->absent);
}

/* Appends the controls of @beat to its row. Steps that look alike share the outcomes' frames. */
gboolean
quo_lesson_page_put_controls (QuoLessonPage *self, QuoLessonBeat *beat, GError **error)
{
  QuoControls *controls = quo_run_controls (quo_lesson_beats_run (self->beats), error);

  if (controls == NULL || quo_controls_count (controls) == 0)
    return controls != NULL;
  if ((self->formed == NULL || !look_alike (self->formed, beat))
      && !write_form (self, beat, controls, error))
    return FALSE;
  self->formed = beat;
  g_string_append (self->words, self->form->str);
  return TRUE;
}
