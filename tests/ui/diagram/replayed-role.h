/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "trace/replay.h"

/* Returns the node's role in @transaction, or its role field if @transaction is 0. */
gint64 replayed_role (QuoReplay *replay, guint node, gint64 transaction);
