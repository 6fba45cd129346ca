/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/verdict.h"

G_BEGIN_DECLS

void quo_verdict_rename_anomaly (QuoVerdict *self, const char *id);

G_END_DECLS
