/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The steps of a deck, which an author selects, rewords and hides. Each change is one edit of the
 * document. If the document's steps cannot be edited, it lists the slides instead. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SLIDE_LIST (quo_slide_list_get_type ())
G_DECLARE_FINAL_TYPE (QuoSlideList, quo_slide_list, QUO, SLIDE_LIST, GtkWidget)

/* Signals: "selected", when another slide may be selected; "edited", after each edit; and "failed"
 * (the message). */

QuoSlideList *quo_slide_list_new (QuoDocument *document);
void quo_slide_list_set_slides (QuoSlideList *self, GArray *slides);
int quo_slide_list_selected_slide (QuoSlideList *self);

G_END_DECLS
