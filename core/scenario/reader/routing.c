/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads the routes and consistency levels of clients and scripted operations. */

#include "base/gettext.h"
#include "contract/option.h"
#include "scenario/reader/reader-private.h"

/* The levels are the values of the protocol's option "read-level" or "write-level". Its first
 * value names no level, so 0 stands for the default. @value may be NULL. */
gboolean
quo_reader_level (QuoReader *reader, const QuoJson *value, gboolean is_read, guint *ret_level)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;

  if (value == NULL)
    return TRUE;

  int option = quo_declaration_find_option (declaration, is_read ? "read-level" : "write-level");

  if (option < 0)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, value,
                            _ ("%s has no consistency levels"), declaration->id);

  QuoOptionSpec spec = declaration->options[option];

  spec.values++;
  for (guint i = 0; spec.values[i] != NULL; i++)
    if (g_str_equal (spec.values[i], quo_json_text (value)))
      {
        *ret_level = i + 1;
        return TRUE;
      }

  g_autofree char *allowed = quo_option_allowed (&spec);
  g_autofree char *found = quo_json_found (value);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, value, _ ("expected %s, found %s"),
                          allowed, found);
}

static gboolean
read_route (QuoReader *reader, const QuoJson *value, GArray **ret_route)
{
  if (value == NULL)
    return TRUE;
  *ret_route = quo_reader_selectors (reader, value);

  return *ret_route != NULL;
}

gboolean
quo_reader_routing (QuoReader *reader, const QuoJson *value, QuoClientConfig *client)
{
  return read_route (reader, quo_json_get (value, "read-from"), &client->read_route)
         && read_route (reader, quo_json_get (value, "write-to"), &client->write_route)
         && quo_reader_level (reader, quo_json_get (value, "read-level"), TRUE, &client->read_level)
         && quo_reader_level (reader, quo_json_get (value, "write-level"), FALSE,
                              &client->write_level);
}
