/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/clock-cell.h"

#include "diagram/shared/glyphs.h"
#include "diagram/shared/style/origin.h"

#define CORNER 4.0 /* px */

/* @number may be empty. */
void
quo_clock_cell_draw (QuoScene *scene,
                     QuoBox box,
                     QuoClockCellKind kind,
                     guint process,
                     QuoFont font,
                     const char *number)
{
  guint tint = quo_process_tint (process);
  QuoPen pen = { .style = QUO_STYLE_PANEL };
  QuoPen text = { .style = QUO_STYLE_TEXT_MUTED, .align = QUO_ALIGN_MIDDLE, .font = font };

  if (kind == QUO_CLOCK_CELL_INCREMENTED)
    {
      pen = (QuoPen){ .style = QUO_STYLE_PROCESS, .tint = tint, .paint = QUO_PAINT_SOFT };
      text.style = pen.style;
      text.tint = tint;
    }
  else if (kind == QUO_CLOCK_CELL_MERGED)
    {
      pen = (QuoPen){ .style = QUO_STYLE_EVENT, .tint = tint, .paint = QUO_PAINT_SOFT };
      text.style = QUO_STYLE_TEXT;
    }
  quo_glyph_rectangle (scene, &pen, box, CORNER);
  quo_glyph_text (scene, &text, box.x + box.width / 2.0, box.y + box.height / 2.0, number);
}
