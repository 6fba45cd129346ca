/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/form-words.h"

#include "canvas/menus/thing-menu.h"
#include "contract/option.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* Returns a copy of @words with a capital first letter. */
char *
quo_capitalise (const char *words)
{
  g_autoptr (GString) title = g_string_new (NULL);

  if (*words == '\0')
    return g_strdup ("");
  g_string_append_unichar (title, g_unichar_toupper (g_utf8_get_char (words)));
  g_string_append (title, g_utf8_next_char (words));
  return g_strdup (title->str);
}

/**
 * quo_title_of:
 * @id: of something that a protocol or a scenario declares
 *
 * Returns: (transfer full): its name in the person's language, as a title
 */
char *
quo_title_of (const char *id)
{
  /* The quorum store has an unrelated field with this identifier, so it has no display name. */
  if (g_str_equal (id, "floor"))
    return g_strdup (_ ("Session token"));

  g_autofree char *words = quo_words_of (id);

  return quo_capitalise (words);
}

/* "1 µs – 1 day", which reads from left to right in every language. */
char *
quo_option_range_text (const QuoOptionSpec *option)
{
  if (option == NULL || option->maximum <= option->minimum)
    return NULL;
  if (option->type == QUO_OPTION_DURATION || option->type == QUO_OPTION_RANGE)
    {
      g_autofree char *low = quo_time_format_short ((QuoTime) llround (option->minimum * 1e9), 3);
      g_autofree char *high = quo_time_format_short ((QuoTime) llround (option->maximum * 1e9), 3);

      return g_strdup_printf ("\u2066%s – %s\u2069", low, high);
    }
  return g_strdup_printf ("\u2066%.10g – %.10g\u2069", option->minimum, option->maximum);
}

/* The reader of files names @option by its id, and writes its range as a file would. Returns a
 * sentence for a form instead, or NULL if @error is not about that range. */
char *
quo_option_advise (const QuoOptionSpec *option, const char *title, const GError *error)
{
  g_autofree char *allowed = quo_option_allowed (option);
  g_autofree char *range = quo_option_range_text (option);

  if (range == NULL || strstr (quo_scenario_error_words (error), allowed) == NULL)
    return NULL;
  if (option->type == QUO_OPTION_RANGE)
    /* Translators: the title of an option, and a range such as “1 µs – 1 day”. */
    return g_strdup_printf (_ ("%s: enter a minimum and then a maximum, in the range %s"), title,
                            range);
  if (option->type == QUO_OPTION_DURATION)
    /* Translators: the title of an option, and a range such as “1 µs – 1 day”. */
    return g_strdup_printf (_ ("%s: enter a duration in the range %s"), title, range);
  /* Translators: the title of an option, and words such as “an integer from 1 to 8”. */
  return g_strdup_printf (_ ("%s: enter %s"), title, allowed);
}
