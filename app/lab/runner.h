/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "adapter.h"

G_BEGIN_DECLS

void quo_lab_run (const QuoLabAdapter *adapter,
                  const QuoLabPlan *plan,
                  const char *directory,
                  guint number);

G_END_DECLS
