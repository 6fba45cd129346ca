/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

void quo_sort_doubles (double *values, gsize n);

G_END_DECLS
