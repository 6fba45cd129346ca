/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "export/imports.h"

#include "base/each.h"
#include "sim/describe.h"
#include "sim/trace-annotations.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define QUOTE_MAX 60 /* characters */

/* The figure of a log with more messages is an excerpt, which may lack the longest chain. */
#define CHAIN_MESSAGES_MAX 6

/* A conclusion names at most this many overtaken messages. */
#define RACES_MAX 3

typedef struct
{
  guint n;
  guint32 first; /* sends */
  guint32 last;
  guint n_lost;
  guint32 first_lost; /* a send */
  guint n_races;
  guint32 overtaken[RACES_MAX]; /* sends */
  guint longest_chain;
} Messages;

/* Returns the format and the name of the file, or of the folder that was read. */
char *
quo_import_title (QuoRun *run)
{
  const char *kind = _ (quo_trace_declaration (quo_run_trace (run))->title);
  const QuoEvidenceInfo *info = quo_run_evidence (run);

  if (info == NULL || info->path == NULL)
    return g_strdup (kind);

  g_autofree char *name = g_utf8_make_valid (info->title, -1);

  /* Translators: a format and a file name, as in “ShiViz log: chord.log”. */
  return g_strdup_printf (C_ ("title", "%s: %s"), kind, name);
}

/* Returns the text of a note or a message, on one line. */
static char *
text_of (QuoTrace *trace, guint32 index)
{
  GString *text = g_string_new (NULL);
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  quo_describe_name (trace, event.values[0], text);
  return g_strdelimit (g_string_free (text, FALSE), "\n", ' ');
}

static char *
shorten (char *text)
{
  g_autofree char *owned = text;

  if (g_utf8_strlen (owned, -1) <= QUOTE_MAX)
    return g_steal_pointer (&owned);
  *g_utf8_offset_to_pointer (owned, QUOTE_MAX) = '\0';
  return g_strconcat (owned, "…", NULL);
}

static gboolean
is_note (QuoTrace *trace, guint32 index, const char *id)
{
  QuoEvent note;

  if (quo_trace_kind (trace, index) != QUO_EVENT_NOTE)
    return FALSE;
  quo_trace_read (trace, index, &note);
  return g_str_equal (quo_trace_declaration (trace)->notes[note.what].id, id);
}

/* Mermaid has no arrow for a message that has yet to arrive, so a converted run says it in the
 * label. */
static gboolean
is_arrival (QuoTrace *trace, guint32 index)
{
  if (quo_trace_kind (trace, index) != QUO_EVENT_DELIVER)
    return FALSE;

  g_autofree char *text = text_of (trace, quo_trace_cause (trace, index));

  return !g_str_has_suffix (text, ", in flight") && !g_str_has_suffix (text, _ (", in flight"));
}

/* A message is overtaken if one that was sent later reaches the same recipient first. */
static void
find_races (Messages *self, QuoTrace *trace)
{
  gsize n_lanes = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  g_autofree guint32 *latest_of_lane = g_new0 (guint32, n_lanes + 1);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      if (!is_arrival (trace, i))
        continue;

      guint32 send = quo_trace_cause (trace, i);
      guint32 *latest = &latest_of_lane[quo_trace_node (trace, i)];

      if (send < *latest && self->n_races < RACES_MAX)
        self->overtaken[self->n_races] = send;
      self->n_races += send < *latest;
      *latest = MAX (*latest, send);
    }
}

static Messages
survey_messages (QuoTrace *trace)
{
  Messages self = { .first_lost = QUO_NO_EVENT };
  gsize n_lanes = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  g_autofree guint *chain_of_lane = g_new0 (guint, n_lanes + 1);
  g_autofree guint *chain_of_send = g_new0 (guint, quo_trace_length (trace) + 1);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      guint lane = quo_trace_node (trace, i);
      guint32 send = quo_trace_cause (trace, i);

      if (kind == QUO_EVENT_SEND)
        {
          self.first = self.n++ == 0 ? i : self.first;
          self.last = i;
          chain_of_send[i] = chain_of_lane[lane] + 1;
        }
      else if (kind == QUO_EVENT_LOSE)
        {
          self.n_lost++;
          self.first_lost = MIN (self.first_lost, send);
        }
      else if (kind == QUO_EVENT_DELIVER)
        {
          chain_of_lane[lane] = MAX (chain_of_lane[lane], chain_of_send[send]);
          self.longest_chain = MAX (self.longest_chain, chain_of_lane[lane]);
        }
    }
  return self;
}

/* Returns "“put” from A to B". */
static char *
name_message (QuoTrace *trace, guint32 index)
{
  g_autofree char *text = shorten (text_of (trace, index));
  char buffers[2][32];
  QuoEvent send;

  quo_trace_read (trace, index, &send);

  const char *from = quo_trace_label (trace, send.node, buffers[0]);
  const char *to = quo_trace_label (trace, send.to, buffers[1]);

  return *text != '\0' ? g_strdup_printf (_ ("“%s” from %s to %s"), text, from, to)
                       : g_strdup_printf (_ ("a message from %s to %s"), from, to);
}

static char *
describe_losses (QuoTrace *trace, const Messages *messages)
{
  g_autofree char *name = name_message (trace, messages->first_lost);

  if (messages->n_lost == 1)
    return g_strdup_printf (_ ("%s is lost"), name);
  return g_strdup_printf (ngettext ("%u message is lost, beginning with %s",
                                    "%u messages are lost, beginning with %s", messages->n_lost),
                          messages->n_lost, name);
}

/* Returns the first message to arrive of those that overtake @send. */
static guint32
find_overtaking (QuoTrace *trace, guint32 send)
{
  guint recipient = quo_trace_node (trace, quo_trace_peer (trace, send));
  guint32 i = send + 1;

  while (quo_trace_node (trace, i) != recipient || !is_arrival (trace, i)
         || quo_trace_cause (trace, i) < send)
    i++;
  return quo_trace_cause (trace, i);
}

static char *
describe_fates (QuoTrace *trace, const Messages *messages)
{
  g_autofree char *losses = messages->n_lost > 0 ? describe_losses (trace, messages) : NULL;
  GString *text = g_string_new (losses);
  guint n_named = MIN (messages->n_races, RACES_MAX), n_more = messages->n_races - n_named;

  for (guint i = 0; i < n_named; i++)
    {
      g_autofree char *name = name_message (trace, find_overtaking (trace, messages->overtaken[i]));
      g_autofree char *other = shorten (text_of (trace, messages->overtaken[i]));

      g_string_append (text, text->len > 0 ? "; " : "");
      g_string_append_printf (text, _ ("%s overtakes “%s”"), name, other);
    }
  if (n_more > 0)
    {
      g_string_append (text, " … ");
      g_string_append_printf (text, ngettext ("%u more", "%u more", n_more), n_more);
    }
  return g_string_free (text, FALSE);
}

/* Joins the size of a trace and what stands out in it, which may be NULL. */
static char *
join (const char *size, const char *finding)
{
  /* Translators: two clauses that make a sentence. */
  return finding != NULL ? g_strdup_printf (C_ ("conclusion", "%s; %s."), size, finding)
                         : g_strdup_printf (C_ ("conclusion", "%s."), size);
}

static char *
capitalize (const char *text)
{
  const char *rest = *text != '\0' ? g_utf8_next_char (text) : text;
  g_autofree char *first = g_utf8_strup (text, rest - text);

  return g_strconcat (first, rest, NULL);
}

static char *
describe_exchange (QuoTrace *trace, const Messages *messages)
{
  g_autofree char *first = name_message (trace, messages->first);
  g_autofree char *last = name_message (trace, messages->last);

  if (messages->n == 1)
    /* Translators: %s is a message with its sender and recipient. */
    return g_strdup_printf (_ ("%s is the only message"), first);
  /* Translators: two messages with their senders and recipients. */
  return g_strdup_printf (_ ("the exchange begins with %s and ends with %s"), first, last);
}

/* A block may skip, repeat or reorder its lines. */
static gboolean
is_one_execution (const QuoEvidenceInfo *info)
{
  quo_each (const QuoStatement, statement, info->statements)
    if (statement->kind == QUO_STATEMENT_BEGIN)
      return FALSE;
  return TRUE;
}

static char *
conclude_diagram (QuoTrace *trace, const QuoEvidenceInfo *info)
{
  Messages messages = survey_messages (trace);

  if (messages.n == 0)
    return g_strdup (_ ("The diagram has no messages."));
  if (!is_one_execution (info))
    return g_strdup_printf (ngettext ("The diagram has %u message.", "The diagram has %u messages.",
                                      messages.n),
                            messages.n);
  find_races (&messages, trace);

  g_autofree char *clause = messages.n_lost > 0 || messages.n_races > 0
                              ? describe_fates (trace, &messages)
                              : describe_exchange (trace, &messages);
  g_autofree char *start = capitalize (clause);

  return join (start, NULL);
}

static char *
conclude_log (QuoTrace *trace, const QuoEvidenceInfo *info)
{
  Messages messages = survey_messages (trace);
  guint n_hosts = info->lanes->len, n_events = (guint) info->n_kept;
  g_autofree char *events
    = g_strdup_printf (ngettext ("%u event", "%u events", n_events), n_events);
  g_autofree char *size
    = g_strdup_printf (ngettext ("%u host logs %s", "%u hosts log %s", n_hosts), n_hosts, events);
  g_autofree char *finding
    = messages.n == 0
        ? g_strdup (_ ("the clocks imply no messages"))
        : g_strdup_printf (ngettext ("the clocks imply %u message, with %u in the longest causal "
                                     "chain",
                                     "the clocks imply %u messages, with %u of them in the longest "
                                     "causal chain",
                                     messages.n),
                           messages.n, messages.longest_chain);

  return join (size, messages.n <= CHAIN_MESSAGES_MAX ? finding : NULL);
}

/* Returns NULL if no span fails. */
static char *
describe_failures (QuoTrace *trace)
{
  guint32 first = QUO_NO_EVENT;
  guint n = 0;
  char buffer[32];

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (is_note (trace, i, "failure") && n++ == 0)
      first = i;
  if (n == 0)
    return NULL;

  g_autofree char *text = text_of (trace, first);

  return g_strdup_printf (ngettext ("%u has an error, on “%s”: %s",
                                    "%u have errors, the first on “%s”: %s", n),
                          n, quo_trace_label (trace, quo_trace_node (trace, first), buffer), text);
}

/* Without failures, the cause of a reply is the beginning of its span. */
static char *
describe_slowest_call (QuoTrace *trace)
{
  guint32 slowest = QUO_NO_EVENT;
  QuoTime longest = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      guint32 begin = quo_trace_cause (trace, i);
      QuoEvent send;

      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND || begin == QUO_NO_EVENT
          || quo_trace_kind (trace, begin) != QUO_EVENT_DELIVER)
        continue;
      quo_trace_read (trace, i, &send);
      if (g_str_equal (quo_trace_declaration (trace)->messages[send.what].id, "reply")
          && send.time - quo_trace_time (trace, begin) > longest)
        {
          longest = send.time - quo_trace_time (trace, begin);
          slowest = quo_trace_cause (trace, begin);
        }
    }
  if (slowest == QUO_NO_EVENT)
    return g_strdup (_ ("none has an error"));

  g_autofree char *name = shorten (text_of (trace, slowest));
  g_autofree char *time = quo_time_format_short (longest, 4);

  return g_strdup_printf (_ ("none has an error, and the slowest answered call, “%s”, takes %s"),
                          name, time);
}

static char *
conclude_spans (QuoTrace *trace, const QuoEvidenceInfo *info)
{
  guint n = (guint) info->n_kept;
  g_autofree char *time
    = quo_time_format_short (quo_trace_time (trace, quo_trace_length (trace) - 1), 4);
  g_autofree char *size
    = info->step > 0
        ? g_strdup_printf (ngettext ("%u span without timestamps", "%u spans without timestamps",
                                     n),
                           n)
        : g_strdup_printf (ngettext ("%u span covers %s", "%u spans cover %s", n), n, time);
  g_autofree char *finding = describe_failures (trace);

  if (finding == NULL)
    finding = info->step > 0 ? g_strdup (_ ("none has an error")) : describe_slowest_call (trace);
  return join (size, finding);
}

/* The note of a step is "3: Enter(a) → pc = in". Returns "Enter(a)". */
static char *
name_action (QuoTrace *trace, guint32 note)
{
  g_autofree char *text = text_of (trace, note);
  const char *colon = strstr (text, ": ");
  const char *name = colon != NULL ? colon + 2 : text, *arrow = strstr (name, " → ");

  return shorten (arrow != NULL ? g_strndup (name, (gsize) (arrow - name)) : g_strdup (name));
}

static char *
describe_violation (QuoTrace *trace, guint32 index)
{
  QuoEvent violation;

  quo_trace_read (trace, index, &violation);

  return g_strdelimit (capitalize (quo_trace_violation_text (trace, &violation)), "\n", ' ');
}

static char *
conclude_behaviour (QuoTrace *trace, const QuoEvidenceInfo *info)
{
  guint32 violation = QUO_NO_EVENT, last = QUO_NO_EVENT;
  guint n_steps = (guint) MAX (info->n_kept, 1) - 1;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_VIOLATION)
      violation = i;
    else if (is_note (trace, i, "event"))
      last = i;

  g_autofree char *outcome = violation != QUO_NO_EVENT
                               ? describe_violation (trace, violation)
                               : g_strdup (_ ("The trace reports no violation"));

  if (last == QUO_NO_EVENT || n_steps == 0 || info->n_kept < info->n_records)
    return join (outcome, NULL);

  g_autofree char *action = name_action (trace, last);

  /* Translators: the first %s is as in “Invariant Safe is violated”, and the second an action. */
  return g_strdup_printf (ngettext ("%s (%u step: “%s”).", "%s (%u steps, ending with “%s”).",
                                    n_steps),
                          outcome, n_steps, action);
}

static char *
conclude (QuoTrace *trace, const QuoEvidenceInfo *info)
{
  switch (info->options.format)
    {
    case QUO_EVIDENCE_SHIVIZ:
      return conclude_log (trace, info);
    case QUO_EVIDENCE_SPANS:
      return conclude_spans (trace, info);
    case QUO_EVIDENCE_MERMAID:
      return conclude_diagram (trace, info);
    case QUO_EVIDENCE_TLC:
      return conclude_behaviour (trace, info);
    case QUO_EVIDENCE_NONE:
    case QUO_EVIDENCE_RECORDING:
    default:
      return NULL;
    }
}

/* Sums up a simulation of logical clocks. Returns NULL if no message arrives. */
char *
quo_causality_conclusion (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  Messages messages = survey_messages (trace);

  if (messages.longest_chain == 0)
    return NULL;
  if (messages.n == 2 && messages.longest_chain == 1
      && quo_trace_node (trace, messages.first) != quo_trace_node (trace, messages.last)
      && quo_trace_peer (trace, messages.last) != QUO_NO_EVENT && messages.n_lost == 0)
    return g_strdup (_ ("The two sends are concurrent: neither happens before the other."));
  if (messages.longest_chain == messages.n && messages.n > 1)
    return g_strdup (_ ("All messages form one causal chain."));
  return g_strdup_printf (ngettext ("The longest causal chain has %u of the %u message.",
                                    "The longest causal chain has %u of the %u messages.",
                                    messages.n),
                          messages.longest_chain, messages.n);
}

/* Sums up a trace that has no verdict. Returns NULL if @run is not imported. */
char *
quo_import_conclusion (QuoRun *run)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);

  if (info == NULL || quo_run_n_events (run) == 0)
    return NULL;

  g_autofree char *text = conclude (quo_run_trace (run), info);

  if (text == NULL || info->n_kept >= info->n_records)
    return g_steal_pointer (&text);
  /* Translators: %s is a sentence about that part. */
  return g_strdup_printf (_ ("%s Only a part of the file was read."), text);
}
