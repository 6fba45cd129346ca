/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/memory.h"

#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#ifdef __GLIBC__
#include <malloc.h>
#endif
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

/**
 * quo_memory_peak:
 *
 * Returns: the highest resident memory of the process so far, in bytes. It starts at that of the
 *   parent process.
 */
double
quo_memory_peak (void)
{
  struct rusage usage = { 0 };

  getrusage (RUSAGE_SELF, &usage);

#ifdef __APPLE__
  return (double) usage.ru_maxrss;
#else
  return (double) usage.ru_maxrss * 1024;
#endif
}

/**
 * quo_memory_resident:
 *
 * Returns: the resident memory of the process in bytes; its peak on a system without /proc
 */
double
quo_memory_resident (void)
{
  g_autofree char *text = NULL;

  if (g_file_get_contents ("/proc/self/statm", &text, NULL, NULL) && strchr (text, ' ') != NULL)
    return g_ascii_strtod (strchr (text, ' '), NULL) * (double) sysconf (_SC_PAGESIZE);

  return quo_memory_peak ();
}

/**
 * quo_memory_trim:
 *
 * Returns freed memory to the system, if the C library can do so.
 */
void
quo_memory_trim (void)
{
#ifdef __GLIBC__
  malloc_trim (0);
#endif
}
