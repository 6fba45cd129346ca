/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* All logic of the web page. In each turn, it performs the page's commands, does some of the work
 * that is due, and returns what has changed. It never starts a thread. */

#include <glib.h>

G_BEGIN_DECLS

typedef struct _QuoWebEngine QuoWebEngine;

QuoWebEngine *quo_web_engine_new (void);
void quo_web_engine_free (QuoWebEngine *self);
char *quo_web_engine_turn (QuoWebEngine *self, const char *commands);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoWebEngine, quo_web_engine_free)

G_END_DECLS
