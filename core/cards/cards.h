/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The data that nodes hold and messages carry, for drawing. It is derived from the trace and the
 * protocol's declaration (contract/card-spec.h), and never affects a run.
 *
 * Results are plain values. Their strings belong to the QuoCards and last as long as it does. A
 * string that is NULL does not apply or is unknown. One thread uses a QuoCards at a time.
 */

#include "contract/card-part.h"
#include "run/run.h"

G_BEGIN_DECLS

/* The capacity of each list. */
#define QUO_ITEMS_MAX 12

typedef struct _QuoCards QuoCards;

/* A value, or a log entry. @key and @value identify the client that wrote it. */
typedef struct
{
  const char *key;         /* "picnic"; "" if there is none */
  const char *value;       /* "Sunday"; "" if there is none */
  const char *text;        /* what to show: the value, or an entry such as "x = 1" or "PREPARED" */
  const char *stamp;       /* its timestamp: "6.0 s" */
  QuoTime time;            /* the physical part of that timestamp, or 0 */
  const char *dots;        /* the updates that added a stored element or sibling: "A:2" */
  int origin;              /* the node that wrote it, if no client did; otherwise QUO_NO_NODE */
  gint64 index;            /* of a log entry */
  gint64 term;             /* of a log entry, or the ballot of an accepted value; or 0 */
  gboolean is_tentative;   /* pending, or an entry not known to be committed (if local: on disk) */
  gboolean is_bookkeeping; /* an entry that only frees resources */
  gboolean is_loser;       /* in a merge: it is not in the result */
} QuoCardItem;

typedef struct
{
  guint n;
  guint n_omitted; /* did not fit, or are in a snapshot; in a log, these precede the others */
  QuoCardItem at[QUO_ITEMS_MAX];
} QuoItems;

/* A vector clock, or a counter's share per node. */
typedef struct
{
  guint n; /* the number of nodes; 0: there are no cells */
  gint64 at[QUO_ITEMS_MAX];
} QuoCardVector;

/* What a node holds, or a message carries, for one key. */
typedef struct
{
  const char *key;
  QuoItems values;     /* none, one, or several siblings or elements; a counter's total */
  QuoCardVector cells; /* a counter's shares */
  QuoCardItem pending; /* the value that a commit would store; its text is NULL if there is none */
  gboolean is_locked;
} QuoDatum;

typedef enum
{
  QUO_VOTE_NONE,
  QUO_VOTE_YES,
  QUO_VOTE_NO
} QuoVote;

/* The votes that a node has received in its latest election or transaction. */
typedef struct
{
  guint n; /* voters; 0: the node is not counting votes */
  guint n_yes;
  guint needed; /* yes votes */
  guint voters[QUO_ITEMS_MAX];
  QuoVote votes[QUO_ITEMS_MAX];
} QuoVotes;

typedef struct
{
  guint parts; /* as quo_cards_node_parts() */
  guint lost;  /* the parts that a crash erased; they are empty */
  QuoLife life;
  const char *stop_name; /* translated: "crashed"; NULL if the node is up */
  const char *role;      /* translated */
  gboolean is_leading;
  gint64 term;
  const char *term_text; /* "term 2" */
  QuoItems log;          /* the latest entries */
  QuoItems held;         /* QUO_CARD_PENDING: received, but not yet delivered or applied */
  QuoVotes tally;
  QuoCardVector cells;  /* the node's vector clock; see also QuoDatum.cells */
  QuoTime clock;        /* the reading of its physical clock */
  QuoTime clock_offset; /* positive if that is ahead of true time */
  QuoTime lag;          /* as the node reports it; negative if unknown */
  QuoTime timer_start;  /* when the running timer was set */
  QuoTime timer_end;    /* when it expires; QUO_TIME_NEVER if none is running */
} QuoCard;

typedef struct
{
  const char *word; /* never NULL: "YES", "vote granted", "read picnic", "done" */
  gboolean is_refusal;
  gboolean is_log;  /* @items are log entries */
  QuoItems items;   /* if there are none and no cells, draw @word */
  guint n_changing; /* the first items, whose keys the delivery changes; 0 if not known */
  QuoCardVector cells;
} QuoCargo;

/* Arriving data combined with stored data. */
typedef struct
{
  const char *rule; /* translated: "the greater timestamp wins" */
  guint node;
  gboolean has_changed;             /* the result differs from what was stored */
  QuoDatum arrived, stored, result; /* the key of a vector clock is "" */
} QuoMerge;

/* The replicas whose answers an operation's coordinator counted. */
typedef struct
{
  guint client; /* participant */
  gboolean is_write;
  gboolean is_complete; /* the coordinator has answered with success */
  guint n;
  guint members[QUO_ITEMS_MAX]; /* ascending */
} QuoCardQuorum;

QuoCards *quo_cards_new (QuoRun *run);
void quo_cards_free (QuoCards *self);

/* These describe the whole run, so a layout based on them is the same at all times. */
guint quo_cards_offered_parts (QuoCards *self);
guint quo_cards_default_parts (QuoCards *self);
guint quo_cards_node_parts (QuoCards *self, guint node);
const char *const *quo_cards_keys (QuoCards *self); /* in the order of first use; ends with NULL */
gboolean quo_cards_node_has_key (QuoCards *self, guint node, const char *key);
const char *quo_cards_part_label (QuoCards *self, QuoCardPart part); /* "log", "votes" */

/* These describe the moment of the last seek. */
void quo_cards_seek (QuoCards *self, QuoTime time);
void quo_cards_seek_event (QuoCards *self, QuoTime time, guint32 n_events);
void quo_cards_read (QuoCards *self, guint node, QuoCard *ret_card);
void quo_cards_read_key (QuoCards *self, guint node, const char *key, QuoDatum *ret_datum);
gboolean quo_cards_lost_at_crash (QuoCards *self, guint node, const char *key);
gboolean quo_cards_quorum (QuoCards *self, guint32 invoke, QuoCardQuorum *ret_quorum);

/* These describe one event. @key may be NULL for any key. */
void quo_cards_cargo (QuoCards *self, guint32 send, QuoCargo *ret_cargo);
gboolean quo_cards_merge (QuoCards *self, guint32 delivery, const char *key, QuoMerge *ret_merge);

/* The timestamp that nodes store with a value, or NULL unless there is exactly one. */
const char *quo_cards_stamp (QuoCards *self, const char *key, const char *value);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoCards, quo_cards_free)

G_END_DECLS
