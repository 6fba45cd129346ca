/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The verdicts on a typed history, from which the user chooses the one that is explained. */

#include "presenter/exercise-state.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_MODEL_LIST (quo_model_list_get_type ())
G_DECLARE_FINAL_TYPE (QuoModelList, quo_model_list, QUO, MODEL_LIST, GtkBox)

/* Signal: "chosen" (guint, a QuoModel). */

void
quo_model_list_show (QuoModelList *self, const QuoModelRow rows[QUO_N_MODELS], QuoModel chosen);

G_END_DECLS
