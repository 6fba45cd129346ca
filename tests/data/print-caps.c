/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Prints a line for each cap, for data/help/generate.py. Tabs separate its protocol, id, value and
 * effect, and the invariants that it leaves undecided. */

#include "protocol/protocol.h"

#include <stdio.h>

static void
print_cap (const QuoDeclaration *declaration, const QuoCapSpec *cap)
{
  printf ("%s\t%s\t%" G_GUINT64_FORMAT "\t%s", declaration->id, cap->id, cap->value, cap->effect);
  for (int i = -1; (i = g_bit_nth_lsf (cap->invariants, i)) >= 0;)
    printf ("\t%s", declaration->invariants[i].id);
  printf ("\n");
}

int
main (void)
{
  for (const QuoProtocol *const *each = quo_protocols (); *each != NULL; each++)
    for (const QuoCapSpec *cap = (*each)->declaration.caps; cap != NULL && cap->id != NULL; cap++)
      print_cap (&(*each)->declaration, cap);

  return 0;
}
