/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One run at several times: the panels (a), (b), (c) under one title and with one legend. */

#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/pages/picture/picture-private.h"
#include "diagram/pages/picture/sheet.h"
#include "diagram/pages/picture/step.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/wrap.h"
#include "scene/finish.h"
#include "scene/words.h"

#include <math.h>
#include <string.h>

#define GAP          7.0
#define PAD          10.0
#define LABEL_HEIGHT 30.0
#define LABEL_SIZE   15.0f
#define LINE_HEIGHT  17.0
#define LINES_MAX    8
#define TALLY_LINES  2
#define TALLY_LINE   14.0

/* Captions, and then the legend, give way to a lower diagram, px. */
#define HEIGHT_LEAST 115.0

/* A diagram that uses less of a panel's height gets a lower panel. */
#define SPARSE 0.85
#define LARGER 1.25

/* The size that a view with a time axis needs along that axis, px. */
#define STRIP_WIDTH  900.0
#define STRIP_HEIGHT 300.0

typedef struct
{
  QuoDiagram *diagram;
  const QuoPicture *picture;
  QuoMetrics *metrics;
  QuoView view;      /* of a panel; it has the size of the diagram in it */
  double width;      /* of the grid, with the row names */
  double names;      /* width of the row names */
  double need_width; /* the smallest size at which a panel is complete */
  double need_height;
  guint n_columns;
  guint n_rows;
  QuoPoint inset; /* centres a small table, which then has its own row names */
  double caption_height;
  guint n_lines;
  double tally_height;                          /* 0 if no panel leaves anything out */
  QuoPictureStep *steps[QUO_FIGURE_PANELS_MAX]; /* that the panels illustrate; or NULL */
  guint n_periods;                              /* as in QuoPageAttempt */
} Grid;

static void
grid_clear (Grid *self)
{
  for (guint i = 0; i < QUO_FIGURE_PANELS_MAX; i++)
    quo_picture_step_free (self->steps[i]);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Grid, grid_clear)

static const char *
caption_of (const Grid *self, guint nth)
{
  const QuoPicture *picture = self->picture;

  if ((picture->hidden & QUO_FIGURE_NARRATION) != 0)
    return "";
  if (picture->captions[nth] != NULL && !picture->is_bare)
    return picture->captions[nth];

  QuoRun *run = quo_diagram_run (self->diagram);
  const QuoStoryStep *step = quo_picture_step (picture, run, picture->panels[nth]);

  /* A step that lasts for several panels is told once. */
  if (nth > 0 && picture->captions[nth - 1] == NULL
      && step == quo_picture_step (picture, run, picture->panels[nth - 1]))
    return "";
  return step != NULL ? step->text : "";
}

static char **
wrap_caption (const Grid *self, guint nth, guint n_lines_max)
{
  guint n;

  return quo_wrap_text (self->metrics, QUO_FONT_BODY, caption_of (self, nth),
                        self->view.viewport.width, n_lines_max, &n);
}

static void
find_need (Grid *self)
{
  QuoView view = self->view;
  QuoStrip strip = { 0 };
  gboolean has_strip = quo_diagram_strip (self->diagram, &view, 0, 0, &strip);

  /* Lifelines move as close together as they can. */
  if (has_strip)
    view.viewport.width = strip.is_sideways ? STRIP_WIDTH : 1;
  for (guint i = 0; i < self->picture->n_panels; i++)
    {
      double width, height;

      view.viewport.panel = i;
      view.interaction.time = self->picture->panels[i];
      quo_diagram_extent (self->diagram, &view, &width, &height);
      self->need_width = MAX (self->need_width, width);
      self->need_height = MAX (self->need_height, height);
    }
  if (has_strip && strip.is_sideways)
    self->need_width = STRIP_WIDTH;
  else if (has_strip)
    self->need_height = STRIP_HEIGHT;
}

/* The height of a card without its diagram. */
static double
card_frame (const Grid *self)
{
  return LABEL_HEIGHT + self->caption_height + self->tally_height + PAD;
}

/* Returns the height of a diagram in a grid of @height. It may be negative. */
static double
set_caption_lines (Grid *self, guint n_lines, double height)
{
  self->n_lines = n_lines;
  self->caption_height = n_lines > 0 ? n_lines * LINE_HEIGHT + PAD / 2 : 0;

  double room = (height + GAP) / self->n_rows - GAP - card_frame (self);

  self->view.viewport.height = MAX (room, 1);
  return room;
}

static gboolean
is_cramped (const Grid *self)
{
  return self->view.viewport.height < MIN (self->need_height, HEIGHT_LEAST);
}

/* Arranges the panels in @n_columns, and returns the share of their needed size that they get. */
static double
arrange (Grid *self, guint n_columns, double height)
{
  guint n = self->picture->n_panels, n_lines = 0;

  self->n_columns = n_columns;
  self->n_rows = (n + n_columns - 1) / n_columns;
  self->view.viewport.width
    = MAX ((self->width - self->names + GAP) / n_columns - GAP - 2 * PAD, 1);
  for (guint i = 0; i < n; i++)
    {
      g_auto (GStrv) lines = wrap_caption (self, i, LINES_MAX);

      n_lines = MAX (n_lines, g_strv_length (lines));
    }
  return MIN (self->view.viewport.width / self->need_width,
              set_caption_lines (self, n_lines, height) / self->need_height);
}

/* Returns the size of the table in a panel. */
static QuoPoint
measure_table (const Grid *self)
{
  QuoPoint size = { 0, 0 };
  QuoView view = self->view;
  double width, height;

  quo_diagram_extent (self->diagram, &view, &width, &height);
  size.y = (float) height;
  for (view.viewport.panel = 0; view.viewport.panel < self->picture->n_panels;
       view.viewport.panel++)
    {
      g_autoptr (QuoScene) table = quo_scene_new (self->metrics);

      view.interaction.time = self->picture->panels[view.viewport.panel];
      quo_diagram_draw (self->diagram, &view, table);
      for (guint i = 0; i < quo_scene_get_n_items (table); i++)
        if (quo_scene_get_primitive (table, i) == QUO_PRIMITIVE_TEXT
            || quo_scene_get_primitive (table, i) == QUO_PRIMITIVE_RECTANGLE)
          size.x = MAX (size.x,
                        quo_scene_get_bounds (table, i).x + quo_scene_get_bounds (table, i).width);
    }
  return size;
}

/* Chooses the grid with the fewest rows in which the panels fit, or else the one in which they
 * come closest. A table takes more rows if they make it clearly larger. Returns the height of the
 * grid, which differs from @height only if the sheet @may_grow. */
static double
choose_grid (Grid *self, double height, gboolean may_grow)
{
  guint n = self->picture->n_panels, best = 1;
  double best_share = -INFINITY, best_size = 0;
  gboolean is_table = self->names > 0 && !may_grow;

  for (guint n_rows = 1; n_rows <= n && (best_share < 1 || is_table); n_rows++)
    {
      guint n_columns = (n + n_rows - 1) / n_rows;
      double share = arrange (self, n_columns, height);
      double size = is_table && share >= 1 ? measure_table (self).y : 0;

      if (may_grow)
        share = self->view.viewport.width / self->need_width;
      if (best_share < 1 ? share > best_share : size > LARGER * best_size)
        {
          best = n_columns;
          best_share = share;
          best_size = size;
        }
    }
  arrange (self, best, height);
  while (!may_grow && self->n_lines > 0 && is_cramped (self))
    set_caption_lines (self, self->n_lines - 1, height);

  double width, used;

  quo_diagram_extent (self->diagram, &self->view, &width, &used);
  self->inset = (QuoPoint){ 0, 0 };
  if (is_table)
    {
      double spare = self->view.viewport.width - measure_table (self).x - self->names - PAD / 2;

      self->inset.x = spare > 0 ? (float) round (self->names + PAD / 2 + spare / 2) : 0;
      self->inset.y = (float) round (MAX (self->view.viewport.height - used, 0) / 2);
    }
  if (!may_grow)
    return height;
  if (self->view.viewport.height < self->need_height)
    self->view.viewport.height = MIN (self->need_height, QUO_PICTURE_HEIGHT);
  /* A table that is limited by its width does not fill more height. */
  else if (self->names > 0 && used < SPARSE * self->view.viewport.height)
    self->view.viewport.height = used;
  else
    return height;
  return self->n_rows * (self->view.viewport.height + card_frame (self) + GAP) - GAP;
}

/* @scene gets the report if the panel's step does not fit. It may be NULL. */
static QuoView
view_of (const Grid *self, guint nth, QuoScene *scene)
{
  QuoView view = self->view;

  view.viewport.panel = nth;
  view.interaction.time = self->picture->panels[nth];
  if (nth + 1 == self->picture->n_panels && quo_diagram_class (self->diagram)->legend == NULL)
    view.content.hidden = (view.content.hidden & ~(guint) QUO_FIGURE_LEGEND)
                          | (self->picture->hidden & QUO_FIGURE_LEGEND);
  /* The default figure has no current time. It draws the run up to the moment. */
  if (quo_diagram_class (self->diagram) == quo_diagram_class_find ("figure"))
    {
      quo_view_set_medium (&view, QUO_MEDIUM_WHOLE_PICTURE);
      view.content.to = MAX (view.interaction.time, 1);
      view.content.from = 0;
    }
  gboolean has_rows = quo_diagram_class (self->diagram)->rows != NULL;

  if (has_rows)
    view.content.to = MAX (view.interaction.time, 1);
  if (!quo_picture_step_show (self->steps[nth], &view) && scene != NULL)
    quo_picture_step_report (scene);
  if (self->steps[nth] == NULL || !has_rows)
    quo_diagram_follow (self->diagram, &view);
  return view;
}

/* Counts what a panel leaves out up to its time. Returns NULL if that is nothing. */
static char *
tally_of (const Grid *self, guint nth)
{
  QuoView view = view_of (self, nth, NULL);

  return quo_diagram_tally (self->diagram, &view);
}

static gboolean
has_tally (const Grid *self)
{
  for (guint i = 0; i < self->picture->n_panels; i++)
    {
      g_autofree char *tally = tally_of (self, i);

      if (tally != NULL)
        return TRUE;
    }
  return FALSE;
}

static void
draw_tally (const Grid *self, guint nth, QuoScene *scene, double x, double top)
{
  g_autofree char *tally = self->tally_height > 0 ? tally_of (self, nth) : NULL;
  QuoBox first = { (float) x, (float) (top + TALLY_LINE), (float) self->view.viewport.width,
                   (float) TALLY_LINE };

  if (tally != NULL)
    quo_wrap_draw (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), tally,
                   first, TALLY_LINES);
}

/* The start of the run has the unit of the other panels. */
static char *
describe_time (const Grid *self, guint nth)
{
  QuoRun *run = quo_diagram_run (self->diagram);
  const QuoTime *times = self->picture->panels;

  if (times[nth] == 0 && times[self->picture->n_panels - 1] < QUO_SECOND
      && !quo_moment_is_step (run))
    return g_strdup ("0 ms");
  return quo_moment_text (run, times[nth], 6);
}

static void
draw_card (const Grid *self, guint nth, QuoScene *scene, QuoPoint corner)
{
  g_autofree char *time = describe_time (self, nth);
  g_auto (GStrv) lines = wrap_caption (self, nth, MAX (self->n_lines, 1));
  double x = corner.x + PAD, baseline = corner.y + 22;
  double top = corner.y + LABEL_HEIGHT + self->view.viewport.height + PAD / 2;

  /* Only a table has no labels on plates, which would show on a tinted card. */
  if (!self->picture->is_transparent)
    quo_scene_add_rectangle (scene,
                             self->names > 0
                               ? QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH,
                                          .opacity = 0.5f)
                               : QUO_PEN (.style = QUO_STYLE_GRID, .paint = QUO_PAINT_STROKE),
                             corner.x, corner.y, self->view.viewport.width + 2 * PAD,
                             self->view.viewport.height + card_frame (self), 6);
  quo_scene_add_printf (scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_TITLE,
                                 .size = LABEL_SIZE),
                        x, baseline, "(%c)", 'a' + (int) nth);
  if ((self->picture->hidden & QUO_FIGURE_AXIS) == 0)
    quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                        x + 30, baseline, time);
  if (self->n_lines == 0 && lines[0] != NULL)
    quo_scene_add_omission (scene, _ ("a caption is cut off"));
  for (guint i = 0; i < self->n_lines && lines[i] != NULL; i++)
    quo_wrap_line (scene,
                   QUO_PEN (.style = QUO_STYLE_TEXT, .title = strstr (lines[i], "…") != NULL
                                                                ? caption_of (self, nth)
                                                                : NULL),
                   lines[i], (QuoPoint){ (float) x, (float) (top + (i + 1) * LINE_HEIGHT - 4) },
                   self->view.viewport.width);
}

/* A view that scrolls across its time axis hides participants. Each panel has its own. */
static void
report_overflow (const Grid *self, const QuoView *view, QuoScene *scene)
{
  QuoStrip strip = { 0 };
  gboolean has_strip = quo_diagram_strip (self->diagram, view, 0, 0, &strip);
  double width, height;

  quo_diagram_extent (self->diagram, view, &width, &height);
  if ((!(has_strip && strip.is_sideways) && width > view->viewport.width + 2 * PAD)
      || (!(has_strip && !strip.is_sideways) && height > view->viewport.height + PAD))
    quo_scene_add_omission (scene, has_strip && !strip.is_sideways
                                     ? _ ("The right side is cut off.")
                                     : _ ("Each panel shows only a part of the diagram."));
}

/* Adds what a panel without a footnote leaves out to the tally of @scene. */
static void
report_hidden_tally (const Grid *self, const QuoView *view, QuoScene *scene)
{
  g_autofree char *tally = self->tally_height > 0 ? NULL : quo_picture_count (self->diagram, view);

  if (tally == NULL)
    return;

  g_autofree char *own = g_strdup_printf ("(%c) %s", 'a' + (int) view->viewport.panel, tally);
  g_autofree char *all = quo_join_sentences (quo_scene_get_tally (scene), own);

  quo_scene_set_tally (scene, all);
}

static void
draw_panel (Grid *self, guint nth, QuoScene *scene, QuoPoint origin)
{
  guint column = nth % self->n_columns, row = nth / self->n_columns;
  guint n_beside = MIN (self->picture->n_panels - row * self->n_columns, self->n_columns);
  double pitch = self->view.viewport.width + 2 * PAD + GAP;

  /* A last row that is not full is centred. */
  origin.x += (float) ((self->n_columns - n_beside) * pitch / 2
                       - (self->inset.x > 0 ? self->names / 2 : 0));

  double x = origin.x + self->names + column * pitch;
  double y = origin.y + row * (self->view.viewport.height + card_frame (self) + GAP);
  g_autoptr (QuoScene) body = quo_scene_new (self->metrics);
  QuoView view = view_of (self, nth, scene);
  guint first = quo_scene_get_n_items (scene);

  report_overflow (self, &view, scene);
  report_hidden_tally (self, &view, scene);
  self->n_periods += quo_picture_report_scrolling (self->diagram, &view, scene);
  draw_card (self, nth, scene, (QuoPoint){ (float) x, (float) y });
  quo_scene_set_landmark (scene, first, QUO_LANDMARK_FRAME);
  quo_scene_push_clip (body, -PAD, 0, view.viewport.width + 2 * PAD, view.viewport.height);
  quo_diagram_draw (self->diagram, &view, body);
  quo_scene_pop_clip (body);
  quo_scene_append (scene, body, x + PAD + self->inset.x, y + LABEL_HEIGHT + self->inset.y);
  first = quo_scene_get_n_items (scene);
  draw_tally (self, nth, scene, x + PAD,
              y + LABEL_HEIGHT + view.viewport.height + self->caption_height);
  quo_scene_set_landmark (scene, first, QUO_LANDMARK_FRAME);
  if (column > 0 && self->inset.x <= 0)
    return;

  g_autoptr (QuoScene) names = quo_scene_new (self->metrics);

  quo_diagram_row_names (self->diagram, &view, names);
  quo_scene_append (scene, names,
                    self->inset.x > 0 ? x + PAD / 2 + self->inset.x - self->names : origin.x,
                    y + LABEL_HEIGHT + self->inset.y);
}

static void
grid_init (Grid *self, QuoDiagram *diagram, const QuoPicture *picture, QuoMetrics *metrics)
{
  QuoPicture moment = *picture;

  moment.is_whole = FALSE;
  moment.time = picture->panels[0];
  *self = (Grid){ .diagram = diagram,
                  .picture = picture,
                  .metrics = metrics,
                  .view = quo_picture_view (diagram, &moment) };
  self->view.viewport.panels = picture->panels;
  self->view.viewport.n_panels = picture->n_panels;
  self->view.content.hidden |= QUO_FIGURE_LEGEND | QUO_FIGURE_NARRATION | QUO_FIGURE_TITLE
                               | QUO_FIGURE_CARDS | QUO_FIGURE_MODELS;
  self->view.content.is_bare = TRUE;
  self->view.content.hides_future = quo_diagram_class (diagram)->strip != NULL;
  for (guint i = 0; i < picture->n_panels; i++)
    if (picture->captions[i] == NULL)
      self->steps[i] = quo_picture_step_new (diagram, picture, picture->panels[i]);
  find_need (self);

  g_autoptr (QuoScene) unused = quo_scene_new (metrics);
  QuoView sized = self->view;

  sized.viewport.width = self->need_width;
  sized.viewport.height = self->need_height;
  self->names = quo_diagram_row_names (diagram, &sized, unused);
}

/* Returns the legend that all panels share, or NULL. */
static QuoScene *
draw_legend (const Grid *self)
{
  QuoView view = self->view;

  view.content.hidden = self->picture->hidden;
  view.viewport.width = self->width;
  view.viewport.height = self->need_height;
  return quo_picture_draw_legend (self->diagram, self->picture, &view);
}

static QuoScene *
draw_grid (QuoDiagram *diagram, const QuoPicture *picture, QuoPageAttempt *attempt)
{
  QuoMetrics *metrics = attempt->metrics;
  gboolean has_size = picture->width > 0 && picture->height > 0;
  double scale = attempt->scale > 0 ? attempt->scale : quo_picture_natural_scale (picture);
  double width = (has_size ? picture->width : QUO_PICTURE_WIDTH) / scale;
  double height = (has_size ? picture->height : QUO_PICTURE_HEIGHT) / scale;
  g_auto (QuoSheet) sheet = { 0 };
  QuoScene *scene = quo_scene_new (metrics);
  g_auto (Grid) grid = { 0 };

  quo_sheet_init (&sheet, quo_diagram_run (diagram), picture, metrics, width, height, 1);
  grid_init (&grid, diagram, picture, metrics);
  grid.width = MAX (width - 2 * sheet.margin, 1);

  g_autoptr (QuoScene) legend = draw_legend (&grid);
  double frame = sheet.head + quo_sheet_foot (&sheet, NULL, legend);
  double body = choose_grid (&grid, height - frame, !has_size);

  if (has_tally (&grid))
    {
      grid.tally_height = TALLY_LINES * TALLY_LINE;
      body = choose_grid (&grid, height - frame, !has_size);
    }
  if (has_size && legend != NULL && is_cramped (&grid))
    {
      g_clear_pointer (&legend, quo_scene_unref);
      quo_scene_add_omission (scene, _ ("There is no room for the legend."));
      frame = sheet.head + quo_sheet_foot (&sheet, NULL, NULL);
      body = choose_grid (&grid, height - frame, FALSE);
    }
  for (guint i = 0; i < picture->n_panels; i++)
    draw_panel (&grid, i, scene, (QuoPoint){ (float) sheet.margin, (float) sheet.head });
  quo_sheet_draw (&sheet, scene, round ((frame + body) * scale) / scale, NULL, legend);
  quo_scene_set_scale (scene, scale);
  attempt->n_periods = grid.n_periods;
  return scene;
}

/**
 * quo_picture_draw_panels:
 * @picture: with at least two panels. Without a size, it gets that of the default figure, and
 *   becomes higher if the panels need that.
 *
 * Returns: (transfer full): the scene
 */
QuoScene *
quo_picture_draw_panels (QuoDiagram *diagram, const QuoPicture *picture, QuoMetrics *metrics)
{
  g_return_val_if_fail (diagram != NULL && picture != NULL && metrics != NULL, NULL);
  g_return_val_if_fail (picture->n_panels >= 2 && picture->n_panels <= QUO_FIGURE_PANELS_MAX, NULL);

  return quo_picture_shrink_to_fit (diagram, picture, metrics, draw_grid);
}
