/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "trace/trace.h"

G_BEGIN_DECLS

char *quo_with_first_failure (QuoTrace *trace, char *finding);

G_END_DECLS
