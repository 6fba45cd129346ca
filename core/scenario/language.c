/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/language.h"

#include "base/gettext.h"
#include "scenario/scenario-private.h"

/* Returns whether @self is shown in English although the interface has another language. */
gboolean
quo_scenario_is_english (QuoScenario *self)
{
  return self->is_english;
}

/* Returns @text, which is one of the texts of @self, in the language of @self. */
const char *
quo_scenario_translate (QuoScenario *self, const char *text)
{
  QUO_IN_SCENARIO_LANGUAGE (self);

  return *text != '\0' ? g_dpgettext2 (GETTEXT_PACKAGE, "scenario", text) : text;
}
