/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Coordinates and stamps within one frame of a space-time diagram. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/each.h"
#include "contract/card-part.h"
#include "trace/lookup.h"

#include <math.h>

#define TEXTS_MAX  6400  /* stamps that are kept */
#define OUTSIDE    24.0  /* px beyond the edge: where events outside an excerpt stand */
#define WRAP_WIDTH 150.0

/* Chooses the clocks that stamps omit. With a @projection, they also omit the entries of nodes that
 * have no lane in it. */
void
quo_space_hide (QuoSpaceTime        *self,
                guint                hidden,
                const QuoSpaceLanes *projection)
{
  hidden &= QUO_FIGURE_LAMPORT | QUO_FIGURE_VECTORS;
  if (hidden == self->hidden && projection == NULL && self->entries->len == 0)
    return;
  g_array_set_size (self->entries, 0);
  for (guint i = 0; projection != NULL && i < projection->n; i++)
    if (projection->participant_at[i] < quo_trace_n_nodes (self->trace))
      g_array_append_val (self->entries, projection->participant_at[i]);
  self->hidden = hidden;
  g_hash_table_remove_all (self->texts_of);
  g_hash_table_remove_all (self->vectors);
  g_array_set_size (self->offsets, 0);
}

/* A picture is laid out with small labels, and is scaled as a whole. So are cells. */
QuoNotation
quo_space_notation (QuoSpaceTime  *self,
                    const QuoView *view)
{
  QuoFont font = view->content.is_picture || self->n_cells > 0 || self->lanes.n > QUO_FEW_LIFELINES
                   ? QUO_FONT_SMALL : QUO_FONT_BODY;

  return (QuoNotation) { NULL, self->metrics, TRUE, quo_metrics_get_size (self->metrics, font) };
}

/* Whether the rows make room for values. */
gboolean
quo_space_has_chips (QuoSpaceTime  *self,
                     const QuoView *view,
                     const QuoRows *rows)
{
  const QuoStaging *staging = view->content.staging;

  if (staging != NULL && staging->parts != 0 &&
      (staging->parts & (QUO_CARD_VALUE | QUO_CARD_PENDING)) == 0)
    return FALSE;
  return self->chips->data->len > 0 && !quo_view_is_filtered (view) && !rows->is_to_scale &&
         !view->content.is_overview && quo_view_zoom (view) >= 0.7 &&
         quo_rows_count (rows) <= QUO_SPACE_EVENTS_MAX;
}

char *
quo_space_wrap (QuoSpaceTime *self,
                const char   *text)
{
  return quo_mark_wrap (&(QuoNotation) { .metrics = self->metrics, .size = 11 }, QUO_FONT_SMALL,
                        text, WRAP_WIDTH);
}

static double
excerpt_x (const QuoSpaceFrame *frame,
           guint32              event)
{
  const QuoSpaceExcerpt *excerpt = frame->excerpt;
  const QuoSpaceColumn *columns = (gconstpointer) excerpt->columns->data;
  guint n = quo_count_before (columns, excerpt->columns->len, sizeof *columns, (guint64) event + 1);
  QuoTrace *trace = frame->self->trace;
  QuoTime time = quo_trace_time (trace, event);

  if (event >= excerpt->to)
    return frame->view->viewport.width + OUTSIDE;
  /* A step that is not drawn stands with its effects. */
  if (n < excerpt->columns->len && quo_trace_time (trace, columns[n].event) == time
      && event >= excerpt->from && (n == 0 || quo_trace_time (trace, columns[n - 1].event) < time))
    return columns[n].x;
  return n > 0 ? columns[n - 1].x : frame->lanes->gutter - (event < excerpt->from ? OUTSIDE : 0);
}

/* Returns where @event stands, view px. */
double
quo_space_x (const QuoSpaceFrame *frame,
             guint32              event)
{
  if (frame->excerpt != NULL)
    return excerpt_x (frame, event);
  /* A timer or a disk write may have no row. It then stands between the rows, by its time. */
  if (!frame->rows.is_to_scale && frame->rows.fold == NULL &&
      !quo_stamps_is_visible (quo_trace_kind (frame->self->trace, event)))
    return quo_rows_time_y (&frame->rows, quo_trace_time (frame->self->trace, event))
           - frame->view->viewport.x;
  return quo_rows_event_y (&frame->rows, event) - frame->view->viewport.x;
}

/* Returns where @time stands, view px. In an excerpt, it moves evenly between the columns. */
double
quo_space_time_x (const QuoSpaceFrame *frame,
                  QuoTime              time)
{
  if (frame->excerpt == NULL)
    return quo_rows_time_y (&frame->rows, time) - frame->view->viewport.x;

  QuoTick from = { frame->lanes->gutter, frame->view->content.from };
  QuoTick to = { frame->right - OUTSIDE, frame->view->content.to };

  quo_each (const QuoSpaceColumn, column, frame->excerpt->columns)
    {
      QuoTick tick = { column->x, quo_trace_time (frame->self->trace, column->event) };

      *(tick.time <= time ? &from : &to) = tick;
      if (tick.time > time)
        break;
    }

  double share = (double) (time - from.time) / (double) MAX (to.time - from.time, 1);

  return from.at + CLAMP (share, 0, 1) * (to.at - from.at);
}

/* Whether the events of one lane from @first to @last are only the context of a lesson's step. */
gboolean
quo_space_is_context (const QuoSpaceFrame *frame,
                      guint32              first,
                      guint32              last)
{
  QuoTrace *trace = frame->self->trace;
  const QuoStaging *staging = frame->view->content.staging;

  if (staging == NULL || quo_trace_time (trace, first) > staging->from)
    return FALSE;
  for (guint32 i = first; i <= last; i++)
    if (quo_trace_node (trace, i) == quo_trace_node (trace, first) &&
        quo_relevance_level (frame->self->step.subject, i) == QUO_LEVEL_SUBJECT)
      return FALSE;
  return TRUE;
}

/* Returns "[2, 0, 1]". */
static char *
format_entries (QuoSpaceTime *self,
                const gint64 *counts)
{
  GString *text = g_string_new ("[");

  quo_each (const guint, node, self->entries)
    g_string_append_printf (text, "%s%" G_GINT64_FORMAT, text->len > 1 ? ", " : "", counts[*node]);
  return g_string_free (g_string_append_c (text, ']'), FALSE);
}

/**
 * quo_space_stamp_text:
 *
 * Returns: (transfer none) (nullable): how the event is stamped, "2 {A:2,B:1}" with a
 *   Lamport clock: NULL when it is not
 */
const char *
quo_space_stamp_text (QuoSpaceTime *self,
                      guint32       event)
{
  gint64 counts[QUO_STAMPS_PARTICIPANTS_MAX], lamport;
  gpointer key = GUINT_TO_POINTER (event);
  const char *known;

  if (g_hash_table_lookup_extended (self->texts_of, key, NULL, (gpointer *) &known))
    return known;
  if (g_hash_table_size (self->texts_of) > TEXTS_MAX)
    {
      g_hash_table_remove_all (self->texts_of);
      g_string_chunk_clear (self->stamp_texts);
    }
  g_autofree char *vector = NULL;
  if ((self->hidden & QUO_FIGURE_VECTORS) == 0 && quo_stamps_get (self->stamps, event, counts))
    vector = self->entries->len > 0 ? format_entries (self, counts)
                                    : quo_stamps_format (self->stamps, counts);
  const char *text = vector;
  g_autofree char *both = NULL;
  if ((self->hidden & QUO_FIGURE_LAMPORT) == 0 &&
      quo_stamps_lamport (self->stamps, event, &lamport))
    text = both = g_strdup_printf ("%" G_GINT64_FORMAT " %s", lamport,
                                   vector != NULL ? vector : "");
  const char *kept = text != NULL ? g_string_chunk_insert (self->stamp_texts, text) : NULL;
  g_hash_table_insert (self->texts_of, key, (gpointer) kept);
  return kept;
}

/* Asks for a place above or below an event, or beyond its stamp. */
void
quo_space_place_note (QuoSpaceFrame  *frame,
                      const QuoLabel *label,
                      guint32         event,
                      gboolean        is_notable)
{
  guint node = quo_trace_node (frame->self->trace, event);
  QuoPoint at = quo_glyph_point (quo_space_x (frame, event),
                                 quo_track_across (&frame->track, node));

  quo_track_label (&frame->track, label->is_optional ? QUO_PRIORITY_ROUTINE
                                  : is_notable ? QUO_PRIORITY_NOTABLE : QUO_PRIORITY_CRAMPED + 1,
                   *label, at,
                   4 + fmax (quo_track_reach (&frame->track, node, event, at.x),
                             frame->has_colors ? quo_space_disc (frame) : QUO_SPACE_DOT));
}
