/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Compares the result of an operation with an expected value, according to its type. */

#include "run/run-private.h"

#include "contract/parts.h"
#include "contract/result.h"

#include <stdlib.h>
#include <string.h>

static int
compare_elements (const void *a, const void *b)
{
  return strcmp (*(char *const *) a, *(char *const *) b);
}

/* Frees both. */
static gboolean
have_same_elements (GStrv a, GStrv b)
{
  g_auto (GStrv) first = a;
  g_auto (GStrv) second = b;

  qsort (first, g_strv_length (first), sizeof *first, compare_elements);
  qsort (second, g_strv_length (second), sizeof *second, compare_elements);

  return g_strv_equal ((const char *const *) first, (const char *const *) second);
}

/* Spells the reads "x=1, y=2" without quotes, and with other separators. */
static gboolean
plain_reads_match (const char *result,
                   const char *expected,
                   const char *separator,
                   const char *absent)
{
  g_autoptr (GString) spelling = g_string_new (NULL);

  for (const char *cursor = result; cursor != NULL;)
    {
      g_autofree char *key = quo_result_take (&cursor, "=");
      g_autofree char *value = NULL;
      gboolean is_quoted;

      if (cursor == NULL)
        return FALSE;
      is_quoted = *cursor == '"';
      value = quo_result_take (&cursor, ", ");
      g_string_append_printf (spelling, "%s=%s%s", key,
                              !is_quoted && g_str_equal (value, QUO_PARTS_NOTHING) ? absent : value,
                              cursor != NULL ? separator : "");
    }

  return g_str_equal (spelling->str, expected);
}

/* Compares read by read, so that @expected may quote any key or value. Quoted text is literal. */
static gboolean
quoted_reads_match (const char *result,
                    const char *expected,
                    const char *separator,
                    const char *absent)
{
  while (result != NULL && expected != NULL)
    {
      g_autofree char *key = quo_result_take (&result, "=");
      g_autofree char *expected_key = quo_result_take (&expected, "=");

      if (result == NULL || expected == NULL || !g_str_equal (key, expected_key))
        return FALSE;

      gboolean is_quoted = *result == '"';
      gboolean expects_literal = *expected == '"';
      g_autofree char *value = quo_result_take (&result, ", ");
      g_autofree char *expected_value = quo_result_take (&expected, separator);
      gboolean is_absent = !is_quoted && g_str_equal (value, QUO_PARTS_NOTHING);

      if (is_absent != (!expects_literal && g_str_equal (expected_value, absent))
          || (!is_absent && !g_str_equal (value, expected_value)))
        return FALSE;
    }

  return result == NULL && expected == NULL;
}

static gboolean
reads_match (const char *result, const char *expected, const char *separator, const char *absent)
{
  return quoted_reads_match (result, expected, separator, absent)
         || plain_reads_match (result, expected, separator, absent);
}

/* Whether @result, which the invocation @call returned, is @expected. Sets and siblings have no
 * order. The reads of a transaction may be separated by commas, or by spaces with "-"
 * for an absent value. */
gboolean
quo_run_result_is (QuoRun *self, guint32 call, const char *result, const char *expected)
{
  QuoResultSyntax syntax;
  g_auto (GStrv) siblings = NULL;
  QuoEvent event;

  if (g_str_equal (result, expected))
    return TRUE;
  if (result[0] == '\0' || expected[0] == '\0')
    return FALSE;

  quo_trace_read (quo_run_trace (self), call, &event);
  if (event.what == QUO_OP_TRANSACTION)
    return reads_match (result, expected, ", ", QUO_PARTS_NOTHING)
           || reads_match (result, expected, " ", QUO_PARTS_NOTHING)
           || reads_match (result, expected, " ", "-");

  syntax = quo_sim_result_syntax (self->sim);
  if (syntax.type == QUO_RESULT_SET)
    return have_same_elements (quo_result_split_set (result), quo_result_split_set (expected));
  if (syntax.siblings == NULL)
    return FALSE;
  siblings = quo_result_split (result, syntax.siblings);
  if (siblings[1] == NULL)
    return g_str_equal (siblings[0], expected);

  return have_same_elements (g_steal_pointer (&siblings),
                             quo_result_split (expected, syntax.siblings));
}
