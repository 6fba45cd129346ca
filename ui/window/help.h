/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The manual, which a browser shows. */

#include "window/window.h"

G_BEGIN_DECLS

void quo_help_show              (GtkWindow  *parent,
                                 const char *page);
void quo_window_add_help_action (QuoWindow  *self);

G_END_DECLS
