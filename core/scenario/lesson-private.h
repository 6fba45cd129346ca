/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scenario/lesson.h"
#include "scenario/reader/reader-private.h"

G_BEGIN_DECLS

/* The positions of a slider. Times are in nanoseconds. */
typedef struct
{
  double from;
  double step;
  guint n_positions;
  gboolean is_time;
} QuoSlider;

/* lesson.c */
const QuoJson *quo_anchor_filter (const QuoJson *moment);

/* reader/lesson.c */
gboolean quo_reader_lesson (QuoReader *reader);
gboolean quo_reader_slider (QuoReader *reader, const QuoJson *control, QuoSlider *ret_slider);
char *quo_reader_file (QuoReader *reader, const QuoJson *value, const char *path);
char *quo_path_beside (const char *file, const char *relative);

/* reader/story.c */
const char *quo_reader_narration (QuoReader *reader, const char *text);
const char **quo_reader_texts (QuoReader *reader, const QuoJson *array);
gboolean quo_reader_subject (QuoReader *reader, const QuoJson *object, QuoTrace **trace);

/* focus.c */
GPtrArray *quo_focus_new (const QuoJson *focus, QuoTrace *trace);

/* named-rule.c */
gboolean quo_reader_rule (QuoReader *reader, const QuoJson *value);

/* rich-text.c */
GPtrArray *quo_marked_text_unknown (QuoScenario *scenario, const char *text);

/* edit/lesson.c */
QuoJson *quo_lesson_follow_script (const QuoJson *before, const QuoJson *after);
QuoJson *quo_lesson_follow_name (const QuoJson *root, const char *old_name, const char *new_name);
QuoJson *quo_lesson_without_controls (const QuoJson *root);

/* edit/path.c */
QuoScenario *quo_scenario_with_values (QuoScenario *self, const QuoJson *values, GError **error);

G_END_DECLS
