/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The EDN or JSON values of one file, in four bytes each. Equal atoms are equal terms. A tree of
 * QuoJson would take twenty times the size of the file.
 */

#include "base/names.h"
#include "json/json.h"

G_BEGIN_DECLS

/* In JSON, an EDN set is an object with this key alone, whose value lists the elements. */
#define QUO_EDN_SET "#set"

typedef guint32 QuoTerm;

#define QUO_TERM_ABSENT     0U
#define QUO_TERM_NIL        1U
#define QUO_TERM_SMALL      (1U << 30) /* marks a natural number below this one */
#define QUO_TERM_COLLECTION (1U << 31)

#define QUO_TERMS_RECENT_BITS 6

typedef enum
{
  QUO_TERM_IS_NIL = 'n', /* or absent */
  QUO_TERM_IS_BOOL = 'b',
  QUO_TERM_IS_NUMBER = '#',
  QUO_TERM_IS_STRING = 's',
  QUO_TERM_IS_LIST = 'l',
  QUO_TERM_IS_SET = 'e',
  QUO_TERM_IS_MAP = 'm' /* its items alternate between keys and values */
} QuoTermKind;

typedef struct
{
  QuoNames *atoms; /* the kind, followed by the text */
  GArray *cells;   /* guint32: for each collection its kind, its length and its items */
  GString *scratch;
  struct
  {
    guint64 packed; /* the kind and the text of an atom of at most 7 bytes */
    QuoTerm term;
  } recent[1 << QUO_TERMS_RECENT_BITS];
} QuoTerms;

void quo_terms_init (QuoTerms *self);
void quo_terms_clear (QuoTerms *self);
QuoTerm quo_terms_add_atom (QuoTerms *self, QuoTermKind kind, const char *text, gsize length);
QuoTerm quo_terms_add_word (QuoTerms *self, const char *word);
QuoTerm quo_terms_add_collection (QuoTerms *self, QuoTermKind kind, const QuoTerm *items, guint n);
QuoTermKind quo_term_kind (const QuoTerms *self, QuoTerm term);
const char *quo_term_text (QuoTerms *self, QuoTerm term);
const char *quo_term_word (QuoTerms *self, QuoTerm term);
QuoTerm quo_term_get (QuoTerms *self, QuoTerm map, const char *key);
gboolean quo_term_int (QuoTerms *self, QuoTerm term, gint64 *ret_number);
QuoJson *quo_term_to_json (QuoTerms *self, QuoTerm term, const QuoJsonPlace **places);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoTerms, quo_terms_clear)

/* Compares @length bytes. For a short word, this is faster than a call of memcmp(). */
static inline gboolean
quo_text_starts_with (const char *text, const char *word, gsize length)
{
  for (gsize i = 0; i < length; i++)
    if (text[i] != word[i])
      return FALSE;

  return TRUE;
}

static inline gboolean
quo_term_is_nil (QuoTerm term)
{
  return term <= QUO_TERM_NIL;
}

/* Returns 0 for an atom. */
static inline guint
quo_term_length (const QuoTerms *self, QuoTerm term)
{
  return term >= QUO_TERM_COLLECTION
           ? g_array_index (self->cells, guint32, term - QUO_TERM_COLLECTION + 1)
           : 0;
}

/* Returns QUO_TERM_ABSENT if there is no such item. */
static inline QuoTerm
quo_term_nth (const QuoTerms *self, QuoTerm term, guint nth)
{
  return nth < quo_term_length (self, term)
           ? g_array_index (self->cells, guint32, term - QUO_TERM_COLLECTION + 2 + nth)
           : QUO_TERM_ABSENT;
}

/* @term must have the item. */
static inline void
quo_term_set_nth (QuoTerms *self, QuoTerm term, guint nth, QuoTerm item)
{
  g_array_index (self->cells, guint32, term - QUO_TERM_COLLECTION + 2 + nth) = item;
}

static inline gboolean
quo_term_is_list (const QuoTerms *self, QuoTerm term)
{
  return term >= QUO_TERM_COLLECTION && quo_term_kind (self, term) == QUO_TERM_IS_LIST;
}

static inline gboolean
quo_term_is_pair (const QuoTerms *self, QuoTerm term)
{
  return quo_term_length (self, term) == 2 && quo_term_is_list (self, term);
}

static inline gboolean
quo_term_has_elements (const QuoTerms *self, QuoTerm term)
{
  return term >= QUO_TERM_COLLECTION && quo_term_kind (self, term) != QUO_TERM_IS_MAP;
}

G_END_DECLS
