/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/subject.h"

#include "scenario/lesson.h"

/* @field may be -1, which no event changes. */
gboolean
quo_subject_changes_field (QuoTrace *trace, guint32 event, int field)
{
  QuoChangeReader reader;
  QuoChange change;

  if (field < 0)
    return FALSE;
  quo_trace_changes (trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if ((int) change.field == field)
      return TRUE;
  return FALSE;
}

gboolean
quo_subject_changes_role (QuoTrace *trace, const QuoPalette *palette, guint32 event)
{
  return quo_subject_changes_field (trace, event, palette->role)
         || quo_subject_changes_field (trace, event, palette->epoch);
}

/**
 * quo_subject_looked_at:
 * @question: what the step asks
 *
 * A question does not point at its answer. Only a lesson's choice keeps its emphasis.
 *
 * Returns: (transfer full) (nullable) (element-type guint): the participants to emphasize
 */
GArray *
quo_subject_looked_at (QuoRun *run, const QuoNarration *narration, QuoAskKind question)
{
  QuoTrace *trace = quo_run_trace (run);
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  g_autoptr (GArray) all = g_array_new (FALSE, FALSE, sizeof (guint));

  if (question != QUO_ASK_NOTHING
      && (question != QUO_ASK_CHOICE || !quo_scenario_is_lesson (quo_run_scenario (run))))
    return NULL;
  for (guint i = 0; i < n; i++)
    if (narration->is_looked_at[i] != 0)
      g_array_append_val (all, i);
  return all->len < n ? g_steal_pointer (&all) : NULL;
}

/* Returns the first event of at least @lowest that does not merely end a message or an operation;
 * or @end. */
guint32
quo_subject_find (QuoTrace *trace, QuoRelevance *levels, guint32 from, guint32 end, QuoLevel lowest)
{
  for (; from < end; from++)
    {
      QuoEventKind kind = quo_trace_kind (trace, from);

      if (kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_LOSE && kind != QUO_EVENT_RETURN
          && quo_relevance_level (levels, from) >= lowest)
        break;
    }
  return from;
}

/* The run's levels count a repeated note as routine. But of the notes of one kind that a node makes
 * at one instant, the first alone would seem to be all. */
void
quo_subject_raise_notes (QuoTrace *trace, QuoRelevance *levels, guint32 first, guint32 end)
{
  for (guint32 i = first; i < end; i++)
    {
      QuoEvent note, other;

      if (quo_trace_kind (trace, i) != QUO_EVENT_NOTE
          || quo_relevance_level (levels, i) != QUO_LEVEL_SUBJECT)
        continue;
      quo_trace_read (trace, i, &note);
      for (guint32 k = i + 1; k < end && quo_trace_time (trace, k) == note.time; k++)
        {
          if (quo_trace_kind (trace, k) != QUO_EVENT_NOTE || quo_trace_node (trace, k) != note.node)
            continue;
          quo_trace_read (trace, k, &other);
          if (other.what != note.what)
            continue;
          quo_relevance_raise (levels, k, QUO_LEVEL_SUBJECT);
          break;
        }
    }
}

/* Returns what an excerpt of @view must contain. */
QuoAnchor
quo_subject_find_anchor (QuoRun *run, const QuoView *view)
{
  QuoVerdicts *verdicts = view->content.model > 0 ? quo_view_verdicts (view, run) : NULL;
  g_autoptr (QuoAnswer) own
    = verdicts != NULL ? quo_answer_new (run, (int) view->content.model - 1, verdicts) : NULL;

  return quo_answer_find_anchor (own != NULL ? own : quo_run_answer (run), run, view->content.from,
                                 view->content.to);
}
