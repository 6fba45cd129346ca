/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "lesson", and the keys that it adds to steps. What a control's values do to the scenario is
 * checked in controls.c, so that no edit fails because of a control. */

#include "base/gettext.h"
#include "scenario/controls.h"
#include "scenario/lesson-private.h"

#include <math.h>
#include <string.h>

/* Returns the path of @relative in the directory of @file; NULL if it could lead out of that. */
char *
quo_path_beside (const char *file, const char *relative)
{
  g_auto (GStrv) steps = g_strsplit_set (relative, "/\\", -1);
  g_autofree char *folder = g_path_get_dirname (file);

  if (g_path_is_absolute (relative) || g_strv_contains ((const char *const *) steps, ".."))
    return NULL;
  return g_build_filename (folder, relative, NULL);
}

/* Returns a copy of @path, which @value names, if it is a regular file. NULL is out of reach. */
char *
quo_reader_file (QuoReader *reader, const QuoJson *value, const char *path)
{
  if (path == NULL)
    quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, value,
                     _ ("expected a relative path without “..”, found “%s”"),
                     quo_json_text (value));
  else if (!g_file_test (path, G_FILE_TEST_IS_REGULAR))
    quo_reader_fail (reader, QUO_SCENARIO_ERROR_FILE, value, _ ("there is no file “%s”"), path);
  else
    return g_strdup (path);
  return NULL;
}

static gboolean
read_amount (QuoReader *reader, const QuoJson *control, const char *key, double *ret_amount)
{
  const QuoJson *value = quo_json_get (control, key);
  gboolean is_time = quo_json_kind (quo_json_get (control, "from")) != QUO_JSON_NUMBER;

  if (value == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING, control,
                            _ ("a slider requires “from”, “to” and “step”"));
  if (is_time && !quo_reader_check (reader, &quo_form_offset, value))
    return FALSE;
  if (!is_time && quo_json_kind (value) != QUO_JSON_NUMBER)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value,
                            _ ("expected a number, because “from” is a number"));
  *ret_amount = is_time ? (double) quo_json_get_time (control, key, 0) : quo_json_double (value);
  return TRUE;
}

gboolean
quo_reader_slider (QuoReader *reader, const QuoJson *control, QuoSlider *ret_slider)
{
  double from = 0, to = 0, step = 0;

  if (!read_amount (reader, control, "from", &from) || !read_amount (reader, control, "to", &to)
      || !read_amount (reader, control, "step", &step))
    return FALSE;
  if (to <= from)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, quo_json_get (control, "to"),
                            _ ("“to” must be greater than “from”"));

  double n_steps = step > 0 ? (to - from) / step : 0;

  if (!(n_steps > 0.5 && n_steps < QUO_MAX_POSITIONS - 0.5)
      || fabs (n_steps - round (n_steps)) > 1e-6)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, quo_json_get (control, "step"),
                            _ ("“step” must divide the range into 1 to %d equal parts"),
                            QUO_MAX_POSITIONS - 1);
  *ret_slider = (QuoSlider){ from, step, (guint) lround (n_steps) + 1,
                             quo_json_kind (quo_json_get (control, "from")) != QUO_JSON_NUMBER };
  return TRUE;
}

/* A control changes the run, not what is said about it. */
static gboolean
check_path (QuoReader *reader, const QuoJson *place, const char *path)
{
  g_autofree char *first = *path == '/' ? g_strndup (path + 1, strcspn (path + 1, "/"))
                                        : g_strndup (path, strcspn (path, "."));

  if (QUO_KEYWORD_IN (quo_form_other_run.keys, first) != NULL || g_str_equal (first, "monitor"))
    return TRUE;

  if (strchr (first, '[') != NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, place,
                            _ ("a path has no brackets; write an index as in “script.2.at”"));

  g_autoptr (GPtrArray) known = QUO_TABLE_IDS (quo_form_other_run.keys);

  /* Translators: completes “… is not …”. */
  return quo_reader_fail_name (reader, place, first, _ ("a key that affects the run"), known);
}

static gboolean
check_choices (QuoReader *reader, const QuoJson *choices)
{
  for (guint i = 0; i < quo_json_length (choices); i++)
    {
      const QuoJson *set = quo_json_get (quo_json_nth (choices, i), "set");

      for (guint k = 0; k < quo_json_length (set); k++)
        if (!check_path (reader, quo_json_nth (set, k), quo_json_key (set, k)))
          return FALSE;
    }
  return TRUE;
}

static gboolean
check_control (QuoReader *reader, const QuoJson *control)
{
  static const char *const keys[] = { "to", "step", "set" };
  const QuoJson *choices = quo_json_get (control, "choices");
  const QuoJson *path = quo_json_get (control, "set");
  gboolean is_slider = quo_json_get (control, "from") != NULL;
  QuoSlider slider;

  for (guint i = 0; !is_slider && i < (choices != NULL ? 3U : 2U); i++)
    if (quo_json_get (control, keys[i]) != NULL)
      return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, quo_json_get (control, keys[i]),
                              _ ("“%s” cannot be combined with “%s”"), keys[i],
                              choices != NULL ? "choices" : "values");
  if (choices != NULL)
    return check_choices (reader, choices);
  if (path == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING, control,
                            _ ("“set” is required: the path of the value to change"));
  return check_path (reader, path, quo_json_text (path))
         && (!is_slider || quo_reader_slider (reader, control, &slider));
}

static gboolean
read_outcome (QuoReader *reader, const QuoJson *outcome, QuoTrace **trace)
{
  const QuoJson *conditions = quo_json_get (outcome, "if");
  const QuoJson *hold = quo_json_get (outcome, "hold");

  for (guint i = 0; i < quo_json_length (conditions); i++)
    if (!quo_reader_expect_one (reader, quo_json_nth (conditions, i), reader->scenario->conditions))
      return FALSE;
  if (hold != NULL
      && !(strchr ("0123456789.-", *quo_json_text (hold)) != NULL
               && strchr (quo_json_text (hold), ':') == NULL
             ? quo_reader_check (reader, &quo_form_time, hold)
             : quo_reader_filter (reader, hold, trace)))
    return FALSE;
  return quo_reader_subject (reader, outcome, trace);
}

/* Reads the keys that both "lesson" and a step may have. */
static void
read_cards (QuoReader *reader, const QuoJson *object, QuoLessonStep *step)
{
  const QuoJson *parts = quo_json_get (object, "parts");

  if (parts != NULL)
    {
      step->has_parts = TRUE;
      step->parts = 0;
    }
  for (guint i = 0; i < quo_json_length (parts); i++)
    step->parts
      |= 1U << quo_reader_enum (quo_lesson_part_ids, quo_json_text (quo_json_nth (parts, i)));
  if (quo_json_get (object, "keys") != NULL)
    step->keys = quo_reader_texts (reader, quo_json_get (object, "keys"));
  step->has_strip = quo_reader_bool (object, "strip", step->has_strip);
}

/* Reads “absent” and “expect”. */
static gboolean
read_claims (QuoReader *reader, const QuoJson *step)
{
  const QuoJson *absent = quo_json_get (step, "absent"), *expect = quo_json_get (step, "expect");
  guint participant;

  for (guint i = 0; i < quo_json_length (absent); i++)
    if (!quo_reader_participant (reader, quo_json_nth (absent, i), &participant))
      return FALSE;
  for (guint i = 0; i < quo_json_length (expect); i++)
    if (!quo_reader_expect_one (reader, quo_json_nth (expect, i), reader->scenario->conditions))
      return FALSE;
  return TRUE;
}

/* @step comes with the defaults, and with the previous step's view and end. */
static gboolean
read_step (QuoReader *reader, const QuoJson *value, const QuoStoryStep *told, QuoLessonStep *step)
{
  const QuoJson *absent = quo_json_get (value, "absent");
  const QuoJson *look_at = quo_json_get (quo_json_get (value, "ask"), "look-at");
  const char *check = quo_json_get_text (value, "check");

  read_cards (reader, value, step);
  step->view = quo_reader_text (value, "show", step->view);
  step->from = quo_json_get_time (value, "from", MIN (step->from, told->at));
  step->has_controls = quo_reader_bool (value, "controls", FALSE);
  step->is_decisive = quo_reader_bool (value, "decisive", FALSE);
  step->check = check != NULL ? quo_model_find (check) : -1;
  step->answer_look_at = look_at != NULL ? quo_reader_texts (reader, look_at) : told->look_at;
  if (absent != NULL)
    step->absent = quo_reader_texts (reader, absent);
  step->has_start = quo_json_get (value, "from") != NULL;
  step->has_setting = quo_json_get (value, "set") != NULL;
  step->is_anchored = quo_anchor_filter (quo_json_get (value, "at")) != NULL;
  step->first_condition = reader->scenario->conditions->len;
  if (step->has_setting && quo_json_get (reader->scenario->root, "task") != NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, quo_json_get (value, "set"),
                            _ ("“%s” cannot be combined with “%s”"), "set", "task");
  if (step->has_setting)
    {
      /* This only collects names for renaming. controls.c reads the step with its own scenario. */
      QuoReader lenient = *reader;

      lenient.error = NULL;
      read_claims (&lenient, value);
      g_array_set_size (reader->scenario->conditions, step->first_condition);
    }
  else if (!read_claims (reader, value))
    return FALSE;
  return step->is_anchored || step->from <= told->at
         || quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, quo_json_get (value, "from"),
                             _ ("“from” must not be later than “at”"));
}

static gboolean
read_steps (QuoReader *reader, const QuoJson *lesson)
{
  static const char *const none[] = { NULL };
  QuoScenario *scenario = reader->scenario;
  QuoLessonStep next = { .view = "network", .absent = none, .check = -1, .answer_look_at = none };

  read_cards (reader, lesson, &next);
  g_array_append_val (scenario->steps, next);
  for (guint i = 0; i < scenario->story->len; i++)
    {
      const QuoStoryStep *told = &g_array_index (scenario->story, QuoStoryStep, i);
      QuoLessonStep step = next;

      if (!read_step (reader, quo_json_nth (quo_json_get (scenario->root, "story"), i), told,
                      &step))
        return FALSE;
      g_array_append_val (scenario->steps, step);
      next.view = step.view;
      next.from = MAX (told->at, told->question.until);
    }
  return TRUE;
}

/* Steps without “id” take the lowest unused numbers. */
static gboolean
read_ids (QuoReader *reader)
{
  g_autoptr (GHashTable) taken = g_hash_table_new (NULL, NULL);
  QuoLessonStep *steps = &g_array_index (reader->scenario->steps, QuoLessonStep, 1);
  guint next = 1;

  for (guint i = 0; i < reader->scenario->story->len; i++)
    {
      const QuoJson *step = quo_scenario_step_json (reader->scenario, i);

      steps[i].id = (guint) quo_reader_int (step, "id", 0);
      if (steps[i].id != 0 && !g_hash_table_add (taken, GUINT_TO_POINTER (steps[i].id)))
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_DUPLICATE, quo_json_get (step, "id"),
                                _ ("an earlier step already has the id %u"), steps[i].id);
    }
  for (guint i = 0; i < reader->scenario->story->len; i++)
    for (; steps[i].id == 0; next++)
      if (!g_hash_table_contains (taken, GUINT_TO_POINTER (next)))
        steps[i].id = next;
  return TRUE;
}

static gboolean
check_links (QuoReader *reader, const QuoJson *links)
{
  for (guint i = 0; i < quo_json_length (links); i++)
    {
      const QuoJson *starter = quo_json_get (quo_json_nth (links, i), "starter");
      const QuoJson *name
        = starter != NULL ? starter : quo_json_get (quo_json_nth (links, i), "scenario");
      g_autofree char *path = name != NULL ? quo_path_beside ("", quo_json_text (name)) : NULL;

      if (name != NULL && path == NULL)
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, name,
                                _ ("expected a relative path without “..”, found “%s”"),
                                quo_json_text (name));
    }
  return TRUE;
}

/* The story must have been read. */
gboolean
quo_reader_lesson (QuoReader *reader)
{
  const QuoJson *lesson = quo_json_get (reader->scenario->root, "lesson");
  const QuoJson *controls = quo_json_get (lesson, "controls");
  const QuoJson *outcomes = quo_json_get (lesson, "outcomes");
  g_autoptr (QuoTrace) trace = NULL;

  for (guint i = 0; i < quo_json_length (controls); i++)
    if (!check_control (reader, quo_json_nth (controls, i)))
      return FALSE;
  for (guint i = 0; i < quo_json_length (outcomes); i++)
    if (!read_outcome (reader, quo_json_nth (outcomes, i), &trace))
      return FALSE;
  return read_steps (reader, lesson) && read_ids (reader)
         && check_links (reader, quo_json_get (lesson, "links"));
}
