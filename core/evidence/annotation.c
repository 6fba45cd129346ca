/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Tells operation annotations from prose. A near miss must not pass for prose, because the
 * history would silently lack the operation or its result.
 */

#include "evidence/evidence-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "history/formats/invisible.h"

#include <string.h>

static gboolean
begins_with (const char *text, const char *prefix)
{
  return g_ascii_strncasecmp (text, prefix, strlen (prefix)) == 0;
}

static char *
describe_choice (const char *const *choices, const char *word)
{
  g_autofree char *all = g_strjoinv (", ", (char **) choices);
  g_autofree char *found = quo_quote_value (word != NULL ? word : "");

  return g_strdup_printf (_ ("expected one of %s, found %s"), all, found);
}

/* Whether an unquoted field has a comma or a semicolon where a space belongs. */
static gboolean
has_separator (const char *text, const char *field, gboolean is_last)
{
  if (strstr (text, field) == NULL)
    return FALSE;
  for (const char *p = strpbrk (field, ",;"); p != NULL; p = strpbrk (p + 1, ",;"))
    {
      if (p[1] == '\0' && !is_last)
        return TRUE;
      for (guint i = 0; i < QUO_N_SAID; i++)
        if (g_str_has_prefix (p + 1, quo_said_ids[i]) && p[1 + strlen (quo_said_ids[i])] == '=')
          return TRUE;
    }

  return FALSE;
}

/* Returns: (transfer full) (nullable): what is wrong with the fields */
static char *
parse_fields (QuoSaid *self, const char *text, char **fields)
{
  static const char *const response_ids[] = { "result", NULL };
  const char *const *ids = self->is_return ? response_ids : quo_said_ids + QUO_SAID_KEY;

  for (; *fields != NULL; fields++)
    {
      g_auto (GStrv) pair = g_strsplit (*fields, "=", 2);

      if (pair[0] == NULL || pair[1] == NULL)
        return g_strdup_printf (_ ("expected a field such as key=x, found “%.40s”"), *fields);
      if (quo_word_index (ids, pair[0]) < 0)
        return self->is_return
                 ? g_strdup_printf (_ ("expected the field “result”, found “%.40s”"), pair[0])
                 : describe_choice (ids, pair[0]);
      if (self->texts[quo_word_index (quo_said_ids, pair[0])] != NULL)
        return g_strdup_printf (_ ("the field “%s” is given twice"), pair[0]);
      if (has_separator (text, *fields, fields[1] == NULL))
        return g_strdup (_ ("separate fields with spaces, and quote a value that ends in a "
                            "comma or a semicolon"));
      quo_said_set (self, pair[0], pair[1]);
    }
  if (!self->is_return && self->texts[QUO_SAID_RESULT] != NULL
      && self->texts[QUO_SAID_STATUS] == NULL)
    return g_strdup (_ ("“result” belongs in the response, as in “return ok result=1”"));

  return NULL;
}

static char *
parse_words (QuoSaid *self, const char *text)
{
  const char *keyword = self->is_return ? "return" : "invoke";
  const char *const *choices = self->is_return ? quo_status_words : quo_op_names;
  g_auto (GStrv) words = NULL;

  if (!g_shell_parse_argv (text, NULL, &words, NULL))
    return g_strdup (_ ("a quotation mark is not closed"));
  if (!g_str_equal (words[0], keyword))
    return g_strdup_printf (_ ("expected “%s”, found “%.40s”"), keyword, words[0]);
  if (quo_word_index (choices, words[1]) < 0)
    return describe_choice (choices, words[1]);
  quo_said_set (self, self->is_return ? "status" : "operation", words[1]);

  return parse_fields (self, text, words + 2);
}

/* Whether an invalid invocation can only have been meant as an annotation. */
static gboolean
is_deliberate (const char *text)
{
  const char *operation = text + strcspn (text, " ");

  operation += strspn (operation, " ");
  for (guint i = 0; quo_op_names[i] != NULL; i++)
    if (begins_with (operation, quo_op_names[i])
        && !g_ascii_isalnum (operation[strlen (quo_op_names[i])]) && strchr (text, '=') != NULL)
      return TRUE;

  return g_str_has_prefix (text, "invoke ") && strstr (text, " key=") != NULL;
}

/* Returns: whether @words are or resemble an annotation; see quo_evidence_is_operation() */
gboolean
quo_said_parse (QuoSaid *self, const char *words)
{
  g_autoptr (GString) visible = g_string_new (words);

  quo_invisible_remove (visible, visible->len);

  const char *text = g_strchug (g_strdelimit (visible->str, "\n", ' '));

  self->is_return = begins_with (text, "return");
  if (!self->is_return && !begins_with (text, "invok"))
    return FALSE;
  self->problem = parse_words (self, text);
  self->is_vague = self->problem != NULL && (self->is_return || !is_deliberate (text));

  return TRUE;
}

/* Whether @said must be passed to quo_evidence_operate(), which reports its problem if it has
 * one. Logs and diagrams say "return ok" for other reasons too. */
gboolean
quo_evidence_is_operation (QuoEvidence *self, const QuoSaid *said, guint lane, QuoJsonPlace place)
{
  QuoLane *client = QUO_LANE (self, lane);

  if (!said->is_return)
    {
      client->seems_client = TRUE;
      return !said->is_vague;
    }
  if (client->open != QUO_NO_EVENT)
    return TRUE;
  if (said->problem == NULL && client->stray_return.line == 0)
    {
      client->stray_return = place;
      client->stray_file = quo_evidence_keep (self, self->input->name);
    }
  client->seems_client |= said->problem == NULL && said->texts[QUO_SAID_RESULT] != NULL;

  return FALSE;
}

/* Fails if the trace has operations, and a client has a response without an invocation. */
gboolean
quo_evidence_check_returns (QuoEvidence *self)
{
  gboolean has_operations = FALSE;

  for (guint i = 0; i < self->lanes->len; i++)
    has_operations |= QUO_LANE (self, i)->is_client;
  for (guint i = 0; has_operations && i < self->lanes->len; i++)
    if (QUO_LANE (self, i)->seems_client && QUO_LANE (self, i)->stray_return.line > 0)
      {
        self->input->name = QUO_LANE (self, i)->stray_file;
        return quo_input_fail (self->input, QUO_LANE (self, i)->stray_return,
                               _ ("this response is not preceded by a valid invocation, such as "
                                  "“invoke read key=x”"));
      }

  return TRUE;
}
