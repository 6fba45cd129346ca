/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The labels of messages, notes and commands.
 *
 * A label is a template. That of a message has the form "head (detail)" or "head". The head names
 * a request or the outcome of a reply, and the detail says what the message carries.
 *
 *   {term}         the value of that field
 *   {stamp:number} that value as a plain number, whatever its type
 *   {values:list}  a field that holds the parts or the result of a transaction
 *   {key=value}    a list of keys and one of their values, as pairs
 *   {#}            the number of rows
 *   {*}            the rows, as many as fit: "x = 2 and 3 more"
 *   {[]}           the rows as a vector clock
 */

#include "contract/declaration.h"

G_BEGIN_DECLS

/* Characters of a detail. Lists are summarized to fit, but a value is not cut. */
#define QUO_DETAIL_MAX 28

struct _QuoLabelCase
{
  /* Terms that must all hold, separated by spaces: "granted=refused", "#=1 first!=0". A value is
   * a number, the id of an enumerated value, or a name, which may end in "*". "$last" is the
   * value of that field, and "$sender" is the node that sent the message. "stamp<1000" compares
   * with a number. The empty condition always holds. */
  const char *when;
  const char *label;
  gboolean is_refusal;
  /* Replaces QuoMessageSpec.item. A row to which none of these applies is left out, and the case
   * itself applies only if a row remains. */
  const QuoLabelCase *rows;
  gboolean has_row_in_fields; /* the first row travels in the fields of the same names */
  gboolean must_fit;          /* the case applies only if its whole detail fits */
  const char *line;           /* replaces @label where head and detail are not drawn apart */
  /* Rows of a higher rank are listed first. A row with a rank is not listed twice. */
  guint rank;
  gboolean if_void; /* the case applies only to a note that quo_node_void_note() has marked */
};

/* The first case that applies wins. */
#define QUO_CASES(...) ((const QuoLabelCase[]){ __VA_ARGS__, { NULL } })

G_END_DECLS
