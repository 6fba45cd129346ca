/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A get-transaction takes at most two rounds, without waiting or locks (Lloyd et al.
 * 2011, section 4.6 and figure 7).
 *
 * The first round reads the latest version of each key. One of these may depend on a
 * later version of another key than was read. The second round fetches that version.
 * It is here, because the dependencies of a visible version are visible, and it adds
 * no new dependencies.
 */

#include "protocol/causal-store/causal-private.h"

static void
item_clear (gpointer item)
{
  QuoCausalItem *self = item;

  g_clear_pointer (&self->deps, g_array_unref);
}

GArray *
quo_causal_items_new (void)
{
  GArray *items = g_array_new (FALSE, TRUE, sizeof (QuoCausalItem));

  g_array_set_clear_func (items, item_clear);

  return items;
}

void
quo_causal_add_item (QuoCausalRequest *request,
                     gint64            key)
{
  QuoCausalItem item = { .key = key };

  quo_each (QuoCausalItem, other, request->items)
    if (other->key == key)
      return;

  g_array_append_val (request->items, item);
}

/* The request's key lists keys, with spaces or commas between. Returns FALSE if there
 * are none or too many. */
gboolean
quo_causal_parse_keys (QuoNode          *node,
                       QuoCausalRequest *request)
{
  g_auto (GStrv) words = g_strsplit_set (quo_node_text (node, request->key), " ,", -1);

  for (guint i = 0; words[i] != NULL; i++)
    if (words[i][0] != '\0')
      quo_causal_add_item (request, quo_node_intern (node, words[i]));
  if (request->items->len > QUO_CAUSAL_KEYS_MAX)
    quo_node_reach_cap (node, CAP_KEYS);

  return request->items->len > 0 && request->items->len <= QUO_CAUSAL_KEYS_MAX;
}

void
quo_causal_transaction_begin (QuoNode          *node,
                              QuoCausal        *self,
                              QuoCausalSession *session)
{
  QuoCausalRequest *request = session->request;

  g_assert (request->kind == QUO_OP_TRANSACTION && request->items->len > 0);

  if (request->n_begun++ >= ATTEMPTS_MAX)
    {
      quo_node_reach_cap (node, CAP_ATTEMPTS);
      quo_causal_answer (node, session, QUO_STATUS_BUSY, 0);
      return;
    }
  if (request->n_begun > 1)
    quo_node_note (node, NOTE_RESTARTED, NULL);
  request->id = ++self->next_request;
  request->round++;
  request->n_rounds = 1;
  quo_each (QuoCausalItem, item, request->items)
    {
      item->is_answered = FALSE;
      item->version = 0;
      item->wanted = 0;
    }
  quo_node_wake_after (node, TIMER_TRANSACTION,
                       quo_causal_options (node)->transaction_time, request->id);
  quo_causal_ask_items (node, self, session);
}

/* A slow transaction begins anew: the versions that it needs may be gone. */
void
quo_causal_transaction_late (QuoNode   *node,
                             QuoCausal *self,
                             gint64     request)
{
  QuoCausalSession *session = quo_causal_find_request (self, request);

  if (session != NULL)
    quo_causal_transaction_begin (node, self, session);
}

/* A key's causally correct version is the newest that was read or that another key's
 * version depends on (figure 7). */
static QuoCausalVersion
correct_version (const QuoCausalRequest *request,
                 const QuoCausalItem    *item)
{
  QuoCausalVersion version = item->version;

  quo_each (QuoCausalItem, other, request->items)
    quo_each (const QuoCausalDep, dep, other->deps)
      if (dep->key == item->key)
        version = MAX (version, dep->version);

  return version;
}

static void
end (QuoNode          *node,
     QuoCausal        *self,
     QuoCausalSession *session)
{
  QuoCausalRequest *request = session->request;
  gboolean is_forgotten = quo_node_has_fault (node, FAULT_FORGET_READS);

  quo_each (const QuoCausalItem, item, request->items)
    {
      if (is_forgotten || quo_causal_depend (node, self, session, item->key,
                                             item->version, item->deps))
        continue;
      quo_causal_answer (node, session, QUO_STATUS_BUSY, 0);
      return;
    }
  quo_causal_keep_context (node, session);
}

/* Marks the versions that the second round must fetch. Returns whether there are
 * any. */
static gboolean
plan_second_round (QuoNode          *node,
                   QuoCausalRequest *request)
{
  gboolean is_needed = FALSE;

  quo_each (QuoCausalItem, item, request->items)
    {
      QuoCausalVersion correct = correct_version (request, item);

      item->wanted = correct > item->version ? correct : 0;
      if (item->wanted == 0)
        continue;
      is_needed = TRUE;
      quo_node_note (node, NOTE_SECOND_ROUND, &(SecondRoundNote) {
        .key = item->key, .counter = quo_causal_counter (correct)
      });
    }

  return is_needed;
}

/* When all keys are answered, the transaction ends or goes into its second round. */
void
quo_causal_transaction_round (QuoNode          *node,
                              QuoCausal        *self,
                              QuoCausalSession *session)
{
  QuoCausalRequest *request = session->request;

  quo_each (QuoCausalItem, other, request->items)
    if (!other->is_answered)
      return;

  if (request->n_rounds == 1 && !quo_node_has_fault (node, FAULT_ONE_ROUND)
      && plan_second_round (node, request))
    {
      request->n_rounds = 2;
      request->round++;
      request->sent_at = quo_node_now (node);
      quo_each (QuoCausalItem, item, request->items)
        item->is_answered = item->wanted == 0;
      quo_causal_ask_items (node, self, session);
      return;
    }
  end (node, self, session);
}
