/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/moments/sentences.h"

#include "base/gettext.h"
#include "contract/display-names.h"
#include "trace/annotations.h"
#include "trace/notes.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"
#include "trace/text/result-words.h"

#include <string.h>

static char *
describe (QuoTrace *trace, const QuoEvent *event)
{
  GString *text = g_string_new (NULL);

  quo_describe_event (trace, event, text);
  return g_string_free (text, FALSE);
}

/* Returns "write x = 1", "read x → 1" or "write x = 2 (failed)". @end is the operation's
 * return, or QUO_NO_EVENT while it is pending. */
char *
quo_figure_operation_label (QuoTraceIndex *index, guint32 invoke, guint32 end)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  g_autofree char *request = quo_figure_event_label (trace, invoke);
  QuoTraceCall call;

  if (end == QUO_NO_EVENT || !quo_trace_call (index, invoke, &call))
    /* Translators: %s is an operation, such as “write x = 1”. */
    return g_strdup_printf (_ ("%s (pending)"), request);
  if (call.status == QUO_STATUS_UNKNOWN)
    /* Translators: %s is an operation, such as “write x = 1”. */
    return g_strdup_printf (_ ("%s (outcome unknown)"), request);
  if (call.status != QUO_STATUS_OK)
    {
      g_autofree char *status = quo_figure_event_label (trace, end);

      return g_strdup_printf ("%s (%s)", request, status);
    }
  if (call.kind != QUO_OP_READ && (call.kind != QUO_OP_TRANSACTION || call.result == 0))
    return g_steal_pointer (&request);

  g_autoptr (GString) value = g_string_new (call.result == 0 ? _ ("(empty)") : "");

  if (call.result != 0)
    quo_describe_result (trace, call.result, call.kind == QUO_OP_READ, value);
  if (call.kind == QUO_OP_TRANSACTION && quo_result_has_reads (trace, call.result))
    /* Translators: a transaction, and the values that it read, such as “x=1”. */
    return g_strdup_printf (_ ("%s (saw %s)"), request, value->str);
  if (call.fallback == QUO_FALLBACK_NONE)
    return g_strdup_printf ("%s → %s", request, value->str);
  return g_strdup_printf ("%s → %s (%s)", request, value->str,
                          call.fallback == QUO_FALLBACK_ANY || call.fallback == QUO_FALLBACK_LOCAL
                            ? quo_event_kind_name (QUO_EVENT_FALLBACK)
                            : quo_declared_name (quo_fallback_names[call.fallback]));
}

/* Returns what is written beside the dot of an event. */
char *
quo_figure_event_label (QuoTrace *trace, guint32 index)
{
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  if (event.kind == QUO_EVENT_VIOLATION)
    return g_strdup_printf (_ ("“%s” violated"),
                            quo_invariant_name (
                              quo_trace_declaration (trace)->invariants[event.what].id));
  if (event.kind == QUO_EVENT_RESTART)
    return g_strdup (_ ("restarts"));
  if (event.kind != QUO_EVENT_COMMAND || !quo_trace_is_void (trace, index))
    return describe (trace, &event);

  g_autofree char *command = describe (trace, &event);

  /* Translators: %s is a command, such as “acquire the lock”. */
  return g_strdup_printf (_ ("%s (rejected)"), command);
}

/* Whether the label of a note begins with a verb of which its node is the subject. */
static gboolean
is_predicate (QuoTrace *trace, const QuoEvent *note)
{
  const char *label = quo_trace_declaration (trace)->notes[note->what].label;
  gsize length = label != NULL ? strspn (label, "abcdefghijklmnopqrstuvwxyz") : 0;

  return length > 1 && label[length - 1] == 's' && (label[length] == ' ' || label[length] == '\0');
}

static char *
send_sentence (QuoTrace *trace, const QuoEvent *send, const char *sender)
{
  g_autoptr (GString) message = g_string_new (NULL);
  QuoEvent end = { 0 };
  char buffer[32];

  quo_describe_arrow (trace, send, message);
  if (send->peer != QUO_NO_EVENT)
    quo_trace_read (trace, send->peer, &end);
  if (end.kind == QUO_EVENT_LOSE && end.what == QUO_LOSS_DROPPED)
    /* Translators: a message, its sender and its receiver. */
    return g_strdup_printf (_ ("“%s” from %s to %s is lost."), message->str, sender,
                            quo_trace_label (trace, send->to, buffer));
  if (quo_trace_is_delayed (trace, send->index))
    /* Translators: a message, its sender and its receiver. */
    return g_strdup_printf (_ ("“%s” from %s to %s is delayed."), message->str, sender,
                            quo_trace_label (trace, send->to, buffer));
  /* Translators: the sender, a message and the receiver. */
  return g_strdup_printf (_ ("%s sends “%s” to %s."), sender, message->str,
                          quo_trace_label (trace, send->to, buffer));
}

/* Only an imported invariant can lack a summary. */
static char *
violation_sentence (const QuoDeclaration *declaration, guint invariant)
{
  const QuoInvariantSpec *spec = &declaration->invariants[invariant];
  gboolean has_summary = spec->summary != NULL && *spec->summary != '\0';

  if (declaration->has_free_text && has_summary)
    return g_strdup_printf (_ ("%s is violated."), _ (spec->summary));
  return g_strdup_printf (_ ("The invariant “%s” no longer holds."),
                          has_summary ? _ (spec->summary) : quo_display_name (spec->id));
}

static char *
event_sentence (QuoTrace *trace, guint32 index)
{
  char buffer[32];
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  if (event.kind == QUO_EVENT_VIOLATION)
    return violation_sentence (quo_trace_declaration (trace), event.what);

  g_autofree char *label = quo_figure_event_label (trace, index);

  if (event.node >= quo_trace_n_nodes (trace) + quo_trace_n_clients (trace))
    return quo_end_sentence (label);

  const char *who = quo_trace_label (trace, event.node, buffer);

  if (event.kind == QUO_EVENT_DISK_LOST || quo_trace_is_disk_crash (trace, index))
    return g_strdup_printf (_ ("%s loses its disk."), who);
  if (event.kind == QUO_EVENT_CRASH || event.kind == QUO_EVENT_RESTART)
    return g_strdup_printf (event.kind == QUO_EVENT_CRASH ? _ ("%s crashes.") : _ ("%s restarts."),
                            who);
  if (event.kind == QUO_EVENT_SEND)
    return send_sentence (trace, &event, who);
  if (event.kind == QUO_EVENT_COMMAND)
    /* Translators: a node, and a command of the script such as “acquire the lock”. */
    return g_strdup_printf (_ ("%s is asked to %s."), who, label);
  if (quo_trace_note (trace, index, NULL) == QUO_MEANS_LOCAL_EVENT)
    /* Translators: the name of an event, such as “a1”, and a node. */
    return g_strdup_printf (_ ("The local event “%s” occurs at %s."), label, who);
  if (event.kind == QUO_EVENT_NOTE && is_predicate (trace, &event))
    /* Translators: a node and what it does, as in “S1 suspects S2.” */
    return g_strdup_printf (C_ ("caption", "%s %s."), who, label);
  /* Translators: a node and what happens there, as in “S1: the lease expires.” */
  return g_strdup_printf (C_ ("caption", "%s: %s."), who, label);
}

/* Returns a caption for one event of a run without narration. */
char *
quo_figure_event_sentence (QuoTrace *trace, guint32 index)
{
  return quo_trim_double_stop (event_sentence (trace, index));
}
