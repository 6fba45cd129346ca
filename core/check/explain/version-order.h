/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why the write that a transaction missed is later than the version that it read. */

#include "check/explanation.h"

G_BEGIN_DECLS

char *quo_explain_version_order (QuoHistory *history, QuoModel model, const QuoDependency *missed);

G_END_DECLS
