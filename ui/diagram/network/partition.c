/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines between the groups of a partition, and the side on which a client belongs. */

#include "diagram/network/network-private.h"

#include "base/gettext.h"
#include "diagram/network/borders.h"

#include <math.h>

#define SIDES     48 /* directions in which a line between groups is sought */
#define NODES_MAX 400
#define CLEARANCE 6.0

/* Returns the width of the gap between @group and the other nodes, seen in the direction @angle. It is
 * negative if they overlap there. */
static double
measure_gap (QuoNetworkFrame *frame, guint group, double angle, double *ret_place)
{
  double c = cos (angle), d = sin (angle), inside = -G_MAXDOUBLE, outside = G_MAXDOUBLE;

  for (guint i = 0; i < frame->self->n_nodes; i++)
    {
      double x = 0, y = 0;

      quo_network_node_at (frame, i, &x, &y);
      if (quo_replay_group (frame->replay, i) == group)
        inside = MAX (inside, x * c + y * d);
      else
        outside = MIN (outside, x * c + y * d);
    }
  *ret_place = (inside + outside) / 2;
  return outside - inside;
}

/* Finds the straight line that best separates @group from the other nodes. Returns the width of the
 * gap. If that is less than @least, as on a ring of many nodes, it tries finer turns. */
static double
find_gap (QuoNetworkFrame *frame, guint group, double least, double *ret_angle, double *ret_place)
{
  double widest = -G_MAXDOUBLE, first = 0, step = 2 * G_PI / SIDES;

  for (guint pass = 0; pass < 2 && widest < least; pass++)
    {
      for (guint s = 0; s < SIDES; s++)
        {
          double place = 0, width = measure_gap (frame, group, first + step * s, &place);

          /* Ties go to the first direction, so that the picture does not jump. */
          if (width <= widest + 1e-6)
            continue;
          widest = width;
          *ret_angle = first + step * s;
          *ret_place = place;
        }
      first = *ret_angle - step;
      step *= 2.0 / SIDES;
    }
  return widest;
}

/* Finds a line for each group that a line can part from the others. Two groups share one. It finds
 * none if two groups would then seem to be on one side. */
void
quo_network_find_divides (QuoNetworkFrame *frame)
{
  guint n = frame->self->n_nodes, n_unparted = 0;

  if (!quo_replay_has_cuts (frame->replay) || n > NODES_MAX)
    return;
  for (guint i = 0; i < n; i++)
    frame->n_groups = MAX (frame->n_groups, quo_replay_group (frame->replay, i) + 1);
  for (guint group = 0; group < MIN (frame->n_groups, QUO_NETWORK_DIVIDES_MAX); group++)
    {
      double least = 2 * frame->radius + (frame->self->rumor != NULL ? 2 : 10);
      double angle = 0, place = 0, width = find_gap (frame, group, least, &angle, &place);
      gboolean is_repeated = frame->n_divides > 0 && fabs (frame->divides[0].place + place) < 0.01;

      if (width >= least && width < G_MAXFLOAT && !is_repeated)
        frame->divides[frame->n_divides++] = (QuoDivide){ group, cos (angle), sin (angle), place };
      n_unparted += width < least;
    }
  if (n_unparted + frame->n_groups - MIN (frame->n_groups, QUO_NETWORK_DIVIDES_MAX) > 1)
    frame->n_divides = 0;
}

/* Returns how much nearer @at is to a node of another group than to one of @group, px. */
static double
measure_strangers (const QuoNetworkFrame *frame, guint group, QuoPoint at)
{
  double own = G_MAXDOUBLE, other = G_MAXDOUBLE;

  for (guint node = 0; node < frame->self->n_nodes; node++)
    {
      double x = 0, y = 0;

      quo_network_node_at (frame, node, &x, &y);

      double *nearest = quo_replay_group (frame->replay, node) == group ? &own : &other;

      *nearest = MIN (*nearest, hypot (x - at.x, y - at.y));
    }
  return own < G_MAXDOUBLE ? MAX (own - other, 0) : 0;
}

/* Returns how far @box reaches into a side of the partition that is not that of @client, px. */
double
quo_network_trespass (const QuoNetworkFrame *frame, guint client, QuoBox box)
{
  if (frame->n_groups < 2)
    return 0;

  guint group = quo_replay_group (frame->replay, frame->self->n_nodes + client);
  QuoPoint middle = { box.x + box.width / 2, box.y + box.height / 2 };
  double depth = frame->n_divides == 0 ? measure_strangers (frame, group, middle) : 0;

  for (guint i = 0; i < frame->n_divides; i++)
    {
      const QuoDivide *divide = &frame->divides[i];
      double beyond = middle.x * divide->cos + middle.y * divide->sin - divide->place;
      double reach = (fabs (divide->cos) * box.width + fabs (divide->sin) * box.height) / 2;

      depth = MAX (depth, (divide->group == group ? beyond : -beyond) + reach + CLEARANCE);
    }
  return depth;
}

/* Narrows the range of t for which @start + t * @step is between @low and @high. */
static void
limit_range (double start, double step, double low, double high, double range[2])
{
  if (fabs (step) < 1e-9)
    return;
  range[0] = MAX (range[0], MIN ((low - start) / step, (high - start) / step));
  range[1] = MIN (range[1], MAX ((low - start) / step, (high - start) / step));
}

/* The line reaches beyond the nodes, as far as the view allows. */
static void
find_ends (const QuoNetworkFrame *frame, const QuoDivide *divide, QuoPoint ret_ends[2])
{
  double range[] = { G_MAXDOUBLE, -G_MAXDOUBLE };
  double x = divide->place * divide->cos, y = divide->place * divide->sin;

  for (guint node = 0; node < frame->self->n_nodes; node++)
    {
      double node_x = 0, node_y = 0;

      quo_network_node_at (frame, node, &node_x, &node_y);

      double along = node_y * divide->cos - node_x * divide->sin;

      range[0] = MIN (range[0], along - frame->radius - 40);
      range[1] = MAX (range[1], along + frame->radius + 40);
    }
  limit_range (x, -divide->sin, 6, frame->view->viewport.width - 6, range);
  limit_range (y, divide->cos, 6, frame->view->viewport.height - quo_network_foot (frame) - 4,
               range);
  for (guint i = 0; i < 2; i++)
    {
      double along = i == 0 ? range[0] : MAX (range[0], range[1]);

      ret_ends[i] = quo_glyph_point (x - along * divide->sin, y + along * divide->cos);
    }
}

/* Returns whether there was room for the label beside the line. */
static gboolean
label_divide (QuoNetworkFrame *frame, const QuoLabel *label, const QuoPoint ends[2])
{
  double width = quo_labels_width (frame->self->labels, label);
  double height = quo_labels_height (frame->self->labels, label->font);
  guint first = ends[1].x >= ends[0].x ? 1 : 0, n = 0;
  QuoLabelSpot spots[4 * 6];

  for (guint i = 0; i < 6; i++)
    {
      QuoPoint from = ends[(first + i) % 2], to = ends[(first + i + 1) % 2];
      guint inwards = i / 2;
      double x = from.x + 0.07 * inwards * (to.x - from.x);
      double y = from.y + 0.07 * inwards * (to.y - from.y);

      for (guint k = 0; k < 4; k++)
        spots[n++] = (QuoLabelSpot){ (float) (k % 2 == 0 ? x + 5 : x - width - 5),
                                     (float) (k < 2 ? y - height - 2 : y + 2) };
    }
  return quo_labels_try (frame->self->labels, label, spots, n);
}

/* Returns whether a delivered message is left out because its link is now cut. Its arrow would
 * seem to pass the cut. */
gboolean
quo_network_omit_if_cut (QuoNetworkFrame *frame, const QuoEvent *send, gboolean warns)
{
  if (!quo_replay_is_cut (frame->replay, send->node, send->to))
    return FALSE;
  if (warns)
    quo_network_omit (frame, _ ("Messages that crossed a link before it was cut are not drawn."));
  return TRUE;
}

/* Says since when links are cut. */
char *
quo_network_describe_cuts (QuoNetworkFrame *frame, gboolean is_partition)
{
  const QuoFaultSpan *span
    = quo_trace_fault_at (frame->self->index,
                          is_partition ? QUO_FAULTS_SPLITTING : QUO_FAULTS_BLOCKING, QUO_ANYBODY,
                          QUO_ANYBODY, quo_replay_position (frame->replay) - 1);
  g_autofree char *time = quo_mark_time (frame->self->run, span != NULL ? span->from : frame->time,
                                         10 * QUO_MILLISECOND);

  return g_strdup_printf (is_partition ? _ ("partitioned at %s") : _ ("link cut at %s"), time);
}

/* Draws the lines of a partition, and says since when links are cut. */
void
quo_network_draw_cuts (QuoNetworkFrame *frame)
{
  gboolean is_labelled = FALSE;

  if (frame->n_groups == 0)
    return;

  g_autofree char *text = quo_network_describe_cuts (frame, frame->n_groups > 1);
  QuoLabel label = { .text = text, .style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG };

  for (guint i = 0; i < frame->n_divides; i++)
    {
      QuoPoint ends[2];

      find_ends (frame, &frame->divides[i], ends);
      quo_scene_add_line (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_WARN, .dash = QUO_DASH_DASHED, .width = 2.4F,
                                   .title = text),
                          ends[0].x, ends[0].y, ends[1].x, ends[1].y);
      is_labelled = is_labelled || label_divide (frame, &label, ends);
    }
  if (frame->n_divides == 0 && frame->n_groups > 1)
    quo_network_draw_borders (frame, QUO_PEN (.style = QUO_STYLE_WARN, .dash = QUO_DASH_DASHED,
                                              .width = 2.4F, .title = text));
  if (!is_labelled)
    quo_network_write_note (frame, QUO_STYLE_WARN, text);
}

/* Names the network's own loss rate, and those that faults have set at the time shown. */
void
quo_network_write_losses (QuoNetworkFrame *frame)
{
  guint n = 0;
  const QuoFaultSpan *const *spans = quo_trace_faults (frame->self->index, &n);
  QuoFaultSpan usual
    = { QUO_FAULT_LOSS, .to = QUO_TIME_NEVER, .node = QUO_ANYBODY, .peer = QUO_ANYBODY,
        .amount = llround (1e6 * frame->self->config->network.base.loss) };

  for (guint i = 0; i <= n && frame->view->content.staging == NULL; i++)
    {
      const QuoFaultSpan *span = i < n ? spans[i] : &usual;

      if (span->kind != QUO_FAULT_LOSS || span->from > frame->time || span->to <= frame->time
          || span->amount <= 0)
        continue;

      g_autofree char *text = quo_fault_span_label (span, frame->self->trace);

      quo_network_write_note (frame, QUO_STYLE_WARN, text);
      if (span->node == QUO_ANYBODY)
        usual.amount = 0;
    }
}
