/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A compact card must be readable without the rest of its listing. */

#include "checks.h"

/* A line with the first phrase is understood only after a line with the second. */
static const char *const references[][2] = {
  { "^else", "^(else )?if " },
  { "^if that entry|up to it,|^if it precedes", "^find the last entry" },
  { "entry n |up to n$", "if n, " },
  { "^if that is later", "^timestamp = " },
  { "^add that version", "^take the visible value" },
  { "^if it must wait", ": it must wait$" },
  { "^return the merged result", "fewer than R" },
  { "^acknowledge the write to the client", "fewer than W" },
  { "^else decide to commit", "if votes are missing" },
};

static gboolean
precedes (const QuoRuling *ruling, guint end, const char *pattern)
{
  for (guint i = 0; i < end; i++)
    if (g_regex_match_simple (pattern, ((QuoListingLine *) ruling->lines->pdata[i])->text, 0, 0))
      return TRUE;
  return FALSE;
}

/* An injected bug, or an option, may skip a line. */
static gboolean
was_executed (const QuoRuling *ruling, const char *pattern)
{
  quo_each (const QuoListingLine, line, ruling->listing->lines)
    if (line->is_executed && g_regex_match_simple (pattern, line->text, 0, 0))
      return TRUE;
  return FALSE;
}

char *
check_card (const QuoRuling *ruling)
{
  static GRegex *referring[G_N_ELEMENTS (references)];

  for (guint k = 0; k < G_N_ELEMENTS (references); k++)
    {
      if (referring[k] == NULL)
        referring[k] = g_regex_new (references[k][0], 0, 0, NULL);
      for (guint i = 0; i < ruling->lines->len; i++)
        {
          const QuoListingLine *line = ruling->lines->pdata[i];

          if (g_regex_match (referring[k], line->text, 0, NULL)
              && !precedes (ruling, i, references[k][1]) && was_executed (ruling, references[k][1]))
            return g_strdup_printf ("a card has “%s” without its premise", line->text);
        }
    }
  return NULL;
}
