/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The reason for the verdict on an exercise: numbered arrows between the bars, and a sentence for
 * each of them below the lanes. The sentences of a long cycle can take the place of the lanes. */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/wrap.h"
#include "diagram/views/history/arrow-routes.h"

#include <math.h>

#define BADGE     9.0 /* radius */
#define INDENT    26.0
#define GAP       5.0 /* between two paragraphs */
#define LINES_MAX 8

/* Nobody could follow more arrows, and routing them is slow. The sentences then stand alone. */
#define ARROWS_MAX 16

/* The top of the next paragraph, in view px. Without a scene, the list is only measured. */
typedef struct
{
  const QuoHistoryFrame *frame;
  QuoScene *scene;
  double y;
} ArgumentList;

static const QuoRefutation *
find_refutation (const QuoHistoryFrame *frame)
{
  return frame->verdict != NULL && frame->explanation != NULL ? frame->explanation->refutation
                                                              : NULL;
}

gboolean
quo_history_has_argument (const QuoHistoryFrame *frame)
{
  return find_refutation (frame) != NULL;
}

/* Whether the argument has too many arrows to draw. */
gboolean
quo_history_has_long_argument (const QuoHistoryFrame *frame)
{
  guint n = 0;

  if (!quo_history_has_argument (frame))
    return FALSE;
  quo_each (const QuoProofCase, each, find_refutation (frame)->cases)
    n += each->n_cycle;
  return n > ARROWS_MAX;
}

static QuoStyle
style_of_case (const QuoHistoryFrame *frame, guint nth)
{
  const QuoStyle styles[QUO_CASES_MAX] = { frame->wrong, QUO_STYLE_INFO, QUO_STYLE_TEXT };

  g_assert (nth < QUO_CASES_MAX);
  return styles[nth];
}

static void
draw_badge (QuoScene *scene, QuoStyle style, QuoPoint at, guint number)
{
  quo_scene_add_ellipse (scene, QUO_PEN (.style = style, .paint = QUO_PAINT_FILL), at.x, at.y,
                         BADGE, BADGE);
  quo_scene_add_printf (scene,
                        QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG,
                                 .align = QUO_ALIGN_MIDDLE),
                        at.x, at.y + 4, "%u", number);
}

static double
line_height (const QuoHistoryFrame *frame)
{
  return quo_metrics_get_height (frame->self->metrics, QUO_FONT_BODY, 0) + 3;
}

static void
add_paragraph (ArgumentList *self, const QuoPen *pen, double indent, const char *text)
{
  double x = QUO_HISTORY_MARGIN + indent, line = line_height (self->frame);
  double width = MAX (self->frame->width - x - QUO_HISTORY_MARGIN, 100);
  guint n = 0;
  g_auto (GStrv) lines
    = quo_wrap_text (self->frame->self->metrics, pen->font, text, width, LINES_MAX, &n);

  for (guint i = 0; i < n && self->scene != NULL; i++)
    quo_wrap_line (self->scene, pen, lines[i],
                   (QuoPoint){ (float) x, (float) (self->y + (i + 0.72) * line) }, width);
  self->y += n * line + GAP;
}

static void
add_case (ArgumentList *self, const QuoProofCase *each, QuoStyle style, guint *number)
{
  gboolean has_arrows = !quo_history_has_long_argument (self->frame);

  if (each->heading != NULL)
    add_paragraph (self, QUO_PEN (.style = style, .font = QUO_FONT_STRONG), 0, each->heading);
  for (guint i = 0; i < each->arrows->len; i++)
    {
      const QuoProofArrow *arrow = &g_array_index (each->arrows, QuoProofArrow, i);
      g_autofree char *ends
        = quo_classroom_join_operations (self->frame->self->history,
                                         (guint32[]){ arrow->from, arrow->to }, 2);

      if (i < each->n_cycle)
        {
          QuoPoint at = { (float) (QUO_HISTORY_MARGIN + BADGE),
                          (float) (self->y + line_height (self->frame) / 2) };
          g_autofree char *text = has_arrows
                                    ? g_strdup (arrow->sentence)
                                    : g_strdup_printf (_ ("%s: %s"), ends, arrow->sentence);

          ++*number;
          if (self->scene != NULL)
            draw_badge (self->scene, style, at, *number);
          add_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT), INDENT, text);
        }
      else if (arrow->sentence != NULL)
        {
          g_autofree char *text
            = g_strdup_printf (_ ("Supporting step %s: %s"), ends, arrow->sentence);

          add_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED), INDENT, text);
        }
    }
}

/* Returns the orders that show a weak model to hold, or NULL. They are derived once. */
static char **
find_process_orders (const QuoHistoryFrame *frame)
{
  QuoHistoryDiagram *self = frame->self;

  if (frame->verdict == NULL || frame->verdict->kind != QUO_VERDICT_HOLDS
      || quo_run_trace (self->run) != NULL)
    return NULL;
  if (self->ordered_model != frame->verdict->model + 1)
    {
      g_strfreev (self->process_orders);
      self->process_orders = quo_describe_process_orders (self->history, frame->verdict->model);
      self->ordered_model = frame->verdict->model + 1;
    }
  return self->process_orders;
}

static void
add_list (ArgumentList *self)
{
  const QuoRefutation *refutation = find_refutation (self->frame);
  char **orders = find_process_orders (self->frame);
  const QuoPen *strong = QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG);
  guint number = 0;

  for (guint i = 0; orders != NULL && orders[i] != NULL; i++)
    add_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT), 0, orders[i]);
  if (refutation == NULL)
    return;
  for (guint i = 0; i < refutation->cases->len; i++)
    add_case (self, &g_array_index (refutation->cases, QuoProofCase, i),
              style_of_case (self->frame, i), &number);
  add_paragraph (self, strong, 0, refutation->conclusion);
}

/* Returns the px that the sentences take. */
double
quo_history_argument_height (const QuoHistoryFrame *frame)
{
  ArgumentList list = { frame };

  add_list (&list);
  return list.y > 0 ? ceil (list.y) + GAP : 0;
}

void
quo_history_draw_argument (QuoHistoryFrame *frame)
{
  double above = frame->shows_cycle ? frame->axis_y : frame->lanes_end + frame->legend_height;
  double top = above + GAP - frame->view->viewport.y;

  if (frame->argument_height > 0)
    add_list (&(ArgumentList){ frame, frame->scene, top });
}

static gboolean
find_bar (const QuoHistoryFrame *frame, guint32 operation, QuoBox *ret_box)
{
  if (!quo_history_bar (frame, operation, ret_box))
    return FALSE;
  ret_box->y -= (float) frame->view->viewport.y;
  return TRUE;
}

static void
label_arrow (QuoHistoryFrame *frame, const char *text, QuoStyle style, QuoPoint at)
{
  QuoLabel label = { .text = text, .style = style, .font = QUO_FONT_SMALL, .is_optional = TRUE };
  float width = (float) quo_labels_width (frame->self->labels, &label);
  float height = (float) quo_labels_height (frame->self->labels, label.font);
  float reach = (float) BADGE + 3;
  float right = at.x + reach, left = at.x - reach - width, middle = at.x - width / 2;
  float above = at.y - reach - height, below = at.y + reach, level = at.y - height / 2;
  QuoLabelSpot spots[] = {
    { right, level },     { left, level },     { middle, above },    { middle, below },
    { right, above + 8 }, { left, above + 8 }, { right, below - 8 }, { left, below - 8 },
  };

  quo_labels_add (frame->self->labels, QUO_HISTORY_PRIORITY_EDGE, &label, spots,
                  G_N_ELEMENTS (spots), 0);
}

typedef struct
{
  const QuoProofArrow *arrow;
  QuoStyle style;
  guint number;
} NumberedArrow;

/* Adds the arrows whose ends are both drawn to @routes, and returns them. */
static GArray *
list_arrows (const QuoHistoryFrame *frame, QuoArrowRoutes *routes)
{
  const GArray *cases = find_refutation (frame)->cases;
  GArray *arrows = g_array_new (FALSE, FALSE, sizeof (NumberedArrow));
  guint number = 0;

  for (guint i = 0; i < cases->len; i++)
    for (guint k = 0; k < g_array_index (cases, QuoProofCase, i).n_cycle; k++)
      {
        NumberedArrow each
          = { &g_array_index (g_array_index (cases, QuoProofCase, i).arrows, QuoProofArrow, k),
              style_of_case (frame, i), ++number };
        QuoBox from, to;

        if (!find_bar (frame, each.arrow->from, &from) || !find_bar (frame, each.arrow->to, &to))
          continue;
        quo_arrow_routes_add (routes, &from, &to);
        g_array_append_val (arrows, each);
      }
  return arrows;
}

/* Draws the cycle of each case. */
void
quo_history_draw_cycles (QuoHistoryFrame *frame)
{
  if (quo_history_has_long_argument (frame))
    return;

  double top = frame->axis_y + frame->axis_height;
  QuoBox area
    = { (float) (frame->gutter - frame->view->viewport.x), (float) (top - frame->view->viewport.y),
        (float) (quo_history_content_width (frame) - frame->gutter),
        (float) (frame->lanes_end - top) };
  g_autoptr (QuoArrowRoutes) routes = quo_arrow_routes_new (&area, frame->lane_height);
  QuoBox box;

  for (guint i = 0; frame->excerpt != NULL && i < frame->excerpt->bars->len; i++)
    if (find_bar (frame, g_array_index (frame->excerpt->bars, QuoExcerptBar, i).operation, &box))
      quo_arrow_routes_avoid (routes, &box);

  g_autoptr (GArray) arrows = list_arrows (frame, routes);

  quo_arrow_routes_choose (routes);
  for (guint i = 0; i < arrows->len; i++)
    {
      const NumberedArrow *each = &g_array_index (arrows, NumberedArrow, i);

      quo_scene_add_curve (frame->scene,
                           QUO_PEN (.style = each->style, .width = 1.8F, .head = QUO_HEAD_FILLED,
                                    .title = each->arrow->sentence,
                                    .dash
                                    = each->arrow->is_supposed ? QUO_DASH_DASHED : QUO_DASH_SOLID),
                           quo_arrow_routes_curve (routes, i));
      quo_arrow_routes_block (routes, i, frame->self->labeler);
    }
  for (guint i = 0; i < arrows->len; i++)
    {
      const NumberedArrow *each = &g_array_index (arrows, NumberedArrow, i);
      QuoPoint at = quo_arrow_routes_anchor (routes, i);

      draw_badge (frame->scene, each->style, at, each->number);
      quo_labeler_block (frame->self->labeler,
                         &(QuoBox){ at.x - (float) BADGE, at.y - (float) BADGE, (float) (2 * BADGE),
                                    (float) (2 * BADGE) });
      label_arrow (frame, each->arrow->label, each->style, at);
    }
}
