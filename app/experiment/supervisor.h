/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

void quo_experiment_supervise (const char *directory);

G_END_DECLS
