/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The map of consistency models: what implies what, what still works during a cut, and
 * what became of each in a run.
 *
 * All of it is laid out from the table of models. What implies more comes first; the
 * three classes of availability follow one another, since no model implies one that is
 * less available. Levels run to the right, and in a narrow view downwards.
 */

#include "diagram/history/models.h"

#include "check/explanation.h"
#include "diagram/classes-private.h"
#include "diagram/history/requests.h"
#include "diagram/shared/wrap.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define N_CLASSES   3
#define LEVELS_MAX  QUO_N_MODELS
#define HEADING     34.0
#define CAPTION     22.0
#define WIDE        760.0 /* from here on levels run to the right */
#define BOX_WIDE    36.0 /* px high, for two lines */
#define BOX_NARROW  44.0 /* for three */
#define GAP         20.0  /* between levels: the arrows */
#define SPACE       8.0   /* between boxes of a level */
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
} Layout;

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
  double height = self->is_wide ? BOX_WIDE : BOX_NARROW;
  QuoBox box = { .height = (float) height };

  if (self->is_wide)
    {
      double step = map->width / self->n_levels;
      box.x = (float) (map->x + level * step + GAP / 2);
      box.width = (float) (step - GAP);
      box.y = (float) (map->y + HEADING + CAPTION + place * (height + SPACE));
      return box;
    }
  double step = (map->width - SPACE) / self->n_places;
  box.x = (float) (map->x + SPACE + place * step);
  box.width = (float) (step - SPACE);
  box.y = (float) (map->y + HEADING + level * (height + GAP) +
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
  return last.y + last.height + SPACE - self->y;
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
      double x = first.x - (self->is_wide ? GAP / 2 - 2 : SPACE);
      double y = first.y - CAPTION;
      double width = last.x + last.width + (self->is_wide ? GAP / 2 - 2 : SPACE) - x;
      if (!is_caption)
        {
          draw_ground (self, class, x, y, width, last.y + last.height + SPACE - y, 6);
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

/* From one box to another, with right angles, between the boxes on its way. */
static void
draw_arrow (const Layout *self,
            guint         from,
            guint         to)
{
  QuoBox a = box_at (self, (guint) self->level[from], (guint) self->place[from]);
  QuoBox b = box_at (self, (guint) self->level[to], (guint) self->place[to]);
  /* Along u and v. */
  double begin = self->is_wide ? a.x + a.width : a.y + a.height;
  double end = self->is_wide ? b.x : b.y;
  double start = self->is_wide ? a.y + a.height / 2 : a.x + a.width / 2;
  double stop = self->is_wide ? b.y + b.height / 2 : b.x + b.width / 2;
  double beside = self->is_wide ? a.y + a.height + SPACE / 2 : a.x + a.width + SPACE / 2;
  double near_from = begin + GAP / 2, near_to = end - GAP / 2;
  /* Between two classes, not through the caption of the second. */
  if (!self->is_wide && n_classes_until (self, (guint) self->level[to]) >
                        n_classes_until (self, (guint) self->level[to] - 1))
    near_to = end - CAPTION - 5;
  double u[6], v[6];
  guint n = 0;

#define ADD(a_, b_) (u[n] = (a_), v[n++] = (b_))
  ADD (begin, start);
  if (is_free (self, self->level[from], self->level[to], self->place[from]))
    {
      ADD (near_to, start);
      ADD (near_to, stop);
    }
  else if (is_free (self, self->level[from], self->level[to], self->place[to]))
    {
      ADD (near_from, start);
      ADD (near_from, stop);
    }
  else
    {
      ADD (near_from, start);
      ADD (near_from, beside);
      ADD (near_to, beside);
      ADD (near_to, stop);
    }
  ADD (end, stop);
#undef ADD

  QuoPoint points[6];
  for (guint i = 0; i < n; i++)
    points[i] = self->is_wide ? (QuoPoint) { (float) u[i], (float) v[i] }
                              : (QuoPoint) { (float) v[i], (float) u[i] };
  quo_scene_add_polyline (self->scene,
                          QUO_PEN (.style = QUO_STYLE_MESSAGE, .width = 1,
                                   .opacity = 0.7f, .head = QUO_HEAD_FILLED),
                          points, n);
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
static gboolean
are_past (const QuoModelMap *map,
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

  return verdict != NULL && are_past (map, verdict->operations, verdict->n_operations)
           ? verdict : NULL;
}

/* Tells the model's promise, its verdict and the reason. */
static char *
describe (const QuoVerdict *verdict,
          guint             model)
{
  const QuoModelSpec *spec = quo_model_spec ((QuoModel) model);

  if (verdict == NULL)
    return g_strdup_printf ("%s. %s", _(spec->title), _(spec->summary));

  g_autofree char *basis = quo_verdict_basis_text (verdict);
  gboolean lacks_stop = verdict->sentence[0] != '\0' && !g_str_has_suffix (verdict->sentence, ".");
  const char *name = quo_violation_name (verdict);
  g_autofree char *anomaly = name != NULL ? g_strdup_printf (" (%s)", name) : g_strdup ("");
  return g_strconcat (_(spec->title), ": ", _(looks[verdict->kind].word), anomaly, ". ",
                      _(spec->summary), verdict->sentence[0] != '\0' ? "\n" : "",
                      verdict->sentence, lacks_stop ? ".\n" : "\n", basis, NULL);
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
                                       box->width - sign - 3, self->is_wide ? 2 : 3, &n);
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
  QuoStyle text = is_strongest ? QUO_STYLE_INVERSE
                  : verdict != NULL && verdict->kind == QUO_VERDICT_VIOLATED ? QUO_STYLE_BAD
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
              is_strongest && self->is_wide ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL);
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
  if (left + signs > right)
    left = map->x - 20;
  else
    quo_scene_add_text (self->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                        map->x, y, title);
  if (map->verdicts == NULL)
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
        draw_sign (self->scene, (QuoVerdictKind) (i - 1), looks[i - 1].style, right, y - 4);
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
  for (guint i = 0; i < QUO_N_MODELS; i++)
    for (guint k = 0; is_shown (&layout, i) && k < quo_model_spec ((QuoModel) i)->n_implied;
         k++)
      if (is_shown (&layout, quo_model_spec ((QuoModel) i)->implied[k]))
        draw_arrow (&layout, i, quo_model_spec ((QuoModel) i)->implied[k]);
  draw_classes (&layout, TRUE);
  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (is_shown (&layout, i))
      draw_model (&layout, i);
}

/* The map as a view of its own. */

#define MARGIN       14.0
#define NATURAL      960.0

typedef struct
{
  QuoRun     *run;
  QuoMetrics *metrics;
} Models;

static gboolean
models_is_offered (QuoRun *run)
{
  return quo_run_trace (run) == NULL
         || (quo_trace_n_clients (quo_run_trace (run)) > 0 && !quo_requests_replace_history (run));
}

static gpointer
models_create (QuoRun     *run,
               QuoMetrics *metrics)
{
  Models *self = g_new (Models, 1);

  *self = (Models) { run, metrics };
  return self;
}

static QuoModelMap
models_map (Models        *self,
            const QuoView *view)
{
  QuoVerdicts *verdicts = quo_view_verdicts (view, self->run);
  double width = view->width > 0 ? view->width : NATURAL;

  return (QuoModelMap) {
    .metrics = self->metrics,
    .verdicts = verdicts,
    .scope = verdicts != NULL ? quo_verdicts_scope (verdicts) : QUO_SCOPE_OPERATIONS,
    .chosen = (int) view->model - 1,
    .x = MARGIN - view->x,
    .y = MARGIN - view->y,
    .width = MAX (width - 2 * MARGIN, 240),
    .operations = view->hides_future && verdicts != NULL
                    ? quo_history_operations (quo_run_history (self->run)) : NULL,
    .time = view->time,
  };
}

static void
add_note (const QuoModelMap *map,
          const char        *text,
          GPtrArray         *lines)
{
  guint n;
  g_autofree char **wrapped = quo_wrap_text (map->metrics, QUO_FONT_SMALL, text, map->width,
                                             QUO_BASIS_LINES_MAX, &n);

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (lines, wrapped[i]);
}

/* The lines below the map: the coverage of the chosen model and of those with a bound, or
 * why they are undecided, and then the assumptions. */
static GPtrArray *
make_notes (const QuoModelMap *map)
{
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  if (map->verdicts == NULL)
    return lines;
  if (!are_past (map, NULL, 0))
    {
      add_note (map, _("A verdict appears once playback reaches the operations that determine it."),
                lines);
      return lines;
    }

  QuoModel usual = quo_verdicts_model (map->verdicts);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      const QuoVerdict *verdict = quo_verdicts_get (map->verdicts, model);
      g_autofree char *bound = verdict != NULL ? quo_verdict_bound_text (verdict) : NULL;

      if (verdict == NULL || (bound == NULL && model != usual && (int) model != map->chosen))
        continue;
      g_autofree char *coverage = quo_verdict_coverage_text (verdict);
      g_autofree char *note = g_strconcat (
        _(quo_model_spec (model)->title), ": ",
        verdict->kind == QUO_VERDICT_UNDECIDED ? verdict->sentence : coverage,
        bound != NULL ? "; " : NULL, bound, NULL);
      add_note (map, note, lines);
    }

  g_autofree char *assumptions
    = quo_verdict_assumptions_text (quo_verdicts_get (map->verdicts, usual));
  if (assumptions != NULL)
    add_note (map, assumptions, lines);
  return lines;
}

/* The baseline of a line of notes, counted from 1, below the bottom of the map. */
static double
note_offset (const QuoModelMap *map,
             guint              nth)
{
  return nth * (quo_metrics_get_height (map->metrics, QUO_FONT_SMALL, 0) + 3);
}

static void
models_extent (gpointer       data,
               const QuoView *view,
               double        *ret_width,
               double        *ret_height)
{
  QuoModelMap map = models_map (data, view);
  g_autoptr(GPtrArray) notes = make_notes (&map);

  *ret_width = map.width + 2 * MARGIN;
  *ret_height = MAX (quo_model_map_height (&map) + note_offset (&map, notes->len) + 2 * MARGIN,
                     view->height);
}

static void
models_draw (gpointer       data,
             const QuoView *view,
             QuoScene      *scene)
{
  QuoModelMap map = models_map (data, view);
  g_autoptr(GPtrArray) notes = make_notes (&map);

  quo_scene_set_title (scene, _("Consistency models"));
  quo_model_map_draw (&map, scene);

  double bottom = map.y + quo_model_map_height (&map);
  for (guint i = 0; i < notes->len; i++)
    quo_wrap_line (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                   notes->pdata[i],
                   (QuoPoint) { (float) map.x, (float) (bottom + note_offset (&map, i + 1)) },
                   map.width);
}

static gboolean
models_show_verdicts (QuoRun *run)
{
  return TRUE;
}

const QuoDiagramClass quo_models_diagram = {
  .id = "models",
  .title = N_("Models"),
  .summary = N_("The hierarchy of consistency models, with the verdict for each"),
  .shows_verdicts = models_show_verdicts,
  .fills = TRUE,
  .is_offered = models_is_offered,
  .create = models_create,
  .destroy = g_free,
  .extent = models_extent,
  .draw = models_draw,
};
