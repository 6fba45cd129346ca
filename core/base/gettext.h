/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Replaces <glib/gi18n-lib.h> in every layer below the widgets, so that their texts follow the
 * calling thread's language (base/language.h). On Windows, gettext has no locale per thread, so the
 * domain is switched. */

#include <glib/gi18n-lib.h>

G_BEGIN_DECLS

const char *quo_gettext_domain (void);

#undef GETTEXT_PACKAGE
#define GETTEXT_PACKAGE quo_gettext_domain ()

/* The C library's function would use the process's default domain. */
#undef ngettext
#define ngettext(one, many, n) g_dngettext (GETTEXT_PACKAGE, one, many, n)

G_END_DECLS
