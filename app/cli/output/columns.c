/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/output/columns.h"

#include "cli/cli.h"

/* Prints @text beside @name, or below a name that leaves no gap within @name_width. */
void
quo_cli_entry (const char *name, int name_width, const char *text)
{
  int gap = name_width - (int) g_utf8_strlen (name, -1);

  if (gap < 2)
    {
      g_print ("  %s\n", name);
      name = "";
      gap = name_width;
    }

  g_autofree char *lead = g_strdup_printf ("  %s%*s", name, gap, "");

  if (*text != '\0')
    quo_cli_item (lead, "%s", text);
  else if (*name != '\0')
    g_print ("  %s\n", name);
}
