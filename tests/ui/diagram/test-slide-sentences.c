/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sentences of the slides of generated scenarios are short, and the same in every view. */

#include "common/generated.h"
#include "deck.h"
#include "diagram/pages/lesson/beats.h"
#include "fixture.h"
#include "story/moments/moments.h"

#define SENTENCES_MAX 3
#define WORDS_MAX     32

static guint
count_matches (const char *pattern, const char *text)
{
  g_auto (GStrv) pieces = g_regex_split_simple (pattern, text, 0, 0);

  return g_strv_length (pieces) - 1;
}

static void
headings_are_short (guint seed, const char *json)
{
  g_autoptr (QuoRun) run = fixture_run (json);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new_for_export (run, metrics, 0, 0, NULL);

  /* In some runs, nothing happens. */
  if (beats == NULL)
    g_assert_cmpuint (quo_run_narrate (run, NULL)->moments->len, ==, 0);
  for (guint i = 0; beats != NULL && i < quo_lesson_beats_count (beats); i++)
    {
      const char *text = quo_lesson_beats_nth (beats, i)->text->text;
      /* A quoted value is one word, and signs such as “=” are none. */
      guint n_words = count_matches ("“[^”]*”[^\\s\u00a0]*|[^\\s\u00a0]*\\w[^\\s\u00a0]*", text);

      if (n_words > WORDS_MAX || count_matches ("\\.(?: |$)", text) > SENTENCES_MAX)
        {
          g_test_message ("FAULT %u: %s", n_words, text);
          g_test_fail_printf ("slide %u of seed %u is too long: %s", i + 1, seed, text);
        }
    }
}

static void
views_have_the_same_sentences (guint seed, const char *json)
{
  g_autoptr (QuoRun) run = fixture_run (json);

  if (quo_run_narrate (run, NULL)->moments->len == 0)
    return;

  g_autoptr (GPtrArray) network = deck_draw (run, "network", 14, NULL);
  g_autoptr (GPtrArray) sequence = deck_draw (run, "sequence", 14, NULL);

  g_assert_cmpuint (network->len, ==, sequence->len);
  for (guint i = 0; i < network->len; i++)
    g_assert_cmpstr (quo_scene_get_title (network->pdata[i]), ==,
                     quo_scene_get_title (sequence->pdata[i]));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/ui/diagram/slide-sentences/are-short", 42, 600, headings_are_short);
  generated_add_cases ("/ui/diagram/slide-sentences/are-the-same-in-every-view", 6, 100,
                       views_have_the_same_sentences);
  return g_test_run ();
}
