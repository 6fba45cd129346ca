/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A thread writes either in the user's language or in English. Its choice affects only the files
 * that include base/gettext.h, so the window's controls and the command line's messages always
 * have the user's language. */

#include <glib.h>

G_BEGIN_DECLS

typedef struct
{
  gboolean was_english;
} QuoLanguageScope;

gboolean quo_language_has_catalog (void);
gboolean quo_language_is_english (void);
QuoLanguageScope quo_language_enter (gboolean is_english);
void quo_language_leave (const QuoLanguageScope *scope);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoLanguageScope, quo_language_leave)

/* Until the end of the block, this thread writes English or else the user's language. */
#define QUO_LANGUAGE_SCOPE(is_english) \
  G_GNUC_UNUSED g_auto (QuoLanguageScope) language_scope = quo_language_enter (is_english)

G_END_DECLS
