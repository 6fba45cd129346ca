/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/diagram.h"

gboolean quo_history_lacks_room (QuoRun *run, QuoMetrics *metrics, const QuoView *view);
