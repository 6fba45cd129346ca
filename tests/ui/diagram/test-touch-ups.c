/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* On generated scenarios, every mark can be touched up. After an edit, a touch-up stays with its
 * event or is reported. */

#include "base/each.h"
#include "diagram/pages/registry.h"
#include "diagram/views/figure/spots.h"
#include "document/script.h"
#include "export/request.h"
#include "run/event-selector.h"

#include "common/generated.h"

#include <string.h>

#define NOTE "Zq"

static const QuoView pane
  = { .viewport.width = 1340, .viewport.height = 600, .content.lowest = QUO_LEVEL_CONTEXT };
static QuoMetrics *metrics;

static QuoRun *
run_text (const char *text)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_data ("t", text, strlen (text), &error);

  g_assert_no_error (error);
  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

static QuoRun *
save_and_run (QuoScenario *scenario)
{
  g_autofree char *text = quo_scenario_to_json (scenario);

  return run_text (text);
}

/* Takes @value. */
static QuoScenario *
touch (QuoRun *run, const QuoMarkRef *mark, const char *key, QuoJson *value)
{
  g_autoptr (QuoTouchUps) all = quo_touch_ups_new (run, NULL);
  g_autoptr (GError) error = NULL;
  QuoScenario *scenario = quo_touch_ups_set (all, mark, key, value, &error);

  g_assert_no_error (error);
  quo_json_unref (value);
  return scenario;
}

static char *
draw (QuoDiagram *diagram, QuoScenario *edited)
{
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);

  quo_diagram_arrange (diagram, edited);
  quo_diagram_draw (diagram, &pane, scene);
  return quo_scene_to_text (scene);
}

/* Chooses a kind first, so that rare kinds are tried as often as arrows. */
static QuoFigureSpot
pick (QuoDiagram *diagram, GRand *random)
{
  g_autoptr (GArray) spots = quo_figure_view_spots (diagram, &pane, &(double){ 0 });
  QuoFigureSpot picked = { 0 };

  for (int n = 0; n == 0;)
    {
      QuoTouchKind kind = (QuoTouchKind) g_rand_int_range (random, 0, QUO_TOUCH_LANE + 3);

      quo_each (const QuoFigureSpot, spot, spots)
        if (spot->kind == QUO_SPOT_MARK
            && spot->mark.kind == (kind > QUO_TOUCH_LANE ? QUO_TOUCH_EVENT : kind)
            && g_rand_int_range (random, 0, ++n) == 0)
          picked = *spot;
    }
  picked.mark.name = g_intern_string (picked.mark.name);
  return picked;
}

/* Returns the index of the script's action at the root of the causes of @event, or -1. @ret_timeout
 * gets the time of the latest timeout among them, or -1. */
static int
find_root (QuoTrace *trace, guint32 event, QuoTime *ret_timeout)
{
  QuoEvent root;

  for (*ret_timeout = -1; quo_trace_cause (trace, event) < event;
       event = quo_trace_cause (trace, event))
    if (quo_trace_kind (trace, event) == QUO_EVENT_TIMEOUT && *ret_timeout < 0)
      *ret_timeout = quo_trace_time (trace, event);
  quo_trace_read (trace, event, &root);
  return root.kind == QUO_EVENT_ACTION ? (int) root.what : -1;
}

/* Describes an action without the times that a move changes. */
static char *
name_action (QuoRun *run, int nth)
{
  return nth >= 0 ? quo_scenario_action_text (quo_run_scenario (run), (guint) nth) : NULL;
}

static void
assert_same_event (QuoRun *run, guint32 event, QuoRun *later, guint32 found, QuoTime edited_at)
{
  QuoEvent was, now;
  QuoTime timeouts[2];
  g_autofree char *cause = name_action (run, find_root (quo_run_trace (run), event, timeouts));
  g_autofree char *new_cause
    = name_action (later, find_root (quo_run_trace (later), found, timeouts + 1));

  quo_trace_read (quo_run_trace (run), event, &was);
  quo_trace_read (quo_run_trace (later), found, &now);
  g_assert_cmpint (now.kind, ==, was.kind);
  g_assert_cmpuint (now.node, ==, was.node);
  if (was.kind == QUO_EVENT_SEND || was.kind == QUO_EVENT_DELIVER)
    g_assert_true (now.what == was.what && now.to == was.to);
  if (was.time < edited_at)
    g_assert_cmpint (now.time, ==, was.time);
  /* A periodic round is the same round, whatever has started its timer. */
  if (timeouts[0] < 0 || timeouts[0] != timeouts[1])
    g_assert_cmpstr (new_cause, ==, cause);
}

/* The export has either the note or a warning about it. Returns whether it has the note. */
static gboolean
exports_note (QuoRun *run)
{
  QuoExportRequest request = { .run = run, .options = { .format = QUO_EXPORT_SVG, .scale = 1 } };
  g_autoptr (GError) error = NULL;

  quo_export_request_set_figure (&request, &(QuoFigureSpec){ 0 });

  g_autoptr (QuoExportResult) result = quo_export (&request, &error);

  g_assert_no_error (error);

  g_autofree char *warnings = g_strjoinv ("\n", result->omissions);
  gboolean is_drawn = g_strstr_len (g_bytes_get_data (result->bytes, NULL),
                                    (gssize) g_bytes_get_size (result->bytes), ">" NOTE "<")
                      != NULL;

  g_assert_cmpint (is_drawn, !=, strstr (warnings, "“" NOTE "” is not ") != NULL);
  return is_drawn;
}

static void
check_edit (QuoRun *run, const QuoMarkRef *mark, GRand *random)
{
  QuoScenario *scenario = quo_run_scenario (run);
  guint n = quo_scenario_n_actions (scenario);
  guint nth = (guint) g_rand_int_range (random, 0, (int) MAX (n, 1));
  g_autoptr (QuoScenario) edited = NULL;
  gboolean has_event = mark->event != QUO_NO_EVENT;
  int root = has_event ? find_root (quo_run_trace (run), mark->event, &(QuoTime){ 0 }) : -1;

  /* Half of the edits change the very action that leads to the mark. */
  if (root >= 0 && root < (int) n && g_rand_boolean (random))
    nth = (guint) root;
  if (n > 0 && g_rand_boolean (random))
    edited = quo_script_without_action (scenario, run, nth);
  else if (n > 0)
    edited = quo_script_with_shift (scenario, run, nth,
                                    g_rand_int_range (random, 1, 200) * QUO_MILLISECOND, NULL);

  QuoTime edited_at = edited != NULL ? quo_scenario_action_time (scenario, nth) : 0;

  if (edited == NULL)
    edited = quo_scenario_with_seed (scenario, quo_scenario_seed (scenario) + 1);

  g_autoptr (QuoRun) later = save_and_run (edited);
  g_autoptr (QuoTouchUps) all = quo_touch_ups_new (later, NULL);
  gboolean is_drawn = exports_note (later);

  g_test_message ("edit of action %u: %s", nth,
                  is_drawn                         ? "kept"
                  : QUO_TOUCH_UP (all, 0)->is_lost ? "lost"
                                                   : "undrawn");
  if (has_event && quo_trace_time (quo_run_trace (run), mark->event) < edited_at)
    g_assert_cmpuint (QUO_TOUCH_UP (all, 0)->n_candidates, >, 0);
  if (is_drawn && has_event)
    assert_same_event (run, mark->event, later, QUO_TOUCH_UP (all, 0)->mark.event, edited_at);
}

/* A new name changes no event, so the touch-up must not be lost. */
static void
check_rename (QuoRun *run, const QuoMarkRef *mark)
{
  guint who = mark->lane < quo_trace_n_nodes (quo_run_trace (run)) ? mark->lane : 0;
  g_autofree char *old = quo_scenario_participant (quo_run_scenario (run), who);
  g_autofree char *name = g_strconcat (old, "x", NULL);
  g_autoptr (QuoScenario) renamed
    = quo_scenario_with_name (quo_run_scenario (run), who, name, NULL);
  g_autoptr (QuoRun) later = save_and_run (renamed);
  g_autoptr (QuoTouchUps) all = quo_touch_ups_new (later, NULL);

  /* Some protocols hash the names. */
  if (quo_run_n_events (later) != quo_run_n_events (run))
    return;
  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (quo_trace_time (quo_run_trace (run), i) != quo_trace_time (quo_run_trace (later), i)
        || quo_trace_node (quo_run_trace (run), i) != quo_trace_node (quo_run_trace (later), i))
      return;
  g_assert_false (QUO_TOUCH_UP (all, 0)->is_lost);
  g_assert_true (quo_mark_ref_equal (&QUO_TOUCH_UP (all, 0)->mark, mark));
}

/* Rewrites every generated note and heading at once. */
static void
check_texts (QuoDiagram *diagram)
{
  g_autoptr (GArray) spots = quo_figure_view_spots (diagram, &pane, &(double){ 0 });
  g_autoptr (QuoScenario) scenario = NULL;
  g_autoptr (QuoJson) words = quo_json_new_string (NOTE);
  guint n = 0;

  quo_each (const QuoFigureSpot, spot, spots)
    if (spot->kind != QUO_SPOT_MARK)
      {
        g_autoptr (QuoTouchUps) all = quo_touch_ups_new (quo_diagram_run (diagram), scenario);

        g_clear_pointer (&scenario, quo_scenario_unref);
        scenario = quo_touch_ups_set (all, &spot->mark, "text", words, NULL);
        g_assert_nonnull (scenario);
        n++;
      }

  g_autofree char *drawn = draw (diagram, scenario);
  g_auto (GStrv) pieces = g_strsplit (drawn, NOTE, -1);

  g_assert_cmpuint (g_strv_length (pieces) - 1, ==, n);
}

static void
stays_or_is_reported (guint seed, const char *text)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  g_autoptr (QuoRun) run = run_text (text);
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("figure"), run, metrics);
  g_autofree char *plain = draw (diagram, NULL);
  QuoFigureSpot spot = pick (diagram, random);
  g_autoptr (QuoScenario) noted = touch (run, &spot.mark, "note", quo_json_new_string (NOTE));
  g_autofree char *stored = quo_scenario_value_json (noted, "/touch-ups");
  g_autoptr (QuoScenario) changed = NULL;

  g_test_message ("%s", stored);
  check_texts (diagram);
  if (seed % 3 == 0)
    changed = quo_scenario_ref (noted);
  else if (seed % 3 == 1 && spot.mark.kind != QUO_TOUCH_LANE && !spot.reappears)
    changed = touch (run, &spot.mark, "hide", quo_json_new_bool (TRUE));
  else
    changed = touch (run, &spot.mark, "emphasize", quo_json_new_bool (!spot.is_strong));

  g_autofree char *touched = draw (diagram, changed);
  g_autoptr (QuoRun) again = save_and_run (noted);
  g_autofree char *digest = quo_trace_digest (quo_run_trace (run));
  g_autofree char *new_digest = quo_trace_digest (quo_run_trace (again));

  g_assert_false (g_str_equal (touched, plain));
  g_assert_cmpint (strstr (touched, NOTE) != NULL, ==, changed == noted);
  g_assert_cmpstr (new_digest, ==, digest);
  check_rename (again, &spot.mark);
  check_edit (again, &spot.mark, random);
}

/* The menu offers Hide for exactly those values that do not reappear. */
static void
hiding_a_value_shows_unless_it_reappears (guint seed, const char *text)
{
  g_autoptr (QuoRun) run = run_text (text);
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("figure"), run, metrics);
  g_autoptr (QuoDiagram) touched
    = quo_diagram_new (quo_diagram_class_find ("figure"), run, metrics);
  g_autofree char *plain = draw (diagram, NULL);
  g_autoptr (GArray) spots = quo_figure_view_spots (diagram, &pane, &(double){ 0 });

  quo_each (const QuoFigureSpot, spot, spots)
    if (spot->kind == QUO_SPOT_MARK && spot->mark.kind == QUO_TOUCH_VALUE)
      {
        g_autoptr (QuoScenario) hidden = touch (run, &spot->mark, "hide", quo_json_new_bool (TRUE));
        g_autofree char *drawn = draw (touched, hidden);

        g_test_message ("%s on lane %u", spot->text, spot->mark.lane);
        g_assert_cmpint (g_str_equal (drawn, plain), ==, spot->reappears);
      }
}

#define NETWORK_FAULTS(nodes)                                                            \
  "{'quorate': 1, 'protocol': 'bully', 'until': '1s', 'nodes': [" nodes "], 'script': [" \
  " {'at': '100ms', 'do': 'isolate', 'node': 'A', 'lasts': '50ms'},"                     \
  " {'at': '200ms', 'do': 'isolate', 'node': 'B', 'lasts': '50ms'},"                     \
  " {'at': '300ms', 'do': 'cut', 'from': 'B', 'to': 'C'},"                               \
  " {'at': '400ms', 'do': 'partition', 'groups': [['A'], ['B', 'C']]},"                  \
  " {'at': '500ms', 'do': 'heal'}]}"

static QuoRun *
run_quoted (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return run_text (json);
}

static void
faults_survive_reordering (void)
{
  g_autoptr (QuoRun) run = run_quoted (NETWORK_FAULTS ("'A', 'B', 'C'"));
  g_autoptr (QuoRun) later = run_quoted (NETWORK_FAULTS ("'C', 'A', 'B'"));
  guint n = 0;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (quo_trace_kind (quo_run_trace (run), i) == QUO_EVENT_LINKS)
      {
        g_autoptr (QuoJson) selector = quo_event_selector_new (run, i);
        guint32 found = quo_event_selector_find (later, selector, &(guint){ 0 });

        g_assert_cmpuint (found, !=, QUO_NO_EVENT);
        assert_same_event (run, i, later, found, QUO_TIME_NEVER);
        n++;
      }
  g_assert_cmpuint (n, >=, 7);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  metrics = quo_metrics_new (NULL);
  generated_add_cases ("/ui/diagram/touch-ups/stays-or-is-reported", 8, 24, stays_or_is_reported);
  generated_add_saved ("/ui/diagram/touch-ups/value-after-skipped-changes", "931000",
                       hiding_a_value_shows_unless_it_reappears);
  generated_add_cases ("/ui/diagram/touch-ups/hiding-a-value-shows", 8, 24,
                       hiding_a_value_shows_unless_it_reappears);
  g_test_add_func ("/ui/diagram/touch-ups/faults-survive-reordering", faults_survive_reordering);

  int status = g_test_run ();

  quo_metrics_unref (metrics);
  return status;
}
