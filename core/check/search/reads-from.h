/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Who read whose write, where every value of a register is written once.
 *
 * The operations that matter are numbered from 0 as items: those that took effect,
 * and unknown writes whose value was read. Each belongs to a session, its process;
 * an unknown write is alone in a session of its own, behind what its process had
 * done before, since nothing comes after it. An indeterminate compare-and-set whose
 * value was read has succeeded, so it is also a read of its expected value.
 */

#include "check/check-private.h"

G_BEGIN_DECLS

#define QUO_NO_ITEM    G_MAXUINT32       /* the initial value's writer */
#define QUO_NOT_A_READ (G_MAXUINT32 - 1)

typedef struct
{
  guint32   n;
  guint32   n_sessions;
  guint32   n_processes; /* the first sessions */
  guint32   n_keys;
  guint32  *operation;  /* for each item */
  guint32  *key;        /* from 0 */
  guint32  *process;
  guint32  *session;
  guint32  *place;      /* in its session, from 0 */
  guint32  *writer;     /* the item that was read, or one of the above */
  gboolean *writes;

  guint32  *starts;     /* items by session: starts[s] .. starts[s + 1] - 1 */
  guint32  *items;
  guint32  *parent;     /* for each session: the item that comes before it, or none */
  guint32  *process_starts; /* items by process, including the indeterminate ones */
  guint32  *process_items;

  /* The writes of one session to one key are a row, in their order. */
  guint32   n_rows;
  guint32  *row_of;      /* for each item that writes */
  guint32  *row_session;
  guint32  *row_starts;
  guint32  *row_writes; /* items */
  guint32  *key_starts; /* rows by key */
  guint32  *key_rows;
} QuoReadsFrom;

gboolean quo_reads_from_init       (QuoReadsFrom       *self,
                                    QuoHistory         *history,
                                    QuoFinding         *finding);
void     quo_reads_from_init_blind (QuoReadsFrom       *self,
                                    QuoHistory         *history);
void     quo_reads_from_clear      (QuoReadsFrom       *self);
guint32  quo_reads_from_find_row   (const QuoReadsFrom *self,
                                    guint32             key,
                                    guint32             session);
guint32  quo_reads_from_last_write (const QuoReadsFrom *self,
                                    guint32             row,
                                    guint32             n_places);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoReadsFrom, quo_reads_from_clear)

G_END_DECLS
