/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One of the three facts of an answer in the sidebar. It unfolds to its details. */

#include "window/results/fact-label.h"

G_BEGIN_DECLS

#define QUO_TYPE_FACT_SECTION (quo_fact_section_get_type ())
G_DECLARE_FINAL_TYPE (QuoFactSection, quo_fact_section, QUO, FACT_SECTION, GtkBox)

void quo_fact_section_add (GtkWidget *column, QuoDocument *document, QuoAnswerAspect aspect);

G_END_DECLS
