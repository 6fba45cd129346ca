/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "sim/declaration.h"

G_BEGIN_DECLS

gboolean quo_declaration_is_evidence (const QuoDeclaration *self);

G_END_DECLS
