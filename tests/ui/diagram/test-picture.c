/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/pages/picture/picture.h"

#include "fixture.h"
#include "scene/words.h"

#include <string.h>

static QuoScene *
draw (const char       *id,
      const QuoPicture *picture)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram (id, run);
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);

  return quo_picture_draw (diagram, picture, metrics);
}

static void
whole_fits_into_the_size_asked_for (void)
{
  g_autoptr(QuoScene) scene = NULL;
  guint n_arrows = 0;

  scene = draw ("sequence", &(QuoPicture) { .width = 240, .height = 150,
                                            .is_whole = TRUE });
  g_assert_cmpfloat (quo_scene_get_width (scene), ==, 240);
  g_assert_cmpfloat (quo_scene_get_height (scene), ==, 150);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n_arrows += quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_EVENT;
  g_assert_cmpuint (n_arrows, >, 0);
}

static void
natural_size_holds_the_last_event (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoTrace *trace = quo_run_trace (run);
  guint32 send = QUO_NO_EVENT;
  QuoBox box;
  g_autoptr(QuoScene) scene = NULL;

  /* More than is drawn one by one is drawn as density: a short run. */
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_trace_peer (trace, i) != QUO_NO_EVENT)
      send = i;
  scene = quo_picture_draw (diagram, &(QuoPicture) { .is_whole = TRUE }, metrics);
  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_EVENT, send), &box));
  g_assert_cmpfloat (box.y + box.height, <, quo_scene_get_height (scene));
  g_assert_cmpfloat (box.x + box.width, <, quo_scene_get_width (scene));
}

static void
part_shows_the_time_asked_for (void)
{
  g_autoptr(QuoScene) scene = NULL;
  gboolean has_line = FALSE;

  scene = draw ("sequence", &(QuoPicture) { .width = 500, .height = 400,
                                            .time = 3 * QUO_SECOND });
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_TIME_LINE)
      has_line = TRUE;
  g_assert_true (has_line);
}

static void
network_has_a_natural_size (void)
{
  g_autoptr(QuoScene) scene = NULL;

  scene = draw ("network", &(QuoPicture) { .time = QUO_SECOND });
  g_assert_cmpfloat (quo_scene_get_width (scene), >, 300);
  g_assert_cmpfloat (quo_scene_get_height (scene), >, 300);
}

/* Names at the head of a sequence diagram, and what the foot says. */
static guint
count_names (QuoScene *scene,
             char    **ret_foot)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *text = quo_scene_get_text (scene, i);
      if (text != NULL && g_regex_match_simple ("^N\\d+$", text, 0, 0))
        n++;
      if (text != NULL && strstr (text, "hidden") != NULL)
        *ret_foot = g_strdup (text);
    }
  return n;
}

static void
who_does_nothing_leaves_a_crowded_slide (void)
{
  g_autoptr(QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"protocol\": \"quorum-store\", \"until\": \"1s\","
    "  \"nodes\": { \"count\": 20, \"prefix\": \"N\" },"
    "  \"clients\": [{ \"id\": \"alice\", \"at\": \"N1\" }],"
    "  \"script\": [{ \"at\": \"100ms\", \"do\": \"write\", \"client\": \"alice\","
    "                 \"key\": \"x\", \"value\": 1 }] }");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoPicture picture = { .width = 1600, .height = 900, .is_whole = TRUE, .is_folded = TRUE };

  for (guint i = 0; i < 2; i++)
    {
      g_autofree char *foot = NULL;
      picture.has_all_lifelines = i == 1;
      g_autoptr(QuoScene) scene = quo_picture_draw_page (diagram, &picture, metrics);
      guint n_names = count_names (scene, &foot);

      /* The one that coordinates and the three replicas of the key. */
      g_assert_cmpuint (n_names, ==, i == 0 ? 4 : 20);
      g_assert_cmpstr (foot, ==,
                       i == 0 ? "16 uninvolved lifelines are hidden." : NULL);
    }
}

/* They end where it is quiet, and their rows are set apart until they are full. */
static void
pages_but_the_last_are_full (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoPicture picture = { .width = 1600, .height = 900, .is_whole = TRUE,
                         .is_folded = TRUE, .title = "Full" };
  guint n_pages = 0, n_events = 0;
  g_autoptr(GPtrArray) pages = quo_picture_draw_pages (diagram, &picture, metrics, &n_pages);
  g_autoptr(GHashTable) seen = g_hash_table_new (NULL, NULL);

  g_assert_cmpuint (n_pages, >, 2);
  for (guint i = 0; i < n_pages; i++)
    {
      QuoScene *scene = g_ptr_array_index (pages, i);
      double lowest = 0, height = quo_scene_get_height (scene);

      for (guint j = 0; j < quo_scene_get_n_items (scene); j++)
        {
          guint64 thing = quo_scene_get_id (scene, j);
          QuoBox box = quo_scene_get_bounds (scene, j);

          if (quo_thing_kind (thing) != QUO_THING_EVENT &&
              quo_thing_kind (thing) != QUO_THING_QUIET)
            continue;
          lowest = MAX (lowest, box.y + box.height);
          n_events += g_hash_table_add (seen, GSIZE_TO_POINTER ((gsize) thing));
        }
      g_test_message ("page %u: %.0f of %.0f", i + 1, lowest, height);
      if (i + 1 < n_pages)
        g_assert_cmpfloat (lowest, >, 0.75 * height);
      g_assert_cmpfloat (lowest, <, height);
    }
  g_assert_cmpuint (n_events, >, 50);
}

/* One moment fits into a window of 1100 px; a slide of 1600 is seen from farther away. */
static void
moment_on_a_slide_is_as_large_as_a_page (void)
{
  g_autoptr(QuoScene) moment = draw ("network", &(QuoPicture) {
    .width = 1600, .height = 900, .time = QUO_SECOND });
  g_autoptr(QuoScene) small = draw ("network", &(QuoPicture) {
    .width = 800, .height = 450, .time = QUO_SECOND });

  g_assert_cmpfloat (quo_scene_get_scale (moment), >, 1.4);
  g_assert_cmpfloat_with_epsilon (quo_scene_get_width (moment) * quo_scene_get_scale (moment),
                                  1600, 1);
  g_assert_cmpfloat (quo_scene_get_scale (small), ==, 1);
}

static void
picture_asks_for_no_click (void)
{
  g_autoptr(QuoScene) scene = draw ("space-time", &(QuoPicture) {
    .width = 900, .height = 500, .time = QUO_SECOND });
  guint n_texts = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *text = quo_scene_get_text (scene, i);
      n_texts += text[0] != '\0';
      g_assert_null (strstr (text, "select"));
    }
  g_assert_cmpuint (n_texts, >, 5);
}

/* Pages end early where it is quiet, so there are more than the length suggests. */
static void
no_page_is_dropped_silently (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoPicture picture = { .width = 900, .height = 128, .is_whole = TRUE };
  g_autoptr(GPtrArray) pages = NULL;
  guint n_pages = 0;

  while ((pages = quo_picture_draw_pages (diagram, &picture, metrics, &n_pages)) == NULL)
    picture.height += 2;
  g_assert_cmpfloat (picture.height, >, 128);
  g_assert_cmpuint (pages->len, ==, n_pages);
}

static void
stretch_shows_what_happens_in_it (void)
{
  static const char * const views[] = { "history", "space-time", "sequence" };
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr(QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'best-effort', 'until': '500ms', 'nodes': [{'id': 'A'}],"
    " 'clients': [{'id': 'a', 'at': 'A'}], 'script': ["
    "  {'at': '100ms', 'do': 'write', 'client': 'a', 'value': 'early'},"
    "  {'at': '200ms', 'do': 'write', 'client': 'a', 'value': 'early'},"
    "  {'at': '300ms', 'do': 'write', 'client': 'a', 'value': 'within'},"
    "  {'at': '400ms', 'do': 'write', 'client': 'a', 'value': 'late'}]}");

  for (guint i = 0; i < 2 * G_N_ELEMENTS (views); i++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram (views[i / 2], run);
      QuoPicture picture = { .width = i % 2 * 1600, .height = i % 2 * 900, .is_whole = TRUE,
                             .is_folded = TRUE, .from = 290 * QUO_MILLISECOND,
                             .to = 320 * QUO_MILLISECOND, .never_checks = TRUE };
      g_autoptr(QuoScene) scene = i % 2 ? quo_picture_draw_page (diagram, &picture, metrics)
                                        : quo_picture_draw (diagram, &picture, metrics);
      g_autofree char *words = quo_scene_to_words (scene);

      g_test_message ("%s", words);
      g_assert_cmpuint (fixture_count (words, "within"), >, 0);
      /* A lane begins with the value that it has by then. */
      g_assert_cmpuint (fixture_count (words, "^(?!(\\s*x = early)+$).*early|late\\b"), ==, 0);
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/picture/whole-fits-into-the-size-asked-for",
                   whole_fits_into_the_size_asked_for);
  g_test_add_func ("/ui/diagram/picture/natural-size-holds-the-last-event",
                   natural_size_holds_the_last_event);
  g_test_add_func ("/ui/diagram/picture/part-shows-the-time-asked-for",
                   part_shows_the_time_asked_for);
  g_test_add_func ("/ui/diagram/picture/network-has-a-natural-size",
                   network_has_a_natural_size);
  g_test_add_func ("/ui/diagram/picture/who-does-nothing-leaves-a-crowded-slide",
                   who_does_nothing_leaves_a_crowded_slide);
  g_test_add_func ("/ui/diagram/picture/pages-but-the-last-are-full",
                   pages_but_the_last_are_full);
  g_test_add_func ("/ui/diagram/picture/moment-on-a-slide-is-as-large-as-a-page",
                   moment_on_a_slide_is_as_large_as_a_page);
  g_test_add_func ("/ui/diagram/picture/picture-asks-for-no-click",
                   picture_asks_for_no_click);
  g_test_add_func ("/ui/diagram/picture/no-page-is-dropped-silently",
                   no_page_is_dropped_silently);
  g_test_add_func ("/ui/diagram/picture/stretch-shows-what-happens-in-it",
                   stretch_shows_what_happens_in_it);
  return g_test_run ();
}
