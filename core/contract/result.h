/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Composite results as text: siblings "a | b", appended items "a,b", sets "{a, b}" and
 * lists "[a b]". An element that would not read back is put in double quotes. The
 * protocol declares the syntax of its results; it never follows from the text.
 */

#include <glib.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_RESULT_REGISTER,
  QUO_RESULT_COUNTER, /* a decimal number */
  QUO_RESULT_SET,
  QUO_RESULT_LIST /* the reads of transactions return lists */
} QuoResultType;

typedef struct
{
  QuoResultType type;
  const char *siblings; /* separates concurrent values; NULL if there are none */
  const char *items;    /* separates the items of a value that was appended to */
} QuoResultSyntax;

gboolean quo_result_needs_quotes (const char *element, const char *separator);
void quo_result_quote (GString *text, const char *element);
char *quo_result_unquote (const char **cursor);
void quo_result_append (GString *text, const char *element, const char *separator);
char *quo_result_take (const char **cursor, const char *separator);
GStrv quo_result_split (const char *text, const char *separator);
GStrv quo_result_split_set (const char *text);
GStrv quo_result_split_list (const char *text);

G_END_DECLS
