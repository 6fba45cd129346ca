/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/lanes/marks.h"

#include "base/gettext.h"
#include "diagram/shared/style/palette.h"
#include "scene/words.h"

#include <math.h>

/* In font sizes. */
#define PAD      0.45
#define EMBLEM   1.3 /* the room of a crown or a padlock */
#define NO_ENTRY 0.52

/* The opacity of a wide band, which leaves its text readable. */
#define TINTED 0.17F

static QuoPen
make_pen (QuoInk ink, QuoStyle style, QuoPaint paint)
{
  return (QuoPen){ .style = ink.style != 0 ? ink.style : style,
                   .tint = ink.style != 0 ? 0 : ink.tint,
                   .paint = paint,
                   .opacity = ink.opacity,
                   .id = ink.id,
                   .title = ink.title };
}

/* The pen for what stands on a shape that @shape has drawn. */
static QuoPen
inner_pen (const QuoPen *shape, QuoFont font)
{
  gboolean is_filled = shape->paint == QUO_PAINT_FILL;

  return (QuoPen){ .style = is_filled ? QUO_STYLE_INVERSE : shape->style,
                   .tint = is_filled ? 0 : shape->tint,
                   .font = font,
                   .align = QUO_ALIGN_MIDDLE,
                   .opacity = is_filled ? 1 : shape->opacity,
                   .id = shape->id,
                   .title = shape->title };
}

/* Draws a symbol that is centred on @at. Only a refusal takes the colour of @ink. */
void
quo_mark_symbol (const QuoNotation *lanes, QuoSymbol symbol, QuoInk ink, QuoPoint at)
{
  QuoScene *scene = lanes->scene;
  guint first = quo_scene_get_n_items (scene);
  double r = symbol == QUO_SYMBOL_REFUSAL ? NO_ENTRY * lanes->size : quo_mark_radius (lanes);

  if (symbol != QUO_SYMBOL_REFUSAL)
    ink.style = symbol == QUO_SYMBOL_CRASH ? QUO_STYLE_BAD : QUO_STYLE_WARN;
  QuoPen pen = make_pen (ink, QUO_STYLE_SOLID,
                         symbol == QUO_SYMBOL_REFUSAL ? QUO_PAINT_FILL : QUO_PAINT_AUTO);

  pen.width = ink.is_strong ? 2.4F : 0;
  if (symbol != QUO_SYMBOL_LOCK)
    quo_scene_add_ellipse (scene, &pen, at.x, at.y, r, r);
  pen = inner_pen (&pen, QUO_FONT_BODY);
  pen.paint = QUO_PAINT_FILL;
  pen.width = (float) (r / 5);
  if (symbol == QUO_SYMBOL_CRASH)
    quo_scene_add_mark (scene, &pen, QUO_MARK_CROSS, at.x, at.y, r, 0);
  else if (symbol == QUO_SYMBOL_RESTART)
    quo_scene_add_mark (scene, &pen, QUO_MARK_TRIANGLE, at.x + r / 8, at.y, r, 0.25);
  else if (symbol == QUO_SYMBOL_REFUSAL)
    quo_scene_add_rectangle (scene, &pen, at.x - 0.6 * r, at.y - r / 6, 1.2 * r, r / 3, 0);
  else if (symbol == QUO_SYMBOL_LOCK)
    {
      quo_scene_add_arc (scene, &pen, at.x, at.y - 0.3 * r, 0.32 * r, 0.66, 1.34);
      quo_scene_add_rectangle (scene, &pen, at.x - 0.55 * r, at.y - 0.2 * r, 1.1 * r, 0.85 * r, 1);
    }
  else
    for (int side = -1; side <= 1; side += 2)
      quo_scene_add_rectangle (scene, &pen, at.x + side * r / 4 - r / 8, at.y - r / 2, r / 4, r, 0);
  quo_scene_set_landmark (scene, first, QUO_LANDMARK_EVENT);
}

/* Returns the point that is @distance px from @tip, towards @tail. */
static QuoPoint
step_back (QuoPoint tip, QuoPoint tail, double distance)
{
  double share = distance / fmax (hypotf (tip.x - tail.x, tip.y - tail.y), distance);

  return quo_glyph_point (tip.x + share * (tail.x - tip.x), tip.y + share * (tail.y - tip.y));
}

static QuoPen
message_pen (const QuoNotation *lanes, const QuoMessageMark *mark)
{
  gboolean is_heavy = mark->ink.is_strong || mark->tip == QUO_TIP_FLIGHT;
  QuoStyle style = mark->is_response ? QUO_STYLE_MESSAGE_REPLY : QUO_STYLE_MESSAGE;
  QuoStyle dark = mark->tip == QUO_TIP_FLIGHT ? QUO_STYLE_TEXT_STRONG : QUO_STYLE_TEXT;
  gboolean is_dark = mark->tip == QUO_TIP_FLIGHT || (is_heavy && mark->ink.tint == 0);
  QuoPen pen = make_pen (mark->ink, is_dark ? dark : style, QUO_PAINT_AUTO);

  pen.tail = mark->hides_dot || mark->tip == QUO_TIP_NONE ? QUO_HEAD_NONE : QUO_HEAD_DOT;
  pen.dash = mark->is_response && pen.style != style ? QUO_DASH_DASHED : QUO_DASH_DEFAULT;
  pen.width = (float) round (lanes->size * (is_heavy ? 2 : 1)) / 10;
  return pen;
}

/* Draws an arrow, and returns the keys that explain it in a legend. */
guint
quo_mark_message (const QuoNotation *lanes, const QuoMessageMark *mark)
{
  static const struct
  {
    QuoHead head;
    guint key;
  } tips[] = {
    [QUO_TIP_HEAD] = { QUO_HEAD_FILLED, 0 },
    [QUO_TIP_REFUSAL] = { QUO_HEAD_NONE, QUO_LEGEND_REFUSAL },
    [QUO_TIP_LOSS] = { QUO_HEAD_CROSS, QUO_LEGEND_LOSS },
    [QUO_TIP_COPY] = { QUO_HEAD_FILLED, QUO_LEGEND_COPY },
    [QUO_TIP_FLIGHT] = { QUO_HEAD_FILLED, QUO_LEGEND_FLIGHT },
    [QUO_TIP_NONE] = { QUO_HEAD_NONE, 0 },
  };
  guint first = quo_scene_get_n_items (lanes->scene);
  QuoPen pen = message_pen (lanes, mark);
  QuoPoint a = mark->from, b = mark->to;
  QuoPoint aside = quo_mark_point (lanes, mark->loop, 4 * mark->bend / 3);
  float third = mark->loop != 0 ? 0 : 1.0F / 3, dx = third * (b.x - a.x), dy = third * (b.y - a.y);
  QuoPoint path[] = {
    a, { a.x + dx + aside.x, a.y + dy + aside.y }, { b.x - dx + aside.x, b.y - dy + aside.y }, b
  };

  pen.head = tips[mark->tip].head;
  if (mark->path != NULL)
    {
      path[2] = mark->path[mark->n_points - 2];
      quo_scene_add_polyline (lanes->scene, &pen, mark->path, mark->n_points);
    }
  else if (mark->loop != 0)
    quo_scene_add_polyline (lanes->scene, &pen, path, G_N_ELEMENTS (path));
  else if (mark->bend != 0)
    quo_scene_add_curve (lanes->scene, &pen, path);
  else
    quo_scene_add_line (lanes->scene, &pen, a.x, a.y, b.x, b.y);
  if (mark->tip == QUO_TIP_REFUSAL)
    quo_mark_symbol (lanes, QUO_SYMBOL_REFUSAL, mark->ink,
                     step_back (b, path[2], NO_ENTRY * lanes->size));
  if (mark->tip == QUO_TIP_COPY)
    {
      a = step_back (b, path[2], QUO_MARK_SECOND_HEAD);
      pen.dash = QUO_DASH_SOLID;
      pen.tail = QUO_HEAD_NONE;
      quo_scene_add_mark (lanes->scene, &pen, QUO_MARK_TRIANGLE, a.x, a.y, 8.5,
                          0.25 + atan2f (b.y - a.y, b.x - a.x) / (2 * G_PI));
    }
  quo_scene_set_landmark (lanes->scene, first,
                          mark->is_duplicate ? QUO_LANDMARK_DUPLICATE : QUO_LANDMARK_MESSAGE);
  return tips[mark->tip].key | (mark->is_response ? QUO_LEGEND_RESPONSE : QUO_LEGEND_REQUEST);
}

static double
emblem_room (const QuoNotation *lanes, const QuoBandMark *mark)
{
  return mark->kind == QUO_LANE_LEADER || mark->kind == QUO_LANE_LOCK ? EMBLEM * lanes->size : 0;
}

/* Returns the extent of a band across its lane, px. Arrows end at half of it. */
double
quo_mark_band_thickness (const QuoNotation *lanes, const QuoBandMark *mark)
{
  if (mark->thickness > 0)
    return mark->thickness;
  if (mark->kind < QUO_LANE_ROLE)
    return mark->kind == QUO_LANE_THIN || mark->kind == QUO_LANE_PAUSED ? 6 : 1.5;
  if (!lanes->is_sideways)
    return 2 * round (0.65 * lanes->size);
  return quo_mark_text_size (lanes, QUO_FONT_STRONG, mark->text != NULL ? mark->text : "").y + 5;
}

/* Returns the least length at which a band has room for its text, px. */
double
quo_mark_band_length (const QuoNotation *lanes, const QuoBandMark *mark)
{
  return quo_mark_text_size (lanes, quo_mark_font (mark->ink), mark->text).x + 2 * PAD * lanes->size
         + emblem_room (lanes, mark);
}

/* A lock with a tint looks like its role, and differs only by its padlock. */
static QuoLaneKind
look_of (const QuoBandMark *mark)
{
  return mark->kind == QUO_LANE_LOCK && mark->ink.tint != QUO_TINT_NEUTRAL ? QUO_LANE_ROLE
                                                                           : mark->kind;
}

static QuoPen
band_pen (const QuoBandMark *mark)
{
  static const struct
  {
    QuoStyle style;
    gboolean has_tint;
    QuoPaint paint;
    QuoDash dash;
  } looks[] = {
    [QUO_LANE_IDLE] = { QUO_STYLE_LIFELINE, TRUE },
    [QUO_LANE_THIN] = { QUO_STYLE_STRIP, TRUE, QUO_PAINT_FILL },
    [QUO_LANE_DOWN] = { QUO_STYLE_NODE_DOWN, .dash = QUO_DASH_DOTTED },
    [QUO_LANE_PAUSED] = { QUO_STYLE_NODE_PAUSED, .dash = QUO_DASH_SOLID },
    [QUO_LANE_CUT] = { QUO_STYLE_LINK_CUT },
    [QUO_LANE_ROLE] = { QUO_STYLE_STRIP, TRUE, QUO_PAINT_SOFT },
    [QUO_LANE_CANDIDATE] = { QUO_STYLE_NODE, TRUE },
    [QUO_LANE_LEADER] = { QUO_STYLE_SOLID, TRUE, QUO_PAINT_SOFT },
    [QUO_LANE_LOCK] = { QUO_STYLE_WARN },
    [QUO_LANE_COMPLETED] = { QUO_STYLE_CLIENT, TRUE },
    [QUO_LANE_PENDING] = { QUO_STYLE_CLIENT, TRUE, QUO_PAINT_WASH },
    [QUO_LANE_FAILED] = { QUO_STYLE_TEXT_MUTED },
    [QUO_LANE_UNKNOWN] = { QUO_STYLE_CLIENT, TRUE, .dash = QUO_DASH_DASHED },
    [QUO_LANE_WRONG] = { QUO_STYLE_BAD },
  };
  QuoLaneKind kind = look_of (mark);
  QuoPen pen = make_pen (mark->ink, looks[kind].style, looks[kind].paint);

  pen.tint = looks[kind].has_tint ? pen.tint : QUO_TINT_NEUTRAL;
  pen.dash = looks[kind].dash;
  pen.width = 1.4F;
  if (mark->ink.is_strong)
    pen.width = 2.2F;
  else if (mark->kind >= QUO_LANE_ROLE)
    pen.width = mark->kind >= QUO_LANE_COMPLETED ? 1.1F : 0.6F;
  /* Amber is too light to stand behind inverse text. */
  if (mark->ink.is_strong && mark->kind == QUO_LANE_WRONG && pen.style == QUO_STYLE_BAD)
    pen.paint = QUO_PAINT_FILL;
  return pen;
}

/* Makes the band of a role, a term or a value pale, unless it is strong. */
static void
soften_band (const QuoBandMark *mark, QuoPen *pen)
{
  float opacity = pen->opacity > 0 ? pen->opacity : 1;

  if (mark->ink.is_strong)
    return;
  if (mark->kind == QUO_LANE_THIN || (mark->kind == QUO_LANE_IDLE && pen->tint == 0))
    pen->opacity = 0.4F * opacity;
  if (look_of (mark) == QUO_LANE_ROLE || mark->kind == QUO_LANE_LEADER)
    {
      pen->style = pen->style == QUO_STYLE_SOLID ? QUO_STYLE_STRIP : pen->style;
      pen->paint = QUO_PAINT_FILL;
      pen->opacity = TINTED * opacity;
    }
}

static void
draw_open_outline (const QuoNotation *lanes,
                   const QuoBandMark *mark,
                   const QuoPen *pen,
                   double half)
{
  double r = fmin (fmin (4, half), mark->to - mark->from);
  const double side[][2]
    = { { 0, mark->to - mark->from }, { 0, r }, { 0.3 * r, 0.3 * r }, { r, 0 } };
  QuoPoint points[8];

  for (guint i = 0; i < 4; i++)
    {
      points[i] = quo_mark_point (lanes, mark->across - half + side[i][0], mark->from + side[i][1]);
      points[7 - i]
        = quo_mark_point (lanes, mark->across + half - side[i][0], mark->from + side[i][1]);
    }
  quo_scene_add_polyline (lanes->scene, pen, points, G_N_ELEMENTS (points));
}

static gboolean
draw_band (const QuoNotation *lanes, const QuoBandMark *mark)
{
  gboolean is_line
    = mark->kind == QUO_LANE_IDLE || mark->kind == QUO_LANE_DOWN || mark->kind == QUO_LANE_CUT;
  double half = is_line ? 0 : quo_mark_band_thickness (lanes, mark) / 2;
  double length = mark->to - mark->from, emblem = emblem_room (lanes, mark);
  QuoPoint a = quo_mark_point (lanes, mark->across - half, mark->from);
  QuoPoint b = quo_mark_point (lanes, mark->across + half, mark->to);
  QuoPoint start = quo_mark_point (lanes, mark->across, mark->from + mark->covered + 0.62 * emblem);
  QuoPen pen = band_pen (mark), text = inner_pen (&pen, quo_mark_font (mark->ink));
  gboolean has_emblem = length - mark->covered >= 1.2 * emblem && 2 * half >= lanes->size;

  if (length <= 0)
    return FALSE;
  soften_band (mark, &pen);
  if (is_line)
    quo_scene_add_line (lanes->scene, &pen, a.x, a.y, b.x, b.y);
  else
    quo_scene_add_rectangle (lanes->scene, &pen, a.x, a.y, b.x - a.x, b.y - a.y,
                             mark->kind >= QUO_LANE_COMPLETED ? 0.35 * lanes->size : 0);
  if (mark->kind == QUO_LANE_PENDING)
    draw_open_outline (lanes, mark, &pen, half);
  if (mark->kind == QUO_LANE_LEADER && has_emblem)
    quo_glyph_crown (lanes->scene, text.style, text.tint, start, lanes->size);
  if (mark->kind == QUO_LANE_LOCK && has_emblem)
    quo_mark_symbol (lanes, QUO_SYMBOL_LOCK, mark->ink, start);
  if (mark->text == NULL || !lanes->is_sideways || mark->kind < QUO_LANE_ROLE
      || length < quo_mark_band_length (lanes, mark) - 0.5)
    return FALSE;
  text.align = mark->kind >= QUO_LANE_COMPLETED ? QUO_ALIGN_MIDDLE : QUO_ALIGN_START;
  start.x = a.x + (float) (text.align == QUO_ALIGN_START ? emblem + PAD * lanes->size : length / 2);
  start.x += (float) mark->text_shift;
  quo_mark_text (lanes, &text, start, mark->text);
  return TRUE;
}

static QuoLandmark
band_landmark (QuoLaneKind kind)
{
  if (kind >= QUO_LANE_COMPLETED)
    return QUO_LANDMARK_OPERATION;
  if (kind >= QUO_LANE_ROLE)
    return QUO_LANDMARK_BAND;
  return kind == QUO_LANE_CUT ? QUO_LANDMARK_NONE : QUO_LANDMARK_LANE;
}

/* Draws a part of a lane. Returns whether its text stands inside it. */
gboolean
quo_mark_band (const QuoNotation *lanes, const QuoBandMark *mark)
{
  guint first = quo_scene_get_n_items (lanes->scene);
  gboolean has_text = draw_band (lanes, mark);

  quo_scene_set_landmark (lanes->scene, first, band_landmark (mark->kind));
  return has_text;
}

/* Returns the size of @n siblings. They are joined across the lane. */
QuoPoint
quo_mark_values_size (const QuoNotation *lanes, const QuoValueMark *marks, guint n)
{
  QuoPoint all = { 0, 0 };

  for (guint i = 0; i < n; i++)
    {
      QuoPoint text = quo_mark_text_size (lanes, quo_mark_font (marks[i].ink), marks[i].text);
      QuoPoint detail = quo_mark_text_size (lanes, QUO_FONT_BODY, marks[i].detail);
      float width = MAX (text.x, detail.x) + (float) round (2 * PAD * lanes->size);
      float height = text.y + detail.y + 4;

      all.x = lanes->is_sideways ? MAX (all.x, width) : all.x + width;
      all.y = lanes->is_sideways ? all.y + height : MAX (all.y, height);
    }
  return all;
}

static QuoPen
value_pen (const QuoValueMark *mark)
{
  gboolean is_committed = mark->kind == QUO_STORED_VALUE;
  QuoPen pen = make_pen (mark->ink, is_committed ? QUO_STYLE_SOLID : QUO_STYLE_TEXT_MUTED,
                         is_committed ? QUO_PAINT_SOFT : QUO_PAINT_AUTO);

  pen.width = mark->kind == QUO_STORED_PENDING ? 1 : 0.7F;
  pen.dash = mark->kind == QUO_STORED_PENDING ? QUO_DASH_DASHED : QUO_DASH_DEFAULT;
  if (mark->ink.is_strong && is_committed)
    pen.paint = QUO_PAINT_FILL;
  else if (mark->ink.is_strong)
    pen.width = 1.6F;
  return pen;
}

static void
draw_value (const QuoNotation *lanes, const QuoValueMark *mark, QuoBox box)
{
  QuoPen pen = value_pen (mark), text = inner_pen (&pen, quo_mark_font (mark->ink));
  float height = quo_mark_text_size (lanes, QUO_FONT_BODY, mark->text).y;
  float detail = quo_mark_text_size (lanes, QUO_FONT_BODY, mark->detail).y;
  float line = quo_mark_text_size (lanes, QUO_FONT_BODY, "").y;
  float x = box.x + box.width / 2, top = box.y + (box.height - height - detail) / 2;
  guint first = quo_scene_get_n_items (lanes->scene);

  if (!mark->ink.is_strong
      && (mark->kind == QUO_STORED_NOTHING || mark->kind == QUO_STORED_SKIPPED))
    pen.style = QUO_STYLE_GRID;
  quo_glyph_rectangle (lanes->scene, &pen, box, 3);
  pen.width = 1.2F;
  quo_mark_text (lanes, &text, (QuoPoint){ x, top + height / 2 }, mark->text);
  text.font = QUO_FONT_BODY;
  quo_mark_text (lanes, &text, (QuoPoint){ x, top + height + detail / 2 }, mark->detail);
  for (guint i = 0; mark->kind == QUO_STORED_LOSER && (float) i * line < height; i++)
    quo_scene_add_line (lanes->scene, &pen, box.x + 3, top + (i + 0.55) * line,
                        box.x + box.width - 3, top + (i + 0.55) * line);
  quo_scene_set_landmark (lanes->scene, first, QUO_LANDMARK_CHIP);
}

/* Draws one value or @n siblings, from their top left @corner. */
void
quo_mark_values (const QuoNotation *lanes, const QuoValueMark *marks, guint n, QuoPoint corner)
{
  QuoPoint all = quo_mark_values_size (lanes, marks, n);

  for (guint i = 0; i < n; i++)
    {
      QuoPoint own = quo_mark_values_size (lanes, &marks[i], 1);

      draw_value (lanes, &marks[i],
                  (QuoBox){ corner.x, corner.y, lanes->is_sideways ? all.x : own.x,
                            lanes->is_sideways ? own.y : all.y });
      corner.x += lanes->is_sideways ? 0 : own.x;
      corner.y += lanes->is_sideways ? own.y : 0;
    }
}

/* Marks the position of a message in flight on a fully drawn arrow. */
void
quo_mark_flight (QuoScene *scene, guint64 id, QuoPoint at)
{
  quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_FILL, .id = id),
                      QUO_MARK_DOT, at.x, at.y, 9, 0);
}

/* Marks skipped time on the line of the time axis, which stands at @axis. */
void
quo_mark_break (const QuoNotation *lanes, double axis, double along)
{
  QuoPoint at = quo_mark_point (lanes, axis, along);

  quo_scene_add_rectangle (lanes->scene,
                           QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH),
                           at.x - 2, at.y - 2, 4, 4, 0);
  for (int side = -2; side <= 2; side += 4)
    {
      QuoPoint a = quo_mark_point (lanes, axis + 5, along + side - 2.5);
      QuoPoint b = quo_mark_point (lanes, axis - 5, along + side + 2.5);

      quo_scene_add_line (lanes->scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .width = 1.2F), a.x,
                          a.y, b.x, b.y);
    }
}

/* Many protocols never commit, so a value is called committed only beside uncommitted ones. */
static const char *
name_value_key (guint key, guint keys, const char *name)
{
  if (key == QUO_LEGEND_STORED && (keys & QUO_LEGEND_PENDING) == 0)
    return C_ ("stored value", "stored");
  return g_dpgettext2 (GETTEXT_PACKAGE, "stored value", name);
}

/**
 * quo_mark_legend:
 * @lanes: without a scene, the legend is only measured
 * @keys: of QuoLegendKey
 * @left: the middle of its left edge
 *
 * Returns: the width of its one line, px
 */
double
quo_mark_legend (const QuoNotation *lanes, guint keys, QuoPoint left)
{
  static const struct
  {
    const char *text;
    QuoTip tip;
    QuoStoredKind kind;
  } entries[] = {
    { N_ ("request") },
    { N_ ("response") },
    { N_ ("refusal"), QUO_TIP_REFUSAL },
    { N_ ("lost"), QUO_TIP_LOSS },
    { N_ ("duplicate"), QUO_TIP_COPY },
    { N_ ("in flight"), QUO_TIP_FLIGHT },
    { N_ ("context") },
    { NC_ ("stored value", "committed") },
    { NC_ ("stored value", "uncommitted"), .kind = QUO_STORED_PENDING },
    { NC_ ("stored value", "discarded"), .kind = QUO_STORED_LOSER },
    { N_ ("locked") },
  };
  const float gap = (float) (1.4 * lanes->size);
  float x = left.x;

  for (guint i = 0, key = 1; i < G_N_ELEMENTS (entries); i++, key <<= 1)
    {
      if ((keys & key) == 0)
        continue;

      gboolean is_value = key >= QUO_LEGEND_STORED && key != QUO_LEGEND_LOCK;
      const char *text
        = is_value ? name_value_key (key, keys, entries[i].text) : _ (entries[i].text);
      QuoValueMark value = { .kind = entries[i].kind, .text = _ ("value") };
      QuoPoint chip = quo_mark_values_size (lanes, &value, 1);
      float width = key == QUO_LEGEND_LOCK ? 12 : is_value ? chip.x : 30;
      QuoMessageMark arrow
        = { { .style = key == QUO_LEGEND_FLIGHT ? QUO_STYLE_TEXT : QUO_STYLE_TEXT_MUTED,
              .opacity = key == QUO_LEGEND_CONTEXT ? QUO_MARK_CONTEXT : 1 },
            { x, left.y },
            { x + width, left.y },
            entries[i].tip,
            key == QUO_LEGEND_RESPONSE || key == QUO_LEGEND_REFUSAL,
            .hides_dot = TRUE };
      QuoPoint at = { x + width + (key == QUO_LEGEND_LOSS ? 11.0F : 7), left.y };

      x = at.x + quo_mark_text_size (lanes, QUO_FONT_BODY, text).x + gap;
      if (lanes->scene == NULL)
        continue;

      guint first = quo_scene_get_n_items (lanes->scene);

      if (key == QUO_LEGEND_LOCK)
        quo_mark_symbol (lanes, QUO_SYMBOL_LOCK, arrow.ink, (QuoPoint){ arrow.from.x + 6, at.y });
      else if (key < QUO_LEGEND_STORED)
        quo_mark_message (lanes, &arrow);
      else
        quo_mark_values (lanes, &value, 1, (QuoPoint){ arrow.from.x, at.y - chip.y / 2 });
      quo_mark_text (lanes, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED), at, text);
      quo_scene_set_landmark (lanes->scene, first, QUO_LANDMARK_LEGEND);
    }
  return MAX (x - left.x - gap, 0);
}

/* Returns those of @keys that the first line of a legend of @width has, and at least one. */
guint
quo_mark_legend_line (const QuoNotation *lanes, guint keys, double width)
{
  g_assert (lanes->scene == NULL && keys != 0);

  while (g_bit_nth_msf (keys, -1) != g_bit_nth_lsf (keys, -1)
         && quo_mark_legend (lanes, keys, (QuoPoint){ 0 }) > width)
    keys &= ~(1U << (g_bit_storage (keys) - 1));
  return keys;
}
