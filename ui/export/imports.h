/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The title and the conclusion of a figure of an imported trace. Both are translated. */

#include "run/run.h"

G_BEGIN_DECLS

char *quo_import_title (QuoRun *run);
char *quo_causality_conclusion (QuoRun *run);
char *quo_import_conclusion (QuoRun *run);

G_END_DECLS
