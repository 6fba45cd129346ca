/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A run on slides or pages: a title, the diagram laid out for what room there is,
 * and a line that says what was left out.
 *
 * Along its time axis a diagram is one long strip. A page shows a part of it, and ends
 * where the diagram says that a cut does the least harm.
 */

#include "diagram/picture/picture-private.h"

#include "diagram/shared/palette.h"
#include "diagram/shared/wrap.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define MARGIN         20.0
#define TITLE_SIZE     20.0
#define SUBTITLE_LINES 4      /* on a slide; a sheet of paper is higher */
#define FOOT_HEIGHT    26.0

/* Rows may stand this much closer, or farther apart, to fill one page. */
#define ZOOM_MIN       0.8
#define ZOOM_MAX       1.5

/* Steps in which a picture is made smaller until all is on it. */
#define SHRINK_STEPS   12

/* Nobody reads a page that is drawn smaller. It becomes an overview. */
#define SCALE_MIN      0.4
#define OVERVIEW_TEXT  N_("Overview only: there are too many messages to show individually.")

typedef struct
{
  QuoDiagram        *diagram;
  const QuoPicture  *picture;
  QuoMetrics        *metrics;
  double             scale; /* px of the page for each of the layout */
  double             width; /* of the page, in px of the layout */
  double             height;
  char             **lines; /* of the subtitle */
  guint              n_lines;
  double             line;  /* height of one */
  double             head;  /* height of the texts above the diagram */
  QuoView            view;  /* has the size left for the diagram */
  gboolean           has_strip;
  QuoStrip           strip;
  double             room;  /* for the strip on one page */
} Pages;

static void
find_strip (Pages *self)
{
  self->has_strip = quo_diagram_strip (self->diagram, &self->view, self->picture->from,
                                       self->picture->to, &self->strip);
  if (self->has_strip)
    self->room = MAX ((self->strip.is_sideways ? self->view.width : self->view.height)
                      - self->strip.head, 40);
}

static void
lay_out (Pages  *self,
         double  scale)
{
  const QuoPicture *picture = self->picture;

  self->scale = scale;
  self->width = picture->width / scale;
  self->height = picture->height / scale;
  self->line = ceil (quo_metrics_get_height (self->metrics, QUO_FONT_BODY, 0));
  self->head = picture->title != NULL ? MARGIN + TITLE_SIZE + 6 : MARGIN;
  g_clear_pointer (&self->lines, g_strfreev);
  self->n_lines = 0;
  if (picture->subtitle != NULL && picture->subtitle[0] != '\0')
    self->lines = quo_wrap_text (self->metrics, QUO_FONT_BODY, picture->subtitle,
                                 MAX (self->width - 2 * MARGIN, 1),
                                 self->height > self->width ? 2 * SUBTITLE_LINES
                                                            : SUBTITLE_LINES,
                                 &self->n_lines);
  self->head += self->n_lines * self->line + 8;
  self->view = quo_picture_view (self->diagram, picture);
  self->view.is_bare = TRUE;
  self->view.width = MAX (self->width - 2 * MARGIN, 1);
  self->view.height = MAX (self->height - self->head - FOOT_HEIGHT, 1);
  find_strip (self);
}

/* Scales the layout down until it fits the page across the time axis. */
static void
fit_across (Pages *self)
{
  for (guint i = 0; self->has_strip && i < 4; i++)
    {
      double width, height;
      quo_diagram_extent (self->diagram, &self->view, &width, &height);
      double ratio = self->strip.is_sideways ? self->view.height / height
                                             : self->view.width / width;
      if (ratio > 1 - 1e-3)
        return;
      lay_out (self, self->scale * MAX (ratio, 0.3));
    }
}

/* Zooms a little in or out, if the run then fills exactly one page. */
static void
fill_page (Pages *self)
{
  for (guint i = 0; i < 4; i++)
    {
      double length = self->strip.to - self->strip.from;
      double zoom = self->view.zoom * self->room / MAX (length, 1);
      if (length <= self->room && (length > 0.97 * self->room || zoom < self->view.zoom))
        return;
      if (zoom < ZOOM_MIN)
        break;
      self->view.zoom = MIN (zoom * (i > 0 ? 0.99 : 1), ZOOM_MAX);
      find_strip (self);
    }
  if (self->strip.to - self->strip.from <= self->room)
    return;
  self->view.zoom = 1;
  find_strip (self);
}

/* Lays out with text at its natural size, or smaller if the page is too narrow. */
static void
lay_out_readable (Pages *self)
{
  lay_out (self, quo_picture_natural_scale (self->picture));
  fit_across (self);
  if (self->has_strip)
    fill_page (self);
  else
    quo_picture_fit (self->diagram, &self->view);
}

/* The whole stretch to scale on one page. Lifelines and rows move together, while titles,
 * names and times keep their size. */
static void
lay_out_overview (Pages *self)
{
  lay_out (self, quo_picture_natural_scale (self->picture));
  if (!quo_view_is_filtered (&self->view))
    self->view.lowest = QUO_LEVEL_ROUTINE;
  self->view.is_to_scale = self->view.is_overview = TRUE;
  for (guint i = 0; i < SHRINK_STEPS; i++)
    {
      find_strip (self);
      self->view.zoom *= 0.995 * self->room / MAX (self->strip.to - self->strip.from, 1);
    }
  find_strip (self);
}

static void
draw_texts (Pages    *self,
            QuoScene *scene,
            guint     page,
            guint     n_pages)
{
  const QuoPicture *picture = self->picture;
  double y = MARGIN + TITLE_SIZE - 4;

  if (picture->title != NULL)
    {
      g_autofree char *title = quo_metrics_fit (self->metrics, QUO_FONT_TITLE, TITLE_SIZE,
                                                picture->title, self->width - 2 * MARGIN);
      quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_STRONG,
                                          .font = QUO_FONT_TITLE, .size = TITLE_SIZE),
                          MARGIN, y, title);
      y += 6;
    }
  for (guint i = 0; i < self->n_lines; i++)
    quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED), MARGIN,
                        y + (i + 1) * self->line - 2, self->lines[i]);
  if (n_pages > 1)
    quo_scene_add_printf (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED,
                                          .font = QUO_FONT_SMALL, .align = QUO_ALIGN_END),
                          self->width - MARGIN, self->height - 10, _("Page %u of %u"),
                          page + 1, n_pages);
}

/* An overview has no labels, so its foot says what the colours of the lifelines mean. */
static void
draw_roles (Pages    *self,
            QuoScene *scene)
{
  QuoTrace *trace = quo_run_trace (quo_diagram_run (self->diagram));
  double x = self->width - MARGIN, y = self->height - 10;
  QuoPalette palette;

  if (trace == NULL)
    return;
  quo_palette_init (&palette, quo_trace_declaration (trace));
  for (int role = palette.n_roles - 1; palette.epoch < 0 && role >= 0; role--)
    {
      const char *name = quo_palette_role_id (&palette, role);
      guint tint = quo_palette_node_tint (&palette, role, 0);
      if (name == NULL || tint == QUO_TINT_NEUTRAL)
        continue;
      x -= quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, name);
      quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL),
                          x, y, name);
      quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_STRIP, .tint = tint,
                                               .paint = QUO_PAINT_FILL),
                               x - 14, y - 9, 10, 10, 2);
      x -= 28;
    }
}

static QuoScene *
draw_page (Pages  *self,
           double  from,
           double  to,
           guint   page,
           guint   n_pages)
{
  QuoScene *scene = quo_scene_new (self->metrics);
  QuoView view = self->view;
  g_autofree char *tally = NULL;

  QuoStrip part = self->strip;
  part.from = from;
  part.to = to;
  if (self->has_strip)
    quo_picture_crop (self->diagram, self->picture, &part, &view);
  quo_diagram_draw (self->diagram, &view, scene);
  tally = view.is_overview ? g_strdup (_(OVERVIEW_TEXT))
                           : quo_diagram_tally (self->diagram, &view);
  quo_scene_shift (scene, MARGIN, self->head);
  draw_texts (self, scene, page, n_pages);
  if (view.is_overview)
    draw_roles (self, scene);
  if (tally != NULL)
    quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED,
                                        .font = QUO_FONT_SMALL),
                        MARGIN, self->height - 10, tally);
  quo_scene_set_size (scene, self->width, self->height);
  quo_scene_set_scale (scene, self->scale);
  return scene;
}

/**
 * quo_picture_draw_page:
 * @picture: with a size; its title and subtitle stand above the diagram
 *
 * Lays out all that is wanted for one page of that size. Where it does not fit with
 * text that can be read well, everything is drawn smaller; where it could not be read at
 * all, the page is an overview.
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

  Pages self = { .diagram = diagram, .picture = picture, .metrics = metrics };
  lay_out_readable (&self);
  for (guint i = 0; self.has_strip && i < SHRINK_STEPS; i++)
    {
      double length = self.strip.to - self.strip.from;
      if (length <= self.room)
        break;
      /* Scaling changes the layout, so the scale is found in several steps. */
      lay_out (&self, self.scale * CLAMP (self.room / length, 0.2, 0.97));
    }
  if (self.scale < SCALE_MIN)
    lay_out_overview (&self);
  QuoScene *scene = draw_page (&self, self.strip.from, self.strip.to, 0, 1);
  g_strfreev (self.lines);
  return scene;
}

/* Draws one page. A cut seldom falls at the page's end, so the rows are spread to fill
 * it. */
static QuoScene *
draw_part (Pages  *self,
           double  from,
           double  to,
           guint   page,
           guint   n_pages)
{
  QuoView whole = self->view;
  double first = from, last = to;

  for (guint i = 0; self->has_strip && i < 4; i++)
    {
      double zoom = self->view.zoom * self->room / MAX (last - first, 1);
      self->view.zoom = MIN (zoom * 0.995, ZOOM_MAX);
      first = quo_diagram_carry (self->diagram, &whole, from, &self->view);
      last = quo_diagram_carry (self->diagram, &whole, to, &self->view);
    }
  if (last - first > self->room)
    {
      self->view.zoom = whole.zoom;
      first = from;
      last = to;
    }
  QuoScene *scene = draw_page (self, first, last, page, n_pages);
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

  Pages self = { .diagram = diagram, .picture = picture, .metrics = metrics };
  lay_out_readable (&self);
  if (self.scale < SCALE_MIN)
    lay_out_overview (&self);

  double length = self.strip.to - self.strip.from;
  *ret_n_pages = self.has_strip ? (guint) MAX (ceil (length / self.room), 1) : 1;
  g_autoptr(GPtrArray) pages = NULL;
  g_autoptr(GArray) cuts = *ret_n_pages <= QUO_PICTURE_PAGES_MAX ? find_cuts (&self) : NULL;
  if (cuts != NULL)
    *ret_n_pages = cuts->len - 1;
  if (cuts != NULL && *ret_n_pages <= QUO_PICTURE_PAGES_MAX)
    {
      pages = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);
      for (guint i = 0; i + 1 < cuts->len; i++)
        g_ptr_array_add (pages, draw_part (&self, g_array_index (cuts, double, i),
                                           g_array_index (cuts, double, i + 1), i,
                                           cuts->len - 1));
    }
  g_strfreev (self.lines);
  return g_steal_pointer (&pages);
}

/**
 * quo_picture_is_overview:
 * @page: a picture or a page
 *
 * Returns: whether its foot line says that it is an overview
 */
gboolean
quo_picture_is_overview (QuoScene *page)
{
  guint n = quo_scene_get_n_items (page);

  return n > 0 && quo_scene_get_primitive (page, n - 1) == QUO_PRIMITIVE_TEXT &&
         g_str_equal (quo_scene_get_text (page, n - 1), _(OVERVIEW_TEXT));
}
