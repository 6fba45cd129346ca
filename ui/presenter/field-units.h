/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts between a stored quantity and the text of its field. A field's default unit is NULL if
 * it holds no quantity, and "" if only its value can show that it does. */

#include "contract/declaration.h"
#include "scenario/form.h"

G_BEGIN_DECLS

#define QUO_TIME_UNIT "ms"

const char *quo_unit_of_form (const QuoForm *form);
const char *quo_unit_of_option (const QuoOptionSpec *option);
char *quo_quantity_to_text (const char *stored, const char *default_unit);
char *quo_quantity_from_text (const char *typed, const char *stored, const char *default_unit);
char *quo_time_range_from_text (const char *typed, const char *stored);

G_END_DECLS
