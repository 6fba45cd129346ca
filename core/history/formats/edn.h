/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Scans EDN, and therefore JSON, into terms. */

#include "history/formats/terms.h"

G_BEGIN_DECLS

typedef struct QuoScanner QuoScanner;

struct QuoScanner
{
  const char *name;
  QuoTerms *terms;
  const char *at;
  const char *end;
  /* (nullable): supplies more whole lines through quo_scanner_feed(). No token spans lines. */
  gboolean (*refill) (QuoScanner *self);
  gpointer user_data;
  GArray *places;       /* (nullable): QuoJsonPlace, gets that of every term */
  gboolean is_skipping; /* forms are checked, but not stored */
  GError *error;        /* the first one */
  guint line;

  /* Private. */
  const char *begin;
  const char *counted; /* a position on the current line */
  guint n_before;      /* characters on that line before it */
  gboolean is_ascii;
  guint depth;
  GArray *stack; /* QuoTerm, the items of open collections */
  GString *string;
};

/* An atom, valid until the scanner is used again. */
typedef struct
{
  QuoTermKind kind;
  const char *text;
  gsize length;
} QuoToken;

void quo_scanner_init (QuoScanner *self, const char *name, QuoTerms *terms);
void quo_scanner_clear (QuoScanner *self);
gboolean quo_scanner_feed (QuoScanner *self, const char *text, gsize length);
QuoJsonPlace quo_scanner_place (QuoScanner *self);
gboolean quo_scanner_fail (QuoScanner *self, const char *message);
char quo_scanner_find_token (QuoScanner *self);
gboolean quo_scanner_read_keyword (QuoScanner *self, QuoToken *ret_token);
gboolean quo_scanner_has_item (QuoScanner *self, char close);
gboolean quo_scanner_read_token (QuoScanner *self, QuoToken *ret_token);
QuoTerm quo_scanner_read (QuoScanner *self);
gboolean quo_scanner_skip (QuoScanner *self);
QuoJson *quo_scanner_read_json (QuoScanner *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoScanner, quo_scanner_clear)

/* Returns the first byte of the next token, or 0 at the end of the text or after an error. */
static inline char
quo_scanner_peek (QuoScanner *self)
{
  const char *at = self->at;

  if (self->error != NULL || self->end - at < 3)
    return quo_scanner_find_token (self);
  at += *at == ' ';
  self->at = at;
  /* A letter, a bracket, a digit or a keyword starts a token wherever it is. */
  if (*at >= 'A' || (*at >= '0' && *at <= '9')
      || (*at == ':' && at[1] >= 'a' && at[1] <= 'z' && at > self->begin && at[-1] == ' '))
    return *at;

  return quo_scanner_find_token (self);
}

static inline gboolean
quo_scanner_is_collection (char next)
{
  return next == '[' || next == '(' || next == '{' || next == '#';
}

G_END_DECLS
