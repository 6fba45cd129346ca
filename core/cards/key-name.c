/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cards/key-name.h"

#include "cards/cards-private.h"
#include "trace/text/describe.h"

/* Returns @key as it is shown. Only the key that cards give to a single value is translated. */
const char *
quo_cards_key_name (QuoCards *self, const char *key)
{
  gboolean is_own = g_strcmp0 (key, QUO_ONLY_KEY) == 0 && self->spec->has_one_value;

  return is_own ? quo_declared_name (key) : key;
}
