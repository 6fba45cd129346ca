/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "command.h"

#include "canvas/input.h"

gboolean
quo_web_command_is (const QuoJson *self, const char *verb)
{
  return g_strcmp0 (quo_json_get_text (self, "do"), verb) == 0;
}

/* A missing member is "", 0 or FALSE. */
const char *
quo_web_command_text (const QuoJson *self, const char *key)
{
  const char *text = quo_json_get_text (self, key);

  return text != NULL ? text : "";
}

double
quo_web_command_number (const QuoJson *self, const char *key)
{
  const QuoJson *number = quo_json_get (self, key);

  return number != NULL && quo_json_kind (number) == QUO_JSON_NUMBER ? quo_json_double (number) : 0;
}

gboolean
quo_web_command_has (const QuoJson *self, const char *flag)
{
  const QuoJson *truth = quo_json_get (self, flag);

  return truth != NULL && quo_json_kind (truth) == QUO_JSON_BOOL && quo_json_truth (truth);
}

/* Returns a set of QuoModifier. */
guint
quo_web_command_modifiers (const QuoJson *self)
{
  return (quo_web_command_has (self, "shift") ? QUO_MODIFIER_SHIFT : 0U)
         | (quo_web_command_has (self, "primary") ? QUO_MODIFIER_PRIMARY : 0U)
         | (quo_web_command_has (self, "alt") ? QUO_MODIFIER_ALT : 0U);
}

/* Converts the name that the UI Events specification gives a key. Returns 0 for an unknown one. */
guint
quo_web_command_keyval (const QuoJson *self)
{
  static const struct
  {
    const char *name;
    guint keyval;
  } keys[] = {
    { "ArrowLeft", QUO_KEYVAL_LEFT },
    { "ArrowRight", QUO_KEYVAL_RIGHT },
    { "ArrowUp", QUO_KEYVAL_UP },
    { "ArrowDown", QUO_KEYVAL_DOWN },
    { "Home", QUO_KEYVAL_HOME },
    { "End", QUO_KEYVAL_END },
    { "Enter", QUO_KEYVAL_ENTER },
    { "Escape", QUO_KEYVAL_ESCAPE },
    { "Tab", QUO_KEYVAL_TAB },
    { "Delete", QUO_KEYVAL_DELETE },
    { "Backspace", QUO_KEYVAL_DELETE },
    { "ContextMenu", QUO_KEYVAL_MENU },
    { "F2", QUO_KEYVAL_F2 },
    { "F10", QUO_KEYVAL_F10 },
  };
  const char *name = quo_web_command_text (self, "key");

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (g_str_equal (keys[i].name, name))
      return keys[i].keyval;
  return g_utf8_strlen (name, -1) == 1 ? g_utf8_get_char (name) : 0;
}
