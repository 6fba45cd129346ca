/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cards/cards.h"
#include "trace/replay.h"

/* The commit index of @node in @replay; while it is down, the one that it had before its crash. */
gint64 quo_cards_commit (QuoCards *self, QuoReplay *replay, guint node);
