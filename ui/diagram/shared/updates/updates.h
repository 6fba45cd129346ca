/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

/* The updates of a run. Each version of a key in the protocol's store is one. Without a store,
 * there is a single update, which a node has when its QUO_USE_KNOWS field is set. For the
 * updates of a program, see broadcasts.h. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 event; /* its first arrival */
  gint64 key;
  gint64 columns[QUO_MAX_COLUMNS];
  GArray *arrivals;    /* of guint32: the events in which a node stored it */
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
} QuoUpdates;

void quo_update_free (gpointer data);
QuoUpdates *quo_updates_new (QuoTrace *trace);
void quo_updates_free (QuoUpdates *self);
void quo_updates_extend (QuoUpdates *self);
guint quo_updates_n_begun (const QuoUpdates *self, QuoTime time);
gboolean
quo_updates_is_carried (const QuoUpdates *self, const QuoUpdate *update, const QuoEvent *message);
gboolean quo_updates_is_held (const QuoUpdates *self,
                              const QuoUpdate *update,
                              QuoReplay *replay,
                              guint node);
char *quo_updates_describe (const QuoUpdates *self, const QuoUpdate *update);

G_END_DECLS
