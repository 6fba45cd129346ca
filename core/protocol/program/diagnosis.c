/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Explains why a program failed. */

#include "protocol/program/diagnosis.h"

#include "base/error.h"
#include "base/gettext.h"
#include "extern/log.h"
#include "protocol/program/storm.h"

/* Returns a program's text in a form that fits into a message. */
static char *
quote (const char *text)
{
  g_autofree char *shown = quo_shorten_text (text, 2 * (gsize) QUO_SHOWN_VALUE);

  return quo_visible_text (shown);
}

/* Reports the node's first violation of @invariant, and takes ownership of @what. The message is
 * translated, so it must not be interned. */
void
quo_diagnosis_complain (QuoNode *node, State *state, guint invariant, char *what, const char *line)
{
  g_autofree char *visible = quote (line);
  g_autofree char *text
    = g_strdup_printf ("%s: %s%s%s", quo_node_label (node, quo_node_index (node)), what,
                       *line != '\0' ? ": " : "", visible);

  g_free (what);
  if (quo_map_contains (&state->complaints, invariant))
    return;
  quo_node_tell (node, &(Fact){ invariant, text });
  quo_map_insert (&state->complaints, invariant, g_steal_pointer (&text));
}

static char *
overflow_text (QuoOverflow overflow)
{
  const guint limit = QUO_EXTERN_OUTPUT_MAX >> 20;

  if (overflow == QUO_OVERFLOW_LINE)
    return g_strdup_printf (_ ("the program wrote an oversized message (the limit is %u MiB)"),
                            limit);
  if (overflow == QUO_OVERFLOW_LOG)
    return g_strdup_printf (_ ("the program wrote more than %u MiB to standard error without "
                               "waiting for input or a timer"),
                            limit);

  return g_strdup_printf (_ ("the program wrote more than %u MiB to standard output without "
                             "waiting for input or a timer"),
                          limit);
}

static void
report_runaway (QuoNode *node, State *state, const QuoStep *step)
{
  g_autofree char *reason = g_strdup_printf (_ ("the program on %s had to be stopped"),
                                             quo_node_label (node, quo_node_index (node)));

  quo_diagnosis_complain (node, state, INVARIANT_KEEPS_RUNNING,
                          step->fate == QUO_FATE_OVERFLOWED
                            ? overflow_text ((QuoOverflow) step->code)
                            : g_strdup (_ ("the program is in a busy loop: it kept running "
                                           "without waiting for input or a timer")),
                          "");
  /* The other nodes would probably take as long to fail in the same way. */
  if (!quo_cluster_is_format_1 (quo_node_cluster (node)))
    quo_node_abort_programs (node, reason);
}

static void
report_exit (QuoNode *node, State *state, const QuoStep *step)
{
  const char *log = state->symptoms.log != NULL ? state->symptoms.log : "";
  g_autofree char *line = quo_log_reason (log);
  g_autofree char *path = quo_extern_missed_path (quo_node_programs (node), log);
  g_autofree char *shown = path != NULL ? quote (path) : NULL;
  GString *what = g_string_new (NULL);

  if (step->fate == QUO_FATE_EXITED)
    g_string_printf (what, _ ("the program exited with status %u"), step->code);
  else
    g_string_printf (what, _ ("the program was killed by signal %u"), step->code);
  if (shown != NULL)
    g_string_append_printf (what,
                            _ (" (each node runs in its own empty working directory, so the "
                               "relative path “%s” does not exist there)"),
                            shown);
  quo_diagnosis_complain (node, state, INVARIANT_KEEPS_RUNNING, g_string_free (what, FALSE), line);
}

/* Collects the symptoms of a step, and reports if the program ended in it. */
void
quo_diagnosis_note_step (QuoNode *node, State *state, const QuoStep *step)
{
  state->symptoms.has_output |= *step->out != '\0';
  state->symptoms.has_later_output |= *step->out != '\0' && state->symptoms.client != 0;
  state->symptoms.lacks_newline = (step->doubts & QUO_STEP_LACKS_NEWLINE) != 0;
  if (*step->err != '\0')
    {
      g_free (state->symptoms.log);
      state->symptoms.log = g_strdup (step->err);
      state->symptoms.has_later_log |= state->symptoms.client != 0;

      g_autofree char *report
        = state->symptoms.exception == NULL ? quo_log_exception (step->err) : NULL;

      if (report != NULL)
        state->symptoms.exception = quo_log_reason (report);
    }
  if (quo_fate_is_runaway (step->fate))
    report_runaway (node, state, step);
  else if (step->fate != QUO_FATE_RUNS)
    report_exit (node, state, step);
}

static void
report_storm (QuoNode *node, gint64 trigger, gint64 type)
{
  QuoCluster *cluster = quo_node_cluster (node);
  g_autofree char *received = quote (quo_node_text (node, trigger));
  g_autofree char *sent = quote (quo_node_text (node, type));
  g_autofree char *reason = g_strdup_printf (
    _ ("message storm: nodes keep sending “%s” when they receive “%s” (messages in flight: %u, "
       "client requests so far: %u)"),
    sent, received, (guint) MAX (quo_cluster_n_in_flight (cluster), 0),
    (guint) quo_cluster_n_sent (cluster, QUO_MESSAGE_REQUEST));

  quo_node_abort_programs (node, reason);
}

/* Timers can expire while a node handles a message, so either may have caused the output. */
static void
report_ambiguous_storm (QuoNode *node, gint64 trigger, gint64 type)
{
  g_autofree char *received = quote (quo_node_text (node, trigger));
  g_autofree char *sent = quote (quo_node_text (node, type));
  g_autofree char *reason = g_strdup_printf (
    _ ("message storm: nodes keep sending “%s”; check the timers that send it and the handler for "
       "“%s” (messages in flight: %u)"),
    sent, received, (guint) MAX (quo_cluster_n_in_flight (quo_node_cluster (node)), 0));

  quo_node_abort_programs (node, reason);
}

static void
report_timer_storm (QuoNode *node, gint64 type)
{
  g_autofree char *sent = quote (quo_node_text (node, type));
  g_autofree char *reason = g_strdup_printf (
    _ ("message storm: timers make nodes send more than %u messages per second on each link, such "
       "as “%s”; check for a very short interval or for retries that never stop"),
    (guint) QUO_STORM_TIMER_RATE, sent);

  quo_node_abort_programs (node, reason);
}

static void
note_response (Symptoms *symptoms, QuoCluster *cluster, guint client, gint64 request)
{
  Clients *clients = quo_cluster_ghost (cluster);

  /* Clients number their requests from 1. */
  if (request < 1 || request > quo_cluster_latest_serial (cluster, client))
    {
      if (symptoms->misled_client != 0)
        return;
      symptoms->misled_client = client;
      symptoms->unknown_request = request;
      return;
    }

  const gint64 *began = quo_map_find (&clients->expired, quo_map_pair (client, request));

  if (request == quo_map_get (&clients->answered, client)
      && request < quo_cluster_latest_serial (cluster, client))
    {
      symptoms->repeated_client = client;
      symptoms->repeated_request = request;
    }
  else if (began != NULL && symptoms->delay == 0)
    symptoms->delay = quo_cluster_now (cluster) - *began;
  quo_map_set (&clients->answered, client, request);
}

/* Examines a message that the program has sent to participant @to. */
void
quo_diagnosis_note_message (QuoNode *node, State *state, guint to, const QuoJson *body)
{
  QuoCluster *cluster = quo_node_cluster (node);
  Clients *clients = quo_cluster_ghost (cluster);
  gint64 request = quo_body_int (body, "in_reply_to");

  if (to < quo_node_n_nodes (node))
    {
      gint64 type = quo_node_intern (node, quo_body_text (body, "type"));

      if (!quo_cluster_is_format_1 (cluster)
          && quo_storm_count (&clients->storm, node, &state->symptoms, to, body))
        {
          if (state->symptoms.is_waking)
            report_timer_storm (node, type);
          else if (quo_map_contains (&clients->storm.timed, type))
            report_ambiguous_storm (node, state->symptoms.trigger, type);
          else
            report_storm (node, state->symptoms.trigger, type);
        }
      /* Nodes also respond to each other, but they do so in reaction to a node's message. */
      if (!state->symptoms.is_reacting && state->symptoms.bypassed_client == 0
          && request == state->symptoms.request)
        {
          state->symptoms.bypassed_client = state->symptoms.client;
          state->symptoms.wrong_dest = to;
        }
    }
  else
    note_response (&state->symptoms, cluster, to, request);
}

static char *
hint_for (QuoCluster *cluster, guint node)
{
  const State *state = quo_cluster_state (cluster, node);

  if (state == NULL || quo_cluster_role (cluster, node) == ROLE_ENDED
      || state->service != SERVICE_NONE)
    return NULL;
  if (state->symptoms.lacks_newline)
    return g_strdup (_ ("the program wrote a message without a trailing newline"));
  if (state->symptoms.misled_client != 0)
    {
      g_autofree char *id = g_strdup_printf ("%" G_GINT64_FORMAT, state->symptoms.unknown_request);

      return g_strdup_printf (_ ("a response to %s set “in_reply_to” to %s, which is not the "
                                 "“msg_id” of any request from that client"),
                              quo_cluster_label (cluster, state->symptoms.misled_client), id);
    }
  if (state->symptoms.repeated_client != 0)
    return g_strdup_printf (_ ("a response to %s set “in_reply_to” to %u, which is the “msg_id” of "
                               "an earlier request that already had a response"),
                            quo_cluster_label (cluster, state->symptoms.repeated_client),
                            (guint) state->symptoms.repeated_request);
  if (state->symptoms.has_trailing_text)
    return g_strdup (_ ("text that followed a message on the same line was ignored"));
  if (state->symptoms.exception != NULL)
    {
      g_autofree char *reason = quote (state->symptoms.exception);

      return g_strdup_printf (_ ("%s logged “%s”"), quo_cluster_label (cluster, node), reason);
    }
  if (!state->symptoms.has_output)
    return g_strdup (_ ("nothing reached standard output; check that the program responds and "
                        "flushes its output after each line"));
  if (state->symptoms.client != 0 && !state->symptoms.has_later_output
      && !state->symptoms.has_later_log)
    return g_strdup (_ ("nothing reached standard output after the handshake; check that the "
                        "program responds and flushes its output after each line"));
  if (state->symptoms.delay > 0)
    {
      g_autofree char *delay = quo_time_format_short (state->symptoms.delay, 3);

      return g_strdup_printf (_ ("the program wrote a response %s after the request, when the "
                                 "client had already timed out"),
                              delay);
    }
  if (state->symptoms.bypassed_client != 0)
    return g_strdup_printf (_ ("the response to a request from %s set “dest” to %s instead of "
                               "the request's “src”"),
                            quo_cluster_label (cluster, state->symptoms.bypassed_client),
                            quo_cluster_label (cluster, state->symptoms.wrong_dest));

  return NULL;
}

/* Returns text to append to a report that @node did not respond, or an empty string. @node is
 * QUO_NO_NODE if the report concerns all nodes. */
char *
quo_diagnosis_hint (QuoCluster *cluster, int node)
{
  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    {
      g_autofree char *hint
        = node == QUO_NO_NODE || i == (guint) node ? hint_for (cluster, i) : NULL;

      if (hint != NULL)
        return g_strdup_printf (" (%s)", hint);
    }

  return g_strdup ("");
}
