/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/course.h"

#include "base/gettext.h"
#include "scenario/controls.h"
#include "scenario/lesson-private.h"
#include "json/scan.h"

struct _QuoCourse
{
  gatomicrefcount ref_count;
  QuoScenario *file; /* only its name and tree are set, for located errors */
  GArray *chapters;  /* QuoCourseChapter */
  GArray *entries;   /* QuoCourseEntry */
  GPtrArray *names;  /* QuoJson, of each entry */
};

static gboolean
add_entry (QuoCourse *self, QuoReader *reader, const QuoJson *name)
{
  QuoCourseEntry entry = { .name = quo_json_text (name), .chapter = self->chapters->len };
  g_autofree char *path = quo_path_beside (self->file->name, entry.name);

  entry.is_bundled = !g_str_has_suffix (entry.name, ".json");
  entry.id = entry.is_bundled || path == NULL ? g_strdup (entry.name)
                                              : g_canonicalize_filename (path, NULL);

  gboolean is_new = quo_course_index_of (self, entry.id) < 0;

  g_array_append_val (self->entries, entry);
  g_ptr_array_add (self->names, (gpointer) name);
  return is_new
         || quo_reader_fail (reader, QUO_SCENARIO_ERROR_DUPLICATE, name,
                             _ ("the course already has the lesson “%s”"), entry.name);
}

static gboolean
read_chapters (QuoCourse *self, QuoReader *reader)
{
  const QuoJson *chapters = quo_json_get (self->file->root, "chapters");

  for (guint i = 0; i < quo_json_length (chapters); i++)
    {
      const QuoJson *json = quo_json_nth (chapters, i);
      const QuoJson *lessons = quo_json_get (json, "lessons");
      QuoCourseChapter chapter
        = { quo_reader_prose (json, "title"), quo_reader_prose (json, "summary"),
            self->entries->len, quo_json_length (lessons) };

      for (guint k = 0; k < chapter.n_entries; k++)
        if (!add_entry (self, reader, quo_json_nth (lessons, k)))
          return FALSE;
      g_array_append_val (self->chapters, chapter);
    }
  return TRUE;
}

/**
 * quo_course_new_from_data:
 * @name: the file's path, for messages and for the relative paths of lessons
 * @data: JSON, not trusted
 * @length: its bytes
 * @error: a located %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): the course
 */
QuoCourse *
quo_course_new_from_data (const char *name, const char *data, gsize length, GError **error)
{
  g_return_val_if_fail (name != NULL && data != NULL, NULL);

  GError *cause = NULL;
  g_autoptr (QuoJson) root = quo_json_scan_jsonc (name, data, length, &cause);

  if (root == NULL)
    return quo_scenario_fail_json (name, cause, error);

  g_autoptr (QuoCourse) self = g_new0 (QuoCourse, 1);
  QuoReader reader = { .scenario = quo_scenario_alloc (name, root), .error = error };
  const QuoKey *version = &quo_form_course.keys[0];

  g_atomic_ref_count_init (&self->ref_count);
  self->file = reader.scenario;
  self->chapters = g_array_new (FALSE, FALSE, sizeof (QuoCourseChapter));
  self->entries = g_array_new (FALSE, FALSE, sizeof (QuoCourseEntry));
  self->names = g_ptr_array_new ();
  /* A later format may have unknown keys, so its version is the first thing to report. */
  if ((quo_json_get (root, version->name) != NULL
       && !quo_reader_check (&reader, version->form, quo_json_get (root, version->name)))
      || !quo_reader_check (&reader, &quo_form_course, root) || !read_chapters (self, &reader))
    return NULL;
  return g_steal_pointer (&self);
}

/**
 * quo_course_new_from_file:
 *
 * Like quo_course_new_from_data(), for the file at @path.
 */
QuoCourse *
quo_course_new_from_file (const char *path, GError **error)
{
  GError *cause = NULL;
  g_autofree char *text = NULL;
  gsize length;

  if (!quo_json_read_file (path, &text, &length, &cause))
    return quo_scenario_fail_json (path, cause, error);
  return quo_course_new_from_data (path, text, length, error);
}

/**
 * quo_course_ref:
 *
 * Returns: (transfer full): @self
 */
QuoCourse *
quo_course_ref (QuoCourse *self)
{
  g_atomic_ref_count_inc (&self->ref_count);
  return self;
}

/**
 * quo_course_unref:
 * @self: (transfer full): a course
 */
void
quo_course_unref (QuoCourse *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;
  for (guint i = 0; i < self->entries->len; i++)
    g_free (quo_course_entry (self, i)->id);
  g_array_unref (self->entries);
  g_array_unref (self->chapters);
  g_ptr_array_unref (self->names);
  quo_scenario_unref (self->file);
  g_free (self);
}

/* Returns the translated title. */
const char *
quo_course_title (QuoCourse *self)
{
  return quo_reader_prose (self->file->root, "title");
}

/* Returns the translated summary, or "". */
const char *
quo_course_summary (QuoCourse *self)
{
  return quo_reader_prose (self->file->root, "summary");
}

guint
quo_course_n_chapters (QuoCourse *self)
{
  return self->chapters->len;
}

const QuoCourseChapter *
quo_course_chapter (QuoCourse *self, guint nth)
{
  g_return_val_if_fail (nth < self->chapters->len, NULL);

  return &g_array_index (self->chapters, QuoCourseChapter, nth);
}

/* Like quo_course_chapter(), but in the language that the calling thread writes now. */
QuoCourseChapter
quo_course_translate_chapter (QuoCourse *self, guint nth)
{
  QuoCourseChapter chapter = *quo_course_chapter (self, nth);
  const QuoJson *json = quo_json_nth (quo_json_get (self->file->root, "chapters"), nth);

  chapter.title = quo_reader_prose (json, "title");
  chapter.summary = quo_reader_prose (json, "summary");
  return chapter;
}

/* Returns the number of lessons in all chapters. */
guint
quo_course_n_entries (QuoCourse *self)
{
  return self->entries->len;
}

const QuoCourseEntry *
quo_course_entry (QuoCourse *self, guint nth)
{
  g_return_val_if_fail (nth < self->entries->len, NULL);

  return &g_array_index (self->entries, QuoCourseEntry, nth);
}

/* Returns the index of the entry that has @id, or -1. */
int
quo_course_index_of (QuoCourse *self, const char *id)
{
  for (guint i = 0; i < self->entries->len; i++)
    if (g_strcmp0 (quo_course_entry (self, i)->id, id) == 0)
      return (int) i;
  return -1;
}

/**
 * quo_course_path:
 * @nth: an entry
 * @bundled: the directory of bundled scenarios
 *
 * Returns: (transfer full) (nullable): where the lesson should be; %NULL if the entry leads out of
 *   the course's directory
 */
char *
quo_course_path (QuoCourse *self, guint nth, const char *bundled)
{
  const QuoCourseEntry *entry = quo_course_entry (self, nth);

  if (!entry->is_bundled)
    return quo_path_beside (self->file->name, entry->name);

  g_autofree char *file = g_strconcat (entry->name, QUO_SCENARIO_SUFFIX, NULL);
  g_autofree char *sibling = g_build_filename (bundled, QUO_COURSE_BUNDLED, NULL);

  return quo_path_beside (sibling, file);
}

static char *
find_lesson (QuoCourse *self, guint nth, const char *bundled, GError **error)
{
  QuoReader reader = { .scenario = self->file, .error = error };
  const QuoCourseEntry *entry = quo_course_entry (self, nth);
  g_autofree char *path = quo_course_path (self, nth, bundled);

  if (!entry->is_bundled || (path != NULL && g_file_test (path, G_FILE_TEST_IS_REGULAR)))
    return quo_reader_file (&reader, self->names->pdata[nth], path);
  quo_reader_fail (&reader, QUO_SCENARIO_ERROR_FILE, self->names->pdata[nth],
                   _ ("there is no bundled scenario “%s”; the path of a file must end in “.json”"),
                   entry->name);
  return NULL;
}

/* Sets @error to @cause behind the location of an entry. Returns NULL. */
gpointer
quo_course_locate (QuoCourse *self, guint nth, const GError *cause, GError **error)
{
  quo_reader_fail (&(QuoReader){ .scenario = self->file, .error = error }, QUO_SCENARIO_ERROR_FILE,
                   self->names->pdata[nth], "%s", cause->message);
  return NULL;
}

/* The tree has not been validated. */
static char *
copy_prose (const QuoJson *object, const char *key)
{
  return g_strdup (quo_json_get_text (object, key) != NULL ? quo_reader_prose (object, key) : "");
}

/**
 * quo_course_peek:
 *
 * Parses the lesson's JSON without validating it, which is enough for a list. See
 * quo_course_open().
 *
 * Returns: (transfer full) (nullable): what the list shows
 */
QuoLessonHead *
quo_course_peek (QuoCourse *self, guint nth, const char *bundled, GError **error)
{
  g_autofree char *path = find_lesson (self, nth, bundled, error);
  g_autoptr (GError) cause = NULL;
  g_autoptr (QuoJson) root = path != NULL ? quo_json_scan_file (path, &cause) : NULL;

  if (root == NULL)
    return path != NULL ? quo_course_locate (self, nth, cause, error) : NULL;

  QuoLessonHead head = {
    .title = copy_prose (root, "title"),
    .question = copy_prose (quo_json_get (root, "lesson"), "question"),
    .summary = copy_prose (root, "summary"),
    .n_steps = quo_json_length (quo_json_get (root, "story")),
    .is_exercise = quo_json_get (root, "task") != NULL,
  };

  return g_memdup2 (&head, sizeof head);
}

/**
 * quo_course_open:
 * @nth: an entry
 * @bundled: the directory of bundled scenarios
 * @error: a %QUO_SCENARIO_ERROR with the entry's location, followed by the lesson's own error
 *
 * Returns: (transfer full) (nullable): the lesson, whose controls can be read
 */
QuoScenario *
quo_course_open (QuoCourse *self, guint nth, const char *bundled, GError **error)
{
  g_autofree char *path = find_lesson (self, nth, bundled, error);
  g_autoptr (GError) cause = NULL;

  if (path == NULL)
    return NULL;

  g_autoptr (QuoScenario) lesson = quo_scenario_new_from_file (path, &cause);
  g_autoptr (QuoControls) controls = lesson != NULL ? quo_controls_new (lesson, &cause) : NULL;

  return controls != NULL ? g_steal_pointer (&lesson) : quo_course_locate (self, nth, cause, error);
}

void
quo_lesson_head_free (QuoLessonHead *self)
{
  g_free (self->title);
  g_free (self->question);
  g_free (self->summary);
  g_free (self);
}
