/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the files of the bully election share. */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

extern const QuoCommentary quo_bully_commentary;
extern const QuoRemedySpec quo_bully_remedies[];

G_END_DECLS
