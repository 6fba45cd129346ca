/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The checks, outcomes and counts behind one fact of an answer. */

#include "window/results/fact-label.h"

G_BEGIN_DECLS

#define QUO_TYPE_FACT_DETAILS (quo_fact_details_get_type ())
G_DECLARE_FINAL_TYPE (QuoFactDetails, quo_fact_details, QUO, FACT_DETAILS, GtkBox)

GtkWidget *quo_fact_details_new (QuoDocument *document, QuoAnswerAspect aspect);

G_END_DECLS
