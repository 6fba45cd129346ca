/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides whether what was found about one scenario still holds for another. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

gboolean quo_only_script_differs (QuoScenario *one, QuoScenario *other);
gboolean quo_only_presentation_differs (QuoScenario *one, QuoScenario *other);

G_END_DECLS
