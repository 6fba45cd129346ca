/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The marks that a page can add to a canvas. */

#include "canvas/canvas.h"
#include "explore/what-if.h"
#include "scenario/starter.h"

G_BEGIN_DECLS

void quo_canvas_set_what_if (QuoCanvas *self, QuoWhatIf *result);
QuoWhatIf *quo_canvas_what_if (QuoCanvas *self);
void quo_canvas_reveal_what_if (QuoCanvas *canvas);
void quo_canvas_highlight_mark (QuoCanvas *self, const QuoWhatIfMark *mark);
void quo_canvas_apply_variant (QuoCanvas *self, const QuoWhatIfVariant *variant);
char *quo_what_if_tooltip_markup (const QuoWhatIfMark *mark, const QuoWhatIfVariant *variant);

/* Where a starter's suggested edit is made. The mark lies above the diagram, so no export has it. */
/* In view px. */
typedef struct
{
  QuoPoint from; /* where the button goes down */
  QuoPoint to;   /* where a drag ends */
  gboolean is_drag;
  QuoBox node;  /* has a width if the target is a whole node */
  guint64 lane; /* the participant, if the target is a point of its lane; or 0 */
} QuoSuggestionMark;

guint64 quo_suggestion_mark_hit (QuoCanvas *canvas, double x, double y);
void quo_canvas_reveal_suggestion (QuoCanvas *self);
void quo_canvas_set_suggestion (QuoCanvas *self, const QuoSuggestion *suggestion);
gboolean quo_suggestion_mark_find (QuoCanvas *canvas, QuoSuggestionMark *ret_mark);

G_END_DECLS
