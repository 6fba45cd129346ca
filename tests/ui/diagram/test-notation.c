/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What Sequence and Space-time draw of generated runs, compared with a plain replay. */

#include "fixture.h"
#include "picture.h"
#include "regression.h"
#include "replayed-role.h"
#include "scene-check.h"

#include "common/generated.h"
#include "diagram/pages/picture/picture.h"
#include "diagram/shared/style/palette.h"
#include "evidence/evidence.h"
#include "run/index.h"
#include "scene/finish.h"
#include "story/figure/story.h"
#include "trace/flights.h"
#include "trace/moment.h"
#include "trace/transaction-roles.h"

#include <math.h>
#include <string.h>

static const char *const views[] = { "sequence", "space-time" };

typedef struct
{
  Shot shot;
  QuoTrace *trace;
  QuoReplay *replay;
  gboolean is_sideways;
  GArray *chips; /* of PictureMark */
} Drawing;

static gboolean
is_committed (const PictureMark *chip)
{
  return chip->shape->style == QUO_STYLE_SOLID;
}

static gboolean
is_on_lane (const Drawing *self, const QuoItem *item, guint node)
{
  QuoBox name;

  return quo_scene_get_id_bounds (self->shot.scene, quo_thing_id (QUO_THING_PARTICIPANT, node),
                                  &name)
         && fabsf (self->is_sideways ? item->top + item->bottom - 2 * name.y - name.height
                                     : item->left + item->right - 2 * name.x - name.width)
              < 8;
}

/* Joined chips are centred on their lane together. */
static gboolean
is_chip_on_lane (const Drawing *self, const QuoItem *chip, guint node)
{
  QuoItem all = *chip;

  quo_each (const PictureMark, sibling, self->chips)
    {
      const QuoItem *item = sibling->shape;

      if (item->group != chip->group || !is_committed (sibling))
        continue;
      all.left = MIN (all.left, item->left);
      all.top = MIN (all.top, item->top);
      all.right = MAX (all.right, item->right);
      all.bottom = MAX (all.bottom, item->bottom);
    }
  return is_on_lane (self, &all, node);
}

/* Returns the table of named keys that @node stores after the step @event, or NULL. */
static const QuoTable *
replay_store (const Drawing *self, guint node, guint32 event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  int store = quo_declaration_find_use (declaration, QUO_USE_STORE);
  guint32 end = event + 1;

  while (end < quo_trace_length (self->trace) && quo_trace_step (self->trace, end) != end)
    end++;
  quo_replay_seek (self->replay, end);
  return store >= 0 && declaration->fields[store].key.type == QUO_TYPE_NAME
             && quo_replay_life (self->replay, node) != QUO_LIFE_DOWN
           ? quo_replay_table (self->replay, node, (guint) store)
           : NULL;
}

/* Compares the chips of one step with a plain value that it leaves. Returns whether it has one. */
static gboolean
check_chips (const Drawing *self, guint32 step, const char *key, const char *value)
{
  g_autofree char *prefix = g_strconcat (key, " = ", NULL);
  g_autoptr (GString) shown = g_string_new (NULL);
  gboolean is_start = quo_trace_kind (self->trace, step) == QUO_EVENT_START, is_found = FALSE;
  guint group = 0;

  quo_each (const PictureMark, chip, self->chips)
    {
      const QuoItem *item = chip->shape;
      const char *text = chip->title;

      if (!is_committed (chip) || chip->event != (is_start ? QUO_NO_EVENT : step)
          || !g_str_has_prefix (text, prefix)
          || !is_chip_on_lane (self, item, quo_trace_node (self->trace, step)))
        continue;
      /* Each of several conflicting values has its own chip. */
      if (item->group == group || !g_str_equal (shown->str, text + strlen (prefix)))
        g_string_append_printf (shown, "%s%s", is_found ? " + " : "", text + strlen (prefix));
      is_found = TRUE;
      group = item->group;
    }
  if (is_found && !g_str_equal (shown->str, value))
    shot_fail (&self->shot, "event %u shows “%s%s”, but stores %s", step, prefix, shown->str,
               value);
  picture_count ("chips of stored values", is_found);
  return is_found;
}

static void
check_values (const Drawing *self, gboolean is_short)
{
  g_autoptr (GHashTable) last = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    {
      guint node = quo_trace_node (self->trace, i);
      const QuoTable *table
        = node < quo_trace_n_nodes (self->trace) && quo_trace_step (self->trace, i) == i
            ? replay_store (self, node, i)
            : NULL;

      for (guint k = 0; table != NULL && k < quo_table_n_rows (table); k++)
        {
          gint64 name = 0;
          const char *value = quo_trace_name (self->trace, quo_table_nth (table, k, &name)[0]);
          const char *key = quo_trace_name (self->trace, name);
          char *place = g_strdup_printf ("%u %s", node, key);
          const char *before = g_hash_table_lookup (last, place);

          g_hash_table_insert (last, place, (gpointer) value);
          /* Siblings and sets are stored as one text, and a counter without a row is 0. */
          if (g_strcmp0 (before != NULL ? before : "0", value) != 0 && *value != '\0'
              && strpbrk (value, "{\"|") == NULL && !check_chips (self, i, key, value) && is_short)
            shot_fail (&self->shot, "event %u stores %s = %s without a chip", i, key, value);
        }
    }
}

/* The band that an arrow leaves is named after the role of its sender. */
static void
check_role (const Drawing *self, const GArray *bands, const PictureMark *arrow)
{
  guint node = quo_trace_node (self->trace, arrow->event);
  QuoPalette palette;

  quo_field_uses_init (&palette, quo_trace_declaration (self->trace));
  if (palette.role < 0 || node >= quo_trace_n_nodes (self->trace))
    return;

  guint32 step = quo_event_moment (self->trace, arrow->event), end = arrow->event + 1;

  /* In rows, an arrow starts below its whole step. */
  while (!self->is_sideways && end < quo_trace_length (self->trace)
         && quo_event_moment (self->trace, end) == step)
    end++;
  quo_replay_seek (self->replay, end);

  gint64 shown = quo_trace_index_transaction_at (quo_run_index (self->shot.run), node, end);
  const char *role = quo_palette_role_id (&palette, replayed_role (self->replay, node, shown));

  quo_each (const PictureMark, band, bands)
    {
      const QuoItem *box = band->shape;
      gboolean is_left = self->is_sideways
                           ? box->left + 2 < arrow->tail.x && arrow->tail.x < box->right - 2
                           : box->top + 2 < arrow->tail.y && arrow->tail.y < box->bottom - 2;
      gboolean is_named = is_left && *band->title != '\0' && is_on_lane (self, box, node);

      picture_count ("named roles", is_named);
      if (is_named && g_strcmp0 (band->title, role) != 0)
        shot_fail (&self->shot, "event %u: a %s is drawn as “%s”", arrow->event, role, band->title);
    }
}

/* Adds the numbers of a footnote, up to those of the losses among them. */
static guint
sum_numbers (const char *tally)
{
  const char *start = tally != NULL ? strstr (tally, "Not drawn") : NULL;
  g_auto (GStrv) words = g_strsplit (start != NULL ? start : "", " ", -1);
  const char *outside = tally != NULL ? strstr (tally, "is drawn; ") : NULL;
  guint sum = 0;

  if (outside != NULL)
    sum = (guint) g_ascii_strtoull (outside + strlen ("is drawn; "), NULL, 10);

  for (guint i = 0; words[i] != NULL && !g_str_has_prefix (words[i], "message"); i++)
    sum += (guint) g_ascii_strtoull (words[i], NULL, 10);
  return sum;
}

static void
check_messages (const Drawing *self, const char *tally)
{
  g_autoptr (GHashTable) drawn = g_hash_table_new (NULL, NULL);
  g_autoptr (GArray) arrows = picture_list (self->shot.scene, QUO_LANDMARK_MESSAGE);
  g_autoptr (GArray) lanes = picture_list (self->shot.scene, QUO_LANDMARK_LANE);
  g_autoptr (GArray) bands = picture_list (self->shot.scene, QUO_LANDMARK_BAND);
  guint n_sent = 0;

  quo_each (const PictureMark, arrow, arrows)
    if (g_hash_table_add (drawn, GUINT_TO_POINTER (arrow->event)))
      {
        check_role (self, lanes, arrow);
        check_role (self, bands, arrow);
      }
  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    n_sent += quo_trace_kind (self->trace, i) == QUO_EVENT_SEND;
  if (g_hash_table_size (drawn) + sum_numbers (tally) != n_sent)
    shot_fail (&self->shot, "%u of %u messages are drawn. %s", g_hash_table_size (drawn), n_sent,
               tally);
}

/* The symbol of a crash, a restart or a pause is not on a value. */
static void
check_symbols (const Drawing *self)
{
  g_autoptr (GArray) symbols = picture_list (self->shot.scene, QUO_LANDMARK_EVENT);

  quo_each (const PictureMark, symbol, symbols)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, symbol->event);
      QuoBox middle
        = { symbol->box.x + symbol->box.width / 2, symbol->box.y + symbol->box.height / 2, 1, 1 };

      quo_each (const PictureMark, chip, self->chips)
        if (kind >= QUO_EVENT_CRASH && kind <= QUO_EVENT_RESUME && is_committed (chip)
            && quo_boxes_overlap (&chip->box, &middle))
          shot_fail (&self->shot, "the symbol of event %u covers a value", symbol->event);
    }
}

static void
check_export (Shot shot, QuoDiagram *diagram)
{
  g_autoptr (QuoScene) scene
    = quo_picture_draw (diagram, &(QuoPicture){ .is_whole = TRUE, .is_folded = TRUE },
                        quo_scene_get_metrics (shot.scene));

  shot.scene = scene;
  quo_scene_check_texts (scene, QUO_COVERAGE_PART);
  shot_check_overlaps (&shot);
  if (quo_scene_get_omissions (scene)[0] != NULL)
    shot_fail (&shot, "%s", quo_scene_get_omissions (scene)[0]);
}

static void
holds (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  gboolean is_short = quo_run_is_short (run);

  for (guint i = 0; i < G_N_ELEMENTS (views) && (is_short || quo_run_n_events (run) < 1500); i++)
    {
      if (!quo_diagram_class_find (views[i])->is_offered (run))
        continue;
      g_autoptr (QuoDiagram) diagram
        = quo_diagram_new (quo_diagram_class_find (views[i]), run, metrics);
      g_autofree char *name = g_strdup_printf ("seed %u, %s", seed, views[i]);
      QuoView view = { .viewport.zoom = 1,
                       .content.lowest = QUO_LEVEL_CONTEXT,
                       .content.is_whole = TRUE,
                       .content.is_picture = TRUE };
      g_autoptr (QuoScene) scene = picture_draw_whole (diagram, &view, 0, INFINITY);
      g_autoptr (GArray) chips = picture_list (scene, QUO_LANDMARK_CHIP);
      Drawing drawing = { { name, run, scene }, quo_run_trace (run), replay, i == 1, chips };
      g_autofree char *tally = quo_diagram_tally (diagram, &view);

      check_values (&drawing, is_short);
      check_messages (&drawing, tally);
      if (is_short)
        check_symbols (&drawing);
      if (is_short)
        check_export (drawing.shot, diagram);
    }
}

/* Returns the length of the heavy arrows. Nothing after the time shown may have a text. */
static double
measure_flights (QuoDiagram *diagram, QuoTime time)
{
  QuoView view = { .viewport.width = 1300,
                   .viewport.height = 700,
                   .interaction.time = time,
                   .content.lowest = QUO_LEVEL_CONTEXT };
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
  QuoTrace *trace = quo_run_trace (quo_diagram_run (diagram));
  g_autoptr (GArray) marks = picture_list (scene, QUO_LANDMARK_NONE);
  double length = 0;

  quo_each (const PictureMark, mark, marks)
    {
      const QuoItem *shape = mark->shape;

      g_assert_true (shape == NULL || shape->style != QUO_STYLE_VEIL);
      if (mark->last_line != NULL && mark->event != QUO_NO_EVENT)
        g_assert_cmpint (quo_trace_time (trace, mark->event), <=, time);
      /* The reply that completes the quorum is always heavy. */
      if (mark->kind == QUO_LANDMARK_MESSAGE && shape->style == QUO_STYLE_TEXT_STRONG
          && shape->dash != QUO_DASH_DASHED)
        length += hypotf (mark->head.x - mark->tail.x, mark->head.y - mark->tail.y);
    }
  return length;
}

static void
test_playback (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit");
  QuoTrace *trace = quo_run_trace (run);
  guint32 send = 0;

  while (quo_trace_kind (trace, send) != QUO_EVENT_SEND)
    send++;
  QuoTime from = quo_trace_time (trace, send),
          to = quo_trace_time (trace, quo_trace_peer (trace, send));

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr (QuoDiagram) diagram = fixture_diagram (views[i], run);
      double quarter = measure_flights (diagram, from + (to - from) / 4);

      g_assert_cmpfloat (quarter, >, 10);
      g_assert_cmpfloat_with_epsilon (measure_flights (diagram, (from + to) / 2), 2 * quarter, 1);
      g_assert_cmpfloat (measure_flights (diagram, quo_run_end (run)), ==, 0);
    }
}

static QuoScene *
draw_case (const char *view, const char *file)
{
  g_autofree char *path
    = g_build_filename (g_getenv ("G_TEST_SRCDIR"), "ui/diagram/figures", file, NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);

  return fixture_picture (view, run);
}

static void
test_conflict (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr (QuoScene) scene = draw_case (views[i], "lww.quorate.json");
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_cmpuint (fixture_count (text, "text (inverse|solid) .*timestamp 2.501 s"), ==, 3);
      g_assert_cmpuint (fixture_count (text, "text (inverse|solid) .*timestamp 550.5 ms"), ==, 2);
      g_assert_cmpuint (fixture_count (text, "text text-muted .*timestamp 550.5 ms"), ==, 3);
    }
}

static void
test_times (void)
{
  g_autoptr (QuoScene) scene = draw_case ("space-time", "failover.quorate.json");
  g_autoptr (GArray) symbols = picture_list (scene, QUO_LANDMARK_EVENT);
  QuoBox time = fixture_find_text (scene, "1 s"), crash = { 0 };

  quo_each (const PictureMark, symbol, symbols)
    if (g_str_has_suffix (symbol->title, ": crash"))
      crash = symbol->box;
  g_assert_cmpfloat_with_epsilon (time.x + time.width / 2, crash.x + crash.width / 2, 1);
}

static void
test_colours (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'], 'until': '1290ms',"
    " 'clients': ['alice', 'bob', 'carol'], 'script': ["
    " {'at': '100ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 'red'},"
    " {'at': '200ms', 'do': 'write', 'client': 'bob', 'key': 'x', 'value': 'blue'},"
    " {'at': '300ms', 'every': '100ms', 'do': 'read', 'client': 'carol', 'key': 'x'}]}");

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr (QuoDiagram) diagram = fixture_diagram (views[i], run);
      g_autoptr (QuoScene) scene
        = fixture_draw (diagram, &(QuoView){ .viewport.width = 8000, .viewport.height = 8000 });
      g_autoptr (GArray) arrows = picture_list (scene, QUO_LANDMARK_MESSAGE);
      guint bobs = 0, n = 0;

      quo_each (const PictureMark, arrow, arrows)
        {
          bobs = strstr (arrow->title, "bob: write") != NULL ? arrow->shape->tint : bobs;
          n += g_str_has_suffix (arrow->title, "to carol") && bobs != 0
               && arrow->shape->tint == bobs;
        }
      g_assert_cmpuint (n, ==, 10);
    }
}

static void
test_words (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'saga', 'nodes': ['agency', 'flight', 'hotel', 'car'],"
    " 'until': '300ms', 'options': {'sagas': 0, 'refusals': 0},"
    " 'script': [{'at': '20ms', 'do': 'begin', 'node': 'agency', 'refused-by': 'hotel'}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);

  for (guint width = 680; width < 900; width += 20)
    {
      g_autofree char *text
        = fixture_draw_text (diagram, &(QuoView){ .viewport.width = width,
                                                  .viewport.height = 2000,
                                                  .content.lowest = QUO_LEVEL_CONTEXT });

      g_assert_cmpuint (fixture_count (text, "text .*compensating"), >=, 2);
      g_assert_cmpuint (fixture_count (text, "text .*compen(?!sat(ing|ed|e,|ion))"), ==, 0);
    }
}

static void
test_resume (void)
{
  holds (0, "{'quorate': 1, 'protocol': 'gossip', 'nodes': ['A', 'B'], 'until': '2s', 'script': ["
            " {'at': '1ms', 'do': 'pause', 'node': 'B', 'lasts': '1500ms'},"
            " {'at': '2ms', 'do': 'update', 'node': 'A', 'key': 'x', 'value': 1}]}");
}

static void
test_recorded_values (void)
{
  g_autofree char *path
    = g_build_filename (g_getenv ("G_TEST_SRCDIR"), "../data/scenarios/experiments",
                        "postgresql-async-standby.recording.jsonl", NULL);
  g_autofree char *file = NULL;
  gsize length = 0;

  g_assert_true (g_file_get_contents (path, &file, &length, NULL));
  g_autoptr (QuoRun) run = quo_run_new_from_evidence (
    quo_evidence_read (path, file, length,
                       &(QuoEvidenceOptions){ .format = QUO_EVIDENCE_RECORDING }, NULL));
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);
  g_autofree char *text = quo_scene_to_text (scene);

  /* Two servers store two values each. */
  g_assert_cmpuint (fixture_count (text, "text .*\"x ?= ?[12]\""), ==, 4);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_saved ("/ui/diagram/notation/crowded",
                       "100036,100845,100872,101040,200002,200167,200246,201107,201187,301567",
                       holds);
  generated_add_saved ("/ui/diagram/notation/long-values", "500845,601327,914729,915685", holds);
  generated_add_saved ("/ui/diagram/notation/one-lane", "710460,710922,711783,900923", holds);
  generated_add_saved ("/ui/diagram/notation/conflict", "901456,910885", holds);
  regression_add ("/ui/diagram/notation/heartbeats-hide-no-value", "many-heartbeats", holds);
  regression_add ("/ui/diagram/notation/long-configuration", "joint-configuration", holds);
  generated_add_saved ("/ui/diagram/notation/earlier-transaction", "24000044", holds);
  generated_add_cases ("/ui/diagram/notation/agrees-with-replay", 24, 160, holds);
  g_test_add_func ("/ui/diagram/notation/arrows-grow-and-the-future-has-no-labels", test_playback);
  g_test_add_func ("/ui/diagram/notation/a-conflict-shows-its-timestamps", test_conflict);
  g_test_add_func ("/ui/diagram/notation/a-time-stands-at-its-event", test_times);
  g_test_add_func ("/ui/diagram/notation/a-read-has-the-colour-of-the-writer", test_colours);
  g_test_add_func ("/ui/diagram/notation/narrow-lanes-keep-words-whole", test_words);
  g_test_add_func ("/ui/diagram/notation/a-recorded-value-is-shown-once", test_recorded_values);
  g_test_add_func ("/ui/diagram/notation/a-value-follows-a-resume", test_resume);
  return picture_run_tests ();
}
