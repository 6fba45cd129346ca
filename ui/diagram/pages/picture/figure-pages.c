/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A figure under its title: on a page that grows, shrunk to a given size, or on several pages. */

#include "diagram/pages/picture/figure-pages.h"

#include "base/gettext.h"
#include "diagram/classes-private.h"
#include "diagram/pages/picture/picture-private.h"
#include "diagram/pages/picture/sheet.h"
#include "diagram/views/figure/overview.h"
#include "diagram/views/figure/touch-ups.h"
#include "diagram/views/figure/what-if.h"
#include "scene/finish.h"

#include <math.h>

/* One picture holds at most the content of so many pages. */
#define SINGLE_PAGES_MAX 100

/* The measured width of a part is this share of its page; the rest is for first values and labels. */
#define PART_SHARE 0.8

#define ROOM_WIDTH_MIN 560
#define SHRINK_STEPS   4

typedef struct
{
  QuoFigureContent *figure;
  const QuoPicture *picture;
  const guint32 *part; /* its first event and its end; NULL for the whole story */
  const char *footnote;
} Page;

/* Lays out the frame of a page of @size, which keeps its own size when the figure shrinks. Returns
 * the room that is left, in px of the layout. */
static QuoPoint
frame (const Page *self, QuoSheet *sheet, QuoPoint size, double scale)
{
  quo_sheet_clear (sheet);
  quo_sheet_init (sheet, self->figure->story->run, self->picture, self->figure->notation.metrics,
                  size.x / scale, size.y / scale,
                  quo_picture_natural_scale (self->picture) / scale);
  return quo_glyph_point (fmax (sheet->width - 2 * sheet->margin, 1),
                          fmax (size.y / scale - sheet->head
                                  - quo_sheet_foot (sheet, self->footnote, NULL),
                                1));
}

static QuoScene *
draw_rows (const Page *self, QuoPoint room)
{
  if (self->part != NULL)
    {
      g_autoptr (QuoFigureRow) row
        = quo_figure_fit_row (self->figure, self->part[0], self->part[1], room);

      return quo_figure_draw (&row, 1);
    }

  g_autoptr (GPtrArray) rows = quo_figure_fit_rows (self->figure, room);

  return quo_figure_draw ((QuoFigureRow **) rows->pdata, rows->len);
}

/* On a page that can grow, the list of What If takes no room from the figure. */
static QuoScene *
draw_body (const Page *self, QuoPoint room)
{
  if (self->figure->what_if == NULL)
    return draw_rows (self, room);

  g_autoptr (QuoScene) list
    = quo_what_if_draw_list (self->figure->what_if, self->figure->notation.metrics, room.x);

  if (!self->picture->may_grow)
    room.y = fmaxf (room.y - (float) quo_scene_get_height (list), 1);

  QuoScene *body = draw_rows (self, room);
  double top = quo_scene_get_height (body);

  quo_scene_set_size (body, fmax (quo_scene_get_width (body), room.x),
                      top + quo_scene_get_height (list));
  quo_scene_append (body, list, 0, top);
  return body;
}

/* Returns the factor by which @body must shrink to fit @room. */
static double
find_share (QuoScene *body, QuoPoint room)
{
  return fmin (fmin ((room.x + 0.01) / quo_scene_get_width (body),
                     (room.y + 0.01) / quo_scene_get_height (body)),
               1);
}

/* A figure that shrinks has more room in one direction, so it is laid out again. Takes @body. */
static QuoScene *
shrink (const Page *self, QuoScene *body, QuoPoint room)
{
  for (guint i = 1; i <= SHRINK_STEPS && find_share (body, room) < 1; i++)
    {
      double share = pow (find_share (body, room), (double) i / SHRINK_STEPS);
      g_autoptr (QuoScene) other
        = draw_body (self, quo_glyph_point (room.x / share, room.y / share));

      if (find_share (other, room) < 0.98 * find_share (body, room))
        continue;
      quo_scene_unref (body);
      body = g_steal_pointer (&other);
    }
  return body;
}

static QuoScene *
draw_page (const Page *self)
{
  const QuoPicture *picture = self->picture;
  g_auto (QuoSheet) sheet = { 0 };
  double scale = quo_picture_natural_scale (picture);
  QuoPoint size = quo_glyph_point (picture->width, picture->height);
  QuoPoint room = frame (self, &sheet, size, scale);

  /* Large text leaves little of the default page. One that grows anyway gets a usual row. */
  if (picture->may_grow && room.x < ROOM_WIDTH_MIN)
    {
      size = quo_glyph_point (ceil (scale * ROOM_WIDTH_MIN),
                              ceil (scale * ROOM_WIDTH_MIN * size.y / size.x));
      size
        = (QuoPoint){ MAX (size.x, (float) picture->width), MAX (size.y, (float) picture->height) };
      room = frame (self, &sheet, size, scale);
    }

  QuoScene *scene = draw_body (self, room);

  if (!picture->may_grow)
    {
      scene = shrink (self, scene, room);
      scale *= find_share (scene, room);
      room = frame (self, &sheet, size, scale);
    }
  if (scale
      < (picture->may_shrink || picture->text_size <= 0 ? 1 : quo_picture_natural_scale (picture)))
    {
      g_autofree char *text = g_strdup_printf (
        _ ("the text is only %.1f px high; choose a larger --size, or --view figure --pages"),
        floor (10 * scale * QUO_PICTURE_SMALL_TEXT) / 10);

      quo_scene_add_omission (scene, text);
    }
  /* A larger page may have wider margins. */
  while (picture->may_grow && find_share (scene, room) < 1)
    {
      size.x += (float) fmax (ceil (scale * (quo_scene_get_width (scene) - room.x - 0.005)), 0);
      size.y += (float) fmax (ceil (scale * (quo_scene_get_height (scene) - room.y - 0.005)), 0);
      room = frame (self, &sheet, size, scale);
    }
  quo_scene_shift (scene, sheet.margin, sheet.head);
  quo_sheet_draw (&sheet, scene, size.y / scale, self->footnote, NULL);
  quo_scene_set_scale (scene, scale);
  return scene;
}

/* Draws the one of the parts at @cuts in which the decisive beat ends. */
static QuoScene *
draw_decisive_part (Page page, GArray *cuts)
{
  const QuoStory *story = page.figure->story;
  guint32 end = story->beats->len > 0 ? QUO_STORY_BEAT (story, story->decisive)->end : 0;

  for (guint i = story->events->len; i-- > 0;)
    if (QUO_STORY_EVENT (story, i)->is_wrong)
      end = QUO_STORY_EVENT (story, i)->event + 1;
  for (page.part = &g_array_index (cuts, guint32, 0); page.part[1] < MIN (end, story->end);)
    page.part++;

  g_autofree char *from
    = quo_mark_time (story->run, quo_trace_time (page.figure->trace, page.part[0]), 0);
  g_autofree char *to
    = quo_mark_time (story->run, quo_trace_time (page.figure->trace, page.part[1] - 1), 0);
  g_autofree char *text
    = g_strdup_printf (_ ("Only the part from %s to %s fits at this text size."), from, to);

  page.footnote = text;

  QuoScene *scene = draw_page (&page);

  quo_scene_add_omission (scene, text);
  return scene;
}

/**
 * quo_figure_draw_pages:
 * @diagram: of the view "figure"
 * @picture: with a size
 * @is_paged: whether the figure may take several pages
 * @ret_n_pages: (out): about how many pages it would take
 *
 * A figure that does not fit enlarges its page or else shrinks, as far as @picture allows. If both
 * its size and its text size are given, or it is far too long, only its decisive part is drawn.
 *
 * Returns: (transfer full) (nullable) (element-type QuoScene): the pages; %NULL if there is too much
 */
GPtrArray *
quo_figure_draw_pages (QuoDiagram *diagram,
                       const QuoPicture *picture,
                       gboolean is_paged,
                       guint *ret_n_pages)
{
  QuoView view = quo_picture_view (diagram, picture);
  g_autoptr (QuoFigureContent) figure
    = quo_figure_new_touched (quo_diagram_run (diagram),
                              &(QuoFigureEdits){ quo_figure_view_scenario (diagram),
                                                 view.content.expanded },
                              quo_diagram_metrics (diagram), &view);
  g_autoptr (GPtrArray) pages = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);
  g_auto (QuoSheet) sheet = { 0 };
  Page page = { .figure = figure, .picture = picture };
  QuoPoint room = frame (&page, &sheet, quo_glyph_point (picture->width, picture->height),
                         quo_picture_natural_scale (picture));
  gboolean is_rigid
    = is_paged || (!picture->may_grow && !picture->may_shrink && picture->text_size > 0);
  g_autoptr (GArray) cuts
    = quo_figure_divide (figure, is_rigid ? PART_SHARE * room.x : QUO_PICTURE_WIDTH);

  figure->what_if = picture->what_if;
  figure->has_overview = picture->has_overview && !is_rigid && quo_figure_needs_overview (figure);
  *ret_n_pages = cuts->len - 1;
  if (*ret_n_pages > (is_paged ? QUO_PICTURE_PAGES_MAX : SINGLE_PAGES_MAX))
    {
      if (is_paged || picture->has_all_lifelines)
        return NULL;
      is_rigid = TRUE;
    }

  g_autoptr (QuoScene) whole = is_rigid && *ret_n_pages <= 4 ? draw_body (&page, room) : NULL;

  if (!is_rigid || *ret_n_pages == 1 || (whole != NULL && find_share (whole, room) >= 1))
    g_ptr_array_add (pages, draw_page (&page));
  else if (!is_paged)
    g_ptr_array_add (pages, draw_decisive_part (page, cuts));
  else
    for (guint i = 0; i < *ret_n_pages; i++)
      {
        g_autofree char *number = g_strdup_printf (_ ("Page %u of %u"), i + 1, *ret_n_pages);

        g_ptr_array_add (pages, draw_page (&(Page){ figure, picture,
                                                    &g_array_index (cuts, guint32, i), number }));
      }
  quo_figure_report_undrawn (figure, pages->pdata[0]);
  return g_steal_pointer (&pages);
}
