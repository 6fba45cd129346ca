/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Scenes as an SVG file that repeats them without a script, and so also moves inside <img>. */

#include "scene/svg.h"

G_BEGIN_DECLS

typedef struct _QuoLoop QuoLoop;

QuoLoop *quo_loop_new (const QuoTheme *theme);
void quo_loop_free (QuoLoop *self);
void quo_loop_add (QuoLoop *self, QuoScene *scene, double seconds, gboolean is_cut);
gsize quo_loop_n_elements (QuoLoop *self);
GBytes *
quo_loop_finish (QuoLoop *self, double seconds, QuoScene *poster, const QuoPictureInfo *info);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLoop, quo_loop_free)

G_END_DECLS
