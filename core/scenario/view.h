/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Lists the views, and what each needs of a protocol. The diagrams and the reader of
 * stories both use this list.
 */

#include "contract/declaration.h"

G_BEGIN_DECLS

/* More states than these cannot be told apart in a drawing. */
#define QUO_VIEW_MAX_STATES 16

#define QUO_VIEW_IDS                                                                   \
  "network", "sequence", "space-time", "states", "logs", "stores", "spread", "history", \
    "models", "monitor", "algorithm"

/* Ends with NULL. */
extern const char * const quo_view_ids[];

gboolean quo_view_is_offered (const char           *id,
                              const QuoDeclaration *declaration);

G_END_DECLS
