/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The titles and ranges that a form shows for declared values. */

#include "contract/declaration.h"

G_BEGIN_DECLS

char *quo_title_of (const char *id);
char *quo_capitalise (const char *words);
char *quo_option_range_text (const QuoOptionSpec *option);
char *quo_option_advise (const QuoOptionSpec *option, const char *title, const GError *error);

G_END_DECLS
