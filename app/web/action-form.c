/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "action-form.h"

#include "canvas/menus/thing-menu.h"
#include "document/sender.h"
#include "presenter/action-keys.h"
#include "presenter/field-units.h"

#include <glib/gi18n-lib.h>

struct _QuoWebActionForm
{
  QuoDocument *document;
  JsonObject *action;
  int nth;      /* of the script, or -1 for a new action */
  GArray *keys; /* QuoActionKey */
  gboolean is_unfolded;
  char *problem; /* or NULL */
};

static QuoScenario *
get_scenario (QuoWebActionForm *self)
{
  return quo_document_scenario (self->document);
}

static const QuoActionKey *
get_key (QuoWebActionForm *self, guint nth)
{
  return &g_array_index (self->keys, QuoActionKey, nth);
}

/* @action has at least its "do", and is changed. It will replace the action @nth, or be added if
 * that is -1. The form must be freed when the scenario changes. */
QuoWebActionForm *
quo_web_action_form_new (QuoDocument *document, JsonObject *action, int nth)
{
  QuoWebActionForm *self = g_new0 (QuoWebActionForm, 1);

  self->document = g_object_ref (document);
  self->action = json_object_ref (action);
  self->nth = nth;
  if (nth < 0)
    quo_action_complete (document, action);
  self->keys = quo_action_keys_list (get_scenario (self), action);
  return self;
}

void
quo_web_action_form_free (QuoWebActionForm *self)
{
  g_object_unref (self->document);
  json_object_unref (self->action);
  g_array_unref (self->keys);
  g_free (self->problem);
  g_free (self);
}

/* Toggles show the first side of a partition, with spaces between its names. */
static char *
read_value (QuoWebActionForm *self, const QuoActionKey *key)
{
  g_autofree char *stored = quo_action_key_read (key, self->action);

  if (key->kind != QUO_ACTION_FIELD_TOGGLES)
    return quo_quantity_to_text (stored, key->unit);

  g_auto (GStrv) sides = g_strsplit (stored, " | ", 2);
  GString *names = g_string_new (sides[0]);

  g_string_replace (names, ", ", " ", 0);
  return g_string_free (names, FALSE);
}

static gboolean
is_preferred (QuoWebActionForm *self, const QuoActionKey *key)
{
  return g_strv_contains (quo_action_preferred_keys, key->key.name)
         && json_object_has_member (self->action, key->key.name);
}

/* Returns the place of @key among those that are most often changed; higher is better. */
static int
rate (QuoWebActionForm *self, const QuoActionKey *key)
{
  int rating = G_MAXINT;

  if (!is_preferred (self, key))
    return 0;
  for (guint i = 0; !g_str_equal (quo_action_preferred_keys[i], key->key.name); i++)
    rating--;
  return rating;
}

static guint
choose_focus (QuoWebActionForm *self)
{
  guint best = 0;

  for (guint i = 1; i < self->keys->len; i++)
    if (rate (self, get_key (self, i)) > rate (self, get_key (self, best)))
      best = i;
  return best;
}

static void
write_field (QuoWebActionForm *self, QuoWebUpdate *update, const char *region, guint nth)
{
  static const char *const kinds[] = { [QUO_ACTION_FIELD_TEXT] = "entry",
                                       [QUO_ACTION_FIELD_STEPS] = "entry",
                                       [QUO_ACTION_FIELD_CHOICE] = "choice",
                                       [QUO_ACTION_FIELD_TOGGLES] = "toggles" };
  const QuoActionKey *key = get_key (self, nth);
  g_autofree char *id = g_strdup_printf ("popup.set(uint32 %u)", nth);
  g_autofree char *value = read_value (self, key);
  QuoJson *field = quo_web_add_control (update, region, kinds[key->kind], id, key->title);
  const char *hint = quo_action_key_hint (key);

  quo_json_add_text (field, "value", value);
  quo_json_add_text (field, "hint", hint);
  quo_json_add_text (field, "tip", key->key.summary != NULL ? _ (key->key.summary) : NULL);
  quo_web_control_set (field, "focused", nth == choose_focus (self));
  for (guint i = 0; key->choices != NULL && key->choices[i] != NULL; i++)
    {
      g_autofree char *title = quo_action_key_name_choice (key, get_scenario (self), i);
      const char *unset = hint != NULL ? hint : _ ("Automatic");

      quo_web_control_offer (field, key->choices[i], *key->choices[i] == '\0' ? unset : title);
    }
  /* A script may name several nodes where the form offers one. */
  if (key->kind == QUO_ACTION_FIELD_CHOICE
      && !g_strv_contains ((const char *const *) key->choices, value))
    quo_web_control_offer (field, value, *value == '\0' ? hint : NULL);
}

void
quo_web_action_form_write (QuoWebActionForm *self, QuoWebUpdate *update, const char *region)
{
  g_autofree char *title
    = quo_action_title (&quo_scenario_protocol (get_scenario (self))->declaration,
                        json_object_get_string_member (self->action, "do"));
  g_autofree char *apply = quo_label_without_mnemonic (self->nth < 0 ? _ ("_Add") : _ ("Apply"));
  gboolean has_more = FALSE;

  quo_web_add_text (update, region, "heading", title);
  for (guint i = 0; i < self->keys->len; i++)
    if (get_key (self, i)->is_main || self->is_unfolded)
      write_field (self, update, region, i);
    else
      has_more = TRUE;
  if (self->problem != NULL)
    quo_web_add_text (update, region, "problem", self->problem);
  if (has_more)
    quo_web_add_button (update, region, "popup.more", _ ("More options"));
  quo_json_add_text (quo_web_add_button (update, region, "popup.apply", apply), "look", "main");
}

void
quo_web_action_form_set (QuoWebActionForm *self, guint nth, const char *text)
{
  if (nth >= self->keys->len)
    return;

  const QuoActionKey *key = get_key (self, nth);
  gboolean is_kind = g_str_equal (key->key.name, "do");
  g_autofree char *stored = quo_action_key_read (key, self->action);
  g_autofree char *full = quo_quantity_from_text (text, stored, key->unit);

  if (!is_kind)
    quo_action_key_write (key, self->action, g_strstrip (full));
  if (g_str_equal (key->key.name, "node"))
    quo_action_choose_sender (self->document, self->action, self->nth);
  if (!is_kind && !g_str_equal (key->key.name, "option"))
    return;
  quo_action_convert (self->document, self->action, is_kind ? text : "set-option");
  g_array_unref (self->keys);
  self->keys = quo_action_keys_list (get_scenario (self), self->action);
}

void
quo_web_action_form_unfold (QuoWebActionForm *self)
{
  self->is_unfolded = TRUE;
}

static char *
apply (QuoWebActionForm *self)
{
  g_autoptr (GError) error = NULL;

  for (guint i = 0; i < self->keys->len; i++)
    {
      g_autofree char *value = read_value (self, get_key (self, i));
      const char *problem
        = quo_action_key_find_problem (get_key (self, i), get_scenario (self), value);

      if (problem != NULL)
        return g_strdup (problem);
    }

  gboolean is_applied
    = self->nth < 0
        ? quo_document_act (self->document, self->action, &error)
        : quo_document_change_action (self->document, (guint) self->nth, self->action, &error);

  return is_applied ? NULL : g_strdup (quo_scenario_error_words (error));
}

/* Puts the action into the script, or shows what is wrong with it. */
gboolean
quo_web_action_form_submit (QuoWebActionForm *self, QuoWebUpdate *update)
{
  g_free (self->problem);
  self->problem = apply (self);
  quo_web_say (update,
               self->problem != NULL ? self->problem : quo_document_undo_name (self->document));
  return self->problem == NULL;
}
