/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "errors.h"

gboolean
quo_experiment_set_errno (GError **error, int code, const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_set_error (error, G_IO_ERROR, (int) g_io_error_from_errno (code), "%s: %s", text,
               g_strerror (code));
  return FALSE;
}
