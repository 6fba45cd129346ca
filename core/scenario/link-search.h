/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds links to the web page in text, such as a row of a table of answers. */

#include <glib.h>

G_BEGIN_DECLS

typedef struct
{
  GPtrArray *fragments; /* of its links, without "#" and without repetitions */
  char *label;          /* the cells beside the links, joined by commas */
} QuoLinkedLine;

const char *quo_link_find_fragment (const char *address);
QuoLinkedLine quo_linked_line_read (const char *line);
void quo_linked_line_clear (QuoLinkedLine *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoLinkedLine, quo_linked_line_clear)

G_END_DECLS
