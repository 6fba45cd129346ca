/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/reader/remedy.h"

#include "base/gettext.h"
#include "base/suggest.h"
#include "scenario/form.h"
#include "json/members.h"

/* A key with more places is too common for a list of them to help. */
#define PLACES_MAX 4
#define DEPTH_MAX  2

static char *
explain_duration (const char *id)
{
  static const char *const remedies[][2] = {
    { "set-link", N_ ("add a later “set-link” that restores the previous values") },
    { "set-option", N_ ("add a later “set-option” that restores the previous value") },
    { "skew", N_ ("add a later “skew” that sets the clock back") },
    { "hold", N_ ("add a “deliver” that releases the message, or use “delay” with “by”") },
    { "drop", N_ ("use “cut” or “loss” to lose messages for a time") },
    { "delay", N_ ("use “by” for one message, or “set-link” with “extra” for all") },
    { "duplicate", N_ ("use “set-link” with “duplicate” for more than one message") },
  };

  for (guint i = 0; i < G_N_ELEMENTS (remedies); i++)
    if (g_str_equal (remedies[i][0], id))
      /* Translators: appended to an error about a key. An action, then what to do instead. */
      return g_strdup_printf (_ (": “%s” has no duration; %s"), id, _ (remedies[i][1]));
  return NULL;
}

static char *
explain_command (const QuoDeclaration *declaration, const char *id)
{
  const char *operations[QUO_N_OPS + 1] = { NULL };

  for (guint op = 0, n = 0; op < QUO_N_OPS; op++)
    if ((declaration->ops & QUO_TAKES (op)) != 0)
      operations[n++] = quo_op_names[op];

  const char *operation = quo_suggest_name (id, operations);

  if (operation != NULL)
    /* Translators: appended to an error about the key “client”. Both placeholders are actions. */
    return g_strdup_printf (_ (": “%s” takes a “node”; for a client, use “%s”"), id, operation);
  /* Translators: appended to an error about the key “client”. The placeholder is an action. */
  return g_strdup_printf (_ (": “%s” is not a client operation, and takes a “node”"), id);
}

static gboolean
has_key (const QuoKey *keys, const char *name)
{
  for (; keys != NULL && keys->name != NULL; keys++)
    if (g_str_equal (keys->name, name))
      return TRUE;
  return FALSE;
}

static gboolean
takes_node (const QuoDeclaration *declaration, const char *id)
{
  for (const QuoVariant *variant = quo_form_action.variants; variant->name != NULL; variant++)
    if (g_str_equal (variant->name, id))
      return has_key (variant->keys, "node");
  return quo_declaration_find_command (declaration, id) >= 0;
}

/* Says how to get what the invalid @key of @action asks for, or returns NULL. */
char *
quo_remedy_for_action (const QuoDeclaration *declaration, const QuoJson *action, const char *key)
{
  const char *id = quo_json_get_text (action, "do");
  const char *lasts[] = { "lasts", NULL };

  g_assert (id != NULL);

  if (g_str_equal (key, "lasts") || quo_suggest_name (key, lasts) != NULL)
    return explain_duration (id);
  if (g_str_equal (key, "client") && takes_node (declaration, id))
    return explain_command (declaration, id);
  return NULL;
}

/* Names the actions that take @key, or returns NULL. */
char *
quo_remedy_other_actions (const char *key)
{
  g_autoptr (GString) names = g_string_new (NULL);

  for (const QuoVariant *variant = quo_form_action.variants; variant->name != NULL; variant++)
    if (has_key (variant->keys, key))
      g_string_append_printf (names, "%s“%s”", names->len > 0 ? ", " : "", variant->name);
  /* Translators: follows “… is not a valid key here”. The placeholder is a list of actions. */
  return names->len > 0 ? g_strdup_printf (_ (" (it applies to %s)"), names->str) : NULL;
}

/* Adds the paths of the objects that take @key, exactly @depth objects below @form at @path. */
static void
find_places (const QuoForm *form, const char *path, guint depth, const char *key, GPtrArray *places)
{
  /* The form of an arbitrary value contains itself, through a choice. */
  if (form->item != NULL && form->item->kind != QUO_FORM_CHOICE)
    find_places (form->item, path, depth, key, places);
  for (guint i = 0; form->choices != NULL && form->choices[i] != NULL; i++)
    find_places (form->choices[i], path, depth, key, places);
  if (depth == 0 && has_key (form->keys, key)
      && !g_ptr_array_find_with_equal_func (places, path, g_str_equal, NULL))
    g_ptr_array_add (places, g_strdup (path));
  for (const QuoKey *each = form->keys; depth > 0 && each != NULL && each->name != NULL; each++)
    {
      g_autofree char *inner = g_strconcat (path, *path != '\0' ? "." : "", each->name, NULL);

      find_places (each->form, inner, depth - 1, key, places);
    }
}

/* Names the outermost parts of a scenario that take @key, or returns NULL. @declaration may be NULL. */
char *
quo_remedy_other_places (const QuoDeclaration *declaration, const char *key)
{
  g_autoptr (GPtrArray) places = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GString) names = g_string_new (NULL);

  if (has_key (quo_form_scenario.keys, key))
    /* Translators: follows “… is not a valid key here”. */
    return g_strdup (_ (" (it belongs at the top level)"));
  if (declaration != NULL && quo_declaration_find_option (declaration, key) >= 0)
    g_ptr_array_add (places, g_strdup ("options"));
  for (guint depth = 1; depth <= DEPTH_MAX && places->len == 0; depth++)
    find_places (&quo_form_scenario, "", depth, key, places);
  if (places->len == 0 || places->len > PLACES_MAX)
    return NULL;
  for (guint i = 0; i < places->len; i++)
    g_string_append_printf (names, "%s“%s”", i > 0 ? ", " : "", (char *) places->pdata[i]);
  /* Translators: follows “… is not a valid key here”. The placeholder is a list of keys. */
  return g_strdup_printf (_ (" (it belongs in %s)"), names->str);
}
