/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The courses that the window shows, and the user's progress through lessons. */

#include "scenario/course.h"
#include "window/common/settings.h"

G_BEGIN_DECLS

/* Reference-counted and immutable. */
typedef struct
{
  QuoCourse *course;
  char *path; /* absolute; NULL for the bundled course */
} QuoOpenCourse;

QuoOpenCourse *quo_open_course_new (const char *path, GError **error);
QuoOpenCourse *quo_open_course_get_bundled (GError **error);
QuoOpenCourse *quo_open_course_ref (QuoOpenCourse *self);
void quo_open_course_unref (QuoOpenCourse *self);
char *quo_open_course_key (const QuoOpenCourse *self, guint lesson);
int quo_open_course_find (const QuoOpenCourse *self, const char *key);
guint quo_open_course_up_next (const QuoOpenCourse *self, GSettings *settings);
const QuoCourseChapter *quo_bundled_chapter (const char *name, guint *ret_number);

/* Progress is stored by key: the name of a bundled scenario, or quo_open_course_key(). */
gboolean quo_lesson_is_completed (GSettings *settings, const char *key);
void quo_lesson_complete (GSettings *settings, const char *key);
guint quo_lesson_saved_position (GSettings *settings, const char *key, const char *path);
guint quo_lesson_saved_step (GSettings *settings, const char *key);
void quo_lesson_save_step (GSettings *settings, const char *key, guint step);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoOpenCourse, quo_open_course_unref)

G_END_DECLS
