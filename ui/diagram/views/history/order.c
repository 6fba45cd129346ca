/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The order of operations that proves a model, as a numbered point on each bar. */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "history/classroom/classroom.h"

#define ORDER_MAX    20000 /* operations of an order that is drawn */
#define NUMBERED_MAX 60    /* points that have numbers */
#define INSET        3.0   /* px from the ends of a bar */
#define APART        2.0
#define BELOW        15.0 /* px from the bars to a point that lies after its own */

typedef struct
{
  QuoBox bar;
  double earliest;
  double latest;
  guint position;   /* in the whole order, from 1 */
  gboolean is_late; /* it lies after the end of its bar */
} Point;

/* Whether each operation takes effect between its call and its response. */
gboolean
quo_history_order_is_in_real_time (const QuoHistoryFrame *frame)
{
  return quo_model_implies (frame->verdict->model, QUO_MODEL_LINEARIZABLE);
}

/* The order of a weaker model does not explain every read by the writes before it. */
gboolean
quo_history_has_serial_order (const QuoHistoryFrame *frame)
{
  const QuoVerdict *verdict = frame->verdict;

  return verdict != NULL && verdict->kind == QUO_VERDICT_HOLDS && verdict->n_order > 0
         && (quo_model_implies (verdict->model, QUO_MODEL_SEQUENTIAL)
             || quo_model_implies (verdict->model, QUO_MODEL_SERIALIZABLE));
}

/* The order is drawn when a person asks for the model, as an exercise does. A picture of few
 * operations shows its linearization points anyway. */
gboolean
quo_history_shows_order (const QuoHistoryFrame *frame)
{
  const QuoVerdict *verdict = frame->verdict;

  if (!quo_history_has_serial_order (frame))
    return FALSE;
  if (quo_history_is_classroom (frame->self->history))
    return verdict->n_order <= ORDER_MAX;
  if (frame->view->content.is_picture && frame->has_verbs)
    return frame->view->content.model > 0 || quo_history_order_is_in_real_time (frame);
  return frame->view->content.model > 0 && verdict->n_order <= ORDER_MAX;
}

/* Narrows each point to where it lies after all earlier points and before all later ones. */
static void
keep_order (GArray *points)
{
  Point *all = (gpointer) points->data;

  for (guint i = 1; i < points->len; i++)
    all[i].earliest = MAX (all[i].earliest, all[i - 1].earliest + APART);
  for (guint i = points->len; i-- > 1;)
    all[i - 1].latest = MIN (all[i - 1].latest, all[i].latest - APART);
}

/* Returns the x of a point. Points that share their range are spread over it. */
static double
place_point (const GArray *points, guint nth, double previous)
{
  const Point *all = (gconstpointer) points->data, *point = &all[nth];
  double from = MAX (point->earliest, previous), x = (from + point->latest) / 2;

  for (guint i = nth + 1; i < MIN (points->len, nth + NUMBERED_MAX); i++)
    x = MIN (x, from + (all[i].latest - from) / (i - nth + 2));
  if (point->is_late)
    return x;
  return CLAMP (x, point->bar.x + INSET, point->bar.x + MAX (point->bar.width - INSET, INSET));
}

static void
label_point (QuoHistoryFrame *frame, guint number, QuoPoint at)
{
  g_autofree char *text = g_strdup_printf ("%u", number);
  QuoLabel label
    = { .text = text, .style = QUO_STYLE_GOOD, .font = QUO_FONT_SMALL_STRONG, .is_bare = TRUE };
  float width = (float) quo_labels_width (frame->self->labels, &label);
  QuoLabelSpot spots[] = { { at.x + 5, at.y + 1 }, { at.x - width - 5, at.y + 1 } };

  quo_labels_add (frame->self->labels, QUO_HISTORY_PRIORITY_EDGE, &label, spots, 2, 0);
}

void
quo_history_draw_order (QuoHistoryFrame *frame)
{
  if (!quo_history_shows_order (frame))
    return;

  g_autoptr (GArray) points = g_array_new (FALSE, FALSE, sizeof (Point));
  gboolean is_real = quo_history_order_is_in_real_time (frame);
  double radius = frame->excerpt != NULL ? 4.5 : 3, previous = -G_MAXFLOAT, reached = -G_MAXFLOAT;

  for (guint32 i = 0; i < frame->verdict->n_order; i++)
    {
      Point point = { .position = i + 1 };

      if (!quo_history_bar (frame, frame->verdict->order[i], &point.bar))
        continue;
      point.earliest = point.bar.x + INSET;
      point.latest = point.bar.x + point.bar.width - INSET;
      /* An operation without a response may take effect after its bar has ended. */
      point.is_late = is_real && point.latest < reached
                      && quo_history_is_open (frame, frame->verdict->order[i]);
      if (point.is_late && frame->excerpt == NULL)
        continue;
      if (point.is_late)
        point.latest
          = quo_history_content_width (frame) - frame->view->viewport.x - QUO_HISTORY_MARGIN;
      reached = MAX (reached, point.earliest);
      g_array_append_val (points, point);
    }
  if (is_real)
    keep_order (points);
  for (guint i = 0; i < points->len; i++)
    {
      const QuoBox *bar = &g_array_index (points, Point, i).bar;
      double x = is_real ? place_point (points, i, previous) : bar->x + bar->width / 2;
      double y = bar->y + bar->height - frame->view->viewport.y;

      previous = x;
      if (x < frame->gutter || x > frame->view->viewport.width)
        continue;
      if (g_array_index (points, Point, i).is_late)
        {
          float end = bar->x + bar->width - (float) BELOW, low = (float) (y + BELOW);

          quo_scene_add_polyline (frame->scene,
                                  QUO_PEN (.style = QUO_STYLE_GOOD, .dash = QUO_DASH_DOTTED,
                                           .paint = QUO_PAINT_STROKE),
                                  (QuoPoint[]){
                                    { end, (float) y }, { end, low }, { (float) x, low } },
                                  3);
          y = low;
        }
      quo_scene_add_ellipse (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_GOOD, .paint = QUO_PAINT_FILL), x, y,
                             radius, radius);
      if (points->len <= NUMBERED_MAX)
        label_point (frame, g_array_index (points, Point, i).position,
                     (QuoPoint){ (float) x,
                                 bar->y + bar->height - (float) frame->view->viewport.y });
    }
}
