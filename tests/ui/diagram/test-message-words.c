/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A message has the same name and fate in Figure, Sequence and Space-time. */

#include "fixture.h"
#include "picture.h"

#include "common/generated.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"

#include <string.h>

/* A longer run is compared only up to this event. */
#define EVENTS_MAX 1500

static const char *const views[] = { "figure", "sequence", "space-time" };

static QuoMetrics *metrics;

/* Returns the letters of all labels of each message. */
static GHashTable *
read_labels (QuoRun *run, const char *id)
{
  g_autoptr (QuoDiagram) diagram = quo_diagram_new (quo_diagram_class_find (id), run, metrics);
  GHashTable *labels = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  QuoView view
    = { .content = { .lowest = QUO_LEVEL_CONTEXT,
                     .hidden = QUO_FIGURE_NARRATION | QUO_FIGURE_VERDICT | QUO_FIGURE_CARDS } };

  if (quo_run_n_events (run) > EVENTS_MAX)
    view.content.to = quo_trace_time (quo_run_trace (run), EVENTS_MAX);
  quo_view_set_medium (&view, QUO_MEDIUM_WHOLE_PICTURE);

  g_autoptr (QuoScene) scene = picture_draw_whole (diagram, &view, 0, 8000);
  g_autoptr (GArray) marks = picture_list (scene, QUO_LANDMARK_MESSAGE_LABEL);

  quo_each (const PictureMark, label, marks)
    {
      const char *known = g_hash_table_lookup (labels, GUINT_TO_POINTER (label->event));
      g_autofree char *all = g_strconcat (known != NULL ? known : "", label->text, NULL);

      g_hash_table_insert (labels, GUINT_TO_POINTER (label->event), picture_letters (all));
    }
  return labels;
}

static gboolean
has_copy (QuoTrace *trace, const QuoEvent *send)
{
  guint n_ends = 0;

  for (guint32 i = send->index; i < quo_trace_length (trace); i++)
    n_ends += quo_trace_cause (trace, i) == send->index;
  return n_ends > 1;
}

/* @other is the label of @send in an earlier view, or NULL. */
static gboolean
is_right_label (QuoTrace *trace, const QuoEvent *send, const char *label, const char *other)
{
  g_autofree char *kind = quo_describe_message_kind (trace, send);
  g_autofree char *name = picture_letters (g_strdelimit (kind, " ", '\0'));
  g_autofree char *own = quo_message_name (trace, send->index);
  char buffer[32];
  g_autofree char *receiver = picture_letters (quo_trace_label (trace, send->to, buffer));
  QuoEvent end = { 0 };

  /* An arrow that shares its label still names the receiver behind a partition. */
  if (g_str_equal (label, receiver))
    return TRUE;
  if (strstr (label, "duplicate") != NULL)
    return has_copy (trace, send);
  if (send->peer != QUO_NO_EVENT)
    quo_trace_read (trace, send->peer, &end);
  if (strstr (label, "dropped") != NULL
      && (end.kind != QUO_EVENT_LOSE || end.what != QUO_LOSS_DROPPED))
    return FALSE;
  if (other != NULL && (strstr (label, "delayed") == NULL) != (strstr (other, "delayed") == NULL))
    return FALSE;
  /* The bar of an operation may name the messages of its client, and a bare vector has no name. */
  return send->what >= QUO_MESSAGE_REQUEST || *own == '\0' || strstr (label, name) != NULL;
}

static void
views_agree (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (GHashTable) known = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  QuoEvent send;

  for (guint k = 0; k < G_N_ELEMENTS (views); k++)
    {
      g_autoptr (GHashTable) labels = read_labels (run, views[k]);

      for (guint32 i = 0; i < MIN (quo_run_n_events (run), EVENTS_MAX); i++)
        {
          const char *label = g_hash_table_lookup (labels, GUINT_TO_POINTER (i));
          const char *other = g_hash_table_lookup (known, GUINT_TO_POINTER (i));

          quo_trace_read (quo_run_trace (run), i, &send);
          if (label == NULL || send.kind != QUO_EVENT_SEND)
            continue;
          if (!is_right_label (quo_run_trace (run), &send, label, other))
            g_test_fail_printf ("seed %u: message %u is “%s” in %s, after “%s”", seed, i, label,
                                views[k], other != NULL ? other : "");
          g_hash_table_insert (known, GUINT_TO_POINTER (i), g_strdup (label));
        }
    }
}

static void
every_view_names_the_fates (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2'], 'until': '900ms',"
    " 'clients': [{'id': 'alice', 'at': 'C', 'timeout': '300ms', 'tries': 2}], 'script': ["
    " {'at': '200ms', 'do': 'drop', 'message': {'from': 'alice'}},"
    " {'at': '210ms', 'do': 'read', 'client': 'alice', 'key': 'x'},"
    " {'at': '1ms', 'do': 'delay', 'message': {'kind': 'PREPARE', 'to': 'P2'}, 'by': '20ms'},"
    " {'at': '1ms', 'do': 'duplicate', 'message': {'kind': 'COMMIT', 'to': 'P1'}},"
    " {'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1}]}");

  for (guint k = 0; k < G_N_ELEMENTS (views); k++)
    {
      g_autoptr (GHashTable) labels = read_labels (run, views[k]);
      g_autoptr (GList) texts = g_hash_table_get_values (labels);
      g_autoptr (GString) all = g_string_new (NULL);

      for (GList *text = texts; text != NULL; text = text->next)
        g_string_append_printf (all, "%s\n", (char *) text->data);
      g_test_message ("%s", views[k]);
      g_assert_cmpuint (fixture_count (all->str, "PREPARE.*delayed"), ==, 1);
      g_assert_cmpuint (fixture_count (all->str, "duplicate"), ==, 1);
      g_assert_cmpuint (fixture_count (all->str, "retry"), ==, 1);
    }
}

static void
different_losses_share_no_label (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2'], 'until': '100ms',"
    " 'network': {'latency': '20ms', 'client-latency': '5ms'},"
    " 'clients': [{'id': 'alice', 'at': 'C'}], 'script': ["
    " {'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},"
    " {'at': '70ms', 'do': 'partition', 'groups': [['C', 'P1'], ['P2']]},"
    " {'at': '75ms', 'do': 'crash', 'node': 'P1'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("space-time", run);

  g_assert_true (fixture_says (scene, "receiver down"));
  g_assert_true (fixture_says (scene, "blocked by partition"));
}

static void
a_second_candidacy_names_its_term (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], 'until': '700ms', 'script': ["
    " {'at': '1ms', 'do': 'crash', 'node': 'B'}, {'at': '1ms', 'do': 'crash', 'node': 'C'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);

  g_assert_true (fixture_says (scene, "candidate, term 1"));
  g_assert_true (fixture_says (scene, "candidate, term 2"));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  metrics = quo_metrics_new (NULL);
  generated_add_cases ("/message-words/generated", 21, 84, views_agree);
  g_test_add_func ("/message-words/every-view-names-the-fates", every_view_names_the_fates);
  g_test_add_func ("/message-words/different-losses", different_losses_share_no_label);
  g_test_add_func ("/message-words/second-candidacy", a_second_candidacy_names_its_term);
  return picture_run_tests ();
}
