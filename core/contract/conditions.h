/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Declared names that a scenario may use without any effect. */

#include "contract/config.h"

G_BEGIN_DECLS

gboolean quo_condition_holds (const QuoSimConfig *config, const char *needs);
char *quo_option_unmet_condition (const QuoSimConfig *config, guint option);
char *quo_fault_unmet_condition (const QuoSimConfig *config, guint fault);
gboolean quo_transition_is_possible (const QuoSimConfig *config, guint transition);
gboolean quo_timer_is_possible (const QuoSimConfig *config, guint timer);
char *quo_invariant_disabling_clause (const QuoSimConfig *config, guint invariant);
char *quo_invariant_unmet_condition (const QuoSimConfig *config, guint invariant);
gboolean quo_declaration_is_retired_write (const QuoDeclaration *self, const char *id);
gboolean quo_declaration_is_retired_field (const QuoDeclaration *self, const char *id);

G_END_DECLS
