/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the declared spelling of a keyword that was typed in any letter case. */

#include "check/model.h"
#include "contract/parts.h"
#include "protocol/protocol.h"
#include "scenario/form/canonical.h"
#include "scenario/form/form-private.h"
#include "scenario/scenario-private.h"

/* Each row of a table has @width bytes and begins with its id. The last id is NULL. */
static const char *
get_id (gconstpointer table, gsize width, int nth)
{
  return *(const char *const *) (gconstpointer) ((const char *) table + (gsize) nth * width);
}

/* Returns the row whose id is @text, or -1. An exact match has priority. */
int
quo_keyword_index (gconstpointer table, gsize width, const char *text)
{
  if (table == NULL || text == NULL)
    return -1;
  for (int i = 0; get_id (table, width, i) != NULL; i++)
    if (get_id (table, width, i)[0] == text[0] && g_str_equal (get_id (table, width, i), text))
      return i;
  for (int i = 0; get_id (table, width, i) != NULL; i++)
    if (g_ascii_strcasecmp (get_id (table, width, i), text) == 0)
      return i;

  return -1;
}

/* Returns the id of that row, or NULL. */
const char *
quo_keyword_in_table (gconstpointer table, gsize width, const char *text)
{
  int nth = quo_keyword_index (table, width, text);

  return nth >= 0 ? get_id (table, width, nth) : NULL;
}

static const char *
first_of (const char *one, const char *other)
{
  return one != NULL ? one : other;
}

static const char *
find_protocol (const char *text)
{
  g_autofree char *lower = g_ascii_strdown (text, -1);
  const QuoProtocol *protocol = quo_protocol_find (lower);

  return protocol != NULL ? protocol->declaration.id : NULL;
}

/* Returns the model that "strong" stands for in a scenario of this protocol. */
QuoModel
quo_strong_model (const QuoDeclaration *declaration)
{
  return (declaration->ops & QUO_TAKES_PARTS) != 0 && !declaration->has_programs
           ? QUO_MODEL_STRICT_SERIALIZABLE
           : QUO_MODEL_LINEARIZABLE;
}

static const char *
find_model (const QuoDeclaration *declaration, const char *text)
{
  int model = g_ascii_strcasecmp (text, "strong") == 0 ? (int) quo_strong_model (declaration)
                                                       : quo_model_find (text);

  return model >= 0 ? quo_model_spec ((QuoModel) model)->id : NULL;
}

static const char *
find_message (const QuoDeclaration *declaration, const char *text)
{
  const char *of_clients[] = {
    quo_declaration_message (declaration, QUO_MESSAGE_REQUEST)->id,
    quo_declaration_message (declaration, QUO_MESSAGE_REPLY)->id,
    NULL,
  };
  int exact = quo_declaration_find_message (declaration, text);

  if (exact >= 0)
    return quo_declaration_message (declaration, (guint) exact)->id;

  return first_of (QUO_KEYWORD_IN (declaration->messages, text), QUO_KEYWORD_IN (of_clients, text));
}

static const char *
find_selector (const QuoDeclaration *declaration, const char *text)
{
  static const char *const general[] = { "@all", "@random", NULL };

  if (text[0] != '@')
    return NULL;

  const char *role = QUO_KEYWORD_IN (declaration->roles, text + 1);

  if (role == NULL)
    return QUO_KEYWORD_IN (general, text);

  g_autofree char *selector = g_strconcat ("@", role, NULL);

  return g_intern_string (selector);
}

/* Returns a static string, or NULL if @text is not one of @keywords. */
const char *
quo_keyword_find (const QuoDeclaration *declaration, QuoKeywords keywords, const char *text)
{
  switch (keywords)
    {
    case QUO_KEYWORDS_PROTOCOL:
      return find_protocol (text);
    case QUO_KEYWORDS_MODEL:
      return find_model (declaration, text);
    case QUO_KEYWORDS_MESSAGE:
      return find_message (declaration, text);
    case QUO_KEYWORDS_SELECTOR:
      return find_selector (declaration, text);
    case QUO_KEYWORDS_FAULT:
      return QUO_KEYWORD_IN (declaration->faults, text);
    case QUO_KEYWORDS_OPTION:
      return QUO_KEYWORD_IN (declaration->options, text);
    case QUO_KEYWORDS_TIMER:
      return QUO_KEYWORD_IN (declaration->timers, text);
    case QUO_KEYWORDS_NOTE:
      return QUO_KEYWORD_IN (declaration->notes, text);
    case QUO_KEYWORDS_WRITE:
      return QUO_KEYWORD_IN (declaration->writes, text);
    case QUO_KEYWORDS_FIELD:
      return QUO_KEYWORD_IN (declaration->fields, text);
    case QUO_KEYWORDS_INVARIANT:
      return QUO_KEYWORD_IN (declaration->invariants, text);
    case QUO_KEYWORDS_MEASURE:
      return first_of (QUO_KEYWORD_IN (declaration->measures, text),
                       QUO_KEYWORD_IN (quo_general_measures, text));
    case QUO_KEYWORDS_ACTION:
      return first_of (QUO_KEYWORD_IN (quo_form_action.variants, text),
                       QUO_KEYWORD_IN (declaration->commands, text));
    case QUO_KEYWORDS_NONE:
    default:
      return NULL;
    }
}
