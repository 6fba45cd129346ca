/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Roles that would mislead if a view showed them. */

#pragma once

#include "diagram/shared/style/palette.h"
#include "run/index.h"

G_BEGIN_DECLS

gboolean quo_role_is_transient (QuoTrace *trace, const QuoRoleSpan *spans, guint n, guint nth);
gboolean quo_roles_are_transactions (QuoTrace *trace);
gboolean quo_roles_are_ambiguous (QuoTrace *trace, QuoTime time);
gboolean
quo_role_is_recovered (QuoTrace *trace, const QuoRoleSpan *span, const QuoRoleSpan *before);

G_END_DECLS
