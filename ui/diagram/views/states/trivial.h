/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"

G_BEGIN_DECLS

gboolean quo_states_is_trivial (QuoRun *run);

G_END_DECLS
