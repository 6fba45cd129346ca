/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What a protocol adds to its declaration so that cards can show its data (cards/cards.h).
 *
 * Cards read the rows of fields and messages by their column ids: "key" and "value" make a value,
 * and "command" or "record" a log entry. All members are optional, and none affects a run.
 */

#include "contract/card-part.h"
#include "contract/config.h"
#include "contract/label.h"

G_BEGIN_DECLS

#define QUO_CARD_FIELDS_MAX 3

typedef enum
{
  QUO_MERGE_VALUES,
  QUO_MERGE_LOSS, /* a value is not in the result */
  QUO_MERGE_TIE,  /* different values with equal timestamps */
  QUO_MERGE_CLOCKS
} QuoMergeKind;

/* A field that is not a store, shown as if it were a key. */
typedef struct
{
  const char *field;
  const char *label;         /* marked with N_() */
  const QuoLabelCase *items; /* each row to which a case applies is a value; a scalar is "value" */
} QuoCardReading;

struct _QuoCardSpec
{
  /* Ids of fields. */
  const char *values[QUO_CARD_FIELDS_MAX]; /* default: the QUO_USE_STORE field */
  const char *disk[QUO_CARD_FIELDS_MAX];   /* durable copies of them, shown while a node is down */
  const char *stamped; /* a map by key with the timestamps; default: the first of @values */
  const char *shares;  /* of counters, with the columns "key", "replica", "up" and "down" */
  const char *intents; /* values that are not yet committed */
  const char *locks;   /* a map by key */
  const char *held;    /* values that have arrived but are not yet delivered */
  const char *lag;     /* a scalar duration */
  const char *trimmed; /* a scalar: the index up to which a snapshot has replaced the log */
  const char *vote;    /* a scalar: the node that has this node's vote */
  QuoCardReading readings[QUO_CARD_FIELDS_MAX]; /* instead of @values; all durable, or none */

  /* Cases for the rows of fields and messages; a case that names a missing column never applies. */
  const QuoLabelCase *stamps;      /* the label is the timestamp of the row's value */
  const QuoLabelCase *entries;     /* the label replaces "{key} = {value}" in a log */
  const QuoLabelCase *bookkeeping; /* the log entry only frees resources */
  /* The row holds no value. With is_refusal it removes one, so its message shows no values. */
  const QuoLabelCase *ignored;

  /* 1 << message for each that: */
  guint32 opaque;    /* shows no data, whatever its columns */
  guint32 proposals; /* carries a value that is not yet decided */
  guint32 merged;    /* is merged into the receiver's data */
  guint32 deltas;    /* carries only part of a state, and is merged only if it is acknowledged */

  gboolean has_one_value;     /* the values have no keys, and are siblings */
  gboolean has_joined_values; /* messages join siblings as the results of reads do */
  gboolean has_key_lists;     /* "x, y" with "1, 2" is two writes */
  gboolean has_quorums;       /* it reports a QuoPoll for each operation */
  guint32 tally_roles;        /* 1 << role for each in which its latest other QuoPoll is shown */
  guint lacks[4]; /* by state machine: the QuoCardPart flags that its nodes never hold */

  /* Returns how merges of this kind work, marked with N_(); NULL if that cannot be said. */
  const char *(*merge_rule) (const QuoSimConfig *config, QuoMergeKind kind);
};

/* Polls are recorded only in clusters up to this size, and only this many in a run. */
#define QUO_POLL_NODES_MAX 32
#define QUO_POLLS_MAX      (1 << 17)

/* The votes or answers that a node has counted. Its tallies with the same @id add up, and in a
 * protocol with epochs that id is the epoch. */
typedef struct
{
  guint32 event; /* set by the engine, like @node */
  guint node;
  gint64 id;     /* the term, transaction or request */
  gint64 serial; /* of the operation whose quorum this is; 0 for a tally */
  guint client;
  guint needed;
  guint32 voters, yes, no; /* quo_poll_bit() of each node */
  gboolean is_complete;    /* the operation has succeeded */
} QuoPoll;

static inline guint32
quo_poll_bit (guint node)
{
  return node < QUO_POLL_NODES_MAX ? 1u << node : 0;
}

void quo_node_show_poll (QuoNode *self, const QuoPoll *poll);

const char *quo_card_spec_find_unknown_field (const QuoDeclaration *declaration);
const char *quo_merge_rule_of_siblings (QuoMergeKind kind);
const char *quo_merge_rule_of_timestamps (QuoMergeKind kind);

G_END_DECLS
