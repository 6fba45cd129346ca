/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The first section of the start page: the four main diagrams, the other starters, and the ways to
 * the course, to files and to advice. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_STARTERS_PAGE (quo_starters_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoStartersPage, quo_starters_page, QUO, STARTERS_PAGE, GtkBox)

void quo_starters_page_update (QuoStartersPage *self);
void quo_starters_page_focus (QuoStartersPage *self);

G_END_DECLS
