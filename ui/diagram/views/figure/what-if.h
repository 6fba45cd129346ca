/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The marks of What If. They lie above a finished figure, and take no part in its layout. */

#include "diagram/shared/axis/lane-map.h"
#include "explore/what-if.h"

G_BEGIN_DECLS

/* The violet of the marks, and the width of a badge in px. */
#define QUO_WHAT_IF_TINT  8
#define QUO_WHAT_IF_BADGE 20.0

typedef struct _QuoWhatIfOverlay QuoWhatIfOverlay;

/* A variant that was tried, and its mark. Both are NULL if there is none. */
typedef struct
{
  const QuoWhatIfMark *mark;
  const QuoWhatIfVariant *variant;
} QuoWhatIfChoice;

/* what-if-overlay.c */
QuoWhatIfOverlay *
quo_what_if_overlay_new (const QuoWhatIf *result, QuoLaneMap *map, GArray *spots, double scale);
void quo_what_if_overlay_free (QuoWhatIfOverlay *self);
void quo_what_if_overlay_draw (const QuoWhatIfOverlay *self, QuoScene *scene);
void quo_what_if_overlay_highlight (const QuoWhatIfOverlay *self,
                                    QuoScene *scene,
                                    QuoWhatIfChoice choice);
QuoWhatIfChoice quo_what_if_overlay_hit (const QuoWhatIfOverlay *self, QuoPoint point);
gboolean
quo_what_if_overlay_measure (const QuoWhatIfOverlay *self, double *ret_top, double *ret_bottom);
void quo_what_if_draw_badge (QuoScene *scene, const QuoWhatIfMark *mark, QuoPoint at, double scale);

/* what-if-list.c */
QuoScene *quo_what_if_draw_list (const QuoWhatIf *result, QuoMetrics *metrics, double width);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoWhatIfOverlay, quo_what_if_overlay_free)

G_END_DECLS
