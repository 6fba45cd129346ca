/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A run on slides or pages: a title, the diagram laid out for what room there is,
 * and a line that says what was left out.
 *
 * Along its time axis a diagram is one long strip. A page shows a part of it, and ends
 * where the diagram says that a cut does the least harm.
 */

#include "diagram/pages/picture/picture-private.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/pages/picture/cuts.h"
#include "diagram/pages/picture/excerpt.h"
#include "diagram/pages/picture/instant.h"
#include "diagram/pages/picture/sheet.h"
#include "diagram/pages/picture/step.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/signs.h"
#include "diagram/shared/style/palette.h"
#include "diagram/views/history/room.h"
#include "evidence/mermaid.h"
#include "scene/finish.h"
#include "scene/words.h"

#include <math.h>

/* Rows may stand this much closer, or farther apart, to fill one page. */
#define ZOOM_MIN       0.8
#define ZOOM_MAX       1.5
#define SINGLE_ZOOM_MAX 2.5

/* Steps in which a picture is made smaller until all is on it. */
#define SHRINK_STEPS   12

/* A narration step that does not fit is drawn smaller by this factor at a time. */
#define STEP_SHRINK    0.88

/* A diagram of at most so many pages is tried on one, with text that shrinks in such steps. */
#define READABLE_PAGES_MAX 4
#define READABLE_SHRINK    0.92

/* The diagram matters more than a legend that would take this share of the page. */
#define FOOT_SHARE_MAX 0.35

/* Of the room that the anchor leaves on an excerpt, this share shows what leads to it. */
#define LEAD_SHARE     0.75
/* An excerpt gives up at most this share of the page at each end, to be cut at a quiet place. */
#define CUT_SLACK      0.15

#define SCALE_MIN      QUO_PAGE_SCALE_MIN
/* Up to this many pages, one of them explains more than an overview of all. */
#define EXCERPT_PAGES_MAX 8
/* A page of the default size grows to at most this many times its area. */
#define GROWN_PAGES_MAX 40
#define OVERVIEW_TEXT  N_("Overview only: there are too many messages to show individually.")

typedef struct
{
  QuoDiagram        *diagram;
  const QuoPicture  *picture;
  QuoMetrics        *metrics;
  gboolean           is_paged;
  char              *footnote; /* that the layout has room for; or NULL */
  QuoScene          *legend;   /* likewise */
  double             scale; /* px of the page for each of the layout */
  double             height; /* of the page, in px of the layout */
  QuoSheet           sheet;
  QuoView            view;  /* has the size left for the diagram */
  gboolean           has_strip;
  QuoStrip           strip;
  double             room;  /* for the strip on one page */
  GArray            *cuts;  /* of double: the ends of the pages along the strip; or NULL */
  gboolean           is_excerpt; /* only a part of the strip fits */
  gboolean           has_start;  /* that part begins where the strip does */
  gboolean           cuts_end;   /* that part ends before the strip does */
  QuoTime            latest;     /* an instant of which it is known to have an event */
  QuoPictureStep    *step;  /* that the page illustrates; or NULL */
  gboolean           cuts_step; /* its subject does not fit */
  double             first_scale; /* 0: the natural one */
  guint              n_periods;   /* as in QuoPageAttempt */
  const QuoTraceSummary *trace;   /* to whose period the page was narrowed; or NULL */
} Pages;

static void
pages_clear (Pages *self)
{
  g_clear_pointer (&self->footnote, g_free);
  g_clear_pointer (&self->legend, quo_scene_unref);
  g_clear_pointer (&self->cuts, g_array_unref);
  g_clear_pointer (&self->step, quo_picture_step_free);
  quo_sheet_clear (&self->sheet);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Pages, pages_clear)

static void
find_strip (Pages *self)
{
  self->has_strip = quo_diagram_strip (self->diagram, &self->view, self->view.content.from,
                                       self->view.content.to, &self->strip);
  if (self->has_strip)
    self->room = MAX ((self->strip.is_sideways ? self->view.viewport.width : self->view.viewport.height)
                      - self->strip.head, 40);
}

static gboolean
has_room_for (const Pages *self,
              QuoScene    *legend)
{
  return quo_sheet_foot (&self->sheet, NULL, legend) <= FOOT_SHARE_MAX * self->height;
}

static double
measure_foot (const Pages *self,
              const char  *footnote,
              QuoScene    *legend)
{
  return quo_sheet_foot (&self->sheet, footnote, has_room_for (self, legend) ? legend : NULL);
}

static void
lay_out (Pages  *self,
         double  scale)
{
  const QuoPicture *picture = self->picture;

  /* The frame keeps its size when the diagram shrinks. */
  double unit = MAX (quo_picture_natural_scale (picture) / scale, 1);
  double width = picture->width / scale;

  self->scale = scale;
  self->height = picture->height / scale;
  quo_sheet_clear (&self->sheet);
  quo_sheet_init (&self->sheet, quo_diagram_run (self->diagram), picture, self->metrics,
                  width, self->height, unit);
  self->view = quo_picture_view (self->diagram, picture);
  self->view.content.is_bare = TRUE;
  quo_picture_cede_legend (self->diagram, &self->view);
  self->view.viewport.width = MAX (width - 2 * self->sheet.margin, 1);
  self->view.viewport.height = MAX (self->height - self->sheet.head
                           - measure_foot (self, self->footnote, self->legend), 1);
  self->view.viewport.is_smallest = scale <= QUO_PAGE_SCALE_MIN;
  /* A view that counts as cropped does not choose an excerpt by itself. */
  self->view.viewport.full_width = self->is_paged ? self->view.viewport.width : 0;
  self->cuts_step = !quo_picture_step_show (self->step, &self->view);
  find_strip (self);
}

/* Returns the share of the diagram that fits the page across the time axis, or in both
 * directions if there is none. */
static double
share_across (Pages *self)
{
  double width, height;

  quo_diagram_extent (self->diagram, &self->view, &width, &height);
  if (!self->has_strip)
    return self->picture->is_whole
             ? MIN (self->view.viewport.width / width, self->view.viewport.height / height)
             : 1;
  return self->strip.is_sideways ? self->view.viewport.height / height
                                 : self->view.viewport.width / width;
}

/* Whether the page has a lane diagram of a period, which keeps its content at any size. */
static gboolean
has_lanes (const Pages *self)
{
  return self->picture->is_whole && quo_diagram_class (self->diagram)->rows != NULL;
}

static gboolean
may_scale (const Pages *self)
{
  const QuoPicture *picture = self->picture;

  return picture->text_size <= 0 || (picture->may_shrink && !picture->may_grow && has_lanes (self));
}

/* Scales the layout down until it fits the page across the time axis. A diagram without one
 * zooms out first, which keeps the size of its text. */
static void
fit_across (Pages *self)
{
  for (guint i = 0;; i++)
    {
      if (!self->has_strip && self->picture->is_whole)
        quo_picture_fit (self->diagram, &self->view);

      double ratio = may_scale (self) && i < SHRINK_STEPS ? share_across (self) : 1;
      if (ratio > 1 - 1e-3 || (!self->has_strip && self->scale < SCALE_MIN))
        return;
      lay_out (self, self->scale * CLAMP (ratio, 0.3, i < 2 ? 1 : 0.98));
    }
}

/* Enlarges a diagram that is smaller than the page in both directions, up to the default text size. */
static void
grow (Pages *self)
{
  QuoView natural = self->view;
  double width, height;

  if (self->scale >= QUO_PAGE_SCALE)
    return;
  natural.viewport.width = natural.viewport.height = 0;
  quo_diagram_extent (self->diagram, &natural, &width, &height);

  double ratio = 0.9 * MIN (self->view.viewport.width / width, self->view.viewport.height / height);
  if (ratio > 1.05)
    lay_out (self, MIN (self->scale * ratio, QUO_PAGE_SCALE));
}

/* Zooms a little in or out, if the run then fills exactly one page. */
static void
fill_page (Pages *self)
{
  for (guint i = 0; i < 4; i++)
    {
      double length = self->strip.to - self->strip.from;
      double zoom = self->view.viewport.zoom * self->room / MAX (length, 1);
      if (length <= self->room && (length > 0.97 * self->room || zoom < self->view.viewport.zoom))
        return;
      if (zoom < ZOOM_MIN)
        break;
      self->view.viewport.zoom
        = MIN (zoom * (i > 0 ? 0.99 : 1), self->is_paged ? ZOOM_MAX : SINGLE_ZOOM_MAX);
      find_strip (self);
    }
  if (self->strip.to - self->strip.from <= self->room)
    return;
  self->view.viewport.zoom = 1;
  find_strip (self);
}

/* Lays out with text at its natural size, or smaller if the page is too narrow. */
static void
lay_out_readable (Pages *self)
{
  lay_out (self, self->first_scale > 0 ? self->first_scale
                                       : quo_picture_natural_scale (self->picture));
  if (self->picture->text_size <= 0 && self->picture->is_whole && !self->is_paged &&
      self->first_scale <= 0)
    grow (self);
  fit_across (self);
  if (self->step != NULL && quo_diagram_class (self->diagram)->rows != NULL)
    {
      while (self->cuts_step && may_scale (self) && self->scale * STEP_SHRINK >= SCALE_MIN)
        lay_out (self, self->scale * STEP_SHRINK);
      return;
    }
  if (self->has_strip)
    fill_page (self);
  if (!self->picture->is_whole)
    quo_diagram_follow (self->diagram, &self->view);
}

/* The whole stretch to scale on one page. Lifelines and rows move together, while titles,
 * names and times keep their size. */
static void
lay_out_overview (Pages *self)
{
  lay_out (self, quo_picture_natural_scale (self->picture));
  if (!quo_view_is_filtered (&self->view))
    self->view.content.lowest = QUO_LEVEL_ROUTINE;
  self->view.content.is_to_scale = self->view.content.is_overview = TRUE;
  for (guint i = 0; i < SHRINK_STEPS; i++)
    {
      find_strip (self);
      self->view.viewport.zoom *= 0.995 * self->room / MAX (self->strip.to - self->strip.from, 1);
    }
  find_strip (self);
}

/* Narrows the strip to one page: that around the anchor, or else the first. */
static void
choose_excerpt (Pages *self)
{
  QuoExcerptCore core = quo_excerpt_find_core (self->diagram, &self->view, self->room);
  double from = self->strip.from, slack = CUT_SLACK * self->room;

  if (core.from <= core.to)
    {
      double spare = self->room - (core.to - core.from);

      from = CLAMP (core.from - (core.is_beginning ? 1 - LEAD_SHARE : LEAD_SHARE) * spare, from,
                    self->strip.to - self->room);
    }
  self->has_start = from <= self->strip.from;
  /* A cut may fall before the range that it is given, but must not cost a part of the core. */
  if (from > self->strip.from)
    {
      double cut = quo_diagram_cut (self->diagram, &self->view, from, MIN (from + slack, core.from));

      self->strip.from = MAX (cut, MIN (core.to - self->room, from));
    }

  double end = self->strip.from + self->room;

  self->cuts_end = end < self->strip.to;
  if (self->cuts_end)
    {
      double cut = quo_diagram_cut (self->diagram, &self->view, MAX (end - slack, core.to), end);

      self->strip.to = MAX (cut, MIN (core.to, end));
    }
  self->latest = core.latest;
  self->is_excerpt = TRUE;
}

/* Returns the length of the strip in pages. A diagram that fills its view is zoomed to it. */
static double
count_pages (const Pages *self)
{
  double length = self->strip.to - self->strip.from;

  if (!self->has_strip || !self->picture->is_whole || length <= self->room + 0.5 ||
      (length <= 1.1 * self->room && quo_diagram_class (self->diagram)->fills))
    return 1;
  return length / self->room;
}

/* Like lay_out_readable(), but tries the readable sizes of text in small steps, because a layout
 * that just fails to fit may ask for far more room. */
static void
lay_out_on_one_page (Pages *self)
{
  double first = self->first_scale;
  double scale = first > 0 ? first : quo_picture_natural_scale (self->picture);

  lay_out_readable (self);

  double n_pages = count_pages (self);
  gboolean fits = n_pages <= 1 && self->scale >= QUO_READABLE_SCALE;

  if (fits || n_pages > READABLE_PAGES_MAX || !may_scale (self) || scale <= QUO_READABLE_SCALE ||
      !has_lanes (self))
    return;
  while (scale > QUO_READABLE_SCALE)
    {
      self->first_scale = scale = MAX (scale * READABLE_SHRINK, QUO_READABLE_SCALE);
      lay_out_readable (self);
      self->first_scale = first;
      if (count_pages (self) <= 1 && self->scale >= QUO_READABLE_SCALE)
        return;
    }
  lay_out_readable (self);
}

/* Lays out everything for one page. Text of a given size never shrinks. */
static void
lay_out_single (Pages *self)
{
  self->is_excerpt = FALSE;
  lay_out_on_one_page (self);

  gboolean is_short = self->scale >= 1 && self->picture->is_folded &&
                      count_pages (self) <= EXCERPT_PAGES_MAX;

  /* Scaling changes the layout, so the scale is found in several steps. */
  for (guint i = 0; may_scale (self) && count_pages (self) > 1 && i < SHRINK_STEPS; i++)
    lay_out (self, self->scale * CLAMP (1 / count_pages (self), 0.2, 0.97));
  if (self->scale < SCALE_MIN && may_scale (self) && self->picture->is_whole && self->has_strip)
    {
      if (is_short || self->trace != NULL)
        lay_out_readable (self);
      else
        lay_out_overview (self);
    }
  if (count_pages (self) > 1 && !self->view.content.is_overview)
    choose_excerpt (self);
}

/* Returns the view of the strip's part between @from and @to. */
static QuoView
crop (Pages  *self,
      double  from,
      double  to)
{
  QuoView view = self->view;
  QuoStrip part = self->strip;

  part.from = from;
  part.to = to;
  if (self->has_strip && self->picture->is_whole)
    quo_picture_crop (self->diagram, self->picture, &part, &view);
  return view;
}

/* Names the first and the last moment that the excerpt draws. */
static char *
describe_period (Pages *self)
{
  QuoRun *run = quo_diagram_run (self->diagram);
  QuoTrace *trace = quo_run_trace (run);
  QuoTime step = quo_moment_step_length (run);
  QuoTime start = self->has_start ? self->view.content.from
                                  : quo_diagram_time_at (self->diagram, &self->view, self->strip.from);
  QuoTime first = MAX (start, step);
  QuoTime last = quo_diagram_time_at (self->diagram, &self->view, self->strip.to);
  /* At a cut, @last is the time of the first event that is not drawn. */
  guint32 n_drawn = quo_trace_find (trace, last - self->cuts_end);

  if (n_drawn > 0 && (self->cuts_end || step > 0))
    last = MAX (quo_trace_time (trace, n_drawn - 1), self->latest);

  g_autofree char *from = quo_moment_text (run, first, 3);
  g_autofree char *to = quo_moment_text (run, MAX (last, first), 3);

  return g_strdup_printf (_("Only the part from %s to %s fits at this text size."), from, to);
}

/* Reports the period that is left if @view has scrolled past events to reach its moment. Returns
 * the number of new omissions. */
guint
quo_picture_report_scrolling (QuoDiagram    *diagram,
                              const QuoView *view,
                              QuoScene      *scene)
{
  QuoRun *run = quo_diagram_run (diagram);
  QuoStrip strip;

  if (view->content.is_whole || !quo_diagram_strip (diagram, view, 0, 0, &strip))
    return 0;

  QuoTime first
    = quo_diagram_time_at (diagram, view,
                           strip.head + (strip.is_sideways ? view->viewport.x : view->viewport.y));

  if (first <= MAX (quo_diagram_time_at (diagram, view, strip.head), quo_moment_step_length (run)))
    return 0;

  g_autofree char *from = quo_moment_text (run, MIN (first, view->interaction.time), 3);
  g_autofree char *to = quo_moment_text (run, view->interaction.time, 3);
  g_autofree char *text
    = g_strdup_printf (_("Only the part from %s to %s fits at this text size."), from, to);
  gboolean is_new = !g_strv_contains (quo_scene_get_omissions (scene), text);

  quo_scene_add_omission (scene, text);
  return is_new ? 1 : 0;
}

/* Returns a sentence if only a part of the diagram is on the page, or else NULL. */
static char *
describe_cuts (Pages *self)
{
  if (self->is_excerpt && quo_diagram_class (self->diagram)->rows != NULL)
    {
      g_autofree char *period = describe_period (self);
      gboolean is_too_wide = !self->strip.is_sideways && share_across (self) < 0.98;

      return quo_join_sentences (period, is_too_wide ? _("The right side is cut off.") : NULL);
    }
  if (self->is_excerpt || (!self->view.content.is_overview && share_across (self) < 0.98))
    return g_strdup (_("Only a part of the diagram fits at this text size."));
  return NULL;
}

static char *
describe_excerpt (Pages *self)
{
  g_autofree char *trace = self->trace != NULL ? quo_excerpt_describe_trace (self->trace) : NULL;
  g_autofree char *cuts = describe_cuts (self);

  return quo_join_sentences (trace, cuts);
}

static char *
describe_foot (Pages         *self,
               const QuoView *view,
               QuoScene      *scene)
{
  if (view->content.is_overview)
    return g_strdup (_(OVERVIEW_TEXT));

  g_autofree char *excerpt = describe_excerpt (self);
  g_autofree char *footnote = quo_picture_footnote (self->diagram, view, scene);
  g_autofree char *text = quo_join_sentences (excerpt, footnote);
  g_autofree char *state
    = self->has_strip ? NULL : quo_picture_describe_instant (self->diagram, view);

  return quo_join_sentences (state, text);
}

/* An overview has no labels, so its legend says what the colours of the lifelines mean. */
static QuoScene *
draw_roles (Pages *self)
{
  QuoTrace *trace = quo_run_trace (quo_diagram_run (self->diagram));
  g_auto(QuoSigns) signs = { .n = 0 };
  QuoPalette palette;

  if (trace == NULL || (self->picture->hidden & QUO_FIGURE_LEGEND) != 0)
    return NULL;
  quo_field_uses_init (&palette, quo_trace_declaration (trace));
  for (int role = 0; palette.epoch < 0 && role < MIN (palette.n_roles, QUO_SIGNS_MAX); role++)
    {
      const char *name = quo_palette_role_id (&palette, role);
      guint tint = quo_palette_node_tint (&palette, role, 0);

      if (name != NULL && tint != QUO_TINT_NEUTRAL)
        quo_signs_add (&signs, QUO_SIGN_CELL,
                       QUO_PEN (.style = QUO_STYLE_STRIP, .tint = tint, .paint = QUO_PAINT_FILL), name);
    }

  QuoScene *legend = quo_scene_new (self->metrics);

  return quo_picture_trim_legend (legend, quo_signs_draw_all (&signs, legend, self->view.viewport.width));
}

static QuoScene *
draw_legend (Pages         *self,
             const QuoView *view)
{
  return view->content.is_overview ? draw_roles (self)
                                   : quo_picture_draw_legend (self->diagram, self->picture, view);
}

static QuoScene *
draw_page (Pages  *self,
           double  from,
           double  to,
           guint   page,
           guint   n_pages)
{
  QuoScene *scene = quo_scene_new (self->metrics);
  QuoView view = crop (self, from, to);
  g_autofree char *excerpt = describe_excerpt (self);
  g_autofree char *footnote = describe_foot (self, &view, scene);
  g_autoptr(QuoScene) legend = draw_legend (self, &view);

  view.viewport.has_part_before = page > 0;
  view.viewport.has_part_after = page + 1 < n_pages;
  if (excerpt != NULL || !view.content.is_whole)
    quo_scene_push_clip (scene, 0, 0, view.viewport.width, view.viewport.height);
  quo_diagram_draw (self->diagram, &view, scene);
  if (excerpt != NULL || !view.content.is_whole)
    quo_scene_pop_clip (scene);
  if (legend != NULL && !has_room_for (self, legend))
    {
      g_clear_pointer (&legend, quo_scene_unref);
      quo_scene_add_omission (scene, _("There is no room for the legend."));
    }
  if (excerpt != NULL || view.content.is_overview)
    quo_scene_add_omission (scene, view.content.is_overview ? footnote : excerpt);
  if (self->cuts_step)
    quo_picture_step_report (scene);
  else if (excerpt == NULL)
    self->n_periods = quo_picture_report_scrolling (self->diagram, &view, scene);
  quo_scene_shift (scene, self->sheet.margin, self->sheet.head);
  if (n_pages > 1)
    {
      g_autofree char *number = g_strdup_printf (_("Page %u of %u"), page + 1, n_pages);
      g_autofree char *rest = g_steal_pointer (&footnote);

      footnote = quo_join_sentences (number, rest);
    }

  guint n_items = quo_scene_get_n_items (scene);

  quo_sheet_draw (&self->sheet, scene, self->height, footnote, legend);
  if (view.content.is_overview)
    quo_scene_set_landmark (scene, n_items, QUO_LANDMARK_OVERVIEW);
  quo_scene_set_scale (scene, self->scale);
  return scene;
}

/* A page illustrates the narration step of its moment, unless it has a sentence of its own. */
static QuoPictureStep *
find_step (QuoDiagram       *diagram,
           const QuoPicture *picture)
{
  QuoRun *run = quo_diagram_run (diagram);

  if (picture->is_whole || quo_picture_step (picture, run, picture->time) == NULL ||
      !quo_picture_follows_step (picture, run))
    return NULL;
  return quo_picture_step_new (diagram, picture, picture->time);
}

/* Enlarges @page, which is the picture of @self, to hold a diagram of a few pages, or a Mermaid
 * diagram. */
static void
enlarge_page (Pages      *self,
              QuoPicture *page)
{
  const QuoEvidenceInfo *info = quo_run_evidence (quo_diagram_run (self->diagram));
  gboolean is_sketch = info != NULL && info->diagram != NULL
                       && info->statements->len <= QUO_MERMAID_STATEMENTS_MAX;

  for (guint i = 0; i < SHRINK_STEPS; i++)
    {
      lay_out_readable (self);

      gboolean is_sideways = self->strip.is_sideways;
      double along = count_pages (self), across = MAX (1 / share_across (self), 1);

      if (along * across < 1.001 || (along * across > GROWN_PAGES_MAX && !is_sketch))
        return;
      along = (along - 1) * self->room;
      across = (across - 1) * (is_sideways ? self->view.viewport.height : self->view.viewport.width);
      page->width += ceil (self->scale * (is_sideways ? along : across));
      page->height += ceil (self->scale * (is_sideways ? across : along));
    }
}

static void
enlarge_history (Pages      *self,
                 QuoPicture *page)
{
  QuoRun *run = quo_diagram_run (self->diagram);

  for (guint i = 0; i < 2 * SHRINK_STEPS; i++)
    {
      lay_out (self, quo_picture_natural_scale (page));
      if (!quo_history_lacks_room (run, self->metrics, &self->view))
        return;
      self->view.viewport.height *= GROWN_PAGES_MAX;

      double *side = quo_history_lacks_room (run, self->metrics, &self->view) ? &page->width
                                                                              : &page->height;

      *side = ceil (*side / STEP_SHRINK);
    }
}

/* Narrows @page, which is the picture of @self, from an excerpt of many traces to the period of
 * one. */
static void
narrow_to_trace (Pages      *self,
                 QuoPicture *page)
{
  if (self->trace != NULL || !page->is_folded)
    return;
  self->trace = quo_excerpt_choose_trace (quo_diagram_run (self->diagram), &self->view);
  if (self->trace == NULL)
    return;
  page->from = self->trace->from;
  page->to = self->trace->to + 1;
  if (page->may_grow)
    enlarge_page (self, page);
  lay_out_single (self);
}

static QuoScene *
draw_single (QuoDiagram       *diagram,
             const QuoPicture *picture,
             QuoPageAttempt   *attempt)
{
  QuoPicture page = *picture;
  g_auto(Pages) self = { .diagram = diagram, .picture = &page, .metrics = attempt->metrics,
                         .first_scale = attempt->scale, .step = find_step (diagram, picture) };

  /* The footnote and the legend depend on the layout, and the layout on their height. */
  for (guint i = 0; i < 3; i++)
    {
      if (page.may_grow && has_lanes (&self))
        enlarge_page (&self, &page);
      else if (page.may_grow && quo_diagram_class (diagram) == quo_diagram_class_find ("history"))
        enlarge_history (&self, &page);
      lay_out_single (&self);
      if ((self.is_excerpt || self.view.content.is_overview) && has_lanes (&self))
        narrow_to_trace (&self, &page);

      QuoView view = crop (&self, self.strip.from, self.strip.to);
      g_autofree char *footnote = describe_foot (&self, &view, NULL);
      g_autoptr(QuoScene) legend = draw_legend (&self, &view);
      if (measure_foot (&self, footnote, legend) <= measure_foot (&self, self.footnote, self.legend))
        break;
      g_clear_pointer (&self.legend, quo_scene_unref);
      self.legend = g_steal_pointer (&legend);
      g_free (self.footnote);
      self.footnote = g_steal_pointer (&footnote);
    }

  QuoScene *scene = draw_page (&self, self.strip.from, self.strip.to, 0, 1);

  attempt->n_periods = self.n_periods;
  attempt->is_partial = self.is_excerpt || self.view.content.is_overview;
  return scene;
}

/**
 * quo_picture_draw_page:
 * @picture: with a size; its title and subtitle stand above the diagram
 *
 * Lays out all that is wanted for one page of that size. Where it does not fit with
 * text that can be read well, everything is drawn smaller; where it could not be read at
 * all, the page is an excerpt or an overview. With a text size, it is always an excerpt.
 *
 * Returns: (transfer full): the scene
 */
QuoScene *
quo_picture_draw_page (QuoDiagram       *diagram,
                       const QuoPicture *picture,
                       QuoMetrics       *metrics)
{
  g_return_val_if_fail (diagram != NULL && picture != NULL && metrics != NULL, NULL);
  g_return_val_if_fail (picture->width > 0 && picture->height > 0, NULL);

  return quo_picture_shrink_to_fit (diagram, picture, metrics, draw_single);
}

/* Draws one page. A cut seldom falls at the page's end, so the rows are spread to fill
 * it. */
static QuoScene *
draw_part (gpointer data,
           guint    page)
{
  Pages *self = data;
  QuoView whole = self->view;
  double from = g_array_index (self->cuts, double, page);
  double to = g_array_index (self->cuts, double, page + 1);
  double first = from, last = to;

  for (guint i = 0; self->has_strip && i < 4; i++)
    {
      double zoom = self->view.viewport.zoom * self->room / MAX (last - first, 1);
      self->view.viewport.zoom = MIN (zoom * 0.995, ZOOM_MAX);
      first = quo_diagram_carry (self->diagram, &whole, from, &self->view);
      last = quo_diagram_carry (self->diagram, &whole, to, &self->view);
    }
  if (last - first > self->room)
    {
      self->view.viewport.zoom = whole.viewport.zoom;
      first = from;
      last = to;
    }
  QuoScene *scene = draw_page (self, first, last, page, self->cuts->len - 1);
  self->view = whole;
  return scene;
}

static GArray *
find_cuts (Pages *self)
{
  GArray *cuts = g_array_new (FALSE, FALSE, sizeof (double));
  double at = self->strip.from, end = self->strip.to;

  g_array_append_val (cuts, at);
  while (self->has_strip && end - at > self->room)
    {
      /* Cut at the quietest place, even if that takes another page. */
      double cut = quo_diagram_cut (self->diagram, &self->view, at + 0.55 * self->room,
                                    at + self->room);
      at = CLAMP (cut, at + 0.2 * self->room, at + self->room);
      g_array_append_val (cuts, at);
    }
  g_array_append_val (cuts, end);
  return cuts;
}

/* Leaves room for the legend of the whole run. */
static void
lay_out_paged (Pages *self)
{
  lay_out_readable (self);

  QuoView whole = self->view;

  if (self->has_strip && !self->strip.is_sideways)
    whole.viewport.height = self->strip.to;
  self->legend = draw_legend (self, &whole);
  lay_out_on_one_page (self);
}

/**
 * quo_picture_draw_pages:
 * @picture: with the size of a page
 * @ret_n_pages: (out): how many pages it takes, about, also when they are too many
 *
 * Divides what is wanted into pages on which text can be read.
 *
 * Returns: (transfer full) (nullable) (element-type QuoScene): the pages, or %NULL when
 *   there would be more than %QUO_PICTURE_PAGES_MAX
 */
GPtrArray *
quo_picture_draw_pages (QuoDiagram       *diagram,
                        const QuoPicture *picture,
                        QuoMetrics       *metrics,
                        guint            *ret_n_pages)
{
  g_return_val_if_fail (diagram != NULL && picture != NULL && metrics != NULL, NULL);
  g_return_val_if_fail (picture->width > 0 && picture->height > 0, NULL);

  if (quo_diagram_class (diagram)->strip == NULL)
    {
      GPtrArray *one = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);

      g_ptr_array_add (one, quo_picture_draw_page (diagram, picture, metrics));
      *ret_n_pages = 1;
      return one;
    }

  /* No page has a longer footnote than the whole run. */
  g_autofree char *tally = quo_picture_tally (diagram, picture);
  g_autofree char *number = g_strdup_printf (_("Page %u of %u"), QUO_PICTURE_PAGES_MAX,
                                             QUO_PICTURE_PAGES_MAX);
  g_auto(Pages) self = { .diagram = diagram, .picture = picture, .metrics = metrics,
                         .is_paged = TRUE, .footnote = quo_join_sentences (number, tally) };
  lay_out_paged (&self);
  if (self.scale < SCALE_MIN && may_scale (&self))
    lay_out_overview (&self);

  double length = self.strip.to - self.strip.from;
  *ret_n_pages = self.has_strip ? (guint) MAX (ceil (length / self.room), 1) : 1;
  if (*ret_n_pages > QUO_PICTURE_PAGES_MAX)
    return NULL;
  self.cuts = find_cuts (&self);
  *ret_n_pages = self.cuts->len - 1;
  if (*ret_n_pages > QUO_PICTURE_PAGES_MAX)
    return NULL;
  if (*ret_n_pages > 1 && quo_picture_promises_texts (diagram, picture))
    quo_cuts_settle (&(QuoCuts) { diagram, &self.view, self.cuts, self.room, draw_part, &self });

  GPtrArray *pages = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);

  for (guint i = 0; i < *ret_n_pages; i++)
    g_ptr_array_add (pages, draw_part (&self, i));
  return pages;
}

/**
 * quo_picture_is_overview:
 * @page: a picture or a page
 *
 * Returns: whether it is an overview
 */
gboolean
quo_picture_is_overview (QuoScene *page)
{
  return quo_scene_find_landmark (page, QUO_LANDMARK_OVERVIEW) >= 0;
}
