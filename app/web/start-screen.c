/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "start-screen.h"

#include "base/data-path.h"
#include "diagram/pages/picture/picture.h"
#include "diagram/pages/registry.h"
#include "scenario/lesson.h"
#include "scenario/link.h"
#include "scenario/starter.h"

#include <glib/gi18n-lib.h>

/* Of a card's picture before the page scales it, px. */
#define PICTURE_WIDTH  640
#define PICTURE_HEIGHT 400

/* No lesson of the course leads to these. */
static const char *const playground_names[] = { "raft-playground", "gossip-playground" };

typedef struct
{
  QuoWebStage *stage;
  char *pictures[QUO_N_LEADING_STARTERS]; /* SVG */
  QuoScenario *playgrounds[G_N_ELEMENTS (playground_names)];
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

static QuoScenario *
load_playground (const char *name)
{
  g_autofree char *file = g_strconcat ("scenarios/", name, QUO_SCENARIO_SUFFIX, NULL);
  g_autofree char *path = quo_data_path (file);
  QuoScenario *scenario = quo_scenario_new_from_file (path, NULL);

  g_assert (scenario != NULL);
  return scenario;
}

gpointer
quo_web_start_screen_new (QuoWebStage *stage)
{
  StartScreen *self = g_new (StartScreen, 1);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  self->stage = stage;
  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    self->pictures[i] = draw_starter (quo_starter_get (i), metrics);
  for (guint i = 0; i < G_N_ELEMENTS (playground_names); i++)
    self->playgrounds[i] = load_playground (playground_names[i]);
  return self;
}

static void
free_screen (gpointer screen)
{
  StartScreen *self = screen;

  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    g_free (self->pictures[i]);
  for (guint i = 0; i < G_N_ELEMENTS (playground_names); i++)
    quo_scenario_unref (self->playgrounds[i]);
  g_free (self);
}

static QuoJson *
add_card (QuoWebUpdate *update,
          const char *name,
          const char *title,
          const char *detail,
          const char *look)
{
  g_autofree char *address = g_strconcat ("#", name, NULL);
  QuoJson *card = quo_web_add_link (update, "starters", address, title);

  quo_json_add_text (card, "detail", detail);
  quo_json_add_text (card, "look", look);
  return card;
}

static void
add_empty_pages (QuoWebUpdate *update)
{
  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    add_card (update, quo_starter_get (i)->empty_page, _ ("Empty Page"),
              _ (quo_starter_get (i)->title), "card empty");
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
      gboolean is_leading = i < QUO_N_LEADING_STARTERS;

      if (i == QUO_N_LEADING_STARTERS)
        {
          add_empty_pages (update);
          quo_web_add_text (update, "starters", "heading", _ ("More starters"));
        }

      QuoJson *card = add_card (update, starter->name, _ (starter->title), _ (starter->summary),
                                is_leading ? "card leading" : "card");

      quo_json_add_text (card, "picture", is_leading ? self->pictures[i] : NULL);
    }
  quo_web_add_text (update, "starters", "heading playgrounds", _ ("Playgrounds"));
  for (guint i = 0; i < G_N_ELEMENTS (playground_names); i++)
    add_card (update, playground_names[i], quo_scenario_title (self->playgrounds[i]),
              quo_scenario_question (self->playgrounds[i]), "card");
  quo_web_add_link (update, "tools", "#" QUO_LINK_EXAMPLE_EXERCISE, _ ("Check an Exercise"));
  quo_web_add_link (update, "tools", "course/index.html", _ ("Course"));
  quo_web_add_link (update, "tools", "manual/index.html", _ ("Manual"));
}

const QuoWebScreenClass quo_web_start_screen = {
  .id = "start",
  .free = free_screen,
  .write = write_screen,
};
