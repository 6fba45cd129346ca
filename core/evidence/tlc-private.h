/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "evidence/evidence-private.h"

G_BEGIN_DECLS

/* A state of the behaviour. Its rank is its place in it, from 1. */
typedef struct
{
  QuoRecord record;
  guint     number;    /* below its rank where a loop closes */
  QuoJson  *variables; /* an object */
  QuoJson  *action;    /* that led to it; NULL: unknown, or it is the first */
} QuoTlcState;

gboolean quo_tlc_add_states (QuoEvidence *evidence,
                             GPtrArray   *states);

G_END_DECLS
