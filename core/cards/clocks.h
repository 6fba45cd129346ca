/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cards/cards.h"

G_BEGIN_DECLS

QuoTime quo_cards_clock_resolution (QuoCards *self);

G_END_DECLS
