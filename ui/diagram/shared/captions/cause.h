/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The cause in the sentence under a figure's title. */

#include "answer/answer.h"

G_BEGIN_DECLS

char *quo_caption_cause (QuoRun *run,
                         const QuoAnswer *answer,
                         const QuoFinding *finding,
                         gboolean omits_faults);

G_END_DECLS
