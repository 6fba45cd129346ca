/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Operations in words. */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "base/error.h"
#include "base/gettext.h"
#include "check/explanation.h"
#include "history/classroom/classroom.h"
#include "history/data-type.h"
#include "history/formats/threads.h"
#include "history/origin.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"

#define LIST_CHARS        24
#define VALUE_CHARS       100
#define WITNESS_STEPS_MAX 8

static void
add_value (QuoHistory *history, QuoValue value, GString *out)
{
  g_autoptr (GString) text = g_string_new (NULL);
  guint32 n = 0;

  quo_history_describe_value (history, value, text);
  if (value != QUO_VALUE_UNKNOWN && (value & QUO_VALUE_LIST) != 0)
    quo_history_list (history, value, &n);
  if (n > 1 && g_utf8_strlen (text->str, -1) > LIST_CHARS)
    g_string_printf (text, g_dngettext (GETTEXT_PACKAGE, "%u element", "%u elements", n), n);

  g_autofree char *shown = quo_shorten_text (text->str, VALUE_CHARS);

  g_string_append (out, shown);
}

/* Whether sentences name @key as in "key 3", so that it is not mistaken for a value. */
static gboolean
is_numeric_key (QuoHistory *history, QuoValue key)
{
  const char *text = (key & QUO_VALUE_LIST) == 0 ? quo_history_text (history, key) : NULL;

  return text != NULL && g_ascii_isdigit (text[text[0] == '-']);
}

static void
add_key (QuoHistory *history, QuoValue key, GString *out)
{
  g_autoptr (GString) text = g_string_new (NULL);

  add_value (history, key, text);
  g_string_append_printf (out, is_numeric_key (history, key) ? _ ("key %s") : "%s", text->str);
}

static void
add_action (QuoHistoryDiagram *self, guint32 operation, GString *out)
{
  QuoHistory *history = self->history;
  const QuoOperations *o = quo_history_operations (history);
  gboolean has_number = o->n_parts[operation] == 0 && is_numeric_key (history, o->key[operation]);
  g_autofree char *steps = NULL;

  if (self->has_requests)
    {
      quo_requests_describe (self->run, o->call_event[operation], out);
      return;
    }
  for (guint32 i = 0; i < o->n_parts[operation]; i++)
    has_number
      |= is_numeric_key (history, quo_history_parts (history)->key[o->first_part[operation] + i]);
  if (!has_number)
    {
      quo_history_describe (history, operation, out);
      return;
    }
  steps = quo_describe_steps (history, operation);
  g_string_append (out, steps);
}

/* Whether the client took the answer from a fallback, which is read then. */
gboolean
quo_history_read_fallback (const QuoHistoryFrame *frame, guint32 operation, QuoEvent *ret_fallback)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);
  guint32 end = frame->o->return_event[operation];

  return trace != NULL && end != QUO_NO_EVENT && quo_read_fallback (trace, end, ret_fallback);
}

/* "x → 10 (cache, up to 950 ms old)" */
static void
add_fallback (const QuoHistoryFrame *frame, guint32 operation, GString *out)
{
  QuoEvent fallback;

  if (!quo_history_read_fallback (frame, operation, &fallback))
    return;
  g_string_append (out, " (");
  quo_describe_fallback (quo_run_trace (frame->self->run), &fallback, out);
  g_string_append_c (out, ')');
}

/* A read, a write or a compare-and-set. A file with one register does not name it. */
static void
add_access (const QuoHistoryFrame *frame, guint32 operation, GString *out)
{
  QuoHistory *history = frame->self->history;
  const QuoOperations *o = frame->o;
  gboolean is_read = o->kind[operation] == QUO_OPERATION_READ;
  gboolean is_cas = o->kind[operation] == QUO_OPERATION_CAS;
  gboolean has_key = o->key[operation] != QUO_VALUE_NONE;
  g_autofree char *typed = quo_classroom_operation_text (history, operation);

  if (typed != NULL)
    {
      g_string_append (out, typed);
      return;
    }
  if (frame->has_verbs)
    g_string_append_printf (out, "%s ",
                            is_cas    ? "CAS"
                            : is_read ? C_ ("operation", "read")
                                      : C_ ("operation", "write"));
  if (has_key)
    {
      add_key (history, o->key[operation], out);
      g_string_append (out, is_cas ? ": " : " ");
    }
  if (is_cas)
    {
      add_value (history, o->expected[operation], out);
      g_string_append (out, " ⇒ ");
    }
  else if (is_read || has_key || !frame->has_verbs)
    g_string_append (out, is_read ? "→ " : "= ");
  add_value (history, is_read ? o->result[operation] : o->argument[operation], out);
}

/* "failed CAS: x ≠ 1" */
static void
add_mismatch (const QuoHistoryFrame *frame, guint32 operation, GString *out)
{
  g_string_append_printf (out, "%s: ", _ ("failed CAS"));
  if (frame->o->key[operation] != QUO_VALUE_NONE)
    {
      add_key (frame->self->history, frame->o->key[operation], out);
      g_string_append_c (out, ' ');
    }
  g_string_append (out, "≠ ");
  add_value (frame->self->history, frame->o->expected[operation], out);
}

/* An operation whose result and outcome are still in the hidden future. */
static void
add_invocation (const QuoHistoryFrame *frame, guint32 operation, GString *out)
{
  QuoHistory *history = frame->self->history;
  QuoOperationKind kind = frame->o->kind[operation];
  QuoEvent call;

  if (frame->self->has_requests)
    {
      quo_trace_read (quo_run_trace (frame->self->run), frame->o->call_event[operation], &call);
      quo_describe_event (quo_run_trace (frame->self->run), &call, out);
      return;
    }
  for (guint32 i = 0; i < quo_count_steps (history, operation); i++)
    {
      guint32 part = frame->o->first_part[operation] + i;
      gboolean is_part = kind == QUO_OPERATION_TRANSACTION;
      guint step = is_part ? quo_history_parts (history)->kind[part] : kind;
      QuoValue key = is_part ? quo_history_parts (history)->key[part] : frame->o->key[operation];
      gboolean is_cas = kind == QUO_OPERATION_CAS || kind == QUO_OPERATION_DIFFERS;

      g_string_append (out, i > 0 ? "; " : "");
      if (kind == QUO_OPERATION_WRITE || kind == QUO_OPERATION_CAS)
        add_access (frame, operation, out);
      else if (is_cas || quo_operation_is (step, QUO_HAS_RESULT))
        {
          g_string_append (out, is_cas ? "CAS" : quo_operation_verb (step));
          if (key != QUO_VALUE_NONE)
            add_key (history, key, g_string_append_c (out, ' '));
        }
      else if (!is_part)
        add_action (frame->self, operation, out);
      else
        {
          g_autofree char *text = quo_describe_step (history, operation, i);

          g_string_append (out, text);
        }
    }
}

/* A workload's violation leaves out the steps of a transaction that do not show it. */
static void
add_witness (const QuoHistoryFrame *frame, guint32 operation, GString *out)
{
  QuoHistory *history = frame->self->history;
  const QuoValue *keys = quo_history_parts (history)->key + frame->o->first_part[operation];
  QuoValue key = frame->check->violation->key;
  guint32 n = frame->o->n_parts[operation], n_shown = 0;
  gboolean has_key = FALSE;

  for (guint32 i = 0; i < n; i++)
    has_key |= keys[i] == key;
  for (guint32 i = 0; i < n; i++)
    {
      if (has_key ? keys[i] != key : i >= WITNESS_STEPS_MAX)
        continue;

      g_autofree char *step = quo_describe_step (history, operation, i);

      g_string_append_printf (out, "%s%s", n_shown++ > 0 ? "; " : "", step);
    }
  if (n_shown < n)
    g_string_append (out, "; …");
}

/* The text of a bar, as in "x = 2" or "x → 1". */
char *
quo_history_short_text (const QuoHistoryFrame *frame, guint32 operation, gboolean has_fallback)
{
  QuoHistory *history = frame->self->history;
  const QuoOperations *o = frame->o;
  QuoOperationKind kind = o->kind[operation];
  GString *text = g_string_new (NULL);
  const QuoWorkloadWitness *witness
    = frame->is_pending ? NULL : quo_workload_check_witness (frame->check, operation);
  gboolean is_pending
    = o->end[operation] != QUO_RANK_NEVER && quo_history_is_open (frame, operation);

  if (quo_history_severity (frame, operation) != 0 && o->outcome[operation] == QUO_OUTCOME_OK)
    g_string_append (text, "✗ ");
  if (is_pending)
    add_invocation (frame, operation, text);
  else if (kind == QUO_OPERATION_READ || kind == QUO_OPERATION_WRITE || kind == QUO_OPERATION_CAS)
    add_access (frame, operation, text);
  else if (kind == QUO_OPERATION_DIFFERS)
    add_mismatch (frame, operation, text);
  else if (witness != NULL && kind == QUO_OPERATION_TRANSACTION)
    add_witness (frame, operation, text);
  else
    add_action (frame->self, operation, text);
  if (witness != NULL && witness->remark != NULL)
    g_string_append_printf (text, " (%s)", witness->remark);
  if (has_fallback && !is_pending)
    add_fallback (frame, operation, text);
  if (quo_history_node (history, operation) != NULL)
    g_string_append_printf (text, " @%s", quo_history_node (history, operation));
  return g_string_free (text, FALSE);
}

/* The text for the tooltip and for screen readers. */
char *
quo_history_long_text (const QuoHistoryFrame *frame, guint32 operation)
{
  const QuoOperations *o = frame->o;
  int number = quo_history_number (frame, operation);
  GString *text
    = g_string_new (quo_history_process_label (frame->self->history, o->process[operation]));

  g_string_append (text, ": ");
  if (o->end[operation] != QUO_RANK_NEVER && quo_history_is_open (frame, operation))
    return g_string_free (g_string_append (text, _ ("operation in progress")), FALSE);
  add_action (frame->self, operation, text);
  if (o->outcome[operation] == QUO_OUTCOME_REFUSED)
    g_string_append_printf (text, ", %s", _ ("failed"));
  if (o->outcome[operation] == QUO_OUTCOME_UNKNOWN)
    g_string_append_printf (text, ", %s", _ ("no response"));
  add_fallback (frame, operation, text);
  if (quo_history_node (frame->self->history, operation) != NULL)
    g_string_append_printf (text, _ (", node %s"),
                            quo_history_node (frame->self->history, operation));
  if (frame->self->has_times)
    {
      g_autofree char *from
        = quo_mark_time (frame->self->run, o->called_at[operation], QUO_MICROSECOND);
      g_string_append_printf (text, ", %s", from);
      if (o->end[operation] != QUO_RANK_NEVER)
        {
          g_autofree char *to
            = quo_mark_time (frame->self->run, o->returned_at[operation], QUO_MICROSECOND);
          g_string_append_printf (text, " – %s", to);
        }
    }
  if (number > 0)
    g_string_append_printf (text, _ (", operation %d of the violation"), number);
  return g_string_free (text, FALSE);
}

/* Beside a verdict, a thread is named by its processes that the violation involves, or else by its
 * first one: "process 7, …". */
static char *
name_by_processes (const QuoHistoryFrame *frame, guint32 lane)
{
  const QuoHistoryDiagram *self = frame->self;
  const guint32 *process = frame->o->process;
  guint32 earliest = process[self->operations[self->starts[lane]]];
  guint32 latest = process[self->operations[self->starts[lane + 1] - 1]];
  guint32 first = earliest, last = G_MAXUINT32;
  g_autoptr (GString) others = g_string_new (NULL);

  for (guint32 i = 0; frame->verdict != NULL && i < frame->verdict->n_operations; i++)
    {
      guint32 operation = frame->verdict->operations[i];

      if (quo_history_lane (frame, operation) != lane || process[operation] == last)
        continue;
      if (last == G_MAXUINT32)
        first = process[operation];
      else
        g_string_append_printf (others, ", %s",
                                quo_history_process_label (self->history, process[operation]));
      last = process[operation];
    }
  if (earliest != latest && (first != earliest || last != latest))
    g_string_append (others, ", …");

  g_autofree char *name = quo_history_process_text (self->history, first);

  return g_strconcat (name, others->str, NULL);
}

/* An excerpt names the processes that it shows, as sentences do. Jepsen renumbers a process after
 * an unknown outcome, so a lane may have several. */
char *
quo_history_lane_name (const QuoHistoryFrame *frame, guint32 lane)
{
  QuoHistory *history = frame->self->history;
  guint32 first = G_MAXUINT32, last = G_MAXUINT32;
  g_autoptr (GString) others = g_string_new (NULL);

  if (frame->excerpt == NULL && frame->is_alone)
    return name_by_processes (frame, lane);
  if (frame->excerpt == NULL)
    return quo_history_thread_label (history, frame->self->lanes[lane]);
  quo_each (const QuoExcerptBar, bar, frame->excerpt->bars)
    {
      guint32 process = frame->o->process[bar->operation];

      if (quo_history_lane (frame, bar->operation) != lane || process == last)
        continue;
      if (first == G_MAXUINT32)
        first = process;
      else
        g_string_append_printf (others, ", %s", quo_history_process_label (history, process));
      last = process;
    }
  if (others->len > 0 && frame->verdict != NULL && frame->verdict->n_operations == 0)
    return quo_history_thread_label (history, frame->self->lanes[lane]);

  g_autofree char *name = quo_history_process_text (history, first);

  return g_strconcat (name, others->str, NULL);
}

/* The name of the lane that stands for the clients that are left out. */
char *
quo_history_others_name (const QuoHistoryFrame *frame)
{
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u more client", "%u more clients",
                                       frame->n_hidden),
                          frame->n_hidden);
}
