/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Transactions of several reads and writes, as texts: what a client asks for is
 * "read x, write y 1", and what it gets is "x=0" for its reads. Keys and values that
 * would not read back are put in double quotes. "set y x+1" writes a sum, and reads x first
 * unless an earlier part has its value. "increment x 2" is short for "set x x+2". */

#include "contract/declaration.h"

G_BEGIN_DECLS

/* Among the operations of a protocol: the values of its transactions are such texts. */
#define QUO_TAKES_PARTS QUO_TAKES (QUO_N_OPS)

#define QUO_PARTS_MAX 100

/* What a read returns when nothing is there. */
#define QUO_PARTS_NOTHING "∅"

typedef struct
{
  gboolean  is_write;
  char     *key;
  char     *value; /* of a write; of a read what it returned, or NULL */
  gboolean is_append; /* a write that adds to a list; a read of one returns "[1 2]" */
  char     *base;   /* a sum: the key that @amount is added to; otherwise NULL */
  gint64    amount;
} QuoPart;

gboolean   quo_parts_number     (const char      *text,
                                 gint64          *ret_number);
char      *quo_parts_add        (const char      *text,
                                 gint64           amount);
char      *quo_parts_increment  (const char      *key,
                                 gint64           amount);
char      *quo_parts_find_sums  (const char      *text);
gboolean   quo_parts_have_sums  (const GPtrArray *parts);
gboolean   quo_parts_compute    (GPtrArray       *parts,
                                 guint            nth);

GPtrArray *quo_parts_parse      (const char      *text);
GPtrArray *quo_parts_parse_lists (const char      *text);
void       quo_parts_append_word (GString        *text,
                                 const char      *word);
char      *quo_parts_take_value (const char     **cursor,
                                 const char      *key);
void       quo_parts_add_answer (GString         *answer,
                                 const char      *key,
                                 const char      *value);
void       quo_parts_take_answer (GPtrArray      *parts,
                                 const char      *answer);

G_END_DECLS
