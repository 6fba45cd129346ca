/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The legend of a sequence diagram, which explains the marks that were drawn. */

#include "diagram/views/sequence/sequence-private.h"

#include "diagram/shared/edit-controls.h"

/* Px. */
#define FIRST_LINE_ROOM 38.0 /* below the last row of a picture */
#define LINE            20.0

static gboolean
has_legend (QuoSequence *self, const QuoView *view)
{
  return quo_view_shows (view, QUO_FIGURE_LEGEND)
         && !quo_trace_declaration (self->trace)->has_free_text;
}

static QuoNotation
make_notation (const QuoSequenceFrame *frame)
{
  return (QuoNotation){ .metrics = frame->self->metrics, .size = 11 };
}

static double
find_right_edge (const QuoSequenceFrame *frame)
{
  return frame->view->viewport.width - frame->margin - QUO_SEQUENCE_RIGHT_ROOM;
}

static guint
take_line (const QuoSequenceFrame *frame, guint *keys)
{
  QuoNotation notation = make_notation (frame);
  guint line = quo_mark_legend_line (&notation, *keys, find_right_edge (frame) - frame->gutter);

  *keys &= ~line;
  return line;
}

guint
quo_sequence_count_legend_lines (const QuoSequenceFrame *frame, guint keys)
{
  guint n = 0;

  for (; keys != 0; n++)
    take_line (frame, &keys);
  return n;
}

/* Plain arrows alone need no explanation. */
static gboolean
needs_legend (const QuoSequenceFrame *frame, guint keys)
{
  return keys > QUO_LEGEND_REQUEST && frame->self->key.has_labels;
}

/* @labeler keeps labels off the legend. It may be NULL. */
static void
draw_lines (const QuoSequenceFrame *frame, guint keys, double y, QuoLabeler *labeler)
{
  QuoNotation measuring = make_notation (frame), notation = measuring;

  notation.scene = frame->scene;
  while (keys != 0)
    {
      guint line = take_line (frame, &keys);
      double width = quo_mark_legend (&measuring, line, (QuoPoint){ 0, 0 });
      QuoBox box = quo_glyph_box (find_right_edge (frame) - width, y, width, LINE);

      if (labeler != NULL)
        quo_labeler_block (labeler, &box);
      quo_mark_legend (&notation, line, (QuoPoint){ box.x, box.y + box.height / 2 });
      y += LINE;
    }
}

/* Returns the room that a picture needs below its rows, or 0 if it has no legend. */
double
quo_sequence_legend_room (QuoSequence *self, const QuoView *view)
{
  return has_legend (self, view) ? FIRST_LINE_ROOM + (MAX (self->n_legend_lines, 1) - 1) * LINE : 0;
}

/* Returns the room that an editable pane reserves for its legend, below the buttons of the lanes. */
double
quo_sequence_pane_foot (QuoSequence *self, const QuoView *view)
{
  return quo_view_has_edit_controls (view) && has_legend (self, view) ? 2 * LINE + 4 : 0;
}

/* Draws the legend at the bottom of the view, unless the lifelines reach into its place. */
void
quo_sequence_draw_legend (QuoSequenceFrame *frame)
{
  guint keys = frame->track.keys;
  double height = 4 + quo_sequence_count_legend_lines (frame, keys) * LINE;
  double y = frame->view->viewport.height - height;
  gboolean has_room
    = frame->bottom <= y - 4 || height <= quo_sequence_pane_foot (frame->self, frame->view);

  if (has_legend (frame->self, frame->view) && needs_legend (frame, keys) && has_room)
    draw_lines (frame, keys, y, frame->self->key.is_slanted ? frame->self->labeler : NULL);
}

/* Draws the legend of @keys from the top of the frame's scene, and returns its height. */
double
quo_sequence_draw_legend_alone (const QuoSequenceFrame *frame, guint keys)
{
  if (!needs_legend (frame, keys))
    return 0;
  draw_lines (frame, keys, 0, NULL);
  return quo_sequence_count_legend_lines (frame, keys) * LINE;
}
