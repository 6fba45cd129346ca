/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds the step and the message that lead to an event. */

#include "trace/trace.h"

G_BEGIN_DECLS

guint32 quo_event_moment (QuoTrace *trace, guint32 event);
guint32 quo_event_origin (QuoTrace *trace, guint32 event);
guint32 quo_event_trigger (QuoTrace *trace, guint32 event);
guint32 quo_event_first_note (QuoTrace *trace, guint32 step);

G_END_DECLS
