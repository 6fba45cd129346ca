/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The tints of the versions that a protocol spreads, which are the same in every view. Recent versions
 * of one key have different ones. Views ask QuoWriters, which owns these. */

#include "cards/cards.h"
#include "run/updates.h"

G_BEGIN_DECLS

typedef struct _QuoVersionTints QuoVersionTints;

/* Returns the tint that the writer of @item would give it, which may be neutral. */
typedef guint (*QuoWriterTintFunc) (gpointer data, const QuoCardItem *item);

QuoVersionTints *quo_version_tints_new (QuoRun *run, QuoWriterTintFunc writer_tint, gpointer data);
void quo_version_tints_free (QuoVersionTints *self);
guint quo_version_tints_of_update (QuoVersionTints *self, const QuoUpdate *update);
guint quo_version_tints_of_item (QuoVersionTints *self, const QuoCardItem *item);

G_END_DECLS
