/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/controls.h"

#include "base/gettext.h"
#include "scenario/captions.h"
#include "scenario/language.h"
#include "scenario/lesson-private.h"
#include "trace/text/describe.h"
#include "json/print.h"

#include <math.h>

typedef struct
{
  QuoControl shown;
  const QuoJson *json;
  QuoJson *settings;                        /* for each position, an object of paths and values */
  QuoScenario *scenarios[QUO_MAX_SEGMENTS]; /* of the choices that select one */
} Control;

struct _QuoControls
{
  gatomicrefcount ref_count;
  QuoScenario *lesson;
  guint n_controls;
  Control controls[QUO_MAX_CONTROLS];
  QuoControlSetting initial;
  QuoControlSetting *settings; /* by step */
  QuoScenario **narrated;      /* by step; NULL without “set” */
};

static gboolean
get_time (const QuoJson *value, QuoTime *ret_time)
{
  return quo_json_kind (value) == QUO_JSON_STRING
         && quo_time_parse (quo_json_text (value), ret_time, NULL);
}

static gboolean
is_same_value (const QuoJson *one, const QuoJson *other)
{
  QuoTime a, b;

  return quo_json_kind (one) == quo_json_kind (other)
         && (quo_json_equal (one, other) || (get_time (one, &a) && get_time (other, &b) && a == b)
             || (quo_json_kind (one) == QUO_JSON_NUMBER
                 && fabs (quo_json_double (one) - quo_json_double (other)) < 1e-12));
}

/* Whether @scenario has all of @values already, in any spelling. */
static gboolean
has_values (QuoScenario *scenario, const QuoJson *values)
{
  for (guint i = 0; i < quo_json_length (values); i++)
    {
      const QuoJson *value = quo_json_nth (values, i);
      g_autofree char *text = quo_scenario_value_json (scenario, quo_json_key (values, i));
      g_autoptr (QuoJson) own = text != NULL ? quo_json_from_line (text) : NULL;

      if (own == NULL || !is_same_value (own, value))
        return FALSE;
    }
  return TRUE;
}

static QuoJson *
slider_value (const QuoSlider *slider, guint position)
{
  double amount = slider->from + slider->step * position;
  char text[G_ASCII_DTOSTR_BUF_SIZE];

  if (slider->is_time)
    return quo_json_new_time (llround (amount));
  /* Rounding to twelve digits keeps 3 × 0.1 at 0.3. */
  g_ascii_formatd (text, sizeof text, "%.12g", fabs (amount) < slider->step * 1e-9 ? 0 : amount);
  return quo_json_new_number (text);
}

static char *
label_value (const QuoJson *value, gboolean is_option)
{
  QuoTime time;

  if (get_time (value, &time))
    return quo_time_format_short (time, 6);
  if (quo_json_kind (value) == QUO_JSON_STRING)
    return g_strdup (is_option ? quo_declared_name (quo_json_text (value)) : quo_json_text (value));
  return quo_json_to_line (value);
}

/* The scenario of a choice keeps what its own "lesson" says, and gets the rest from @lesson. Its
 * controls are ignored, so files that select each other cause no cycle. */
static QuoScenario *
adopt (QuoScenario *other, const QuoJson *lesson, GError **error)
{
  g_autofree char *text = quo_json_to_line (lesson);
  const QuoJson *own = quo_json_get (other->root, "lesson");
  QuoJson *merged = quo_json_from_line (text);

  quo_json_forget_places (merged);
  for (guint i = 0; i < quo_json_length (own); i++)
    quo_json_replace (&merged, quo_json_key (own, i), quo_json_ref (quo_json_nth (own, i)));
  quo_json_replace (&merged, "controls", NULL);
  return quo_scenario_with_root (other, quo_json_with (other->root, "lesson", merged), error);
}

static QuoScenario *
open_choice (QuoReader *reader, const QuoJson *name)
{
  QuoScenario *lesson = reader->scenario;
  g_autofree char *beside = quo_path_beside (lesson->name, quo_json_text (name));
  g_autofree char *path = quo_reader_file (reader, name, beside);
  g_autoptr (GError) cause = NULL;

  if (path == NULL)
    return NULL;

  g_autofree char *own_path = g_canonicalize_filename (lesson->name, NULL);
  g_autofree char *other_path = g_canonicalize_filename (path, NULL);

  if (g_str_equal (own_path, other_path))
    {
      quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, name,
                       _ ("a choice cannot select the lesson's own file; omit “scenario”"));
      return NULL;
    }

  g_autoptr (QuoScenario) other = quo_scenario_new_from_file (path, &cause);
  QuoScenario *adopted
    = other != NULL ? adopt (other, quo_json_get (lesson->root, "lesson"), &cause) : NULL;

  if (adopted == NULL)
    quo_reader_fail (reader, QUO_SCENARIO_ERROR_FILE, name, "%s", cause->message);
  return adopted;
}

static gboolean
read_choices (QuoReader *reader, Control *self, const QuoJson *choices)
{
  self->shown.n_positions = quo_json_length (choices);
  self->shown.labels = g_new0 (char *, self->shown.n_positions + 1);
  for (guint i = 0; i < self->shown.n_positions; i++)
    {
      const QuoJson *choice = quo_json_nth (choices, i);
      const QuoJson *set = quo_json_get (choice, "set");
      const QuoJson *name = quo_json_get (choice, "scenario");

      self->shown.labels[i] = g_strdup (quo_reader_prose (choice, "label"));
      quo_json_append (self->settings, set != NULL ? quo_json_ref (set) : quo_json_new_object ());
      if (name != NULL && (self->scenarios[i] = open_choice (reader, name)) == NULL)
        return FALSE;
    }
  return TRUE;
}

static void
read_values (QuoReader *reader, Control *self)
{
  const QuoJson *values = quo_json_get (self->json, "values");
  const char *path = quo_json_get_text (self->json, "set");
  QuoSlider slider = { .n_positions = quo_json_length (values) };

  if (values == NULL)
    quo_reader_slider (reader, self->json, &slider);
  self->shown.n_positions = slider.n_positions;
  self->shown.is_slider = values == NULL || slider.n_positions > QUO_MAX_SEGMENTS;
  self->shown.labels = g_new0 (char *, slider.n_positions + 1);
  for (guint i = 0; i < slider.n_positions; i++)
    {
      QuoJson *value
        = values != NULL ? quo_json_ref (quo_json_nth (values, i)) : slider_value (&slider, i);
      QuoJson *setting = quo_json_new_object ();

      self->shown.labels[i]
        = label_value (value, g_str_has_prefix (path + (*path == '/'), "options"));
      quo_json_add (setting, path, value);
      quo_json_append (self->settings, setting);
    }
}

/* The initial position changes nothing. */
static gboolean
find_initial (QuoReader *reader, const Control *self, guint *ret_position)
{
  const QuoJson *path = quo_json_get (self->json, "set");

  for (guint i = 0; i < self->shown.n_positions; i++)
    if ((path != NULL || self->scenarios[i] == NULL)
        && has_values (reader->scenario, quo_json_nth (self->settings, i)))
      {
        *ret_position = i;
        return TRUE;
      }
  if (path == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING,
                            quo_json_get (self->json, "choices"),
                            _ ("one choice must leave the scenario unchanged"));

  g_autofree char *own = quo_scenario_value_text (reader->scenario, quo_json_text (path));

  if (own == NULL)
    return quo_reader_fail (
      reader, QUO_SCENARIO_ERROR_UNKNOWN, path,
      _ ("the scenario has no value at “%s”; the control starts at that value"),
      quo_json_text (path));
  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, path,
                          _ ("the scenario's value, “%s”, is not a position of this control"), own);
}

static gboolean
selects_scenario (const Control *self)
{
  for (guint i = 0; i < QUO_MAX_SEGMENTS; i++)
    if (self->scenarios[i] != NULL)
      return TRUE;
  return FALSE;
}

static gboolean
check_pair (QuoReader *reader, const Control *first, const Control *second)
{
  if (selects_scenario (first) && selects_scenario (second))
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, second->json,
                            _ ("only one control can select a scenario"));
  if (first->shown.n_positions * second->shown.n_positions > QUO_MAX_SETTINGS)
    return quo_reader_fail (
      reader, QUO_SCENARIO_ERROR_LIMIT, second->json,
      g_dngettext (GETTEXT_PACKAGE,
                   "the controls have %u combination of positions; the limit is %d",
                   "the controls have %u combinations of positions; the limit is %d",
                   (gulong) first->shown.n_positions * second->shown.n_positions),
      first->shown.n_positions * second->shown.n_positions, QUO_MAX_SETTINGS);
  for (guint i = 0; i < first->shown.n_positions; i++)
    for (guint k = 0; k < second->shown.n_positions; k++)
      {
        const QuoJson *set = quo_json_nth (second->settings, k);

        for (guint j = 0; j < quo_json_length (set); j++)
          if (quo_json_get (quo_json_nth (first->settings, i), quo_json_key (set, j)) != NULL)
            return quo_reader_fail (reader, QUO_SCENARIO_ERROR_DUPLICATE, second->json,
                                    _ ("both controls set “%s”"), quo_json_key (set, j));
      }
  return TRUE;
}

/* @value is the untranslated label of a choice, or a value that the control sets. */
static gboolean
find_position (QuoReader *reader, const Control *self, const QuoJson *value, guint *ret_position)
{
  const QuoJson *choices = quo_json_get (self->json, "choices");
  g_autoptr (GPtrArray) known = g_ptr_array_new ();
  g_autofree char *line = quo_json_to_line (value);

  for (guint i = 0; i < self->shown.n_positions; i++)
    {
      const QuoJson *own = choices != NULL ? quo_json_get (quo_json_nth (choices, i), "label")
                                           : quo_json_nth (quo_json_nth (self->settings, i), 0);

      *ret_position = i;
      if (is_same_value (own, value))
        return TRUE;
      if (quo_json_text (own) != NULL)
        g_ptr_array_add (known, (gpointer) quo_json_text (own));
    }
  return quo_reader_fail_name (reader, value,
                               quo_json_text (value) != NULL ? quo_json_text (value) : line,
                               /* Translators: completes “… is not …”. */
                               _ ("a position of this control"), known);
}

static gboolean
read_setting (QuoReader *reader, QuoControls *self, guint step)
{
  const QuoJson *set = quo_json_get (quo_scenario_step_json (self->lesson, step), "set");
  g_autoptr (GPtrArray) labels = g_ptr_array_new ();

  self->settings[step] = self->initial;
  for (guint i = 0; i < self->n_controls; i++)
    g_ptr_array_add (labels, (gpointer) quo_json_get_text (self->controls[i].json, "label"));
  for (guint i = 0, nth; i < quo_json_length (set); i++)
    {
      if (!g_ptr_array_find_with_equal_func (labels, quo_json_key (set, i), g_str_equal, &nth))
        return quo_reader_fail_name (reader, quo_json_nth (set, i), quo_json_key (set, i),
                                     /* Translators: completes “… is not …”. */
                                     _ ("the label of a control"), labels);
      if (!find_position (reader, &self->controls[nth], quo_json_nth (set, i),
                          &self->settings[step].positions[nth]))
        return FALSE;
    }
  return TRUE;
}

/* Returns the scenario of the setting of @step. It has all steps of the lesson, and “set” marks
 * those of other settings. */
static QuoScenario *
narrate (QuoControls *self, guint step, GError **error)
{
  for (guint i = 0; i < step; i++)
    if (self->narrated[i] != NULL
        && quo_control_setting_equal (self->settings[i], self->settings[step]))
      return quo_scenario_ref (self->narrated[i]);

  g_autoptr (QuoScenario) applied = quo_controls_apply (self, self->settings[step], error);

  if (applied == NULL)
    return NULL;

  QuoJson *story = quo_json_new_array ();

  for (guint i = 0; i < self->lesson->story->len; i++)
    {
      const QuoJson *json = quo_scenario_step_json (self->lesson, i);

      quo_json_append (story, quo_control_setting_equal (self->settings[i], self->settings[step])
                                ? quo_json_without (json, "set")
                                : quo_json_with (json, "set", quo_json_new_object ()));
    }

  g_autoptr (QuoJson) root = quo_json_with (applied->root, "story", story);

  /* The lesson's ending was written for its own setting, and must not outdate this run. */
  quo_json_replace (&root, QUO_WRITTEN_FOR, NULL);

  g_autoptr (QuoScenario) narrated = quo_scenario_new_from_tree (self->lesson->name, root, error);

  if (narrated == NULL)
    return NULL;
  narrated->command = g_strdupv (applied->command);
  quo_facts_inherit (narrated, applied);
  return self->lesson->is_english ? quo_scenario_in_english (narrated)
                                  : g_steal_pointer (&narrated);
}

/**
 * quo_controls_new:
 * @lesson: any scenario
 * @error: a located %QUO_SCENARIO_ERROR
 *
 * Reads the scenario files that choices select, and finds the initial positions.
 *
 * Returns: (transfer full) (nullable): the controls of @lesson
 */
QuoControls *
quo_controls_new (QuoScenario *lesson, GError **error)
{
  g_return_val_if_fail (lesson != NULL, NULL);

  QUO_IN_SCENARIO_LANGUAGE (lesson);
  const QuoJson *controls = quo_json_get (quo_json_get (lesson->root, "lesson"), "controls");
  g_autoptr (QuoControls) self = g_new0 (QuoControls, 1);
  QuoReader reader = { .scenario = lesson, .error = error };

  g_atomic_ref_count_init (&self->ref_count);
  self->lesson = quo_scenario_ref (lesson);
  self->settings = g_new0 (QuoControlSetting, lesson->story->len);
  self->narrated = g_new0 (QuoScenario *, lesson->story->len);
  for (guint i = 0; i < quo_json_length (controls); i++)
    {
      Control *control = &self->controls[self->n_controls++];
      const QuoJson *choices = quo_json_get (quo_json_nth (controls, i), "choices");

      control->json = quo_json_nth (controls, i);
      control->settings = quo_json_new_array ();
      control->shown.label = quo_reader_prose (control->json, "label");
      if (choices == NULL)
        read_values (&reader, control);
      else if (!read_choices (&reader, control, choices))
        return NULL;
      if (!find_initial (&reader, control, &self->initial.positions[i])
          || (i > 0 && !check_pair (&reader, &self->controls[0], control)))
        return NULL;
    }
  for (guint i = 0; i < lesson->story->len; i++)
    if (!read_setting (&reader, self, i))
      return NULL;
  for (guint i = 0; i < lesson->story->len; i++)
    if (quo_scenario_lesson_step (lesson, i)->has_setting
        && (self->narrated[i] = narrate (self, i, error)) == NULL)
      return NULL;
  return g_steal_pointer (&self);
}

/**
 * quo_controls_ref:
 *
 * Returns: (transfer full): @self
 */
QuoControls *
quo_controls_ref (QuoControls *self)
{
  g_atomic_ref_count_inc (&self->ref_count);
  return self;
}

/**
 * quo_controls_unref:
 * @self: (transfer full): controls
 */
void
quo_controls_unref (QuoControls *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;
  for (guint i = 0; i < self->n_controls; i++)
    {
      g_strfreev (self->controls[i].shown.labels);
      quo_json_unref (self->controls[i].settings);
      for (guint k = 0; k < QUO_MAX_SEGMENTS; k++)
        g_clear_pointer (&self->controls[i].scenarios[k], quo_scenario_unref);
    }
  for (guint i = 0; i < self->lesson->story->len; i++)
    g_clear_pointer (&self->narrated[i], quo_scenario_unref);
  g_free (self->narrated);
  g_free (self->settings);
  quo_scenario_unref (self->lesson);
  g_free (self);
}

/**
 * quo_controls_count:
 *
 * Returns: the number of controls, at most %QUO_MAX_CONTROLS
 */
guint
quo_controls_count (QuoControls *self)
{
  return self->n_controls;
}

/**
 * quo_controls_nth:
 *
 * Returns: (transfer none): a control, from 0
 */
const QuoControl *
quo_controls_nth (QuoControls *self, guint nth)
{
  g_return_val_if_fail (nth < self->n_controls, NULL);

  return &self->controls[nth].shown;
}

/**
 * quo_controls_initial:
 *
 * Returns: the setting that gives the lesson's own run
 */
QuoControlSetting
quo_controls_initial (QuoControls *self)
{
  return self->initial;
}

/* Returns the setting that a narration step is about. */
QuoControlSetting
quo_controls_of_step (QuoControls *self, guint step)
{
  return self->settings[step];
}

/* Returns the scenario that a step with “set” narrates, or else NULL. Equal settings share one. */
QuoScenario *
quo_controls_scenario_of_step (QuoControls *self, guint step)
{
  return self->narrated[step];
}

/* Returns a text such as “Order: Total”. */
char *
quo_controls_describe (QuoControls *self, QuoControlSetting setting)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < self->n_controls; i++)
    {
      const QuoControl *control = &self->controls[i].shown;

      g_string_append (text, i > 0 ? " · " : "");
      g_string_append_printf (text, C_ ("control and its position", "%s: %s"), control->label,
                              control->labels[setting.positions[i]]);
    }
  return g_string_free (text, FALSE);
}

gboolean
quo_control_setting_equal (QuoControlSetting one, QuoControlSetting other)
{
  G_STATIC_ASSERT (QUO_MAX_CONTROLS == 2);
  return one.positions[0] == other.positions[0] && one.positions[1] == other.positions[1];
}

/**
 * quo_controls_next:
 * @setting: (inout): a setting; the first one is all zeros
 *
 * Steps through all settings. A slider moves before a segmented control.
 *
 * Returns: %FALSE after the last one
 */
gboolean
quo_controls_next (QuoControls *self, QuoControlSetting *setting)
{
  gboolean is_first_inner = self->controls[0].shown.is_slider && !self->controls[1].shown.is_slider;

  for (guint i = 0; i < self->n_controls; i++)
    {
      guint nth = is_first_inner ? i : self->n_controls - 1 - i;

      if (++setting->positions[nth] < self->controls[nth].shown.n_positions)
        return TRUE;
      setting->positions[nth] = 0;
    }
  return FALSE;
}

/**
 * quo_controls_apply:
 * @setting: a position for each control
 * @error: a %QUO_SCENARIO_ERROR at the control, if the setting gives no valid scenario
 *
 * Returns: (transfer full) (nullable): the scenario to run; the lesson itself for the initial
 *   setting
 */
QuoScenario *
quo_controls_apply (QuoControls *self, QuoControlSetting setting, GError **error)
{
  g_autoptr (QuoJson) values = quo_json_new_object ();
  g_autoptr (GString) labels = g_string_new (NULL);
  g_autoptr (GError) cause = NULL;
  QuoScenario *base = self->lesson;
  const Control *moved = NULL;

  for (guint i = 0; i < self->n_controls; i++)
    {
      const Control *control = &self->controls[i];
      guint position = setting.positions[i];

      g_return_val_if_fail (position < control->shown.n_positions, NULL);

      const QuoJson *set = quo_json_nth (control->settings, position);

      if (position != self->initial.positions[i])
        moved = control;
      if (position < QUO_MAX_SEGMENTS && control->scenarios[position] != NULL)
        base = control->scenarios[position];
      for (guint k = 0; k < quo_json_length (set); k++)
        quo_json_add (values, quo_json_key (set, k), quo_json_ref (quo_json_nth (set, k)));
      g_string_append_printf (labels, "%s%s", i > 0 ? ", " : "", control->shown.labels[position]);
    }
  if (moved == NULL || quo_json_length (values) == 0)
    return quo_scenario_ref (base);

  QuoScenario *scenario = quo_scenario_with_values (base, values, &cause);
  const char *pointer = scenario == NULL ? quo_scenario_error_pointer (cause) : NULL;

  if (scenario == NULL)
    quo_reader_fail (&(QuoReader){ .scenario = self->lesson, .error = error },
                     QUO_SCENARIO_ERROR_RANGE, moved->json,
                     /* Translators: the last three placeholders form an error message. */
                     _ ("the setting “%s” gives an invalid scenario: %s%s%s"), labels->str, pointer,
                     *pointer != '\0' ? ": " : "", quo_scenario_error_words (cause));
  return scenario;
}

/**
 * quo_controls_check:
 * @lesson: any scenario
 * @error: as for quo_controls_new() and quo_controls_apply()
 *
 * Returns: whether every setting gives a valid scenario. Nothing is run.
 */
gboolean
quo_controls_check (QuoScenario *lesson, GError **error)
{
  g_autoptr (QuoControls) self = quo_controls_new (lesson, error);
  QuoControlSetting setting = { { 0 } };

  if (self == NULL)
    return FALSE;
  do
    {
      g_autoptr (QuoScenario) scenario = quo_controls_apply (self, setting, error);

      if (scenario == NULL)
        return FALSE;
    }
  while (quo_controls_next (self, &setting));
  return TRUE;
}
