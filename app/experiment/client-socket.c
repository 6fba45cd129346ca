/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client-socket.h"

#include <glib/gi18n.h>

/* Waits until the socket is ready or closed. Fails with G_IO_ERROR_TIMED_OUT at the deadline. */
gboolean
quo_client_socket_wait (int fd, GIOCondition events, gint64 deadline, GError **error)
{
  GPollFD watch = { .fd = fd, .events = (gushort) events };
  gint64 left_us;

  do
    {
      left_us = deadline - g_get_monotonic_time ();
      if (g_poll (&watch, 1, (int) CLAMP ((left_us + 999) / 1000, 0, G_MAXINT)) > 0)
        return TRUE;
    }
  while (left_us > 0);

  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT, _ ("The server did not respond"));
  return FALSE;
}

/* Whether the server has closed its end of a Unix socket. */
gboolean
quo_client_socket_is_closed (int fd)
{
  GPollFD watch = { .fd = fd };

  return g_poll (&watch, 1, 0) > 0;
}

/* Sets the error of a call. Only the server's own errors may have the code G_IO_ERROR_FAILED. */
void
quo_client_socket_fail_call (QuoExperimentCall *call, const GError *error)
{
  call->is_broken = TRUE;
  call->is_answered = g_error_matches (error, G_IO_ERROR, G_IO_ERROR_FAILED);
  if (error != NULL && !g_error_matches (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT))
    call->error = g_strdup (error->message);
}
