/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The labels of messages and notes.
 *
 * A label is a template. That of a message has the form "head (detail)" or "head". The head names
 * a request or the outcome of a reply, and the detail says what the message carries.
 *
 *   {term}  the value of that field
 *   {#}     the number of rows
 *   {*}     the rows, each formatted by QuoMessageSpec.item: "x = 2 and 3 more"
 *   {[]}    the rows as a vector clock
 */

#include "sim/trace.h"

G_BEGIN_DECLS

struct _QuoLabelCase
{
  /* Terms that must all hold, separated by spaces: "granted=refused", "#=1 first!=0". A value is
   * a number, the id of an enumerated value, or a name. "" always holds. */
  const char *when;
  const char *label; /* NULL keeps the declared label */
  gboolean is_refusal;
};

/* The first case that applies wins. */
#define QUO_CASES(...) ((const QuoLabelCase[]) { __VA_ARGS__, { NULL } })

const QuoLabelCase *quo_label_case_find (QuoTrace *trace,
                                         const QuoLabelCase *cases,
                                         const QuoColumn *columns,
                                         const QuoEvent *event);
gboolean quo_label_condition_is_valid (const char *when, const QuoColumn *columns, guint n_columns);

G_END_DECLS
