/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tells the user which conditions of an exercise are not yet met. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

char *quo_exercise_solution_text (QuoScenario *scenario);

G_END_DECLS
