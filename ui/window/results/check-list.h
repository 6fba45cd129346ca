/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lists the outcomes, models, invariants and expectations of one fact, each once and in groups. */

#include "document/answer.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_CHECK_LIST (quo_check_list_get_type ())
G_DECLARE_FINAL_TYPE (QuoCheckList, quo_check_list, QUO, CHECK_LIST, GtkBox)

GtkWidget *quo_check_list_new (QuoDocument *document, QuoAnswerAspect aspect);

G_END_DECLS
