/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A replicated log stores its commands and configurations as English texts, which scenarios and
 * digests depend on. Their fixed words are translated for display, but never a key, value or name.
 */

#include <glib.h>

G_BEGIN_DECLS

char *quo_log_translate_command (const char *stored);

G_END_DECLS
