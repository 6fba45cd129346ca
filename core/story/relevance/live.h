/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "story/relevance/relevance.h"

G_BEGIN_DECLS

QuoRelevance *quo_relevance_new_live (QuoRelevance *base);

G_END_DECLS
