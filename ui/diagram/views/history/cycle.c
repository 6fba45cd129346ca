/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws a cycle of transactions clockwise, in two columns, with a list of its dependencies. */

#include "diagram/views/history/history-private.h"

#include "base/gettext.h"
#include "check/explain/version-order.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"

#define PADDING        16.0
#define LANE           44.0 /* beside the columns, for edges */
#define CARD_WIDTH_MAX 270.0
#define LEGEND_ROW     28.0
#define COLUMN_GAP     130.0
#define PILL_WIDTH     34.0
#define PILL_HEIGHT    20.0
#define LINE           17.0
#define LIST_WIDTH     310.0
#define WIDE           860.0 /* the list fits beside the cycle */
#define ROOMY          520.0 /* labels fit between the columns */
#define N_ROWS_MAX     5
#define N_LINES_MAX    6

static const struct
{
  const char *id;
  const char *name;
  QuoStyle style;
  guint tint;
} looks[] = {
  [QUO_EDGE_SESSION] = { "so", N_ ("session order"), QUO_STYLE_SOLID, 4 },
  [QUO_EDGE_REAL_TIME] = { "rt", N_ ("real-time order"), QUO_STYLE_SOLID, 1 },
  [QUO_EDGE_WR] = { "wr", N_ ("read dependency"), QUO_STYLE_SOLID, 2 },
  [QUO_EDGE_WW] = { "ww", N_ ("write dependency"), QUO_STYLE_SOLID, 8 },
  [QUO_EDGE_RW] = { "rw", N_ ("anti-dependency"), QUO_STYLE_BAD, 0 },
};

/* The size of the cards, px. */
typedef struct
{
  double size; /* of their text */
  double header;
  double row;
  double gap;   /* between two rows of cards */
  guint n_rows; /* the most steps on a card */
} Sizes;

/* A picture takes the first that fits its height. */
static const Sizes all_sizes[] = {
  { 17, 48, 44, 96, N_ROWS_MAX }, { 15, 40, 34, 72, N_ROWS_MAX }, { 13, 32, 28, 60, N_ROWS_MAX },
  { 13, 28, 24, 50, 3 },          { 12, 24, 20, 42, 2 },
};
static const Sizes *const natural_sizes = &all_sizes[2];

typedef struct
{
  QuoBox box;
  guint32 steps[N_ROWS_MAX];
  guint n_rows;
  guint n_hidden;
  double row_end; /* the bottom of the tallest card beside it */
} Card;

typedef struct
{
  QuoHistoryFrame *frame;
  QuoScene *scene; /* NULL while measuring */
  QuoMetrics *metrics;
  const Sizes *sizes; /* NULL: only the list fits */
  guint n;
  Card cards[QUO_HISTORY_CYCLE_MAX];
  QuoBox panel;
  QuoBox list;
  double legend_y;
  double needed; /* the width of a card in which no step is shortened */
} Cycle;

static const QuoDependency *
dependency_at (const Cycle *self, guint nth)
{
  return &g_array_index (self->frame->explanation->dependencies, QuoDependency, nth % self->n);
}

/* A long transaction shows the steps on the cycle, and its first others. */
static void
choose_steps (Cycle *self, guint nth, Card *card)
{
  const QuoDependency *out = dependency_at (self, nth);
  guint32 in = dependency_at (self, nth + self->n - 1)->to_step;
  guint32 n = quo_count_steps (self->frame->self->history, out->edge.from);
  guint n_others = n <= self->sizes->n_rows ? n : MAX (self->sizes->n_rows, 3) - 3;

  for (guint32 i = 0; i < n; i++)
    {
      gboolean is_needed = i == in || i == out->from_step;

      if (is_needed || n_others > 0)
        card->steps[card->n_rows++] = i;
      n_others -= !is_needed && n_others > 0;
    }
  for (guint row = 0; row < card->n_rows; row++)
    {
      g_autofree char *text
        = quo_describe_step (self->frame->self->history, out->edge.from, card->steps[row]);
      double width = quo_metrics_get_width (self->metrics, QUO_FONT_BODY, self->sizes->size, text);

      self->needed = MAX (self->needed, width + 27);
    }
  card->n_hidden = n - card->n_rows;
  card->box.height
    = (float) (self->sizes->header + (card->n_rows + (card->n_hidden > 0)) * self->sizes->row + 4);
}

/* T1 is at the top left. With an odd number of cards, the bottom one is centred. */
static double
place_cards (Cycle *self)
{
  double room = self->panel.width - 2 * (PADDING + LANE);
  double gap = self->panel.width >= WIDE    ? 1.6 * COLUMN_GAP
               : self->panel.width >= ROOMY ? COLUMN_GAP
                                            : PILL_WIDTH + 30;
  double most = MAX (CARD_WIDTH_MAX * MAX (self->sizes->size / 13, 1), self->needed);
  double width = CLAMP ((room - gap) / 2, 40, most);
  double spread = MIN (room - width, width + 2 * COLUMN_GAP);
  double left = self->panel.x + (self->panel.width - spread - width) / 2;
  double y = self->panel.y + PADDING;

  for (guint row = 0; row < (self->n + 1) / 2; row++)
    {
      Card *pair[] = { &self->cards[(self->n - row) % self->n], &self->cards[row + 1] };
      double end = y + MAX (pair[0]->box.height, pair[1]->box.height);

      for (guint i = 0; i < G_N_ELEMENTS (pair); i++)
        {
          pair[i]->box.x = (float) (left + spread * (pair[0] == pair[1] ? 0.5 : i));
          pair[i]->box.y = (float) y;
          pair[i]->box.width = (float) width;
          pair[i]->row_end = end;
        }
      y = end + self->sizes->gap;
    }

  return self->n == 2       ? y + 3 * LINE - PADDING
         : self->n % 2 == 0 ? y - PADDING
                            : y - self->sizes->gap + PADDING;
}

/* Returns the baseline of the line after the text. */
static double
add_paragraph (const Cycle *self, const QuoPen *pen, const char *text, QuoBox first)
{
  double scale = pen->size > 0 ? pen->size / quo_metrics_get_size (self->metrics, pen->font) : 1;
  g_auto (GStrv) lines
    = quo_wrap_strictly (self->metrics, pen->font, text, first.width / scale, (guint) first.height);
  double y = first.y;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      if (self->scene != NULL)
        quo_scene_add_text (self->scene, pen, first.x, y, lines[i]);
      y += LINE;
    }

  return y;
}

/* The box for add_paragraph(). */
static QuoBox
lines_at (double x, double baseline, double width, guint n_lines_max)
{
  return (QuoBox){ (float) x, (float) baseline, (float) MAX (width, 20), (float) n_lines_max };
}

static void
add_pill (const Cycle *self, QuoEdgeKind kind, double x, double y)
{
  if (self->scene == NULL)
    return;
  quo_scene_add_rectangle (self->scene,
                           QUO_PEN (.style = looks[kind].style, .tint = looks[kind].tint,
                                    .paint = QUO_PAINT_FILL),
                           x - PILL_WIDTH / 2, y - PILL_HEIGHT / 2, PILL_WIDTH, PILL_HEIGHT,
                           PILL_HEIGHT / 2);
  quo_scene_add_text (self->scene,
                      QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG,
                               .align = QUO_ALIGN_MIDDLE),
                      x, y + 4, looks[kind].id);
}

/* Says why a missed write is the later one, which the cards do not show. Returns the bottom. */
static double
add_version_orders (const Cycle *self)
{
  QuoHistoryFrame *frame = self->frame;
  double y = self->legend_y;

  if (!frame->view->content.is_picture || quo_view_shows (frame->view, QUO_FIGURE_CARDS))
    return y;
  for (guint i = 0; i < self->n; i++)
    {
      g_autofree char *text
        = quo_explain_version_order (frame->self->history, frame->verdict->model,
                                     dependency_at (self, i));

      if (text != NULL)
        y = add_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT), text,
                           lines_at (self->panel.x + PADDING, y + LINE,
                                     self->panel.width - 2 * PADDING, 3))
            - LINE + 4;
    }
  return y;
}

/* Names the kinds of edge in the cycle. Returns the bottom of the legend. */
static double
add_legend (const Cycle *self)
{
  double top = add_version_orders (self);
  double left = self->panel.x + PADDING, x = left, y = top + PILL_HEIGHT;
  guint kinds = 0;

  if (!quo_view_shows (self->frame->view, QUO_FIGURE_LEGEND))
    return top;
  for (guint i = 0; i < self->n; i++)
    kinds |= 1U << dependency_at (self, i)->edge.kind;
  for (QuoEdgeKind kind = 0; kind < QUO_N_EDGE_KINDS; kind++)
    {
      const char *name = _ (looks[kind].name);
      double width
        = PILL_WIDTH + 8 + quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, name);

      if ((kinds & 1U << kind) == 0)
        continue;
      if (x > left && x + width > left + self->panel.width - 2 * PADDING)
        {
          x = left;
          y += LEGEND_ROW;
        }
      add_pill (self, kind, x + PILL_WIDTH / 2, y);
      add_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), name,
                     lines_at (x + PILL_WIDTH + 8, y + 4, width, 1));
      x += width + 2 * PADDING;
    }

  return y + PILL_HEIGHT;
}

static char *
name_transaction (const Cycle *self, guint nth)
{
  guint32 operation = g_array_index (self->frame->explanation->transactions, guint32, nth);

  return quo_name_transaction (self->frame->self->history, operation, nth);
}

static char *
describe_transaction (const Cycle *self, guint nth)
{
  guint32 operation = g_array_index (self->frame->explanation->transactions, guint32, nth);
  g_autofree char *source = quo_describe_source (self->frame->self->history, operation);
  g_autofree char *steps = quo_describe_steps (self->frame->self->history, operation);
  g_autofree char *name = name_transaction (self, nth);

  return g_strdup_printf ("%s (%s): %s", name, source, steps);
}

/* Lists why each transaction precedes the next, and then the transactions beside the cycle.
 * Returns the bottom of the list. */
static double
add_list (const Cycle *self)
{
  double x = self->list.x + PADDING, width = self->list.width - 2 * PADDING;
  double indent = PILL_WIDTH + 10, y = self->list.y + PADDING + 12;
  const GArray *transactions = self->frame->explanation->transactions;
  const QuoPen *strong = QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG);

  y = add_paragraph (self, strong, _ ("Dependency cycle"), lines_at (x, y, width, 2)) + 12;
  for (guint i = 0; i < self->n; i++)
    {
      const QuoDependency *each = dependency_at (self, i);
      g_autofree char *from = name_transaction (self, each->from);
      g_autofree char *to = name_transaction (self, each->to);
      g_autofree char *title = g_strdup_printf (each->is_assumed ? _ ("%s is assumed to precede %s")
                                                                 : _ ("%s must precede %s"),
                                                from, to);

      add_pill (self, each->edge.kind, x + PILL_WIDTH / 2, y - 4);
      y = add_paragraph (self, strong, title, lines_at (x + indent, y, width - indent, 2));
      y = add_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT), each->sentence,
                         lines_at (x + indent, y + 1, width - indent, N_LINES_MAX))
          + 12;
    }

  y = add_paragraph (self, strong, self->frame->explanation->conclusion,
                     lines_at (x, y, width, N_LINES_MAX));
  for (guint i = self->n; i < transactions->len; i++)
    {
      g_autofree char *text = describe_transaction (self, i);

      y = add_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT, .title = text), text,
                         lines_at (x, y + 6, width, N_LINES_MAX));
    }

  return y;
}

/* A line for each dependency, for a cycle whose cards do not fit. Returns the bottom. */
static double
add_lines (const Cycle *self)
{
  double x = self->panel.x + PADDING, y = self->panel.y + PADDING + 12;

  for (guint i = 0; i < self->n; i++)
    {
      const QuoDependency *each = dependency_at (self, i);
      g_autofree char *from = name_transaction (self, each->from);
      g_autofree char *to = name_transaction (self, each->to);
      g_autofree char *text = g_strdup_printf ("%s → %s: %s", from, to, each->sentence);

      add_pill (self, each->edge.kind, x + PILL_WIDTH / 2, y - 4);
      y = add_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT), text,
                         lines_at (x + PILL_WIDTH + 10, y,
                                   self->panel.width - 2 * PADDING - PILL_WIDTH - 10, 2))
          + 10;
    }
  return y - 10;
}

/* Lays the cycle out from @top, with its cards @offset px lower. Returns the height. */
static double
lay_out_with (Cycle *self, const Sizes *sizes, double top, double offset)
{
  QuoHistoryFrame *frame = self->frame;
  double width = frame->width - 2 * QUO_HISTORY_MARGIN, gap = QUO_HISTORY_MARGIN / 2;
  gboolean has_list = sizes != NULL && quo_view_shows (frame->view, QUO_FIGURE_CARDS);

  *self = (Cycle){
    .frame = frame,
    .metrics = frame->self->metrics,
    .sizes = sizes,
    .n = quo_history_cycle_length (frame),
    .panel = { QUO_HISTORY_MARGIN, (float) (top + offset) },
  };
  for (guint i = 0; sizes != NULL && i < self->n; i++)
    choose_steps (self, i, &self->cards[i]);

  gboolean is_wide
    = has_list
      && width >= MAX (WIDE, 2 * (self->needed + PADDING + LANE) + COLUMN_GAP + LIST_WIDTH + gap);

  self->panel.width = (float) (width - is_wide * (LIST_WIDTH + gap));
  self->legend_y = (sizes != NULL ? place_cards (self) : add_lines (self)) + offset;
  if (sizes != NULL)
    self->panel.y = (float) top;
  self->panel.height = (float) (add_legend (self) - top);
  if (!has_list)
    return self->panel.height;
  self->list = is_wide ? (QuoBox){ (float) (QUO_HISTORY_MARGIN + width - LIST_WIDTH), (float) top,
                                   LIST_WIDTH, 0 }
                       : (QuoBox){ QUO_HISTORY_MARGIN, (float) (top + self->panel.height + gap),
                                   (float) width, 0 };
  self->list.height = (float) (add_list (self) - self->list.y);
  if (is_wide)
    {
      self->legend_y += MAX (self->list.height - self->panel.height, 0);
      self->panel.height = self->list.height = MAX (self->panel.height, self->list.height);
    }

  return self->list.y + self->list.height - top;
}

/* Takes the largest cards that fit into @room px, and centres them. Returns the height. */
static double
lay_out (Cycle *self, QuoHistoryFrame *frame, double top, double room)
{
  self->frame = frame;
  if (room <= 0)
    return lay_out_with (self, natural_sizes, top, 0);
  for (guint i = 0; i <= G_N_ELEMENTS (all_sizes); i++)
    {
      const Sizes *sizes = i < G_N_ELEMENTS (all_sizes) ? &all_sizes[i] : NULL;
      double height = lay_out_with (self, sizes, top, 0);

      if (sizes == NULL
          || (height <= room + 1
              && (sizes >= natural_sizes || self->needed <= self->cards[0].box.width + 1)))
        return lay_out_with (self, sizes, top, MAX (room - height, 0) / 2);
    }
  g_assert_not_reached ();
}

static double
step_y (const Cycle *self, const Card *card, guint32 step)
{
  for (guint i = 0; i < card->n_rows; i++)
    if (card->steps[i] == step)
      return card->box.y + self->sizes->header + i * self->sizes->row + (self->sizes->row - 4) / 2;

  return card->box.y + self->sizes->header / 2;
}

static void
draw_step (const Cycle *self, guint nth, guint32 step)
{
  const QuoDependency *in = dependency_at (self, nth + self->n - 1);
  const QuoDependency *out = dependency_at (self, nth);
  const QuoBox *box = &self->cards[nth].box;
  gboolean is_missed = (in->edge.kind == QUO_EDGE_RW && in->to_step == step)
                       || (out->edge.kind == QUO_EDGE_RW && out->from_step == step);
  double y = step_y (self, &self->cards[nth], step);
  g_autofree char *text = quo_describe_step (self->frame->self->history, out->edge.from, step);

  if (in->to_step == step || out->from_step == step)
    quo_scene_add_rectangle (self->scene,
                             QUO_PEN (.style = is_missed ? QUO_STYLE_BAD : QUO_STYLE_TEXT_MUTED,
                                      .paint = QUO_PAINT_FILL, .opacity = 0.12F),
                             box->x + 6, y - (self->sizes->row - 4) / 2, box->width - 12,
                             self->sizes->row - 4, 4);
  add_paragraph (self,
                 QUO_PEN (.style = QUO_STYLE_TEXT, .size = (float) self->sizes->size,
                          .title = text),
                 text, lines_at (box->x + 12, y + 0.36 * self->sizes->size, box->width - 24, 1));
}

static void
draw_card (const Cycle *self, guint nth)
{
  const Card *card = &self->cards[nth];
  const QuoBox *box = &card->box;
  guint32 operation = dependency_at (self, nth)->edge.from;
  guint64 id = quo_history_thing (self->frame, operation);
  g_autofree char *name = name_transaction (self, nth);
  g_autofree char *source = quo_describe_source (self->frame->self->history, operation);
  g_autofree char *title = describe_transaction (self, nth);
  g_autofree char *more = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u more operation",
                                                        "%u more operations", card->n_hidden),
                                           card->n_hidden);
  double baseline = box->y + self->sizes->header / 2 + 0.36 * self->sizes->size;
  QuoPen muted = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL };

  quo_scene_begin_group (self->scene, QUO_STYLE_CLIENT, id, title);
  quo_scene_add_rectangle (self->scene, QUO_PEN (.style = QUO_STYLE_CLIENT), box->x, box->y,
                           box->width, box->height, 8);
  if (quo_history_find_selected (self->frame) == operation)
    quo_scene_add_rectangle (self->scene,
                             QUO_PEN (.style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_STROKE),
                             box->x - 3, box->y - 3, box->width + 6, box->height + 6, 10);
  add_paragraph (self,
                 QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG,
                          .size = (float) self->sizes->size),
                 name, lines_at (box->x + 12, baseline, box->width - 72, 1));
  for (guint i = 0; i < card->n_rows; i++)
    draw_step (self, nth, card->steps[i]);
  if (card->n_hidden > 0)
    add_paragraph (self, &muted, more,
                   lines_at (box->x + 12, box->y + box->height - self->sizes->row / 2,
                             box->width - 24, 1));
  muted.align = QUO_ALIGN_END;
  add_paragraph (self, &muted, source,
                 lines_at (box->x + box->width - 10, baseline, box->width - 52, 1));
  quo_scene_end_group (self->scene);
}

static char *
label_of (const Cycle *self, const QuoDependency *dependency)
{
  g_autofree char *key = quo_history_key_text (self->frame->self->history, dependency->edge.key);
  g_autofree char *from = name_transaction (self, dependency->from);
  g_autofree char *to = name_transaction (self, dependency->to);

  if (dependency->is_assumed)
    return g_strdup_printf (_ ("assumed order of writes to %s"), key);
  if (dependency->edge.kind == QUO_EDGE_WW)
    return g_strdup_printf (_ ("%s wrote %s after %s"), to, key, from);
  if (dependency->edge.kind == QUO_EDGE_WR)
    return g_strdup_printf (_ ("%s read %s’s write to %s"), to, from, key);
  if (dependency->edge.kind == QUO_EDGE_RW)
    return g_strdup_printf (_ ("%s missed %s’s write to %s"), from, to, key);

  return g_strdup (dependency->sentence);
}

typedef struct
{
  QuoPoint points[6];
  guint n;
  QuoPoint pill;
  QuoBox label;
  QuoAlign align;
} Route;

static void
add_point (Route *route, double x, double y)
{
  route->points[route->n++] = (QuoPoint){ (float) x, (float) y };
}

/* An edge crosses the gap between the columns at the top and the bottom. */
static void
route_across (const QuoBox *from, const QuoBox *to, double y1, double y2, Route *route)
{
  double x1 = from->x < to->x ? from->x + from->width : from->x;
  double x2 = from->x < to->x ? to->x - 2 : to->x + to->width + 2;
  double middle = (x1 + x2) / 2;

  add_point (route, x1, y1);
  if (y1 != y2)
    {
      add_point (route, middle, y1);
      add_point (route, middle, y2);
    }
  add_point (route, x2, y2);
  route->pill = (QuoPoint){ (float) middle, (float) (y1 + y2) / 2 };
  route->label = lines_at (middle, MAX (y1, y2) + PILL_HEIGHT + 6, ABS (x2 - x1) - 16, 3);
  route->align = QUO_ALIGN_MIDDLE;
}

/* The other edges run beside the columns: down on the right, and up on the left. */
static void
route_edge (const Cycle *self, guint nth, Route *route)
{
  const Card *from = &self->cards[nth], *to = &self->cards[(nth + 1) % self->n];
  const QuoDependency *dependency = dependency_at (self, nth);
  double y1 = step_y (self, from, dependency->from_step),
         y2 = step_y (self, to, dependency->to_step);
  double offset = nth % 2 == 0 ? LANE - 8 : LANE - 20;
  double left = self->cards[0].box.x - offset;
  double right = self->cards[1].box.x + self->cards[1].box.width + offset;
  gboolean is_down = nth <= self->n / 2;
  double x = is_down ? right : left, y = MIN (from->row_end, to->row_end) + self->sizes->gap / 2;

  if (nth == 0 || (self->n > 2 && 2 * nth == self->n))
    {
      route_across (&from->box, &to->box, y1, y2, route);
      return;
    }
  /* An edge may leave a card where the previous one arrives. */
  if (nth > 1 && dependency_at (self, nth - 1)->to_step == dependency->from_step)
    y1 += is_down ? 8 : -8;
  add_point (route, from->box.x + (is_down ? from->box.width : 0), y1);
  add_point (route, x, y1);
  route->pill = (QuoPoint){ (float) x, (float) y };
  route->label = lines_at (x + (is_down ? -1 : 1) * (PILL_WIDTH / 2 + 8), y, from->box.width, 2);
  route->align = is_down ? QUO_ALIGN_END : QUO_ALIGN_START;
  if (self->n == 2)
    {
      y = from->row_end + self->sizes->gap - 4;
      add_point (route, right, y);
      add_point (route, left, y);
      route->pill = (QuoPoint){ (float) (left + right) / 2, (float) y };
      route->label = lines_at (route->pill.x, y + PILL_HEIGHT + 6, right - left, 1);
      route->align = QUO_ALIGN_MIDDLE;
      x = left;
    }
  add_point (route, x, y2);
  add_point (route, x > to->box.x ? to->box.x + to->box.width + 2 : to->box.x - 2, y2);
}

static void
draw_edge (const Cycle *self, guint nth)
{
  const QuoDependency *dependency = dependency_at (self, nth);
  QuoEdgeKind kind = dependency->edge.kind;
  g_autofree char *label = label_of (self, dependency);
  QuoPen pen = { .style = looks[kind].style,
                 .tint = looks[kind].tint,
                 .width = 2,
                 .dash = kind == QUO_EDGE_RW ? QUO_DASH_DASHED : QUO_DASH_SOLID,
                 .head = QUO_HEAD_FILLED,
                 .tail = QUO_HEAD_DOT,
                 .title = dependency->sentence };
  Route route = { 0 };

  route_edge (self, nth, &route);
  quo_scene_add_polyline (self->scene, &pen, route.points, route.n);
  add_pill (self, kind, route.pill.x, route.pill.y);
  if (self->panel.width >= ROOMY)
    add_paragraph (self,
                   QUO_PEN (.style = pen.style, .tint = pen.tint,
                            .font = self->sizes < natural_sizes ? QUO_FONT_BODY : QUO_FONT_SMALL,
                            .align = route.align),
                   label, route.label);
}

guint
quo_history_cycle_length (const QuoHistoryFrame *frame)
{
  return frame->explanation->dependencies->len;
}

/* @room is the height to fill, or 0 for the natural one. */
double
quo_history_cycle_height (QuoHistoryFrame *frame, double room)
{
  Cycle self;

  return lay_out (&self, frame, 0, room);
}

void
quo_history_draw_cycle (QuoHistoryFrame *frame)
{
  Cycle self;

  lay_out (&self, frame, frame->axis_y - frame->view->viewport.y, frame->cycle_room);
  self.scene = frame->scene;
  if (self.list.height > 0)
    {
      quo_glyph_rectangle (self.scene, QUO_PEN (.style = QUO_STYLE_PANEL), self.panel, 6);
      quo_glyph_rectangle (self.scene, QUO_PEN (.style = QUO_STYLE_PANEL), self.list, 6);
      add_list (&self);
    }
  add_legend (&self);
  if (self.sizes == NULL)
    {
      add_lines (&self);
      quo_scene_add_omission (self.scene, _ ("the transactions of the cycle do not fit, so only "
                                             "their dependencies are listed"));
      return;
    }
  for (guint i = 0; i < self.n; i++)
    draw_card (&self, i);
  for (guint i = 0; i < self.n; i++)
    draw_edge (&self, i);
}
