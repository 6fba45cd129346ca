/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tells what a document or a page is waiting for, and offers to cancel that. It takes no room otherwise. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_PROGRESS_STRIP (quo_progress_strip_get_type ())
G_DECLARE_FINAL_TYPE (QuoProgressStrip, quo_progress_strip, QUO, PROGRESS_STRIP, GtkBox)

GtkWidget *quo_progress_strip_new (QuoDocument *document);
void quo_progress_strip_pulse (QuoProgressStrip *self, const char *text, const char *cancel_action);
void quo_progress_strip_keep_pulsing (QuoProgressStrip *self,
                                      const char *text,
                                      const char *cancel_action);
void quo_progress_strip_end_pulse (QuoProgressStrip *self);

G_END_DECLS
