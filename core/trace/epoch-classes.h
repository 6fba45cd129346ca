/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Sorts terms and other epochs into a few classes, to which views give their colours. Epochs that
 * are drawn next to each other get different classes. All epochs are positive. */

#include "base/map.h"

G_BEGIN_DECLS

typedef struct _QuoEpochClasses QuoEpochClasses;

QuoEpochClasses *quo_epoch_classes_new (guint n_classes);
void quo_epoch_classes_free (QuoEpochClasses *self);
void quo_epoch_classes_add (QuoEpochClasses *self, gint64 epoch, gboolean has_leader);
void quo_epoch_classes_separate (QuoEpochClasses *self, gint64 one, gint64 other);
void quo_epoch_classes_add_entry (QuoEpochClasses *self, guint log, gint64 index, gint64 epoch);
void quo_epoch_classes_assign (QuoEpochClasses *self);
guint quo_epoch_classes_get (const QuoEpochClasses *self, gint64 epoch);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoEpochClasses, quo_epoch_classes_free)

G_END_DECLS
