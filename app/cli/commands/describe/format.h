/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Describes the scenario format and its actions, from the forms that the reader checks. */

#include "cli/cli.h"

G_BEGIN_DECLS

gboolean quo_describe_format (const char *topic, gboolean is_json);

G_END_DECLS
