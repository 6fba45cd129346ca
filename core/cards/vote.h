/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a card needs in order to show the vote. */

#include "cards/cards.h"

G_BEGIN_DECLS

gboolean quo_cards_read_vote (QuoCards *self, guint node, int *ret_candidate);

G_END_DECLS
