/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A second edit leaves the first with its message, also after saving and reopening. Messages are
 * recognized by their link, their time and their client's operation, which selectors do not use. */

#include "base/each.h"
#include "document/caption.h"
#include "document/script.h"
#include "run/index.h"
#include "run/steps.h"
#include "sim/results/misses.h"
#include "trace/flights.h"
#include "json/members.h"

#include "fixture.h"

#include <glib/gstdio.h>

#define MS QUO_MILLISECOND

#define CACHE(script)                                                                              \
  "{\"quorate\": 1, \"protocol\": \"best-effort\", \"seed\": 1, \"until\": \"1.2s\","              \
  " \"nodes\": [\"origin\", \"cache\"], \"clients\": [{\"id\": \"alice\", \"at\": \"origin\"}],"   \
  " \"network\": {\"latency\": {\"uniform\": [\"16ms\", \"24ms\"]}, \"client-latency\": \"5ms\"}," \
  " \"script\": [" script "]}"
#define WRITE(at, value) \
  "{\"at\": \"" at "\", \"do\": \"write\", \"client\": \"alice\", \"value\": " value "}"
#define UPDATE "\"message\": {\"kind\": \"UPDATE\", \"from\": \"origin\", \"to\": \"cache\""

static QuoRun *
run_of (QuoDocument *document)
{
  quo_document_wait (document);
  return quo_document_run (document);
}

static GArray *
list_flights (QuoRun *run)
{
  GArray *flights = g_array_new (FALSE, FALSE, sizeof (QuoFlight));
  QuoFlight flight;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (quo_trace_flight (quo_run_index (run), i, &flight) && flight.send == i)
      g_array_append_val (flights, flight);
  return flights;
}

/* Takes @next, which is NULL if nothing changes. */
static void
apply (QuoDocument *document, QuoScenario *next)
{
  g_autoptr (QuoScenario) own = next;

  if (own != NULL)
    quo_document_edit (document, own, "Edit", TRUE);
  quo_document_wait (document);
}

/* Takes @action. */
static void
act (QuoDocument *document, JsonObject *action)
{
  g_autoptr (JsonObject) own = action;
  g_autoptr (GError) error = NULL;

  quo_document_act (document, own, &error);
  g_assert_no_error (error);
  quo_document_wait (document);
}

static void
drag (QuoDocument *document, guint32 send, QuoTime time)
{
  apply (document, quo_script_with_arrival (quo_document_scenario (document), run_of (document),
                                            send, time, NULL, NULL));
}

static void
reopen (QuoDocument *document)
{
  g_autofree char *folder = g_dir_make_tmp ("quorate-pairs-XXXXXX", NULL);
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "sketch.quorate.json", NULL);

  g_assert_true (quo_draft_save (QUO_DRAFT (document), file, NULL));
  g_assert_true (quo_draft_open (QUO_DRAFT (document), &quo_scenario_content, file, NULL));
  quo_document_wait (document);
  g_file_delete (file, NULL, NULL);
  g_rmdir (folder);
}

/* Returns the argument of the operation that led to @flight, or "". */
static const char *
argument_of (QuoRun *run, const QuoFlight *flight)
{
  QuoTraceCall call;

  return quo_trace_call (quo_run_index (run), flight->operation, &call)
           ? quo_trace_name (quo_run_trace (run), call.argument)
           : "";
}

static QuoFlight
update_of (QuoDocument *document, const char *value)
{
  g_autoptr (GArray) flights = list_flights (run_of (document));

  quo_each (const QuoFlight, flight, flights)
    if (flight->to == 1 && g_str_equal (argument_of (run_of (document), flight), value))
      return *flight;
  g_assert_not_reached ();
}

static gboolean
is_marked (QuoRun *run, const char *id)
{
  g_autoptr (GArray) misses = quo_sim_misses (quo_run_sim (run));

  quo_each (const QuoMiss, miss, misses)
    if (miss->reason == QUO_MISS_NO_MESSAGE
        && g_str_equal (quo_scenario_action_id (quo_run_scenario (run), miss->index), id))
      return TRUE;
  return FALSE;
}

static void
a_drop_of_version_0_4_stays (void)
{
  g_autoptr (QuoDocument) document = document_of (CACHE (
    WRITE ("20ms", "1") "," WRITE ("70ms", "2") ", {\"at\": \"75ms\", \"do\": \"drop\", " UPDATE
                                                "}}"));

  drag (document, update_of (document, "1").send, 85 * MS);
  reopen (document);
  g_assert_cmpint (update_of (document, "1").arrived, ==, 85 * MS);
  g_assert_cmpint (update_of (document, "2").fate, ==, QUO_FLIGHT_LOST);
}

static void
an_arrival_of_version_0_4_stays (void)
{
  g_autoptr (QuoDocument) document = document_of (
    CACHE (WRITE ("70ms", "2") ", {\"at\": \"70ms\", \"do\": \"delay\", \"by\": \"30ms\", " UPDATE
                               ", \"triggered-at\": \"70ms\"}}"));
  QuoTime drawn = update_of (document, "2").arrived;

  act (document, action_of (WRITE ("20ms", "1")));
  g_assert_cmpint (update_of (document, "2").arrived, ==, drawn);
}

static void
simultaneous_actions_keep_their_own_edits (void)
{
  g_autoptr (QuoDocument) document
    = document_of (CACHE (WRITE ("20ms", "1") "," WRITE ("20ms", "2") "," WRITE ("20ms", "3")));
  g_autoptr (JsonObject) later = action_of (WRITE ("300ms", "2"));
  QuoFlight update = update_of (document, "2");

  act (document, quo_message_action (run_of (document), update.send, "drop", update.ended));
  apply (document,
         quo_script_without_action (quo_document_scenario (document), run_of (document), 0));
  g_assert_cmpint (update_of (document, "2").fate, ==, QUO_FLIGHT_LOST);
  g_assert_true (quo_document_change_action (document, 0, later, NULL));
  g_assert_cmpint (update_of (document, "2").fate, ==, QUO_FLIGHT_LOST);
  apply (document, quo_scenario_with_name (quo_document_scenario (document), 2, "ann", NULL));
  g_assert_cmpint (update_of (document, "2").fate, ==, QUO_FLIGHT_LOST);
  g_assert_true (quo_document_switch_action (document, 0));
  g_assert_true (is_marked (run_of (document), "drop"));
  g_assert_cmpint (update_of (document, "3").fate, ==, QUO_FLIGHT_DELIVERED);
}

static void
a_duplicate_survives_a_drag (void)
{
  g_autoptr (QuoDocument) document = document_of (CACHE (WRITE ("20ms", "1")));
  guint n_copies = 0;
  QuoFlight flight;

  act (document, quo_message_action (run_of (document), update_of (document, "1").send, "duplicate",
                                     35 * MS));
  drag (document, update_of (document, "1").send, 30 * MS);
  for (guint32 i = 0; i < quo_run_n_events (run_of (document)); i++)
    if (quo_trace_flight (quo_run_index (run_of (document)), i, &flight) && flight.is_copy)
      n_copies++;
  g_assert_cmpuint (n_copies, ==, 1);
  g_assert_cmpint (update_of (document, "1").arrived, ==, 30 * MS);
}

typedef struct
{
  QuoDocument *document;
  GRand *rand;
  const char *id;   /* of the first edit; the second never adds such an action */
  QuoTime arrival;  /* that it has drawn, or -1 */
  QuoFlight flight; /* its message */
  gboolean has_moved_action;
} EditPair;

static guint
pick (EditPair *self, guint n)
{
  return (guint) g_rand_int_range (self->rand, 0, (int) n);
}

static gboolean
is_alike (const QuoFlight *one, const QuoFlight *other)
{
  return one->message == other->message && one->from == other->from && one->to == other->to;
}

static void
edit_first (EditPair *self, guint seed)
{
  static const char *const ids[] = { "drop", "hold", "duplicate", "delay", "deliver" };
  g_autoptr (GArray) flights = list_flights (run_of (self->document));

  do
    self->flight = g_array_index (flights, QuoFlight, pick (self, flights->len));
  while (self->flight.fate != QUO_FLIGHT_DELIVERED || self->flight.arrived == self->flight.sent);

  QuoTime midway = (self->flight.sent + self->flight.arrived) / 2 + 1;

  self->id = ids[seed % G_N_ELEMENTS (ids)];
  if (g_str_equal (self->id, "delay"))
    self->arrival = self->flight.arrived + 31 * MS + 1;
  if (g_str_equal (self->id, "deliver"))
    self->arrival = midway;
  if (self->arrival >= 0)
    {
      drag (self->document, self->flight.send, self->arrival);
      return;
    }
  act (self->document, quo_message_action (run_of (self->document), self->flight.send, self->id,
                                           pick (self, 2) == 0 ? self->flight.sent : midway));
}

/* Edits a message that is sent before that of the first edit. */
static gboolean
edit_message (EditPair *self)
{
  QuoRun *run = run_of (self->document);
  g_autoptr (GArray) flights = list_flights (run);
  guint n = 0;

  while (g_array_index (flights, QuoFlight, n).sent < self->flight.sent)
    n++;
  if (n == 0)
    return FALSE;

  const QuoFlight *other = &g_array_index (flights, QuoFlight, pick (self, n));
  QuoTime earlier = other->sent + MS / 2,
          later = MIN (other->ended, QUO_TIME_MAX) + (1 + pick (self, 90)) * MS;
  gboolean is_later = self->arrival >= 0 ? g_str_equal (self->id, "deliver") : pick (self, 2) == 0;

  if (pick (self, 3) == 0 || other->fate != QUO_FLIGHT_DELIVERED)
    act (self->document,
         quo_message_action (run, other->send,
                             g_str_equal (self->id, "drop") ? "duplicate" : "drop", other->sent));
  else
    drag (self->document, other->send, is_later ? later : earlier);
  return TRUE;
}

/* Moves an action, or adds a copy of it at an earlier time. */
static void
edit_action (EditPair *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  guint nth = pick (self, quo_scenario_n_actions (scenario));
  g_autoptr (JsonObject) action = quo_scenario_action_json (scenario, nth);
  g_autofree char *earlier = quo_time_format (quo_scenario_action_time (scenario, nth) / 3);

  self->has_moved_action = json_object_has_member (action, "message") || pick (self, 2) == 0;
  if (self->has_moved_action)
    {
      apply (self->document, quo_script_with_shift (scenario, run_of (self->document), nth,
                                                    ((QuoTime) pick (self, 60) - 20) * MS, NULL));
      return;
    }
  json_object_set_string_member (action, "at", earlier);
  if (g_str_equal (quo_scenario_action_id (scenario, nth), "write"))
    json_object_set_int_member (action, "value", 77);
  act (self->document, g_steal_pointer (&action));
}

/* Whether the first edit has affected @flight. */
static gboolean
is_hit (EditPair *self, const QuoFlight *flight)
{
  QuoRun *run = run_of (self->document);
  QuoScenario *scenario = quo_run_scenario (run);
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);
  QuoEvent action;

  for (guint i = 0; i < n; i++)
    if ((faults[i]->kind & QUO_FAULTS_OF_MESSAGE) != 0 && faults[i]->send == flight->send)
      {
        quo_trace_read (quo_run_trace (run), faults[i]->action, &action);
        if (g_str_equal (quo_scenario_action_id (scenario, action.what), self->id))
          return TRUE;
      }
  if (!g_str_equal (self->id, "deliver"))
    return flight->arrived == self->arrival;
  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    if (g_str_equal (quo_scenario_action_id (scenario, i), "deliver"))
      return flight->arrived == MAX (quo_scenario_action_time (scenario, i), flight->sent);
  return FALSE;
}

/* Returns what is wrong with the first edit, or NULL. */
static const char *
find_fault (EditPair *self, const char *argument)
{
  QuoRun *run = run_of (self->document);
  g_autoptr (GArray) flights = list_flights (run);
  const QuoFlight *hit = NULL;
  gboolean is_unchanged = FALSE;

  quo_each (const QuoFlight, flight, flights)
    if (is_alike (flight, &self->flight))
      {
        is_unchanged
          |= flight->sent == self->flight.sent && g_str_equal (argument_of (run, flight), argument);
        if (is_hit (self, flight))
          hit = flight;
      }
  if (is_unchanged && (hit == NULL || hit->sent != self->flight.sent))
    return hit == NULL ? "it has lost a message that is still sent"
                       : "it has moved to another time";
  if (hit == NULL)
    return is_marked (run, self->id) ? NULL : "it has no message, and is not marked";
  if (*argument != '\0' && hit->operation != QUO_NO_EVENT
      && !g_str_equal (argument_of (run, hit), argument))
    return "it has moved to another operation";
  if (!self->has_moved_action && self->arrival >= hit->sent && hit->arrived != self->arrival)
    return "its arrival has moved";
  return NULL;
}

static void
check_pair (const char *name, const char *text, guint seed)
{
  g_autoptr (QuoDocument) document = document_of (text);
  g_autoptr (QuoRun) first = quo_run_ref (run_of (document));
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed ^ g_str_hash (name));
  EditPair pair = { document, rand, .arrival = -1 };

  edit_first (&pair, seed);
  g_assert_false (is_marked (run_of (document), pair.id));
  reopen (document);
  if (pick (&pair, 3) == 0 || !edit_message (&pair))
    edit_action (&pair);

  const char *fault = find_fault (&pair, argument_of (first, &pair.flight));
  g_autofree char *script = quo_scenario_value_json (quo_document_scenario (document), "/script");

  if (fault == NULL)
    return;
  g_test_message ("%s, seed %u, %s: %s: %s", name, seed, pair.id, fault,
                  g_strdelimit (script, "\n", ' '));
  g_test_fail ();
}

/* Returns the message of the current run that is sent like @flight, and at the same time. */
static QuoFlight
find_again (QuoDocument *document, const QuoFlight *flight)
{
  g_autoptr (GArray) flights = list_flights (run_of (document));

  quo_each (const QuoFlight, other, flights)
    if (is_alike (other, flight) && other->sent == flight->sent)
      return *other;
  g_assert_not_reached ();
}

/* Drags an arrowhead in either direction, and then delays or holds the same message. */
static void
check_same_message (const char *name, const char *text, guint seed)
{
  g_autoptr (QuoDocument) document = document_of (text);
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed ^ g_str_hash (name));
  EditPair pair = { document, rand, .arrival = -1 };
  gboolean is_delay = seed % 4 < 2;

  g_test_message ("%s, seed %u", name, seed);
  edit_first (&pair, 3 + seed % 2);
  reopen (document);

  QuoFlight flight = find_again (document, &pair.flight);
  JsonObject *action
    = quo_message_action (run_of (document), flight.send, is_delay ? "delay" : "hold", flight.sent);

  if (is_delay)
    json_object_set_string_member (action, "by", "7ms");
  act (document, action);
  g_assert_cmpint (find_again (document, &flight).arrived, ==,
                   is_delay ? flight.arrived + 7 * MS : QUO_TIME_NEVER);
}

static void
add_caption (QuoDocument *document, const QuoFlight *flight)
{
  quo_document_set_time (document, flight->ended);
  quo_document_select (document, quo_thing_id (QUO_THING_EVENT, flight->send));

  g_autoptr (QuoJson) step = quo_caption_new (document, "sequence");

  quo_json_replace (&step, "text", quo_json_new_string ("Here."));
  g_assert_true (quo_document_set_caption (document, -1, step, NULL));
  quo_document_wait (document);
  reopen (document);
}

static QuoTime
caption_time (QuoDocument *document)
{
  return quo_run_step_place (run_of (document), 0);
}

/* Adds a caption to a message of an operation, and then moves or copies an action. */
static void
check_caption (const char *name, const char *text, guint seed)
{
  g_autoptr (QuoDocument) document = document_of (text);
  g_autoptr (QuoRun) first = quo_run_ref (run_of (document));
  g_autoptr (GArray) before = list_flights (first);
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed ^ g_str_hash (name));
  EditPair pair = { document, rand };
  guint n = 0;

  quo_each (const QuoFlight, flight, before)
    if (*argument_of (first, flight) != '\0' && pick (&pair, ++n) == 0)
      pair.flight = *flight;
  if (n == 0)
    return;
  g_test_message ("%s, seed %u", name, seed);
  add_caption (document, &pair.flight);
  edit_action (&pair);

  g_autoptr (GArray) after = list_flights (run_of (document));
  gboolean is_sent = FALSE, has_caption = FALSE;

  quo_each (const QuoFlight, flight, after)
    if (is_alike (flight, &pair.flight)
        && g_str_equal (argument_of (run_of (document), flight), argument_of (first, &pair.flight)))
      {
        is_sent = TRUE;
        has_caption
          |= caption_time (document) == MIN (flight->ended, quo_run_end (run_of (document)));
      }
  g_assert_cmpint (has_caption, ==, is_sent);
}

static void
a_caption_follows_its_action (void)
{
  g_autoptr (QuoDocument) document
    = document_of (CACHE (WRITE ("20ms", "1") "," WRITE ("70ms", "2")));
  QuoFlight update = update_of (document, "1");

  add_caption (document, &update);

  g_autoptr (QuoScenario) saved = quo_scenario_ref (quo_document_scenario (document));

  apply (document, quo_scenario_with_value (saved, "/script/0/at", "30ms", NULL));
  g_assert_cmpint (caption_time (document), ==, update_of (document, "1").arrived);
  apply (document, quo_script_with_shift (saved, NULL, 0, 200 * MS, NULL));
  apply (document, quo_scenario_with_name (quo_document_scenario (document), 2, "ann", NULL));
  g_assert_cmpint (caption_time (document), ==, update_of (document, "1").arrived);
  apply (document, quo_script_without_action (saved, NULL, 0));
  reopen (document);
  g_assert_cmpint (caption_time (document), ==, QUO_TIME_NEVER);
}

static void
check_starters (void (*check) (const char *name, const char *text, guint seed), guint n_seeds)
{
  g_autofree char *folder = g_test_build_filename (G_TEST_DIST, "..", "data", "starters", NULL);
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);

  for (const char *name = g_dir_read_name (dir); name != NULL; name = g_dir_read_name (dir))
    {
      g_autofree char *path = g_build_filename (folder, name, NULL), *text = NULL;

      g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
      for (guint seed = 0; seed < n_seeds; seed++)
        check (name, text, seed);
    }
}

static void
a_second_edit_keeps_the_first (void)
{
  check_starters (check_pair, g_strcmp0 (g_getenv ("QUORATE_FULL"), "1") == 0 ? 25 : 5);
}

static void
a_dragged_message_can_be_postponed (void)
{
  check_starters (check_same_message, 4);
}

static void
a_caption_stays_with_its_message (void)
{
  check_starters (check_caption, 4);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/document/edit-pairs/" name, func)
  ADD ("a-drop-of-version-0.4-stays", a_drop_of_version_0_4_stays);
  ADD ("an-arrival-of-version-0.4-stays", an_arrival_of_version_0_4_stays);
  ADD ("simultaneous-actions-keep-their-own-edits", simultaneous_actions_keep_their_own_edits);
  ADD ("a-duplicate-survives-a-drag", a_duplicate_survives_a_drag);
  ADD ("a-second-edit-keeps-the-first", a_second_edit_keeps_the_first);
  ADD ("a-dragged-message-can-be-postponed", a_dragged_message_can_be_postponed);
  ADD ("a-caption-follows-its-action", a_caption_follows_its_action);
  ADD ("a-caption-stays-with-its-message", a_caption_stays_with_its_message);
  return g_test_run ();
}
