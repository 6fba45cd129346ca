/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Searches chosen steps of a run for a decision that its protocol declares as a mechanism. */

#include "contract/mechanisms.h"
#include "run/algorithm/stepper.h"

G_BEGIN_DECLS

typedef struct
{
  QuoExplains explains;
  GArray *events;    /* guint32: an event of each step to search */
  const char *key;   /* a decision about another key does not count; or NULL */
  const char *value; /* that was lost, in quotation marks; or NULL */
  guint32 end;       /* a wait must last until this event */
} QuoMechanismQuery;

char *quo_mechanism_match (const QuoMechanismQuery *query,
                           QuoRun *run,
                           QuoStepper *stepper,
                           const volatile gint *is_cancelled,
                           guint32 *ret_step);

G_END_DECLS
