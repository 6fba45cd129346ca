/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* English labels for the identifiers that are not self-explanatory or not the standard term. */

#include <glib.h>

G_BEGIN_DECLS

typedef struct
{
  const char *id;
  const char *label;
} QuoDisplayName;

const QuoDisplayName *quo_display_names (gsize *ret_n);
const char *quo_declared_name (const char *id);
const char *quo_display_name (const char *id);
const char *quo_invariant_name (const char *id);

G_END_DECLS
