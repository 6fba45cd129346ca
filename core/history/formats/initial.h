/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "history/history.h"

G_BEGIN_DECLS

QuoHistory *
quo_history_with_initial (QuoHistory *self, const guint32 *operations, guint32 n, const char *text);

G_END_DECLS
