/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Any run as slides for a lecture room: one view, revealed in steps below their sentences. */

#include "diagram/pages/lesson/beats.h"
#include "diagram/pages/picture/picture.h"

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct _QuoSlideshow QuoSlideshow;

typedef struct
{
  const QuoDiagramClass *view;
  /* Has the size of a slide, the title, the time range, the hidden parts and the size of text. A
   * size of 0 is the largest that fits. */
  QuoPicture picture;
  QuoScenario *positions; /* as for quo_diagram_arrange() */
  GCancellable *cancellable;
  gboolean shows_lamport; /* beside the vectors, unless @picture hides it */
} QuoSlideshowRequest;

QuoSlideshow *
quo_slideshow_new (QuoLessonBeats *beats, const QuoSlideshowRequest *request, GError **error);
void quo_slideshow_free (QuoSlideshow *self);

guint quo_slideshow_count (QuoSlideshow *self);
guint quo_slideshow_decisive (QuoSlideshow *self);
guint quo_slideshow_find_event (QuoSlideshow *self, guint32 event);
QuoTime quo_slideshow_time (QuoSlideshow *self, guint nth);
QuoTime quo_slideshow_step_time (QuoSlideshow *self, guint nth, gboolean *ret_is_headline);
const char *quo_slideshow_sentence (QuoSlideshow *self, guint nth);
double quo_slideshow_text_size (QuoSlideshow *self);
char *quo_slideshow_describe_shrinkage (QuoSlideshow *self);
double quo_slideshow_duration (QuoSlideshow *self, guint nth);
QuoTime quo_slideshow_time_at (QuoSlideshow *self, guint nth, double seconds);
QuoScene *quo_slideshow_draw (QuoSlideshow *self, guint nth, QuoTime time);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoSlideshow, quo_slideshow_free)

G_END_DECLS
