/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The disc of a node that spreads updates. Its colour is the round in which it was informed or, if
 * there are rival versions, the one that it holds. If it has lost the update, only its rim has that
 * colour. */

#include "diagram/views/network/graph/rumor.h"

#include "base/gettext.h"
#include "trace/text/describe.h"

#include <math.h>

/* In px. */
#define VALUE_RADIUS 24.0 /* from which a disc states its value among rivals */
#define SMALL_TEXT   11.0
#define OUTLINE      1.2F /* of a disc without a colour */
#define RIM          2.5  /* between a remark and the edge of its disc */

static guint
find_version_tint (const QuoNetworkView *network, const QuoHolding *holding)
{
  return quo_writers_update_tint (network->writers,
                                  network->rumor->holdings->versions->pdata[holding->version]);
}

QuoPen
quo_rumor_fill (const QuoNetworkView *network, const QuoHolding *holding)
{
  if (quo_holdings_have_rivals (network->rumor->holdings))
    return (QuoPen){ QUO_STYLE_VALUE, find_version_tint (network, holding), QUO_PAINT_FILL };
  return (QuoPen){ QUO_STYLE_ROUND, quo_rounds_shade (network->rounds, holding->round),
                   QUO_PAINT_FILL };
}

/* Returns the pen of the arrow that brought @holding. */
QuoPen
quo_rumor_stroke (const QuoNetworkView *network, const QuoHolding *holding)
{
  if (quo_holdings_have_rivals (network->rumor->holdings))
    return (QuoPen){ QUO_STYLE_MESSAGE, find_version_tint (network, holding) };
  return (QuoPen){ QUO_STYLE_TEXT, .opacity = 0.8F };
}

static double
ring_radius (double radius)
{
  return radius + CLAMP (radius / 7, 2.5, 4.5);
}

/* Draws the ring around an origin of @radius px. */
void
quo_rumor_mark_origin (QuoScene *scene, QuoPoint at, double radius)
{
  quo_scene_add_ellipse (scene,
                         QUO_PEN (.style = QUO_STYLE_TEXT, .paint = QUO_PAINT_STROKE,
                                  .width = 1.6F),
                         at.x, at.y, ring_radius (radius), ring_radius (radius));
}

static gboolean
is_origin (const QuoHolding *holding)
{
  return holding != NULL && holding->send == QUO_NO_EVENT;
}

/* Returns where arrows begin and end, px from the centre of @node. */
double
quo_rumor_outer_radius (const QuoNetworkFrame *frame, guint node)
{
  return is_origin (quo_holdings_latest (frame->self->rumor->holdings, node))
           ? ring_radius (frame->radius)
           : frame->radius;
}

static void
draw_lost (QuoNetworkFrame *frame, const QuoHolding *lost, QuoPoint at)
{
  QuoPen pen = quo_rumor_fill (frame->self, lost);
  double width = fmax (frame->radius / 8, RIM), r = frame->radius + OUTLINE / 2 - width / 2;

  pen.paint = QUO_PAINT_STROKE;
  pen.width = (float) width;
  quo_scene_add_ellipse (frame->scene, &pen, at.x, at.y, r, r);
}

/* Returns the pen of the texts on the disc. */
static QuoPen
draw_shape (QuoNetworkFrame *frame, guint node, const QuoNodeState *state, QuoPoint at)
{
  const QuoHolding *holding = state->holding;
  const QuoHolding *latest = quo_holdings_latest (frame->self->rumor->holdings, node);
  QuoPen pen = { .style = QUO_STYLE_NODE, .width = OUTLINE },
         text = { .style = QUO_STYLE_TEXT_MUTED };
  double r = frame->radius;

  if (holding != NULL)
    {
      pen = quo_rumor_fill (frame->self, holding);
      text = pen.style == QUO_STYLE_VALUE
               ? (QuoPen){ pen.style, pen.tint }
               : (QuoPen){ quo_rounds_text_style (frame->self->rounds, holding->round) };
    }
  else if (state->life != QUO_LIFE_UP)
    pen.style = state->life == QUO_LIFE_DOWN ? QUO_STYLE_NODE_DOWN : QUO_STYLE_NODE_PAUSED;
  if (state->is_spreading)
    quo_scene_add_ellipse (frame->scene, QUO_PEN (pen.style, pen.tint, pen.paint, .opacity = 0.3F),
                           at.x, at.y, 1.22 * r + 2, 1.22 * r + 2);
  quo_scene_add_ellipse (frame->scene, &pen, at.x, at.y, r, r);
  if (latest != holding)
    draw_lost (frame, latest, at);
  if (is_origin (latest))
    quo_rumor_mark_origin (frame->scene, at, r);
  return text;
}

/* The dot has a rim in the colour of the page, which sets it off from the disc. */
static void
draw_replaced (QuoNetworkFrame *frame, const QuoHolding *replaced, QuoPoint at)
{
  QuoPen pen = quo_rumor_fill (frame->self, replaced);
  double size = MAX (0.24 * frame->radius, MIN (0.5 * frame->radius, 3)),
         away = 0.76 * frame->radius;

  quo_scene_add_ellipse (frame->scene, QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                         at.x - away, at.y - away, size + 1.5, size + 1.5);
  quo_scene_add_ellipse (frame->scene, &pen, at.x - away, at.y - away, size, size);
}

/* Lists what a disc says below its name, as far as it has room. */
static void
list_remarks (const QuoNetworkFrame *frame, guint node, const QuoNodeState *state, GPtrArray *lines)
{
  const QuoHolding *holding = state->holding;
  gboolean has_rivals = quo_holdings_have_rivals (frame->self->rumor->holdings);
  /* A lesson has no legend that could name the value. */
  gboolean states_value = frame->view->content.staging != NULL
                            ? frame->radius >= QUO_NETWORK_FULL_RADIUS
                            : has_rivals && frame->radius >= VALUE_RADIUS;

  if (holding != NULL && states_value)
    {
      char *value = quo_held_value_text (&frame->held, frame->replay, node, FALSE);

      if (value != NULL)
        g_ptr_array_add (lines, value);
    }
  if (frame->radius < QUO_RUMOR_LARGE_RADIUS)
    return;
  if (state->life == QUO_LIFE_DOWN)
    g_ptr_array_add (lines, g_strdup (state->stop_name));
  else if (is_origin (holding))
    g_ptr_array_add (lines, g_strdup (C_ ("of an update", "origin")));
  else if (holding != NULL)
    g_ptr_array_add (lines, g_strdup_printf (_ ("round %u"), holding->round));
}

static void
write_line (QuoScene *scene, const QuoPen *pen, QuoPoint at, const char *text)
{
  quo_scene_add_text (scene, pen, at.x, at.y + 0.36 * pen->size, text);
}

/* The lines of a disc: its name, and below it the remarks. */
typedef struct
{
  double radius;
  double name_size; /* 0 if it has no name */
  double size;      /* of a remark */
  GPtrArray *remarks;
} DiscLines;

/* Returns the middle of the name, px below the centre. */
static double
find_name_y (const DiscLines *lines)
{
  return -0.6 * lines->size * lines->remarks->len;
}

static double
find_remark_y (const DiscLines *lines, guint nth)
{
  return find_name_y (lines) + 0.6 * (lines->name_size + lines->size) + 1.2 * lines->size * nth;
}

/* Returns the width of the disc at the outer edge of the letters of a remark. */
static double
measure_room (const DiscLines *lines, guint nth)
{
  double radius = lines->radius - RIM, y = fabs (find_remark_y (lines, nth)) + 0.36 * lines->size;

  return 2 * sqrt (fmax (radius * radius - y * y, 0));
}

static gboolean
has_room (const DiscLines *lines, QuoMetrics *metrics)
{
  for (guint i = 0; i < lines->remarks->len; i++)
    if (quo_metrics_get_width (metrics, QUO_FONT_BODY, lines->size, lines->remarks->pdata[i])
        > measure_room (lines, i))
      return FALSE;
  return TRUE;
}

/* Remarks shrink, and then the value stands alone. */
static void
fit_remarks (DiscLines *lines, QuoMetrics *metrics)
{
  while (lines->size > SMALL_TEXT && !has_room (lines, metrics))
    lines->size--;
  if (lines->remarks->len > 1 && !has_room (lines, metrics))
    g_ptr_array_set_size (lines->remarks, 1);
}

static void
write_texts (QuoNetworkFrame *frame, guint node, const QuoNodeState *state, QuoPen pen, QuoPoint at)
{
  QuoNetworkView *network = frame->self;
  QuoDiscNames names = network->rumor->names;
  g_autoptr (GPtrArray) remarks = g_ptr_array_new_with_free_func (g_free);
  double r = frame->radius;
  DiscLines lines = { r, .size = MAX (floor (r / 3), SMALL_TEXT), .remarks = remarks };
  char buffer[32];
  const char *name = quo_trace_label (network->trace, node, buffer) + names.prefix;

  list_remarks (frame, node, state, remarks);
  /* Among dots, zooming in makes room for names. */
  if (frame->has_names)
    lines.name_size = names.size > 0 ? names.size : SMALL_TEXT;
  fit_remarks (&lines, network->metrics);
  pen.align = QUO_ALIGN_MIDDLE;
  if (frame->has_names)
    {
      double bold
        = quo_metrics_get_width (network->metrics, QUO_FONT_STRONG, lines.name_size, name);

      pen.font = bold <= 2 * r - 3 - r / 6 ? QUO_FONT_STRONG : QUO_FONT_BODY;
      pen.size = (float) lines.name_size;
      write_line (frame->scene, &pen, quo_glyph_point (at.x, at.y + find_name_y (&lines)), name);
    }
  pen.font = QUO_FONT_BODY;
  pen.size = (float) lines.size;
  for (guint i = 0; i < remarks->len; i++)
    {
      g_autofree char *fitted = quo_metrics_fit (network->metrics, pen.font, lines.size,
                                                 remarks->pdata[i], measure_room (&lines, i));

      write_line (frame->scene, &pen, quo_glyph_point (at.x, at.y + find_remark_y (&lines, i)),
                  fitted);
    }
}

void
quo_rumor_draw_disc (QuoNetworkFrame *frame, guint node, const QuoNodeState *state, QuoPoint at)
{
  const QuoHolding *replaced
    = state->holding != NULL ? quo_holdings_replaced (frame->self->rumor->holdings, state->holding)
                             : NULL;
  QuoPen text = draw_shape (frame, node, state, at);

  if (replaced != NULL)
    draw_replaced (frame, replaced, at);
  write_texts (frame, node, state, text, at);
}
