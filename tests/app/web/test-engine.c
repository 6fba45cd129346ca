/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The page's engine without a browser. tests/web has the tests with one. */

#include "browser.h"
#include "scenario/link.h"
#include "scenario/starter.h"

#include <string.h>

#define SEED        112
#define N_INPUTS    80
#define N_TURNS_MAX 6000
#define TURN_US     10000
#define PANE_WIDTH  700
#define PANE_HEIGHT 500

static void
press (Browser *browser, const char *key)
{
  browser_send (browser, "{`do`: `key`, `pane`: 0, `key`: `%s`}", key);
}

static void
assert_listed (Browser *browser, const char *region, const char *words)
{
  g_autofree char *labels = browser_read (browser, region);

  if (strstr (labels, words) == NULL)
    g_error ("“%s” lacks “%s”", labels, words);
}

static void
an_edit_is_undone (void)
{
  g_autoptr (Browser) browser = browser_new ("start/two-phase-commit");

  assert_listed (browser, "sentences", "T1 committed at C, P1 and P2");
  browser_activate (browser, "bar.show-me", "");
  assert_listed (browser, "sentences", "P1 and P2 have been in doubt");
  g_assert_true (g_str_has_prefix (browser_part (browser, "link"),
                                   "link2=scenario&starter=start/two-phase-commit&data="));
  browser_activate (browser, "page.undo", "");
  g_assert_cmpstr (browser_part (browser, "link"), ==, "start/two-phase-commit");
}

static void
an_empty_page_has_a_hint (void)
{
  static const char *const hints[QUO_N_LEADING_STARTERS]
    = { "Click a client’s +", "Play the run.", "Drag a node’s +", "choose Update" };

  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    {
      const char *name = quo_starter_get (i)->empty_page;
      g_autoptr (Browser) browser = browser_new (name);
      g_autofree char *sentences = browser_read (browser, "sentences");

      assert_listed (browser, "sentences", hints[i]);
      g_assert_null (strstr (sentences, "Inconclusive"));
      assert_listed (browser, "transport", "Play");
      assert_listed (browser, "clock", "0.00 ms");
      g_assert_cmpstr (browser_part (browser, "link"), ==, name);
    }

  g_autoptr (Browser) start = browser_new ("");

  assert_listed (start, "starters", "Gossip spread|Empty Page|Empty Page|Empty Page|Empty Page|");
}

static void
open_file (Browser *browser, const char *name, const char *bytes)
{
  g_autofree char *base64 = g_base64_encode ((const guchar *) bytes, strlen (bytes));

  browser_send (browser, "{`do`: `open-file`, `name`: `%s`, `base64`: `%s`}", name, base64);
}

static void
a_refused_exercise_opens_in_the_editor (void)
{
  g_autoptr (Browser) browser = browser_new ("");

  open_file (browser, "logs.md", "\357\273\277S1: 1 2\r\nS2: 1\r\nGiven:\r\n");
  assert_listed (browser, "editor", "Line 3: “Given” is not named like “S1”");
  open_file (browser, "logs.txt", "S1: 1 2\nS2: 1 # \334bung\n");
  assert_listed (browser, "notice", "logs.txt:2:9: the byte 0xDC is not valid in UTF-8 text");
  open_file (browser, "logs.png", "\211PNG\r\n");
  assert_listed (browser, "notice", "this is an image");
}

static void
a_prompt_renames_a_node (void)
{
  g_autoptr (Browser) browser = browser_new ("start/gossip");

  press (browser, "l");
  press (browser, "F2");
  browser_activate (browser, "popup.set(uint32 0)", "B");
  browser_activate (browser, "popup.apply", "");
  assert_listed (browser, "popup", "Apply");
  browser_activate (browser, "popup.set(uint32 0)", "oslo");
  browser_activate (browser, "popup.apply", "");

  QuoLinkKind kind = QUO_LINK_START;
  g_autofree char *text = quo_link_decode (browser_part (browser, "link"), &kind, NULL, NULL);

  g_assert_nonnull (strstr (text, "\"oslo\""));
  g_assert_null (strstr (text, "\"A\""));
}

static void
a_refused_edit_is_not_run (void)
{
  g_autofree char *fragment = quo_link_encode (
    QUO_LINK_SCENARIO,
    "{\"quorate\": 1, \"protocol\": \"gossip\", \"nodes\": 12, \"until\": \"60s\","
    " \"options\": {\"interval\": \"100ms\", \"stop\": \"never\"}, \"script\":"
    " [{\"at\": \"0s\", \"do\": \"update\", \"node\": \"n1\", \"key\": \"k\", \"value\": 1}]}",
    NULL);
  g_autoptr (Browser) browser = browser_new (fragment);
  g_autofree char *before = browser_read (browser, "sentences");

  assert_listed (browser, "sentences", "all 12 nodes");
  browser_activate (browser, "options.set::fanout", "8");
  assert_listed (browser, "notice", "at most 50000 events");
  assert_listed (browser, "sentences", before);
}

static void
choose_item (Browser *browser, const char *label)
{
  JsonArray *items = browser_controls (browser, "popup");

  for (guint i = 0; i < json_array_get_length (items); i++)
    {
      JsonObject *item = json_array_get_object_element (items, i);

      if (g_str_equal (json_object_get_string_member_with_default (item, "label", ""), label))
        {
          browser_activate (browser, json_object_get_string_member (item, "id"), "");
          return;
        }
    }
  g_error ("The menu lacks “%s”", label);
}

static QuoScenario *
read_scenario (Browser *browser)
{
  QuoLinkKind kind = QUO_LINK_START;
  g_autofree char *text = quo_link_decode (browser_part (browser, "link"), &kind, NULL, NULL);

  return quo_scenario_new_from_data ("link", text, strlen (text), NULL);
}

static void
a_write_gets_a_client_beside_its_node (void)
{
  g_autofree char *fragment = quo_link_encode (
    QUO_LINK_SCENARIO,
    "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\", \"B\", \"C\"], \"until\": \"1s\","
    " \"clients\": [{\"id\": \"alice\", \"at\": \"B\"}],"
    " \"script\": [{\"at\": \"0s\", \"do\": \"isolate\", \"node\": \"A\"}]}",
    NULL);
  g_autoptr (Browser) browser = browser_new (fragment);

  press (browser, "l");
  press (browser, "ContextMenu");
  choose_item (browser, "Send a Write…");
  browser_activate (browser, "popup.apply", "");

  g_autoptr (QuoScenario) scenario = read_scenario (browser);
  g_autofree char *sender = quo_scenario_value_json (scenario, "/script/1/client");
  g_autofree char *home = quo_scenario_value_json (scenario, "/clients/1/at");

  g_assert_cmpstr (sender, ==, "\"bob\"");
  g_assert_cmpstr (home, ==, "\"A\"");
}

static Browser *
reopen (Browser *browser)
{
  g_autofree char *link = g_strdup (browser_part (browser, "link"));

  browser_free (browser);
  return browser_new (link);
}

static void
suggestions_name_the_device (void)
{
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      g_autoptr (Browser) browser = browser_new (quo_starter_get (i)->name);

      browser_send (browser, "{`do`: `device`, `width`: 390, `height`: 720, `finger`: true}");
      for (const QuoSuggestion *each = quo_starter_get (i)->suggestions; each->text != NULL; each++)
        {
          g_autofree char *sentences = browser_read (browser, "sentences");

          assert_listed (browser, "sentences", "Try this:");
          g_assert_false (g_regex_match_simple ("(?i:click|hover)|F4|Drag", sentences, 0, 0));
          browser_activate (browser, "bar.show-me", "");
          browser_activate (browser, "win.end-of-time", "");
        }
    }
}

static void
a_link_keeps_the_suggestions (void)
{
  g_autoptr (Browser) browser = browser_new ("start/quorum-store");

  browser_activate (browser, "bar.show-me", "");
  browser = reopen (browser);
  assert_listed (browser, "sentences", "Undo your edit. Crash both B and C");
  browser_activate (browser, "page.undo", "");
  g_assert_cmpstr (browser_part (browser, "link"), ==, "start/quorum-store");
}

static void
a_link_keeps_the_chosen_model (void)
{
  g_autoptr (Browser) browser = browser_new ("link2=name&model=pram&data=exercise");

  assert_listed (browser, "sentences", "PRAM");
  browser_activate (browser, "exercise.hide", "true");
  g_assert_cmpstr (browser_part (browser, "link"), ==,
                   "link2=name&model=pram&hide=1&data=exercise");
  browser = reopen (browser);
  assert_listed (browser, "sentences", "The answer is hidden");
}

static void
an_edited_playground_reopens_at_its_edit (void)
{
  g_autoptr (Browser) browser = browser_new ("raft-playground");

  browser_activate (browser, "win.seek(int64 3000000000)", "");
  press (browser, "l");
  press (browser, "c");
  browser = reopen (browser);
  assert_listed (browser, "clock", "3.00");
  assert_listed (browser, "timeline", "crash S1");
}

static void
another_run_than_the_saved_one_gets_a_notice (void)
{
  g_autoptr (Browser) browser = browser_new ("start/two-phase-commit");

  browser_activate (browser, "bar.show-me", "");

  g_autoptr (QuoScenario) scenario = read_scenario (browser);
  g_autofree char *digest = quo_scenario_value_text (scenario, "/saved-with/run");
  g_autofree char *json = quo_scenario_to_json (scenario);
  char *recorded = strstr (json, digest);

  *recorded = *recorded == '0' ? '1' : '0';
  open_file (browser, "old.quorate.json", json);
  assert_listed (browser, "notice", "ran differently when it was saved");
}

static const char *
read_field (Browser *browser, guint nth, const char *member)
{
  return json_object_get_string_member (json_array_get_object_element (browser_controls (browser,
                                                                                         "options"),
                                                                       nth),
                                        member);
}

static void
a_field_speaks_the_words_of_the_form (void)
{
  static const struct
  {
    const char *starter, *field, *value, *notice;
  } mistakes[] = {
    { "start/quorum-store", "options.set::read-quorum", "0",
      "R: enter an integer from 1 to 1000." },
    { "start/raft", "options.set::heartbeat-interval", "0", "1 µs" },
    { "start/raft", "options.set::heartbeat-interval", "soon", "Heartbeat: " },
    { "start/raft", "options.set::election-timeout", "300-150", "a minimum and then a maximum" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (mistakes); i++)
    {
      g_autoptr (Browser) browser = browser_new (mistakes[i].starter);

      browser_activate (browser, mistakes[i].field, mistakes[i].value);

      g_autofree char *notice = browser_read (browser, "notice");

      assert_listed (browser, "notice", mistakes[i].notice);
      g_assert_false (g_regex_match_simple ("[a-z]-[a-z]|1us|1d\\b", notice, 0, 0));
    }
}

static void
an_emptied_field_shows_its_default (void)
{
  g_autoptr (Browser) browser = browser_new ("start/raft");

  g_assert_cmpstr (read_field (browser, 2, "value"), ==, "100 ms");
  browser_activate (browser, read_field (browser, 2, "id"), "");
  g_assert_cmpstr (read_field (browser, 2, "value"), ==, "50 ms");
  g_assert_cmpstr (json_object_get_string_member (
                     json_array_get_object_element (browser_controls (browser, "tools"), 0), "tip"),
                   ==, "Reset Heartbeat");
}

static void
a_remedy_states_its_price (void)
{
  g_autoptr (Browser) browser = browser_new ("start/primary-backup");

  browser_activate (browser, "bar.show-me", "");
  browser_activate (browser, "bar.find-remedy", "");
  assert_listed (browser, "offers", "Try ");
  assert_listed (browser, "sentences", "grows from");
}

static void
an_exercise_is_drawn_under_its_question (void)
{
  static const char *const cases[][2] = {
    { "# Is it so?\nP1: W(x)1\nP2: R(x)1 R(x)0\n", "is violated" },
    { "# Is it so?\nP1: a b\nP2: c d\nb -> d\n", "concurrent" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *fragment = quo_link_encode (QUO_LINK_EXERCISE, cases[i][0], NULL);
      g_autoptr (Browser) browser = browser_new (fragment);

      browser_activate (browser, "page.download-svg", "");
      g_assert_nonnull (strstr (browser_part (browser, "download"), "Is it so?"));
      g_assert_nonnull (strstr (browser_part (browser, "download"), cases[i][1]));
      browser_activate (browser, "exercise.hide", "true");
      browser_activate (browser, "page.download-svg", "");
      g_assert_nonnull (strstr (browser_part (browser, "download"), "Is it so?"));
      g_assert_null (strstr (browser_part (browser, "download"), cases[i][1]));
    }
}

static gboolean
is_playing (Browser *browser)
{
  g_autofree char *labels = browser_read (browser, "transport");

  return strstr (labels, "Pause") != NULL;
}

/* The playback has hardly begun, and the crash has made the run more than 100 ms longer. */
static void
an_edit_during_playback_is_made_at_the_clock (void)
{
  g_autoptr (Browser) browser = browser_new ("start/raft");

  press (browser, "End");
  browser_send (browser, "{`do`: `motion`, `reduced`: false}");
  press (browser, "l");
  press (browser, "c");
  for (guint n_turns = 0; !is_playing (browser); n_turns++)
    {
      g_assert_cmpuint (n_turns, <, N_TURNS_MAX);
      g_usleep (TURN_US);
      browser_send (browser, "%s", "");
    }
  press (browser, "c");

  g_autoptr (QuoScenario) scenario = read_scenario (browser);

  g_assert_cmpuint (quo_scenario_n_actions (scenario), ==, 4);
  g_assert_cmpint (quo_scenario_action_time (scenario, 3), <,
                   quo_scenario_action_time (scenario, 2) + 100 * QUO_MILLISECOND);
}

static void
point (Browser *browser, GRand *random, const char *kind)
{
  browser_send (browser, "{`do`: `%s`, `pane`: 0, `x`: %d, `y`: %d}", kind,
                g_rand_int_range (random, 0, PANE_WIDTH),
                g_rand_int_range (random, 0, PANE_HEIGHT));
}

static JsonObject *
pick (GRand *random, JsonArray *list)
{
  int nth = g_rand_int_range (random, 0, (int) json_array_get_length (list));

  return json_array_get_object_element (list, (guint) nth);
}

/* Returns FALSE if @region has no control. */
static gboolean
use_control (Browser *browser, GRand *random, const char *region)
{
  JsonArray *controls = browser_controls (browser, region);

  if (controls == NULL)
    return FALSE;

  JsonObject *control = pick (random, controls);
  const char *value = "2";

  if (json_object_has_member (control, "choices"))
    value = json_object_get_string_member (pick (random,
                                                 json_object_get_array_member (control, "choices")),
                                           "value");
  else if (g_str_equal (json_object_get_string_member (control, "kind"), "check"))
    value = "true";
  browser_activate (browser, json_object_get_string_member (control, "id"), value);
  return TRUE;
}

static void
give_input (Browser *browser, GRand *random)
{
  static const char *const keys[]
    = { "l", "c", "i", "h", "s", "a", "ArrowDown", "Enter", "Delete", "F2" };
  static const char *const regions[] = { "offers", "head-0", "options", "clock" };

  if (browser_controls (browser, "popup") != NULL)
    {
      /* A popup takes the focus, which ends a gesture of the keyboard. */
      browser_send (browser, "{`do`: `blur`, `pane`: 0}");
      use_control (browser, random, "popup");
      return;
    }
  switch (g_rand_int_range (random, 0, 4))
    {
    case 0:
      press (browser, keys[g_rand_int_range (random, 0, G_N_ELEMENTS (keys))]);
      break;
    case 1:
      point (browser, random, "contextmenu");
      break;
    case 2:
      use_control (browser, random, regions[g_rand_int_range (random, 0, G_N_ELEMENTS (regions))]);
      break;
    default:
      point (browser, random, "pointerdown");
      point (browser, random, "pointermove");
      point (browser, random, "pointerup");
    }
}

static char *
read_link (Browser *browser)
{
  QuoLinkKind kind = QUO_LINK_START;

  return quo_link_decode (browser_part (browser, "link"), &kind, NULL, NULL);
}

static void
random_input_leaves_a_link_that_opens (gconstpointer starter)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (SEED + g_str_hash (starter));
  Browser *browser = browser_new (starter);

  for (guint i = 0; i < N_INPUTS; i++)
    give_input (browser, random);

  g_autofree char *link = g_strdup (browser_part (browser, "link"));
  g_autofree char *text = read_link (browser);

  browser_free (browser);

  g_autoptr (Browser) other = browser_new (link);
  g_autofree char *notice = browser_read (other, "notice");
  g_autofree char *reopened = read_link (other);

  g_assert_cmpstr (notice, ==, "");
  g_assert_cmpstr (browser_part (other, "screen"), ==, "run");
  g_assert_cmpstr (reopened, ==, text);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/app/web/engine/an-edit-is-undone", an_edit_is_undone);
  g_test_add_func ("/app/web/engine/an-empty-page-has-a-hint", an_empty_page_has_a_hint);
  g_test_add_func ("/app/web/engine/an-exercise-is-drawn-under-its-question",
                   an_exercise_is_drawn_under_its_question);
  g_test_add_func ("/app/web/engine/a-prompt-renames-a-node", a_prompt_renames_a_node);
  g_test_add_func ("/app/web/engine/a-refused-edit-is-not-run", a_refused_edit_is_not_run);
  g_test_add_func ("/app/web/engine/a-write-gets-a-client-beside-its-node",
                   a_write_gets_a_client_beside_its_node);
  g_test_add_func ("/app/web/engine/an-edit-during-playback-is-made-at-the-clock",
                   an_edit_during_playback_is_made_at_the_clock);
  g_test_add_func ("/app/web/engine/a-refused-exercise-opens-in-the-editor",
                   a_refused_exercise_opens_in_the_editor);
  g_test_add_func ("/app/web/engine/suggestions-name-the-device", suggestions_name_the_device);
  g_test_add_func ("/app/web/engine/a-link-keeps-the-suggestions", a_link_keeps_the_suggestions);
  g_test_add_func ("/app/web/engine/a-link-keeps-the-chosen-model", a_link_keeps_the_chosen_model);
  g_test_add_func ("/app/web/engine/an-edited-playground-reopens-at-its-edit",
                   an_edited_playground_reopens_at_its_edit);
  g_test_add_func ("/app/web/engine/another-run-than-the-saved-one-gets-a-notice",
                   another_run_than_the_saved_one_gets_a_notice);
  g_test_add_func ("/app/web/engine/a-field-speaks-the-words-of-the-form",
                   a_field_speaks_the_words_of_the_form);
  g_test_add_func ("/app/web/engine/an-emptied-field-shows-its-default",
                   an_emptied_field_shows_its_default);
  g_test_add_func ("/app/web/engine/a-remedy-states-its-price", a_remedy_states_its_price);
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      const char *name = quo_starter_get (i)->name;
      g_autofree char *path = g_strconcat ("/app/web/engine/random-input/", name, NULL);

      g_test_add_data_func (path, name, random_input_leaves_a_link_that_opens);
    }
  g_test_add_data_func ("/app/web/engine/random-input/exercise-with-faults", "course/lose-a-write",
                        random_input_leaves_a_link_that_opens);
  g_test_add_data_func ("/app/web/engine/random-input/exercise-with-drags", "course/make-siblings",
                        random_input_leaves_a_link_that_opens);
  return g_test_run ();
}
