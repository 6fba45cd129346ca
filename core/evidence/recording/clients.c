/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The operations of a recording. Clients connect to the servers directly, and only the client's
 * times are recorded, so a request and a response each take no time.
 */

#include "evidence/recording/recording-private.h"

#include "base/gettext.h"
#include "contract/parts.h"

/* What became of a request. These are the values of "request". */
typedef enum
{
  FATE_CUT,
  FATE_UNSENT,
  FATE_UNANSWERED,
  FATE_ANSWERED
} Fate;

static const char *
text_of (const QuoRecordingReader *self, guint32 name)
{
  return quo_names_get (self->evidence->names, name);
}

static gboolean
read_key (QuoRecordingReader *self, const QuoJson *key, guint32 *ret_name)
{
  int index = key != NULL && quo_recording_expect (self, key, QUO_JSON_STRING)
                ? quo_recording_key (self, quo_json_text (key), quo_json_place (key))
                : -1;

  *ret_name = index >= 0 ? self->keys[index] : 0;

  return index >= 0;
}

/* Appends one ["r", key, value] or ["w", key, value] in the syntax of contract/parts.h. */
static gboolean
read_access (QuoRecordingReader *self, const QuoJson *access, GString *request, GString *answer)
{
  const char *verb = quo_json_kind (access) == QUO_JSON_ARRAY && quo_json_length (access) == 3
                       ? quo_json_text (quo_json_nth (access, 0))
                       : NULL;
  gboolean is_write = g_strcmp0 (verb, "w") == 0;
  guint32 key, value;

  if (!is_write && g_strcmp0 (verb, "r") != 0)
    return quo_input_fail (self->input, quo_json_place (access),
                           _ ("expected [\"r\", key, value] or [\"w\", key, value]"));
  if (!read_key (self, quo_json_nth (access, 1), &key)
      || !quo_recording_value (self, quo_json_nth (access, 2), &value))
    return FALSE;
  g_string_append_printf (request, "%s%s ", request->len > 0 ? ", " : "",
                          is_write ? "write" : "read");
  quo_parts_append_word (request, text_of (self, key));
  if (is_write)
    quo_parts_append_word (g_string_append_c (request, ' '), text_of (self, value));
  else
    quo_parts_add_answer (answer, text_of (self, key), text_of (self, value));

  return TRUE;
}

static gboolean
read_transaction (QuoRecordingReader *self, guint32 *ret_request, guint32 *ret_answer)
{
  const QuoJson *accesses = quo_recording_get (self, "value", QUO_JSON_ARRAY);
  g_autoptr (GString) request = g_string_new (NULL);
  g_autoptr (GString) answer = g_string_new (NULL);

  if (accesses == NULL)
    return FALSE;
  if (quo_json_length (accesses) == 0 || quo_json_length (accesses) > QUO_PARTS_MAX)
    return quo_input_fail (self->input, quo_json_place (accesses),
                           _ ("a transaction must have 1 to %u reads and writes"), QUO_PARTS_MAX);
  for (guint i = 0; i < quo_json_length (accesses); i++)
    if (!read_access (self, quo_json_nth (accesses, i), request, answer))
      return FALSE;
  *ret_request = quo_recording_intern (self, request->str);
  *ret_answer = quo_recording_intern (self, answer->str);

  return TRUE;
}

static gboolean
read_arguments (QuoRecordingReader *self, QuoOpKind op, guint32 *ret_key, guint32 *ret_value)
{
  guint32 answer;

  if (op == QUO_OP_TRANSACTION)
    return read_transaction (self, ret_value, &answer);

  return read_key (self, quo_recording_get (self, "key", QUO_JSON_STRING), ret_key)
         && (op == QUO_OP_READ
             || quo_recording_value (self, quo_recording_get (self, "value", QUO_JSON_STRING),
                                     ret_value));
}

gboolean
quo_recording_read_invocation (QuoRecordingReader *self)
{
  static const char *const words[] = { "read", "write", "txn", NULL };
  static const QuoOpKind ops[] = { QUO_OP_READ, QUO_OP_WRITE, QUO_OP_TRANSACTION };
  QuoEvidence *evidence = self->evidence;
  int lane = quo_recording_lane (self, quo_recording_get (self, "process", QUO_JSON_STRING), TRUE);
  int node = quo_recording_lane (self, quo_recording_get (self, "node", QUO_JSON_STRING), FALSE);
  int word = quo_recording_word (self, "f", words);
  guint32 key = 0, value = 0;

  if (lane < 0 || node < 0 || word < 0 || !read_arguments (self, ops[word], &key, &value))
    return FALSE;
  if (QUO_LANE (evidence, lane)->open != QUO_NO_EVENT)
    return quo_input_fail (self->input, quo_json_place (self->line),
                           _ ("this client invokes an operation before its previous operation has "
                              "returned"));

  guint32 call
    = quo_evidence_add (evidence, QUO_EVENT_INVOKE, (guint) lane, self->time, QUO_NO_EVENT);
  guint32 request = quo_evidence_send (evidence, (guint) lane, (guint) node, self->time, call);

  QUO_ITEM (evidence, call)->what = (guint8) ops[word];
  QUO_ITEM (evidence, call)->texts[0] = key;
  QUO_ITEM (evidence, call)->texts[1] = value;
  QUO_ITEM (evidence, request)->what = QUO_MESSAGE_REQUEST;
  QUO_LANE (evidence, lane)->open = call;
  self->has_operations = TRUE;
  self->clients[lane] = (QuoRecordedClient){ request, self->nodes[node].fault == QUO_EVENT_CRASH,
                                             (self->cut[lane] >> node) & 1 };

  return TRUE;
}

/* Returns the delivery of the client's request, or QUO_NO_EVENT if its node did not get it. */
static guint32
deliver_request (QuoRecordingReader *self, guint lane, Fate fate)
{
  const QuoRecordedClient *client = &self->clients[lane];
  QuoEvidenceItem request = *QUO_ITEM (self->evidence, client->request);

  if (fate == FATE_ANSWERED || (fate == FATE_UNANSWERED && !client->is_node_down))
    return quo_evidence_deliver (self->evidence, client->request, request.time);

  guint32 loss
    = quo_evidence_add (self->evidence, QUO_EVENT_LOSE, request.to, request.time, client->request);

  QUO_ITEM (self->evidence, loss)->what = fate == FATE_CUT       ? QUO_LOSS_CUT
                                          : client->is_node_down ? QUO_LOSS_DOWN
                                                                 : QUO_LOSS_LOST;
  QUO_ITEM (self->evidence, client->request)->texts[0] = fate == FATE_CUT;

  return QUO_NO_EVENT;
}

/* Returns the delivery of the response. */
static guint32
respond (QuoRecordingReader *self, guint32 delivery, QuoStatus status, guint32 result)
{
  QuoEvidence *evidence = self->evidence;
  guint node = QUO_ITEM (evidence, delivery)->lane;
  guint client = QUO_ITEM (evidence, QUO_ITEM (evidence, delivery)->cause)->lane;
  const QuoRecordedNode *server = &self->nodes[node];
  gboolean is_away = server->fault == QUO_EVENT_CRASH || server->fault == QUO_EVENT_PAUSE;

  /* A node that has stopped since the request sent its response before that. */
  QuoTime sent = is_away && server->fault_at > QUO_ITEM (evidence, delivery)->time
                   ? server->fault_at - 1
                   : self->time;
  guint32 response = quo_evidence_send (evidence, node, client, sent, delivery);

  QUO_ITEM (evidence, response)->what = QUO_MESSAGE_REPLY;
  QUO_ITEM (evidence, response)->texts[0] = result;
  QUO_ITEM (evidence, response)->texts[1] = status;

  return quo_evidence_deliver (evidence, response, self->time);
}

static gboolean
read_result (QuoRecordingReader *self, const QuoEvidenceItem *call, guint32 *ret_result)
{
  guint32 request = 0;

  if (call->what == QUO_OP_READ)
    return quo_recording_value (self, quo_recording_get (self, "value", QUO_JSON_NULL), ret_result);
  if (call->what == QUO_OP_WRITE)
    return TRUE;

  return read_transaction (self, &request, ret_result)
         && (request == call->texts[1]
             || quo_input_fail (self->input, quo_json_place (quo_json_get (self->line, "value")),
                                _ ("these reads and writes differ from those of the invocation")));
}

/* Returns the Fate of a request that did not succeed, or -1. Without "request", a failure counts as
 * answered only if its error has the form that one of the servers gives its errors. */
static int
read_fate (QuoRecordingReader *self, QuoStatus status, const char *error)
{
  static const char *const words[] = { "cut", "unsent", "unanswered", "answered", NULL };

  if (quo_json_get (self->line, "request") != NULL)
    return quo_recording_word (self, "request", words);
  if (g_str_equal (error, "timeout (the link from the client to the node is cut)"))
    return FATE_CUT;
  if (status == QUO_STATUS_FAILED
      && g_regex_match_simple (
        "^([0-9A-Z]{5}: |[A-Z]{3,} |etcdserver: |The node is not the primary)", error, G_REGEX_RAW,
        0))
    return FATE_ANSWERED;

  return FATE_UNANSWERED;
}

gboolean
quo_recording_read_completion (QuoRecordingReader *self, QuoStatus status)
{
  QuoEvidence *evidence = self->evidence;
  int lane = quo_recording_lane (self, quo_recording_get (self, "process", QUO_JSON_STRING), TRUE);
  const QuoJson *error = status != QUO_STATUS_OK ? quo_json_get (self->line, "error") : NULL;
  guint32 result = 0;

  if (lane < 0 || (error != NULL && !quo_recording_expect (self, error, QUO_JSON_STRING)))
    return FALSE;

  guint32 call = QUO_LANE (evidence, lane)->open;

  if (call == QUO_NO_EVENT)
    return quo_input_fail (self->input, quo_json_place (self->line),
                           _ ("this client has no operation in progress"));
  if (status == QUO_STATUS_OK && !read_result (self, QUO_ITEM (evidence, call), &result))
    return FALSE;

  int fate = status == QUO_STATUS_OK
               ? FATE_ANSWERED
               : read_fate (self, status, error != NULL ? quo_json_text (error) : "");

  if (fate < 0)
    return FALSE;

  guint32 request = deliver_request (self, (guint) lane, (Fate) fate);
  guint32 response = fate == FATE_ANSWERED ? respond (self, request, status, result) : QUO_NO_EVENT;
  guint32 end = quo_evidence_add (evidence, QUO_EVENT_RETURN, (guint) lane, self->time, call);

  QUO_ITEM (evidence, end)->what = (guint8) status;
  QUO_ITEM (evidence, end)->texts[0] = result;
  QUO_ITEM (evidence, end)->texts[QUO_RETURN_RESPONSE] = response != QUO_NO_EVENT ? response : 0;
  QUO_LANE (evidence, lane)->open = QUO_NO_EVENT;
  if (status == QUO_STATUS_OK && QUO_ITEM (evidence, call)->what != QUO_OP_READ)
    {
      QuoRecordedNode *node = &self->nodes[QUO_ITEM (evidence, request)->lane];

      node->written_at = self->time;
      node->is_current = FALSE;
    }
  if (error != NULL)
    quo_evidence_say (evidence,
                      quo_evidence_add (evidence, QUO_EVENT_NOTE, (guint) lane, self->time, end),
                      QUO_RECORDED_ERROR, quo_json_text (error), NULL);

  return TRUE;
}

/* An operation that never completed is indeterminate. */
void
quo_recording_deliver_open_requests (QuoRecordingReader *self)
{
  for (guint lane = self->n_nodes; lane < self->evidence->lanes->len; lane++)
    if (QUO_LANE (self->evidence, lane)->open != QUO_NO_EVENT)
      deliver_request (self, lane, self->clients[lane].is_link_cut ? FATE_CUT : FATE_UNANSWERED);
}
