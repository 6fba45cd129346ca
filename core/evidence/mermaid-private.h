/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "evidence/evidence-private.h"

G_BEGIN_DECLS

gboolean quo_mermaid_read_statements (QuoEvidence *evidence,
                                      const char  *end);

G_END_DECLS
