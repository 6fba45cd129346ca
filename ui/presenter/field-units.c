/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/field-units.h"

#include "scenario/action-sentence.h"

#include <string.h>

const char *
quo_unit_of_form (const QuoForm *form)
{
  if (form == NULL)
    return NULL;
  if (form->kind == QUO_FORM_TIME || g_strcmp0 (form->id, "distribution") == 0)
    return QUO_TIME_UNIT;
  if (form->kind == QUO_FORM_RATE)
    return "/s";
  if (form->kind == QUO_FORM_SIZE)
    return "MiB";
  if (form->kind == QUO_FORM_BANDWIDTH)
    return "MB/s";
  return form->takes_time ? "" : NULL;
}

const char *
quo_unit_of_option (const QuoOptionSpec *option)
{
  gboolean is_time = option->type == QUO_OPTION_DURATION || option->type == QUO_OPTION_RANGE;

  return is_time ? QUO_TIME_UNIT : NULL;
}

/* Returns what follows the number at the start of @text, or NULL if there is no number. */
static const char *
find_unit (const char *text)
{
  const char *digits = *text == '-' ? text + 1 : text;

  return g_ascii_isdigit (*digits) ? digits + strspn (digits, "0123456789. ") : NULL;
}

static gboolean
is_bare_number (const char *text)
{
  return g_strcmp0 (find_unit (text), "") == 0;
}

static char *
round_time (const char *stored, const char *default_unit)
{
  gboolean may_be_time = !is_bare_number (stored) || g_str_equal (default_unit, QUO_TIME_UNIT);
  QuoTime time = 0;

  return may_be_time && quo_time_parse (stored, &time, NULL) ? quo_time_format_rounded (time)
                                                             : g_strdup (stored);
}

/* Rounds a time, and shows "150ms..300ms" as "150–300 ms". Other values stay as they are. */
char *
quo_quantity_to_text (const char *stored, const char *default_unit)
{
  if (default_unit == NULL || find_unit (stored) == NULL)
    return g_strdup (stored);

  g_auto (GStrv) ends = g_strsplit (stored, "..", 2);
  g_autofree char *low = round_time (ends[0], default_unit);

  if (ends[1] == NULL)
    return g_steal_pointer (&low);

  g_autofree char *high = round_time (ends[1], default_unit);

  if (g_strcmp0 (find_unit (low), find_unit (high)) == 0)
    low[strcspn (low, " ")] = '\0';
  return g_strconcat (low, "–", high, NULL);
}

/* Gives a bare number the unit in which @stored is shown, or else @default_unit. */
char *
quo_quantity_from_text (const char *typed, const char *stored, const char *default_unit)
{
  g_autofree char *number = g_strstrip (g_strdup (typed));

  if (default_unit == NULL || !is_bare_number (number))
    return g_strdup (typed);

  g_autofree char *shown = round_time (stored, default_unit);
  const char *unit = find_unit (shown);

  return g_strconcat (number, unit != NULL ? unit : default_unit, NULL);
}

/* An end that still has its rounded value keeps its stored one. */
static char *
read_end (const char *typed, const char *unit, const char *stored)
{
  g_autofree char *text = unit != NULL ? quo_quantity_from_text (typed, "", unit)
                                       : quo_quantity_from_text (typed, stored, QUO_TIME_UNIT);
  g_autofree char *shown = round_time (stored, QUO_TIME_UNIT);
  QuoTime time = 0, rounded = 0;

  if (!quo_time_parse (text, &time, NULL))
    return g_steal_pointer (&text);
  if (quo_time_parse (shown, &rounded, NULL) && time == rounded)
    return g_strdup (stored);
  return quo_time_format (time);
}

/* Turns "200–400 ms", "200-400" or "200" into the form of @stored, which is "150ms..300ms". The
 * scenario explains any other text. */
char *
quo_time_range_from_text (const char *typed, const char *stored)
{
  g_auto (GStrv) ends = g_regex_split_simple ("\\s*(?:\\.\\.|[-–—…])\\s*", typed, 0, 0);
  g_auto (GStrv) old = g_strsplit (stored, "..", 2);
  guint n = g_strv_length (ends);

  if (find_unit (typed) == NULL || *typed == '-' || n > 2 || *stored == '\0')
    return g_strdup (typed);

  const char *unit = is_bare_number (ends[n - 1]) ? NULL : find_unit (ends[n - 1]);
  g_autofree char *low = read_end (ends[0], unit, old[0]);
  g_autofree char *high = read_end (ends[n - 1], unit, old[MIN (n, g_strv_length (old)) - 1]);

  return g_strconcat (low, "..", high, NULL);
}
