/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/threads.h"

static gboolean are_forbidden;

/* To be called before any other work. */
void
quo_threads_forbid (void)
{
  are_forbidden = TRUE;
}

gboolean
quo_threads_are_allowed (void)
{
  return !are_forbidden;
}
