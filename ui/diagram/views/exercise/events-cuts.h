/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/views/exercise/events-layout.h"

G_BEGIN_DECLS

void
quo_events_draw_cuts (const QuoEventsLayout *layout, guint32 shown, QuoScene *scene, GArray *taken);
char *quo_events_name_broken_cuts (const QuoTypedEvents *events,
                                   guint32 shown,
                                   const QuoTypedMessage *message);

G_END_DECLS
