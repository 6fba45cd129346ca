/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The map of consistency models: what implies what, what still works during a cut, and
 * what became of each in a run.
 *
 * All of it is laid out from the table of models. What implies more comes first; the
 * three classes of availability follow one another, since no model implies one that is
 * less available. Levels run to the right, and in a narrow view downwards.
 */

#include "diagram/views/history/models.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "check/explanation.h"
#include "diagram/shared/wrap.h"
#include "trace/thing.h"

#include <math.h>
#include <string.h>

#define N_CLASSES   3
#define LEVELS_MAX  QUO_N_MODELS
#define HEADING     34.0
#define CAPTION     22.0
#define WIDE        760.0 /* from here on levels run to the right */
#define BOX_WIDE    36.0 /* px high, for two lines */
#define BOX_NARROW  44.0 /* for three */
#define BOX_MOST    64.0
#define GAP         20.0  /* between levels at the least: the arrows */
#define SPACE       8.0   /* between boxes of a level at the least */
#define EDGES_MAX   (QUO_N_MODELS * QUO_MAX_IMPLIED)
#define SIGN        20.0
#define ROOMY       96.0 /* px wide: a sign finds room beside the title */

/* Levels are counted along u, the places of a level along v. */
typedef struct
{
  const QuoModelMap *map;
  QuoScene          *scene;
  gboolean           is_wide;
  int                level[QUO_N_MODELS];                /* -1: of the other scope */
  int                place[QUO_N_MODELS];
  int                model_at[LEVELS_MAX][QUO_N_MODELS]; /* or -1 */
  guint              n_places;
  guint              n_levels;
  guint              first_level[N_CLASSES + 1];
  double             heading;                            /* its height */
  double             box_height;
  double             gap;                                /* between levels */
  double             space;                              /* between the places of a wide map */
} Layout;

/* An implication. One that skips levels runs along a place that is free in all of them. */
typedef struct
{
  guint from;
  guint to;
  int   track; /* that place; -1: the levels are adjacent */
} Edge;

static gboolean
is_shown (const Layout *self,
          guint         model)
{
  return quo_model_spec ((QuoModel) model)->scope == self->map->scope;
}

/* Levels within a class: one more than the deepest model that implies it there. */
static void
find_levels (Layout *self)
{
  guint first = 0;

  for (guint class = 0; class < N_CLASSES; class++)
    {
      guint deepest = first;
      gboolean is_empty = TRUE;

      self->first_level[class] = first;
      for (guint round = 0; round < QUO_N_MODELS; round++)
        for (guint i = 0; i < QUO_N_MODELS; i++)
          {
            const QuoModelSpec *spec = quo_model_spec ((QuoModel) i);
            if (!is_shown (self, i) || (guint) spec->availability != class)
              continue;
            is_empty = FALSE;
            self->level[i] = MAX (self->level[i], (int) first);
            deepest = MAX (deepest, (guint) self->level[i]);
            for (guint k = 0; k < spec->n_implied; k++)
              if (is_shown (self, spec->implied[k]) &&
                  (guint) quo_model_spec (spec->implied[k])->availability == class)
                self->level[spec->implied[k]] = MAX (self->level[spec->implied[k]],
                                                     self->level[i] + 1);
          }
      first = is_empty ? first : deepest + 1;
    }
  self->first_level[N_CLASSES] = self->n_levels = first;
}

/* A model wants to stand beside those that imply it. Long arrows push it to the end. */
static double
wanted_place (const Layout *self,
              guint         model)
{
  double sum = 0;
  guint n = 0;

  for (guint i = 0; i < QUO_N_MODELS; i++)
    for (guint k = 0; is_shown (self, i) && k < quo_model_spec ((QuoModel) i)->n_implied;
         k++)
      if (quo_model_spec ((QuoModel) i)->implied[k] == model)
        {
          sum += self->place[i] + 0.75 * (self->level[model] - self->level[i] - 1);
          n++;
        }
  return n > 0 ? sum / n : 0;
}

static void
find_places (Layout *self)
{
  for (guint level = 0; level < self->n_levels; level++)
    {
      double wanted[QUO_N_MODELS];
      guint n = 0;

      for (guint i = 0; i < QUO_N_MODELS; i++)
        {
          if (self->level[i] != (int) level)
            continue;
          double place = wanted_place (self, i);
          guint at = n++;
          for (; at > 0 && wanted[at - 1] > place; at--)
            {
              wanted[at] = wanted[at - 1];
              self->model_at[level][at] = self->model_at[level][at - 1];
            }
          wanted[at] = place;
          self->model_at[level][at] = (int) i;
        }
      for (guint at = 0; at < n; at++)
        self->place[self->model_at[level][at]] = (int) at;
      self->n_places = MAX (self->n_places, n);
    }
}

static void
lay_out (Layout            *self,
         const QuoModelMap *map,
         QuoScene          *scene)
{
  memset (self, 0, sizeof *self);
  self->map = map;
  self->scene = scene;
  self->is_wide = map->width >= WIDE;
  for (guint i = 0; i < QUO_N_MODELS; i++)
    self->level[i] = -1;
  for (guint i = 0; i < LEVELS_MAX; i++)
    for (guint k = 0; k < QUO_N_MODELS; k++)
      self->model_at[i][k] = -1;
  find_levels (self);
  find_places (self);
  /* A high box has room for a third line. */
  gboolean is_high = map->height >= HEADING + CAPTION + self->n_places * 2 * BOX_WIDE;
  self->heading = map->hides_title && (map->hides_legend || map->verdicts == NULL) ? 0 : HEADING;
  self->box_height = self->is_wide ? BOX_WIDE : BOX_NARROW;
  self->gap = self->is_wide ? CLAMP (map->width / self->n_levels - (is_high ? 122 : 146), GAP, 56)
                            : GAP + 4;
  self->space = SPACE;
  if (!self->is_wide || map->height <= 0)
    return;

  double pitch = MAX ((map->height - self->heading - CAPTION) / self->n_places, BOX_WIDE + SPACE);
  self->box_height = MIN (MAX (0.62 * pitch, BOX_WIDE), BOX_MOST);
  self->space = pitch - self->box_height;
}

static guint
n_classes_until (const Layout *self,
                 guint         level)
{
  guint n = 0;

  for (guint class = 0; class < N_CLASSES; class++)
    if (self->first_level[class] <= level &&
        self->first_level[class] < self->first_level[class + 1])
      n++;
  return n;
}

static QuoBox
box_at (const Layout *self,
        guint         level,
        guint         place)
{
  const QuoModelMap *map = self->map;
  double height = self->box_height;
  QuoBox box = { .height = (float) height };

  if (self->is_wide)
    {
      double step = (map->width - 2 * SPACE + self->gap) / self->n_levels;
      box.x = (float) (map->x + SPACE + level * step);
      box.width = (float) (step - self->gap);
      box.y = (float) (map->y + self->heading + CAPTION + (self->space - SPACE) / 2
                       + place * (height + self->space));
      return box;
    }
  double step = (map->width - SPACE) / self->n_places;
  box.x = (float) (map->x + SPACE + place * step);
  box.width = (float) (step - SPACE);
  box.y = (float) (map->y + self->heading + level * (height + self->gap) +
                   n_classes_until (self, level) * CAPTION);
  return box;
}

/**
 * quo_model_map_height:
 *
 * Returns: px that quo_model_map_draw() takes
 */
double
quo_model_map_height (const QuoModelMap *self)
{
  Layout layout;

  lay_out (&layout, self, NULL);
  QuoBox last = box_at (&layout, layout.n_levels - 1,
                        layout.is_wide ? layout.n_places - 1 : 0);
  return last.y + last.height + (layout.space + SPACE) / 2 - self->y;
}

static const struct
{
  QuoStyle    style;
  const char *caption;
} classes[N_CLASSES] = {
  [QUO_AVAILABILITY_NONE] = { QUO_STYLE_HEAD, N_("unavailable under partition") },
  [QUO_AVAILABILITY_STICKY] = { QUO_STYLE_INFO,
                                N_("sticky available") },
  [QUO_AVAILABILITY_TOTAL] = { QUO_STYLE_GOOD, N_("totally available") },
};

static void
draw_ground (const Layout *self,
             guint         class,
             double        x,
             double        y,
             double        width,
             double        height,
             double        radius)
{
  quo_scene_add_rectangle (self->scene,
                           QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH),
                           x, y, width, height, radius);
  quo_scene_add_rectangle (self->scene,
                           QUO_PEN (.style = classes[class].style, .paint = QUO_PAINT_WASH,
                                    .opacity = class == 0 ? 1 : 0.75f),
                           x, y, width, height, radius);
}

/* Draws the backgrounds of the classes, or their captions, which lie above the arrows. */
static void
draw_classes (const Layout *self,
              gboolean      is_caption)
{
  for (guint class = 0; class < N_CLASSES; class++)
    {
      guint from = self->first_level[class], to = self->first_level[class + 1];
      if (from == to)
        continue;
      QuoBox first = box_at (self, from, 0);
      QuoBox last = box_at (self, to - 1, self->n_places - 1);
      double side = self->is_wide ? self->gap / 2 - 2 : SPACE, inset = (self->space - SPACE) / 2;
      double x = MAX (first.x - side, self->map->x), y = first.y - CAPTION - inset;
      double width = MIN (last.x + last.width + side, self->map->x + self->map->width) - x;
      if (!is_caption)
        {
          draw_ground (self, class, x, y, width, last.y + last.height + SPACE + inset - y, 6);
          continue;
        }
      g_autofree char *caption = quo_metrics_fit (self->map->metrics, QUO_FONT_SMALL, 0,
                                                  _(classes[class].caption), width - 16);
      draw_ground (self, class, x + 6, y + 4,
                   quo_metrics_get_width (self->map->metrics, QUO_FONT_SMALL, 0, caption) + 4,
                   14, 0);
      quo_scene_add_text (self->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                          x + 8, y + 15, caption);
    }
}

static gboolean
is_free (const Layout *self,
         int           from,
         int           to,
         int           place)
{
  for (int level = from + 1; level < to; level++)
    if (self->model_at[level][place] >= 0)
      return FALSE;
  return TRUE;
}

/* The free place that is nearest to both ends. If there is none, the edge passes the last one. */
static int
find_track (const Layout *self,
            guint         from,
            guint         to)
{
  int best = (int) self->n_places, least = G_MAXINT;

  for (int place = 0; place < (int) self->n_places; place++)
    {
      int weight = self->place[to] > self->place[from] + 2 ? 3 : 1;
      int distance = 2 * ABS (place - self->place[from]) + weight * ABS (place - self->place[to]);

      if (distance < least && is_free (self, self->level[from], self->level[to], place))
        {
          least = distance;
          best = place;
        }
    }
  return self->level[to] - self->level[from] > 1 ? best : -1;
}

/* Orders the edges at one side of a box, or along one track, so that few of them cross. */
static int
edge_key (const Layout *self,
          const Edge   *edge,
          guint         end)
{
  int from = self->place[edge->from], to = self->place[edge->to];
  int track = edge->track >= 0 ? edge->track : end == 0 ? to : from;

  return (track * QUO_N_MODELS + from) * QUO_N_MODELS + to;
}

/* Returns the position across the levels at which an edge leaves its box (@end 0), runs along its
 * track (1) or arrives (2). No two edges share one. */
static double
find_port (const Layout *self,
           const Edge   *edges,
           guint         n_edges,
           const Edge   *edge,
           guint         end)
{
  int place = end == 0 ? self->place[edge->from] : end == 2 ? self->place[edge->to] : edge->track;
  QuoBox box = box_at (self, 0, (guint) MIN (place, (int) self->n_places - 1));
  double start = self->is_wide ? box.y : box.x, size = self->is_wide ? box.height : box.width;
  guint n = 0, nth = 0;

  for (const Edge *other = edges; other < edges + n_edges; other++)
    if (end == 0 ? other->from == edge->from
        : end == 2 ? other->to == edge->to
        : other->track == edge->track && self->level[other->from] < self->level[edge->to] - 1
          && self->level[edge->from] < self->level[other->to] - 1)
      {
        int order = edge_key (self, other, end) - edge_key (self, edge, end);

        nth += order < 0 || (order == 0 && other < edge);
        n++;
      }
  if (place == (int) self->n_places)
    return start + size + SPACE * (nth + 1) / (n + 1);
  return start + size / 2 + (nth - (n - 1) / 2.0) * MIN (size / n, 14);
}

/* Returns where a level begins or ends, along the direction of the levels. */
static double
level_edge (const Layout *self,
            int           level,
            gboolean      is_end)
{
  QuoBox box = box_at (self, (guint) level, 0);

  return self->is_wide ? box.x + is_end * box.width : box.y + is_end * box.height;
}

static void
draw_arrows (const Layout *self)
{
  Edge edges[EDGES_MAX];
  guint n_edges = 0;

  for (guint i = 0; i < QUO_N_MODELS; i++)
    for (guint k = 0; is_shown (self, i) && k < quo_model_spec ((QuoModel) i)->n_implied; k++)
      {
        guint to = quo_model_spec ((QuoModel) i)->implied[k];

        if (is_shown (self, to))
          edges[n_edges++] = (Edge) { i, to, find_track (self, i, to) };
      }
  for (const Edge *edge = edges; edge < edges + n_edges; edge++)
    {
      int from = self->level[edge->from], to = self->level[edge->to];
      double u[] = { level_edge (self, from, TRUE), level_edge (self, from + 1, FALSE) - 3,
                     level_edge (self, to - 1, TRUE) + 3, level_edge (self, to, FALSE) - 1 };
      QuoPoint points[G_N_ELEMENTS (u)];
      guint n = 0;

      for (guint i = 0; i < G_N_ELEMENTS (u); i++)
        {
          guint end = (i + 1) / 2;

          if (end == 1 && edge->track < 0)
            continue;
          double v = find_port (self, edges, n_edges, edge, end);
          points[n++] = self->is_wide ? (QuoPoint) { (float) u[i], (float) v }
                                      : (QuoPoint) { (float) v, (float) u[i] };
        }
      quo_scene_add_polyline (self->scene,
                              QUO_PEN (.style = QUO_STYLE_MESSAGE, .width = 1,
                                       .head = QUO_HEAD_FILLED),
                              points, n);
    }
}

static const struct
{
  QuoStyle    style;
  const char *word;
} looks[] = {
  [QUO_VERDICT_HOLDS] = { QUO_STYLE_GOOD, N_("holds") },
  [QUO_VERDICT_VIOLATED] = { QUO_STYLE_BAD, N_("violated") },
  [QUO_VERDICT_UNDECIDED] = { QUO_STYLE_WARN, N_("undecided") },
};

static void
draw_sign (QuoScene       *scene,
           QuoVerdictKind  kind,
           QuoStyle        style,
           double          x,
           double          y)
{
  QuoPen pen = { .style = style, .width = 2, .font = QUO_FONT_SMALL_STRONG,
                 .align = QUO_ALIGN_MIDDLE };

  if (kind == QUO_VERDICT_UNDECIDED)
    quo_scene_add_text (scene, &pen, x, y + 4, "?");
  else
    quo_scene_add_mark (scene, &pen,
                        kind == QUO_VERDICT_HOLDS ? QUO_MARK_TICK : QUO_MARK_CROSS, x, y,
                        9, 0);
}

/* Whether @n operations, or all if @n is 0, are in the past. */
gboolean
quo_model_map_is_past (const QuoModelMap *map,
                       const guint32     *operations,
                       guint32            n)
{
  const QuoOperations *o = map->operations;

  for (guint32 nth = 0; o != NULL && nth < (n > 0 ? n : o->n); nth++)
    {
      guint32 i = n > 0 ? operations[nth] : nth;

      if ((o->end[i] != QUO_RANK_NEVER ? o->returned_at[i] : o->called_at[i]) > map->time)
        return FALSE;
    }
  return TRUE;
}

/* A violation is known once its operations have ended; any other verdict after all have. */
static const QuoVerdict *
known_verdict (const QuoModelMap *map,
               guint              model)
{
  const QuoVerdict *verdict
    = map->verdicts != NULL ? quo_verdicts_get (map->verdicts, (QuoModel) model) : NULL;

  return verdict != NULL && quo_model_map_is_past (map, verdict->operations, verdict->n_operations)
           ? verdict : NULL;
}

/* Tells the model's promise, its verdict and the reason. */
static char *
describe (const QuoVerdict *verdict,
          guint             model)
{
  const QuoModelSpec *spec = quo_model_spec ((QuoModel) model);

  if (verdict == NULL)
    return quo_join_sentences (_(spec->title), _(spec->summary));

  g_autofree char *basis = quo_verdict_basis_text (verdict);
  g_autofree char *reason = quo_end_sentence (verdict->sentence);
  const char *name = quo_violation_name (verdict);
  g_autofree char *anomaly = name != NULL ? g_strdup_printf (" (%s)", name) : g_strdup ("");
  g_autofree char *result = g_strconcat (_(spec->title), ": ", _(looks[verdict->kind].word),
                                         anomaly, NULL);
  g_autofree char *head = quo_join_sentences (result, _(spec->summary));

  return g_strconcat (head, *reason != '\0' ? "\n" : "", reason, "\n", basis, NULL);
}

static void
draw_title (const Layout *self,
            guint         model,
            const QuoBox *box,
            double        sign,
            QuoStyle      style,
            QuoFont       font)
{
  QuoMetrics *metrics = self->map->metrics;
  double height = quo_metrics_get_height (metrics, font, 0) - 1;
  guint n;
  g_auto(GStrv) lines = quo_wrap_text (metrics, font,
                                       _(quo_model_spec ((QuoModel) model)->title),
                                       box->width - sign - 3, box->height < BOX_NARROW ? 2 : 3, &n);
  /* Bold letters are wider. The whole name matters more. */
  if (font != QUO_FONT_SMALL && g_str_has_suffix (lines[n - 1], "…"))
    {
      draw_title (self, model, box, sign, style, QUO_FONT_SMALL);
      return;
    }

  double y = box->y + (box->height - n * height) / 2
             + quo_metrics_get_ascent (metrics, font, 0);

  for (guint i = 0; i < n; i++)
    quo_scene_add_text (self->scene, QUO_PEN (.style = style, .font = font),
                        box->x + sign, y + i * height, lines[i]);
}

/**
 * quo_model_is_promised:
 *
 * Returns: whether the scenario expects a verdict on @model. A file without a scenario is judged
 *   by its default model.
 */
gboolean
quo_model_is_promised (QuoRun      *run,
                       QuoVerdicts *verdicts,
                       QuoModel     model)
{
  if (quo_run_scenario (run) == NULL)
    return model == quo_verdicts_model (verdicts);
  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    if (quo_run_outcome (run, i)->check != NULL && quo_run_outcome (run, i)->check->model == model)
      return TRUE;
  return FALSE;
}

static void
draw_model (const Layout *self,
            guint         model)
{
  QuoVerdicts *verdicts = self->map->verdicts;
  const QuoVerdict *verdict = known_verdict (self->map, model);
  gboolean is_strongest = verdict != NULL &&
                          quo_verdicts_is_strongest (verdicts, (QuoModel) model);
  QuoBox box = box_at (self, (guint) self->level[model], (guint) self->place[model]);
  g_autofree char *title = describe (verdict, model);
  QuoStyle style = verdict != NULL ? looks[verdict->kind].style : QUO_STYLE_CLIENT;
  gboolean is_chosen = self->map->chosen == (int) model;
  if (style == QUO_STYLE_BAD && !(is_chosen && self->map->is_chosen_by_user)
      && !(self->map->has_workload
           ? is_chosen : quo_model_is_promised (self->map->run, verdicts, (QuoModel) model)))
    style = QUO_STYLE_TEXT_MUTED;
  QuoStyle text = is_strongest ? QUO_STYLE_INVERSE
                  : verdict != NULL && verdict->kind == QUO_VERDICT_VIOLATED ? style
                  : QUO_STYLE_TEXT;

  quo_scene_begin_group (self->scene, style, quo_thing_id (QUO_THING_MODEL, model), title);
  if (self->map->chosen == (int) model)
    quo_scene_add_rectangle (self->scene,
                             QUO_PEN (.style = QUO_STYLE_SELECTION,
                                      .paint = QUO_PAINT_STROKE),
                             box.x - 3, box.y - 3, box.width + 6, box.height + 6, 8);
  quo_scene_add_rectangle (self->scene,
                           QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                           box.x, box.y, box.width, box.height, 5);
  quo_scene_add_rectangle (self->scene,
                           QUO_PEN (.style = style,
                                    .paint = is_strongest ? QUO_PAINT_FILL
                                             : style == QUO_STYLE_BAD ? QUO_PAINT_SOFT
                                             : QUO_PAINT_STROKE),
                           box.x, box.y, box.width, box.height, 5);
  gboolean is_beside = verdict != NULL && box.width >= ROOMY;
  if (verdict != NULL)
    draw_sign (self->scene, verdict->kind, is_strongest ? text : style,
               is_beside ? box.x + 10 : box.x + box.width - 9,
               is_beside ? box.y + box.height / 2 : box.y + 8);
  draw_title (self, model, &box, is_beside ? SIGN : verdict != NULL ? 5 : 8, text,
              box.height > 54 && box.width > 116 ? QUO_FONT_BODY
              : is_strongest && self->is_wide ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL);
  quo_scene_end_group (self->scene);
}

/* What the signs mean, from the right end. */
static void
draw_heading (const Layout *self)
{
  const QuoModelMap *map = self->map;
  const char *title = _("Consistency models");
  double left = map->x + quo_metrics_get_width (map->metrics, QUO_FONT_STRONG, 0, title);
  double right = map->x + map->width, y = map->y + 18, signs = 0;

  for (guint i = 0; map->verdicts != NULL && i < G_N_ELEMENTS (looks); i++)
    signs += quo_metrics_get_width (map->metrics, QUO_FONT_SMALL, 0, _(looks[i].word)) + 34;
  /* In a narrow map the signs need the room. */
  if (left + signs > right || map->hides_title)
    left = map->x - 20;
  else
    quo_scene_add_text (self->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                        map->x, y, title);
  if (map->verdicts == NULL || map->hides_legend)
    return;
  for (int i = 3; i >= 0; i--)
    {
      const char *word = i == 0 ? _("strongest satisfied") : _(looks[i - 1].word);
      double width = quo_metrics_get_width (map->metrics, QUO_FONT_SMALL, 0, word);
      if (right - width - 34 < left)
        return;
      right -= width;
      quo_scene_add_text (self->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                          right, y, word);
      right -= 10;
      if (i == 0)
        quo_scene_add_rectangle (self->scene,
                                 QUO_PEN (.style = QUO_STYLE_GOOD, .paint = QUO_PAINT_FILL),
                                 right - 8, y - 9, 12, 10, 3);
      else
        draw_sign (self->scene, (QuoVerdictKind) (i - 1),
                   i - 1 == QUO_VERDICT_VIOLATED ? QUO_STYLE_TEXT_MUTED : looks[i - 1].style,
                   right, y - 4);
      right -= 18;
    }
}

/**
 * quo_model_map_draw:
 * @scene: what is drawn is added
 *
 * Draws the map; each model is a thing of its own that can be selected.
 */
void
quo_model_map_draw (const QuoModelMap *self,
                    QuoScene          *scene)
{
  Layout layout;

  lay_out (&layout, self, scene);
  draw_heading (&layout);
  draw_classes (&layout, FALSE);
  draw_arrows (&layout);
  draw_classes (&layout, TRUE);
  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (is_shown (&layout, i))
      draw_model (&layout, i);
}
