/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the language of a scenario when it is read. */

#include "base/gettext.h"
#include "scenario/form/form-private.h"
#include "scenario/language.h"
#include "scenario/scenario-private.h"

static gboolean has_untranslated_text (const QuoForm *form, const QuoJson *json);

static gboolean
has_untranslated_member (const QuoKey *keys, const QuoJson *object)
{
  for (const QuoKey *key = keys; key != NULL && key->name != NULL; key++)
    if (has_untranslated_text (key->form, quo_json_get (object, key->name)))
      return TRUE;
  return FALSE;
}

static gboolean
has_untranslated_text (const QuoForm *form, const QuoJson *json)
{
  if (form == NULL || json == NULL)
    return FALSE;
  for (guint i = 0; form->choices != NULL && form->choices[i] != NULL; i++)
    if (has_untranslated_text (form->choices[i], json))
      return TRUE;

  QuoJsonKind kind = quo_json_kind (json);

  if (form->is_prose && kind == QUO_JSON_STRING)
    {
      const char *text = quo_json_text (json);

      /* A translation may equal its message, but is then another pointer. */
      return *text != '\0' && g_dpgettext2 (GETTEXT_PACKAGE, "scenario", text) == text;
    }
  if (form->kind == QUO_FORM_OBJECT && kind == QUO_JSON_OBJECT)
    return has_untranslated_member (form->keys, json);
  if (form->kind == QUO_FORM_VARIANT && kind == QUO_JSON_OBJECT)
    {
      const QuoVariant *variant = quo_form_variant (form, json);

      return variant != NULL && has_untranslated_member (variant->keys, json);
    }
  if (form->kind == QUO_FORM_ARRAY && kind == QUO_JSON_ARRAY)
    for (guint i = 0; i < quo_json_length (json); i++)
      if (has_untranslated_text (form->item, quo_json_nth (json, i)))
        return TRUE;
  return FALSE;
}

/* Returns whether @self is bundled, and the user's language lacks one of its texts. */
gboolean
quo_scenario_lacks_translation (QuoScenario *self)
{
  if (self->is_english || !quo_language_has_catalog ())
    return FALSE;

  QUO_LANGUAGE_SCOPE (FALSE);

  return has_untranslated_text (&quo_form_scenario, self->bundled);
}

/* Returns: (transfer full): a scenario with the same events, which is shown in English */
QuoScenario *
quo_scenario_in_english (QuoScenario *self)
{
  if (self->is_english)
    return quo_scenario_ref (self);

  QUO_LANGUAGE_SCOPE (TRUE);
  QuoScenario *english = quo_scenario_new_from_edit (self, self->root, NULL);

  g_assert (english != NULL);
  return english;
}
