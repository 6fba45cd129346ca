/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* These loops go over what the engine keeps for a protocol. The outer "for" runs
 * once and only declares variables, so break and continue work as in any loop. */

#include "base/each.h"
#include "contract/behaviour.h"

/* Visits the facts of the step that is being checked, in order. */
#define quo_each_fact(Type, fact, cluster) \
  for (guint fact##_left = 1; fact##_left > 0; fact##_left = 0) \
    for (const Type *fact = quo_cluster_facts (cluster, Type, &fact##_left); \
         fact##_left > 0; fact##_left--, fact++)

/* Visits the rows of a table by rising key, and declares @key as a gint64. No row
 * may be added or removed meanwhile. */
#define quo_each_row(Type, row, key, table) \
  for (gint64 key, row##_nth = 0; row##_nth >= 0; row##_nth = -1) \
    for (const Type *row; row##_nth < quo_table_n_rows (table) \
         && (row = (const Type *) quo_table_nth (table, (guint) row##_nth, &key)); \
         row##_nth++)

/* Visits the rows of a message. */
#define quo_each_item(Type, item, message) \
  for (const Type *item = quo_message_rows (message, Type); \
       item != NULL && item < (const Type *) (message)->rows + (message)->n_rows; \
       item++)
