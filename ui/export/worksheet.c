/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "export/worksheet.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/run-names.h"
#include "diagram/shared/wrap.h"
#include "diagram/views/exercise/exercise.h"
#include "export/steps.h"
#include "scene/finish.h"
#include "scene/magnify.h"
#include "scene/metrics-standard.h"

#include <math.h>

/* Sizes are in px, before the page's scale. */
#define MARGIN      48.0
#define LINE        19.0
#define GAP         8.0
#define SPACE       26.0  /* between two exercises of a key */
#define WRITING_MIN 60.0  /* for a student's answer */
#define WRITING_MAX 190.0 /* if the page has room to spare */
#define LANE        44.0  /* of a process in a history */

/* A key has much more text than a worksheet, and smaller type. */
#define KEY_SCALE 0.85

/* An exercise that exceeds the page is laid out again, so much wider, and then shrinks to match. */
#define GROWTH            1.08
#define HISTORY_WIDTH_MAX 3000.0
#define LINES_MAX         1000

typedef struct
{
  const QuoPicture *picture;
  QuoMetrics *metrics;
  gboolean hides_answers;
  double scale;
  double width, height; /* within the margins */
  double top;           /* of the first exercise, below the title */
} Worksheet;

/* Returns the bottom of the text. */
static double
draw_paragraph (QuoScene *scene, const QuoPen *pen, const char *text, double top, double width)
{
  double ascent = 0.75 * LINE;

  return quo_wrap_draw (scene, pen, text, quo_glyph_box (0, top + ascent, width, LINE), LINES_MAX)
         - ascent;
}

/* The picture is that of the question even in a key, where the sentences give the answers. */
static QuoScene *
draw_history (const Worksheet *self, const QuoWorksheetItem *item, double width)
{
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("history"), item->run, self->metrics);
  QuoPicture picture
    = { .is_whole = TRUE,
        .width = width,
        .height = LANE * (quo_history_n_processes (quo_run_history (item->run)) + 1),
        .hidden = QUO_FIGURE_VERDICT | QUO_FIGURE_MODELS | QUO_FIGURE_LEGEND };
  QuoScene *scene = quo_picture_draw (diagram, &picture, self->metrics);
  double y = picture.height;

  /* Every operation needs its label. */
  while (quo_scene_get_omissions (scene)[0] != NULL && picture.width < HISTORY_WIDTH_MAX)
    {
      quo_scene_unref (scene);
      picture.width *= GROWTH;
      scene = quo_picture_draw (diagram, &picture, self->metrics);
    }
  quo_each (const QuoExerciseSentence, sentence, item->sentences)
    y = draw_paragraph (scene,
                        sentence->is_strong
                          ? QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG)
                          : QUO_PEN (.style = QUO_STYLE_TEXT),
                        sentence->text, y, width);
  quo_scene_set_size (scene, picture.width, y);
  return scene;
}

/* A picture of events or logs that exceeds @width shrinks alone, and sets @ret_factor. */
static QuoScene *
draw_item (const Worksheet *self,
           const QuoWorksheetItem *item,
           guint number,
           double width,
           double *ret_factor)
{
  const QuoTypedExercise *exercise = quo_run_typed_exercise (item->run);
  QuoExerciseView view = { .exercise = exercise,
                           .hides_answer = self->hides_answers,
                           .width = width,
                           .hidden = self->picture->hidden,
                           .selected = -1,
                           .second = -1 };
  g_autoptr (QuoScene) body = exercise != NULL
                                ? quo_exercise_draw (&view, self->metrics, ret_factor)
                                : draw_history (self, item, width);
  /* Translators: the number of an exercise, and its question. */
  g_autofree char *heading = item->question != NULL
                               ? g_strdup_printf (_ ("%u. %s"), number, item->question)
                               : g_strdup_printf (_ ("Exercise %u"), number);
  QuoScene *scene = quo_scene_new (self->metrics);
  double y
    = draw_paragraph (scene, QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                      heading, 0, width);

  if (exercise != NULL)
    y = draw_paragraph (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                        exercise->basis, y, width);
  quo_scene_append (scene, body, 0, y + GAP);
  quo_scene_set_size (scene, quo_scene_get_width (body), y + GAP + quo_scene_get_height (body));
  return scene;
}

/* An exercise is never split, so a large one shrinks. @ret_factor says how much. */
static QuoScene *
fit_item (const Worksheet *self, const QuoWorksheetItem *item, guint number, double *ret_factor)
{
  double height = self->height - (number == 1 ? self->top : 0), factor = 1;

  quo_declare_run_names (item->run);
  for (;;)
    {
      double of_picture = 1;
      g_autoptr (QuoScene) scene
        = draw_item (self, item, number, self->width / factor, &of_picture);
      double wider = factor * quo_scene_get_width (scene) / self->width;
      double higher = factor * quo_scene_get_height (scene) / height;

      if (wider < 1 + 1e-4 && higher <= 1)
        {
          quo_scene_magnify (scene, factor);
          quo_scene_set_size (scene, self->width, higher * height);
          *ret_factor = factor * of_picture;
          return g_steal_pointer (&scene);
        }
      factor /= fmax (fmax (wider, sqrt (higher)), GROWTH);
    }
}

/* Stacks as many @blocks as fit from the one at @next on, and advances @next. */
static QuoScene *
draw_page (const Worksheet *self, const GPtrArray *blocks, guint *next)
{
  QuoScene *page = quo_scene_new (self->metrics);
  double space = self->hides_answers ? WRITING_MIN : SPACE, y = *next == 0 ? self->top : 0;
  double spare = self->height - y - quo_scene_get_height (blocks->pdata[*next]);
  guint first = *next;

  if (y > 0)
    quo_glyph_fit (page, QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_TITLE), MARGIN,
                   MARGIN + LINE / 2, self->picture->title, self->width);
  for ((*next)++; *next < blocks->len; (*next)++)
    {
      double needed = space + quo_scene_get_height (blocks->pdata[*next]);

      if (needed + (self->hides_answers ? space : 0) > spare)
        break;
      spare -= needed;
    }
  if (self->hides_answers)
    space = CLAMP (space + (spare - space) / (*next - first), WRITING_MIN, WRITING_MAX);
  for (guint i = first; i < *next; i++)
    {
      if (i > first)
        quo_scene_add_line (page, QUO_PEN (.style = QUO_STYLE_GRID), MARGIN, MARGIN + y - GAP,
                            MARGIN + self->width, MARGIN + y - GAP);
      quo_scene_append (page, blocks->pdata[i], MARGIN, MARGIN + y);
      y += quo_scene_get_height (blocks->pdata[i]) + space;
    }
  quo_scene_set_size (page, self->width + 2 * MARGIN, self->height + 2 * MARGIN);
  quo_scene_set_scale (page, self->scale);
  return page;
}

static GPtrArray *
draw_pages (const Worksheet *self, const GPtrArray *blocks)
{
  GPtrArray *pages = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);

  for (guint next = 0; next < blocks->len;)
    g_ptr_array_add (pages, draw_page (self, blocks, &next));
  for (guint i = 0; pages->len > 1 && i < pages->len; i++)
    quo_scene_add_printf (pages->pdata[i],
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .align = QUO_ALIGN_MIDDLE),
                          MARGIN + self->width / 2, 1.5 * MARGIN + self->height,
                          _ ("Page %u of %u"), i + 1, pages->len);
  return pages;
}

static Worksheet
lay_out (const QuoPicture *picture, QuoMetrics *metrics)
{
  gboolean has_title = picture->title != NULL && *picture->title != '\0'
                       && (picture->hidden & QUO_FIGURE_TITLE) == 0;
  gboolean hides_answers = (picture->hidden & QUO_FIGURE_VERDICT) != 0;
  double scale = hides_answers ? 1 : KEY_SCALE;

  if (picture->text_size > 0)
    scale = picture->text_size / QUO_PICTURE_SMALL_TEXT;
  /* The margins take at most half of each side. */
  scale = fmin (scale, fmin (picture->width, picture->height) / (4 * MARGIN));
  return (Worksheet){ picture,
                      metrics,
                      hides_answers,
                      scale,
                      picture->width / scale - 2 * MARGIN,
                      picture->height / scale - 2 * MARGIN,
                      has_title ? 2 * LINE : 0 };
}

/**
 * quo_export_worksheet:
 * @request: its picture has the size of a page, the title and the hidden parts; its run is unused
 * @items: (element-type QuoWorksheetItem): at least one
 *
 * Numbers and stacks the exercises. With the verdict hidden, there is room to write below each.
 *
 * Returns: (transfer full) (nullable): what was written. Its scale is that of the exercise that
 *   had to shrink most.
 */
QuoExportResult *
quo_export_worksheet (const QuoExportRequest *request, const GArray *items, GError **error)
{
  g_return_val_if_fail (items->len > 0 && request->picture.width > 0 && request->picture.height > 0,
                        NULL);

  g_autoptr (QuoExportResult) result = g_new0 (QuoExportResult, 1);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (GPtrArray) blocks = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);
  Worksheet self = lay_out (&request->picture, metrics);
  QuoExportRequest own = *request;

  if (request->options.format == QUO_EXPORT_SVG)
    quo_metrics_assume_standard_font (metrics);
  result->scale = 1;
  quo_each (const QuoWorksheetItem, item, items)
    {
      double factor = 1;

      g_ptr_array_add (blocks, fit_item (&self, item, blocks->len + 1, &factor));
      result->scale = fmin (result->scale, factor);
    }

  g_autoptr (GPtrArray) pages = draw_pages (&self, blocks);

  quo_export_list_omissions (pages, QUO_COVERAGE_PERIOD, result);
  quo_each_pointer (QuoScene, page, pages)
    quo_picture_set_background (&request->picture, page);
  own.options.glyph_warning = &result->glyph_warning;
  own.options.leftover_warning = &result->warning;
  own.options.series = QUO_SERIES_PAGES;
  own.options.info = (QuoPictureInfo){ .title = request->picture.title };
  if (own.options.info.title == NULL)
    own.options.info.title = self.hides_answers ? _ ("Worksheet") : _ ("Answer key");
  if (!quo_export_write_scenes (&own, pages, result, error))
    return NULL;
  return g_steal_pointer (&result);
}
