/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

/* The updates of a program that runs the broadcast or g-set workload. Its state is hidden, so a
 * node counts as informed once it has received the value or returned it in a read. */

#include "run/updates.h"

G_BEGIN_DECLS

QuoUpdates *quo_broadcasts_new (QuoRun *run);
void quo_broadcasts_extend (QuoUpdates *self);
gboolean quo_broadcasts_is_carried (const QuoUpdates *self,
                                    const QuoUpdate *update,
                                    const QuoEvent *message);
guint quo_broadcasts_find_worst (const QuoUpdates *self, guint n_begun);
QuoTime quo_broadcasts_round (const QuoUpdates *self, const QuoUpdate *update);

G_END_DECLS
