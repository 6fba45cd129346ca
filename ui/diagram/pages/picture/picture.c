/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/pages/picture/picture-private.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/classes-private.h"
#include "diagram/pages/picture/cuts.h"
#include "diagram/pages/picture/instant.h"
#include "diagram/pages/picture/sheet.h"
#include "diagram/pages/picture/step.h"
#include "diagram/pages/picture/wrapping.h"
#include "diagram/pages/registry.h"
#include "run/language.h"
#include "scene/finish.h"

#include <math.h>

/* The room for a legend beside two lines of a footnote, px. */
#define USUAL_FOOT 44.0
/* Sizes are floats. A smaller excess does not earn another px. */
#define ROUNDING 0.01

/* Ten million rows in the height of a thumbnail. */
#define ZOOM_MIN 1e-6

/* Returns how a diagram is looked at for @picture; its size is still to be set. */
QuoView
quo_picture_view (QuoDiagram       *diagram,
                  const QuoPicture *picture)
{
  QuoView view = {
    .viewport.zoom = 1,
    .interaction.time = picture->is_whole ? quo_run_end (quo_diagram_run (diagram)) : picture->time,
    .content.is_to_scale = picture->is_to_scale && !picture->is_folded,
    .content.lowest = picture->only != NULL ? QUO_LEVEL_SUBJECT
              : picture->is_folded ? QUO_LEVEL_CONTEXT : QUO_LEVEL_ROUTINE,
    .content.has_all_lifelines = picture->has_all_lifelines,
    .content.hidden = picture->hidden,
    .content.is_bare = picture->is_bare,
    .content.expanded = picture->opened,
    .content.from = picture->is_whole ? picture->from : 0,
    .content.to = picture->is_whole ? picture->to : 0,
    .interaction.selected = picture->selected,
    .interaction.selected_second = picture->selected_second,
    .content.model = picture->model,
    .content.verdicts = picture->verdicts,
    .content.never_checks = picture->never_checks,
    .content.find = picture->only,
  };

  quo_view_set_medium (&view, picture->is_whole ? QUO_MEDIUM_WHOLE_PICTURE : QUO_MEDIUM_PICTURE);
  return view;
}

/* Zooms out until the content is as high, and where time runs to the right as wide, as @view
 * is. */
void
quo_picture_fit (QuoDiagram *diagram,
                 QuoView    *view)
{
  double width, height;

  for (guint i = 0; i < 16; i++)
    {
      quo_diagram_extent (diagram, view, &width, &height);
      double part = MIN (view->viewport.height / height, view->viewport.width / width);
      if (part >= 1 - 1e-3)
        return;
      view->viewport.zoom = MAX (view->viewport.zoom * MAX (part, 0.1), ZOOM_MIN);
    }
}

/* The view that is fitted into the picture's size. A side of 0 has the diagram's natural length. */
static QuoView
find_view (QuoDiagram       *diagram,
           const QuoPicture *picture)
{
  QuoView view = quo_picture_view (diagram, picture);
  double width, height;

  view.viewport.width = MAX (picture->width, 0);
  view.viewport.height = MAX (picture->height, 0);
  quo_diagram_extent (diagram, &view, &width, &height);
  if (view.viewport.width <= 0)
    view.viewport.width = ceil (width);
  if (view.viewport.height <= 0)
    {
      quo_diagram_extent (diagram, &view, &width, &height);
      view.viewport.height = ceil (height);
    }
  else if (picture->is_whole)
    quo_picture_fit (diagram, &view);
  else
    quo_diagram_follow (diagram, &view);
  quo_picture_show_stretch (diagram, picture, &view);
  return view;
}

/* At its natural size, a moment of the network labels the subject of its narration step. Returns
 * the step, which must outlive @view, or NULL. */
static QuoPictureStep *
label_subject (QuoDiagram       *diagram,
               const QuoPicture *picture,
               QuoView          *view)
{
  if (picture->is_whole || !quo_picture_follows_step (picture, quo_diagram_run (diagram)) ||
      quo_diagram_class (diagram) != quo_diagram_class_find ("network"))
    return NULL;

  QuoPictureStep *step = quo_picture_step_new (diagram, picture, picture->time);
  QuoView narrated = *view;

  quo_picture_step_show (step, &narrated);
  view->content.focus = narrated.content.focus;
  return step;
}

/* Picture px per layout px. The text grows with its page, as on a projected slide. */
double
quo_picture_natural_scale (const QuoPicture *picture)
{
  if (picture->text_size > 0)
    return picture->text_size / QUO_PICTURE_SMALL_TEXT;
  if (picture->width <= 0 && picture->height <= 0)
    return QUO_PAGE_SCALE;
  return MAX (QUO_PAGE_SCALE * MIN (picture->width / QUO_PICTURE_WIDTH,
                                    picture->height / QUO_PICTURE_HEIGHT), 1);
}

/* Whether a picture of one moment may illustrate the narration. A caption of its own rules that out. */
gboolean
quo_picture_follows_step (const QuoPicture *picture,
                          QuoRun           *run)
{
  const QuoStoryStep *step = quo_picture_step (picture, run, picture->time);

  return picture->subtitle == NULL || picture->is_decisive
         || (step != NULL && g_strcmp0 (picture->subtitle, step->text) == 0);
}

/* Takes the legend out of @view, if the diagram can draw it for the sheet. */
void
quo_picture_cede_legend (QuoDiagram *diagram,
                         QuoView    *view)
{
  if (quo_diagram_class (diagram)->legend != NULL)
    view->content.hidden |= QUO_FIGURE_LEGEND;
}

/* Takes @legend, and returns it with the width of its entries; or NULL if it has none. */
QuoScene *
quo_picture_trim_legend (QuoScene *legend,
                         double    height)
{
  double left = INFINITY, right = -INFINITY;

  for (guint i = 0; i < quo_scene_get_n_items (legend); i++)
    {
      QuoBox box = quo_scene_get_bounds (legend, i);

      left = MIN (left, box.x);
      right = MAX (right, box.x + box.width);
    }
  if (left >= right)
    {
      quo_scene_unref (legend);
      return NULL;
    }
  quo_scene_shift (legend, -left, 0);
  quo_scene_set_size (legend, right - left, height);
  return legend;
}

/* Returns the legend of what @view draws, or NULL. */
QuoScene *
quo_picture_draw_legend (QuoDiagram       *diagram,
                         const QuoPicture *picture,
                         const QuoView    *view)
{
  if ((picture->hidden & QUO_FIGURE_LEGEND) != 0)
    return NULL;

  QuoScene *legend = quo_scene_new (quo_diagram_metrics (diagram));

  return quo_picture_trim_legend (legend, quo_diagram_legend (diagram, view, legend));
}

/* Returns what @view leaves out, or NULL. The author is told even if the footnote is hidden. */
char *
quo_picture_count (QuoDiagram    *diagram,
                   const QuoView *view)
{
  QuoView counted = *view;

  counted.content.hidden &= ~(guint) QUO_FIGURE_COUNTS;
  return quo_diagram_tally (diagram, &counted);
}

/* Returns the footnote of @view, or NULL. @scene gets the tally, unless it is NULL. */
char *
quo_picture_footnote (QuoDiagram    *diagram,
                      const QuoView *view,
                      QuoScene      *scene)
{
  const QuoDiagramClass *klass = quo_diagram_class (diagram);
  g_autofree char *remark = quo_diagram_remark (diagram, view);
  g_autofree char *tally = quo_picture_count (diagram, view);

  if (scene != NULL)
    quo_scene_set_tally (scene, tally);
  if (!quo_view_shows (view, QUO_FIGURE_COUNTS))
    g_clear_pointer (&tally, g_free);
  /* A time range crops the operations of a history, but does not change what is checked. */
  if ((view->content.from <= 0 && view->content.to <= 0) || !g_str_equal (klass->id, "history") ||
      !quo_view_shows (view, QUO_FIGURE_VERDICT))
    return quo_join_sentences (remark, tally);
  return quo_join_sentences (tally, _("This is an excerpt; verdicts cover the whole history."));
}

/* Returns the footnote of a picture at its natural size, or NULL. */
static char *
describe_natural (QuoDiagram    *diagram,
                  const QuoView *view,
                  QuoScene      *scene)
{
  g_autofree char *omitted = quo_picture_footnote (diagram, view, scene);
  g_autofree char *state = quo_view_class_shows_instant (quo_diagram_class (diagram))
                             ? quo_picture_describe_instant (diagram, view) : NULL;

  return quo_join_sentences (state, omitted);
}

/* Draws the default page, enlarged as far as the diagram needs, into @scene, unless that is NULL.
 * Returns its size in px of the picture. */
static QuoPoint
draw_natural (QuoDiagram       *diagram,
              const QuoPicture *picture,
              QuoMetrics       *metrics,
              QuoScene         *scene)
{
  QuoRun *run = quo_diagram_run (diagram);
  QuoBox page = { 0, 0, (float) (QUO_PICTURE_WIDTH / QUO_PAGE_SCALE),
                  (float) (QUO_PICTURE_HEIGHT / QUO_PAGE_SCALE) };
  double scale = quo_picture_natural_scale (picture);
  QuoView view = quo_picture_view (diagram, picture);
  g_autoptr(QuoPictureStep) step = label_subject (diagram, picture, &view);
  g_auto(QuoSheet) sheet = { 0 };

  quo_sheet_init (&sheet, run, picture, metrics, page.width, page.height, 1);
  quo_picture_cede_legend (diagram, &view);

  QuoPoint room = { floorf (page.width - 2 * (float) sheet.margin),
                    floorf (page.height - (float) (sheet.head + USUAL_FOOT)) };
  g_autoptr(QuoWrapping) wrapping = quo_wrapping_new (diagram, picture, &view, room);
  QuoBox body = quo_wrapping_draw (wrapping, scene);
  QuoView band = quo_wrapping_band (wrapping, 0);
  g_autoptr(QuoScene) legend = quo_picture_draw_legend (diagram, picture, &band);
  g_autofree char *footnote = describe_natural (diagram, &wrapping->view, scene);
  double width = ceil (scale * MAX (page.width, body.width + 2 * sheet.margin) - ROUNDING);

  quo_sheet_clear (&sheet);
  quo_sheet_init (&sheet, run, picture, metrics, width / scale, page.height, 1);

  double used = sheet.head + body.height + quo_sheet_foot (&sheet, footnote, legend);
  /* A short time range leaves no blank half of a page. */
  double height = ceil (scale * MAX (used, body.height < room.y ? 0 : page.height) - ROUNDING);

  if (scene != NULL)
    {
      quo_scene_shift (scene, sheet.margin, sheet.head);
      quo_sheet_draw (&sheet, scene, height / scale, footnote, legend);
    }
  return (QuoPoint) { (float) width, (float) height };
}

/**
 * quo_picture_extent:
 * @ret_width: (out): px that quo_picture_draw() would need
 * @ret_height: (out): px that quo_picture_draw() would need
 */
void
quo_picture_extent (QuoDiagram       *diagram,
                    const QuoPicture *picture,
                    double           *ret_width,
                    double           *ret_height)
{
  g_return_if_fail (diagram != NULL && picture != NULL);
  g_return_if_fail (ret_width != NULL && ret_height != NULL);

  if (picture->width > 0 || picture->height > 0)
    {
      QuoView view = find_view (diagram, picture);

      *ret_width = view.viewport.width;
      *ret_height = view.viewport.height;
      return;
    }

  QuoPoint size = draw_natural (diagram, picture, quo_diagram_metrics (diagram), NULL);
  *ret_width = size.x;
  *ret_height = size.y;
}

/**
 * quo_picture_tally:
 *
 * Returns: (transfer full) (nullable): what the picture counts instead of drawing it, or
 *   %NULL when it draws everything
 */
char *
quo_picture_tally (QuoDiagram       *diagram,
                   const QuoPicture *picture)
{
  g_return_val_if_fail (diagram != NULL && picture != NULL, NULL);

  QuoPicture natural = *picture;
  natural.width = natural.height = 0;
  QuoView view = find_view (diagram, &natural);
  g_autoptr(QuoPictureStep) step = label_subject (diagram, picture, &view);
  return quo_diagram_tally (diagram, &view);
}

/**
 * quo_picture_draw:
 * @picture: what is wanted of it
 * @metrics: what texts are measured with
 *
 * Without a size the whole content is drawn on the default page, which grows as needed. With a size
 * there is no frame. With is_whole, the content is then made to fit; else the part around the time
 * shown is drawn.
 *
 * Returns: (transfer full): the scene, with its size set
 */
QuoScene *
quo_picture_draw (QuoDiagram       *diagram,
                  const QuoPicture *picture,
                  QuoMetrics       *metrics)
{
  g_return_val_if_fail (diagram != NULL && picture != NULL && metrics != NULL, NULL);

  QUO_IN_RUN_LANGUAGE (quo_diagram_run (diagram));
  gboolean has_size = picture->width > 0 || picture->height > 0;
  double scale = picture->is_whole && has_size ? 1 : quo_picture_natural_scale (picture);
  QuoScene *scene = quo_scene_new (metrics);
  QuoPicture laid = *picture;

  laid.width /= scale;
  laid.height /= scale;
  if (has_size)
    {
      QuoView view = find_view (diagram, &laid);
      quo_diagram_draw (diagram, &view, scene);
    }
  else
    draw_natural (diagram, picture, metrics, scene);
  quo_scene_set_scale (scene, scale);
  return scene;
}

/**
 * quo_picture_set_background:
 * @scene: a finished scene
 *
 * Puts the scene on paper, or makes it transparent if @picture asks for that.
 */
void
quo_picture_set_background (const QuoPicture *picture,
                            QuoScene         *scene)
{
  quo_scene_use_paper (scene);
  if (picture->is_transparent)
    quo_scene_remove_background (scene);
}
