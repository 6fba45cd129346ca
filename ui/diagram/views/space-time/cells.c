/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Vector clocks as rows of cells. Each process has one colour and one cell. */

#include "diagram/views/space-time/space-time-private.h"

#include "diagram/shared/clock-cell.h"
#include "trace/text/contents.h"

#include <math.h>
#include <string.h>

#define CELL_SHARE   0.72 /* of its height: the width of a cell */
#define CELL_PADDING 5.0  /* px beside the digits of a cell */
#define CORNER       4.0
#define CACHED_MAX   50000

/* Returns the clock of @event's node before the step that @event belongs to, and after @event.
 * A client has no clock. */
QuoSpaceVector
quo_space_vector (QuoSpaceTime *self, guint32 event)
{
  const QuoSpaceVector *known = g_hash_table_lookup (self->vectors, GUINT_TO_POINTER (event));
  QuoSpaceVector vector = { .node = quo_trace_node (self->trace, event) };

  if (known != NULL)
    return *known;
  if (vector.node >= self->n_cells)
    return vector;
  if (g_hash_table_size (self->vectors) > CACHED_MAX)
    g_hash_table_remove_all (self->vectors);

  guint32 step = MIN (quo_trace_step (self->trace, event), event);

  quo_stamps_read_clock (self->stamps, vector.node,
                         quo_trace_node (self->trace, step) == vector.node ? step : event,
                         self->n_cells, vector.before);
  quo_stamps_read_clock (self->stamps, vector.node, event + 1, self->n_cells, vector.after);

  g_autofree char *scalar = quo_stamps_scalar_text (self->stamps, event);

  if (scalar != NULL
      && ((self->hidden & QUO_FIGURE_LAMPORT) == 0 || quo_stamps_are_hybrid (self->stamps)))
    g_strlcpy (vector.scalar, scalar, sizeof vector.scalar);
  g_hash_table_insert (self->vectors, GUINT_TO_POINTER (event), g_memdup2 (&vector, sizeof vector));
  return vector;
}

gboolean
quo_space_vector_has_changed (const QuoSpaceVector *vector)
{
  return memcmp (vector->before, vector->after, sizeof vector->after) != 0;
}

/* Whether @event increments its process's own entry. */
gboolean
quo_space_is_tick (QuoSpaceTime *self, guint32 event)
{
  QuoSpaceVector vector = quo_space_vector (self, event);

  return vector.node < self->n_cells && vector.after[vector.node] > vector.before[vector.node];
}

/* Returns a vector without marked entries. */
QuoSpaceVector
quo_space_vector_plain (const gint64 *counts)
{
  QuoSpaceVector vector = { 0 };

  memcpy (vector.before, counts, sizeof vector.before);
  memcpy (vector.after, counts, sizeof vector.after);
  return vector;
}

/* Returns FALSE if the message carries no vector clock. */
gboolean
quo_space_message_vector (QuoSpaceTime *self, guint32 send, QuoSpaceVector *ret_vector)
{
  gint64 counts[QUO_SPACE_CELLS_MAX] = { 0 };
  QuoEvent event;

  quo_trace_read (self->trace, send, &event);
  if (quo_declaration_message (quo_trace_declaration (self->trace), event.what)->row_use
      != QUO_USE_STAMP)
    return FALSE;

  g_autofree gint64 *rows = quo_event_rows (&event);

  for (gsize i = 0; i < event.n_rows; i++)
    {
      const gint64 *row = &rows[i * event.row_width];

      if (row[0] >= 0 && row[0] < self->n_cells)
        counts[row[0]] = MAX (counts[row[0]], row[1]);
    }
  *ret_vector = quo_space_vector_plain (counts);
  return TRUE;
}

QuoFont
quo_space_cell_font (double size, gboolean is_strong)
{
  if (size > QUO_SPACE_CELL)
    return is_strong ? QUO_FONT_STRONG : QUO_FONT_BODY;
  return is_strong ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL;
}

double
quo_space_cell_width (QuoSpaceTime *self, gint64 count, double size)
{
  char text[24];

  g_snprintf (text, sizeof text, "%" G_GINT64_FORMAT, count);
  return fmax (CELL_SHARE * size,
               ceil (
                 quo_metrics_get_width (self->metrics, quo_space_cell_font (size, TRUE), 0, text))
                 + CELL_PADDING);
}

/* Returns the width of a vector whose cells are @size px high. */
double
quo_space_cells_width (QuoSpaceTime *self, const QuoSpaceVector *vector, double size)
{
  double width = 0;

  for (guint i = 0; i < self->n_cells; i++)
    width += quo_space_cell_width (self, vector->after[i], size);
  return width;
}

/* Only an entry that has grown has a cell of its own. */
void
quo_space_draw_entries (QuoSpaceFrame *frame,
                        const QuoSpaceVector *vector,
                        double x,
                        double y,
                        double size)
{
  for (guint i = 0; i < frame->self->n_cells; i++)
    {
      double width = quo_space_cell_width (frame->self, vector->after[i], size);
      QuoClockCellKind kind
        = i == vector->node ? QUO_CLOCK_CELL_INCREMENTED : QUO_CLOCK_CELL_MERGED;
      char number[24];

      g_snprintf (number, sizeof number, "%" G_GINT64_FORMAT, vector->after[i]);
      if (vector->after[i] > vector->before[i])
        quo_clock_cell_draw (frame->scene, quo_glyph_box (x, y - size / 2, width, size), kind, i,
                             quo_space_cell_font (size, TRUE), number);
      else
        quo_glyph_text (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT, .align = QUO_ALIGN_MIDDLE,
                                 .font = quo_space_cell_font (size, FALSE)),
                        x + width / 2, y, number);
      x += width;
    }
}

/* Draws a vector as one strip from @x on, centred on @y, and returns the x at which it ends. */
double
quo_space_draw_cells (QuoSpaceFrame *frame,
                      const QuoSpaceVector *vector,
                      double x,
                      double y,
                      double size)
{
  double width = quo_space_cells_width (frame->self, vector, size);

  quo_glyph_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_PANEL),
                       quo_glyph_box (x, y - size / 2, width, size), CORNER);
  quo_space_draw_entries (frame, vector, x, y, size);
  return x + width;
}
