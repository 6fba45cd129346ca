/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "../../core/evidence/fixture.h"

#include "export/notation.h"
#include "trace/text/describe.h"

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
folded_mermaid_counts_routine_messages (void)
{
  g_autoptr (QuoRun) raft = run_shipped ("raft-leader-crash");
  g_autofree char *folded = quo_notation_write (raft, QUO_NOTATION_MERMAID, NULL, NULL);

  assert_matches (folded, "*: becomes leader in term 1\n* routine messages*: crash\n"
                          "*: becomes leader in term 2\n*");
  g_assert_null (strstr (folded, ": leader\n"));
  g_assert_null (strstr (folded, ": candidate\n"));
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

static void
overtaken_message_gets_a_delay (void)
{
  g_autoptr (QuoRun) run = run_text ("sequenceDiagram\nA->>C: m1\n%% quorate: arrives after 2\n"
                                     "A->>B: m2\nB->>C: m3\nC->>A: m4\n", NULL);
  /* A range keeps the diagram from being written as it was read. */
  g_autofree char *text = quo_notation_write (run, QUO_NOTATION_MERMAID,
                                              &(QuoNotationOptions) { .from = 1 }, NULL);

  assert_matches (text, "*\n    p1->>p2: m1\n    %% quorate: arrives after 2\n    p1->>p3: m2\n"
                        "    p3->>p2: m3\n    p2->>p1: m4\n");
}

static int
compare_texts (gconstpointer a, gconstpointer b)
{
  return strcmp (*(char *const *) a, *(char *const *) b);
}

/* Lists what the participant called @name receives, in order, and between the arrivals what it
 * sends. Those are sorted, because the messages of a fan-out may change places. */
static char *
list_traffic (QuoTrace *trace, const char *name)
{
  g_autoptr (GPtrArray) sent = g_ptr_array_new_with_free_func (g_free);
  GString *out = g_string_new (NULL);
  char buffer[32];

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      g_autoptr (GString) text = g_string_new (NULL);
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      if ((event.kind != QUO_EVENT_SEND && event.kind != QUO_EVENT_DELIVER)
          || !g_str_equal (quo_trace_label (trace, event.node, buffer), name))
        continue;
      quo_describe_message (trace, &event, text);
      if (event.kind == QUO_EVENT_SEND
          && (event.peer == QUO_NO_EVENT || quo_trace_kind (trace, event.peer) == QUO_EVENT_LOSE))
        continue;
      if (g_str_has_suffix (text->str, ", in flight"))
        continue;
      g_string_append_printf (text, " with %s\n", quo_trace_label (trace, event.to, buffer));
      if (event.kind == QUO_EVENT_SEND)
        {
          g_ptr_array_add (sent, g_strdup (text->str));
          continue;
        }
      g_ptr_array_sort (sent, compare_texts);
      for (guint k = 0; k < sent->len; k++)
        g_string_append_printf (out, "sends %s", (char *) sent->pdata[k]);
      g_ptr_array_set_size (sent, 0);
      g_string_append_printf (out, "receives %s", text->str);
    }
  return g_string_free (out, FALSE);
}

static char *
name_link (QuoTrace *trace, guint32 index)
{
  char from[32], to[32];
  QuoEvent send;

  quo_trace_read (trace, index, &send);
  return g_strconcat (quo_trace_label (trace, send.node, from), " ",
                      quo_trace_label (trace, send.to, to), NULL);
}

/* The nth message on a link of @copy is the nth on that link of @trace. */
static void
assert_sends_keep_their_order (QuoTrace *trace, QuoTrace *copy)
{
  g_autoptr (GHashTable) links
    = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_queue_free);
  QuoTime latest = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      {
        g_autofree char *link = name_link (trace, i);

        if (!g_hash_table_contains (links, link))
          g_hash_table_insert (links, g_strdup (link), g_queue_new ());
        g_queue_push_tail (g_hash_table_lookup (links, link), GUINT_TO_POINTER (i));
      }
  for (guint32 i = 0; i < quo_trace_length (copy); i++)
    if (quo_trace_kind (copy, i) == QUO_EVENT_SEND)
      {
        g_autofree char *link = name_link (copy, i);
        guint32 send = GPOINTER_TO_UINT (g_queue_pop_head (g_hash_table_lookup (links, link)));

        g_assert_cmpint (quo_trace_time (trace, send), >=, latest);
        latest = quo_trace_time (trace, send);
      }
}

static void
races_are_read_back_in_their_order (void)
{
  static const char *const names[] = { "raft-split-vote", "raft-stale-read", "quorum-strict",
                                       "best-effort-fill-race", "best-effort-out-of-order",
                                       "causal-broadcast-on-arrival", "bully-election" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr (QuoRun) run = run_shipped (names[i]);
      g_autofree char *text = quo_notation_write (run, QUO_NOTATION_MERMAID,
                                                  &(QuoNotationOptions) { .is_all = TRUE }, NULL);
      g_autoptr (QuoRun) again = run_text (text, NULL);
      QuoTrace *trace = quo_run_trace (run);
      char buffer[32];

      g_assert_nonnull (strstr (text, "%% quorate: arrives after"));
      assert_sends_keep_their_order (trace, quo_run_trace (again));
      for (guint k = 0; k < quo_trace_n_nodes (trace) + quo_trace_n_clients (trace); k++)
        {
          g_autofree char *expected = list_traffic (trace, quo_trace_label (trace, k, buffer));
          g_autofree char *found
            = list_traffic (quo_run_trace (again), quo_trace_label (trace, k, buffer));

          g_assert_cmpstr (found, ==, expected);
        }
    }
}

static void
outcome_is_stated_once (void)
{
  const char *path = g_test_get_filename (G_TEST_DIST, "ui", "diagram", "figures",
                                          "veto.quorate.json", NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
  g_autofree char *text = quo_notation_write (run, QUO_NOTATION_MERMAID, NULL, NULL);

  for (guint node = 1; node <= 4; node++)
    {
      g_autofree char *note = g_strdup_printf ("note over p%u: aborts T1\n", node);
      g_autofree char *role = g_strdup_printf ("note over p%u: aborted\n", node);

      g_assert_nonnull (strstr (text, note));
      g_assert_null (strstr (text, role));
    }
  /* No note says this. */
  g_assert_nonnull (strstr (text, "note over p2: prepared\n"));
}

static void
each_kind_of_node_has_its_own_states (void)
{
  g_autoptr (QuoRun) run = run_shipped ("two-phase-commit");
  g_autofree char *text = quo_notation_write (run, QUO_NOTATION_MERMAID_STATES, NULL, NULL);

  assert_matches (text, "*state \"coordinator\" as m1 {\n        m1s1: init\n*: all YES\n*    }\n"
                        "    state \"participant\" as m2 {\n        m2s3: working\n*    }\n");
  g_assert_null (strstr (strstr (text, "participant"), "begin"));
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/export/notation/unfolded-mermaid-has-every-message",
                   unfolded_mermaid_has_every_message);
  g_test_add_func ("/ui/export/notation/folded-mermaid-counts-routine-messages",
                   folded_mermaid_counts_routine_messages);
  g_test_add_func ("/ui/export/notation/outcome-is-stated-once", outcome_is_stated_once);
  g_test_add_func ("/ui/export/notation/words-cannot-become-syntax",
                   words_cannot_become_syntax);
  g_test_add_func ("/ui/export/notation/diagram-is-written-as-it-was-read",
                   diagram_is_written_as_it_was_read);
  g_test_add_func ("/ui/export/notation/states-are-those-of-raft",
                   states_are_those_of_raft);
  g_test_add_func ("/ui/export/notation/overtaken-message-gets-a-delay",
                   overtaken_message_gets_a_delay);
  g_test_add_func ("/ui/export/notation/races-are-read-back-in-their-order",
                   races_are_read_back_in_their_order);
  g_test_add_func ("/ui/export/notation/each-kind-of-node-has-its-own-states",
                   each_kind_of_node_has_its_own_states);

  return g_test_run ();
}
