/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

/* The updates of a run. Each version of a key in the protocol's store is one. Without a store,
 * there is a single update, which a node has when its QUO_USE_KNOWS field is set.
 *
 * An update has reached its holders: the running nodes that have it. Every sentence and picture takes
 * their number and its round from here. */

#include "base/map.h"
#include "contract/meaning.h"
#include "run/run.h"

G_BEGIN_DECLS

/* The node of an event becomes a holder, or ceases to be one. */
typedef struct
{
  guint32 event;   /* first, for quo_count_before() */
  guint n_holders; /* after the change */
  gboolean is_arrival;
} QuoHolderChange;

typedef struct
{
  guint32 event; /* its first arrival */
  gint64 key;
  gint64 columns[QUO_MAX_COLUMNS];
  GArray *changes;     /* of QuoHolderChange, in order */
  guint8 *is_informed; /* by node; only for a program */
} QuoUpdate;

typedef struct
{
  QuoRun *run; /* only for a program */
  QuoTrace *trace;
  gboolean is_inferred; /* from the messages of a program, which has no @field */
  int field;
  gboolean has_store;
  guint n_columns; /* of the store */
  GPtrArray *all;  /* of QuoUpdate, in order of their first arrival */
  GHashTable *set; /* the same; for a program, by the text of the value */
  guint32 n_read;  /* events */
  QuoMap *stored;  /* by node: the update of each key; NULL for a program */
  guint8 *is_down; /* by node */
} QuoUpdates;

void quo_update_free (gpointer data);
void quo_update_add_change (QuoUpdate *self, guint32 event, gboolean is_arrival);
QuoHolderChange quo_update_last_change (const QuoUpdate *self, guint32 end);
guint8 *quo_update_list_holders (const QuoUpdate *self, QuoTrace *trace, guint32 end);
guint quo_epidemic_round (const QuoEpidemic *self, QuoTime start, QuoTime time);
QuoTime quo_epidemic_round_end (const QuoEpidemic *self, QuoTime start, guint round);

QuoUpdates *quo_updates_new (QuoTrace *trace);
void quo_updates_free (QuoUpdates *self);
void quo_updates_extend (QuoUpdates *self);
const QuoUpdate *quo_updates_find_written (const QuoUpdates *self, guint32 written);
guint quo_updates_n_begun (const QuoUpdates *self, QuoTime time);
gboolean
quo_updates_is_carried (const QuoUpdates *self, const QuoUpdate *update, const QuoEvent *message);
gboolean quo_updates_is_held (const QuoUpdates *self,
                              const QuoUpdate *update,
                              QuoReplay *replay,
                              guint node);
char *quo_updates_describe (const QuoUpdates *self, const QuoUpdate *update);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoUpdates, quo_updates_free)

G_END_DECLS
