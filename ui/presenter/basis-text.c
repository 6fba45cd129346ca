/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/basis-text.h"

#include "base/sentences.h"
#include "check/basis.h"
#include "check/sensitivity.h"
#include "history/origin.h"

#include <glib/gi18n-lib.h>

/* The window has no control for the option --initial, so it names only the value. */
char *
quo_basis_word_assumption (const QuoAssumption *assumption)
{
  if (assumption->value == NULL)
    return g_strdup (assumption->text);
  return g_strdup_printf (_ ("This violation depends on the assumed initial value. It is not found "
                             "if the initial value is %s."),
                          assumption->value);
}

/* Returns the assumptions that decide @verdict, which may be NULL; or "". */
char *
quo_basis_describe_doubts (const QuoVerdict *verdict)
{
  GPtrArray *assumptions = verdict != NULL ? verdict->assumptions : NULL;
  GString *text = g_string_new (NULL);

  for (guint i = 0; assumptions != NULL && i < assumptions->len; i++)
    {
      const QuoAssumption *assumption = assumptions->pdata[i];
      g_autofree char *worded = quo_basis_word_assumption (assumption);

      if (quo_verdict_repeats_warning (verdict, assumption))
        continue;
      if (quo_assumption_is_warning (assumption) || g_str_equal (assumption->id, QUO_SENSITIVE_ID)
          || g_str_equal (assumption->id, QUO_OTHER_VIOLATION_ID)
          || g_str_equal (assumption->id, "writes-only"))
        quo_sentences_append (text, worded);
    }
  return g_string_free (text, FALSE);
}
