/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Changes of the script that a person makes by pointing at a message or an action. */

#include "document/document.h"

G_BEGIN_DECLS

JsonObject *quo_message_action         (QuoRun      *run,
                                        guint32      send,
                                        const char  *what,
                                        QuoTime      time);
gboolean    quo_document_move_arrival  (QuoDocument *self,
                                        guint32      send,
                                        QuoTime      time);
gboolean    quo_document_can_move      (QuoDocument *self,
                                        guint        nth);
gboolean    quo_document_move_action   (QuoDocument *self,
                                        guint        nth,
                                        QuoTime      time);
gboolean    quo_document_switch_action (QuoDocument *self,
                                        guint        nth);

G_END_DECLS
