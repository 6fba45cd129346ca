/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/language.h"

#include "base/gettext.h"

#define DOMAIN_WITH_CATALOGS "quorate"

static _Thread_local gboolean uses_english;

const char *
quo_gettext_domain (void)
{
  return uses_english ? "quorate-untranslated" : DOMAIN_WITH_CATALOGS;
}

/* Returns whether the interface is translated, whichever language this thread writes. */
gboolean
quo_language_has_catalog (void)
{
  /* The translation of the empty message is the catalog's header. */
  const char *header_id = "";

  return *g_dgettext (DOMAIN_WITH_CATALOGS, header_id) != '\0';
}

/* Returns whether this thread has chosen English instead of the user's language. */
gboolean
quo_language_is_english (void)
{
  return uses_english;
}

/* Returns what quo_language_leave() restores. Prefer QUO_LANGUAGE_SCOPE(). */
QuoLanguageScope
quo_language_enter (gboolean is_english)
{
  QuoLanguageScope scope = { uses_english };

  uses_english = is_english;
  return scope;
}

void
quo_language_leave (const QuoLanguageScope *scope)
{
  uses_english = scope->was_english;
}
