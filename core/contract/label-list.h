/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A list that counts the items for which it has no room: "x = 2 and 3 more". */

#include <glib.h>

G_BEGIN_DECLS

/* The first items of a list, and how many it has in all. */
typedef struct
{
  GPtrArray *items;
  guint n;
} QuoLabelList;

void quo_label_list_clear (QuoLabelList *self);
gboolean quo_label_list_wants (const QuoLabelList *self);
void quo_label_list_take (QuoLabelList *self, char *item);
void quo_label_list_add_text (QuoLabelList *self, const char *text);
void quo_label_list_add_pairs (QuoLabelList *self, const char *keys, const char *values);
gboolean quo_label_list_write (const QuoLabelList *self, glong room, GString *out);
char *quo_label_list_text (const QuoLabelList *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoLabelList, quo_label_list_clear)

G_END_DECLS
