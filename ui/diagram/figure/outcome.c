/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Puts the point of a run without narration into words. */

#include "diagram/figure/outcome.h"

#include "diagram/figure/final-data.h"
#include "diagram/figure/sentences.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static char *
takeover_sentence (QuoTraceIndex *index, guint32 event)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  QuoRoleSpan span = quo_trace_index_span_at (index, quo_trace_node (trace, event), event + 1);

  return quo_figure_takeover_sentence (trace, quo_trace_index_palette (index), event, span.role);
}

/* Returns a disruption as a clause that follows “after”. */
static char *
fault_clause (QuoTrace *trace, guint32 fault)
{
  char buffer[32];
  QuoEvent event;

  quo_trace_read (trace, fault, &event);
  /* One link has at most two directions. */
  if (event.kind == QUO_EVENT_LINKS && event.what == QUO_LINKS_CUT)
    for (guint32 i = fault, n = 0;
         i < quo_trace_length (trace) && quo_trace_time (trace, i) == event.time; i++)
      if (quo_trace_kind (trace, i) == QUO_EVENT_LINKS && ++n > 2)
        return g_strdup (C_ ("after", "links are cut"));
  if (event.kind == QUO_EVENT_LINKS)
    return g_strdup (event.what == QUO_LINKS_CUT ? C_ ("after", "a link is cut")
                                                 : C_ ("after", "a partition begins"));
  return g_strdup_printf (event.kind == QUO_EVENT_CRASH ? C_ ("after", "%s crashes")
                                                        : C_ ("after", "%s pauses"),
                          quo_trace_label (trace, event.node, buffer));
}

static char *
succession_sentence (QuoTraceIndex *index, QuoReaction reaction)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint node = quo_trace_node (trace, reaction.event);
  QuoRoleSpan span = quo_trace_index_span_at (index, node, reaction.event + 1);
  char buffers[2][32];

  /* Translators: two nodes and a role, as in “S2 succeeds S1 as leader.” */
  return g_strdup_printf (_ ("%s succeeds %s as %s."), quo_trace_label (trace, node, buffers[0]),
                          quo_trace_label (trace, reaction.peer, buffers[1]),
                          quo_palette_role_id (quo_trace_index_palette (index), span.role));
}

static char *
reorder_sentence (QuoTrace *trace, QuoReaction reaction)
{
  g_autofree char *early = quo_figure_event_label (trace, reaction.fault);
  g_autofree char *late = quo_figure_event_label (trace, reaction.event);
  char buffers[2][32];

  /* Translators: two nodes, and two things that the second does, such as “delivers A:1”. */
  return g_strdup_printf (_ ("In the end, the logs differ: unlike %s, %s first %s and then %s%s"),
                          quo_trace_label (trace, reaction.peer, buffers[0]),
                          quo_trace_label (trace, quo_trace_node (trace, reaction.event),
                                           buffers[1]),
                          early, late, strchr (".?!", late[strlen (late) - 1]) != NULL ? "" : ".");
}

/* Returns “Every node learns red.” if every running node has made the note @index by then, and else
 * its own sentence. */
char *
quo_figure_sequel_sentence (QuoTraceIndex *all, guint32 index)
{
  QuoTrace *trace = quo_trace_index_trace (all);
  g_autofree char *label = quo_figure_event_label (trace, index);
  guint n = quo_figure_count_agreeing (all, index);

  if (n == 0)
    return quo_figure_event_sentence (trace, index);
  if (n < quo_trace_n_nodes (trace))
    /* Translators: %s is what a node does, such as “learns red”. */
    return g_strdup_printf (_ ("Every running node %s."), label);
  /* Translators: %s is what a node does, such as “learns red”. */
  return g_strdup_printf (_ ("Every node %s."), label);
}

static char *
stall_text (QuoTrace *trace, QuoReaction stall, const char *fault, const char *repair)
{
  guint32 end = quo_trace_peer (trace, stall.event);
  g_autofree char *label = quo_figure_operation_label (trace, stall.event, end);
  g_autofree char *duration
    = quo_time_format_short (quo_trace_time (trace, end) - quo_trace_time (trace, stall.event), 3);

  /* Translators: a sentence about a fault, an operation such as “write x = 1”, a sentence about the
   * repair of the fault, and a duration. */
  return g_strdup_printf (_ ("%s “%s” has to wait. %s The operation succeeds after %s."), fault,
                          label, repair, duration);
}

static char *
reaction_sentence (QuoTraceIndex *index, QuoReaction reaction)
{
  QuoTrace *trace = quo_trace_index_trace (index);

  switch (reaction.kind)
    {
    case QUO_REACTION_TAKEOVER:
      return takeover_sentence (index, reaction.event);
    case QUO_REACTION_SEQUEL:
      return quo_figure_sequel_sentence (index, reaction.event);
    case QUO_REACTION_FALLBACK:
      return quo_figure_completion_sentence (trace, reaction.event);
    case QUO_REACTION_STALL:
      return quo_figure_stall_sentence (trace, reaction.event);
    case QUO_REACTION_DETECTION:
    case QUO_REACTION_FAILURE:
    case QUO_REACTION_REORDER:
    default:
      return quo_figure_event_sentence (trace, reaction.event);
    }
}

/* Tells the fault, the event @between and the reaction's @sentence one after the other. */
static char *
chain_text (QuoTraceIndex *index, QuoReaction reaction, guint32 between, const char *sentence)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  g_autofree char *fault = quo_figure_event_sentence (trace, reaction.fault);
  g_autofree char *middle = quo_figure_event_sentence (trace, between);

  if (reaction.kind == QUO_REACTION_STALL)
    return stall_text (trace, reaction, fault, middle);
  if (reaction.interim == 0)
    return g_strjoin (" ", fault, middle, sentence, NULL);

  g_autofree char *interim = reaction.kind == QUO_REACTION_TAKEOVER
                               ? takeover_sentence (index, reaction.interim)
                               : quo_figure_sequel_sentence (index, reaction.interim);
  g_autofree char *own = quo_figure_event_sentence (trace, reaction.event);

  return g_strjoin (" ", fault, interim, middle,
                    reaction.kind == QUO_REACTION_SEQUEL ? own : sentence, NULL);
}

static char *
reaction_text (QuoTraceIndex *index, QuoReaction reaction)
{
  QuoTrace *trace = quo_trace_index_trace (index);

  if (reaction.event == QUO_NO_EVENT)
    return NULL;
  if (reaction.kind == QUO_REACTION_REORDER)
    return reorder_sentence (trace, reaction);

  g_autofree char *sentence = reaction_sentence (index, reaction);

  if (reaction.fault == reaction.event && reaction.kind == QUO_REACTION_TAKEOVER)
    return succession_sentence (index, reaction);
  if (reaction.fault == reaction.event)
    return g_steal_pointer (&sentence);

  /* “After” would blame a fault that may be over. */
  guint32 between = reaction.warning > 0 ? reaction.warning
                    : reaction.kind == QUO_REACTION_DETECTION
                      ? QUO_NO_EVENT
                      : quo_figure_find_repair (trace, reaction);

  if (between != QUO_NO_EVENT)
    return chain_text (index, reaction, between, sentence);

  char buffer[32];
  const char *actor = quo_trace_label (trace, quo_trace_node (trace, reaction.event), buffer);
  /* A sentence that begins with a capital can follow a clause only if that is a name's. */
  gboolean is_list
    = reaction.kind == QUO_REACTION_SEQUEL || quo_figure_is_warning (trace, reaction.fault)
      || (reaction.kind == QUO_REACTION_FAILURE && g_unichar_isupper (g_utf8_get_char (sentence))
          && !g_str_has_prefix (sentence, actor));
  g_autofree char *fault = is_list ? quo_figure_event_sentence (trace, reaction.fault)
                                   : fault_clause (trace, reaction.fault);

  if (is_list)
    return g_strjoin (" ", fault, sentence, NULL);
  if (reaction.kind == QUO_REACTION_FAILURE || reaction.kind == QUO_REACTION_FALLBACK)
    /* Translators: a clause such as “S1 crashes”, and a sentence about an operation. */
    return g_strdup_printf (_ ("After %s, %s"), fault, sentence);

  g_autofree char *delay = quo_time_format_short (quo_trace_time (trace, reaction.event)
                                                    - quo_trace_time (trace, reaction.fault),
                                                  3);

  /* Translators: a duration, a clause such as “S2 crashes”, and a sentence such as “S1 becomes
   * leader.” */
  return g_strdup_printf (_ ("%s after %s, %s"), delay, fault, sentence);
}

/* Returns how many operations succeed, or NULL if they are few, or none fails or is stuck. */
static char *
operations_text (QuoTraceIndex *index, QuoTime end)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint n, n_counted = 0, n_ok = 0;
  const guint32 *calls = quo_trace_index_marks (index, QUO_EVENT_INVOKE, &n);

  for (guint i = 0; i < n; i++)
    if (quo_figure_is_failure (index, calls[i], end))
      n_counted++;
    else if (quo_trace_peer (trace, calls[i]) != QUO_NO_EVENT)
      {
        n_counted++;
        n_ok++;
      }
  if (n_ok == n_counted || n_counted <= QUO_FEW_OPERATIONS)
    return NULL;
  if (n_ok == 0)
    return g_strdup (_ ("No client sees an operation succeed."));
  /* Translators: the operations that succeed, and all operations. */
  return g_strdup_printf (ngettext ("Clients see %u of %u operation succeed.",
                                    "Clients see %u of %u operations succeed.", n),
                          n_ok, n);
}

/* Returns the final states after the first disruption and its repair, or NULL. */
static char *
ending_text (QuoRun *run, QuoTraceIndex *index)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autofree char *end = quo_figure_end_text (run, index);
  guint32 trouble = quo_figure_find_trouble (trace);

  if (end == NULL || !quo_figure_is_disruption (trace, trouble))
    return g_steal_pointer (&end);

  QuoReaction rest = { .fault = trouble, .event = quo_run_n_events (run) };
  guint32 repair = quo_figure_find_repair (trace, rest);
  g_autofree char *fault = quo_figure_event_sentence (trace, trouble);

  if (repair == QUO_NO_EVENT)
    return g_strjoin (" ", fault, end, NULL);

  g_autofree char *later = quo_figure_event_sentence (trace, repair);

  return g_strjoin (" ", fault, later, end, NULL);
}

/**
 * quo_figure_outcome:
 *
 * The outcome is the run's point. A run with at most one operation or command and no new leader
 * ends with the states of its nodes.
 *
 * Returns: (transfer full) (nullable): one or two translated sentences
 */
char *
quo_figure_outcome (QuoRun *run)
{
  char *result = quo_figure_measured_result (run);

  if (result != NULL)
    return result;

  g_autoptr (QuoTraceIndex) index = quo_trace_index_new (quo_run_trace (run));
  QuoReaction reaction = quo_figure_find_reaction (run, index);
  g_autofree char *answer = reaction_text (index, reaction);

  if (answer == NULL)
    return ending_text (run, index);

  g_autofree char *more
    = reaction.kind == QUO_REACTION_FAILURE     ? operations_text (index, quo_run_end (run))
      : reaction.kind == QUO_REACTION_DETECTION ? quo_figure_end_text (run, index)
      : reaction.failure > 0 ? quo_figure_event_sentence (quo_run_trace (run), reaction.failure)
                             : NULL;

  return g_strjoin (" ", answer, more, NULL);
}
