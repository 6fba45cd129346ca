/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The beats of a run as slides, each with a title, a picture and a caption. Nobody can interact
 * with a slide, so the other outcomes of the controls and the solutions of challenges get slides
 * of their own.
 */

#include "diagram/pages/lesson/beats.h"

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct _QuoSlides QuoSlides;

QuoSlides *quo_slides_new (QuoLessonBeats *beats,
                           const char *title,
                           double width,
                           double height,
                           GCancellable *cancellable,
                           GError **error);
void quo_slides_free (QuoSlides *self);
void quo_slides_fit (QuoSlides *self);
guint quo_slides_count (QuoSlides *self);
guint quo_slides_decisive (QuoSlides *self);
double quo_slides_duration (QuoSlides *self, guint nth);
double quo_slides_reading_time (QuoSlides *self, guint nth);
const char *quo_slides_decision (QuoSlides *self, guint nth);
QuoScene *quo_slides_draw (QuoSlides *self, guint nth, double seconds);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoSlides, quo_slides_free)

G_END_DECLS
