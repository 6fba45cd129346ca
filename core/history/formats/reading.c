/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What all readers share: their errors, progress and cancellation. */

#include "history/formats/reader-private.h"

#include "base/gettext.h"

G_DEFINE_QUARK (quo-history-error-quark, quo_history_error)

/**
 * quo_reading_goes_on:
 * @options: for progress and cancellation
 * @done: the part that is read, 0 to 1
 *
 * Returns: %FALSE, with @error set, if the reading was cancelled
 */
gboolean
quo_reading_goes_on (const QuoReadingOptions  *options,
                     double                    done,
                     GError                  **error)
{
  if (options->is_cancelled != NULL && *options->is_cancelled)
    {
      g_set_error_literal (error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_CANCELLED,
                           _("loading was cancelled"));
      return FALSE;
    }
  if (options->progress != NULL)
    options->progress (done, options->user_data);

  return TRUE;
}

/* Reports that @where in the file @name is malformed. Returns FALSE. */
gboolean
quo_history_fail (GError        **error,
                  const char     *name,
                  const QuoJson  *where,
                  const char     *format,
                  ...)
{
  QuoJsonPlace place = quo_json_place (where);
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_set_error (error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM, "%s:%u:%u: %s", name,
               place.line, place.column, message);

  return FALSE;
}
