/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Events and values in words, from the declarations alone. */

#include "contract/display-names.h"
#include "trace/trace.h"

G_BEGIN_DECLS

void quo_describe_participant (QuoTrace *trace, gint64 participant, GString *out);
void quo_describe_name (QuoTrace *trace, gint64 name, GString *out);
void
quo_describe_value (QuoTrace *trace, const QuoColumn *column, gint64 value, GString *out);
void quo_describe_label (QuoTrace *trace, const QuoColumn *column, gint64 value, GString *out);
void quo_describe_message (QuoTrace *trace, const QuoEvent *send, GString *out);
void quo_describe_arrow (QuoTrace *trace, const QuoEvent *send, GString *out);
void quo_describe_message_parts (QuoTrace *trace, const QuoEvent *send, GString *head,
                                 GString *detail);
gboolean quo_message_is_refusal (QuoTrace *trace, const QuoEvent *send);
char       *quo_describe_message_kind
                                  (QuoTrace         *trace,
                                   const QuoEvent   *send);
void quo_describe_note (QuoTrace *trace, const QuoEvent *note, GString *out);
void quo_describe_fallback (QuoTrace *trace, const QuoEvent *fallback, GString *out);
void quo_describe_event (QuoTrace *trace, const QuoEvent *event, GString *out);
char *quo_describe_link_changes (QuoTrace *trace, guint32 first, guint32 last, guint n);
char *quo_describe_send (QuoTrace *trace, const QuoEvent *send, guint32 arrival);
const char *quo_describe_loss      (QuoTrace        *trace,
                                    const QuoEvent  *loss);
const char *quo_event_kind_id      (QuoEventKind     kind);
const char *quo_event_kind_name    (QuoEventKind     kind);
const char *quo_event_plain_name   (QuoTrace        *trace,
                                    guint32          event);
void quo_describe_with_node (QuoTrace *trace, guint32 index, GString *out);

G_END_DECLS
