/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A course file lists chapters and their lessons. Reading it opens no lesson, so a missing or
 * invalid one affects only its own entry. A course is immutable. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

#define QUO_COURSE_SUFFIX ".quorate-course.json"
/* The bundled course is this name with the suffix, in the directory of bundled scenarios. */
#define QUO_COURSE_BUNDLED "course"

typedef struct _QuoCourse QuoCourse;

typedef struct
{
  const char *title; /* translated, like the summary */
  const char *summary;
  guint first; /* its first entry */
  guint n_entries;
} QuoCourseChapter;

typedef struct
{
  const char *name; /* as the file has it */
  gboolean is_bundled;
  char *id; /* for saved progress: the bundled name, or else the file's absolute path */
  guint chapter;
} QuoCourseEntry;

/* What a list of lessons shows. The texts are translated, and "" if they are missing. */
typedef struct
{
  char *title;
  char *question;
  char *summary;
  guint n_steps;
  gboolean is_exercise;
} QuoLessonHead;

QuoCourse *
quo_course_new_from_data (const char *name, const char *data, gsize length, GError **error);
QuoCourse *quo_course_new_from_file (const char *path, GError **error);
QuoCourse *quo_course_ref (QuoCourse *self);
void quo_course_unref (QuoCourse *self);
const char *quo_course_title (QuoCourse *self);
const char *quo_course_summary (QuoCourse *self);
guint quo_course_n_chapters (QuoCourse *self);
const QuoCourseChapter *quo_course_chapter (QuoCourse *self, guint nth);
QuoCourseChapter quo_course_translate_chapter (QuoCourse *self, guint nth);
guint quo_course_n_entries (QuoCourse *self);
const QuoCourseEntry *quo_course_entry (QuoCourse *self, guint nth);
int quo_course_index_of (QuoCourse *self, const char *id);

/* @bundled is the directory of bundled scenarios. An error has the entry's location. */
char *quo_course_path (QuoCourse *self, guint nth, const char *bundled);
QuoLessonHead *quo_course_peek (QuoCourse *self, guint nth, const char *bundled, GError **error);
QuoScenario *quo_course_open (QuoCourse *self, guint nth, const char *bundled, GError **error);
gpointer quo_course_locate (QuoCourse *self, guint nth, const GError *cause, GError **error);
void quo_lesson_head_free (QuoLessonHead *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoCourse, quo_course_unref)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLessonHead, quo_lesson_head_free)

G_END_DECLS
