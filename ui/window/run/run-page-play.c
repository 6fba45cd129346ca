/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The bars of playgrounds and exercises. */

#include "window/run/run-page-private.h"

/* Returns whether a bar in @play_foot replaces the narration and the transport. */
gboolean
quo_run_page_show_play (QuoRunPage *self, gboolean is_free)
{
  return FALSE;
}
