/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A sentence of a lesson as a scene, in which names look like their objects. */

#include "diagram/pages/lesson/beats.h"
#include "diagram/shared/chip.h"

G_BEGIN_DECLS

/* The font size of a caption, and the smallest that it may have, px. */
#define QUO_LESSON_CAPTION_SIZE     22.0
#define QUO_LESSON_CAPTION_SIZE_MIN 20.0

double quo_lesson_caption_line_height (double size);
gboolean quo_lesson_caption_is_right_to_left (const QuoRichText *text);
QuoChip quo_lesson_caption_chip (QuoLessonBeat *beat, const QuoTextSpan *span, const char *name);
QuoScene *
quo_lesson_caption_new (QuoLessonBeat *beat, const QuoRichText *text, double width, double size);

G_END_DECLS
