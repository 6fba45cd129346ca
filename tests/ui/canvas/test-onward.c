/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A run that is played on, with its diagram and its sentences. */

#include "fixture.h"

#include "base/each.h"
#include "common/document.h"
#include "common/generated.h"
#include "diagram/pages/registry.h"
#include "document/fit.h"
#include "document/onward.h"
#include "presenter/verdict-state.h"
#include "scenario/automatic-until.h"
#include "scene/words.h"
#include "trace/notes.h"

#define FRAME_US 50000

/* The head of an arrow may move by less, px, because a band behind it has another width. */
#define JUMP_MIN 3

typedef struct
{
  Fixture *fixture;
  QuoDocument *document;
  QuoPlayer *player;
  QuoEditReview *review;
  QuoVerdictState *verdict;
  gint64 now_us;
} Stage;

static QuoReviewExtent
review_all (gpointer unused)
{
  return QUO_REVIEW_ENDING;
}

static Stage
stage_new (Fixture *fixture)
{
  Stage self = { fixture, fixture->document, quo_player_new (fixture->document) };

  self.review = quo_edit_review_new (self.document, self.player, review_all, NULL);
  self.verdict = quo_verdict_state_new (self.document, self.player, self.review);
  quo_verdict_state_set_surroundings (self.verdict, (QuoBarSurroundings){ .may_go_on = TRUE });
  quo_player_set_tempo (self.player, 1);
  return self;
}

static void
stage_clear (Stage *self)
{
  g_object_unref (self->verdict);
  g_object_run_dispose (G_OBJECT (self->review));
  g_object_unref (self->review);
  g_object_unref (self->player);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Stage, stage_clear)

static void
open_raft (Fixture *fixture)
{
  g_autofree char *path = quo_starter_path ("start/raft");
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_starter (path, NULL);
  g_autofree char *text = quo_scenario_to_json (scenario);

  starter_open_text (fixture, "raft", text);
}

static void
show_frame (Stage *self)
{
  self->now_us += FRAME_US;
  quo_player_frame (self->player, self->now_us);
}

static void
play_until (Stage *self, QuoTime time)
{
  while (quo_document_time (self->document) < time)
    {
      g_assert_true (quo_player_is_playing (self->player));
      show_frame (self);
      quo_document_wait (self->document);
    }
}

static void
pause_and_wait (Stage *self)
{
  quo_player_pause (self->player);
  quo_document_wait_for_verdicts (self->document);
  wait_until (!quo_edit_review_is_under_way (self->review));
}

static QuoTime
get_until (Stage *self)
{
  return quo_scenario_until (quo_document_scenario (self->document));
}

static const char *
get_part (Stage *self, QuoBarPart part)
{
  return quo_verdict_state_content (self->verdict)->text.parts[part];
}

static void
test_one_step (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  g_auto (Stage) stage = stage_new (fixture);

  quo_player_play_on (stage.player);
  play_until (&stage, 2 * QUO_SECOND);

  QuoTime watched = quo_document_time (stage.document);

  g_assert_cmpint (quo_document_timeline_end (stage.document), ==, watched);
  g_assert_true (g_str_has_prefix (get_part (&stage, QUO_BAR_MOMENT), "Time goes on."));
  pause_and_wait (&stage);
  g_assert_cmpint (get_until (&stage), ==, (watched + MS - 1) / MS * MS);
  g_assert_cmpint (quo_document_time (stage.document), ==, get_until (&stage));
  g_assert_nonnull (get_part (&stage, QUO_BAR_HEADLINE));
  g_assert_null (get_part (&stage, QUO_BAR_CONTRAST));
  g_assert_false (quo_document_is_modified (stage.document));
  g_assert_cmpstr (quo_document_undo_name (stage.document), ==, "Play On");
  quo_document_undo (stage.document);
  quo_document_wait (stage.document);
  g_assert_cmpint (get_until (&stage), ==, 600 * MS);
  g_assert_null (quo_document_undo_name (stage.document));
  g_assert_false (quo_document_has_gone_on (stage.document));
}

static void
test_faults (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  g_auto (Stage) stage = stage_new (fixture);
  g_autoptr (GString) said = g_string_new (NULL);

  quo_player_play_on (stage.player);
  play_until (&stage, 700 * MS + 1);

  QuoTime time = quo_document_time (stage.document);

  fixture_act (fixture, "{\"do\": \"isolate\", \"node\": \"C\"}");
  show_frame (&stage);
  g_assert_cmpint (quo_document_time (stage.document), ==, time);
  g_assert_cmpint (quo_scenario_action_time (quo_document_scenario (stage.document), 2), ==,
                   (time / MS + 1) * MS);
  while (quo_document_time (stage.document) < 1500 * MS)
    {
      quo_document_wait (stage.document);
      g_assert_cmpint (quo_document_time (stage.document), >=, time);
      g_assert_true (quo_document_omits_future (stage.document));
      g_assert_null (get_part (&stage, QUO_BAR_HEADLINE));
      g_string_append (said, get_part (&stage, QUO_BAR_MOMENT));
      show_frame (&stage);
    }
  g_assert_true (
    g_pattern_match_simple ("*C is isolated*C starts an election*term 2*term 3*", said->str));
  quo_document_undo (stage.document);
  g_assert_false (quo_player_is_playing (stage.player));
  g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (stage.document)), ==, 2);
  g_assert_cmpint (quo_scenario_until (quo_document_scenario (stage.document)), ==,
                   (time + MS - 1) / MS * MS);
}

static guint
count_candidacies (Stage *self, QuoTime from)
{
  QuoTrace *trace = starter_trace (self->fixture);
  guint n = 0;

  for (guint32 i = quo_trace_find (trace, from); i < quo_trace_length (trace); i++)
    n += quo_trace_kind (trace, i) == QUO_EVENT_NOTE
         && quo_trace_note (trace, i, NULL) == QUO_MEANS_CANDIDATE;
  return n;
}

static void
test_automatic_duration (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  g_auto (Stage) stage = stage_new (fixture);

  quo_player_play_on (stage.player);
  play_until (&stage, 2 * QUO_SECOND);
  pause_and_wait (&stage);

  QuoTime watched = get_until (&stage);

  fixture_act (fixture,
               "{\"at\": \"500ms\", \"do\": \"read\", \"client\": \"alice\", \"key\": \"x\"}");
  pause_and_wait (&stage);
  g_assert_cmpint (get_until (&stage), ==, watched);
  fixture_act (fixture, "{\"do\": \"isolate\", \"node\": \"B\"}");
  pause_and_wait (&stage);
  g_assert_true (quo_scenario_has_automatic_until (quo_document_scenario (stage.document)));
  g_assert_cmpuint (count_candidacies (&stage, watched), >=, 1);
}

static void
test_too_late (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  g_auto (Stage) stage = stage_new (fixture);

  fixture_act (fixture, "{\"do\": \"crash\", \"node\": \"B\"}");
  pause_and_wait (&stage);
  g_assert_true (g_str_has_suffix (get_part (&stage, QUO_BAR_CONTRAST), "Press Play to go on."));
}

static void
test_step_on (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  g_auto (Stage) stage = stage_new (fixture);

  for (guint i = 0; i < 3; i++)
    {
      guint32 n_events = quo_trace_length (starter_trace (fixture));

      quo_document_step_on (stage.document);
      quo_document_wait (stage.document);
      g_assert_cmpuint (quo_trace_length (starter_trace (fixture)), >, n_events);
      g_assert_cmpint (quo_document_time (stage.document), ==, get_until (&stage));
    }
  quo_document_undo (stage.document);
  g_assert_cmpint (get_until (&stage), ==, 600 * MS);
}

static void
test_conclusion (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  g_auto (Stage) stage = stage_new (fixture);
  g_autoptr (QuoScenario) concluded
    = quo_scenario_with_value (quo_document_scenario (stage.document), "/conclusion", "A leads.",
                               NULL);

  quo_document_edit (stage.document, concluded, "Conclude", FALSE);
  quo_player_play_on (stage.player);
  g_assert_cmpint (quo_document_time (stage.document), ==, 0);
  g_assert_cmpint (get_until (&stage), ==, 600 * MS);
}

static void
test_reduced_motion (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  g_auto (Stage) stage = stage_new (fixture);
  QuoTrace *trace = starter_trace (fixture);
  guint n_frames = 0;

  quo_player_set_animated (stage.player, FALSE);
  quo_player_replay (stage.player);
  g_assert_false (quo_canvas_view (fixture->canvas)->interaction.is_moving);
  for (; quo_player_is_playing (stage.player); show_frame (&stage), n_frames++)
    {
      QuoTime time = quo_document_time (stage.document);

      g_assert_cmpint (quo_trace_time (trace, quo_trace_find (trace, time) - 1), ==, time);
    }
  /* Its six sentences still get their time. */
  g_assert_cmpuint (n_frames, >, 6 * G_USEC_PER_SEC / FRAME_US);
}

/* Returns the places of the arrows that have ended by the playhead, by their sends. */
static GHashTable *
list_arrows (Stage *self)
{
  QuoScene *scene = quo_canvas_scene (self->fixture->canvas);
  const QuoViewport *port = &quo_canvas_view (self->fixture->canvas)->viewport;
  QuoTrace *trace = quo_canvas_trace (self->fixture->canvas);
  guint32 n_past = quo_trace_find (trace, quo_document_time (self->document));
  GHashTable *arrows = g_hash_table_new_full (NULL, NULL, NULL, g_free);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint32 send = (guint32) quo_thing_index (quo_scene_get_id (scene, i));
      QuoPoint from, to;

      if (quo_scene_get_landmark (scene, i) == QUO_LANDMARK_MESSAGE
          && quo_scene_get_id (scene, i) != 0 && quo_trace_peer (trace, send) < n_past
          && quo_scene_get_ends (scene, i, &from, &to)
          && !g_hash_table_contains (arrows, GUINT_TO_POINTER (send)) && to.x > 0
          && to.x < port->width && to.y > 0 && to.y < port->height)
        g_hash_table_insert (arrows, GUINT_TO_POINTER (send), g_memdup2 (&to, sizeof to));
    }
  return arrows;
}

/* Returns how many of the arrows @before are gone, or have moved. Only a longer run may show that a
 * message is routine. */
static guint
count_jumps (Stage *self, GHashTable *before)
{
  g_autoptr (GHashTable) after = list_arrows (self);
  QuoRelevance *levels = quo_run_relevance (quo_document_run (self->document));
  GHashTableIter iter;
  gpointer send = NULL, value = NULL;
  guint n = 0;

  g_hash_table_iter_init (&iter, before);
  while (g_hash_table_iter_next (&iter, &send, &value))
    {
      const QuoPoint *old = value, *now = g_hash_table_lookup (after, send);

      if (now == NULL && quo_relevance_level (levels, GPOINTER_TO_UINT (send)) == QUO_LEVEL_ROUTINE)
        continue;
      if (now == NULL)
        g_test_message ("the arrow of event %u is gone", GPOINTER_TO_UINT (send));
      else if (hypotf (now->x - old->x, now->y - old->y) > JUMP_MIN)
        g_test_message ("the arrow of event %u has moved by %.0f, %.0f", GPOINTER_TO_UINT (send),
                        now->x - old->x, now->y - old->y);
      else
        continue;
      n++;
    }
  return n;
}

/* Only Figure needs a thread. Its previous picture and the time then stand still. */
static void
check_picture_stays (QuoCanvas *canvas)
{
  if (!quo_canvas_is_laying_out (canvas))
    return;
  g_assert_true (quo_diagram_class_tells_story (quo_canvas_diagram_class (canvas)));
  g_assert_true (quo_canvas_keeps_picture (canvas) && quo_canvas_holds_time (canvas));
  quo_canvas_await_layout (canvas);
}

/* Plays on until the run has been extended @n times, or has ended. */
static void
check_extensions (Stage *self, guint n)
{
  quo_player_play_on (self->player);
  while (n > 0 && quo_document_is_going_on (self->document))
    {
      g_autoptr (QuoRun) shorter = quo_run_ref (quo_document_run (self->document));

      show_frame (self);
      if (!quo_document_is_running (self->document) || !quo_player_is_playing (self->player))
        continue;
      /* The page may be turning. */
      quo_canvas_tick (self->fixture->canvas, g_get_monotonic_time () + G_USEC_PER_SEC);

      g_autoptr (GHashTable) arrows = list_arrows (self);

      quo_document_wait (self->document);
      check_picture_stays (self->fixture->canvas);
      g_assert_nonnull (get_part (self, QUO_BAR_MOMENT));
      /* Figure chooses the messages that its new verdict is about. */
      if (!quo_diagram_class_tells_story (quo_canvas_diagram_class (self->fixture->canvas)))
        g_assert_cmpuint (count_jumps (self, arrows), ==, 0);

      QuoTrace *old = quo_run_trace (shorter), *trace = starter_trace (self->fixture);

      g_assert_cmpuint (quo_trace_find (trace, quo_run_end (shorter)), ==, quo_trace_length (old));
      for (guint32 i = 0; i < quo_trace_length (old); i++)
        g_assert_true (quo_trace_time (old, i) == quo_trace_time (trace, i)
                       && quo_trace_kind (old, i) == quo_trace_kind (trace, i)
                       && quo_trace_node (old, i) == quo_trace_node (trace, i));
      n--;
    }
}

static void
check_scrubbing (Stage *self)
{
  QuoTime end = quo_document_timeline_end (self->document);

  g_assert_true (quo_verdict_state_content (self->verdict)->has_headline);
  for (guint i = 3; i-- > 0;)
    {
      quo_document_set_time (self->document, end / 3 * i);
      g_assert_null (get_part (self, QUO_BAR_HEADLINE));
      g_assert_null (quo_verdict_state_content (self->verdict)->sign);
    }
  quo_document_set_time (self->document, end);
  g_assert_true (quo_verdict_state_content (self->verdict)->has_headline);
}

static void
lives_on (guint seed, const char *scenario)
{
  static const char *const views[] = { "sequence", "space-time", "figure" };
  Fixture fixture;

  set_up (&fixture, NULL);
  fixture.animates = TRUE;
  starter_open_text (&fixture, "generated", scenario);
  quo_canvas_set_folded (fixture.canvas, TRUE);
  starter_view (&fixture, views[seed % G_N_ELEMENTS (views)]);

  Stage stage = stage_new (&fixture);

  quo_player_set_tempo (stage.player, 20);
  if (quo_document_can_go_on (stage.document))
    check_extensions (&stage, 2);
  pause_and_wait (&stage);
  check_scrubbing (&stage);
  g_free (starter_save (&fixture));
  starter_check_digest (&fixture);
  stage_clear (&stage);
  tear_down (&fixture, NULL);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "pause-ends-the-run-in-one-undo-step", test_one_step },
    { "a-fault-is-added-without-a-replay", test_faults },
    { "an-automatic-duration-keeps-what-was-watched", test_automatic_duration },
    { "a-fault-without-a-consequence-points-to-play", test_too_late },
    { "step-forward-goes-to-the-next-event", test_step_on },
    { "a-run-with-a-conclusion-replays", test_conclusion },
    { "reduced-motion-shows-only-events", test_reduced_motion },
  };

  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  for (guint i = 0; i < G_N_ELEMENTS (claims); i++)
    {
      g_autofree char *path = g_strconcat ("/ui/canvas/onward/", claims[i].claim, NULL);

      g_test_add (path, Fixture, NULL, set_up, claims[i].test, tear_down);
    }
  generated_add_cases ("/ui/canvas/onward/generated", 6, 100, lives_on);
  return g_test_run ();
}
