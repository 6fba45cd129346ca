/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* While an exercise is being solved, a menu offers only the edits that its task allows. */

#include "document/document.h"

G_BEGIN_DECLS

GMenuModel *quo_menu_keep_allowed (GMenu *menu, QuoDocument *document);

G_END_DECLS
