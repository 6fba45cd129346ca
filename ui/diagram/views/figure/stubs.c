/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The stubs of hidden lanes, which stand above a figure in the window. */

#include "diagram/views/figure/touch-ups.h"

#include "base/each.h"
#include "base/gettext.h"
#include "scene/capture.h"

#define GAP         4.0
#define STUB_HEIGHT 18.0
#define STUB_GAP    20.0

/* Draws into an empty @scene, which gets the height of the stubs, and adds their spots. */
void
quo_figure_draw_stubs (const QuoFigureContent *self, QuoScene *scene, double room, GArray *spots)
{
  QuoNotation notation = self->notation;
  double x = 0, top = 0, link = quo_mark_text_size (&notation, QUO_FONT_BODY, _ ("Show")).x;
  char buffer[32];

  notation.scene = scene;
  quo_each (const guint, participant, self->hidden_lanes)
    {
      g_autofree char *text
        = g_strdup_printf (_ ("%s is hidden"), quo_trace_label (self->trace, *participant, buffer));
      double width = quo_mark_text_size (&notation, QUO_FONT_BODY, text).x + 2 * GAP + link;

      if (x > 0 && x + width > room)
        {
          x = 0;
          top += STUB_HEIGHT;
        }

      QuoFigureSpot spot = { QUO_SPOT_STUB, *QUO_MARK_OF_LANE (*participant),
                             quo_glyph_box (x, top, width, STUB_HEIGHT), g_intern_string (text) };

      quo_mark_text (&notation, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED),
                     quo_glyph_point (x, top + STUB_HEIGHT / 2), text);
      quo_mark_text (&notation, QUO_PEN (.style = QUO_STYLE_SELECTION),
                     quo_glyph_point (x + width - link, top + STUB_HEIGHT / 2), _ ("Show"));
      g_array_append_val (spots, spot);
      x += width + STUB_GAP;
    }
  quo_scene_mark_controls (scene, 0);
  quo_scene_set_size (scene, room, x > 0 ? top + STUB_HEIGHT + GAP : 0);
}
