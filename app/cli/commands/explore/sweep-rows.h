/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Names a combination of a sweep's settings. */

#include "explore/grid.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

char *quo_sweep_describe_row (QuoGrid *grid, guint row);
void quo_sweep_write_row (QuoGrid *grid, guint row, JsonBuilder *json);

G_END_DECLS
