/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A translated sentence for each kind of claim, and its reason. */

#include "cards/values.h"
#include "run/algorithm/brief.h"
#include "story/figure/story.h"

G_BEGIN_DECLS

char *quo_claim_sentence (QuoRun *run, const QuoClaim *claim, QuoGist *ret_gist);
gboolean quo_claim_find_brief (QuoBriefReader *reader,
                               QuoRun *run,
                               const QuoClaim *claim,
                               QuoBrief *ret_brief);
char *quo_value_change_sentence (QuoRun *run,
                                 QuoCards *cards,
                                 const QuoValueChange *change,
                                 QuoGist *ret_gist);

G_END_DECLS
