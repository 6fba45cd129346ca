/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The suggestions of a starter are true only of its own cluster. */

#include "document/chain.h"

#include "fixture.h"

static const QuoSuggestion *
suggestion_after (const QuoStarter *starter, const char *path, const char *value)
{
  g_autofree char *file = quo_starter_path (starter->name);
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (file, &text, NULL, NULL));

  g_autoptr (QuoDocument) document = document_of (text);
  QuoStarterProgress *chain = quo_chain_new (starter, document);
  g_autoptr (QuoScenario) edited
    = quo_scenario_with_value (quo_document_scenario (document), path, value, NULL);

  g_assert_nonnull (edited);
  g_assert_true (quo_chain_position (chain)->next == &starter->suggestions[0]);
  quo_document_edit (document, edited, "Edit", TRUE);
  quo_document_wait (document);

  const QuoSuggestion *next = quo_chain_position (chain)->next;

  quo_chain_free (chain);
  return next;
}

static void
suggestions_end_with_another_cluster (void)
{
  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    {
      const QuoStarter *starter = quo_starter_get (i);

      g_test_message ("%s", starter->name);
      g_assert_true (suggestion_after (starter, "/title", "Mine") == &starter->suggestions[0]);
      g_assert_null (suggestion_after (starter, "/seed", "4711"));
      g_assert_null (suggestion_after (starter, "/network/latency", "13ms"));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/document/chain/suggestions-end-with-another-cluster",
                   suggestions_end_with_another_cluster);
  return g_test_run ();
}
