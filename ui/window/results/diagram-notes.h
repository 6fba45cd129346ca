/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the diagram of an answer needs in words, beyond the verdict bar and the cause. */

#include "document/answer.h"

G_BEGIN_DECLS

const QuoVerdict *quo_document_explained_verdict (QuoDocument *document);
char *quo_diagram_notes (QuoDocument *document, gboolean is_cropped_history);

G_END_DECLS
