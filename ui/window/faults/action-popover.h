/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The form of an action where there is no sidebar: in Learn, playgrounds and exercises. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkPopover *quo_action_popover_new (QuoDocument *document, JsonObject *action, int nth);

G_END_DECLS
