/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The lines and tokens of classroom notation. */

#include <glib.h>

G_BEGIN_DECLS

#define QUO_CLASSROOM_EXAMPLE "P1: W(x)a R(x)b"

/* The width of a character that differs between editors or fonts, such as a tab. */
#define QUO_WIDTH_AMBIGUOUS 2

typedef struct
{
  char *text;     /* with plain characters in the place of typographic ones */
  guint8 *widths; /* for each byte of @text: the columns that it took up */
} QuoClassroomLine;

/* A pattern ignores case. Its named groups follow it. */
typedef enum
{
  QUO_TOKEN_FILLER,
  QUO_TOKEN_MARKER,    /* of a list; "letter" */
  QUO_TOKEN_LABEL,     /* "name"; "number" if a space separates it */
  QUO_TOKEN_OPERATION, /* "write", "index", "key" unless it names none, "value" */
  QUO_TOKEN_NIL,
  QUO_TOKEN_WORD,
  QUO_TOKEN_INITIAL_START, /* "word" */
  QUO_TOKEN_INITIAL_VALUE, /* "keys" unless it is that of all; "value" */
  QUO_TOKEN_INITIAL_WORD,  /* anywhere in the line */
  QUO_TOKEN_VALUE_MENTION, /* anywhere in the line; "mention", and the groups of an initial value */
  QUO_TOKEN_SCHEDULE,      /* anywhere in the line */
  QUO_N_CLASSROOM_TOKENS
} QuoClassroomToken;

GArray *quo_classroom_split_lines (const char *text, gsize length);
const char *quo_classroom_find_comment (const char *line);
GMatchInfo *quo_classroom_match (QuoClassroomToken token, const char *text);
gboolean quo_classroom_begins_with (QuoClassroomToken token, const char *text);
const char *quo_classroom_match_end (const GMatchInfo *info);
const char *quo_classroom_skip (QuoClassroomToken token, const char *text);
gboolean quo_classroom_match_has (const GMatchInfo *info, const char *group);

G_END_DECLS
