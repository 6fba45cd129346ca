/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads what the page has sent. site/types.js describes the commands. */

#include "json/members.h"

G_BEGIN_DECLS

gboolean quo_web_command_is (const QuoJson *self, const char *verb);
const char *quo_web_command_text (const QuoJson *self, const char *key);
double quo_web_command_number (const QuoJson *self, const char *key);
gboolean quo_web_command_has (const QuoJson *self, const char *flag);
guint quo_web_command_modifiers (const QuoJson *self);
guint quo_web_command_keyval (const QuoJson *self);

G_END_DECLS
