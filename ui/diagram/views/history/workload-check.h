/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Most workloads of a program promise invariants instead of a consistency model. This presents
 * their result like the verdict on a model. */

#include "answer/finding.h"
#include "check/workloads/workload.h"
#include "run/blame.h"

G_BEGIN_DECLS

typedef struct
{
  char *title;
  QuoVerdict verdict; /* its model means nothing */
  QuoBlame *blame;    /* or NULL */
  guint32 event;      /* of the violation, or QUO_NO_EVENT */
  guint32 operations[QUO_WITNESSES_MAX];
  const QuoWorkloadVerdict *violation; /* of an imported history, which the run owns; or NULL */
} QuoWorkloadCheck;

QuoWorkloadCheck *quo_workload_check_new (QuoRun *run, QuoHistory *history);
QuoWorkloadCheck *quo_workload_check_new_imported (QuoRun *run, const QuoFinding *finding);
const QuoWorkloadWitness *quo_workload_check_witness (const QuoWorkloadCheck *self,
                                                      guint32 operation);
void quo_workload_check_free (QuoWorkloadCheck *self);

G_END_DECLS
