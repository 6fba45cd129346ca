/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cards/cards.h"

G_BEGIN_DECLS

const char *quo_cards_key_name (QuoCards *self, const char *key);

G_END_DECLS
