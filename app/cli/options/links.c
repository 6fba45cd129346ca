/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/options/links.h"

#include "cli/cli.h"
#include "history/classroom/classroom.h"
#include "scenario/link-search.h"
#include "scenario/link.h"
#include "scenario/starter.h"

/* Returns NULL unless @operand is a link. A file of that name wins. */
const char *
quo_cli_link_fragment (const char *operand)
{
  return g_file_test (operand, G_FILE_TEST_EXISTS) ? NULL : quo_link_find_fragment (operand);
}

/* Returns the name by which an output refers to @operand. It must not repeat a link's whole document. */
char *
quo_cli_input_name (const char *operand)
{
  return quo_cli_link_fragment (operand) != NULL ? g_strdup (C_ ("web address", "Link"))
                                                 : g_filename_display_basename (operand);
}

static char *
read_bundled (const char *name, GError **error)
{
  g_autofree char *path = quo_bundled_find (name, error);
  char *text = NULL;

  return path != NULL && g_file_get_contents (path, &text, NULL, error) ? text : NULL;
}

/* Returns the text of the scenario or the exercise that a link holds or names. */
char *
quo_cli_read_link (const char *fragment, GError **error)
{
  QuoLinkKind kind = QUO_LINK_START;
  g_autofree char *text = quo_link_decode (fragment, &kind, NULL, error);

  if (text == NULL)
    return NULL;
  if (kind == QUO_LINK_START)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                           _ ("This link holds no scenario or exercise."));
      return NULL;
    }
  if (kind != QUO_LINK_NAME)
    return g_steal_pointer (&text);
  if (g_str_equal (text, QUO_LINK_EXAMPLE_EXERCISE))
    return g_strdup (QUO_HISTORY_EXAMPLE);
  return read_bundled (text, error);
}
