/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The size of each side of a partition. It counts the voters, from which a majority is formed. */

#include "run/index.h"
#include "run/run.h"

G_BEGIN_DECLS

typedef struct _QuoSides QuoSides;

QuoSides *quo_sides_new (QuoRun *run);
void quo_sides_free (QuoSides *self);
char *quo_sides_describe (QuoSides *self, QuoReplay *replay, guint who);

G_END_DECLS
