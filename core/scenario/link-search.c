/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/link-search.h"

#include <string.h>

#define ADDRESS      "\\b[a-z]{1,10}://[^\\s#\"<>,;|]*+"
#define DOCUMENT_KEY "(?:scenario|exercise|link)\\d+="
#define OPENING      "[<(\\[]?"
#define CLOSING      "[>)\\].]*"

/* Base64url digits, of which “-” and “_” may be escaped. */
#define DIGITS "(?:[A-Za-z0-9_-]++|%2[Dd]|%5[Ff])*+"
/* The pairs before the data. HTML escapes their ampersands. */
#define STATE_AND_DATA "link\\d+=(?:[A-Za-z0-9=/%-]++&(?:amp;)?)+?data=" DIGITS "(?:/[a-z0-9-]++)*+"

/* A link that has a document ends with its last digit, whatever follows it. */
#define DOCUMENT_LINK \
  OPENING "(?:(?:" ADDRESS ")?#|(?<![\\w-]))(" STATE_AND_DATA "|" DOCUMENT_KEY DIGITS ")" CLOSING
#define NAME_LINK OPENING ADDRESS "#([a-z0-9][a-z0-9/-]*+)" CLOSING

/* Between the cells of a row, and around their texts. */
#define SEPARATORS ",;\t|"
#define PADDING    " \":"

/* Returns the part of @address after "#" if it is a link to the web page, and else NULL. A link with a
 * document needs only its fragment. */
const char *
quo_link_find_fragment (const char *address)
{
  const char *hash = strchr (address, '#'), *fragment = hash != NULL ? hash + 1 : address;
  g_autofree char *scheme = g_uri_parse_scheme (address);
  /* On Windows, a path may begin with the letter of a drive. */
  gboolean is_address = scheme != NULL && strlen (scheme) > 1 && hash != NULL;

  if (is_address || g_regex_match_simple ("^" DOCUMENT_KEY, fragment, G_REGEX_RAW, 0))
    return fragment;
  return NULL;
}

static gboolean
take_link (const GMatchInfo *match, GString *rest, gpointer fragments)
{
  g_autofree char *written = g_match_info_fetch (match, 1);
  g_autoptr (GString) fragment = g_string_new (written);

  g_string_replace (fragment, "&amp;", "&", 0);
  if (!g_ptr_array_find_with_equal_func (fragments, fragment->str, g_str_equal, NULL))
    g_ptr_array_add (fragments, g_strdup (fragment->str));
  g_string_append_c (rest, '\t');
  return FALSE;
}

static char *
join_cells (const char *row)
{
  g_auto (GStrv) cells = g_strsplit_set (row, SEPARATORS, -1);
  GString *label = g_string_new (NULL);

  for (guint i = 0; cells[i] != NULL; i++)
    {
      const char *cell = cells[i] + strspn (cells[i], PADDING);
      gsize length = strlen (cell);

      while (length > 0 && strchr (PADDING, cell[length - 1]) != NULL)
        length--;
      if (length > 0)
        g_string_append_len (g_string_append (label, label->len > 0 ? ", " : ""), cell,
                             (gssize) length);
    }
  return g_string_free (label, FALSE);
}

/* Returns @line with a tab in the place of each match of @pattern, whose fragment it adds. */
static char *
take_links (const char *pattern, const char *line, GPtrArray *fragments)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_RAW, 0, NULL);
  char *rest = g_regex_replace_eval (regex, line, -1, 0, 0, take_link, fragments, NULL);

  return rest != NULL ? rest : g_strdup ("");
}

/* Any address can end in a name, so one counts as a link only in a line without a document. */
QuoLinkedLine
quo_linked_line_read (const char *line)
{
  QuoLinkedLine self = { g_ptr_array_new_with_free_func (g_free) };
  g_autofree char *beside_documents = take_links (DOCUMENT_LINK, line, self.fragments);
  g_autofree char *beside_names
    = self.fragments->len == 0 ? take_links (NAME_LINK, line, self.fragments) : NULL;

  self.label = join_cells (beside_names != NULL ? beside_names : beside_documents);
  return self;
}

void
quo_linked_line_clear (QuoLinkedLine *self)
{
  g_clear_pointer (&self->fragments, g_ptr_array_unref);
  g_clear_pointer (&self->label, g_free);
}
