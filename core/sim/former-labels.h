/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "sim/trace.h"

G_BEGIN_DECLS

gboolean quo_describe_former (QuoTrace *trace, const QuoEvent *event, GString *out);

G_END_DECLS
