/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/memory.h"

#if __has_include (<sys/mman.h>)
#include <sys/mman.h>
#endif

#define CACHE_LINE 64

/**
 * quo_memory_new:
 * @size: bytes, above 0
 * @huge_size: bytes at its beginning that should lie in huge pages, or 0. A system that
 *   takes no such advice is only slower.
 *
 * Aborts when there is no memory, as g_malloc() does.
 *
 * Returns: (transfer full): a block that begins at a cache line and is not cleared; for
 *   g_aligned_free()
 */
gpointer
quo_memory_new (gsize size,
                gsize huge_size)
{
#ifdef MADV_HUGEPAGE
  if (huge_size > 0)
    {
      gpointer block = g_aligned_alloc (1, size, QUO_HUGE_PAGE);

      madvise (block, huge_size, MADV_HUGEPAGE);
      return block;
    }
#endif
  return g_aligned_alloc (1, size, CACHE_LINE);
}
