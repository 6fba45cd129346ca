/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state machines of a protocol whose nodes are of several kinds, such as the coordinator and
 * the participants of two-phase commit. A node runs the same machine throughout a run. */

#include "contract/config.h"

G_BEGIN_DECLS

guint quo_declaration_n_machines (const QuoDeclaration *self);
guint quo_machine_of_node (const QuoSimConfig *config, guint node);
gboolean quo_machine_has_role (const QuoDeclaration *self, guint machine, guint role);
gboolean quo_machine_has_transition (const QuoDeclaration *self, guint machine, guint transition);

G_END_DECLS
