/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/finding.h"

#include "base/error.h"
#include "base/gettext.h"

/* Of more participants, a sentence names one fewer than this and counts the rest. */
#define NAMED_MAX 4

const QuoFindingKind quo_kind_workload = { "workload", QUO_CLASS_WORKLOAD };
const QuoFindingKind quo_kind_model = { "model", QUO_CLASS_MODEL };
const QuoFindingKind quo_kind_invariant = { "invariant", QUO_CLASS_INVARIANT };
const QuoFindingKind quo_kind_expectation = { "expectation", QUO_CLASS_EXPECTATION };
const QuoFindingKind quo_kind_run = { "run", QUO_CLASS_WORKLOAD };

const char *const quo_standing_ids[]
  = { "holds", "violated", "undecided", "unexercised", "harm", "outcome", NULL };

static void
clear_finding (gpointer data)
{
  QuoFinding *self = data;

  g_array_unref (self->evidence);
  g_array_unref (self->nodes);
  g_array_unref (self->values);
  g_free (self->key);
  g_free (self->title);
  g_free (self->sentence);
  g_free (self->cause);
  g_free (self->course);
}

static void
clear_value (gpointer data)
{
  g_free (((QuoFindingValue *) data)->text);
}

/* Returns: (transfer full) (element-type QuoFinding): an empty array that owns its findings */
GArray *
quo_findings_new (void)
{
  GArray *findings = g_array_new (FALSE, FALSE, sizeof (QuoFinding));

  g_array_set_clear_func (findings, clear_finding);
  return findings;
}

/**
 * quo_findings_add:
 * @event: the decisive event, which also gives the time; or %QUO_NO_EVENT
 *
 * The caller completes the finding, at least with quo_finding_describe().
 *
 * Returns: (transfer none): the finding, until the next one is added
 */
QuoFinding *
quo_findings_add (GArray *findings,
                  QuoRun *run,
                  const QuoFindingKind *kind,
                  QuoStanding standing,
                  guint32 event)
{
  gboolean has_event = quo_run_trace (run) != NULL && event != QUO_NO_EVENT;
  QuoFinding finding = {
    .kind = kind,
    .standing = standing,
    .event = has_event ? event : QUO_NO_EVENT,
    .evidence = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .nodes = g_array_new (FALSE, FALSE, sizeof (guint)),
    .values = g_array_new (FALSE, FALSE, sizeof (QuoFindingValue)),
    .time = has_event ? quo_trace_time (quo_run_trace (run), event) : QUO_TIME_NEVER,
    .until = QUO_TIME_NEVER,
    .duration = -1,
    .informant = G_MAXUINT,
    .count = -1,
    .cause_event = QUO_NO_EVENT,
    .expectation = -1,
  };

  g_array_set_clear_func (finding.values, clear_value);
  g_array_append_val (findings, finding);
  return &g_array_index (findings, QuoFinding, findings->len - 1);
}

/* The copy shares the nodes and values of @finding, which must be complete. */
void
quo_findings_add_copy (GArray *findings, const QuoFinding *finding)
{
  QuoFinding copy = *finding;

  copy.evidence = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_array_append_vals (copy.evidence, finding->evidence->data, finding->evidence->len);
  g_array_ref (copy.nodes);
  g_array_ref (copy.values);
  copy.key = g_strdup (copy.key);
  copy.title = g_strdup (copy.title);
  copy.sentence = g_strdup (copy.sentence);
  copy.cause = g_strdup (copy.cause);
  copy.course = g_strdup (copy.course);
  g_array_append_val (findings, copy);
}

/* Sets the title and the sentence. The arguments may be the earlier ones. */
void
quo_finding_describe (QuoFinding *self, const char *title, const char *format, ...)
{
  char *old_title = self->title;
  char *old_sentence = self->sentence;
  va_list args;

  va_start (args, format);
  self->sentence = g_strdup_vprintf (format, args);
  va_end (args);
  self->title = g_strdup (title);
  g_free (old_title);
  g_free (old_sentence);
}

/* Ignores %QUO_NO_EVENT and the events that the finding has. */
void
quo_finding_add_evidence (QuoFinding *self, guint32 event)
{
  for (guint i = 0; i < self->evidence->len; i++)
    if (g_array_index (self->evidence, guint32, i) == event)
      return;
  if (event != QUO_NO_EVENT && event != self->event)
    g_array_append_val (self->evidence, event);
}

void
quo_finding_add_node (QuoFinding *self, guint node)
{
  g_array_append_val (self->nodes, node);
}

/* Returns: (transfer none): the value, without a timestamp, until the next one is added */
QuoFindingValue *
quo_finding_add_value (QuoFinding *self, guint node, const char *text)
{
  QuoFindingValue value = { .node = node, .text = g_strdup (text != NULL ? text : "") };

  g_array_append_val (self->values, value);
  return &g_array_index (self->values, QuoFindingValue, self->values->len - 1);
}

/* Returns: (transfer full): "A", "A, B and C" or "A, B, C and 5 more" */
char *
quo_finding_list_nodes (const QuoFinding *self, QuoRun *run)
{
  g_autoptr (GString) list = g_string_new (NULL);
  guint n = self->nodes->len;
  char buffer[32];

  for (guint i = 0; i < n; i++)
    {
      const char *name
        = quo_trace_label (quo_run_trace (run), g_array_index (self->nodes, guint, i), buffer);
      gboolean is_too_long
        = i > 0 && g_utf8_strlen (list->str, -1) + g_utf8_strlen (name, -1) > QUO_SHOWN_VALUE;

      if (i > 0 && i + 1 == n)
        return g_strdup_printf (_ ("%s and %s"), list->str, name);
      if (i + 1 == NAMED_MAX || is_too_long)
        return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s and %u more", "%s and %u more",
                                             n - i),
                                list->str, n - i);
      g_string_append_printf (list, "%s%s", i > 0 ? ", " : "", name);
    }
  return g_strdup (list->str);
}

/* Whether it is the result of a check, rather than something that the protocol did. */
gboolean
quo_finding_is_check (const QuoFinding *self)
{
  return self->kind->rank <= QUO_CLASS_EXPECTATION;
}

/* Whether a run is graded as wrong if this finding is bad. */
gboolean
quo_finding_is_about_data (const QuoFinding *self)
{
  return self->kind->rank <= QUO_CLASS_INVARIANT || self->kind->rank == QUO_CLASS_SAFETY;
}

/* Whether it is a violation or harm, expected or not. */
gboolean
quo_finding_is_bad (const QuoFinding *self)
{
  return self->standing == QUO_STANDING_VIOLATED || self->standing == QUO_STANDING_HARM;
}

/* Returns: (transfer none): what a headline says: the title of a check, or else the sentence */
const char *
quo_finding_statement (const QuoFinding *self)
{
  return quo_finding_is_check (self) ? self->title : self->sentence;
}

/* Whether it is about exactly @nodes, in their order. */
gboolean
quo_finding_has_nodes (const QuoFinding *self, const GArray *nodes)
{
  return self->nodes->len == nodes->len
         && (nodes->len == 0
             || memcmp (self->nodes->data, nodes->data, nodes->len * sizeof (guint)) == 0);
}
