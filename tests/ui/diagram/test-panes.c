/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The panes of the window cannot grow as a page does. They keep texts whole where there is room,
 * and an abridged label keeps what matters. */

#include "fixture.h"

#include "common/generated.h"
#include "run/index.h"
#include "story/figure/story.h"
#include "trace/flights.h"

#include <string.h>

#define N_MOMENTS 8

static guint n_panes, n_cut;

static QuoScene *
draw_pane (QuoDiagram *diagram, double width, double height, QuoTime time)
{
  QuoView view = { .viewport.width = width,
                   .viewport.height = height,
                   .viewport.zoom = 1,
                   .interaction.time = time,
                   .content.has_buttons = TRUE,
                   .content.lowest = QUO_LEVEL_CONTEXT };

  quo_diagram_follow (diagram, &view);
  return fixture_draw (diagram, &view);
}

/* Returns the texts of @thing, or all for 0, each followed by @separator. */
static char *
read_texts (QuoScene *scene, guint64 thing, const char *separator)
{
  GString *texts = g_string_new (NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && (thing == 0 || quo_scene_get_id (scene, i) == thing))
      g_string_append_printf (texts, "%s%s", quo_scene_get_text (scene, i), separator);
  return g_string_free (texts, FALSE);
}

static gboolean
cuts_text (QuoRun *run, const char *view, double width, double height)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (view, run);
  QuoTrace *trace = quo_run_trace (run);

  for (guint i = 1; i <= N_MOMENTS; i++)
    {
      QuoTime time = quo_trace_time (trace, (quo_trace_length (trace) - 1) * i / N_MOMENTS);
      g_autoptr (QuoScene) scene = draw_pane (diagram, width, height, time);
      g_autofree char *texts = read_texts (scene, 0, "\n");

      if (g_regex_match_simple ("\\S…", texts, 0, 0))
        {
          g_test_message ("%s is cut at %" G_GINT64_FORMAT " ns", view, time);
          return TRUE;
        }
    }
  return FALSE;
}

/* The pane fills a window of 1366 × 768. */
static void
count_cuts (guint seed, const char *text)
{
  static const char *const views[] = { "network", "states" };
  g_autoptr (QuoRun) run = fixture_run (text);

  for (guint i = 0; i < G_N_ELEMENTS (views) && quo_run_is_short (run); i++)
    if (quo_diagram_class_find (views[i])->is_offered (run))
      {
        n_panes++;
        n_cut += (guint) cuts_text (run, views[i], 1360, 550);
      }
}

/* Nine cards with long names can fill even that pane. */
static void
few_are_cut (void)
{
  g_test_message ("%u of %u panes", n_cut, n_panes);
  g_assert_cmpuint (n_cut, <=, (3 * n_panes + 99) / 100);
}

static const char *const keys[] = { "email", "theme", "language", "address" };

/* A type of replica, and its update. */
static const char *const types[][2] = {
  { "last-writer-wins", "write" },
  { "multi-value", "write" },
  { "or-set", "add" },
};

/* Three clients update random keys, and replicas exchange their whole states. */
static QuoRun *
run_profile (guint seed)
{
  static const char *const clients[] = { "phone", "laptop", "tablet" };
  const char *const *type = types[seed % G_N_ELEMENTS (types)];
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (GString) json = g_string_new (NULL);

  g_string_printf (json,
                   "{'quorate': 1, 'protocol': 'replicated-register', 'seed': %u, 'until': '2s',"
                   " 'nodes': ['west', 'east', 'south'], 'options': {'type': '%s'},"
                   " 'clients': ['phone', 'laptop', 'tablet'], 'script': [",
                   seed, type[0]);
  for (guint i = 0; i < 5; i++)
    g_string_append_printf (
      json,
      "{'at': '%ums', 'do': '%s', 'client': '%s', 'key': '%s',"
      " 'value': 'ana%u@example.org'}, ",
      20 + 300 * i, type[1], clients[i % 3],
      keys[i < 2 ? i : (guint) g_rand_int_range (rand, 0, G_N_ELEMENTS (keys))], i);
  g_string_append (json, "{'at': '1900ms', 'do': 'read', 'client': 'phone', 'key': 'email'}]}");
  return fixture_run (json->str);
}

static gint64
read_store (QuoReplay *replay, guint node, const char *key, QuoTime time)
{
  QuoTrace *trace = quo_replay_trace (replay);
  int store = quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STORE);

  quo_replay_seek_time (replay, time);

  const QuoTable *table = quo_replay_table (replay, node, (guint) store);
  const gint64 *row
    = table != NULL ? quo_table_get (table, quo_names_lookup (quo_trace_names (trace), key)) : NULL;

  return row != NULL ? row[0] : 0;
}

/* If a delivery changes keys and its label names any, it names one of those. Returns whether so. */
static gboolean
check_label (QuoScene *scene, QuoReplay *replay, const QuoFlight *flight)
{
  g_autofree char *label = read_texts (scene, quo_thing_id (QUO_THING_EVENT, flight->send), " ");
  guint changed = 0, named = 0;

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      named |= (guint) (strstr (label, keys[i]) != NULL) << i;
      changed |= (guint) (read_store (replay, flight->to, keys[i], flight->ended - 1)
                          != read_store (replay, flight->to, keys[i], flight->ended))
                 << i;
    }
  if (changed != 0 && named != 0 && (changed & named) == 0)
    g_error ("“%s” changes %s", label, keys[g_bit_nth_lsf (changed, -1)]);
  return (changed & named) != 0;
}

static void
labels_name_what_changes (gconstpointer view)
{
  guint n_checked = 0;

  for (guint seed = 1; seed <= 9; seed++)
    {
      g_autoptr (QuoRun) run = run_profile (seed);
      g_autoptr (QuoDiagram) diagram = fixture_diagram (view, run);
      g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
      QuoFlight flight;

      for (guint32 i = 0; i < quo_run_n_events (run); i++)
        if (quo_trace_kind (quo_run_trace (run), i) == QUO_EVENT_DELIVER
            && quo_trace_flight (quo_run_index (run), i, &flight)
            && MAX (flight.from, flight.to) < 3)
          {
            g_autoptr (QuoScene) scene
              = draw_pane (diagram, 1360, 550, (flight.sent + flight.ended) / 2);

            n_checked += (guint) check_label (scene, replay, &flight);
          }
    }
  g_assert_cmpuint (n_checked, >=, 30);
}

static void
half_window_has_room_for_three_clients (void)
{
  for (guint seed = 1; seed <= 9; seed++)
    {
      g_autoptr (QuoRun) run = run_profile (seed);

      g_assert_false (cuts_text (run, "network", 650, 550));
    }
}

static void
short_log_wraps (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'primary-backup', 'nodes': 3, 'clients': ['ann'], 'until': '2s',"
    " 'script': [{'at': '200ms', 'do': 'write', 'client': 'ann', 'key': 'image', 'value': 'v1.3'},"
    " {'at': '500ms', 'do': 'write', 'client': 'ann', 'key': 'image', 'value': 'v1.4'},"
    " {'at': '800ms', 'do': 'write', 'client': 'ann', 'key': 'replicas', 'value': 5},"
    " {'at': '1100ms', 'do': 'write', 'client': 'ann', 'key': 'image', 'value': 'v1.5'}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) scene = draw_pane (diagram, 650, 550, quo_run_end (run));

  for (guint node = 0; node < 3; node++)
    {
      g_autofree char *texts = read_texts (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), " ");

      g_assert_nonnull (strstr (texts, "1 image = v1.3 epoch 1 2 image = v1.4 epoch 1 "
                                       "3 replicas = 5 epoch 1 4 image = v1.5 epoch 1"));
    }
}

static void
epoch_is_not_called_a_term (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'primary-backup', 'nodes': 2, 'clients': ['ann'], 'until': '1s',"
    " 'script': [{'at': '500ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 7}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) scene = draw_pane (diagram, 650, 550, quo_run_end (run));
  g_autofree char *texts = read_texts (scene, quo_thing_id (QUO_THING_PARTICIPANT, 0), " ");

  g_assert_null (strstr (texts, "term"));
  g_assert_nonnull (strstr (texts, "1 x = 7 epoch 1"));
}

/* Returns how far from the left the backgrounds that are drawn later hide the item @text. */
static double
measure_hidden (QuoScene *scene, guint text)
{
  QuoBox box = quo_scene_get_bounds (scene, text);
  double hidden = 0;

  for (guint i = text + 1; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox cover = quo_scene_get_bounds (scene, i);

      if (quo_scene_get_style (scene, i) == QUO_STYLE_BACKGROUND && cover.x <= box.x + hidden
          && cover.y < box.y + box.height / 2 && box.y + box.height / 2 < cover.y + cover.height)
        hidden = MAX (hidden, cover.x + cover.width - box.x);
    }
  return hidden;
}

/* What is left of “460 ms” beside the names must not read as “0 ms”. */
static void
scrolled_time_is_whole_or_hidden (void)
{
  g_autoptr (QuoRun) run = run_profile (0);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("figure", run);
  QuoView view = { .viewport = { .width = 500, .height = 550, .zoom = 1 },
                   .content = { .has_buttons = TRUE, .lowest = QUO_LEVEL_CONTEXT } };
  guint n_hidden = 0;

  for (int scrolled = 5; scrolled < 300; scrolled += 5)
    {
      view.viewport.x = scrolled;

      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          QuoBox box = quo_scene_get_bounds (scene, i);

          if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_TEXT || box.x < 0
              || !g_regex_match_simple ("^[0-9.]+\\sm?s$", quo_scene_get_text (scene, i), 0, 0)
              || measure_hidden (scene, i) == 0)
            continue;
          g_assert_cmpfloat (measure_hidden (scene, i), >, box.width - 0.5);
          n_hidden++;
        }
    }
  g_assert_cmpuint (n_hidden, >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/panes/labels-name-what-changes/sequence", "sequence",
                        labels_name_what_changes);
  g_test_add_data_func ("/panes/labels-name-what-changes/network", "network",
                        labels_name_what_changes);
  g_test_add_func ("/panes/half-a-window-has-room-for-three-clients",
                   half_window_has_room_for_three_clients);
  g_test_add_func ("/panes/a-short-log-wraps", short_log_wraps);
  g_test_add_func ("/panes/an-epoch-is-not-a-term", epoch_is_not_called_a_term);
  g_test_add_func ("/panes/a-scrolled-time-is-whole-or-hidden", scrolled_time_is_whole_or_hidden);
  generated_add_cases ("/panes/generated", 21, 168, count_cuts);
  g_test_add_func ("/panes/total/few-are-cut", few_are_cut);
  return g_test_run ();
}
