/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Offers the changes that were not saved when the program ended. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_RECOVERY_DIALOG (quo_recovery_dialog_get_type ())
G_DECLARE_FINAL_TYPE (QuoRecoveryDialog, quo_recovery_dialog, QUO, RECOVERY_DIALOG, GObject)

/* Signal: "opened" (QuoJournal *), for each that a person wants back. */

QuoRecoveryDialog *quo_recovery_dialog_new (const char *folder);
guint quo_recovery_dialog_n_left (QuoRecoveryDialog *self);
void quo_recovery_dialog_offer (QuoRecoveryDialog *self, GtkWindow *parent);

G_END_DECLS
