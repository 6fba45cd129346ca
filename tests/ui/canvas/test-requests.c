/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adds the requests of clients to a new sketch. */

#include "common/document.h"
#include "fixture.h"

#include "document/selected-action.h"
#include "trace/scan.h"

/* The participants of the starter "last-writer-wins". */
enum
{
  NODE_A,
  NODE_B,
  ALICE,
  BOB
};

static QuoScenario *
scenario_of (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  return quo_document_scenario (fixture->document);
}

static void
wait_for_edit (Fixture *fixture)
{
  wait_until (quo_document_undo_name (fixture->document) != NULL);
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->canvas);
  g_assert_null (quo_canvas_view (fixture->canvas)->interaction.frozen);
}

/* Opens what "quorate-cli new" prints. */
static QuoCanvas *
open_sketch (Fixture *fixture, const char *name, const char *view)
{
  const char *argv[] = { g_getenv ("QUORATE_CLI"), "new", name, NULL };
  g_autofree char *text = NULL;

  g_assert_true (g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_LEAVE_DESCRIPTORS_OPEN, NULL,
                               NULL, &text, NULL, NULL, NULL));
  starter_open_text (fixture, name, text);
  starter_check_unchanged (fixture);
  return starter_view (fixture, view);
}

/* Returns the first message from @from to @to that is sent at @time or later. */
static QuoEvent
find_message (Fixture *fixture, guint from, guint to, QuoTime time)
{
  quo_each_event (send, starter_trace (fixture), QUO_EVENT_SEND, 0, QUO_NO_EVENT)
    if (send.node == from && send.to == to && send.time >= time)
      return send;
  g_error ("No message goes from %u to %u", from, to);
}

/* The request goes to the other replica than the client's own. */
static void
assert_request (Fixture *fixture, QuoTime time, QuoOpKind kind)
{
  QuoEvent request = find_message (fixture, ALICE, NODE_B, 0);

  g_assert_cmpint (request.time, ==, time);
  g_assert_cmpint (request.values[0], ==, kind);
  g_assert_cmpuint (quo_document_selected_event (fixture->document), ==, request.cause);
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, 4);
  starter_check_edits (fixture, 1);
}

static void
keys_send_a_request (Fixture *fixture, gconstpointer data)
{
  open_sketch (fixture, "last-writer-wins", "sequence");
  for (guint writes = 0; writes < 2; writes++)
    {
      quo_document_set_time (fixture->document, 80 * MS);
      quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, ALICE));
      hands_press (fixture->canvas, writes ? "shift+s Right Return" : "s Right Return");
      wait_for_edit (fixture);
      assert_request (fixture, 80 * MS, writes ? QUO_OP_WRITE : QUO_OP_READ);
    }
}

/* A client stays with the node that answered last, so a new request could redirect a later one. */
static void
a_new_request_leaves_later_ones_at_their_node (Fixture *fixture, gconstpointer data)
{
  open_sketch (fixture, "last-writer-wins", "sequence");
  quo_document_set_time (fixture->document, 80 * MS);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, ALICE));
  hands_press (fixture->canvas, "s Right Return");
  wait_for_edit (fixture);
  g_assert_cmpint (find_message (fixture, ALICE, NODE_B, 0).time, ==, 80 * MS);
  g_assert_cmpint (find_message (fixture, ALICE, NODE_A, 80 * MS).time, ==, 200 * MS);
}

static void
a_drawn_request_says_that_it_is_cut_off (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "cut-off",
                     "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\", \"B\"],"
                     " \"until\": \"200ms\", \"clients\": [\"alice\"], \"script\": ["
                     "{\"at\": \"10ms\", \"do\": \"read\", \"client\": \"alice\", \"key\": \"x\"},"
                     "{\"at\": \"1ms\", \"do\": \"isolate\", \"node\": \"B\"}]}");
  starter_view (fixture, "sequence");
  quo_document_set_time (fixture->document, 5 * MS);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, ALICE));
  hands_press (fixture->canvas, "s Right");

  g_autoptr (QuoScene) overlay = quo_canvas_gesture_scene (fixture->canvas);
  g_autofree char *drawn = quo_scene_to_text (overlay);

  g_assert_nonnull (strstr (drawn, "cannot reach B"));
  hands_press (fixture->canvas, "Escape");
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "keys-send-a-request", keys_send_a_request },
    { "a-drawn-request-says-that-it-is-cut-off", a_drawn_request_says_that_it_is_cut_off },
    { "a-new-request-leaves-later-ones-at-their-node",
      a_new_request_leaves_later_ones_at_their_node },
  };

  return run_claims (argc, argv, "/ui/canvas/requests/", claims, G_N_ELEMENTS (claims));
}
