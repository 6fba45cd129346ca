/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/text/result-words.h"

#include "contract/meaning.h"
#include "trace/text/describe.h"

/* A commit protocol answers with the id of the role to which its decision leads. */
static gboolean
is_decision (QuoTrace *trace, const char *text)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  for (guint i = 0; i < quo_declaration_n_roles (declaration); i++)
    {
      const QuoRoleSpec *role = &declaration->roles[i];

      if (role->meaning == QUO_MEANS_COMMITTED || role->meaning == QUO_MEANS_ABORTED)
        if (g_str_equal (role->id, text))
          return TRUE;
    }
  return FALSE;
}

/* Returns the whole text of @result, which must not be the value of a successful read. */
const char *
quo_result_words (QuoTrace *trace, gint64 result)
{
  const char *text = quo_names_get (quo_trace_names (trace), (guint32) MAX (result, 0));

  return is_decision (trace, text) ? quo_declared_name (text) : text;
}

/**
 * quo_describe_result:
 * @is_read_value: whether a successful read has returned @result, which may then be any word
 * @out: where it is added; of a long value the beginning
 */
void
quo_describe_result (QuoTrace *trace, gint64 result, gboolean is_read_value, GString *out)
{
  const char *text = quo_names_get (quo_trace_names (trace), (guint32) MAX (result, 0));

  if (!is_read_value && is_decision (trace, text))
    g_string_append (out, quo_declared_name (text));
  else
    quo_describe_name (trace, result, out);
}
