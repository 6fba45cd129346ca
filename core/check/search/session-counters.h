/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/check-private.h"

gboolean quo_counter_session_has_witness (QuoHistory *history,
                                          QuoModel guarantee,
                                          QuoValue key,
                                          QuoBudget *budget);
