/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The beats of a lesson as slides: its question, the held picture and the caption. */

#include "diagram/lesson/beats.h"

G_BEGIN_DECLS

GPtrArray *quo_lesson_slides_new (QuoLessonBeats *beats,
                                  const char *title,
                                  double width,
                                  double height,
                                  GError **error);

G_END_DECLS
