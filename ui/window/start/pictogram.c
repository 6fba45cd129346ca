/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/pictogram.h"

#include "contract/meaning.h"
#include "protocol/protocol.h"
#include "scenario/starter.h"
#include "widget/common/label-direction.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The side of the square that the coordinates refer to, px. */
#define SIZE       94
#define SHAPES_MAX 36

/* The same for a starter, whose pictogram shrinks with its card. */
#define STARTER_WIDTH  240
#define STARTER_HEIGHT 136
#define STARTER_ROOM   76 /* the height that it has on a card */
#define LEADING_HEIGHT 190

/* These have enough contrast on both light and dark backgrounds. */
#define BLUE   0x1a7ab8ffU
#define HAZE   0x1a7ab838U
#define SKY    0x6aa5d4ffU
#define ORANGE 0xd96b00ffU
#define GREEN  0x16995bffU
#define PURPLE 0xb44fa8ffU
#define GREY   0x7d8694ffU
#define FAINT  0x7d869470U

typedef enum
{
  END,
  LINE, /* from (x, y) to (u, v) */
  ARROW,
  DASHED_ARROW,
  DISC, /* centred on (x, y), with radius u */
  RING,
  BLOCK, /* centred on (x, y), u wide and v high */
  FRAME,
  CAPSULE, /* unlike a ring or a frame, it does not hide earlier shapes */
  LABEL,   /* centred on (x, y), at most u wide, and translated */
  ROLE,    /* the same, for the name of a role */
} Kind;

typedef struct
{
  Kind kind;
  guint32 rgba;
  double x, y, u, v;
  const char *text; /* unless it is a label, a symbol that needs no translation */
} Shape;

static const Shape pictograms[QUO_N_TOPIC_ICONS][SHAPES_MAX] = {
  [QUO_TOPIC_SPECTRUM] = { { DISC, HAZE, 47, 47, 36 },
                           { DISC, HAZE, 47, 56, 27 },
                           { DISC, HAZE, 47, 64, 19 },
                           { DISC, BLUE, 47, 73, 10 } },
  [QUO_TOPIC_COMMIT] = { { LINE, FAINT, 19, 12, 19, 82 },
                         { LINE, FAINT, 75, 12, 75, 82 },
                         { ARROW, BLUE, 19, 18, 74, 30 },
                         { ARROW, GREY, 75, 38, 20, 50 },
                         { ARROW, GREEN, 19, 60, 74, 72 } },
  [QUO_TOPIC_LEADER] = { { LINE, FAINT, 47, 25, 24, 38 },
                         { LINE, FAINT, 47, 25, 70, 38 },
                         { LINE, FAINT, 47, 25, 32, 68 },
                         { LINE, FAINT, 47, 25, 62, 68 },
                         { DISC, ORANGE, 47, 25, 14, 0, "★" },
                         { RING, ORANGE, 17, 42, 8 },
                         { RING, ORANGE, 77, 42, 8 },
                         { RING, ORANGE, 29, 75, 8 },
                         { RING, ORANGE, 65, 75, 8 } },
  [QUO_TOPIC_CLOCKS] = { { BLOCK, ORANGE, 24, 25, 20, 22, "1" },
                         { FRAME, GREY, 47, 25, 20, 22, "0" },
                         { FRAME, GREY, 70, 25, 20, 22, "0" },
                         { ARROW, GREY, 26, 39, 44, 55 },
                         { FRAME, GREY, 24, 69, 20, 22, "1" },
                         { BLOCK, PURPLE, 47, 69, 20, 22, "1" },
                         { FRAME, GREY, 70, 69, 20, 22, "0" } },
  [QUO_TOPIC_GOSSIP] = { { LINE, FAINT, 17, 47, 47, 29 },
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
  [QUO_TOPIC_CONFLICTS] = { { DISC, ORANGE, 23, 24, 11, 0, "a" },
                            { DISC, BLUE, 71, 24, 11, 0, "b" },
                            { ARROW, GREY, 29, 37, 39, 57 },
                            { ARROW, GREY, 65, 37, 55, 57 },
                            { FRAME, GREY, 47, 71, 42, 22, "a, b" } },
  [QUO_TOPIC_CAUSAL] = { { BLOCK, BLUE, 33, 27, 44, 25, "m1" },
                         { LINE, GREY, 20, 43, 20, 67 },
                         { ARROW, GREY, 20, 67, 38, 67 },
                         { FRAME, BLUE, 62, 67, 44, 25, "m2" } },
  [QUO_TOPIC_PRACTICE] = { { LINE, FAINT, 13, 16, 13, 77 },
                           { LINE, FAINT, 13, 77, 84, 77 },
                           { LINE, ORANGE, 13, 38, 84, 38 },
                           { LINE, BLUE, 17, 68, 30, 63 },
                           { LINE, BLUE, 30, 63, 40, 67 },
                           { LINE, BLUE, 40, 67, 55, 23 },
                           { LINE, BLUE, 55, 23, 63, 62 },
                           { LINE, BLUE, 63, 62, 80, 66 },
                           { DISC, ORANGE, 55, 23, 4 } },
};

/* In the order of quo_starter_get(). */
static const Shape starters[QUO_N_STARTERS][SHAPES_MAX] = {
  { { LABEL, GREY, 32, 18, 30, 0, "C" },
    { LABEL, GREY, 132, 18, 30, 0, "P1" },
    { LABEL, GREY, 208, 18, 30, 0, "P2" },
    { LINE, FAINT, 32, 32, 32, 182 },
    { LINE, FAINT, 132, 32, 132, 182 },
    { LINE, FAINT, 208, 32, 208, 182 },
    { BLOCK, SKY, 32, 82, 8, 88 },
    { BLOCK, GREEN, 32, 154, 8, 56 },
    { FRAME, ORANGE, 132, 105, 7, 102 },
    { FRAME, ORANGE, 208, 119, 7, 102 },
    { ARROW, GREEN, 38, 54, 127, 54 },
    { ARROW, GREEN, 38, 68, 203, 68 },
    { DASHED_ARROW, GREY, 126, 104, 38, 104 },
    { DASHED_ARROW, GREY, 202, 118, 38, 118 },
    { ARROW, GREEN, 38, 156, 127, 156 },
    { ARROW, GREEN, 38, 170, 203, 170 },
    { LABEL, GREEN, 82, 42, 84, 0, N_ ("prepare") },
    { LABEL, GREY, 82, 92, 84, 0, N_ ("yes") },
    { LABEL, GREEN, 82, 144, 84, 0, N_ ("commit") } },
  { { FRAME, GREY, 56, 46, 94, 66 },
    { FRAME, GREY, 184, 46, 90, 66 },
    { FRAME, GREY, 120, 160, 92, 40 },
    { ROLE, GREY, 56, 28, 86, 0, NC_ ("name", "follower") },
    { ROLE, GREY, 184, 28, 82, 0, NC_ ("name", "candidate") },
    { ROLE, GREY, 120, 160, 84, 0, NC_ ("name", "leader") },
    { FRAME, ORANGE, 39, 57, 26, 26, "B" },
    { FRAME, ORANGE, 73, 57, 26, 26, "C" },
    { ARROW, GREY, 106, 38, 137, 38 },
    { ARROW, FAINT, 136, 56, 105, 56 },
    { LINE, BLUE, 184, 82, 184, 160 },
    { ARROW, BLUE, 184, 160, 168, 160 },
    { LINE, FAINT, 72, 160, 56, 160 },
    { ARROW, FAINT, 56, 160, 56, 82 },
    { BLOCK, ORANGE, 184, 116, 28, 28, "A" } },
  { { LINE, ORANGE, 10, 48, 230, 48 },
    { LINE, PURPLE, 10, 96, 230, 96 },
    { LINE, GREEN, 10, 144, 230, 144 },
    { ARROW, ORANGE, 44, 48, 83, 90 },
    { ARROW, PURPLE, 150, 96, 189, 138 },
    { DISC, ORANGE, 44, 48, 7 },
    { DISC, PURPLE, 88, 96, 7 },
    { DISC, PURPLE, 150, 96, 7 },
    { DISC, GREEN, 104, 144, 7 },
    { DISC, GREEN, 194, 144, 7 },
    { BLOCK, ORANGE, 44, 24, 58, 20, "1, 0, 0" },
    { BLOCK, PURPLE, 76, 119, 58, 20, "1, 1, 0" },
    { BLOCK, PURPLE, 156, 73, 58, 20, "1, 2, 0" },
    { BLOCK, GREEN, 104, 168, 58, 20, "0, 0, 1" },
    { BLOCK, GREEN, 194, 168, 58, 20, "1, 2, 2" } },
  { { LINE, FAINT, 20, 96, 74, 96 },
    { LINE, FAINT, 52, 36, 74, 96 },
    { LINE, FAINT, 106, 24, 124, 74 },
    { LINE, FAINT, 124, 74, 122, 124 },
    { LINE, FAINT, 124, 74, 170, 34 },
    { LINE, FAINT, 170, 34, 174, 100 },
    { LINE, FAINT, 174, 100, 170, 162 },
    { LINE, FAINT, 170, 34, 218, 68 },
    { LINE, FAINT, 174, 100, 218, 68 },
    { ARROW, BLUE, 20, 96, 46, 47 },
    { ARROW, BLUE, 20, 96, 44, 145 },
    { ARROW, BLUE, 50, 156, 70, 108 },
    { ARROW, BLUE, 50, 156, 87, 165 },
    { ARROW, PURPLE, 100, 168, 116, 135 },
    { ARROW, PURPLE, 52, 36, 94, 27 },
    { ARROW, PURPLE, 74, 96, 113, 79 },
    { ARROW, ORANGE, 122, 124, 163, 105 },
    { ARROW, ORANGE, 100, 168, 158, 163 },
    { ARROW, ORANGE, 106, 24, 158, 32 },
    { DISC, BLUE, 20, 96, 11 },
    { DISC, BLUE, 52, 36, 11 },
    { DISC, BLUE, 50, 156, 11 },
    { DISC, BLUE, 74, 96, 11 },
    { DISC, BLUE, 100, 168, 11 },
    { DISC, PURPLE, 122, 124, 11 },
    { DISC, PURPLE, 106, 24, 11 },
    { DISC, PURPLE, 124, 74, 11 },
    { DISC, ORANGE, 174, 100, 11 },
    { DISC, ORANGE, 170, 162, 11 },
    { DISC, ORANGE, 170, 34, 11 },
    { RING, GREY, 218, 68, 10 } },
  { { LINE, FAINT, 6, 32, 234, 32 },
    { LINE, FAINT, 6, 100, 234, 100 },
    { ARROW, GREEN, 66, 36, 162, 94 },
    { ARROW, PURPLE, 82, 96, 162, 38 },
    { FRAME, GREEN, 40, 32, 54, 22, "x = 1" },
    { FRAME, PURPLE, 56, 100, 54, 22, "x = 2" },
    { FRAME, PURPLE, 192, 32, 54, 22, "x = 2" },
    { FRAME, PURPLE, 192, 100, 54, 22, "x = 2" },
    { LABEL, ORANGE, 192, 66, 96, 0, N_ ("2 wins") } },
  { { LINE, FAINT, 6, 32, 234, 32 },
    { LINE, FAINT, 6, 100, 234, 100 },
    { ARROW, GREEN, 66, 36, 162, 94 },
    { ARROW, PURPLE, 82, 96, 162, 38 },
    { FRAME, GREEN, 40, 32, 54, 22, "x = 1" },
    { FRAME, PURPLE, 56, 100, 54, 22, "x = 2" },
    { FRAME, GREY, 194, 32, 58, 30 },
    { BLOCK, GREEN, 182, 32, 20, 20, "1" },
    { BLOCK, PURPLE, 206, 32, 20, 20, "2" },
    { FRAME, GREY, 194, 100, 58, 30 },
    { BLOCK, GREEN, 182, 100, 20, 20, "1" },
    { BLOCK, PURPLE, 206, 100, 20, 20, "2" } },
  { { LINE, FAINT, 6, 26, 234, 26 },
    { LINE, FAINT, 6, 66, 234, 66 },
    { LINE, FAINT, 6, 106, 234, 106 },
    { ARROW, GREEN, 20, 26, 44, 66 },
    { ARROW, GREEN, 20, 26, 186, 103 },
    { ARROW, PURPLE, 62, 66, 88, 106 },
    { DASHED_ARROW, PURPLE, 90, 114, 212, 114 },
    { DISC, GREEN, 20, 26, 5 },
    { DISC, PURPLE, 62, 66, 5 },
    { DISC, GREEN, 190, 106, 5 },
    { DISC, PURPLE, 216, 106, 5 },
    { LABEL, GREEN, 34, 11, 68, 0, N_ ("post") },
    { LABEL, PURPLE, 38, 88, 64, 0, N_ ("reply") },
    { LABEL, PURPLE, 146, 126, 120, 0, N_ ("waits") } },
  { { CAPSULE, GREEN, 86, 64, 132, 56 },
    { CAPSULE, PURPLE, 154, 70, 132, 56 },
    { DISC, GREEN, 54, 67, 17, 0, "1" },
    { DISC, GREEN, 120, 67, 17, 0, "1" },
    { RING, GREY, 186, 67, 16, 0, "0" },
    { LABEL, GREEN, 86, 21, 170, 0, N_ ("write quorum") },
    { LABEL, PURPLE, 154, 114, 170, 0, N_ ("read quorum") } },
  { { ARROW, GREEN, 56, 62, 164, 32 },
    { ARROW, GREEN, 56, 62, 164, 92 },
    { DISC, GREEN, 56, 62, 21, 0, "★" },
    { DISC, GREEN, 184, 28, 17, 0, "1" },
    { RING, GREY, 184, 96, 16, 0, "0" },
    { LABEL, GREEN, 56, 100, 100, 0, N_ ("primary") } },
  { { FRAME, GREEN, 42, 60, 64, 40, "x = 2" },
    { DASHED_ARROW, GREEN, 80, 60, 160, 60 },
    { FRAME, ORANGE, 198, 60, 64, 40, "x = 1" },
    { LABEL, GREEN, 42, 98, 80, 0, N_ ("origin") },
    { LABEL, ORANGE, 198, 98, 80, 0, N_ ("cache") } },
};

static void
draw_line (cairo_t *cr, const Shape *shape)
{
  double angle = atan2 (shape->v - shape->y, shape->u - shape->x);
  double inset = shape->kind == LINE ? 0 : 4;

  cairo_set_dash (cr, (const double[]){ 2, 5 }, shape->kind == DASHED_ARROW ? 2 : 0, 0);
  cairo_move_to (cr, shape->x, shape->y);
  cairo_line_to (cr, shape->u - inset * cos (angle), shape->v - inset * sin (angle));
  cairo_stroke (cr);
  if (shape->kind == LINE)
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
  double corner = shape->kind == CAPSULE ? shape->v : 4;
  double radius = is_round ? shape->u : fmin (shape->v / 2, corner);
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
draw_text (GtkWidget *widget, cairo_t *cr, const Shape *shape)
{
  gboolean is_label = shape->kind >= LABEL;
  const char *text = shape->kind == ROLE ? g_dpgettext2 (GETTEXT_PACKAGE, "name", shape->text)
                     : is_label          ? _ (shape->text)
                                         : shape->text;
  g_autoptr (PangoLayout) layout = quo_sentence_layout_new (widget, text);
  GdkRGBA color = { 1, 1, 1, 1 };
  int width = 0, height = 0;

  if (shape->kind == RING || shape->kind == FRAME || shape->kind == ROLE)
    gtk_style_context_get_color (gtk_widget_get_style_context (widget), &color);
  if (shape->kind != LABEL)
    gdk_cairo_set_source_rgba (cr, &color);
  pango_layout_get_pixel_size (layout, &width, &height);
  cairo_translate (cr, shape->x, shape->y);
  if (is_label && width > shape->u)
    cairo_scale (cr, shape->u / width, shape->u / width);
  cairo_move_to (cr, -width / 2.0, -height / 2.0);
  pango_cairo_show_layout (cr, layout);
}

static void
draw_outline (cairo_t *cr, const Shape *shape)
{
  trace_outline (cr, shape);
  if (shape->kind == RING || shape->kind == FRAME)
    {
      cairo_set_operator (cr, CAIRO_OPERATOR_CLEAR);
      cairo_fill_preserve (cr);
      cairo_set_operator (cr, CAIRO_OPERATOR_OVER);
    }
  if (shape->kind == DISC || shape->kind == BLOCK)
    cairo_fill (cr);
  else
    cairo_stroke (cr);
}

static void
draw (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  int room = gtk_drawing_area_get_content_height (area);
  double full_height = room == STARTER_ROOM ? STARTER_HEIGHT : room;
  double full_width = full_height == SIZE ? SIZE : STARTER_WIDTH;
  double scale = fmin (1, fmin (width / full_width, height / full_height));

  cairo_push_group (cr);
  cairo_translate (cr, (width - scale * full_width) / 2, (height - scale * full_height) / 2);
  cairo_scale (cr, scale, scale);
  cairo_set_line_cap (cr, CAIRO_LINE_CAP_ROUND);
  for (const Shape *shape = user_data; shape->kind != END; shape++)
    {
      cairo_save (cr);
      cairo_set_source_rgba (cr, (shape->rgba >> 24) / 255.0, (shape->rgba >> 16 & 0xff) / 255.0,
                             (shape->rgba >> 8 & 0xff) / 255.0, (shape->rgba & 0xff) / 255.0);
      cairo_set_line_width (cr, shape->kind == FRAME && shape->rgba == GREY ? 1 : 2);
      if (shape->kind <= DASHED_ARROW)
        draw_line (cr, shape);
      else if (shape->kind < LABEL)
        draw_outline (cr, shape);
      if (shape->text != NULL)
        draw_text (GTK_WIDGET (area), cr, shape);
      cairo_restore (cr);
    }
  cairo_pop_group_to_source (cr);
  cairo_paint (cr);
}

static GtkWidget *
make_area (const Shape *shapes, int height)
{
  GtkWidget *area
    = g_object_new (GTK_TYPE_DRAWING_AREA, "content-width", SIZE, "content-height", height,
                    "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);

  gtk_widget_add_css_class (area, "pictogram");
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (area), draw, (gpointer) shapes, NULL);
  return area;
}

static QuoTopicIcon
find_icon (const char *word)
{
  static const char *const practices[]
    = { "best practice", "monitoring", "graceful degradation", NULL };
  const QuoProtocol *protocol = quo_protocol_find (word);

  if (protocol != NULL)
    return quo_semantics_of (&protocol->declaration)->icon;
  if (g_str_equal (word, "linearizability"))
    return QUO_TOPIC_SPECTRUM;
  return g_strv_contains (practices, word) ? QUO_TOPIC_PRACTICE : QUO_TOPIC_NONE;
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
  guint votes[QUO_N_TOPIC_ICONS] = { 0 }, best = QUO_TOPIC_SPECTRUM;

  for (guint i = 0; i < words->len; i++)
    votes[find_icon (words->pdata[i])]++;
  for (guint i = QUO_TOPIC_SPECTRUM; i < QUO_N_TOPIC_ICONS; i++)
    best = votes[i] > votes[best] ? i : best;
  return make_area (pictograms[best], SIZE);
}

/* @nth is as for quo_starter_get(). */
GtkWidget *
quo_pictogram_new_for_starter (guint nth)
{
  g_return_val_if_fail (nth < QUO_N_STARTERS, NULL);
  return make_area (starters[nth], nth < QUO_N_LEADING_STARTERS ? LEADING_HEIGHT : STARTER_ROOM);
}
