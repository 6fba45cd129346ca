/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* No claim is about speed. The bound only turns a wait that never ends into a failure. */
#define WAIT_MAX_US G_TIME_SPAN_MINUTE

static inline gint64
wait_deadline (void)
{
  const char *text = g_getenv ("QUORATE_TIMEOUT_MULTIPLIER");
  double multiplier = text != NULL ? g_ascii_strtod (text, NULL) : 1;

  return g_get_monotonic_time () + (gint64) (WAIT_MAX_US * MAX (multiplier, 1));
}

static inline void
wait_check_deadline (gint64 deadline, const char *place, const char *condition)
{
  if (g_get_monotonic_time () > deadline)
    g_error ("%s: never came true: %s", place, condition);
}

static inline gboolean
keep_waking (gpointer unused)
{
  return G_SOURCE_CONTINUE;
}

/* Runs the main loop until @condition holds. A thread may bring that about without waking
 * the loop, so a timer does. */
#define wait_until(condition)                                        \
  G_STMT_START                                                       \
  {                                                                  \
    gint64 wait_end = wait_deadline ();                              \
    guint wait_timer = g_timeout_add (50, keep_waking, NULL);        \
                                                                     \
    while (!(condition))                                             \
      {                                                              \
        wait_check_deadline (wait_end, G_STRLOC, #condition);        \
        g_main_context_iteration (NULL, TRUE);                       \
      }                                                              \
    g_source_remove (wait_timer);                                    \
  }                                                                  \
  G_STMT_END

#define wait_while(condition) wait_until (!(condition))
