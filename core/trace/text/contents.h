/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The contents of messages and notes, decoded by their declarations. */

#include "trace/trace.h"

G_BEGIN_DECLS

gint64 quo_message_epoch (const QuoDeclaration *declaration, const QuoEvent *message);
const char *quo_message_body (QuoTrace *trace, const QuoEvent *message);
void quo_message_describe_field (QuoTrace *trace, const QuoEvent *message, guint nth, GString *out);
char *quo_message_name (QuoTrace *trace, guint32 send);
char *quo_message_name_in_prose (QuoTrace *trace, guint32 send);
gboolean quo_message_has_name (QuoTrace *trace, guint32 event, gint64 name);
void quo_message_describe_briefly (QuoTrace *trace,
                                   const QuoEvent *send,
                                   GString *head,
                                   GString *detail);
gboolean quo_command_is_echoed (QuoTrace *trace, const QuoEvent *command, const QuoEvent *effect);
gboolean quo_result_has_reads (QuoTrace *trace, gint64 result);
gboolean quo_step_notes_trigger (QuoTrace *trace, guint32 step, const char *trigger);
const char *quo_imported_text (QuoTrace *trace, const QuoEvent *event);
const char *quo_imported_details (QuoTrace *trace, const QuoEvent *event);

G_END_DECLS
