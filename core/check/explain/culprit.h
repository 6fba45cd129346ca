/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Chooses the operation that the explanation of a violation is about. */

#include "check/verdict.h"

G_BEGIN_DECLS

guint32 quo_find_culprit (QuoHistory *history, const QuoVerdict *verdict);

G_END_DECLS
