/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads tests/core/protocol/tables/NAME.json, whose keys tests/README.md describes.
 * tests/protocol_table.py does the same for Python. */

#include <json-glib/json-glib.h>

typedef struct
{
  const char *protocol;
  guint index; /* among the protocol's rows under the same key */
  JsonObject *members;
} ProtocolRow;

JsonObject *protocol_table (const char *protocol);
GArray *protocol_table_rows (const char *protocol, const char *key);
GArray *protocol_table_all_rows (const char *key);
char *protocol_table_text (JsonObject *object, const char *member);
gboolean protocol_row_is_checked (const ProtocolRow *row);
void protocol_table_fail (const char *protocol, const char *key, const char *format, ...)
  G_GNUC_PRINTF (3, 4);
void protocol_table_require_rows (const char *protocol, const char *key, const char *reason);
