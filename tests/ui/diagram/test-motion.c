/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The frames of a playing run. The trace alone says what has happened, and what is in flight. */

#include "common/generated.h"
#include "fixture.h"
#include "picture.h"
#include "story/playback/merges.h"

#include <math.h>

/* So many instants are played, each in three frames. */
#define INSTANTS_MAX 14
#define N_PARTS      3

typedef struct
{
  const char *view;
  QuoTrace *trace;
  GHashTable *places; /* of the marks of the past, by their event, kind and text */
  GHashTable *starts; /* where each token was first seen, by its send */
  GHashTable *ways;   /* how far it has come since, px */
} Film;

static QuoView
make_view (QuoTime time)
{
  QuoView view = { .viewport = { 1300, 560, .zoom = 1 },
                   .content.lowest = QUO_LEVEL_CONTEXT,
                   .content.hidden = QUO_FIGURE_LAMPORT,
                   .interaction = { time, .is_moving = TRUE, .omits_future = TRUE } };

  quo_view_set_medium (&view, QUO_MEDIUM_PANE);
  return view;
}

static void
check_no_future (const Film *self, QuoScene *scene, guint32 n_past)
{
  g_autoptr (GArray) marks = picture_list (scene, QUO_LANDMARK_NONE);

  quo_each (const PictureMark, mark, marks)
    {
      if (mark->event == QUO_NO_EVENT)
        continue;
      if (mark->event >= n_past)
        g_test_fail_printf ("“%s” (kind %d) shows event %u, after %u events", mark->text,
                            mark->kind, mark->event, n_past);

      guint32 end = quo_trace_peer (self->trace, mark->event);
      gboolean is_whole_arrow = mark->kind == QUO_LANDMARK_MESSAGE && end != QUO_NO_EVENT;

      if (is_whole_arrow && end >= n_past)
        g_test_fail_printf ("the message %u is drawn to its end while in flight", mark->event);
    }
}

/* Several marks may have one key, so a frame has to keep the first of them. */
static void
check_past_stays (Film *self, QuoScene *scene, QuoLandmark kind)
{
  g_autoptr (GArray) marks = picture_list (scene, kind);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  quo_each (const PictureMark, mark, marks)
    {
      char *key = g_strdup_printf ("%u %d %s", mark->event, kind, mark->text);
      const QuoBox *old = g_hash_table_lookup (self->places, key);

      if (!g_hash_table_add (seen, key) || mark->event == QUO_NO_EVENT)
        continue;
      if (old == NULL)
        g_hash_table_insert (self->places, g_strdup (key),
                             g_memdup2 (&mark->box, sizeof mark->box));
      else if (fabsf (old->x - mark->box.x) > 1 || fabsf (old->y - mark->box.y) > 1)
        g_test_fail_printf ("%s has moved from %g, %g to %g, %g", key, old->x, old->y, mark->box.x,
                            mark->box.y);
    }
}

static void
check_token_advances (Film *self, const PictureMark *token)
{
  gpointer key = GUINT_TO_POINTER (token->event);
  QuoPoint at = { token->box.x + token->box.width / 2, token->box.y + token->box.height / 2 };

  if (!g_hash_table_contains (self->starts, key))
    g_hash_table_insert (self->starts, key, g_memdup2 (&at, sizeof at));

  const QuoPoint *start = g_hash_table_lookup (self->starts, key);
  guint way = (guint) lroundf (hypotf (at.x - start->x, at.y - start->y));

  if (way + 1 < GPOINTER_TO_UINT (g_hash_table_lookup (self->ways, key)))
    g_test_fail_printf ("the token “%s” of event %u goes back to %g, %g in %s", token->text,
                        token->event, at.x, at.y, self->view);
  g_hash_table_insert (self->ways, key, GUINT_TO_POINTER (way));
}

static gboolean
has_one_way (QuoTrace *trace, guint32 send)
{
  QuoEvent event;

  quo_trace_read (trace, send, &event);
  for (guint32 i = send + 1; i < quo_trace_length (trace); i++)
    if (quo_trace_cause (trace, i) == send && i != event.peer)
      return FALSE;
  return event.node != event.to;
}

static void
check_tokens (Film *self, QuoScene *scene, guint32 n_past)
{
  g_autoptr (GArray) tokens = picture_list (scene, QUO_LANDMARK_TOKEN);

  quo_each (const PictureMark, token, tokens)
    {
      /* A vector that has arrived stays while it is merged. */
      if (quo_trace_peer (self->trace, token->event) < n_past)
        continue;
      g_assert_false (g_regex_match_simple ("lost|delayed|dropped", token->text, 0, 0));
      if (has_one_way (self->trace, token->event))
        check_token_advances (self, token);

      /* Their outlines may touch. */
      QuoBox inner
        = { token->box.x + 2, token->box.y + 2, token->box.width - 4, token->box.height - 4 };

      for (const PictureMark *other = (gpointer) tokens->data; other < token; other++)
        if (quo_trace_peer (self->trace, other->event) >= n_past)
          g_assert_false (quo_boxes_overlap (&inner, &other->box));
    }
}

static void
play (QuoRun *run, const char *id)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (id, run);
  g_autoptr (GHashTable) places = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr (GHashTable) starts = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_autoptr (GHashTable) ways = g_hash_table_new (NULL, NULL);
  Film self = { id, quo_run_trace (run), places, starts, ways };
  QuoTime from = 0;

  for (guint n = 0; n < INSTANTS_MAX && quo_trace_find (self.trace, from) < quo_run_n_events (run);
       n++)
    {
      guint32 n_past = quo_trace_find (self.trace, from);
      QuoTime to = quo_trace_time (self.trace, n_past);

      for (guint part = 0; part < N_PARTS; part++)
        {
          QuoView view = make_view (from + (to - from) * part / N_PARTS);
          g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

          check_no_future (&self, scene, n_past);
          check_past_stays (&self, scene, QUO_LANDMARK_MESSAGE);
          check_past_stays (&self, scene, QUO_LANDMARK_MESSAGE_LABEL);
          check_tokens (&self, scene, n_past);
        }
      from = to;
    }
}

static void
plays_on_lanes (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);

  play (run, "sequence");
  play (run, "space-time");
  play (run, "figure");
}

static const char commit[]
  = "{\"quorate\": 1, \"protocol\": \"two-phase-commit\", \"until\": \"120ms\", \"nodes\": "
    "[{\"id\": "
    "\"C\"}, {\"id\": \"P1\"}, {\"id\": \"P2\"}, {\"id\": \"P3\"}, {\"id\": \"P4\"}], \"network\": "
    "{\"latency\": \"20ms\", \"client-latency\": \"5ms\"}, \"clients\": [{\"id\": \"alice\", "
    "\"at\": "
    "\"C\"}], \"script\": [{\"at\": \"20ms\", \"do\": \"write\", \"client\": \"alice\", \"key\": "
    "\"x\", \"value\": 1}]}";

static void
test_token_then_label (void)
{
  g_autoptr (QuoRun) run = fixture_run (commit);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoView flying = make_view (35 * QUO_MILLISECOND), arrived = make_view (45 * QUO_MILLISECOND);
  g_autoptr (QuoScene) before = fixture_draw (diagram, &flying);
  g_autoptr (QuoScene) after = fixture_draw (diagram, &arrived);
  QuoScene *scenes[] = { before, after };

  for (guint i = 0; i < G_N_ELEMENTS (scenes); i++)
    {
      g_autoptr (GArray) marks = picture_list (scenes[i], QUO_LANDMARK_NONE);
      guint n = 0;

      quo_each (const PictureMark, mark, marks)
        if (g_strcmp0 (mark->text, "PREPARE") == 0)
          {
            g_assert_cmpint (mark->kind, ==,
                             i == 0 ? QUO_LANDMARK_TOKEN : QUO_LANDMARK_MESSAGE_LABEL);
            n++;
          }
      /* Equal messages share a label, but each has its own token. */
      g_assert_cmpuint (n, ==, i == 0 ? 4 : 1);
    }
}

static double
find_playhead (QuoScene *scene)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_TIME_LINE)
      return quo_scene_get_bounds (scene, i).y;
  g_assert_not_reached ();
}

/* Four messages leave at 25 ms, and four more at 45 ms. */
static void
test_playhead_glides (void)
{
  const QuoTime step = 100 * QUO_MICROSECOND;
  g_autoptr (QuoRun) run = fixture_run (commit);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  double before = 0;

  for (QuoTime time = 19 * QUO_MILLISECOND; time < 50 * QUO_MILLISECOND; time += step)
    {
      QuoView view = make_view (time);
      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
      g_autoptr (GArray) tokens = picture_list (scene, QUO_LANDMARK_TOKEN);
      double y = find_playhead (scene);

      quo_each (const PictureMark, token, tokens)
        g_assert_cmpfloat (token->box.y + token->box.height / 2, <, y);
      if (before > 0)
        g_assert_cmpfloat_with_epsilon (y, before + 3, 3.01);
      before = y;
    }
}

/* Returns the cells of the receiver of @arrival, as "1 2 0". */
static char *
read_cells (QuoScene *scene, guint32 arrival)
{
  GString *cells = g_string_new (NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);

      if (item->primitive == QUO_PRIMITIVE_TEXT && item->group != 0
          && quo_scene_group (scene, item->group)->id == quo_thing_id (QUO_THING_EVENT, arrival))
        g_string_append_printf (cells, "%s%s", cells->len > 0 ? " " : "",
                                quo_scene_get_text (scene, i));
    }
  return g_string_free (cells, FALSE);
}

/* B has [0,2,0] when it gets [1,0,2] from C, at 80 ms. */
static void
test_merge (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{\"quorate\": 1, \"protocol\": \"vector-clocks\", \"until\": \"100ms\", \"nodes\": [{\"id\": "
    "\"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}], \"network\": {\"latency\": \"20ms\"}, \"script\": ["
    "{\"at\": \"10ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"C\"},"
    "{\"at\": \"40ms\", \"do\": \"local\", \"node\": \"B\"},"
    "{\"at\": \"50ms\", \"do\": \"local\", \"node\": \"B\"},"
    "{\"at\": \"60ms\", \"do\": \"send\", \"node\": \"C\", \"to\": \"B\"}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("space-time", run);
  g_autoptr (GString) seen = g_string_new (NULL);
  const QuoTime arrival = 80 * QUO_MILLISECOND;

  for (QuoTime time = arrival; time <= arrival + QUO_MERGE_TIME; time += QUO_MERGE_TIME / 40)
    {
      QuoView view = make_view (time);
      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
      g_autoptr (GArray) tokens = picture_list (scene, QUO_LANDMARK_TOKEN);
      g_autofree char *cells
        = read_cells (scene, quo_trace_find (quo_run_trace (run), arrival - 1));

      g_assert_cmpuint (tokens->len, ==, time < arrival + QUO_MERGE_TIME ? 1 : 0);
      quo_each (const PictureMark, token, tokens)
        g_assert_cmpstr (token->text, ==, "1 0 2");
      if (!g_str_has_suffix (seen->str, cells))
        g_string_append_printf (seen, " > %s", cells);
    }
  g_assert_cmpstr (seen->str, ==, " > 0 2 0 > 1 2 0 > 1 2 2 > 1 3 2");
}

/* C's message to A passes B's lane just when that of A arrives there. */
static void
test_merge_is_not_covered (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{\"quorate\": 1, \"protocol\": \"vector-clocks\", \"until\": \"100ms\", \"nodes\": [{\"id\": "
    "\"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}], \"network\": {\"latency\": \"20ms\"}, \"script\": ["
    "{\"at\": \"10ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\"},"
    "{\"at\": \"20ms\", \"do\": \"send\", \"node\": \"C\", \"to\": \"A\"}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("space-time", run);
  QuoView view = make_view (30 * QUO_MILLISECOND + QUO_MERGE_TIME / 2);
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
  g_autoptr (GArray) tokens = picture_list (scene, QUO_LANDMARK_TOKEN);

  g_assert_cmpuint (tokens->len, ==, 1);
  g_assert_cmpstr (g_array_index (tokens, PictureMark, 0).text, ==, "1 0 0");
}

static guint
count_texts (const char *view_name, QuoRun *run, QuoTime time, const char *prefix)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (view_name, run);
  QuoView view = make_view (time);
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_str_has_prefix (quo_scene_get_text (scene, i), prefix))
      n++;
  return n;
}

/* A broadcast and the delivery at its sender are one event, although they have two labels. */
static void
test_broadcast_has_one_disc (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("causal-broadcast");

  g_assert_cmpuint (count_texts ("space-time", run, 70 * QUO_MILLISECOND, "a1"), ==, 1);
}

/* B is stale from 80 ms until the copy arrives, at 115 ms. */
static void
test_staleness_is_not_foretold (void)
{
  g_autoptr (QuoRun) run
    = fixture_run ("{\"quorate\": 1, \"protocol\": \"primary-backup\", \"until\": \"200ms\", "
                   "\"nodes\": [\"A\", \"B\"],"
                   "\"options\": {\"replication\": \"asynchronous\", \"reads\": \"local\"},"
                   "\"network\": {\"latency\": \"40ms\", \"client-latency\": \"5ms\"},"
                   "\"clients\": [{\"id\": \"alice\", \"at\": \"A\"}, {\"id\": \"bob\", \"at\": "
                   "\"B\"}], \"script\": ["
                   "{\"at\": \"70ms\", \"do\": \"write\", \"client\": \"alice\", \"value\": 1},"
                   "{\"at\": \"82ms\", \"do\": \"read\", \"client\": \"bob\"}]}");

  g_assert_cmpuint (count_texts ("figure", run, 86 * QUO_MILLISECOND, "stale for"), ==, 0);
  g_assert_cmpuint (count_texts ("figure", run, 120 * QUO_MILLISECOND, "stale for"), ==, 1);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  g_test_add_func ("/ui/diagram/motion/a-label-replaces-the-token-on-arrival",
                   test_token_then_label);
  g_test_add_func ("/ui/diagram/motion/the-playhead-glides-below-the-arrows", test_playhead_glides);
  g_test_add_func ("/ui/diagram/motion/each-cell-is-merged-once", test_merge);
  g_test_add_func ("/ui/diagram/motion/no-token-covers-a-merge", test_merge_is_not_covered);
  g_test_add_func ("/ui/diagram/motion/a-broadcast-has-one-disc", test_broadcast_has_one_disc);
  g_test_add_func ("/ui/diagram/motion/staleness-is-not-foretold", test_staleness_is_not_foretold);
  generated_add_cases ("/ui/diagram/motion/generated", 8, 100, plays_on_lanes);
  return picture_run_tests ();
}
