/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lists the messages of a level, for comparison with an expected text. */

#include "common/scenario-fixture.h"
#include "story/relevance/relevance.h"

/* Three Raft servers. A is elected at once, and C answers later than B. @keys ends with a comma. */
#define RAFT(keys)                                                                               \
  "{ 'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], " keys                          \
  "  'network': { 'latency': '10ms', 'links': [{ 'from': 'A', 'to': 'C', 'latency': '12ms' }] }" \
  "}"
#define ELECT "{ 'at': '1ms', 'do': 'fire', 'node': 'A', 'timer': 'election' }"
#define ALICE "'clients': [{ 'id': 'alice', 'at': 'A' }],"

/* @text has ' for its quotes. */
static inline QuoScenario *
parse (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return scenario_parse (json);
}

static inline QuoRun *
run_text (const char *text)
{
  g_autoptr (QuoScenario) scenario = parse (text);

  return scenario_run (scenario);
}

static inline QuoRun *
run_shipped (const char *name)
{
  g_autoptr (QuoScenario) scenario = scenario_shipped (name);

  return scenario_run (scenario);
}

/* Returns “A>B RequestVote, A>C RequestVote lost” for the messages sent from @from_ms on. */
static inline char *
list_messages (QuoRun *run, QuoRelevance *levels, QuoLevel level, int from_ms)
{
  QuoTrace *trace = quo_run_trace (run);
  GString *list = g_string_new (NULL);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      char from[32], to[32];
      QuoEvent e;

      quo_trace_read (trace, i, &e);
      if (e.kind != QUO_EVENT_SEND || e.time < from_ms * QUO_MILLISECOND
          || quo_relevance_level (levels, i) != level)
        continue;
      g_string_append_printf (list, "%s%s>%s %s", list->len > 0 ? ", " : "",
                              quo_trace_label (trace, e.node, from),
                              quo_trace_label (trace, e.to, to),
                              quo_declaration_message (quo_trace_declaration (trace), e.what)->id);
      if (e.peer != QUO_NO_EVENT && quo_trace_kind (trace, e.peer) == QUO_EVENT_LOSE)
        g_string_append (list, " lost");
    }
  return g_string_free (list, FALSE);
}

#define assert_messages(run, levels, level, from_ms, expected)                         \
  G_STMT_START                                                                         \
  {                                                                                    \
    g_autofree char *listed = list_messages (run, levels, QUO_LEVEL_##level, from_ms); \
                                                                                       \
    g_assert_cmpstr (listed, ==, expected);                                            \
  }                                                                                    \
  G_STMT_END

/* Returns the @nth event of a kind, from 0. */
static inline guint32
find_event (QuoRun *run, QuoEventKind kind, guint nth)
{
  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (quo_trace_kind (quo_run_trace (run), i) == kind && nth-- == 0)
      return i;
  g_assert_not_reached ();
}
