/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A compact card must be readable without the rest of its listing. */

#include "checks.h"

#include <string.h>

char *
check_card (const QuoRuling *ruling)
{
  const QuoListingLine *line = ruling->line;

  if (line->kind == QUO_RULE_ACTION && g_str_has_prefix (line->text, "else "))
    return g_strdup_printf ("a card has “%s” without the line before it", line->text);
  if (MAX (line->keyword_length, line->consequence) > strlen (line->text))
    return g_strdup_printf ("a card splits “%s” after its end", line->text);
  if (ruling->result.has_answer && line->kind != QUO_RULE_TEST)
    return g_strdup_printf ("a card gives “%s” the answer of another line", line->text);
  return NULL;
}
