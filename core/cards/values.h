/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What each node stores, and every change of it, in any protocol.
 *
 * Keys are those of quo_cards_keys(), which include readings such as a lock's holder, or any other
 * key of the store. quo_cards_node_has_key() tells which nodes are meant to store one.
 *
 * In a QuoDatum, @values are the committed value, siblings or elements. @pending is the latest value
 * that the node has but does not serve yet: an intent, a log entry that is not applied, or an
 * update that is held back. Each QuoCardItem has its whole @value, and its @stamp or @dots if any. A
 * node that is down stores what can be read from its disk.
 */

#include "cards/cards.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_VALUE_STORED = 1 << 0,    /* @now.values or their timestamps have changed */
  QUO_VALUE_PENDING = 1 << 1,   /* @now.pending has appeared, changed or gone */
  QUO_VALUE_LOCK = 1 << 2,      /* @now.is_locked has changed */
  QUO_VALUE_DISCARDED = 1 << 3, /* @losers were here, and lost a conflict or were rolled back */
  QUO_VALUE_REJECTED = 1 << 4,  /* @losers arrived, as they had not in the range, and lost */
  QUO_VALUE_EXPIRED = 1 << 5,   /* a cache keeps @now.values, but their time to live is over */
  QUO_VALUE_RENEWED = 1 << 6,   /* it has stored them again after an expiry in the range */
} QuoValueEffect;

/* What one step of a node did to one key. */
typedef struct
{
  guint32 event;    /* the step: a delivery, timeout, sync, command, crash, restart or disk loss */
  guint32 end;      /* the number of events after which @now holds */
  guint32 delivery; /* of the message that caused it, for quo_trace_flight(); or QUO_NO_EVENT */
  guint node;
  guint effects;        /* QuoValueEffect */
  gboolean is_by_stamp; /* timestamps decided against @losers */
  gint64 transaction;   /* that has the lock now, or 0 */
  QuoDatum now;         /* with the key */
  QuoItems losers;
} QuoValueChange;

/* What @node stores once every step that begins among the first @n_events events is complete.
 * Initial values are there from 0 on. It does not move the moment of quo_cards_seek(). */
void quo_cards_stored (QuoCards *self,
                       guint node,
                       const char *key,
                       guint32 n_events,
                       QuoDatum *ret_datum);

/* The first @n_max changes (QuoValueChange) by steps from event @from up to, but excluding, @to.
 * They continue quo_cards_stored() at @from. @keys ends with NULL, or is NULL for all keys. The cost
 * is one seek plus the events in the range, so keep the result between frames. */
GArray *
quo_cards_changes (QuoCards *self, const char *const *keys, guint32 from, guint32 to, guint n_max);

/* The value, or the siblings, in one row of the log or of the store. A set is one value. */
void quo_cards_row_values (QuoCards *self,
                           int field,
                           gint64 key,
                           const gint64 *columns,
                           QuoItems *ret_items);

/* Whether several values of a key are the elements of one set. Otherwise they are siblings. */
gboolean quo_cards_has_sets (QuoCards *self);

/* Whether the values of @key are the rows of a table of records, which keep their positions. */
gboolean quo_cards_has_records (QuoCards *self, const char *key);

/* The participant that wrote @item. QUO_NO_NODE if it is initial, computed, or has several. */
int quo_cards_writer (QuoCards *self, const QuoCardItem *item);

G_END_DECLS
