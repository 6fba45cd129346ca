/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Summarizes and ranks the traces in a file of spans. A collector's file has hundreds of them, and
 * most are routine. */

#include "evidence/spans/traces.h"

#include "base/error.h"
#include "base/gettext.h"
#include "evidence/spans/spans-private.h"

#define COMPARE(a, b) (((a) > (b)) - ((a) < (b)))

static void
summary_free (gpointer data)
{
  QuoTraceSummary *self = data;

  g_free (self->id);
  g_free (self->root);
  g_free (self);
}

/* @summaries: by ID
 * Returns: (transfer none): a new summary, which is also a section if there is room for one */
QuoTraceSummary *
quo_spans_add_trace (QuoEvidence *evidence, GHashTable *summaries, const char *id)
{
  QuoTraceSummary *self = g_new0 (QuoTraceSummary, 1);

  if (evidence->traces == NULL)
    evidence->traces = g_ptr_array_new_with_free_func (summary_free);
  g_ptr_array_add (evidence->traces, self);
  quo_evidence_section (evidence, id);
  self->id = g_strdup (id);
  self->section = evidence->traces->len <= QUO_SECTIONS_MAX ? evidence->traces->len : 0;
  self->from = self->focus = QUO_TIME_NEVER;
  g_hash_table_insert (summaries, self->id, self);

  return self;
}

/* @span has its recorded times. */
void
quo_trace_summary_count (QuoTraceSummary *self, const QuoTraceSpan *span)
{
  gboolean is_root = span->parent_id == NULL;
  gboolean is_better_root = is_root == self->has_root ? span->start < self->root_start : is_root;

  if (self->n_spans++ == 0 || is_better_root)
    {
      g_free (self->root);
      self->root = quo_shorten_text (span->name, QUO_SHOWN_VALUE);
      self->has_root = is_root;
      self->root_start = span->start;
    }
  self->is_failed |= span->is_failed;
  if (span->is_untimed)
    return;
  self->start = self->end > 0 ? MIN (self->start, span->start) : span->start;
  self->end = MAX (self->end, span->end);
}

/* @span has its lane and the times of the run. */
void
quo_trace_summary_locate (QuoTraceSummary *self, const QuoTraceSpan *span, gboolean is_called)
{
  QuoTime time = span->is_failed ? span->end : span->start;
  gboolean is_better
    = span->is_failed == self->is_focus_failure ? time < self->focus : span->is_failed;

  self->from = MIN (self->from, span->start);
  self->to = MAX (self->to, span->end);
  self->n_messages += is_called ? 1 : 0;
  if (is_better && (is_called || span->is_failed))
    {
      self->focus = time;
      self->is_focus_failure = span->is_failed;
    }
}

/**
 * quo_evidence_traces:
 * @info: of any format
 *
 * Returns: (transfer none) (nullable) (element-type QuoTraceSummary): the traces in the order of
 *   the sections, or %NULL unless the file has spans
 */
GPtrArray *
quo_evidence_traces (const QuoEvidenceInfo *info)
{
  return ((const QuoEvidence *) info)->traces;
}

static int
compare_traces (gconstpointer a, gconstpointer b)
{
  const QuoTraceSummary *one = *(QuoTraceSummary *const *) a;
  const QuoTraceSummary *other = *(QuoTraceSummary *const *) b;

  if ((one->n_messages > 0) != (other->n_messages > 0))
    return COMPARE (other->n_messages, one->n_messages);
  if (one->is_failed != other->is_failed)
    return one->is_failed ? -1 : 1;
  if (one->n_spans != other->n_spans)
    return COMPARE (other->n_spans, one->n_spans);

  return COMPARE (other->end - other->start, one->end - one->start);
}

/**
 * quo_evidence_rank_traces:
 * @info: of a file of spans
 *
 * Traces with messages come first, and among them those that failed. Ties go to the trace with
 * more spans, and then to the longer one.
 *
 * Returns: (transfer container) (element-type QuoTraceSummary): all traces
 */
GPtrArray *
quo_evidence_rank_traces (const QuoEvidenceInfo *info)
{
  g_return_val_if_fail (quo_evidence_traces (info) != NULL, NULL);

  GPtrArray *ranked = g_ptr_array_new ();

  g_ptr_array_extend (ranked, quo_evidence_traces (info), NULL, NULL);
  g_ptr_array_sort (ranked, compare_traces);

  return ranked;
}

/**
 * quo_trace_summary_describe:
 * @self: a trace
 * @name_max: how many characters of the root's name are kept
 *
 * Returns: (transfer full): a text such as “checkout, 20 ms, failed”
 */
char *
quo_trace_summary_describe (const QuoTraceSummary *self, guint name_max)
{
  g_autofree char *visible = quo_visible_text (self->root);
  g_autofree char *name = quo_shorten_text (visible, name_max);
  g_autofree char *duration = quo_time_format_short (self->end - self->start, 3);
  GString *text = g_string_new (name);

  if (self->end > self->start)
    g_string_append_printf (text, ", %s", duration);
  if (self->is_failed)
    g_string_append_printf (text, ", %s", _ ("a span failed"));

  return g_string_free (text, FALSE);
}
