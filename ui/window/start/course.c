/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/course.h"

#include "scenario/lesson.h"
#include "window/common/shipped.h"

#include <string.h>

/* The steps of older lessons are forgotten. */
#define EARLIER_MAX 200

static QuoOpenCourse *
read_course (const char *path, GError **error)
{
  QuoCourse *course = quo_course_new_from_file (path, error);
  QuoOpenCourse *self = course != NULL ? g_rc_box_new0 (QuoOpenCourse) : NULL;

  if (self != NULL)
    self->course = course;
  return self;
}

static char *
bundled_path (void)
{
  g_autofree char *folder = quo_gallery_folder ();
  g_autofree char *path = g_build_filename (folder, QUO_COURSE_BUNDLED QUO_COURSE_SUFFIX, NULL);

  return g_canonicalize_filename (path, NULL);
}

/**
 * quo_open_course_get_bundled:
 *
 * Returns: (transfer none) (nullable): the bundled course, which is read once
 */
QuoOpenCourse *
quo_open_course_get_bundled (GError **error)
{
  static QuoOpenCourse *bundled;

  if (bundled == NULL)
    {
      g_autofree char *path = bundled_path ();

      bundled = read_course (path, error);
    }
  return bundled;
}

/**
 * quo_open_course_new:
 * @path: of a course file; that of the bundled course gives the bundled course
 * @error: with the location in the file
 *
 * Returns: (transfer full) (nullable): the course
 */
QuoOpenCourse *
quo_open_course_new (const char *path, GError **error)
{
  g_autofree char *own = bundled_path ();
  g_autofree char *absolute = g_canonicalize_filename (path, NULL);
  QuoOpenCourse *self = read_course (absolute, error);

  if (self != NULL && !g_str_equal (absolute, own))
    self->path = g_steal_pointer (&absolute);
  return self;
}

QuoOpenCourse *
quo_open_course_ref (QuoOpenCourse *self)
{
  return g_rc_box_acquire (self);
}

static void
clear_course (gpointer data)
{
  QuoOpenCourse *self = data;

  quo_course_unref (self->course);
  g_free (self->path);
}

void
quo_open_course_unref (QuoOpenCourse *self)
{
  g_rc_box_release_full (self, clear_course);
}

/**
 * quo_open_course_key:
 * @lesson: from 0, counted across all chapters
 *
 * Keys survive a reordering of the course. Two courses that share a lesson have different keys.
 *
 * Returns: (transfer full): the key of the lesson's progress
 */
char *
quo_open_course_key (const QuoOpenCourse *self, guint lesson)
{
  const char *name = quo_course_entry (self->course, lesson)->name;
  g_autofree char *uri = self->path != NULL ? g_filename_to_uri (self->path, NULL, NULL) : NULL;

  return uri != NULL ? g_strconcat (uri, "#", name, NULL) : g_strdup (name);
}

/* Returns the lesson that has @key, or -1. Both arguments may be NULL. */
int
quo_open_course_find (const QuoOpenCourse *self, const char *key)
{
  for (guint i = 0; self != NULL && key != NULL && i < quo_course_n_entries (self->course); i++)
    {
      if (!g_str_has_suffix (key, quo_course_entry (self->course, i)->name))
        continue;

      g_autofree char *own = quo_open_course_key (self, i);

      if (g_str_equal (own, key))
        return (int) i;
    }
  return -1;
}

/* Returns the chapter of the bundled course that has the scenario @name, or NULL. Its number
 * counts from 1. */
const QuoCourseChapter *
quo_bundled_chapter (const char *name, guint *ret_number)
{
  QuoOpenCourse *self = quo_open_course_get_bundled (NULL);
  int lesson = self != NULL ? quo_course_index_of (self->course, name) : -1;

  if (lesson < 0)
    return NULL;
  *ret_number = quo_course_entry (self->course, (guint) lesson)->chapter + 1;
  return quo_course_chapter (self->course, *ret_number - 1);
}

gboolean
quo_lesson_is_completed (GSettings *settings, const char *key)
{
  g_auto (GStrv) keys = g_settings_get_strv (settings, "completed-lessons");

  return g_strv_contains ((const char *const *) keys, key);
}

void
quo_lesson_complete (GSettings *settings, const char *key)
{
  if (quo_lesson_is_completed (settings, key))
    return;

  g_auto (GStrv) before = g_settings_get_strv (settings, "completed-lessons");
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) after = NULL;

  g_strv_builder_addv (builder, (const char **) before);
  g_strv_builder_add (builder, key);
  after = g_strv_builder_end (builder);
  g_settings_set_strv (settings, "completed-lessons", (const char *const *) after);
}

/* Returns “STEP KEY” for each lesson that was viewed, the latest first. */
static GStrv
list_visits (GSettings *settings)
{
  g_autofree char *current = g_settings_get_string (settings, "current-lesson");
  g_autofree char *latest
    = g_strdup_printf ("%d %s", g_settings_get_int (settings, "current-lesson-step"), current);
  g_auto (GStrv) earlier = g_settings_get_strv (settings, "earlier-lessons");
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  if (*current != '\0')
    g_strv_builder_add (builder, latest);
  g_strv_builder_addv (builder, (const char **) earlier);
  return g_strv_builder_end (builder);
}

static const char *
key_of (const char *visit)
{
  const char *space = strchr (visit, ' ');

  return space != NULL ? space + 1 : "";
}

/**
 * quo_open_course_up_next:
 *
 * Returns: the first uncompleted lesson, searching from the one viewed last and wrapping around;
 *   0 if the whole course is completed
 */
guint
quo_open_course_up_next (const QuoOpenCourse *self, GSettings *settings)
{
  g_auto (GStrv) visits = list_visits (settings);
  guint n = quo_course_n_entries (self->course);
  int start = -1;

  for (guint i = 0; visits[i] != NULL && start < 0; i++)
    start = quo_open_course_find (self, key_of (visits[i]));
  for (guint i = 0; i < n; i++)
    {
      guint lesson = ((guint) MAX (start, 0) + i) % n;
      g_autofree char *key = quo_open_course_key (self, lesson);

      if (!quo_lesson_is_completed (settings, key))
        return lesson;
    }
  return 0;
}

/* Returns the id of the step at which to resume the lesson; 0 to start it afresh. */
guint
quo_lesson_saved_step (GSettings *settings, const char *key)
{
  g_auto (GStrv) visits = list_visits (settings);

  for (guint i = 0; visits[i] != NULL; i++)
    if (g_str_equal (key_of (visits[i]), key))
      return quo_lesson_is_completed (settings, key)
               ? 0
               : (guint) MIN (g_ascii_strtoull (visits[i], NULL, 10), G_MAXINT);
  return 0;
}

/* Returns the position of that step in the lesson at @path, from 1; or 0. */
guint
quo_lesson_saved_position (GSettings *settings, const char *key, const char *path)
{
  guint id = quo_lesson_saved_step (settings, key);
  g_autoptr (QuoScenario) lesson
    = id > 0 && path != NULL ? quo_scenario_new_from_file (path, NULL) : NULL;

  return quo_scenario_step_with_id (lesson, id);
}

/* @step is the id of the step being shown. */
void
quo_lesson_save_step (GSettings *settings, const char *key, guint step)
{
  g_auto (GStrv) visits = list_visits (settings);
  g_autoptr (GPtrArray) earlier = g_ptr_array_new ();

  for (guint i = 0; visits[i] != NULL && earlier->len < EARLIER_MAX; i++)
    if (!g_str_equal (key_of (visits[i]), key))
      g_ptr_array_add (earlier, visits[i]);
  g_ptr_array_add (earlier, NULL);
  quo_settings_update (settings, "earlier-lessons",
                       g_variant_new_strv ((const char *const *) earlier->pdata, -1));
  quo_settings_update (settings, "current-lesson", g_variant_new_string (key));
  quo_settings_update (settings, "current-lesson-step", g_variant_new_int32 ((int) step));
}
