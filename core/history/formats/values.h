/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts between the typed values of EDN and JSON and the values of a history. */

#include "history/formats/terms.h"
#include "history/history.h"

G_BEGIN_DECLS

#define QUO_TERM_CACHE_SIZE 4096

/* The values of recently converted atoms. */
typedef struct
{
  QuoTerm terms[QUO_TERM_CACHE_SIZE];
  QuoValue values[QUO_TERM_CACHE_SIZE];
} QuoTermCache;

/* The keys, or the values, of one file. */
typedef struct
{
  QuoHistory *history;
  GHashTable **literals; /* the history's set of values whose text is JSON */
  GArray *types;         /* guint8 by value: the types that its text has stood for */
  QuoTerms *terms;
  QuoTermCache *cache;
  gboolean quotes_strings; /* the text of every value is JSON */
  gboolean has_collision;  /* one text stands for two values: read again with quotes_strings */
} QuoValueTable;

const QuoJson *quo_value_elements (const QuoJson *json);
gboolean quo_value_is_empty_string (const QuoJson *json);
QuoValue quo_value_from_json (QuoValueTable *table, const QuoJson *json);
QuoValue quo_state_from_json (QuoValueTable *table, QuoObject object, const QuoJson *json);
QuoValue quo_value_from_term (QuoValueTable *table, QuoTerm term);
QuoValue quo_element_from_term (QuoValueTable *table, QuoTerm term);
QuoValue quo_state_from_term (QuoValueTable *table, QuoObject object, QuoTerm term);
QuoJson *quo_values_parse (const char *text);
QuoValue quo_value_from_user (QuoHistory *history, const QuoJson *json);
QuoValue quo_value_from_text (QuoHistory *history, const char *text);
void quo_value_print (QuoHistory *history, QuoValue value, GString *out);
void quo_key_print (QuoHistory *history, QuoValue key, GString *out);

G_END_DECLS
