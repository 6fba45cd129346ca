/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/behaviour.h"

G_BEGIN_DECLS

guint quo_node_n_crashes (QuoNode *self);

G_END_DECLS
