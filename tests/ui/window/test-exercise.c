/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Check a History: typing, pasting, saving and hiding the answer. */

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
  hands_click (hands_find (fixture->window, "Check a History"));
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
  wait_until (shows (fixture->window, "The clipboard has no history"));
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
unfinished_text_is_recovered (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "journals", NULL);
  QuoJournal *journal = quo_journal_new (folder);

  quo_journal_follow (journal, fixture->window->drafts[QUO_DRAFT_HISTORY]);
  paste (fixture, STALE " R(");
  wait_until (shows (fixture->window, "Line 2:"));
  quo_journal_wait (journal);
  g_object_run_dispose (G_OBJECT (journal));
  g_object_unref (journal);

  g_autoptr (GPtrArray) left = quo_journal_find_left (folder, NULL);
  QuoWindow *window = quo_application_new_window (application);

  g_assert_cmpuint (left->len, ==, 1);
  quo_window_recover (window, left->pdata[0]);
  wait_until (shows (window->history_page, "Line 2:"));
  assert_text (window, STALE " R(");
  gtk_window_destroy (GTK_WINDOW (window));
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

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "the-picture-follows-the-typing", the_picture_follows_the_typing, AS_USER },
    { "a-pasted-history-gets-its-verdict", a_pasted_history_gets_its_verdict, AS_USER },
    { "lines-can-be-transactions", lines_can_be_transactions, AS_USER },
    { "a-file-is-edited-and-saved", a_file_is_edited_and_saved, AS_USER },
    { "unfinished-text-is-recovered", unfinished_text_is_recovered, AS_USER },
    { "the-answer-stays-hidden", the_answer_stays_hidden, AS_USER },
    { "the-page-has-the-warnings-of-check", the_page_has_the_warnings_of_check, AS_USER },
    { "whatever-is-saved-opens", whatever_is_saved_opens, AS_USER },
    { "a-real-execution-holds-and-reopens", a_real_execution_holds_and_reopens, AS_USER },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/exercise/", claims, G_N_ELEMENTS (claims));
}
