/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "../../core/evidence/fixture.h"

#include "export/notation.h"

static void
unfolded_mermaid_has_every_message (void)
{
  g_autoptr (QuoRun) run = run_shipped ("raft-leader-crash");
  g_autofree char *text = quo_notation_write (run, QUO_NOTATION_MERMAID,
                                              &(QuoNotationOptions) { .is_all = TRUE }, NULL);
  g_autoptr (QuoRun) again = run_text (text, NULL);

  g_assert_cmpuint (quo_sim_figure (quo_run_sim (again), QUO_FIGURE_SENT), ==,
                    quo_sim_figure (quo_run_sim (run), QUO_FIGURE_SENT));
  g_assert_cmpuint (quo_sim_figure (quo_run_sim (again), QUO_FIGURE_LOST), ==,
                    quo_sim_figure (quo_run_sim (run), QUO_FIGURE_LOST));
}

static void
folded_mermaid_fits_a_page (void)
{
  g_autoptr (QuoRun) raft = run_shipped ("raft-leader-crash");
  g_autoptr (QuoRun) crowd = run_shipped ("gossip-64");
  g_autofree char *folded = quo_notation_write (raft, QUO_NOTATION_MERMAID, NULL, NULL);
  g_autofree char *cut = quo_notation_write (crowd, QUO_NOTATION_MERMAID, NULL, NULL);

  assert_matches (folded, "*: leader\n* routine messages*: crash\n*: leader\n*");
  assert_matches (cut, "*Lines omitted: *");
  g_assert_cmpuint (strlen (cut), <, 50000);
}

static void
words_cannot_become_syntax (void)
{
  g_autoptr (QuoRun) run = run_text ("end {\"end\":1}\na;b #c <br> --x--\n"
                                     "b {\"end\":1,\"b\":1}\n%%{x}\n", NULL);
  g_autofree char *mermaid = quo_notation_write (run, QUO_NOTATION_MERMAID, NULL, NULL);
  g_autofree char *plantuml = quo_notation_write (run, QUO_NOTATION_PLANTUML, NULL, NULL);
  g_autoptr (QuoRun) again = run_text (mermaid, NULL);

  assert_events (again, QUO_EVENT_SEND, "10 end: a;b #c <br> --x-- to b\n");
  assert_matches (plantuml, "@startuml\n*participant p1 as \"end\"\n*p1 -> p2: a;b <U+0023>c "
                            "<U+003C>br> <U+002D>-x<U+002D>-\n*@enduml\n");
}

static void
diagram_is_written_as_it_was_read (void)
{
  g_autoptr (QuoRun) run = run_file (SAMPLE ("stale-read.mmd"), NULL);
  g_autofree char *written = quo_notation_write (run, QUO_NOTATION_MERMAID, NULL, NULL);
  g_autofree char *read = NULL;

  g_assert_true (g_file_get_contents (SAMPLE ("stale-read.mmd"), &read, NULL, NULL));
  g_assert_cmpstr (written, ==, read);
}

/* Ongaro and Ousterhout 2014, figure 4. */
static void
states_are_those_of_raft (void)
{
  g_autoptr (QuoRun) run = run_shipped ("raft-leader-crash");
  g_autofree char *text = quo_notation_write (run, QUO_NOTATION_MERMAID_STATES, NULL, NULL);

  assert_matches (text, "stateDiagram-v2\n    s1: follower\n    [?] --> s1\n*s3: candidate\n"
                        "    s4: leader\n*s1 --> s3: *s3 --> s4: *s3 --> s1: *s4 --> s1: *");
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/export/notation/unfolded-mermaid-has-every-message",
                   unfolded_mermaid_has_every_message);
  g_test_add_func ("/ui/export/notation/folded-mermaid-fits-a-page",
                   folded_mermaid_fits_a_page);
  g_test_add_func ("/ui/export/notation/words-cannot-become-syntax",
                   words_cannot_become_syntax);
  g_test_add_func ("/ui/export/notation/diagram-is-written-as-it-was-read",
                   diagram_is_written_as_it_was_read);
  g_test_add_func ("/ui/export/notation/states-are-those-of-raft",
                   states_are_those_of_raft);

  return g_test_run ();
}
