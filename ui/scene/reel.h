/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Many scenes as SVG, each told by how it differs from the one before. */

#include "scene/svg.h"

G_BEGIN_DECLS

typedef struct _QuoReel QuoReel;

QuoReel *quo_reel_new   (const QuoTheme       *theme);
void     quo_reel_free  (QuoReel              *self);
void     quo_reel_measure_texts (QuoReel      *self);
void     quo_reel_cut   (QuoReel              *self);
void     quo_reel_add   (QuoReel              *self,
                         QuoScene             *scene);
void     quo_reel_write (QuoReel              *self,
                         QuoScene             *poster,
                         const QuoPictureInfo *info,
                         GString              *out);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoReel, quo_reel_free)

G_END_DECLS
