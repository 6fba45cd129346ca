/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A message that is due goes to the log, and may make others due. Any other message
 * waits in the buffer.
 *
 * A full buffer never blocks a process. The first missing message is due when it
 * arrives, so it needs no room. The dropped messages will be sent again.
 */

#include "base/gettext.h"
#include "contract/label-list.h"
#include "contract/void-note.h"
#include "protocol/causal-broadcast/broadcast-private.h"

#include <string.h>

#define NO_FAULT G_MAXUINT

void
quo_broadcast_apply (QuoNode                *node,
                     QuoBroadcast           *self,
                     QuoRowCache            *cache,
                     const QuoBroadcastItem *item)
{
  if (item->kind == KIND_TELL)
    return;
  if (item->request != 0 && !quo_node_has_fault (node, FAULT_DUPLICATE))
    {
      gint64 first = quo_broadcast_index_of_request (self, item->request);

      g_assert (first >= 1 && first <= self->n_delivered);
      if (g_ptr_array_index (self->log, first - 1) != item)
        return;
    }

  StoreRow row = { .value = item->value, .message = item->name };

  if (item->kind == KIND_APPEND)
    {
      gint64 old = quo_node_cell (node, FIELD_STORE, item->key, 0);
      g_autoptr (GString) list = g_string_new (quo_node_text (node, old));

      quo_result_append (list, quo_node_text (node, item->value), ",");
      row.value = quo_node_intern (node, list->str);
    }
  quo_row_cache_set (cache, node, FIELD_STORE, item->key, &row);
}

static void
send_number (QuoNode                *node,
             QuoBroadcast           *self,
             const QuoBroadcastItem *item)
{
  const SetsOrderItem row = { .origin = item->origin, .count = item->count };

  for (guint i = 0; i < self->n_nodes; i++)
    if (i != self->index)
      quo_node_send_rows (node, i, MESSAGE_SETS_ORDER,
                          &(SetsOrder) { .number = self->n_delivered }, &row, 1);
}

/* The vector counts deliveries without a gap. Only ORDER_NONE leaves gaps. */
void
quo_broadcast_count (QuoBroadcast *self,
                     guint         origin)
{
  for (;;)
    {
      gint64 count = quo_vector_clock_get (&self->delivered, origin);
      guint index = quo_broadcast_index_of (self, origin, count + 1);

      if (index == 0 || index > self->n_delivered)
        return;
      quo_vector_clock_tick (&self->delivered, origin);
    }
}

void
quo_broadcast_deliver (QuoNode          *node,
                       QuoBroadcast     *self,
                       QuoBroadcastItem *item)
{
  const DeliverNote note = {
    .message = item->name, .key = item->key, .value = item->value
  };
  guint origin = item->origin;
  gint64 count;

  g_assert (self->n_delivered < self->log->len);
  g_assert (g_ptr_array_index (self->log, self->n_delivered) == item);

  self->n_delivered++;
  quo_broadcast_count (self, origin);
  count = quo_vector_clock_get (&self->delivered, origin);
  g_assert (count <= quo_vector_clock_get (&self->clock, origin)
            || quo_node_has_fault (node, FAULT_MERGE_AT_RECEIPT));
  quo_node_set_row (node, FIELD_CLOCK, origin, &count);
  quo_node_set (node, FIELD_DELIVERED, self->n_delivered);
  if (origin == self->index
      && (!quo_broadcast_has_sequencer (node, self)
          || QUO_BUG (node, RULE_AWAIT_NUMBER, FAULT_IGNORE_NUMBER)))
    quo_broadcast_tell (node, self, item);

  QUO_DID (node, RULE_DELIVER, item->name, self->n_delivered);
  quo_broadcast_add_fact (node, FACT_DELIVERED, item, 0);
  quo_node_note (node, NOTE_DELIVER, &note);
  quo_broadcast_apply (node, self, NULL, item);
  if (item->serial > 0)
    quo_node_reply (node, item->client, item->serial, QUO_STATUS_OK, 0);
  /* The sequencer tells all others its own order of delivery (Birman, Schiper and
   * Stephenson 1991, ABCAST). */
  if (quo_broadcast_options (node)->order == ORDER_TOTAL
      && QUO_CHECK (node, RULE_ANNOUNCE, quo_broadcast_sequencer (node) == self->index))
    send_number (node, self, item);

  /* Without recovery the stamp is not needed again. */
  if (quo_broadcast_options (node)->recovery != RECOVERY_OFF)
    quo_broadcast_learn (node, self, self->index, origin, count);
  else
    quo_vector_clock_clear (&item->stamp);
}

/* Returns whether the sequencer gave this message the next number. */
static gboolean
is_next (const QuoBroadcast     *self,
         const QuoBroadcastItem *item)
{
  const QuoBroadcastNumber *next = quo_broadcast_find_number (self,
                                                              self->log->len + 1);

  return next != NULL && next->origin == item->origin && next->count == item->count;
}

/* Returns the injected bug that lets a message pass although it should wait for one of
 * the process @awaited, or NO_FAULT. */
static guint
find_bypass (QuoNode                *node,
             const QuoBroadcast     *self,
             const QuoBroadcastItem *item,
             guint                   awaited)
{
  QuoBroadcastOrder order = (QuoBroadcastOrder) quo_broadcast_options (node)->order;

  if (quo_node_has_fault (node, FAULT_ON_ARRIVAL))
    return FAULT_ON_ARRIVAL;
  if (order == ORDER_TOTAL && quo_node_has_fault (node, FAULT_NUMBER_ON_ARRIVAL))
    return FAULT_NUMBER_ON_ARRIVAL;
  if (awaited == item->origin)
    return NO_FAULT;
  if (quo_node_has_fault (node, FAULT_SENDER_ONLY))
    return FAULT_SENDER_ONLY;
  if (quo_node_has_fault (node, FAULT_OWN_KEYS)
      && quo_broadcast_is_due (order, &self->clock, &item->stamp, item->origin, TRUE))
    return FAULT_OWN_KEYS;

  return NO_FAULT;
}

static int
find_awaited (QuoNode                *node,
              const QuoBroadcast     *self,
              const QuoBroadcastItem *item)
{
  return quo_broadcast_find_awaited ((QuoBroadcastOrder) quo_broadcast_options (node)->order,
                                     &self->clock, &item->stamp, item->origin, FALSE);
}

static gboolean
is_due (QuoNode                *node,
        const QuoBroadcast     *self,
        const QuoBroadcastItem *item)
{
  if (quo_broadcast_is_numbered (node, self))
    return is_next (self, item);

  int awaited = find_awaited (node, self, item);

  return awaited == QUO_NO_NODE || find_bypass (node, self, item, (guint) awaited) != NO_FAULT;
}

static gint64
id_text (QuoNode *node,
         guint    origin,
         gint64   count)
{
  return quo_operand_text (node, "%s:%" G_GINT64_FORMAT, quo_node_label (node, origin), count);
}

/* Returns an operand that names the message with the next number, if that is known. */
static gint64
due_text (QuoNode            *node,
          const QuoBroadcast *self)
{
  const QuoBroadcastNumber *next = quo_broadcast_find_number (self, self->log->len + 1);

  if (next == NULL)
    return quo_operand_text (node, "%s", _("nothing"));

  return id_text (node, next->origin, next->count);
}

/* Returns an operand that names the next message of the process @awaited, if any. */
static gint64
awaited_text (QuoNode            *node,
              const QuoBroadcast *self,
              int                 awaited)
{
  if (awaited == QUO_NO_NODE)
    return quo_operand_text (node, "%s", _("nothing"));

  return id_text (node, (guint) awaited, quo_vector_clock_get (&self->clock, (guint) awaited) + 1);
}

/* Decides on an arriving message as is_due () does on a waiting one, and reports why. */
static gboolean
must_wait (QuoNode                *node,
           const QuoBroadcast     *self,
           const QuoBroadcastItem *item)
{
  if (quo_broadcast_has_sequencer (node, self)
      && !QUO_BUG (node, RULE_NO_NUMBER, FAULT_IGNORE_NUMBER))
    return QUO_CHECK (node, RULE_NO_NUMBER, !is_next (self, item),
                      id_text (node, item->origin, item->count), due_text (node, self));
  if (quo_broadcast_options (node)->order == ORDER_NONE)
    {
      QUO_DID (node, RULE_UNORDERED);
      return FALSE;
    }

  int awaited = find_awaited (node, self, item);
  gboolean has_gap = QUO_CHECK (node, RULE_GAP, awaited == (int) item->origin, item->count,
                                quo_vector_clock_get (&self->clock, item->origin) + 1);

  if (!has_gap
      && !QUO_CHECK (node, RULE_CAUSE, awaited != QUO_NO_NODE,
                     quo_operand_vector (node, &item->stamp),
                     quo_operand_vector (node, &self->clock), awaited_text (node, self, awaited)))
    return FALSE;

  guint fault = find_bypass (node, self, item, (guint) awaited);

  return fault == NO_FAULT || !QUO_BUG (node, has_gap ? RULE_GAP : RULE_CAUSE, fault);
}

/* Shows what a held message waits for. */
static void
show_held (QuoNode          *node,
           QuoBroadcast     *self,
           QuoBroadcastItem *item)
{
  gint64 n_missing = 0;
  guint first = 0;
  gint64 waits_for;

  if (quo_broadcast_find_missing (&self->clock, &item->stamp, item->origin, &first,
                                  &n_missing))
    waits_for = quo_broadcast_name (node, first,
                                    quo_vector_clock_get (&self->clock, first) + 1);
  else
    waits_for = quo_node_intern (node, "its number");
  if (waits_for == item->waits_for && n_missing == item->n_missing)
    return;

  item->waits_for = waits_for;
  item->n_missing = n_missing;
  quo_node_set_row (node, FIELD_HELD, item->name, &(HeldRow) {
    .waits_for = waits_for, .missing = n_missing, .value = item->value
  });
}

static void
drop_number (QuoNode      *node,
             QuoBroadcast *self)
{
  for (guint i = self->numbers->len; i > 0; i--)
    {
      gint64 number = g_array_index (self->numbers, QuoBroadcastNumber, i - 1).number;

      if (number > (gint64) self->log->len)
        continue;
      g_array_remove_index (self->numbers, i - 1);
      quo_node_remove_row (node, FIELD_NUMBERS, number);
    }
}

static gboolean
is_known (const QuoBroadcast     *self,
          const QuoBroadcastItem *item)
{
  return item->count <= quo_vector_clock_get (&self->clock, item->origin)
         || quo_broadcast_index_of (self, item->origin, item->count) > 0;
}

/* Takes one message that is due or known out of the buffer or the outbox. Returns
 * whether there was one. */
static gboolean
settle_one (QuoNode      *node,
            QuoBroadcast *self,
            GPtrArray    *items)
{
  for (guint i = 0; i < items->len; i++)
    {
      QuoBroadcastItem *item = g_ptr_array_index (items, i);

      if (items == self->held && is_known (self, item))
        {
          quo_node_remove_row (node, FIELD_HELD, item->name);
          g_ptr_array_remove_index (items, i);
          return TRUE;
        }
      if (!is_due (node, self, item))
        continue;

      g_ptr_array_steal_index (items, i);
      if (items == self->held)
        quo_node_remove_row (node, FIELD_HELD, item->name);
      else
        quo_node_remove_row (node, FIELD_OUTBOX, item->count);
      quo_broadcast_accept (node, self, item);
      drop_number (node, self);
      return TRUE;
    }

  return FALSE;
}

/* Accepts the messages that have become due, in order of arrival, and shows what the
 * rest wait for. The time is quadratic in the length of the buffer. */
void
quo_broadcast_settle (QuoNode      *node,
                      QuoBroadcast *self)
{
  gboolean is_numbered = quo_broadcast_is_numbered (node, self);

  while (settle_one (node, self, self->held)
         || (is_numbered && settle_one (node, self, self->outbox)))
    ;
  quo_each_pointer (QuoBroadcastItem, item, self->held)
    show_held (node, self, item);
}

/* Returns an operand that names the messages after the first @length of the log. */
static gint64
appended_text (QuoNode            *node,
               const QuoBroadcast *self,
               guint               length)
{
  g_auto (QuoLabelList) names = { 0 };

  if (length == self->log->len)
    return quo_operand_text (node, "%s", _("nothing"));

  for (guint i = length; i < self->log->len; i++)
    {
      const QuoBroadcastItem *item = self->log->pdata[i];

      quo_label_list_take (&names, g_strdup (quo_node_text (node, item->name)));
    }

  return quo_operand_take (node, quo_label_list_text (&names));
}

/* Settles the waiting messages. Returns whether any was due, and reports that as @rule. */
static gboolean
release (QuoNode      *node,
         QuoBroadcast *self,
         guint         rule)
{
  guint length = self->log->len;

  quo_broadcast_settle (node, self);

  return QUO_CHECK (node, rule, self->log->len > length, appended_text (node, self, length));
}

static QuoBroadcastItem *
read_item (const QuoMessage *message)
{
  const Cbcast *m = quo_message_as (message, Cbcast);
  const CbcastItem *rows = quo_message_rows (message, CbcastItem);
  QuoBroadcastItem *item = quo_broadcast_item_new ((guint) m->origin, m->count);

  item->name = m->message;
  item->key = m->key;
  item->value = m->value;
  item->kind = m->kind;
  item->request = m->request;
  /* The highest process comes first, so the vector grows only once. */
  for (guint i = message->n_rows; i-- > 0;)
    quo_vector_clock_set (&item->stamp, (guint) rows[i].process, rows[i].count);

  return item;
}

/* This mistake lets the vector count messages that are not delivered. */
static void
merge_at_receipt (QuoNode                *node,
                  QuoBroadcast           *self,
                  const QuoBroadcastItem *item)
{
  for (guint k = 0; k < item->stamp.n_entries; k++)
    {
      gint64 count = item->stamp.entries[k];

      if (k == item->origin || count <= quo_vector_clock_get (&self->clock, k))
        continue;
      (void) QUO_BUG (node, RULE_HOLD, FAULT_MERGE_AT_RECEIPT);
      quo_vector_clock_set (&self->clock, k, count);
      quo_vector_clock_set (&self->delivered, k, count);
      quo_node_set_row (node, FIELD_CLOCK, k, &count);
    }
}

/* Takes over the message and holds it back, or drops it if the buffer is full. */
static void
hold (QuoNode          *node,
      QuoBroadcast     *self,
      QuoBroadcastItem *item)
{
  g_assert (item->origin != self->index && !is_known (self, item));

  if (QUO_TEST (node, RULE_FULL, self->held->len, >=, quo_broadcast_options (node)->buffer))
    {
      quo_broadcast_add_fact (node, FACT_OVERFLOW, item, 0);
      quo_node_note (node, NOTE_FULL, &(FullNote) { .message = item->name });
      self->is_asked = TRUE;
      quo_broadcast_item_free (item);
      return;
    }

  QUO_DID (node, RULE_HOLD);
  item->held_at = quo_node_deadline (node, 0);
  g_ptr_array_add (self->held, item);
  quo_broadcast_add_fact (node, FACT_HELD, item, self->held->len);
  show_held (node, self, item);
  quo_node_note (node, NOTE_HOLD,
                 &(HoldNote) { .message = item->name, .waits_for = item->waits_for });
  if (quo_node_has_fault (node, FAULT_MERGE_AT_RECEIPT))
    {
      guint origin = item->origin;
      gint64 count = item->count;

      merge_at_receipt (node, self, item);
      quo_broadcast_settle (node, self);
      if (quo_broadcast_find (self->held, origin, count) == NULL)
        quo_node_void_note (node, NOTE_HOLD);
    }
}

/* A stamp tells which messages its sender had delivered. */
static void
learn_from (QuoNode                *node,
            QuoBroadcast           *self,
            const QuoMessage       *message,
            const QuoBroadcastItem *item)
{
  gboolean is_total = quo_broadcast_options (node)->order == ORDER_TOTAL;

  QUO_DID (node, RULE_LEARN);
  for (guint k = 0; k < item->stamp.n_entries; k++)
    if (k != item->origin || !is_total)
      quo_broadcast_learn (node, self, item->origin, k, item->stamp.entries[k]);
  quo_broadcast_learn_stable (node, self, item->origin,
                              quo_message_as (message, Cbcast)->stable);
}

void
quo_broadcast_take (QuoNode          *node,
                    QuoBroadcast     *self,
                    const QuoMessage *message)
{
  QuoBroadcastItem *item = read_item (message);
  const DiscardNote note = { .message = item->name };
  gboolean is_again = is_known (self, item);
  gboolean is_own = item->origin == self->index;

  QUO_BEGIN (node,
             quo_broadcast_has_sequencer (node, self) ? LISTING_RECEIVE_NUMBERED : LISTING_RECEIVE,
             item->name, self->log->len + 1);
  quo_broadcast_add_fact (node, FACT_ARRIVED, item, 0);
  if (quo_broadcast_options (node)->recovery != RECOVERY_OFF)
    learn_from (node, self, message, item);
  if (is_again && !quo_broadcast_is_numbered (node, self)
      && QUO_BUG (node, RULE_DUPLICATE, FAULT_DUPLICATE))
    {
      quo_broadcast_accept (node, self, item);
      QUO_DID (node, RULE_SAVE_LOG);
      return;
    }
  if (QUO_CHECK (node, RULE_DUPLICATE,
                 is_again || is_own
                 || quo_broadcast_find (self->held, item->origin, item->count) != NULL))
    {
      QUO_DID (node, is_own ? RULE_OWN : is_again ? RULE_COUNTED : RULE_ALREADY_HELD);
      quo_node_note (node, NOTE_DISCARD, &note);
      quo_broadcast_item_free (item);
      return;
    }

  if (QUO_CHECK (node, RULE_WAITS, must_wait (node, self, item)))
    {
      hold (node, self, item);
      return;
    }
  QUO_DID (node, RULE_ACCEPT);
  quo_broadcast_accept (node, self, item);
  drop_number (node, self);
  release (node, self, RULE_RELEASE);
  QUO_DID (node, RULE_SAVE_LOG);
}

/* A process keeps as many of the next numbers as it may hold messages back. It asks
 * for the others later. */
void
quo_broadcast_take_numbers (QuoNode          *node,
                            QuoBroadcast     *self,
                            const QuoMessage *message)
{
  const SetsOrder *m = quo_message_as (message, SetsOrder);
  const SetsOrderItem *rows = quo_message_rows (message, SetsOrderItem);
  gint64 length = self->log->len;
  gint64 last = length + quo_broadcast_options (node)->buffer;

  if (!quo_broadcast_has_sequencer (node, self))
    return;

  QUO_BEGIN (node, LISTING_NUMBERS, length + 1);
  if (QUO_BUG (node, RULE_NOTE_NUMBERS, FAULT_IGNORE_NUMBER))
    return;

  QUO_DID (node, RULE_NOTE_NUMBERS, m->number);
  for (guint i = 0; i < message->n_rows; i++)
    {
      QuoBroadcastNumber number = {
        m->number + i, (guint) rows[i].origin, rows[i].count
      };

      if (quo_broadcast_find_number (self, number.number) != NULL
          || number.number <= length || number.number > last)
        continue;
      g_assert (number.origin < self->n_nodes && number.count >= 1);
      g_array_append_val (self->numbers, number);
      quo_node_set_row (node, FIELD_NUMBERS, number.number, (gint64[]) {
        quo_broadcast_name (node, number.origin, number.count)
      });
    }
  if (release (node, self, RULE_RELEASE_NUMBERED))
    QUO_DID (node, RULE_SAVE_LOG);
}
