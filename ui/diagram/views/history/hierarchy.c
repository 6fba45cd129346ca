/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* All consistency models in one hierarchy. Stronger models stand higher, each implication is a
 * straight arrow of its own, and colour gives the availability. */

#include "diagram/views/history/hierarchy.h"

#include "base/gettext.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"

#define MARGIN        12.0
#define LEGEND_HEIGHT 26.0
#define N_COLUMNS     7
#define N_ROWS        7
#define COLUMN_LEAST  104.0
#define COLUMN        150.0
#define ROW_LEAST     46.0
#define ROW           76.0

/* Transactions are on the left, and single operations on the right. No arrow meets a third box. */
static const struct
{
  float column;
  float row;
} places[] = {
  [QUO_MODEL_STRICT_SERIALIZABLE] = { 2.9F, 0 },
  [QUO_MODEL_SESSION_SERIALIZABLE] = { 1.3F, 1 },
  [QUO_MODEL_SERIALIZABLE] = { 0.5F, 2 },
  [QUO_MODEL_SESSION_SNAPSHOT_ISOLATION] = { 1.75F, 2 },
  [QUO_MODEL_REPEATABLE_READ] = { 0, 3 },
  [QUO_MODEL_SNAPSHOT_ISOLATION] = { 1, 3 },
  [QUO_MODEL_READ_ATOMIC] = { 0.5F, 4 },
  [QUO_MODEL_SESSION_READ_COMMITTED] = { 1.9F, 4 },
  [QUO_MODEL_READ_COMMITTED] = { 0.5F, 5 },
  [QUO_MODEL_SESSION_READ_UNCOMMITTED] = { 1.9F, 5 },
  [QUO_MODEL_READ_UNCOMMITTED] = { 1.2F, 6 },
  [QUO_MODEL_LINEARIZABLE] = { 4.5F, 1 },
  [QUO_MODEL_BOUNDED_TIME] = { 3, 2 },
  [QUO_MODEL_SEQUENTIAL] = { 4, 2 },
  [QUO_MODEL_BOUNDED_VERSIONS] = { 5, 2 },
  [QUO_MODEL_EVENTUAL] = { 6, 2 },
  [QUO_MODEL_CAUSAL_MEMORY] = { 3.7F, 3.1F },
  [QUO_MODEL_CAUSAL_CONVERGENCE] = { 5.1F, 3.1F },
  [QUO_MODEL_PRAM] = { 3.7F, 4.2F },
  [QUO_MODEL_CAUSAL] = { 5.1F, 4.2F },
  [QUO_MODEL_READ_YOUR_WRITES] = { 3, 6 },
  [QUO_MODEL_MONOTONIC_READS] = { 4, 6 },
  [QUO_MODEL_MONOTONIC_WRITES] = { 5, 6 },
  [QUO_MODEL_WRITES_FOLLOW_READS] = { 6, 6 },
};

G_STATIC_ASSERT (G_N_ELEMENTS (places) == QUO_N_MODELS);

/* The classes differ in their outline too, for readers who cannot tell the colours apart. */
static const struct
{
  QuoPen pen;
  const char *name;
} classes[] = {
  [QUO_AVAILABILITY_NONE]
  = { { .style = QUO_STYLE_WARN, .width = 2.2F }, N_ ("unavailable under partition") },
  [QUO_AVAILABILITY_STICKY] = { { .style = QUO_STYLE_INFO, .width = 1.4F, .dash = QUO_DASH_DASHED },
                                N_ ("sticky available") },
  [QUO_AVAILABILITY_TOTAL] = { { .style = QUO_STYLE_GOOD, .width = 1 }, N_ ("totally available") },
};

static double
legend_height (const QuoView *view)
{
  return quo_view_shows (view, QUO_FIGURE_LEGEND) ? LEGEND_HEIGHT : 0;
}

void
quo_model_hierarchy_extent (const QuoView *view, double *ret_width, double *ret_height)
{
  *ret_width = MAX (view->viewport.width,
                    N_COLUMNS * (view->viewport.width > 0 ? COLUMN_LEAST : COLUMN) + 2 * MARGIN);
  *ret_height
    = MAX (view->viewport.height, (N_ROWS - 0.4) * (view->viewport.height > 0 ? ROW_LEAST : ROW)
                                    + 2 * MARGIN + legend_height (view));
}

static QuoBox
find_box (const QuoView *view, QuoModel model)
{
  double width, height;

  quo_model_hierarchy_extent (view, &width, &height);

  double column = (width - 2 * MARGIN) / N_COLUMNS;
  double room = height - 2 * MARGIN - legend_height (view);
  double box_height = CLAMP (0.55 * room / N_ROWS, 30, 50);

  return quo_glyph_box (MARGIN + (places[model].column + 0.04) * column - view->viewport.x,
                        MARGIN + places[model].row * (room - box_height) / (N_ROWS - 1)
                          - view->viewport.y,
                        0.92 * column, box_height);
}

/* Each end leans towards the other, so that no two arrows share a point. */
static void
draw_arrow (const QuoView *view, QuoScene *scene, QuoModel stronger, QuoModel weaker)
{
  QuoBox from = find_box (view, stronger), to = find_box (view, weaker);
  double lean = CLAMP (0.18 * (to.x - from.x), -0.42 * from.width, 0.42 * from.width);

  quo_scene_add_line (scene,
                      QUO_PEN (.style = QUO_STYLE_MESSAGE, .width = 1.2F, .head = QUO_HEAD_FILLED),
                      from.x + from.width / 2 + lean, from.y + from.height,
                      to.x + to.width / 2 - lean, to.y - 1);
}

/* Whether every name fits into two lines of @font. */
static gboolean
names_fit (const QuoView *view, QuoMetrics *metrics, QuoFont font)
{
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      QuoBox box = find_box (view, model);
      guint n;
      g_auto (GStrv) lines
        = quo_wrap_text (metrics, font, _ (quo_model_spec (model)->title), box.width - 6, 3, &n);

      if (n * (quo_metrics_get_size (metrics, font) + 3) > MIN (box.height, 34))
        return FALSE;
    }
  return TRUE;
}

static void
draw_model (const QuoView *view, QuoScene *scene, QuoModel model, QuoFont font)
{
  const QuoModelSpec *spec = quo_model_spec (model);
  QuoMetrics *metrics = quo_scene_get_metrics (scene);
  QuoBox box = find_box (view, model);
  double line = quo_metrics_get_size (metrics, font) + 3;
  guint n;
  g_auto (GStrv) lines = quo_wrap_text (metrics, font, _ (spec->title), box.width - 6, 2, &n);

  quo_scene_begin_group (scene, QUO_STYLE_PANEL, quo_thing_id (QUO_THING_MODEL, model),
                         _ (spec->summary));
  quo_glyph_rectangle (scene, &classes[spec->availability].pen, box, 6);
  for (guint i = 0; i < n; i++)
    quo_glyph_text (scene,
                    QUO_PEN (.style = QUO_STYLE_TEXT, .font = font, .align = QUO_ALIGN_MIDDLE),
                    box.x + box.width / 2, box.y + box.height / 2 + (i - (n - 1) / 2.0) * line,
                    lines[i]);
  quo_scene_end_group (scene);
}

static void
draw_legend (QuoScene *scene, double x, double y)
{
  const QuoPen *pen = QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL);

  for (guint i = 0; i < G_N_ELEMENTS (classes); i++)
    {
      quo_scene_add_rectangle (scene, &classes[i].pen, x, y - 6, 20, 12, 3);
      x += 48 + quo_glyph_text (scene, pen, x + 27, y, _ (classes[i].name));
    }
  quo_scene_add_line (scene,
                      QUO_PEN (.style = QUO_STYLE_MESSAGE, .width = 1.2F, .head = QUO_HEAD_FILLED),
                      x, y, x + 22, y);
  quo_glyph_text (scene, pen, x + 27, y, _ ("implies"));
}

void
quo_model_hierarchy_draw (const QuoView *view, QuoScene *scene)
{
  QuoFont font = names_fit (view, quo_scene_get_metrics (scene), QUO_FONT_BODY) ? QUO_FONT_BODY
                                                                                : QUO_FONT_SMALL;
  double width, height;

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    for (guint i = 0; i < quo_model_spec (model)->n_implied; i++)
      draw_arrow (view, scene, model, quo_model_spec (model)->implied[i]);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    draw_model (view, scene, model, font);
  quo_model_hierarchy_extent (view, &width, &height);
  if (legend_height (view) > 0)
    draw_legend (scene, MARGIN + 6 - view->viewport.x, height - MARGIN - 4 - view->viewport.y);
  if (width > view->viewport.width + 1 || height > view->viewport.height + 1)
    quo_scene_add_omission (scene, _ ("the hierarchy of models does not fit"));
}
