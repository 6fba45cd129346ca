/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "start-screen.h"

#include "diagram/picture/picture.h"
#include "diagram/registry.h"
#include "scenario/link.h"
#include "scenario/starter.h"

#include <glib/gi18n-lib.h>

/* Of a card's picture before the page scales it, px. */
#define PICTURE_WIDTH  640
#define PICTURE_HEIGHT 400

typedef struct
{
  QuoWebStage *stage;
  char *pictures[QUO_N_LEADING_STARTERS]; /* SVG */
} StartScreen;

static char *
draw_starter (const QuoStarter *starter, QuoMetrics *metrics)
{
  g_autofree char *path = quo_starter_path (starter->name);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);

  g_assert (scenario != NULL);

  g_autoptr (QuoRun) run = quo_run_new (scenario, quo_scenario_until (scenario), NULL, NULL, NULL);
  const QuoDiagramClass *view = quo_diagram_class_find (starter->tabs->views[0]);
  g_autoptr (QuoDiagram) diagram = quo_diagram_new (view, run, metrics);
  const QuoPicture picture = {
    .width = PICTURE_WIDTH,
    .height = PICTURE_HEIGHT,
    .time = quo_run_end (run),
    .is_whole = TRUE,
    .is_folded = TRUE,
    .never_checks = TRUE,
    .hidden = QUO_FIGURE_LEGEND | QUO_FIGURE_AXIS | QUO_FIGURE_NARRATION | QUO_FIGURE_CARDS
              | QUO_FIGURE_MODELS | QUO_FIGURE_COUNTS | QUO_FIGURE_VERDICT,
  };
  g_autoptr (QuoScene) scene = quo_picture_draw_page (diagram, &picture, metrics);

  return quo_web_write_scene (scene);
}

gpointer
quo_web_start_screen_new (QuoWebStage *stage)
{
  StartScreen *self = g_new (StartScreen, 1);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  self->stage = stage;
  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    self->pictures[i] = draw_starter (quo_starter_get (i), metrics);
  return self;
}

static void
free_screen (gpointer screen)
{
  StartScreen *self = screen;

  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    g_free (self->pictures[i]);
  g_free (self);
}

static void
write_screen (gpointer screen)
{
  StartScreen *self = screen;
  QuoWebUpdate *update = self->stage->update;

  quo_web_add_text (update, "starters", "title", _ ("Watch a protocol run, then change it"));
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      const QuoStarter *starter = quo_starter_get (i);
      g_autofree char *address = g_strconcat ("#", starter->name, NULL);

      if (i == QUO_N_LEADING_STARTERS)
        quo_web_add_text (update, "starters", "heading", _ ("More starters"));

      QuoJson *card = quo_web_add_link (update, "starters", address, _ (starter->title));

      quo_json_add_text (card, "detail", _ (starter->summary));
      quo_json_add_text (card, "look", i < QUO_N_LEADING_STARTERS ? "card leading" : "card");
      quo_json_add_text (card, "picture", i < QUO_N_LEADING_STARTERS ? self->pictures[i] : NULL);
    }
  quo_web_add_link (update, "tools", "#" QUO_LINK_EXAMPLE_EXERCISE, _ ("Check an Exercise"));
  quo_web_add_link (update, "tools", "course/index.html", _ ("Course"));
  quo_web_add_link (update, "tools", "manual/index.html", _ ("Manual"));
}

const QuoWebScreenClass quo_web_start_screen = {
  .id = "start",
  .free = free_screen,
  .write = write_screen,
};
