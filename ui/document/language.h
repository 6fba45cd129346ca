/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A widget that describes the run includes this header instead of GLib's for translations, and
 * writes those texts after QUO_IN_DOCUMENT_LANGUAGE(). Its other texts have the user's language. */

#include "base/gettext.h"
#include "document/document.h"
#include "run/language.h"

G_BEGIN_DECLS

static inline gboolean
quo_document_is_english (QuoDocument *self)
{
  if (quo_document_run (self) != NULL)
    return quo_run_is_english (quo_document_run (self));
  return quo_document_scenario (self) != NULL
         && quo_scenario_is_english (quo_document_scenario (self));
}

#define QUO_IN_DOCUMENT_LANGUAGE(document) QUO_LANGUAGE_SCOPE (quo_document_is_english (document))

G_END_DECLS
