/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The client library asks for the keys of a request, and answers its client. */

#include "protocol/causal-store/causal-private.h"

#include "contract/parts.h"

/* Answers the client and frees its request. A client asks again after
 * QUO_STATUS_BUSY. */
void
quo_causal_answer (QuoNode          *node,
                   QuoCausalSession *session,
                   QuoStatus         status,
                   gint64            value)
{
  gint64 serial = session->request->serial;

  g_assert (serial > session->last_serial);

  if (status != QUO_STATUS_BUSY)
    {
      session->last_serial = serial;
      session->last_status = status;
      session->last_value = value;
    }
  g_clear_pointer (&session->request, quo_causal_request_free);
  quo_node_reply (node, session->client, serial, status, value);
}

/* The request may be freed if this node keeps the key itself. */
static void
ask_item (QuoNode          *node,
          QuoCausal        *self,
          QuoCausalRequest *request,
          guint             nth)
{
  const QuoCausalItem *item = &g_array_index (request->items, QuoCausalItem, nth);
  guint keeper = quo_causal_keeper (node, self, item->key);
  QuoCausalRead read = {
    self->index, request->client, request->serial, request->round, item->key,
    item->wanted
  };
  const GetByVersion fields = {
    .client = read.client, .serial = read.serial, .round = read.round,
    .key = read.key, .counter = quo_causal_counter (read.version),
    .node = quo_causal_origin (read.version)
  };

  if (!QUO_TEST (node, RULE_FORWARD, keeper, !=, self->index))
    quo_causal_get (node, self, &read);
  else
    quo_node_send (node, keeper, MESSAGE_GET_BY_VERSION, &fields);
}

/* Asks for every key that has no answer in this round. This node answers its own
 * keys at once, so the round or the request may end within the loop. */
void
quo_causal_ask_items (QuoNode          *node,
                      QuoCausal        *self,
                      QuoCausalSession *session)
{
  gint64 id = session->request->id;
  gint64 round = session->request->round;

  for (guint i = 0; session->request != NULL && session->request->id == id
                    && session->request->round == round
                    && i < session->request->items->len; i++)
    if (!g_array_index (session->request->items, QuoCausalItem, i).is_answered)
      ask_item (node, self, session->request, i);
}

static char *
describe (QuoNode                *node,
          const QuoCausalRequest *request)
{
  GString *text = g_string_new (NULL);

  quo_each (const QuoCausalItem, item, request->items)
    quo_parts_add_answer (text, quo_node_text (node, item->key),
                          item->version != 0 ? quo_node_text (node, item->value)
                                             : NULL);

  return g_string_free (text, FALSE);
}

static void
transaction_end (QuoNode          *node,
                 QuoCausalSession *session)
{
  QuoCausalRequest *request = session->request;
  g_autofree char *text = describe (node, request);

  g_assert (request->n_rounds == 1 || request->n_rounds == 2);

  quo_each (const QuoCausalItem, item, request->items)
    quo_causal_tell (node, request, (QuoCausalFact) {
      FACT_ITEM, .key = item->key, .version = item->version
    });
  quo_causal_tell (node, request,
                   (QuoCausalFact) { FACT_SNAPSHOT, .n_rounds = request->n_rounds });
  quo_causal_answer (node, session, QUO_STATUS_OK, quo_node_intern (node, text));
}

static void
answer_read (QuoNode          *node,
             QuoCausalSession *session)
{
  const QuoCausalItem *item = &g_array_index (session->request->items, QuoCausalItem,
                                              0);

  g_assert (item->is_answered);

  quo_causal_tell (node, session->request, (QuoCausalFact) {
    FACT_READ, .key = item->key, .version = item->version
  });
  if (quo_causal_options (node)->mode == MODE_COPS_CD)
    quo_each (const QuoCausalDep, dep, item->deps)
      quo_causal_tell (node, session->request, (QuoCausalFact) {
        FACT_READ_TOO, .key = item->key, .version = dep->version
      });
  quo_causal_answer (node, session, QUO_STATUS_OK, item->value);
}

static void
answer_write (QuoNode          *node,
              QuoCausalSession *session)
{
  const QuoCausalRequest *request = session->request;
  guint n_checked = 0;

  g_assert (request->version != 0);

  quo_each (const QuoCausalDep, dep, request->deps)
    n_checked += dep->kind != DEP_FURTHER;
  quo_causal_tell (node, request, (QuoCausalFact) {
    FACT_WROTE, .key = request->key, .version = request->version,
    .n_checked = n_checked, .n_stored = request->deps->len
  });
  quo_causal_answer (node, session, QUO_STATUS_OK, 0);
}

static void
conclude (QuoNode          *node,
          QuoCausalSession *session)
{
  if (session->request->kind == QUO_OP_READ)
    answer_read (node, session);
  else if (session->request->kind == QUO_OP_WRITE)
    answer_write (node, session);
  else
    transaction_end (node, session);
}

/* The context goes to disk before the client is answered. So the client's later
 * writes depend on the answer even after a crash. */
void
quo_causal_keep_context (QuoNode          *node,
                         QuoCausalSession *session)
{
  if (QUO_CHECK (node, RULE_SAVE_CONTEXT, session->is_changed)
      && !QUO_BUG (node, RULE_SAVE_CONTEXT, FAULT_COMMIT_BEFORE_SYNC))
    quo_node_sync (node, WRITE_CONTEXT, session->request->id);
  else
    {
      QUO_DID (node, RULE_ANSWER_NOW);
      conclude (node, session);
    }
}

/* Returns the session whose request has this id, or NULL if the request has ended. */
QuoCausalSession *
quo_causal_find_request (QuoCausal *self,
                         gint64     id)
{
  quo_each_pointer (QuoCausalSession, session, self->sessions)
    if (session->request != NULL && session->request->id == id)
      return session;

  return NULL;
}

void
quo_causal_context_kept (QuoNode   *node,
                         QuoCausal *self,
                         gint64     id)
{
  QuoCausalSession *session = quo_causal_find_request (self, id);

  QUO_ANSWERED (node, RULE_PUT_ANSWER, session != NULL);
  if (!QUO_CHECK (node, RULE_ANSWER_LATER, session != NULL))
    return;
  session->is_changed = FALSE;
  conclude (node, session);
}
