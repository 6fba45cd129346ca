/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The names above the lifelines of a sequence diagram. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/gettext.h"
#include "diagram/shared/held-value.h"

#include <math.h>
#include <string.h>

/* In narrower columns, only some names are written, px. */
#define NAMED_SPACING    40.0
#define HEIGHT_MIN       34.0
#define SLIDE_HEIGHT_MIN 24.0
#define VALUE_LINE       14.0
#define MEASURED_MAX     100 /* names */
#define KEYS_MAX         256 /* of a node that are compared with the next node's */

/* Returns n if only every nth column has room for its name. */
static guint
head_step (QuoSequence *self, double spacing)
{
  char buffer[32];

  if (spacing >= NAMED_SPACING || self->n == 0)
    return 1;
  const char *label = quo_trace_label (self->trace, self->participant_at[self->n - 1], buffer);
  double width = quo_metrics_get_width (self->metrics, QUO_FONT_SMALL_STRONG, 0, label) + 10;

  return (guint) MAX (ceil (MIN (width, 80) / spacing), 1);
}

/* Returns the name of @participant in lines of @room px. A long one gets a smaller font first. */
static char *
wrap_name (QuoSequence *self, guint participant, double room, QuoNotation *ret_notation)
{
  char buffer[32];
  const char *name = quo_trace_label (self->trace, participant, buffer);
  gboolean fits = room >= NAMED_SPACING
                  && quo_metrics_get_width (self->metrics, QUO_FONT_STRONG, 0, name) <= room;

  const char *written
    = self->sketch != NULL ? self->sketch->lanes[self->column_of[participant]].name : NULL;

  *ret_notation = (QuoNotation){ .metrics = self->metrics, .size = 13 };
  if (written != NULL && quo_mark_text_size (ret_notation, QUO_FONT_STRONG, written).x <= room)
    return g_strdup (written);
  ret_notation->size = fits ? 13 : 11;
  return quo_mark_wrap (ret_notation, QUO_FONT_STRONG, name, room);
}

double
quo_sequence_head_height (QuoSequence *self, const QuoView *view)
{
  double spacing = quo_sequence_column_width (self, view), height = 0;
  double room = spacing * head_step (self, spacing) - 6;
  QuoNotation notation;

  for (guint c = 0; c < MIN (self->n, MEASURED_MAX); c++)
    {
      g_autofree char *name = wrap_name (self, self->participant_at[c], room, &notation);

      height = fmax (height, quo_mark_text_size (&notation, QUO_FONT_STRONG, name).y);
    }
  if (view->content.is_revealed)
    return fmax (height + 4, SLIDE_HEIGHT_MIN);
  return fmax (height + 4
                 + (quo_held_value_has_room (self->trace, &(QuoView){ 0 }) ? VALUE_LINE : 0),
               HEIGHT_MIN);
}

/* @value is what the node stores at the time shown, or NULL. */
static void
draw_head (QuoSequenceFrame *frame, guint participant, double room, const char *value)
{
  QuoSequence *self = frame->self;
  guint n_nodes = quo_trace_n_nodes (self->trace);
  QuoNotation notation;
  char buffer[32];
  g_autofree char *name = wrap_name (self, participant, room, &notation);
  double x = quo_track_across (&frame->track, participant);
  double text = fmax (quo_mark_text_size (&notation, QUO_FONT_STRONG, name).x,
                      value != NULL ? quo_glyph_width (frame->scene, QUO_FONT_SMALL, value) : 0);
  double width = fmin (text + 20, room + 4);
  QuoPen pen
    = { .style = quo_view_emphasizes (frame->view, participant) ? QUO_STYLE_ACCENT : QUO_STYLE_HEAD,
        .paint = QUO_PAINT_WASH };

  /* A name that spans several columns can be wider than the margin after the last one. */
  if (room > frame->spacing && x + text / 2 > frame->view->viewport.width)
    return;
  if (value != NULL)
    width = fmax (width, quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, value) + 6);
  notation.scene = frame->scene;
  quo_scene_begin_group (frame->scene, QUO_STYLE_HEAD,
                         quo_thing_id (QUO_THING_PARTICIPANT, participant),
                         quo_trace_label (self->trace, participant, buffer));
  quo_scene_add_rectangle (frame->scene, &pen, x - width / 2, 1, width, frame->head - 2, 2);
  pen = (QuoPen){ .style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG, .align = QUO_ALIGN_MIDDLE };
  if (participant >= n_nodes)
    pen.tint = quo_writers_client_tint (self->writers, participant - n_nodes);
  quo_mark_text (&notation, &pen,
                 quo_glyph_point (x,
                                  (frame->head + self->head_top - (value != NULL ? VALUE_LINE : 0))
                                    / 2),
                 name);
  quo_scene_end_group (frame->scene);
  pen.font = QUO_FONT_SMALL;
  if (value != NULL)
    quo_scene_add_text (frame->scene, &pen, x, frame->head - 5, value);
}

/* Whether the store of any node in sight has a value for the key yet. */
static gboolean
holds_any (QuoSequenceFrame *frame, const QuoHeldValue *held)
{
  QuoSequence *self = frame->self;

  for (guint c = frame->column_from; held->field >= 0 && c < frame->column_to; c++)
    {
      guint node = self->participant_at[c];
      const QuoTable *table = node < quo_trace_n_nodes (self->trace)
                                ? quo_replay_table (self->replay, node, (guint) held->field)
                                : NULL;

      if (table != NULL && quo_table_get (table, held->key) != NULL)
        return TRUE;
    }
  return FALSE;
}

/* If no operation selects the key, prefers one on which two replicas differ. */
static void
prefer_difference (QuoSequence *self, QuoHeldValue *held)
{
  guint n = quo_trace_n_nodes (self->trace), n_invokes = 0;

  quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n_invokes);
  for (guint node = 0; held->field >= 0 && n_invokes == 0 && node < n; node++)
    {
      guint next = (node + 1) % n;
      const QuoTable *own = quo_replay_table (self->replay, node, (guint) held->field);
      const QuoTable *other = quo_replay_table (self->replay, next, (guint) held->field);

      if (own == NULL || other == NULL || quo_replay_life (self->replay, node) == QUO_LIFE_DOWN
          || quo_replay_life (self->replay, next) == QUO_LIFE_DOWN)
        continue;
      for (guint i = 0; i < MIN (quo_table_n_rows (own), KEYS_MAX); i++)
        {
          gint64 key = 0;
          const gint64 *row = quo_table_nth (own, i, &key), *copy = quo_table_get (other, key);

          if (copy == NULL || copy[0] != row[0])
            {
              held->key = key;
              return;
            }
        }
    }
}

/* Above the chips of a pane, a bare value would read as the lifeline's first one. */
static char *
describe_held_value (QuoSequenceFrame *frame, QuoHeldValue *held, guint node, double room)
{
  QuoSequence *self = frame->self;
  g_autofree char *value
    = quo_held_value_fit_whole (held, self->replay, node, self->metrics, QUO_FONT_SMALL, room);

  if (value == NULL || !frame->track.has_chips || frame->view->content.is_picture)
    return g_steal_pointer (&value);

  g_autofree char *current = g_strconcat (_ ("Now"), C_ ("after a name", ": "), value, NULL);

  return quo_glyph_width (frame->scene, QUO_FONT_SMALL, current) <= room
           ? g_steal_pointer (&current)
           : g_steal_pointer (&value);
}

/* Draws the strip with the names, which stays at the top. */
void
quo_sequence_draw_heads (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView named = quo_track_names_view (&frame->track), *view = &named;
  guint every = head_step (self, frame->spacing);
  gboolean are_chips_in_sight = frame->track.has_chips && view->viewport.y <= 0
                                && frame->now <= view->viewport.height
                                && !view->content.hides_future;
  /* One drawing serves several slides, so a value in its head would become outdated. */
  gboolean has_values = !are_chips_in_sight && !view->content.is_revealed
                        && frame->spacing >= NAMED_SPACING
                        && quo_held_value_has_room (self->trace, view);
  QuoHeldValue held = { .field = -1 };

  if (has_values)
    quo_held_value_look (&held, self->run, self->replay, view);
  if (quo_view_ends_at_time (view))
    prefer_difference (self, &held);
  if (view->content.hides_future)
    has_values = holds_any (frame, &held);
  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                           0, 0, view->viewport.width, frame->head, 0);
  quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD), 0, frame->head,
                      view->viewport.width, frame->head);
  for (guint c = frame->column_from; c < frame->column_to; c++)
    {
      guint participant = self->participant_at[c];
      double room = frame->spacing * every - 6;
      g_autofree char *value = NULL;

      if (c % every != 0)
        continue;
      if (has_values && participant < quo_trace_n_nodes (self->trace))
        value = describe_held_value (frame, &held, participant, room);
      draw_head (frame, participant, room, value);
    }
}
