/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/meaning.h"
#include "document/veto.h"
#include "trace/notes.h"
#include "trace/scan.h"

#include "fixture.h"

#define TWO_WRITES                                                            \
  "{ \"quorate\": 1, \"protocol\": \"%s\", \"until\": \"2s\","                \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ]," \
  "  \"network\": { \"latency\": { \"uniform\": [\"5ms\", \"15ms\"] } },"     \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ], \"script\": ["    \
  "  { \"at\": \"500ms\", \"do\": \"write\", \"key\": \"x\", \"value\": 1 }," \
  "  { \"at\": \"1s\", \"do\": \"write\", \"key\": \"x\", \"value\": 2 } ] }"

typedef struct
{
  const char *protocol;
  const char *vote; /* the message with which B and C vote to commit, or NULL */
} VetoCase;

static void
assert_only_veto (const char *text, JsonObject *action, guint node, gint64 transaction)
{
  g_autoptr (QuoDocument) document = document_of (text);
  guint n = 0;
  QuoNote note;

  g_assert_true (quo_document_act (document, action, NULL));
  quo_document_wait (document);

  QuoTrace *trace = quo_run_trace (quo_document_run (document));

  quo_each_event (event, trace, QUO_EVENT_NOTE, 0, quo_trace_length (trace))
    if (quo_trace_note (trace, event.index, &note) == QUO_MEANS_VETO)
      {
        g_assert_cmpuint (note.node, ==, node);
        g_assert_cmpint (note.number, ==, transaction);
        n++;
      }
  g_assert_cmpuint (n, ==, 1);
}

static void
exactly_the_votes_can_be_reversed (gconstpointer data)
{
  const VetoCase *test = data;
  g_autofree char *text = g_strdup_printf (TWO_WRITES, test->protocol);
  g_autoptr (QuoDocument) document = document_of (text);
  QuoTrace *trace = quo_run_trace (quo_document_run (document));
  guint n_votes = 0;

  quo_each_event (send, trace, QUO_EVENT_SEND, 0, quo_trace_length (trace))
    {
      g_autoptr (JsonObject) action = quo_veto_action_new (quo_document_run (document), send.index);
      const char *kind = quo_declaration_message (quo_trace_declaration (trace), send.what)->id;

      g_assert_cmpint (action != NULL, ==, send.node != 0 && g_strcmp0 (kind, test->vote) == 0);
      if (action == NULL)
        continue;
      assert_only_veto (text, action, send.node, quo_trace_transaction (trace, send.index));
      n_votes++;
    }
  g_assert_cmpint (n_votes >= 4, ==, test->vote != NULL);
}

int
main (int argc, char **argv)
{
  static const VetoCase cases[] = {
    { "two-phase-commit", "YES" },
    { "three-phase-commit", "YES" },
    { "paxos-commit", "2A" },
    { "raft", NULL },
  };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/ui/document/veto/exactly-the-votes-can-be-reversed/",
                                           cases[i].protocol, NULL);

      g_test_add_data_func (path, &cases[i], exactly_the_votes_can_be_reversed);
    }
  return g_test_run ();
}
