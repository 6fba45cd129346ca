/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/pictogram.h"

#include <math.h>

/* The side of the square that the coordinates refer to, px. */
#define SIZE       94
#define SHAPES_MAX 14

/* These have enough contrast on both light and dark backgrounds. */
#define BLUE   0x1a7ab8ffU
#define HAZE   0x1a7ab838U
#define SKY    0x6aa5d4ffU
#define ORANGE 0xd96b00ffU
#define GREEN  0x16995bffU
#define PURPLE 0x99408fffU
#define GREY   0x7d8694ffU
#define FAINT  0x7d869470U

typedef enum
{
  END,
  LINE, /* from (x, y) to (u, v) */
  ARROW,
  DISC, /* centred on (x, y), with radius u */
  RING,
  BLOCK, /* centred on (x, y), u wide and v high */
  FRAME,
} Kind;

typedef struct
{
  Kind kind;
  guint32 rgba;
  double x, y, u, v;
  const char *text; /* a symbol, which needs no translation */
} Shape;

enum
{
  SPECTRUM,
  COMMIT,
  RAFT,
  CLOCKS,
  GOSSIP,
  CONFLICTS,
  CAUSAL,
  PRACTICE,
  N_PICTOGRAMS
};

/* The tags and protocols that each pictogram illustrates. */
static const char *const topics[N_PICTOGRAMS][6] = {
  [SPECTRUM] = { "linearizability", "primary-backup", "chain-replication", "best-effort" },
  [COMMIT] = { "two-phase-commit", "three-phase-commit", "paxos-commit", "saga" },
  [RAFT] = { "raft", "paxos", "multi-paxos", "bully" },
  [CLOCKS] = { "vector-clocks", "chandy-lamport" },
  [GOSSIP] = { "gossip", "swim" },
  [CONFLICTS] = { "replicated-register" },
  [CAUSAL] = { "causal-broadcast", "causal-store" },
  [PRACTICE] = { "best practice", "monitoring", "graceful degradation", "quorum-store" },
};

static const Shape pictograms[N_PICTOGRAMS][SHAPES_MAX] = {
  [SPECTRUM] = { { DISC, HAZE, 47, 47, 36 },
                 { DISC, HAZE, 47, 56, 27 },
                 { DISC, HAZE, 47, 64, 19 },
                 { DISC, BLUE, 47, 73, 10 } },
  [COMMIT] = { { LINE, FAINT, 19, 12, 19, 82 },
               { LINE, FAINT, 75, 12, 75, 82 },
               { ARROW, BLUE, 19, 18, 74, 30 },
               { ARROW, GREY, 75, 38, 20, 50 },
               { ARROW, GREEN, 19, 60, 74, 72 } },
  [RAFT] = { { LINE, FAINT, 47, 25, 24, 38 },
             { LINE, FAINT, 47, 25, 70, 38 },
             { LINE, FAINT, 47, 25, 32, 68 },
             { LINE, FAINT, 47, 25, 62, 68 },
             { DISC, ORANGE, 47, 25, 14, 0, "★" },
             { RING, ORANGE, 17, 42, 8 },
             { RING, ORANGE, 77, 42, 8 },
             { RING, ORANGE, 29, 75, 8 },
             { RING, ORANGE, 65, 75, 8 } },
  [CLOCKS] = { { BLOCK, ORANGE, 24, 25, 20, 22, "1" },
               { FRAME, GREY, 47, 25, 20, 22, "0" },
               { FRAME, GREY, 70, 25, 20, 22, "0" },
               { ARROW, GREY, 26, 39, 44, 55 },
               { FRAME, GREY, 24, 69, 20, 22, "1" },
               { BLOCK, PURPLE, 47, 69, 20, 22, "1" },
               { FRAME, GREY, 70, 69, 20, 22, "0" } },
  [GOSSIP] = { { LINE, FAINT, 17, 47, 47, 29 },
               { LINE, FAINT, 17, 47, 47, 65 },
               { LINE, FAINT, 47, 29, 77, 20 },
               { LINE, FAINT, 47, 29, 77, 38 },
               { LINE, FAINT, 47, 65, 77, 56 },
               { LINE, FAINT, 47, 65, 77, 74 },
               { DISC, BLUE, 17, 47, 8 },
               { DISC, BLUE, 47, 29, 7 },
               { DISC, BLUE, 47, 65, 7 },
               { DISC, SKY, 77, 20, 6 },
               { DISC, SKY, 77, 38, 6 },
               { DISC, SKY, 77, 56, 6 },
               { DISC, SKY, 77, 74, 6 } },
  [CONFLICTS] = { { DISC, ORANGE, 23, 24, 11, 0, "a" },
                  { DISC, BLUE, 71, 24, 11, 0, "b" },
                  { ARROW, GREY, 29, 37, 39, 57 },
                  { ARROW, GREY, 65, 37, 55, 57 },
                  { FRAME, GREY, 47, 71, 42, 22, "a, b" } },
  [CAUSAL] = { { BLOCK, BLUE, 33, 27, 44, 25, "m1" },
               { LINE, GREY, 20, 43, 20, 67 },
               { ARROW, GREY, 20, 67, 38, 67 },
               { FRAME, BLUE, 62, 67, 44, 25, "m2" } },
  [PRACTICE] = { { LINE, FAINT, 13, 16, 13, 77 },
                 { LINE, FAINT, 13, 77, 84, 77 },
                 { LINE, ORANGE, 13, 38, 84, 38 },
                 { LINE, BLUE, 17, 68, 30, 63 },
                 { LINE, BLUE, 30, 63, 40, 67 },
                 { LINE, BLUE, 40, 67, 55, 23 },
                 { LINE, BLUE, 55, 23, 63, 62 },
                 { LINE, BLUE, 63, 62, 80, 66 },
                 { DISC, ORANGE, 55, 23, 4 } },
};

static void
draw_line (cairo_t *cr, const Shape *shape)
{
  double angle = atan2 (shape->v - shape->y, shape->u - shape->x);
  double inset = shape->kind == ARROW ? 4 : 0;

  cairo_move_to (cr, shape->x, shape->y);
  cairo_line_to (cr, shape->u - inset * cos (angle), shape->v - inset * sin (angle));
  cairo_stroke (cr);
  if (shape->kind != ARROW)
    return;
  cairo_move_to (cr, shape->u, shape->v);
  cairo_line_to (cr, shape->u - 9 * cos (angle - 0.45), shape->v - 9 * sin (angle - 0.45));
  cairo_line_to (cr, shape->u - 9 * cos (angle + 0.45), shape->v - 9 * sin (angle + 0.45));
  cairo_fill (cr);
}

static void
trace_outline (cairo_t *cr, const Shape *shape)
{
  gboolean is_round = shape->kind == DISC || shape->kind == RING;
  double radius = is_round ? shape->u : 4;
  double dx = is_round ? 0 : shape->u / 2 - radius;
  double dy = is_round ? 0 : shape->v / 2 - radius;

  cairo_new_path (cr);
  cairo_arc (cr, shape->x + dx, shape->y + dy, radius, 0, G_PI_2);
  cairo_arc (cr, shape->x - dx, shape->y + dy, radius, G_PI_2, G_PI);
  cairo_arc (cr, shape->x - dx, shape->y - dy, radius, G_PI, 3 * G_PI_2);
  cairo_arc (cr, shape->x + dx, shape->y - dy, radius, 3 * G_PI_2, 2 * G_PI);
  cairo_close_path (cr);
}

static void
draw_text (GtkWidget *widget, cairo_t *cr, const Shape *shape, gboolean is_filled)
{
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (widget, shape->text);
  GdkRGBA color = { 1, 1, 1, 1 };
  int width = 0, height = 0;

  if (!is_filled)
    gtk_style_context_get_color (gtk_widget_get_style_context (widget), &color);
  gdk_cairo_set_source_rgba (cr, &color);
  pango_layout_get_pixel_size (layout, &width, &height);
  cairo_move_to (cr, shape->x - width / 2.0, shape->y - height / 2.0);
  pango_cairo_show_layout (cr, layout);
}

static void
draw (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  cairo_translate (cr, (width - SIZE) / 2.0, (height - SIZE) / 2.0);
  cairo_set_line_cap (cr, CAIRO_LINE_CAP_ROUND);
  for (const Shape *shape = user_data; shape->kind != END; shape++)
    {
      gboolean is_filled = shape->kind == DISC || shape->kind == BLOCK;

      cairo_set_source_rgba (cr, (shape->rgba >> 24) / 255.0, (shape->rgba >> 16 & 0xff) / 255.0,
                             (shape->rgba >> 8 & 0xff) / 255.0, (shape->rgba & 0xff) / 255.0);
      cairo_set_line_width (cr, shape->kind == FRAME ? 1 : 2);
      if (shape->kind == LINE || shape->kind == ARROW)
        {
          draw_line (cr, shape);
          continue;
        }
      trace_outline (cr, shape);
      if (is_filled)
        cairo_fill (cr);
      else
        cairo_stroke (cr);
      if (shape->text != NULL)
        draw_text (GTK_WIDGET (area), cr, shape, is_filled);
    }
}

/**
 * quo_pictogram_new:
 * @words: (element-type utf8): the tags and the protocol of each lesson of a chapter
 *
 * Returns: (transfer floating): the pictogram whose topics occur most often
 */
GtkWidget *
quo_pictogram_new (GPtrArray *words)
{
  guint votes[N_PICTOGRAMS] = { 0 }, best = 0;

  for (guint i = 0; i < N_PICTOGRAMS; i++)
    {
      for (guint k = 0; k < words->len; k++)
        votes[i] += g_strv_contains (topics[i], words->pdata[k]) ? 1 : 0;
      best = votes[i] > votes[best] ? i : best;
    }

  GtkWidget *area = g_object_new (GTK_TYPE_DRAWING_AREA, "content-width", SIZE, "content-height",
                                  SIZE, "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);

  gtk_widget_add_css_class (area, "pictogram");
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (area), draw, (gpointer) pictograms[best], NULL);
  return area;
}
