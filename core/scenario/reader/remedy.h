/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Hints for a key that is valid, but not where it stands. Each is the end of an error message. */

#include "contract/declaration.h"
#include "json/json.h"

G_BEGIN_DECLS

char *
quo_remedy_for_action (const QuoDeclaration *declaration, const QuoJson *action, const char *key);
char *quo_remedy_other_actions (const char *key);
char *quo_remedy_other_places (const QuoDeclaration *declaration, const char *key);

G_END_DECLS
