/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * By default, a slow test checks a fixed sample of its inputs, and with QUORATE_FULL=1 all of them.
 * tests/tap.py has the same functions for Python.
 */

#include <glib.h>

static inline gboolean
sample_is_full (void)
{
  return g_strcmp0 (g_getenv ("QUORATE_FULL"), "1") == 0;
}

/* For generated inputs: returns how many seeds or rounds to run. */
static inline guint
sample_size (guint n_sample, guint n_full)
{
  return sample_is_full () ? n_full : n_sample;
}

/* For a list of inputs: selects the first, and every @step-th after it. */
static inline gboolean
sample_has (guint index, guint step)
{
  return index % step == 0 || sample_is_full ();
}

/* Removes the items that sample_has () does not select, and returns @items. */
static inline GPtrArray *
sample_array (GPtrArray *items, guint step)
{
  for (guint i = items->len; i-- > 0;)
    if (!sample_has (i, step))
      g_ptr_array_remove_index (items, i);
  return items;
}
