/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Whatever a step hides, the remaining lines must read as a program that shows its decision. */

#include "checks.h"

#include "run/algorithm/step-private.h"

static gboolean
follows_test (const GArray *lines, const QuoListingLine *line)
{
  for (const QuoListingLine *other = line; other > &g_array_index (lines, QuoListingLine, 0);)
    if ((--other)->depth <= line->depth)
      return other->depth == line->depth && other->kind == QUO_RULE_TEST;
  return FALSE;
}

char *
check_display (const QuoExecution *execution, QuoTrace *trace)
{
  g_autoptr (QuoListing) listing = quo_listing_new_executed (execution, 0, trace);
  gboolean has_decision = FALSE;

  quo_each (const QuoListingLine, line, listing->lines)
    {
      gboolean stops = execution->algorithm->rules[line->rule].then == QUO_THEN_STOP;

      if (g_str_has_prefix (line->text, "else") && !follows_test (listing->lines, line))
        return g_strdup_printf ("“%s” is shown without its test", line->text);
      if (stops && !g_str_has_suffix (line->text, "stop") && !g_str_has_suffix (line->text, ":"))
        return g_strdup_printf ("“%s” does not say that it stops", line->text);
      has_decision |= line->is_deciding;
    }
  return has_decision ? NULL : g_strdup_printf ("%s hides its deciding line", listing->id);
}
