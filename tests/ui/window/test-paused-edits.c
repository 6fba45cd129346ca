/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* On edits of a paused run, an action is at the playhead, and no sentence stands twice. */

#include "window/results/preview-pane.h"
#include "window/results/verdict-bar.h"

#include "../../common/generated.h"
#include "fixture.h"

#define N_EDITS 3
/* Anything shorter is a label, such as the name of a message. */
#define WORDS_MIN 4

static guint n_edits, n_sentences;

/* Adds the text of each label in sight, and all texts of each diagram as one. The preview of a
 * remedy is the picture of another run, so it may rightly have the same notes. */
static void
collect_texts (GtkWidget *widget, GPtrArray *texts)
{
  if (!gtk_widget_get_mapped (widget) || QUO_IS_PREVIEW_PANE (widget))
    return;
  if (GTK_IS_LABEL (widget))
    g_ptr_array_add (texts, g_strdup (gtk_label_get_text (GTK_LABEL (widget))));
  if (QUO_IS_DIAGRAM_VIEW (widget))
    {
      QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (QUO_DIAGRAM_VIEW (widget)));
      g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
      GString *all = g_string_new (NULL);

      /* A figure that scrolls covers its footnote with a fixed copy. */
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
            && g_hash_table_add (seen, (gpointer) quo_scene_get_text (scene, i)))
          g_string_append_printf (all, "%s ", quo_scene_get_text (scene, i));
      g_string_replace (all, "\u00a0", " ", 0);
      g_ptr_array_add (texts, g_strdelimit (g_string_free (all, FALSE), "\n", ' '));
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    collect_texts (child, texts);
}

/* A sentence also counts if it only lacks its full stop, but not as a part of a longer one. */
static guint
count_sentence (const char *text, const char *sentence)
{
  g_autofree char *escaped = g_regex_escape_string (sentence, -1);
  g_autofree char *pattern = g_strconcat ("(?<!\\w)", escaped, "(\\.(?!\\d)|$)", NULL);
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  guint n = 0;

  for (gboolean is_found = g_regex_match (regex, text, 0, &match); is_found;
       is_found = g_match_info_next (match, NULL))
    n++;
  return n;
}

static guint
count_words (const char *sentence)
{
  g_auto (GStrv) words = g_strsplit (sentence, " ", -1);

  return g_strv_length (words);
}

/* Every sentence that has a full stop in one place is looked for in all others. */
static void
assert_each_sentence_once (Fixture *fixture)
{
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GRegex) sentences = g_regex_new (
    "(?:^|(?<=\\. |\\x{2028}))(?:[^:.·]*(?::| ·) )?+((?:[^.]|\\.(?=\\S))+?)\\.(?=\\s|$)", 0, 0,
    NULL);

  wait_until_idle (fixture->window);
  collect_texts (GTK_WIDGET (fixture->window), texts);
  for (guint i = 0; i < texts->len; i++)
    {
      g_autoptr (GMatchInfo) match = NULL;

      for (g_regex_match (sentences, texts->pdata[i], 0, &match); g_match_info_matches (match);
           g_match_info_next (match, NULL))
        {
          g_autofree char *sentence = g_match_info_fetch (match, 1);

          if (count_words (sentence) < WORDS_MIN)
            continue;
          n_sentences++;
          for (guint k = 0; k < texts->len; k++)
            if (count_sentence (texts->pdata[k], sentence) > (k == i ? 1 : 0))
              g_test_fail_printf ("“%s” is in “%s” and in “%s”", sentence, (char *) texts->pdata[i],
                                  (char *) texts->pdata[k]);
        }
    }
}

/* Returns the time of the first action that the edit has put into the script. */
static QuoTime
find_new_action (QuoScenario *before, QuoScenario *after)
{
  guint nth = 0;

  g_assert_cmpuint (quo_scenario_n_actions (after), ==, quo_scenario_n_actions (before) + 1);
  while (nth < quo_scenario_n_actions (before)
         && quo_scenario_action_time (before, nth) == quo_scenario_action_time (after, nth))
    nth++;
  return quo_scenario_action_time (after, nth);
}

/* An action follows a decision of the same instant, by at most a microsecond. */
static void
edit_at_random (Fixture *fixture, GRand *dice, gboolean is_at_end)
{
  static const char *const kinds[][2] = {
    { "win.act", "crash" }, { "win.act", "isolate" }, { "win.act", "pause" }, { "win.ask", "skew" }
  };
  g_autoptr (QuoScenario) before = quo_scenario_ref (quo_document_scenario (fixture->document));
  const char *const *kind = kinds[g_rand_int (dice) % G_N_ELEMENTS (kinds)];
  g_autofree char *node
    = quo_scenario_participant (before, g_rand_int (dice) % quo_scenario_n_nodes (before));
  g_autofree char *action = g_strdup_printf ("{\"do\": \"%s\", \"node\": \"%s\"}", kind[1], node);
  QuoTime end = quo_document_timeline_end (fixture->document);
  QuoTime time = is_at_end ? end : end / 1000 * g_rand_int_range (dice, 0, 1000);
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  gboolean has_event = quo_trace_find (trace, time) > quo_trace_find (trace, time - 1);

  g_test_message ("%s at %" G_GINT64_FORMAT " ns", action, time);
  quo_document_set_time (fixture->document, time);
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (fixture->window), kind[0], "s", action));

  QuoTime added = find_new_action (before, quo_document_scenario (fixture->document));

  g_assert_cmpint (added, >=, time);
  g_assert_cmpint (added, <=, time + (has_event ? QUO_MICROSECOND : 0));
  quo_document_wait_for_verdicts (fixture->document);
  n_edits++;
}

static void
edits_are_calm (guint seed, const char *json)
{
  g_autoptr (GRand) dice = g_rand_new_with_seed (seed);
  Fixture fixture = { NULL };

  set_up_with_sidebar (&fixture, NULL);
  g_settings_set_string (quo_settings_get_default (), "motion", "reduced");

  g_autoptr (GFile) file = write_file (&fixture, "generated.quorate.json", json);

  open_paused (&fixture, file);

  GtkWidget *bar = find_widget (GTK_WIDGET (fixture.window), QUO_TYPE_VERDICT_BAR);
  int height = gtk_widget_get_height (bar);

  for (guint i = 0; i < N_EDITS; i++)
    {
      edit_at_random (&fixture, dice, i == 0);
      assert_each_sentence_once (&fixture);
      quo_document_set_time (fixture.document, quo_document_timeline_end (fixture.document));
      assert_each_sentence_once (&fixture);
    }
  g_assert_cmpint (gtk_widget_get_height (bar), ==, height);
  open_answer (&fixture, NULL);
  assert_each_sentence_once (&fixture);
  tear_down_as_user (&fixture, NULL);
}

static void
sentences_were_read (void)
{
  g_test_message ("%u edits, %u sentences", n_edits, n_sentences);
  g_assert_cmpuint (n_sentences / 2, >=, n_edits);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/ui/window/calm/generated/edits-are-calm", 8, 21, edits_are_calm);
  generated_add_saved ("/ui/window/calm/a-drawn-reason-leaves-the-headline", "77027",
                       edits_are_calm);
  g_test_add_func ("/ui/window/calm/total/sentences-were-read", sentences_were_read);
  return run_claims (argc, argv, "/ui/window/calm/", NULL, 0);
}
