/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Searches for exercises in which a value is written twice, or is both initial and written. They
 * need what quo_classroom_is_plain() demands. */

#include "check/check-private.h"

G_BEGIN_DECLS

QuoSearch quo_search_for_exercise (QuoModel model);
guint32 *quo_choose_sources (QuoHistory *history, QuoModel model);

G_END_DECLS
