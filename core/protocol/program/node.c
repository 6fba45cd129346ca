/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node hands what it receives to its program, and sends what the program writes. */

#include "protocol/program/program-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "extern/recording.h"
#include "protocol/program/diagnosis.h"
#include "protocol/program/wire-json.h"

#include <string.h>

#define LOG_LENGTH_MAX 1000

const char * const quo_program_roles[] = {
  "running", "follower", "candidate", "leader", "ended", "service", NULL
};

/* Returns FALSE unless the text is a JSON object. */
static gboolean
show_state (QuoNode    *node,
            const char *text)
{
  g_autoptr (QuoJson) shown = quo_json_from_line (text);

  if (!quo_body_is (shown, QUO_JSON_OBJECT))
    return FALSE;
  for (guint i = 0; i < quo_json_length (shown); i++)
    {
      const char *key = quo_json_key (shown, i);
      gint64 name = quo_node_intern (node, key);
      g_autofree char *value = quo_body_plain (quo_json_nth (shown, i));
      gboolean is_row = *value != '\0';

      if (g_str_equal (key, "role"))
        {
          guint role = ROLE_LEADER;

          while (role > ROLE_RUNNING && g_ascii_strcasecmp (value, quo_program_roles[role]))
            role--;
          quo_node_set (node, FIELD_ROLE, role);
          is_row &= role == ROLE_RUNNING;
        }
      else if (g_str_equal (key, "term") && quo_body_int (shown, key) >= 0)
        {
          quo_node_set (node, FIELD_TERM, MIN (quo_body_int (shown, key), G_MAXINT32));
          is_row = FALSE;
        }
      if (is_row)
        quo_node_set_row (node, FIELD_SHOWN, name,
                          (gint64[]) { quo_node_intern (node, value) });
      else
        quo_node_remove_row (node, FIELD_SHOWN, name);
    }

  return TRUE;
}

/* Loggers put a time before the text, so the prefix may stand anywhere in the line. */
static void
take_log (QuoNode    *node,
          const char *line)
{
  const Options *options = quo_node_options (node);
  const char *prefix = strstr (line, QUO_STATE_PREFIX);
  g_autofree char *shown = NULL;
  g_autofree char *visible = NULL;

  if ((prefix != NULL && show_state (node, prefix + strlen (QUO_STATE_PREFIX)))
      || !options->keeps_log)
    return;
  shown = quo_shorten_text (line, LOG_LENGTH_MAX);
  visible = quo_visible_text (shown);
  quo_node_note (node, NOTE_LOG, (gint64[]) { quo_node_intern (node, visible) });
}

/* Returns what is wrong with the message, or NULL when it has been sent. */
static char *
send_message (QuoNode       *node,
              State         *state,
              const QuoJson *message)
{
  QuoCluster *cluster = quo_node_cluster (node);
  Clients *clients = quo_cluster_ghost (cluster);
  const QuoJson *body = quo_json_get (message, "body");
  const char *src = quo_body_text (message, "src");
  const char *dest = quo_body_text (message, "dest");
  const char *type = quo_body_text (body, "type");
  int to = quo_node_find (node, dest);

  if (g_str_equal (dest, HANDSHAKE_SENDER)
      && (to < 0 || g_str_equal (type, "init_ok") || g_str_equal (type, "topology_ok")))
    return quo_handshake_receive (node, state, body);
  if (to < 0 && quo_program_service (dest) != SERVICE_NONE && !quo_cluster_is_format_1 (cluster))
    {
      quo_program_call_service (node, dest, src, body);
      quo_diagnosis_note_message (node, state, quo_node_index (node), body);
      return NULL;
    }
  if (to < 0)
    return g_strdup (_("the program sent a message to an unknown destination"));
  if ((guint) to >= quo_node_n_nodes (node) && quo_body_int (body, "in_reply_to") < 0)
    return g_strdup (quo_json_get (body, "in_reply_to") == NULL
                     ? _("the program replied to a client without “in_reply_to”")
                     : _("the field “in_reply_to” must be the request's “msg_id”, which is a "
                         "positive integer"));
  if ((guint) to < quo_node_n_nodes (node)
      && quo_node_find (node, src) >= (int) quo_node_n_nodes (node))
    clients->n_forwarded++;
  quo_body_send (node, (guint) to, src, body);
  quo_diagnosis_note_message (node, state, (guint) to, body);

  return NULL;
}

/* Returns what is wrong with a message that can nevertheless be delivered, or NULL. */
static char *
check_strictly (QuoNode       *node,
                const QuoJson *message)
{
  const char *src = quo_body_text (message, "src");

  if (quo_node_find (node, src) < 0 && quo_program_service (src) == SERVICE_NONE
      && !g_str_equal (src, HANDSHAKE_SENDER))
    return g_strdup (_("the field “src” names no node or client"));

  return quo_schema_check_extras (message);
}

static gboolean
is_before_format_3 (const QuoNode *node)
{
  return quo_node_programs (node) == NULL || quo_extern_format (quo_node_programs (node)) < 3;
}

/* Returns NULL unless the line is JSON, and may then set @ret_mistake. */
static QuoJson *
parse_line (QuoNode     *node,
            State       *state,
            const char  *line,
            char       **ret_mistake)
{
  const char *rest;
  QuoJson *message;
  const QuoJson *body;
  int to;

  if (is_before_format_3 (node))
    return quo_json_from_line (line);
  message = quo_wire_json_read (quo_node_cluster (node), line, &rest, ret_mistake);
  if (!quo_body_is (message, QUO_JSON_OBJECT))
    return message;
  state->symptoms.has_trailing_text |= *rest != '\0';

  /* Maelstrom delivers an absent or null body as an empty one, which is no use to a client. */
  body = quo_json_get (message, "body");
  if (body != NULL && !quo_body_is (body, QUO_JSON_NULL))
    return message;
  to = quo_node_find (node, quo_body_text (message, "dest"));
  if (to >= 0 && (guint) to < quo_node_n_nodes (node))
    quo_json_replace (&message, "body", quo_json_new_object ());

  return message;
}

/* Sends the message on a line of output if possible. Returns what is wrong with it, or NULL. */
static char *
take_line (QuoNode    *node,
           State      *state,
           const char *line)
{
  gboolean is_strict = !quo_cluster_is_format_1 (quo_node_cluster (node));
  g_autoptr (QuoJson) message = NULL;
  char *mistake = NULL;

  if (*line == '\0')
    return is_strict ? g_strdup (_("the program wrote a blank line to standard output")) : NULL;
  message = parse_line (node, state, line, &mistake);
  if (mistake != NULL)
    return mistake;
  if (message == NULL)
    return g_strdup (_("the program wrote a line to standard output that is not JSON (logs "
                       "belong on standard error)"));
  mistake = quo_schema_check_envelope (message);
  if (mistake == NULL)
    mistake = send_message (node, state, message);

  return mistake == NULL && is_strict ? check_strictly (node, message) : mistake;
}

static void
take_step (QuoNode       *node,
           State         *state,
           const QuoStep *step)
{
  g_auto (GStrv) log = g_strsplit (step->err, "\n", -1);
  g_auto (GStrv) lines = g_strsplit (step->out, "\n", -1);

  for (guint i = 0; log[i] != NULL; i++)
    if (*g_strchomp (g_strdelimit (log[i], "\t", ' ')) != '\0')
      take_log (node, log[i]);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      /* The empty text after the last newline is not a line. */
      gboolean is_line = *g_strchomp (lines[i]) != '\0' || lines[i + 1] != NULL;
      char *mistake = is_line ? take_line (node, state, lines[i]) : NULL;

      if (mistake != NULL)
        quo_diagnosis_complain (node, state, INVARIANT_WELL_FORMED, mistake, lines[i]);
    }
  if (step->fate != QUO_FATE_RUNS)
    quo_node_set (node, FIELD_ROLE, ROLE_ENDED);
  quo_diagnosis_note_step (node, state, step);

  /* A timer that stays as it is keeps the step that set it as its cause. */
  if (step->deadline > QUO_TIME_MAX)
    quo_node_cancel_timer (node, TIMER_PROGRAM);
  else if (step->deadline != state->deadline)
    quo_node_set_timer (node, TIMER_PROGRAM,
                        step->deadline - quo_node_monotonic_now (node));
  state->deadline = step->deadline;
}

static void
run (QuoNode      *node,
     State        *state,
     QuoInputKind  kind,
     guint64       seed,
     const char   *line)
{
  QuoStep step;

  if (quo_node_get (node, FIELD_ROLE) != ROLE_ENDED
      && quo_node_step_program (node, kind, seed, line, &step))
    take_step (node, state, &step);
}

static void
feed (QuoNode    *node,
      State      *state,
      const char *src,
      const char *body)
{
  Clients *clients = quo_cluster_ghost (quo_node_cluster (node));
  g_autoptr (GString) line = g_string_new ("{");

  if (!is_before_format_3 (node))
    g_string_append_printf (line, "\"id\":%" G_GINT64_FORMAT ",", clients->next_id++);
  g_string_append (line, "\"src\":");
  quo_json_print_string (line, src);
  g_string_append (line, ",\"dest\":");
  quo_json_print_string (line, quo_node_label (node, quo_node_index (node)));
  g_string_append (line, ",\"body\":");
  if (is_before_format_3 (node))
    g_string_append (line, body);
  else
    quo_wire_json_write (line, body);
  g_string_append (line, "}\n");
  run (node, state, QUO_INPUT_FEED, 0, line->str);
}

static gboolean
is_program (const QuoNode *node,
            guint          index)
{
  return quo_program_service (quo_node_label (node, index)) == SERVICE_NONE;
}

static void
feed_request (QuoNode     *node,
              State       *state,
              const QuoOp *op)
{
  state->symptoms.client = op->client;
  state->symptoms.request = op->serial;
  feed (node, state, quo_node_label (node, op->client), quo_node_text (node, op->context));
}

/* Continues the handshake. When it is over, the program receives the requests that had to wait. */
static void
end_step (QuoNode *node,
          State   *state)
{
  char *request;

  while ((request = quo_handshake_next (node, state)) != NULL)
    {
      feed (node, state, HANDSHAKE_SENDER, request);
      g_free (request);
    }
  quo_handshake_wait (node, state);
  while (state->awaited == HANDSHAKE_DONE && !g_queue_is_empty (&state->requests))
    {
      g_autofree QuoOp *op = g_queue_pop_head (&state->requests);

      feed_request (node, state, op);
    }
}

/* The count of starts is on the disk. When that is lost, so is the program's folder. */
void
quo_program_start (QuoNode  *node,
                   gpointer  data)
{
  State *state = data;
  gint64 n_starts = quo_node_get (node, FIELD_STARTS);

  quo_node_set (node, FIELD_STARTS, CLAMP (n_starts, 0, G_MAXINT32) + 1);
  quo_node_set_up (node);
  state->deadline = QUO_TIME_NEVER;
  state->service = quo_program_service (quo_node_label (node, quo_node_index (node)));
  quo_handshake_start (node, state);
  if (state->service != SERVICE_NONE)
    {
      quo_node_set (node, FIELD_ROLE, ROLE_SERVICE);
      return;
    }
  run (node, state, n_starts > 0 ? QUO_INPUT_RESTART : QUO_INPUT_START,
       quo_node_random (node, DICE_SEED), "");
  end_step (node, state);
}

/* The arguments are the interned fields of an envelope. */
static void
feed_message (QuoNode *node,
              State   *state,
              gint64   type,
              gint64   src,
              gint64   body)
{
  state->symptoms.is_reacting = TRUE;
  state->symptoms.is_timer_due = state->deadline <= quo_node_monotonic_now (node) + QUO_STEP_SLACK;
  state->symptoms.trigger = type;
  state->symptoms.trigger_src = src;
  state->symptoms.trigger_body = body;
  feed (node, state, quo_node_text (node, src), quo_node_text (node, body));
  state->symptoms.is_reacting = FALSE;
}

static void
receive_from_self (QuoNode          *node,
                   State            *state,
                   const QuoMessage *message)
{
  const ServiceEnvelope *envelope = quo_message_as (message, ServiceEnvelope);

  if (message->kind == MESSAGE_SERVICE_REQUEST)
    quo_program_serve_locally (node, envelope);
  else
    feed_message (node, state, envelope->type, envelope->src, envelope->body);
}

static void
receive_from_node (QuoNode          *node,
                   State            *state,
                   const QuoMessage *message)
{
  const Envelope *envelope = quo_message_as (message, Envelope);

  if (state->service == SERVICE_NONE)
    feed_message (node, state, envelope->type, envelope->src, envelope->body);
  else if (is_program (node, message->from))
    quo_program_serve (node, state, envelope);
}

void
quo_program_receive (QuoNode          *node,
                     gpointer          data,
                     const QuoMessage *message)
{
  if (message->kind >= MESSAGE_SERVICE_REQUEST)
    receive_from_self (node, data, message);
  else
    receive_from_node (node, data, message);
  end_step (node, data);
}

void
quo_program_timeout (QuoNode  *node,
                     gpointer  data,
                     guint     timer,
                     gint64    arg)
{
  State *state = data;

  if (timer == TIMER_HANDSHAKE)
    quo_handshake_time_out (node, state);
  else
    {
      state->deadline = QUO_TIME_NEVER;
      state->symptoms.is_waking = TRUE;
      if (state->service == SERVICE_NONE)
        run (node, state, QUO_INPUT_WAKE, 0, "");
      state->symptoms.is_waking = FALSE;
    }
  end_step (node, state);
}

/* Services are for the programs. A client that asks one is sent to the first program. */
void
quo_program_request (QuoNode     *node,
                     gpointer     data,
                     const QuoOp *op)
{
  State *state = data;
  guint first = 0;

  if (state->service == SERVICE_NONE)
    {
      if (quo_cluster_is_format_1 (quo_node_cluster (node)))
        feed_request (node, state, op);
      else
        g_queue_push_tail (&state->requests, g_memdup2 (op, sizeof *op));
      end_step (node, state);
      return;
    }
  while (first + 1 < quo_node_n_nodes (node) && !is_program (node, first))
    first++;
  quo_node_redirect (node, op->client, op->serial, (int) first);
}

void
quo_program_clear (gpointer data)
{
  State *state = data;

  quo_store_clear (&state->store);
  g_queue_clear_full (&state->requests, g_free);
  quo_map_clear_full (&state->complaints, g_free);
  g_clear_pointer (&state->symptoms.log, g_free);
  g_clear_pointer (&state->symptoms.exception, g_free);
}
