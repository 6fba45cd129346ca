/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/figure/outcome.h"

#include "diagram/figure/final-data.h"
#include "diagram/figure/sentences.h"
#include "sim/describe.h"

#include <glib/gi18n-lib.h>

/* The final states of more nodes are not listed. */
#define LISTED_MAX 8

/* A node that changes its role more often than this has no final one. */
#define SETTLED_MAX 7

/* So many crashes are searched for one that has an answer. */
#define CRASHES_MAX 8

/* Returns the first event from @first on at which a node begins to lead, or QUO_NO_EVENT. */
static guint32
find_takeover (QuoTraceIndex *index, guint32 first)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  const QuoPalette *palette = quo_trace_index_palette (index);
  guint32 takeover = QUO_NO_EVENT;

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      guint n;
      const QuoRoleSpan *spans = quo_trace_index_spans (index, node, quo_trace_length (trace), &n);

      for (guint i = 1; i < n && spans[i].event < takeover; i++)
        if (spans[i].event >= first && spans[i].life == QUO_LIFE_UP
            && quo_palette_is_leading (palette, spans[i].role)
            && !quo_palette_is_leading (palette, spans[i - 1].role))
          takeover = spans[i].event;
    }
  return takeover;
}

static gboolean
names_node (QuoTrace *trace, const QuoEvent *note, guint node)
{
  for (guint i = 0; i < note->n_values; i++)
    if (quo_trace_declaration (trace)->notes[note->what].fields[i].type == QUO_TYPE_NODE
        && note->values[i] == node)
      return TRUE;
  return FALSE;
}

/* Of the warnings about a crashed node while it is down, returns the first of the kind that appears
 * last: the node is suspected before it is declared failed. */
static guint32
find_detection (QuoTrace *trace, guint32 crash)
{
  guint node = quo_trace_node (trace, crash);
  gboolean is_seen[256] = { FALSE };
  guint32 last = QUO_NO_EVENT;

  for (guint32 i = crash + 1; i < quo_trace_length (trace); i++)
    {
      QuoEvent note;

      if (quo_trace_kind (trace, i) == QUO_EVENT_RESTART && quo_trace_node (trace, i) == node)
        break;
      if (quo_trace_kind (trace, i) != QUO_EVENT_NOTE)
        continue;
      quo_trace_read (trace, i, &note);
      if (quo_trace_declaration (trace)->notes[note.what].tone < QUO_TONE_WARN
          || is_seen[note.what % 256] || !names_node (trace, &note, node)
          || !quo_figure_is_predicate (trace, &note))
        continue;
      is_seen[note.what % 256] = TRUE;
      last = i;
    }
  return last;
}

/* A crash is answered by a new leader if the node was leading, or else by its detection. */
static QuoReaction
answer_crash (QuoTraceIndex *index)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  const QuoPalette *palette = quo_trace_index_palette (index);
  QuoReaction reaction = { .event = QUO_NO_EVENT };
  guint n;
  const guint32 *crashes = quo_trace_index_marks (index, QUO_EVENT_CRASH, &n);

  for (guint i = 0; i < MIN (n, CRASHES_MAX) && reaction.event == QUO_NO_EVENT; i++)
    {
      QuoRoleSpan span
        = quo_trace_index_span_at (index, quo_trace_node (trace, crashes[i]), crashes[i]);

      reaction.fault = crashes[i];
      reaction.kind
        = quo_figure_has_leaders (palette) && quo_palette_is_leading (palette, span.role)
            ? QUO_REACTION_TAKEOVER
            : QUO_REACTION_DETECTION;
      reaction.event = reaction.kind == QUO_REACTION_TAKEOVER ? find_takeover (index, crashes[i])
                                                              : find_detection (trace, crashes[i]);
    }
  return reaction;
}

static char *
takeover_sentence (QuoTraceIndex *index, guint32 event)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  QuoRoleSpan span = quo_trace_index_span_at (index, quo_trace_node (trace, event), event + 1);

  return quo_figure_takeover_sentence (trace, quo_trace_index_palette (index), event, span.role);
}

static char *
reaction_text (QuoTraceIndex *index, QuoReaction reaction)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  char buffer[32];

  if (reaction.event == QUO_NO_EVENT)
    return NULL;
  if (reaction.kind == QUO_REACTION_SEQUEL)
    {
      g_autofree char *fault = quo_figure_event_sentence (trace, reaction.fault);
      g_autofree char *sequel = quo_figure_event_sentence (trace, reaction.event);

      return g_strjoin (" ", fault, sequel, NULL);
    }

  g_autofree char *delay = quo_time_format_short (quo_trace_time (trace, reaction.event)
                                                    - quo_trace_time (trace, reaction.fault),
                                                  3);
  g_autofree char *sentence = reaction.kind == QUO_REACTION_TAKEOVER
                                ? takeover_sentence (index, reaction.event)
                                : quo_figure_event_sentence (trace, reaction.event);

  /* Translators: a duration, a node, and a sentence such as “S1 becomes leader.” */
  return g_strdup_printf (_ ("%s after %s crashes, %s"), delay,
                          quo_trace_label (trace, quo_trace_node (trace, reaction.fault), buffer),
                          sentence);
}

/* Returns how many operations succeed, or NULL if none fails or is stuck. */
static char *
operations_text (QuoTraceIndex *index, QuoTime end)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint n, n_counted = 0, n_ok = 0;
  const guint32 *calls = quo_trace_index_marks (index, QUO_EVENT_INVOKE, &n);

  for (guint i = 0; i < n; i++)
    if (quo_trace_peer (trace, calls[i]) != QUO_NO_EVENT)
      {
        QuoEvent result;

        quo_trace_read (trace, quo_trace_peer (trace, calls[i]), &result);
        n_counted++;
        n_ok += result.what == QUO_STATUS_OK ? 1 : 0;
      }
    else if (end - quo_trace_time (trace, calls[i])
             > QUO_STALL_FLIGHTS * quo_trace_index_typical_flight (index))
      n_counted++;
  if (n_ok == n_counted)
    return NULL;
  if (n_ok == 0)
    return g_strdup (_ ("No client sees an operation succeed."));
  /* Translators: the operations that succeed, and all operations. */
  return g_strdup_printf (ngettext ("Clients see %u of %u operation succeed.",
                                    "Clients see %u of %u operations succeed.", n),
                          n_ok, n);
}

static const char *
final_state (QuoTraceIndex *index, guint node)
{
  QuoRoleSpan span
    = quo_trace_index_span_at (index, node, quo_trace_length (quo_trace_index_trace (index)));

  if (span.life != QUO_LIFE_UP)
    return span.life == QUO_LIFE_DOWN ? _ ("crashed") : _ ("paused");
  return quo_palette_role_id (quo_trace_index_palette (index), span.role);
}

/* Returns the nodes by their last role, or NULL unless some of them settle in a new one. */
static char *
states_text (QuoTraceIndex *index)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  const QuoPalette *palette = quo_trace_index_palette (index);
  guint n = quo_trace_n_nodes (trace);
  g_autoptr (GString) text = g_string_new (NULL);
  gboolean is_listed[LISTED_MAX] = { FALSE }, has_changed = FALSE;

  for (guint node = 0; n <= LISTED_MAX && node < n; node++)
    {
      const char *state = final_state (index, node), *separator = " (";
      guint n_spans;
      const QuoRoleSpan *spans
        = quo_trace_index_spans (index, node, quo_trace_length (trace), &n_spans);

      if (state == NULL || n_spans > SETTLED_MAX)
        return NULL;
      for (guint i = 0; i < n_spans && spans[n_spans - 1].life == QUO_LIFE_UP; i++)
        if (quo_trace_time (trace, spans[i].event) > 0)
          {
            has_changed |= spans[n_spans - 1].role
                           != (i > 0 ? spans[i - 1].role
                                     : palette->declaration->fields[palette->role].initial);
            break;
          }
      if (is_listed[node])
        continue;
      g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", state);
      for (guint other = node; other < n; other++)
        if (g_strcmp0 (final_state (index, other), state) == 0)
          {
            g_string_append (text, separator);
            quo_describe_participant (trace, other, text);
            is_listed[other] = TRUE;
            separator = ", ";
          }
      g_string_append_c (text, ')');
    }
  /* Translators: %s is a list such as “crashed (C), committed (P1, P2)”. */
  return has_changed ? g_strdup_printf (_ ("Final states: %s."), text->str) : NULL;
}

static gboolean
is_disruption (QuoTrace *trace, guint32 index)
{
  QuoEventKind kind = quo_trace_kind (trace, index);
  QuoEvent event = { .what = QUO_LINKS_HEAL };

  if (kind == QUO_EVENT_LINKS)
    quo_trace_read (trace, index, &event);
  return kind == QUO_EVENT_CRASH || kind == QUO_EVENT_PAUSE || event.what == QUO_LINKS_CUT
         || event.what == QUO_LINKS_PARTITION;
}

static gboolean
is_warning (QuoTrace *trace, guint32 index)
{
  QuoEvent note;

  quo_trace_read (trace, index, &note);
  return note.kind == QUO_EVENT_NOTE
         && quo_trace_declaration (trace)->notes[note.what].tone >= QUO_TONE_WARN;
}

/* Returns the first disruption, or else the first warning, or else the length of @trace. */
static guint32
find_trouble (QuoTrace *trace)
{
  guint32 warning = quo_trace_length (trace);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (is_disruption (trace, i))
      return i;
    else if (i < warning && is_warning (trace, i))
      warning = i;
  return warning;
}

/* Of the notable notes between the first trouble and the next disruption, finds the first of the
 * kind that appears last. */
static QuoReaction
find_sequel (QuoTrace *trace)
{
  QuoReaction sequel
    = { .fault = find_trouble (trace), .event = QUO_NO_EVENT, .kind = QUO_REACTION_SEQUEL };
  gboolean is_seen[256] = { FALSE };

  for (guint32 i = sequel.fault; i < quo_trace_length (trace); i++)
    {
      QuoEvent note;

      if (is_disruption (trace, i)
          && quo_trace_time (trace, i) > quo_trace_time (trace, sequel.fault))
        break;
      if (quo_trace_kind (trace, i) != QUO_EVENT_NOTE)
        continue;
      quo_trace_read (trace, i, &note);
      if (quo_trace_declaration (trace)->notes[note.what].is_notable && !is_seen[note.what % 256]
          && i > sequel.fault)
        sequel.event = i;
      is_seen[note.what % 256] = TRUE;
    }
  return sequel;
}

/* A run that has no other outcome is told by what follows its first fault. */
QuoReaction
quo_figure_find_reaction (QuoTraceIndex *index)
{
  QuoReaction reaction = answer_crash (index);

  if (reaction.event != QUO_NO_EVENT || quo_trace_n_clients (quo_trace_index_trace (index)) > 0)
    return reaction;

  g_autofree char *states = states_text (index);

  return states == NULL ? find_sequel (quo_trace_index_trace (index)) : reaction;
}

/**
 * quo_figure_outcome:
 *
 * The outcome is the answer to a crash, or else the success of the operations. A run with at
 * most one operation and no new leader ends with the states of its nodes.
 *
 * Returns: (transfer full) (nullable): a translated sentence
 */
char *
quo_figure_outcome (QuoRun *run)
{
  g_autoptr (QuoTraceIndex) index = quo_trace_index_new (quo_run_trace (run));
  QuoReaction reaction = quo_figure_find_reaction (index);
  g_autofree char *answer = reaction_text (index, reaction),
                  *operations = operations_text (index, quo_run_end (run));

  if (answer != NULL && (reaction.kind == QUO_REACTION_TAKEOVER || operations != NULL))
    return g_steal_pointer (&answer);

  guint n_calls;

  quo_trace_index_marks (index, QUO_EVENT_INVOKE, &n_calls);

  const QuoPalette *palette = quo_trace_index_palette (index);
  const char *first = operations != NULL ? operations : answer;
  /* The roles of an epidemic or a broadcast say less than its data. */
  g_autofree char *states = palette->declaration->epidemic != NULL || palette->stamp >= 0
                              ? quo_figure_final_data (run)
                              : NULL;

  if (states != NULL && reaction.kind == QUO_REACTION_SEQUEL)
    first = operations;
  /* After several operations, a role may be about the last of them only. */
  if (states == NULL && n_calls <= 1)
    states = states_text (index);

  return first != NULL ? g_strjoin (" ", first, states, NULL) : g_steal_pointer (&states);
}
