/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "base/random.h"

G_BEGIN_DECLS

/* Returns how many of @n structs of @size bytes have a key below @key. Each struct
 * begins with its key, a gint64, and they are sorted by it. */
static inline guint
quo_keys_below (gconstpointer items,
                guint         n,
                gsize         size,
                gint64        key)
{
  guint low = 0;

  while (low < n)
    {
      guint middle = low + (n - low) / 2;

      if (*(const gint64 *) ((const guint8 *) items + middle * size) < key)
        low = middle + 1;
      else
        n = middle;
    }

  return low;
}

/* Hashes three numbers to one key for a QuoMap. Two different triples get the same
 * key once in 2^63. */
static inline gint64
quo_keys_hash (gint64 a,
               gint64 b,
               gint64 c)
{
  guint64 hash = quo_mix64 (quo_mix64 ((guint64) a) + (guint64) b);

  return (gint64) (quo_mix64 (hash + (guint64) c) >> 1);
}

G_END_DECLS
