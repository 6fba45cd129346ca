/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* GoVector writes one log for each process, with a name that ends in "Log.txt". */

#include <glib.h>

G_BEGIN_DECLS

#define QUO_GOVECTOR_SUFFIX "Log.txt"

GPtrArray *quo_shiviz_list_logs (const char *directory);

G_END_DECLS
