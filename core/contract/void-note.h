/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/behaviour.h"

G_BEGIN_DECLS

void quo_node_void_note (QuoNode *self, guint note);

G_END_DECLS
