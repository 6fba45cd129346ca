/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The counts of routine messages in the time gutter. A click expands or collapses one. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/gettext.h"
#include "diagram/shared/axis/fold-outline.h"
#include "scene/capture.h"

#include <math.h>

/* Px. */
#define HEIGHT  20.0 /* with the largest font */
#define CHEVRON 14.0 /* the room before the text */
#define PADDING 5.0
#define INSET   3.0

static double
measure_height (const QuoSequenceFrame *frame)
{
  return fmin (round (1.5 * frame->track.notation.size), HEIGHT);
}

void
quo_sequence_add_counts (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  QuoFold *fold = frame->rows.fold;
  /* The times of its neighbours are higher than a row without a label. */
  double half = measure_height (frame) / 2 + INSET;

  if (fold == NULL || frame->gutter <= QUO_SEQUENCE_RIGHT_ROOM || !frame->has_labels)
    return;
  for (guint i = 0; i < quo_fold_n_rows (fold); i++)
    {
      const QuoFoldRow *row = quo_fold_row (fold, i);
      const QuoQuiet *quiet = row->kind == QUO_FOLD_QUIET ? quo_fold_quiet (fold, row) : NULL;

      if (quiet != NULL && quiet->first < self->key.end)
        quo_sequence_add_stop (self, (QuoStop){ QUO_STOP_COUNT, quiet->event,
                                                .at = MAX (quiet->from, self->key.content.from),
                                                .nth = i, .above = half, .below = half });
    }
}

static char *
format_count (const QuoSequenceFrame *frame, guint n, double room)
{
  /* Translators: a number of messages that are not drawn. There is room for about 8 characters. */
  g_autofree char *text = g_strdup_printf (ngettext ("%u more", "%u more", n), n);

  if (quo_glyph_width (frame->scene, frame->track.font, text) <= room)
    return g_steal_pointer (&text);
  return g_strdup_printf ("+%u", n);
}

void
quo_sequence_draw_count (QuoSequenceFrame *frame, const QuoStop *stop)
{
  QuoFold *fold = frame->rows.fold;
  const QuoFoldRow *row = quo_fold_row (fold, stop->nth);
  double height = measure_height (frame);
  QuoBox box = quo_glyph_box (INSET, stop->y - frame->view->viewport.y - height / 2,
                              frame->gutter - 2 * INSET, height);
  gboolean is_button = !frame->view->content.is_picture;
  guint64 id = quo_thing_id (QUO_THING_QUIET, row->event);
  QuoStyle style = frame->view->interaction.hovered == id ? QUO_STYLE_TEXT : QUO_STYLE_TEXT_MUTED;
  float x = box.x + 9, y = box.y + box.height / 2;
  QuoPoint right[] = { { x - 2, y - 4 }, { x + 2, y }, { x - 2, y + 4 } };
  QuoPoint down[] = { { x - 4, y - 2 }, { x, y + 2 }, { x + 4, y - 2 } };
  g_autofree char *title = quo_fold_quiet_text (fold, row, frame->n_past);
  g_autofree char *text = format_count (frame, quo_fold_quiet_size (fold, row, frame->n_past),
                                        box.width - PADDING - (is_button ? CHEVRON : INSET));

  quo_scene_begin_group (frame->scene, QUO_STYLE_HEAD, id, title);
  quo_glyph_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                       box, box.height / 2);
  if (is_button)
    {
      quo_scene_add_polyline (frame->scene, QUO_PEN (.style = style, .width = 1.5F),
                              quo_fold_quiet (fold, row)->is_open ? down : right, 3);
      quo_scene_mark_controls (frame->scene, quo_scene_get_n_items (frame->scene) - 1);
    }
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = style, .font = frame->track.font, .align = QUO_ALIGN_END),
                  box.x + box.width - PADDING, y, text);
  quo_scene_end_group (frame->scene);
}
