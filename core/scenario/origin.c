/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A bundled text is recognized by its hash, so any copy of it is, whichever release saved it. */

#include "scenario/origin.h"

#include "scenario/automatic-until.h"
#include "scenario/lesson-private.h"
#include "scenario/preset.h"
#include "json/print.h"

#include <stdlib.h>
#include <string.h>

/* A user may write a shorter step, such as “C crashes.”, by coincidence. */
#define DISTINCTIVE_BYTES 40
#define HASH_DIGITS       12

static const guint64 bundled_hashes[] = {
#include "bundled-texts.inc"
};

static int
compare_hashes (const void *a, const void *b)
{
  guint64 first = *(const guint64 *) a, second = *(const guint64 *) b;

  return (first > second) - (first < second);
}

/* Names in brackets do not count, because they follow a renaming. @text may be NULL. */
static gboolean
is_bundled (const char *context, const char *text)
{
  if (text == NULL)
    return FALSE;

  g_autoptr (GString) key = g_string_append_c (g_string_new (context), '\n');
  gboolean is_in_name = FALSE;

  for (; *text != '\0'; text++)
    {
      is_in_name |= *text == '[';
      if (!is_in_name)
        g_string_append_c (key, *text);
      is_in_name &= *text != ']';
    }

  g_autofree char *digits = g_compute_checksum_for_string (G_CHECKSUM_SHA256, key->str, -1);

  digits[HASH_DIGITS] = '\0';

  guint64 hash = g_ascii_strtoull (digits, NULL, 16);

  return bsearch (&hash, bundled_hashes, G_N_ELEMENTS (bundled_hashes), sizeof hash, compare_hashes)
         != NULL;
}

static gboolean
is_distinctive (const QuoJson *step)
{
  return strlen (quo_json_get_text (step, "text")) >= DISTINCTIVE_BYTES;
}

/* A short step is hashed with its time. The name of a removed participant loses its brackets, so
 * each step is hashed without any too. */
static gboolean
is_bundled_step (const QuoJson *step)
{
  const char *text = quo_json_get_text (step, "text"), *time = quo_json_get_text (step, "at");
  g_auto (GStrv) pieces = g_strsplit_set (text, "[]", -1);
  g_autofree char *plain = g_strjoinv ("", pieces);

  if (is_bundled ("step", text) || is_bundled ("step", plain))
    return TRUE;
  return time != NULL && (is_bundled (time, text) || is_bundled (time, plain));
}

static gboolean
has_bundled_texts (QuoScenario *self)
{
  for (guint i = 0; i < self->story->len; i++)
    {
      const QuoJson *step = quo_scenario_step_json (self, i);

      if (is_distinctive (step) && is_bundled_step (step))
        return TRUE;
    }
  return is_bundled ("prose", quo_json_get_text (self->root, "summary"))
         || is_bundled ("prose", quo_json_get_text (self->root, "conclusion"));
}

/* Whether @step has only a time and a text. */
static gboolean
is_plain (const QuoJson *step)
{
  return quo_json_length (step) == 2 && quo_json_get_text (step, "at") != NULL;
}

/* A search expects the violation that it found, and writes plain steps, of which the last repeats
 * the summary. Returns the index after that step, or 0. */
static guint
find_end_of_search_steps (QuoScenario *self)
{
  const char *summary = quo_json_get_text (self->root, "summary");

  for (guint end = self->story->len; self->expect->len > 0 && end > 0; end--)
    {
      const QuoJson *step = quo_scenario_step_json (self, end - 1);

      if (is_plain (step) && g_strcmp0 (quo_json_get_text (step, "text"), summary) == 0)
        return end;
    }
  return 0;
}

/* Whether a step, the summary or the conclusion is bundled, or was written by a search. */
gboolean
quo_scenario_has_supplied_texts (QuoScenario *self)
{
  return has_bundled_texts (self) || find_end_of_search_steps (self) > 0;
}

/**
 * quo_scenario_own_steps:
 * @self: (nullable): a scenario
 *
 * The steps of a user's exercise do not count, because solving it is meant to outdate them.
 *
 * Returns: (transfer full): for each narration step, whether it is the user's own caption
 */
gboolean *
quo_scenario_own_steps (QuoScenario *self)
{
  guint n = quo_scenario_n_story (self);
  gboolean *is_own = g_new0 (gboolean, n + 1);
  gboolean is_copy = n > 0 && has_bundled_texts (self);

  if (n == 0 || (!is_copy && quo_scenario_task (self) != NULL))
    return is_own;

  guint search_end = find_end_of_search_steps (self);

  for (guint i = 0; i < n; i++)
    {
      const QuoJson *step = quo_scenario_step_json (self, i);
      gboolean is_from_search = i < search_end && is_plain (step);

      is_own[i] = !is_from_search && !(is_copy && is_bundled_step (step));
    }
  return is_own;
}

/* Counts the user's own captions. @self may be NULL. */
guint
quo_scenario_n_own_steps (QuoScenario *self)
{
  g_autofree gboolean *is_own = quo_scenario_own_steps (self);
  guint n = 0;

  for (guint i = 0; i < quo_scenario_n_story (self); i++)
    n += is_own[i] ? 1 : 0;
  return n;
}

/* Returns the user's steps about the scenario's own run, without what only a lesson can have. */
static QuoJson *
copy_own_steps (QuoScenario *self)
{
  static const char *const keys[] = { "at", "from", "look-at", "focus", "rule", "show", "ask" };
  g_autofree gboolean *is_own = quo_scenario_own_steps (self);
  QuoJson *story = quo_json_new_array ();

  for (guint i = 0; i < self->story->len; i++)
    {
      const QuoJson *step = quo_scenario_step_json (self, i);

      if (!is_own[i] || quo_json_get (step, "set") != NULL)
        continue;

      QuoJson *copy = quo_json_new_object ();

      quo_json_add_text (copy, "text", quo_scenario_story (self, i)->text);
      for (guint k = 0; k < G_N_ELEMENTS (keys); k++)
        if (quo_json_get (step, keys[k]) != NULL)
          quo_json_add (copy, keys[k], quo_json_ref (quo_json_get (step, keys[k])));
      quo_json_append (story, copy);
    }
  return story;
}

/* The default figure was chosen for the supplied narration. Returns NULL if no figure is left. */
static QuoJson *
copy_figures (const QuoJson *figures)
{
  g_autoptr (QuoJson) copies = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (figures); i++)
    {
      g_autoptr (QuoJson) figure = quo_json_ref (quo_json_nth (figures, i));
      const QuoJson *captions = quo_json_get (figure, "captions");

      if (quo_json_length (captions) > 0
          && is_bundled ("prose", quo_json_text (quo_json_nth (captions, 0))))
        quo_json_replace (&figure, "captions", NULL);
      if (is_bundled ("prose", quo_json_get_text (figure, "caption")))
        quo_json_replace (&figure, "caption", NULL);
      if (!g_str_equal (quo_json_get_text (figure, "name"), "default"))
        quo_json_append (copies, g_steal_pointer (&figure));
    }
  return quo_json_length (copies) > 0 ? g_steal_pointer (&copies) : NULL;
}

static gboolean
has_bundled_caption (const QuoJson *figure)
{
  const QuoJson *captions = quo_json_get (figure, "captions");

  return is_bundled ("prose", quo_json_get_text (figure, "caption"))
         || (quo_json_length (captions) > 0
             && is_bundled ("prose", quo_json_text (quo_json_nth (captions, 0))));
}

/* Returns: (transfer full) (nullable): the tree without the texts that a user may have added; NULL
 * unless @self is a bundled scenario or a copy of one */
QuoJson *
quo_scenario_bundled_part (QuoScenario *self)
{
  static const char *const keys[] = { "title", "summary", "conclusion" };

  if (!has_bundled_texts (self))
    return NULL;

  const QuoJson *all_figures = quo_json_get (self->root, "figures");
  QuoJson *root = quo_json_without (self->root, "touch-ups");
  QuoJson *story = quo_json_new_array ();
  QuoJson *figures = quo_json_new_array ();

  for (guint i = 0; i < self->story->len; i++)
    if (is_bundled_step (quo_scenario_step_json (self, i)))
      quo_json_append (story, quo_json_ref (quo_json_nth (quo_json_get (root, "story"), i)));
  for (guint i = 0; i < quo_json_length (all_figures); i++)
    if (has_bundled_caption (quo_json_nth (all_figures, i)))
      quo_json_append (figures, quo_json_ref (quo_json_nth (all_figures, i)));
  quo_json_replace (&root, "story", story);
  quo_json_replace (&root, "figures", figures);
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (!is_bundled ("prose", quo_json_get_text (root, keys[i])))
      quo_json_replace (&root, keys[i], NULL);
  return root;
}

/* Whether the title names a database that @self still models. It then applies to any run. */
gboolean
quo_scenario_has_preset_title (QuoScenario *self)
{
  g_auto (GStrv) settings = quo_preset_settings (self);

  return settings[0] != NULL && *quo_scenario_title (self) != '\0';
}

/**
 * quo_scenario_without_supplied_texts:
 * @self: a scenario with captions of the user's own
 *
 * Returns: (transfer full) (nullable): a scenario with the same events and only the user's texts
 */
QuoScenario *
quo_scenario_without_supplied_texts (QuoScenario *self)
{
  static const char *const keys[] = { "title", "summary", "conclusion" };
  gboolean is_from_search = find_end_of_search_steps (self) > 0;
  QuoJson *root = quo_json_without (self->root, "task");

  quo_json_replace (&root, "figures", copy_figures (quo_json_get (self->root, "figures")));
  if (quo_scenario_n_own_steps (self) < self->story->len)
    {
      quo_json_replace (&root, "story", copy_own_steps (self));
      quo_json_replace (&root, "lesson", NULL);
    }

  gboolean keeps_title = !is_from_search && quo_scenario_has_preset_title (self);

  for (guint i = keeps_title ? 1 : 0; i < G_N_ELEMENTS (keys); i++)
    if (is_from_search || is_bundled ("prose", quo_json_get_text (root, keys[i])))
      quo_json_replace (&root, keys[i], NULL);
  return quo_scenario_with_root (self, root, NULL);
}

/* Such a summary describes only the unedited starter. */
static gboolean
has_starter_summary (QuoScenario *self)
{
  return is_bundled ("starter", quo_json_get_text (self->root, "summary"));
}

/* Returns a new reference, which is to @self if it has any other summary. */
QuoScenario *
quo_scenario_without_starter_summary (QuoScenario *self)
{
  if (!has_starter_summary (self))
    return quo_scenario_ref (self);
  return quo_scenario_with_root (self, quo_json_without (self->root, "summary"), NULL);
}

static gboolean
is_unedited_starter (QuoScenario *self)
{
  g_autoptr (QuoJson) root = quo_json_without (self->root, "saved-with");

  quo_json_replace (&root, QUO_AUTOMATIC_UNTIL, NULL);

  g_autofree char *line = quo_json_to_line (root);

  /* An array must not be skipped as a name in brackets. */
  return is_bundled ("unedited", g_strdelimit (line, "[", '('));
}

/* Like quo_scenario_summary(), but "" for that of a starter that was changed in a text editor or by
 * 0.4.0, both of which keep it. */
const char *
quo_scenario_current_summary (QuoScenario *self)
{
  return has_starter_summary (self) && !is_unedited_starter (self) ? "" : self->summary;
}

/* Returns a new reference to @self without its title, if that is a starter's. Such a title names a
 * protocol, so it becomes false when the protocol changes. */
QuoScenario *
quo_scenario_without_starter_title (QuoScenario *self)
{
  if (!is_bundled ("starter title", quo_json_get_text (self->root, "title")))
    return quo_scenario_ref (self);
  return quo_scenario_with_root (self, quo_json_without (self->root, "title"), NULL);
}
