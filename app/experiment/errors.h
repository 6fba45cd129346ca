/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* Sets an error from an errno value. The message is the formatted text, followed by the system's
 * description. Returns FALSE. */
gboolean quo_experiment_set_errno (GError **error, int code, const char *format, ...)
  G_GNUC_PRINTF (3, 4);

G_END_DECLS
