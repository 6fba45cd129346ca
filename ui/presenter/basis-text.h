/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The assumptions of a verdict, in words that name no option of the command line. */

#include "check/basis.h"

G_BEGIN_DECLS

char *quo_basis_word_assumption (const QuoAssumption *assumption);
char *quo_basis_describe_doubts (const QuoVerdict *verdict);

G_END_DECLS
