/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/picture/frames.h"

#include "diagram/picture/picture-private.h"
#include "diagram/picture/sheet.h"
#include "diagram/shared/moment.h"
#include "diagram/shared/wrap.h"
#include "scene/finish.h"

#include <math.h>

#define MARGIN      12.0
#define CLOCK_WIDTH 106.0
#define LINE_HEIGHT 18.0
#define LINES_MAX   4

struct _QuoFrames
{
  QuoDiagram *diagram;
  QuoMetrics *metrics;
  QuoPicture  picture;
  QuoSheet    sheet;
  QuoView     view; /* stays where the last frame left it */
  double      scale;
  double      foot; /* px beneath the diagram */
  int         n_decimals;
};

static char **
wrap (QuoFrames  *self,
      const char *text,
      guint      *ret_n_lines)
{
  return quo_wrap_text (self->metrics, QUO_FONT_BODY, text,
                        MAX (self->view.viewport.width - CLOCK_WIDTH - MARGIN, CLOCK_WIDTH),
                        LINES_MAX, ret_n_lines);
}

/**
 * quo_frames_new:
 * @diagram: has to outlive the frames, as have @metrics and what @picture and @content point to
 * @picture: the size, the title and the caption
 *
 * Returns: (transfer full): frames that are still to be drawn
 */
QuoFrames *
quo_frames_new (QuoDiagram             *diagram,
                const QuoPicture       *picture,
                QuoMetrics             *metrics,
                const QuoFramesContent *content)
{
  g_return_val_if_fail (content->resolution > 0, NULL);

  QuoFrames *self = g_new (QuoFrames, 1);
  guint n_lines_max = 1;

  *self = (QuoFrames) {
    .diagram = diagram,
    .metrics = metrics,
    .picture = *picture,
    .view = quo_picture_view (diagram, picture),
    .n_decimals = (int) CLAMP (ceil (-log10 ((double) content->resolution / QUO_SECOND)), 3, 9),
  };
  self->picture.width = picture->width > 0 ? picture->width : QUO_FRAME_WIDTH;
  self->picture.height = picture->height > 0 ? picture->height : QUO_FRAME_HEIGHT;
  self->scale = quo_picture_natural_scale (&self->picture);

  double height = self->picture.height / self->scale;

  self->view.interaction.is_moving = TRUE;
  quo_view_set_medium (&self->view, QUO_MEDIUM_PICTURE);
  self->view.content.is_bare = TRUE;
  self->view.content.focus = content->levels;
  self->view.viewport.width = self->picture.width / self->scale;
  for (guint i = 0; content->sentences[i] != NULL; i++)
    {
      guint n_lines;

      g_strfreev (wrap (self, content->sentences[i], &n_lines));
      n_lines_max = MAX (n_lines_max, n_lines);
    }
  self->foot = MARGIN + n_lines_max * LINE_HEIGHT;
  quo_sheet_init (&self->sheet, quo_diagram_run (diagram), &self->picture, metrics,
                  self->view.viewport.width, height, 1);
  self->sheet.head = ceil (self->sheet.head);
  self->view.viewport.height = MAX (height - self->sheet.head - self->foot, 1);
  return self;
}

/**
 * quo_frames_free:
 * @self: (transfer full): frames
 */
void
quo_frames_free (QuoFrames *self)
{
  quo_sheet_clear (&self->sheet);
  g_free (self);
}

/* Scrolls by half a page at a time, because moving labels are hard to read. */
static void
follow (QuoFrames *self)
{
  QuoView *view = &self->view;
  double x = view->viewport.x, y = view->viewport.y;

  quo_diagram_follow (self->diagram, view);
  if (view->viewport.x > x)
    view->viewport.x = floor (view->viewport.x + view->viewport.width / 2);
  if (view->viewport.y > y)
    view->viewport.y = floor (view->viewport.y + view->viewport.height / 2);
  quo_diagram_follow (self->diagram, view);
}

static void
draw_foot (QuoFrames  *self,
           const char *sentence,
           QuoScene   *scene)
{
  double top = self->sheet.head + self->view.viewport.height;
  QuoTime time = self->view.interaction.time;
  QuoRun *run = quo_diagram_run (self->diagram);
  g_autofree char *clock = quo_moment_is_step (run)
                             ? quo_moment_text (run, time, 0)
                             : g_strdup_printf ("%.*f s", self->n_decimals, (double) time / QUO_SECOND);
  guint n_lines;
  g_auto (GStrv) lines = wrap (self, sentence != NULL ? sentence : "", &n_lines);

  quo_scene_set_layer (scene, QUO_LAYER_OVERLAY);
  quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_GRID), 0, top, self->view.viewport.width, top);
  for (guint i = 0; i < n_lines; i++)
    quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT), CLOCK_WIDTH,
                        top + 2 + (i + 1) * LINE_HEIGHT, lines[i]);
  /* The player of an animation takes the last text for the time. */
  quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED), self->sheet.margin,
                      top + 2 + LINE_HEIGHT, clock);
}

/**
 * quo_frames_draw:
 * @sentence: (nullable): one of those that the frames were made for
 *
 * A view that scrolls goes on from the frame that was drawn last.
 *
 * Returns: (transfer full): the frame
 */
QuoScene *
quo_frames_draw (QuoFrames  *self,
                 QuoTime     time,
                 const char *sentence)
{
  g_return_val_if_fail (self != NULL, NULL);

  QuoScene *scene = quo_scene_new (self->metrics);

  self->view.interaction.time = time;
  /* A verdict must not appear before the operations that it is about. */
  self->view.content.hides_future = quo_diagram_class (self->diagram)->shows_verdicts != NULL &&
                                    time < quo_run_end (quo_diagram_run (self->diagram));
  follow (self);
  quo_scene_push_clip (scene, 0, 0, self->view.viewport.width, self->view.viewport.height);
  quo_diagram_draw (self->diagram, &self->view, scene);
  quo_scene_pop_clip (scene);
  quo_scene_shift (scene, 0, self->sheet.head);
  quo_sheet_draw (&self->sheet, scene, self->sheet.head + self->view.viewport.height + self->foot,
                  NULL, NULL);
  draw_foot (self, sentence, scene);
  quo_scene_set_scale (scene, self->scale);
  quo_picture_set_background (&self->picture, scene);
  return scene;
}
