/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A run beside another one: what both have is pale, and a line shows where they part. */

#include "canvas/parts.h"
#include "diagram/diagram-problems.h"
#include "trace/text/difference.h"

#include <glib/gi18n-lib.h>

/* The line keeps off the words of an action that comes at the same time, px. */
#define CLEARANCE 4

typedef struct
{
  QuoRun *compared; /* the run in the other pane; or NULL */
  QuoTime parting;  /* of the two; QUO_TIME_NEVER: they are the same */
} Comparison;

static void
clear (gpointer part)
{
  g_clear_pointer (&((Comparison *) part)->compared, quo_run_unref);
}

QUO_DEFINE_PRIVATE_PART (Comparison, get_pair, NULL, clear)

/* Whether @event belongs to an operation with a wrong result. */
static gboolean
is_wrong (QuoCanvas *self, guint32 event)
{
  QuoTrace *trace = quo_canvas_trace (self);
  const QuoProblems *problems
    = quo_diagram_problems (quo_canvas_peek_diagram (self), quo_canvas_view (self));

  for (guint i = 0; i < quo_problems_count (problems); i++)
    {
      const QuoProblem *problem = quo_problems_nth (problems, i);

      if (event == problem->event || event == problem->invoke || event == problem->reply)
        return TRUE;
      if (problem->invoke != QUO_NO_EVENT
          && (event == quo_trace_peer (trace, problem->invoke)
              || quo_trace_cause (trace, event) == problem->invoke))
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_in_both (guint64 thing, gpointer user_data)
{
  QuoCanvas *self = user_data;

  return quo_thing_kind (thing) == QUO_THING_EVENT && thing != quo_canvas_selected (self)
         && !is_wrong (self, (guint32) quo_thing_index (thing))
         && quo_trace_find_twin (quo_canvas_trace (self), (guint32) quo_thing_index (thing),
                                 quo_run_trace (get_pair (self)->compared))
              != QUO_NO_EVENT;
}

/* Returns the lower edge of the lanes, below which a diagram may have cards. */
static double
find_lanes_end (QuoCanvas *self, double top)
{
  QuoScene *drawn = quo_canvas_peek_scene (self);
  double end = top;

  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    {
      QuoThing kind = quo_thing_kind (quo_scene_get_id (drawn, i));
      QuoBox box = quo_scene_get_bounds (drawn, i);

      if (kind == QUO_THING_EVENT || kind == QUO_THING_OPERATION || kind == QUO_THING_PARTICIPANT)
        end = MAX (end, box.y + box.height);
    }
  return MIN (end, quo_canvas_view (self)->viewport.height);
}

/* Whether a diagram that shows only a part of the run begins after the first difference. */
static gboolean
is_before_axis (QuoCanvas *self)
{
  QuoStrip strip = { 0 };

  return quo_canvas_diagram_class (self)->fills
         && quo_diagram_strip (quo_canvas_peek_diagram (self), quo_canvas_view (self),
                               get_pair (self)->parting + 1, 0, &strip)
         && strip.from <= strip.head;
}

/* Draws a line across the view at @y, with a gap for each text that it would strike through. */
static void
draw_between_texts (QuoCanvas *self, const QuoPen *pen, double y)
{
  QuoScene *drawn = quo_canvas_peek_scene (self);
  guint n = quo_scene_get_n_items (drawn);

  for (double x = 0; x < quo_canvas_view (self)->viewport.width;)
    {
      double from = quo_canvas_view (self)->viewport.width, to = from;

      for (guint i = 0; i < n; i++)
        {
          QuoBox box = quo_scene_get_bounds (drawn, i);

          if (quo_scene_get_primitive (drawn, i) == QUO_PRIMITIVE_TEXT && box.y < y
              && y < box.y + box.height && box.x + box.width > x && box.x < from)
            {
              from = box.x;
              to = box.x + box.width + 2;
            }
        }
      if (from - 2 > x)
        quo_scene_add_line (drawn, pen, x, y, from - 2, y);
      x = to;
    }
}

static void
mark_differences (QuoCanvas *self)
{
  QuoScene *drawn = quo_canvas_peek_scene (self);
  const QuoView *view = quo_canvas_view (self);
  const QuoPen line = { .style = QUO_STYLE_WARN, .width = 2 };
  QuoPen text = { .style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG, .plate = TRUE };
  QuoStrip strip = { 0 };

  if (get_pair (self)->compared == NULL || quo_canvas_peek_diagram (self) == NULL
      || view->viewport.width <= 0)
    return;
  quo_scene_fade (drawn, is_in_both, self);
  if (get_pair (self)->parting == QUO_TIME_NEVER || is_before_axis (self)
      || !quo_diagram_strip (quo_canvas_peek_diagram (self), view, get_pair (self)->parting, 0,
                             &strip))
    return;

  double place = strip.from + CLEARANCE - (strip.is_sideways ? view->viewport.x : view->viewport.y);

  if (place < strip.head || place > (strip.is_sideways ? view->viewport.width : view->viewport.height))
    return;
  quo_scene_set_layer (drawn, QUO_LAYER_OVERLAY);
  if (strip.is_sideways)
    quo_scene_add_line (drawn, &line, place, strip.axis, place,
                        find_lanes_end (self, strip.axis));
  else
    draw_between_texts (self, &line, place);
  text.align = strip.is_sideways ? QUO_ALIGN_START : QUO_ALIGN_END;
  quo_scene_add_text (drawn, &text, strip.is_sideways ? place + 6 : view->viewport.width - 8,
                      strip.is_sideways ? strip.axis + 14 : place - 6, _ ("first difference"));
}

/**
 * quo_canvas_compare:
 * @other: (nullable): the run that stands beside; %NULL ends the comparison
 * @parting: until when both are the same, ns; %QUO_TIME_NEVER when they never differ
 * @is_fixed: whether messages and lifelines stay where they are when they are dragged
 */
void
quo_canvas_compare (QuoCanvas *self,
                          QuoRun *other,
                          QuoTime parting,
                          gboolean is_fixed)
{
  G_GNUC_UNUSED g_autoptr (QuoRun) old = get_pair (self)->compared;
  QuoTime split = other != NULL && parting != QUO_TIME_NEVER ? parting : 0;

  get_pair (self)->compared = other != NULL ? quo_run_ref (other) : NULL;
  get_pair (self)->parting = parting;
  quo_canvas_set_fixed (self, is_fixed);
  /* The counts above the first difference must not include what differs. */
  if (quo_canvas_view (self)->content.split != split)
    {
      quo_canvas_edit_view (self)->content.split = split;
      quo_canvas_lay_out (self, TRUE);
    }
  quo_canvas_invalidate (self);
}

const QuoOverlay quo_comparison_overlay = { .mark = mark_differences };
