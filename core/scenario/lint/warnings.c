/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lists of warnings, and their text and JSON. */

#include "scenario/warnings.h"

#include "base/error.h"
#include "base/gettext.h"
#include "scenario/scenario-private.h"

/* Locating a value takes a pass over the scenario, so the number of warnings is limited. */
#define WARNINGS_MAX 100u

static void
warning_free (gpointer data)
{
  QuoWarning *self = data;

  g_free (self->file);
  g_free (self->pointer);
  g_free (self->message);
  g_free (self);
}

static gboolean
is_ignored (const QuoScenario *scenario, const char *id_or_pointer)
{
  const QuoJson *ignored = quo_json_get (scenario->root, "ignore-warnings");

  for (guint i = 0; i < quo_json_length (ignored); i++)
    if (g_ascii_strcasecmp (quo_json_text (quo_json_nth (ignored, i)), id_or_pointer) == 0)
      return TRUE;

  return FALSE;
}

static int
find_position (const GPtrArray *warnings, const QuoWarning *warning)
{
  for (guint i = 0; i < warnings->len; i++)
    {
      const QuoWarning *other = warnings->pdata[i];

      if (other->line > warning->line
          || (other->line == warning->line && other->column > warning->column))
        return (int) i;
    }

  return -1;
}

/**
 * quo_warnings_new:
 *
 * Returns: (transfer full) (element-type QuoWarning): an empty list
 */
GPtrArray *
quo_warnings_new (void)
{
  return g_ptr_array_new_with_free_func (warning_free);
}

/**
 * quo_warnings_add:
 * @warnings: (element-type QuoWarning): a list
 * @scenario: the scenario that contains @value
 * @id: a static string
 * @value: the subject of the warning
 * @message: translated
 *
 * Adds a warning unless @value has one or the scenario ignores it. After 100 warnings, a last one says that the list
 * is incomplete.
 */
void
quo_warnings_add (GPtrArray *warnings,
                  QuoScenario *scenario,
                  const char *id,
                  const QuoJson *value,
                  const char *message)
{
  g_return_if_fail (warnings != NULL && scenario != NULL && value != NULL);

  if (warnings->len > WARNINGS_MAX || is_ignored (scenario, id))
    return;

  g_autofree char *pointer = quo_json_pointer (scenario->root, value);

  if (is_ignored (scenario, pointer))
    return;
  for (guint i = 0; i < warnings->len; i++)
    if (g_str_equal (((QuoWarning *) warnings->pdata[i])->pointer, pointer))
      return;

  QuoWarning *warning = g_new0 (QuoWarning, 1);
  gboolean is_full = warnings->len == WARNINGS_MAX;

  warning->id = is_full ? "too-many-warnings" : id;
  warning->file = g_strdup (scenario->name);
  warning->line = quo_json_place (value).line;
  warning->column = quo_json_place (value).column;
  warning->pointer = g_steal_pointer (&pointer);
  warning->message = quo_visible_text (is_full ? _ ("further warnings are omitted") : message);
  g_ptr_array_insert (warnings, is_full ? -1 : find_position (warnings, warning), warning);
}

/**
 * quo_warning_to_text:
 * @self: a warning
 *
 * Returns: (transfer full): `FILE:LINE:COLUMN: /pointer: warning: message` on one line
 */
char *
quo_warning_to_text (const QuoWarning *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_autoptr (GString) text = g_string_new (self->file);
  g_autofree char *pointer = quo_shorten_text (self->pointer, QUO_JSON_POINTER_SHOWN);

  if (self->line > 0)
    g_string_append_printf (text, ":%u:%u", self->line, self->column);
  g_string_append_printf (text, ": %s: ", pointer);
  g_string_append_printf (text, _ ("warning: %s"), self->message);

  return quo_visible_text (text->str);
}
