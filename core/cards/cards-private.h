/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cards/cards.h"
#include "contract/card-spec.h"
#include "run/index.h"
#include "trace/text/card-row.h"

G_BEGIN_DECLS

/* The key of values that have none. */
#define QUO_ONLY_KEY "value"

/* Indices of fields; -1 if the protocol has no such field. */
typedef struct
{
  int values[QUO_CARD_FIELDS_MAX], disk[QUO_CARD_FIELDS_MAX], readings[QUO_CARD_FIELDS_MAX];
  int stamped, shares, intents, locks, held, lag, trimmed;
  int role, epoch, deadline, log, commit, vector;
  int applied; /* the last index of the log that the store reflects */
} QuoCardFields;

/* From this event on, the commit index of a node covers entries that it has since replaced. */
typedef struct
{
  guint32 event;
  gint64 first; /* the lowest such index; 0: the commit index is valid again */
} QuoBrokenCommit;

/* The arrays are NULL while empty. Their elements begin with an event, and are sorted by it. */
typedef struct
{
  GArray *crashes;        /* guint32 */
  GArray *skews;          /* QuoClockSpan */
  GArray *tallies;        /* QuoPoll, added up */
  GArray *broken_commits; /* QuoBrokenCommit */
  gint64 surveyed_commit;
  gboolean has_held_values;
  guint readings;       /* a bit for each of the declaration's that it ever sets */
  guint32 commit_crash; /* @commit is the commit index just before this crash */
  gint64 commit;
  QuoTime timer_start, timer_end; /* of the timer that was looked up last */
} QuoCardHolder;

/* A physical clock from one adjustment to the next. */
typedef struct
{
  guint32 event;
  QuoTime since, reading;
  double drift;
} QuoClockSpan;

struct _QuoCards
{
  QuoTrace *trace;
  const QuoDeclaration *declaration;
  const QuoCardSpec *spec;    /* never NULL */
  const QuoSimConfig *config; /* NULL for an imported trace */
  QuoResultSyntax syntax;
  QuoCardFields fields;
  guint n_nodes;

  QuoRun *run;
  QuoReplay *replay; /* at @time */
  QuoReplay *probe;  /* for other moments; see quo_cards_probe() */
  QuoTime time;
  guint32 n_starting; /* the first events, in which nodes start */
  GStringChunk *strings;
  GString *scratch;

  /* What quo_cards_update() has learned from the first @n_events events and @n_polls polls. */
  guint32 n_events;
  guint n_polls;
  QuoCardHolder *holders; /* by participant */
  guint seen_parts;
  GPtrArray *keys; /* ends with NULL */
  guint n_used_keys;
  gint64 transaction; /* the first in any log, or 0 */
  gboolean has_several_transactions;
  QuoMap first_polls; /* by client and serial: the index of the operation's first poll + 1 */

  GHashTable *stamps; /* "key\xffvalue" to its timestamp, for the first @n_stamped events */
  guint32 n_stamped;
  GHashTable *merges;  /* a cache: "delivery key" to a QuoMerge or NULL */
  QuoMap lock_holders; /* a cache by node and number of events: whether it holds a lock */
};

/* cards.c */
void quo_cards_update (QuoCards *self);
QuoReplay *quo_cards_probe (QuoCards *self, guint32 n_events);
gconstpointer quo_cards_find_before (GArray *marks, guint32 n_events);
int quo_cards_find_reading (QuoCards *self, const char *key);
QuoClockSpan quo_cards_clock (QuoCards *self, guint node, guint32 n_events);

static inline QuoTime
quo_clock_span_read (const QuoClockSpan *self, QuoTime time)
{
  return self->reading + (time - self->since)
         + (QuoTime) ((double) (time - self->since) * self->drift);
}

/* cards-rows.c */
void quo_cards_field_row (QuoCards *self,
                          int field,
                          gint64 key,
                          const gint64 *columns,
                          QuoCardRow *ret_row);
const gint64 *quo_cards_column (const QuoCardRow *row, const char *id, QuoType type);
const char *quo_cards_keep (QuoCards *self, const char *text);
const char *quo_cards_keep_printf (QuoCards *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
const char *quo_cards_row_key (QuoCards *self, const QuoCardRow *row);
const char *quo_cards_row_stamp (QuoCards *self, const QuoCardRow *row);
QuoCardItem quo_cards_item (QuoCards *self, const char *key, const char *value);
void quo_items_add (QuoItems *self, const QuoCardItem *item);
void quo_cards_add_result (QuoCards *self, const QuoCardItem *item, QuoItems *items);
void quo_cards_add_values (QuoCards *self,
                           const QuoCardRow *row,
                           const char *key,
                           gboolean is_joined,
                           QuoItems *items);
gboolean
quo_cards_add_share (QuoCards *self, const QuoCardRow *row, const char *key, QuoCardVector *cells);
void
quo_cards_add_total (QuoCards *self, const char *key, const QuoCardVector *cells, QuoItems *items);
QuoCardItem quo_cards_entry (QuoCards *self, const QuoCardRow *row, gint64 index);

/* cards-node.c */
void quo_cards_read_datum (QuoCards *self,
                           QuoReplay *replay,
                           guint node,
                           const char *key,
                           QuoDatum *ret_datum);
void
quo_cards_read_vector (QuoCards *self, QuoReplay *replay, guint node, QuoCardVector *ret_cells);
gboolean quo_cards_look_up (QuoCards *self,
                            QuoReplay *replay,
                            guint node,
                            int field,
                            const char *key,
                            QuoCardRow *ret_row);
void quo_cards_add_held (QuoCards *self, const QuoCardRow *row, QuoItems *held);

/* cards-message.c */
typedef void (*QuoArrivalFunc) (const char *key, const char *value, gpointer data);

void
quo_cards_for_each_arrival (QuoCards *self, guint32 delivery, QuoArrivalFunc func, gpointer data);
void quo_cards_read_arrival (QuoCards *self, guint32 delivery, const char *key, QuoItems *items);

/* values.c */
guint32 quo_cards_settle (QuoCards *self, guint32 n_events);
QuoCardItem quo_cards_waiting_item (QuoCards *self, int field, gint64 key, const gint64 *columns);

G_END_DECLS
