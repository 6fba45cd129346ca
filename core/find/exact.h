/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "find/find.h"

/* A filter for picking one event, or NULL. It tells apart kinds that differ only in case, such as
 * the message “Promise” and the disk write “promise”. */
QuoFind *quo_find_new_exact (const char *words, QuoTrace *trace);
