/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Check an Exercise: typing, pasting, saving and hiding the answer. */

#include "diagram/views/exercise/view.h"
#include "document/journal.h"

#include "export.h"
#include "pages.h"

#define HOLDS    "Sequential consistency holds"
#define VIOLATED "Sequential consistency is violated"
#define STALE    "P1: W(k)7\nP2: R(k)7 R(k)0"

static void
paste (Fixture *fixture, const char *text)
{
  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (fixture->window)), text);
  hands_press (fixture->window, "ctrl+v");
}

static void
type (Fixture *fixture, const char *text)
{
  g_autofree char *command = g_strdup_printf ("type --delay 0 '%s'", text);

  hands_focus (fixture->window);
  hands_send (fixture->window, command);
}

static GtkTextBuffer *
buffer_of (QuoWindow *window)
{
  return gtk_text_view_get_buffer (
    GTK_TEXT_VIEW (find_widget (GTK_WIDGET (window->history_page), GTK_TYPE_TEXT_VIEW)));
}

static void
assert_text (QuoWindow *window, const char *expected)
{
  g_autofree char *text = NULL;

  g_object_get (buffer_of (window), "text", &text, NULL);
  g_assert_cmpstr (text, ==, expected);
}

static char *
find_underlined (QuoWindow *window)
{
  GtkTextTag *tag
    = gtk_text_tag_table_lookup (gtk_text_buffer_get_tag_table (buffer_of (window)), "wrong");
  GtkTextIter start, end;

  gtk_text_buffer_get_start_iter (buffer_of (window), &start);
  gtk_text_iter_forward_to_tag_toggle (&start, tag);
  end = start;
  gtk_text_iter_forward_to_tag_toggle (&end, tag);
  return gtk_text_iter_get_text (&start, &end);
}

/* Whether the picture says @words, as Copy as Text gives it. */
static gboolean
picture_says (Fixture *fixture, const char *words)
{
  GdkClipboard *clipboard = gtk_widget_get_clipboard (GTK_WIDGET (fixture->window));
  g_auto (GValue) value = G_VALUE_INIT;

  gdk_clipboard_set_text (clipboard, "");
  hands_press (fixture->window, "ctrl+shift+t");
  g_assert_true (gdk_content_provider_get_value (gdk_clipboard_get_content (clipboard),
                                                 g_value_init (&value, G_TYPE_STRING), NULL));
  g_assert_cmpstr (g_value_get_string (&value), !=, "");
  return strstr (g_value_get_string (&value), words) != NULL;
}

/* The whole history with every part, as the export dialog offers it. */
static char *
export_svg (Fixture *fixture)
{
  QuoHistoryPage *page = fixture->window->history_page;
  g_autoptr (GBytes) bytes
    = export_picture (quo_history_page_shown_document (page), quo_history_page_view (page),
                      &(QuoPictureChoice){ .format = QUO_EXPORT_SVG, .scale = 1, .is_whole = TRUE },
                      NULL);

  return g_strndup (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
}

static void
the_picture_follows_the_typing (Fixture *fixture, gconstpointer data)
{
  hands_click (hands_find (fixture->window, "Check an Exercise"));
  wait_until (shows (fixture->window, VIOLATED));
  g_assert_true (picture_says (fixture, "would have to precede itself"));
  type (fixture, "P1: W(k)7");
  hands_press (fixture->window, "Return");
  type (fixture, "P2: R(k)7");
  wait_until (shows (fixture->window, HOLDS));
  type (fixture, " R(k)0");
  wait_until (shows (fixture->window, VIOLATED));
  assert_text (fixture->window, STALE);

  /* An error leaves the last picture. */
  type (fixture, " Q7");
  wait_until (shows (fixture->window, "Line 2:"));

  g_autofree char *underlined = find_underlined (fixture->window);

  g_assert_cmpstr (underlined, ==, "Q7");
  g_assert_true (picture_says (fixture, "would have to precede itself"));

  /* Each word is one step. */
  hands_press (fixture->window, "ctrl+z");
  wait_while (shows (fixture->window, "Line 2:"));
  hands_press (fixture->window, "ctrl+z");
  wait_until (shows (fixture->window, HOLDS));
  assert_text (fixture->window, "P1: W(k)7\nP2: R(k)7 ");
  hands_press (fixture->window, "ctrl+shift+z");
  wait_until (shows (fixture->window, VIOLATED));
}

static void
a_pasted_history_gets_its_verdict (Fixture *fixture, gconstpointer data)
{
  paste (fixture, "P1: W(k)7\nP2: R(k)0 R(k)7");
  wait_until (shows (fixture->window, HOLDS));
  g_assert_true (shows (fixture->window, "Causal consistency"));
  paste (fixture, "Something else");
  wait_until (shows (fixture->window, "The clipboard has no exercise"));
  g_assert_true (shows (fixture->window, HOLDS));
  paste (fixture, "P1: W(k)7\nP2: R(k)");
  wait_until (shows (fixture->window, "Line 2:"));
  g_assert_false (shows (fixture->window, HOLDS));
  paste (fixture, "P1: W(k)7\r\nP2: R(k)7 R(k)0");
  wait_until (shows (fixture->window, VIOLATED));
  hands_press (fixture->window, "ctrl+z");
  assert_text (fixture->window, "P1: W(k)7\nP2: R(k)");

  /* The text box keeps the key. */
  hands_click (find_widget (GTK_WIDGET (fixture->window->history_page), GTK_TYPE_TEXT_VIEW));
  paste (fixture, "7 # P3: W(k)1");
  wait_until (shows (fixture->window, HOLDS));
  assert_text (fixture->window, "P1: W(k)7\nP2: R(k)7 # P3: W(k)1");
}

static void
lines_can_be_transactions (Fixture *fixture, gconstpointer data)
{
  paste (fixture, "T1: R(k)0 W(k)1\nT2: R(k)0 W(k)2");
  wait_until (shows (fixture->window, HOLDS));
  hands_click (hands_find (fixture->window, "Serializability"));
  wait_until (shows (fixture->window, "Serializability of the lines as transactions is violated"));
  g_assert_true (picture_says (fixture, "T2 missed T1’s write to k"));
}

static void
a_file_is_edited_and_saved (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file
    = write_file (fixture, "week 3.txt", "\357\273\277# é\r\nP1: W(k)7\r\nP2: R(k)7");
  g_autofree char *saved = NULL;

  g_assert_true (quo_window_open (fixture->window, file));
  wait_until (shows (fixture->window, HOLDS));
  hands_click (find_widget (GTK_WIDGET (fixture->window->history_page), GTK_TYPE_TEXT_VIEW));
  hands_press (fixture->window, "Return");
  type (fixture, "P2: R(k)0");
  wait_until (shows (fixture->window, VIOLATED));
  hands_press (fixture->window, "ctrl+s");
  g_assert_true (g_file_load_contents (file, NULL, &saved, NULL, NULL, NULL));
  g_assert_cmpstr (saved, ==, "\357\273\277# é\r\nP1: W(k)7\r\nP2: R(k)7\r\nP2: R(k)0");
}

static void
a_file_in_another_encoding_is_refused (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "week 3.txt", "S1: 1 2\nS2: 1 # \334bung\n");

  quo_window_open (fixture->window, file);
  wait_until (shows (fixture->window, ":2:9: the byte 0xDC is not valid in UTF-8 text; save"));
}

static void
assert_recovers (Fixture *fixture, const char *text, const char *answer)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "journals", NULL);
  QuoJournal *journal = quo_journal_new (folder);

  quo_journal_follow (journal, fixture->window->drafts[QUO_DRAFT_HISTORY]);
  paste (fixture, text);
  wait_until (shows (fixture->window, answer));
  quo_journal_wait (journal);
  g_object_run_dispose (G_OBJECT (journal));
  g_object_unref (journal);

  g_autoptr (GPtrArray) left = quo_journal_find_left (folder, NULL);
  QuoWindow *window = quo_application_new_window (application);

  g_assert_cmpuint (left->len, ==, 1);
  quo_window_recover (window, left->pdata[0]);
  wait_until (shows (window->history_page, answer));
  assert_text (window, text);
  gtk_window_destroy (GTK_WINDOW (window));
}

static void
unfinished_text_is_recovered (Fixture *fixture, gconstpointer data)
{
  assert_recovers (fixture, STALE " R(", "Line 2:");
}

static void
events_are_recovered (Fixture *fixture, gconstpointer data)
{
  assert_recovers (fixture, "A: a s1\nB: b r1", "2 pairs of events");
}

static void
logs_are_recovered (Fixture *fixture, gconstpointer data)
{
  assert_recovers (fixture, "S1 [1, 2]\nS2 [1]", "Who can win");
}

static void
assert_answer (Fixture *fixture, gboolean is_given)
{
  g_autofree char *svg = export_svg (fixture);

  g_assert_cmpint (shows (fixture->window, "violated"), ==, is_given);
  g_assert_cmpint (picture_says (fixture, "precede itself"), ==, is_given);
  g_assert_nonnull (strstr (svg, "R(k)7"));
  g_assert_cmpint (strstr (svg, "precede itself") != NULL, ==, is_given);
  g_assert_cmpint (strstr (svg, "violated") != NULL, ==, is_given);
  g_assert_cmpint (strstr (svg, "✗") != NULL, ==, is_given);
}

static void
the_answer_stays_hidden (Fixture *fixture, gconstpointer data)
{
  paste (fixture, STALE);
  wait_until (shows (fixture->window, VIOLATED));
  assert_answer (fixture, TRUE);
  hands_click (hands_find (fixture->window, "Hide the Answer"));
  assert_answer (fixture, FALSE);
  paste (fixture, "P1: W(k)7 W(k)8\nP3: R(k)8 R(k)7");
  wait_until (picture_says (fixture, "P3"));
  assert_answer (fixture, FALSE);
  hands_click (hands_find (fixture->window, "Hide the Answer"));
  wait_until (shows (fixture->window, VIOLATED));
  assert_answer (fixture, TRUE);
}

static void
the_page_has_the_warnings_of_check (Fixture *fixture, gconstpointer data)
{
  paste (fixture, "P1: R(lock)0 W(lock)1 W(lock)0\nP2: R(lock)1");
  wait_until (shows (fixture->window, HOLDS));
  g_assert_true (shows (fixture->window, "Initial values: lock = 0"));
  g_assert_true (shows (fixture->window, "start empty, “sequential” is violated"));
  paste (fixture, "Initially m = 4\nP1: R(k)5");
  wait_until (shows (fixture->window, VIOLATED));
  g_assert_true (shows (fixture->window, "Warning: With “--initial 5”, “sequential” holds"));
  g_assert_true (shows (fixture->window, "Warning: No read returns the initial value m = 4"));
  hands_click (hands_find (fixture->window, "Hide the Answer"));
  g_assert_false (shows (fixture->window, "--initial"));
  g_assert_true (shows (fixture->window, "Warning: No read returns the initial value m = 4"));
}

/* Saves @text from the page, which then shows @answer. So it does after opening the file again. */
static void
assert_reopens (Fixture *fixture, const char *text, const char *answer)
{
  g_autoptr (GFile) file = write_file (fixture, "saved.txt", STALE);
  g_autoptr (GFile) other = write_file (fixture, "other.txt", STALE);

  g_assert_true (quo_window_open (fixture->window, file));
  wait_until (shows (fixture->window, VIOLATED));
  gtk_text_buffer_set_text (buffer_of (fixture->window), text, -1);
  wait_until (shows (fixture->window, answer));
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.save", NULL));
  wait_while (quo_draft_is_modified (fixture->window->drafts[QUO_DRAFT_HISTORY]));
  g_assert_true (quo_window_open (fixture->window, other));
  wait_until (shows (fixture->window, VIOLATED));
  g_assert_true (quo_window_open (fixture->window, file));
  wait_until (shows (fixture->window, answer));
  assert_text (fixture->window, text);
  /* The next call writes the file, which must not be open then. */
  g_assert_true (quo_window_open (fixture->window, other));
}

static void
whatever_is_saved_opens (Fixture *fixture, gconstpointer data)
{
  assert_reopens (fixture, "a = 1\nb = 2\nc = 3\nd = 4\nP1: R(a)1 R(d)4", HOLDS);
  assert_reopens (fixture, "P1: W(k)7 # :ok {\"a\":1}", HOLDS);
  assert_reopens (fixture, "P1: W(k)7 # {\"a\":1}\nP2: R(", "Line 2:");
  assert_reopens (fixture, "A: a s1\nB: b r1", "2 pairs of events");
  assert_reopens (fixture, "A: a s1\nB: b r", "Total order");
  assert_reopens (fixture, "A: a\nB: b\na ->", "Line 3:");
  assert_reopens (fixture, "S1 [1, 2]\nS2 [1]", "Who can win");
  assert_reopens (fixture, "S1: 1 2\nS2 (lea", "Line 2:");
  assert_reopens (fixture, "S1: 1 2\nS2: 1\nGiven: # {\"a\":1}", "Line 3: “Given” is not named");
  assert_reopens (fixture, "# Initially k = 1\nP1: R(k)0", "Line 1: this comment may state");
  assert_reopens (fixture, "To do", "Line 1:");
  assert_reopens (fixture, "", "process has an operation");
}

/* Returns what three processes did with two flags that start at 0. */
static char *
execute (guint32 seed)
{
  g_autoptr (GRand) chance = g_rand_new_with_seed (seed);
  g_autoptr (GString) text = g_string_new (NULL);
  int flags[2] = { 0 };

  for (int n = g_rand_int_range (chance, 4, 11); n > 0; n--)
    {
      int process = g_rand_int_range (chance, 1, 4), key = g_rand_int_range (chance, 0, 2);
      gboolean writes = g_rand_boolean (chance);

      flags[key] = writes ? g_rand_int_range (chance, 0, 2) : flags[key];
      g_string_append_printf (text, "P%d: %c(%c)%d\n", process, writes ? 'W' : 'R', "xy"[key],
                              flags[key]);
    }
  return g_strdup (text->str);
}

static void
a_real_execution_holds_and_reopens (Fixture *fixture, gconstpointer data)
{
  for (guint32 seed = 1; seed <= sample_size (3, 200); seed++)
    {
      g_autofree char *text = execute (seed);

      assert_reopens (fixture, text, HOLDS);
    }
}

static void
click_event (Fixture *fixture, guint item, gboolean holds_shift)
{
  QuoDiagramView *view = quo_history_page_view (fixture->window->history_page);
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  guint disc = 0;

  g_assert_true (quo_scene_find_by_id (scene, quo_exercise_thing (item), &disc));

  QuoBox box = quo_scene_get_bounds (scene, disc);

  if (holds_shift)
    hands_send (fixture->window, "keydown shift");
  hands_click_at (view, GDK_BUTTON_PRIMARY, box.x + box.width / 2, box.y + box.height / 2);
  if (holds_shift)
    hands_send (fixture->window, "keyup shift");
}

static void
events_get_their_answers (Fixture *fixture, gconstpointer data)
{
  hands_click (hands_find (fixture->window, "Check an Exercise"));
  hands_click (hands_find (fixture->window->history_page, "Clocks"));
  wait_until (shows (fixture->window, "22 pairs of events are concurrent"));
  g_assert_false (shows (fixture->window, "Be the Checker"));
  g_assert_false (quo_draft_is_modified (fixture->window->drafts[QUO_DRAFT_HISTORY]));
  g_assert_true (picture_says (fixture, "c ∥ e f g h i j"));
  click_event (fixture, 5, FALSE);
  g_assert_true (
    picture_says (fixture, "Before f: a b e. After it: g j. Concurrent with it: c d h i."));
  click_event (fixture, 1, TRUE);
  g_assert_true (picture_says (fixture, "b happened before f"));
  hands_click (hands_find (fixture->window, "Cut a f i"));
  wait_until (shows (fixture->window, "The cut a f i is inconsistent"));
  g_assert_true (picture_says (fixture, "the receipt f, but not its send b"));

  /* The choice stays with the cut, but the selection is of the previous text. */
  click_event (fixture, 9, FALSE);
  gtk_text_buffer_set_text (buffer_of (fixture->window), "P1: s1\nP2: r1\ncut: s1", -1);
  wait_until (shows (fixture->window, "The cut s1 is consistent"));
  g_assert_false (picture_says (fixture, "Before"));
}

/* Another thread lays out so long an answer. */
static void
the_most_events_are_drawn (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) text = g_string_new ("first_1 -> second_60");

  for (guint i = 0; i < 120; i++)
    g_string_append_printf (text, "%s %s_%u",
                            i == 0    ? "\nA:"
                            : i == 60 ? "\nB:"
                                      : "",
                            i < 60 ? "first" : "second", i % 60 + 1);
  paste (fixture, text->str);
  wait_until (shows (fixture->window, "3599 pairs of events are concurrent"));
  g_assert_true (picture_says (fixture, "A: first_1 [1,0] L1"));
}

static void
typing_changes_the_kind (Fixture *fixture, gconstpointer data)
{
  hands_click (hands_find (fixture->window, "Check an Exercise"));
  wait_until (shows (fixture->window, VIOLATED));
  type (fixture, "A: a s1");
  hands_press (fixture->window, "Return");
  type (fixture, "B: r1 r2");
  wait_until (shows (fixture->window, "Line 2: r2 receives a message that no event sends"));

  g_autofree char *underlined = find_underlined (fixture->window);

  g_assert_cmpstr (underlined, ==, "r2");
  hands_press (fixture->window, "ctrl+z");
  wait_until (shows (fixture->window, "Give messages as b -> f"));
  g_assert_true (shows (fixture->window, "No two events are concurrent"));
  g_assert_false (shows (fixture->window, "Causal consistency"));
  hands_press (fixture->window, "ctrl+a");
  type (fixture, "A: 1 2");
  hands_press (fixture->window, "Return");
  type (fixture, "B: 1");
  wait_until (shows (fixture->window, "Who can win"));
  g_assert_false (shows (fixture->window, "Total order"));

  /* An example does not lose the user's text. */
  hands_click (hands_find (fixture->window->history_page, "History"));
  wait_until (shows (fixture->window, VIOLATED));
  g_assert_true (picture_says (fixture, "would have to precede itself"));
  g_assert_false (shows (fixture->window, "Who can win"));
  hands_press (fixture->window, "ctrl+z");
  wait_until (shows (fixture->window, "Who can win"));
  assert_text (fixture->window, "A: 1 2\nB: 1");
}

static void
assert_timestamps (Fixture *fixture, gboolean are_given)
{
  g_autofree char *svg = export_svg (fixture);

  g_assert_cmpint (shows (fixture->window, "pair"), ==, are_given);
  g_assert_cmpint (picture_says (fixture, "[2,2]"), ==, are_given);
  g_assert_nonnull (strstr (svg, "s1 → r1"));
  g_assert_cmpint (strstr (svg, "[2,2]") != NULL, ==, are_given);
  g_assert_cmpint (strstr (svg, "concurrent") != NULL, ==, are_given);
}

static void
timestamps_stay_hidden (Fixture *fixture, gconstpointer data)
{
  paste (fixture, "A: a s1\nB: b r1");
  wait_until (shows (fixture->window, "2 pairs of events"));
  assert_timestamps (fixture, TRUE);
  hands_click (hands_find (fixture->window, "Hide the Answer"));
  click_event (fixture, 3, FALSE);
  assert_timestamps (fixture, FALSE);
  hands_click (hands_find (fixture->window, "Hide the Answer"));
  assert_timestamps (fixture, TRUE);
}

static void
one_click_plays_an_election (Fixture *fixture, gconstpointer data)
{
  hands_click (hands_find (fixture->window, "Check an Exercise"));
  hands_click (hands_find (fixture->window->history_page, "Raft logs"));
  wait_until (shows (fixture->window, "Play S2"));
  hands_click (hands_find (fixture->window, "Hide the Answer"));
  g_assert_false (shows (fixture->window, "Play S2"));
  hands_click (hands_find (fixture->window, "Hide the Answer"));
  click_event (fixture, 4, FALSE);
  hands_click (hands_find (fixture->window, "Play S5"));
  wait_until (quo_window_place (fixture->window) == QUO_PLACE_PAGE
              && quo_document_run (fixture->window->document) != NULL);
  wait_until (quo_document_time (fixture->window->document) > 0);
  g_assert_cmpstr (quo_pane_view (quo_run_page_main_pane (fixture->window->page)), ==, "states");
  g_assert_cmpuint (quo_document_model (fixture->window->document), ==, 0);
  wait_until (shows (fixture->window->page, "S5 "));
  g_assert_false (shows (fixture->window, "Inconclusive"));
  hands_click (fixture->window->back_button);
  wait_until (shows (fixture->window, "Who can win"));
}

static void
a_simulated_run_lists_its_pairs (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), "start",
                                                      "vector-clocks.quorate.json", NULL);

  g_assert_true (quo_window_open (fixture->window, file));
  wait_until (shows (fixture->window, "Show Why"));
  hands_click (hands_find (fixture->window, "Show Why"));
  wait_until (shows (fixture->window, "c1 ∥ a1, b1, b2"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "the-picture-follows-the-typing", the_picture_follows_the_typing, AS_USER },
    { "a-pasted-history-gets-its-verdict", a_pasted_history_gets_its_verdict, AS_USER },
    { "lines-can-be-transactions", lines_can_be_transactions, AS_USER },
    { "a-file-is-edited-and-saved", a_file_is_edited_and_saved, AS_USER },
    { "a-file-in-another-encoding-is-refused", a_file_in_another_encoding_is_refused, AS_USER },
    { "unfinished-text-is-recovered", unfinished_text_is_recovered, AS_USER },
    { "events-are-recovered", events_are_recovered, AS_USER },
    { "logs-are-recovered", logs_are_recovered, AS_USER },
    { "the-answer-stays-hidden", the_answer_stays_hidden, AS_USER },
    { "the-page-has-the-warnings-of-check", the_page_has_the_warnings_of_check, AS_USER },
    { "whatever-is-saved-opens", whatever_is_saved_opens, AS_USER },
    { "a-real-execution-holds-and-reopens", a_real_execution_holds_and_reopens, AS_USER },
    { "events-get-their-answers", events_get_their_answers, AS_USER },
    { "the-most-events-are-drawn", the_most_events_are_drawn, AS_USER },
    { "typing-changes-the-kind", typing_changes_the_kind, AS_USER },
    { "timestamps-stay-hidden", timestamps_stay_hidden, AS_USER },
    { "a-simulated-run-lists-its-pairs", a_simulated_run_lists_its_pairs, AS_USER },
    { "one-click-plays-an-election", one_click_plays_an_election, AS_USER },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/exercise/", claims, G_N_ELEMENTS (claims));
}
