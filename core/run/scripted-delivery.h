/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

#include "run/run.h"

G_BEGIN_DECLS

/* A scenario describes one interleaving by giving its network this latency, and its clients none.
 * A message then arrives only when the script delivers it. */
#define QUO_SCRIPTED_LATENCY      QUO_HOUR
#define QUO_SCRIPTED_LATENCY_TEXT "1h"

gboolean quo_run_has_scripted_delivery (QuoRun *self);

G_END_DECLS
