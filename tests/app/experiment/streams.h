/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Blocking operations on the non-blocking sockets of quorate-lab. */

#include "sockets.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#define NO_DEADLINE (G_MAXINT64 / 2)

static inline gboolean
is_readable (int fd, int timeout_ms)
{
  return poll (&(struct pollfd){ fd, POLLIN }, 1, timeout_ms) > 0;
}

static inline int
accept_one (int listener)
{
  g_assert_true (is_readable (listener, -1));
  return quo_experiment_accept (listener);
}

static inline int
dial (QuoExperimentAddress address)
{
  g_autoptr (GError) error = NULL;
  int fd = quo_experiment_dial (address, NO_DEADLINE, &error);

  g_assert_no_error (error);
  return fd;
}

static inline void
put (int fd, char byte)
{
  g_assert_cmpint (send (fd, &byte, 1, MSG_NOSIGNAL), ==, 1);
}

/* Returns the next byte, or -1 at the end of the stream. */
static inline int
take (int fd)
{
  guchar byte;

  g_assert_true (is_readable (fd, -1));
  return read (fd, &byte, 1) == 1 ? byte : -1;
}
