/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

#define N_THREADS 4

/* Calls @func on several threads at once, and asserts that each returns the text @expected. */
static inline void
assert_threads_agree (GThreadFunc func, gpointer data, const char *expected)
{
  GThread *threads[N_THREADS];

  for (guint i = 0; i < N_THREADS; i++)
    threads[i] = g_thread_new ("reader", func, data);
  for (guint i = 0; i < N_THREADS; i++)
    {
      g_autofree char *found = g_thread_join (threads[i]);

      g_assert_cmpstr (found, ==, expected);
    }
}
